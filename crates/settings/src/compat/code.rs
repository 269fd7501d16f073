//! The released rule IDs as an enum. It is frozen; later rules have string IDs only.

use super::released;
use crate::{Harm, Rule};
use serde::{Deserialize, Serialize};

/// The ID of a rule that [`judge`](super::judge) checks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Code {
    /// A message that keeps failing is deleted, and no DLQ keeps it.
    NoLetters,
    /// The handler and the event source mapping disagree on partial batch responses, so failed messages are deleted.
    FailuresIgnored,
    /// A failing message expires before it uses up its attempts and reaches the DLQ.
    DiesBeforeDlq,
    /// A message can expire in the DLQ before anyone inspects it.
    LettersExpire,
    /// Messages expire unread during a consumer outage.
    BacklogExpires,
    /// One consumer's event filter deletes messages that are meant for another consumer.
    FilterDeletes,
    /// The DLQ is set on the Lambda function, where it does not receive failed messages from the queue.
    WrongLetterbox,
    /// An asynchronous event that fails is discarded after its retries.
    PushDrops,
    /// The dead-letter exchange routes to no queue, so the broker drops dead letters.
    LettersNowhere,
    /// At-least-once dead-lettering is configured but not in effect, so a dead letter can be lost.
    LettersAtMostOnce,
    /// Inspecting a dead letter can exceed the DLQ's delivery limit and delete it.
    LookingDeletes,
    /// If a worker crashes, the task that it was running is lost.
    CrashLoses,
    /// If a worker process is killed, its task is acknowledged and not retried.
    WorkerLostAcked,
    /// Messages beyond the queue's length limit or TTL are deleted, not dead-lettered.
    OverflowDeletes,
    /// AWS rejects the configuration at deployment.
    DeployRefused,
    /// One poison message blocks all messages behind it (head-of-line blocking).
    PoisonBlocks,
    /// A message that crashes its consumer is redelivered indefinitely.
    PoisonLoops,
    /// The handler can outlast the visibility timeout or its equivalent, so the message is processed twice.
    RunOutlivesLease,
    /// A received message can wait so long for the handler that it is redelivered and processed twice.
    WaitOutlivesLease,
    /// One failure also redelivers messages of the same batch that did not fail.
    BatchRepeats,
    /// A message gets only one attempt, so a transient failure is final.
    OneTry,
    /// While the function is throttled, messages move to the DLQ unprocessed.
    DeadUntried,
    /// When a message moves to the DLQ, later messages of its group overtake it.
    OrderBreaks,
}

impl Code {
    /// Every code, the most harmful first.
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
