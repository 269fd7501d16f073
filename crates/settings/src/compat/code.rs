//! The released rule IDs as an enum. It is frozen; later rules have string IDs only.

use super::released;
use crate::{Harm, Rule};
use serde::{Deserialize, Serialize};

/// A way in which settings do harm.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Code {
    /// What fails for good vanishes: nothing is kept of it.
    NoLetters,
    /// The handler says what failed, and nobody listens: it is deleted.
    FailuresIgnored,
    /// A message is older than the queue keeps it before its tries are used up.
    DiesBeforeDlq,
    /// A dead letter is deleted before somebody looks.
    LettersExpire,
    /// If nobody reads for a while, messages are deleted.
    BacklogExpires,
    /// What a filter does not want is deleted, also for the other reader.
    FilterDeletes,
    /// The DLQ hangs on the function, which uses none for a queue.
    WrongLetterbox,
    /// What is pushed is tried a few times and thrown away.
    PushDrops,
    /// Dead letters are sent where no queue takes them.
    LettersNowhere,
    /// Dead-lettering was to be safe, and a condition for it is missing.
    LettersAtMostOnce,
    /// Looking at a dead letter can delete it.
    LookingDeletes,
    /// A worker that dies loses what it was doing.
    CrashLoses,
    /// A worker that is killed has its task counted as done.
    WorkerLostAcked,
    /// What is beyond the queue's length or age is deleted, not dead-lettered.
    OverflowDeletes,
    /// The system will refuse these settings.
    DeployRefused,
    /// One message that always fails stops all behind it.
    PoisonBlocks,
    /// A message that kills its reader comes again for ever.
    PoisonLoops,
    /// A run that outlives the lease is started a second time.
    RunOutlivesLease,
    /// A batch that waits too long for its turn is done twice.
    WaitOutlivesLease,
    /// One failure repeats the whole batch.
    BatchRepeats,
    /// The first failure of any kind is the last.
    OneTry,
    /// Messages are dead-lettered that never ran.
    DeadUntried,
    /// After a letter, the later ones of its group go on.
    OrderBreaks,
}

impl Code {
    /// All of them, the worst first.
    pub const ALL: [Code; 23] = [
        Code::NoLetters,
        Code::FailuresIgnored,
        Code::DiesBeforeDlq,
        Code::LettersExpire,
        Code::BacklogExpires,
        Code::FilterDeletes,
        Code::WrongLetterbox,
        Code::PushDrops,
        Code::LettersNowhere,
        Code::LettersAtMostOnce,
        Code::LookingDeletes,
        Code::CrashLoses,
        Code::WorkerLostAcked,
        Code::OverflowDeletes,
        Code::DeployRefused,
        Code::PoisonBlocks,
        Code::PoisonLoops,
        Code::RunOutlivesLease,
        Code::WaitOutlivesLease,
        Code::BatchRepeats,
        Code::OneTry,
        Code::DeadUntried,
        Code::OrderBreaks,
    ];

    /// The impact of this rule's findings.
    pub fn harm(self) -> Harm {
        Rule::all().iter().find(|rule| released(rule.id) == Some(self)).map_or(Harm::Lost, |rule| rule.harm)
    }
}
