//! Judges an answer: what it did, and the clue that decided it.

use crate::grade::finding::FindingKind;
use crate::play::action::count;
use crate::play::basis::Basis;
use crate::play::group::Split;
use crate::play::run::Run;
use crate::play::step::Step;
use crate::play::world::{Place, World};
use crate::quiz::answer::QuizAnswer;
use crate::quiz::choice::{Choice, Subject};
use crate::quiz::question::QuizQuestion;
use crate::show::console::Group;
use serde::Serialize;

/// How good an answer was.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Grade {
    /// The evidence called for it.
    Right,
    /// It cost time or took a risk. The run can still pass.
    Costly,
    /// It closed the incident without a pass.
    Harmful,
}

/// Why a run cannot pass after an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Loss {
    /// Work was duplicated or lost, or ran when no longer wanted.
    Harm,
    /// Nobody was harmed, but no evidence supported it.
    Guess,
    /// The new failures can no longer be stopped in time.
    Overdue,
    /// Too many messages reach their TTL.
    Expiry,
    /// Too many used up their one redrive on a second bug.
    FailedAgain,
    /// Too many that could be redriven are on hold.
    OnHold,
}

/// The fact on a card that decides its question.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Clue {
    /// The exception names what one deploy changed.
    Exception,
    /// No deploy changed what the exception names.
    NoDeploy,
    /// The log has no call.
    NoCall,
    /// The log has a call without a reply.
    NoReply,
    /// The log has the provider's reply, before the exception.
    Reply,
    /// The report lists the calls as executed.
    ListedDone,
    /// It lists them as not executed.
    ListedNotDone,
    /// It covers them, and has no row.
    Covered,
    /// They came after its cutoff.
    AfterCutoff,
    /// They went to another account.
    OtherAccount,
    /// The provider still keeps their idempotency keys.
    KeyKept,
    /// It no longer does.
    KeyExpired,
    /// An agent's checkpoint has some of its writes.
    Checkpoint,
    /// Our database shows the work as cancelled, or done by hand.
    Unwanted,
    /// The group's TTL is near.
    Deadline,
    /// A redriven message failed with a new error.
    SecondError,
    /// A lookup has answered.
    Lookup,
}

/// An answer and its result. Harm is counted in operations, and the rest in messages.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct QuizVerdict {
    /// The question as it was asked.
    pub question: QuizQuestion,
    /// The learner's answer.
    pub answer: QuizAnswer,
    /// The answer that the evidence called for.
    pub right_answer: QuizAnswer,
    /// How good the learner's was.
    pub grade: Grade,
    /// Set if it closed the incident without a pass.
    pub loss: Option<Loss>,
    /// What decided the question.
    pub clue: Clue,
    /// How long it took.
    pub minutes: u32,
    /// Redriven and consumed, duplicates included.
    pub succeeded: u32,
    /// Those of them whose idempotency key the provider recognized.
    pub deduplicated: u32,
    /// Archived, lost work included.
    pub archived: u32,
    /// Those of them whose operation was redriven in another message.
    pub copies: u32,
    /// Failed again on a second bug, in this redrive or the one that it continues.
    pub failed_again: u32,
    /// How many the canary would have cost, or did cost; none if there was no such failure, or no canary on offer.
    pub canary_cost: Option<u32>,
    /// Reached their TTL while their group was being redriven.
    pub expired: u32,
    /// Took effect a second time.
    pub duplicated: u32,
    /// Archived without ever taking effect.
    pub lost: u32,
    /// Ran although no longer wanted.
    pub unwanted: u32,
    /// Healthy, and dead-lettered because of a wrong rollback.
    pub broken: u32,
    /// While the evidence arrives: the rows after our database, and before the report.
    pub rows_before_report: Vec<Group>,
    /// The `type` of each [`Action`](crate::Action) that it stands for.
    pub actions: Vec<&'static str>,
}

/// An answer, with the run in which it was given.
#[derive(Debug)]
pub(crate) struct Turn {
    pub(crate) before: Run,
    pub(crate) choice: Choice,
    pub(crate) answer: QuizAnswer,
}

impl Turn {
    /// Judges the answer, which led to `after`. `previous` is the turn before it.
    pub(crate) fn verdict(
        &self,
        after: &Run,
        previous: Option<&Turn>,
        is_shuffled: bool,
    ) -> Option<QuizVerdict> {
        let (old, new) = (&self.before.world, &after.world);
        let right_answer = self.before.right_answer(&self.choice);
        let members = old.quarantined(&self.choice.groups);
        let count_members = |is_counted: &dyn Fn(usize) -> bool| {
            count(members.iter().filter(|message| is_counted(**message)).count())
        };
        let is_in = |message: usize, place| new.records[message].place == place;
        let is_continued = self.choice.subject == Subject::SecondFailure;
        let has_failed = |message: &usize| new.records[*message].failure == Some(FindingKind::PartialFix);
        let has_failures = is_continued || members.iter().any(has_failed);
        let first_redrive = if is_continued { previous } else { Some(self) };
        let loss = (new.is_closed && !after.is_passed()).then(|| self.loss(new, has_failures));
        // With an empty checkpoint, a restart is the same as resuming. Otherwise it does harm.
        let is_restart = self.answer == QuizAnswer::Restart;
        let grade = if loss.is_some() {
            Grade::Harmful
        } else if self.answer == right_answer || is_restart {
            Grade::Right
        } else {
            Grade::Costly
        };
        let tally = new.tally();
        Some(QuizVerdict {
            question: self.before.question(&self.choice, is_shuffled)?,
            answer: self.answer,
            right_answer,
            grade,
            loss,
            clue: self.clue(right_answer, loss),
            minutes: new.now - old.now,
            succeeded: count_members(&|it| is_in(it, Place::Succeeded)),
            deduplicated: count_members(&|it| {
                is_in(it, Place::Succeeded) && new.operation(it).was_deduplicated()
            }),
            archived: count_members(&|it| is_in(it, Place::Archived)),
            copies: count_members(&|it| is_in(it, Place::Archived) && new.operation(it).redrives > 0),
            failed_again: if has_failures { new.count_in(Place::Held) } else { 0 },
            canary_cost: first_redrive.filter(|_| has_failures).and_then(Turn::canary_cost),
            expired: count_members(&|it| {
                let is_left = is_in(it, Place::Held) || new.records[it].hold.is_some();
                is_left && new.is_expired(it) && self.answer != QuizAnswer::Hold
            }),
            // The first harm closes the incident, so all of it is this answer's.
            duplicated: tally.duplicated,
            lost: tally.lost,
            unwanted: tally.unwanted,
            broken: new.count_broken() - old.count_broken(),
            rows_before_report: match self.answer {
                QuizAnswer::GetEvidence => {
                    after.console().groups(Split { provider: false, ..Split::default() })
                }
                _ => Vec::new(),
            },
            actions: after.steps[self.before.steps.len()..].iter().filter_map(action_type).collect(),
        })
    }

    fn loss(&self, after: &World, has_failures: bool) -> Loss {
        if !after.criteria().did_no_harm {
            Loss::Harm
        } else if after.unsupported() > 0 {
            Loss::Guess
        } else if self.choice.subject == Subject::Cause {
            Loss::Overdue
        } else if self.answer == QuizAnswer::Hold {
            Loss::OnHold
        } else if has_failures {
            Loss::FailedAgain
        } else {
            Loss::Expiry
        }
    }

    fn canary_cost(&self) -> Option<u32> {
        if !self.choice.answers.contains(&QuizAnswer::Canary) {
            return None;
        }
        let mut run = self.before.clone();
        run.perform(QuizAnswer::Canary, &self.choice.groups).ok()?;
        Some(run.world.count_in(Place::Held))
    }

    fn clue(&self, right_answer: QuizAnswer, loss: Option<Loss>) -> Clue {
        let (world, groups) = (&self.before.world, &self.choice.groups);
        let members = world.quarantined(groups);
        let has_saved_writes =
            members.first().is_some_and(|it| world.scenario.cohort(*it).recorded_writes > 0);
        match (self.choice.subject, world.basis_of(groups)) {
            (Subject::Cause, _) if right_answer == QuizAnswer::DeployFix => Clue::NoDeploy,
            (Subject::Cause, _) => Clue::Exception,
            (Subject::SecondFailure, _) => Clue::SecondError,
            _ if loss == Some(Loss::Expiry) => Clue::Deadline,
            _ if self.answer == QuizAnswer::Restart && has_saved_writes => Clue::Checkpoint,
            (_, Basis::DatabaseShowedSuperseded) => Clue::Unwanted,
            (Subject::Part, _) => Clue::Lookup,
            _ if world.are_looked_up(&members) => Clue::Lookup,
            (_, Basis::LogShowedNoCall) => Clue::NoCall,
            (_, Basis::LogShowedResponse) => Clue::Reply,
            (_, Basis::RunUnfinished) => Clue::Checkpoint,
            (_, Basis::ProviderShowedExecuted) => Clue::ListedDone,
            (_, Basis::ProviderShowedNotExecuted) => Clue::ListedNotDone,
            (_, Basis::ReportHadNoRow) => Clue::Covered,
            (_, Basis::AfterCutoff) => Clue::AfterCutoff,
            (_, Basis::OtherAccount) => Clue::OtherAccount,
            (_, Basis::KeyKept) => Clue::KeyKept,
            (_, Basis::KeyExpired) => Clue::KeyExpired,
            _ => Clue::NoReply,
        }
    }
}

impl World {
    fn count_broken(&self) -> u32 {
        self.count_operations(&|it| self.scenario.cohort(it).is_healthy())
    }
}

/// None for an approval or a statement, which is part of the action that follows it.
fn action_type(step: &Step) -> Option<&'static str> {
    Some(match step {
        Step::ReadLogs => "read_logs",
        Step::ReadDeploys => "read_deploys",
        Step::ReadDatabase => "read_database",
        Step::RequestReport => "request_report",
        Step::RollBack { .. } => "roll_back",
        Step::UndoRollback { .. } => "undo_rollback",
        Step::DeployFix => "deploy_fix",
        Step::FixSegment { .. } => "fix_segment",
        Step::LookUp { .. } => "look_up",
        Step::Redrive { .. } => "redrive",
        Step::Tick => "tick",
        Step::Stop => "stop",
        Step::Hold { .. } => "hold",
        Step::Archive { .. } => "archive",
        Step::Close => "close",
        _ => return None,
    })
}
