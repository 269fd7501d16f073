//! The answers, and the console's actions that each one stands for.

use crate::play::action::{Action, ArchiveReason, Claim, Order, Refusal, count};
use crate::play::group::GroupKey;
use crate::play::run::Run;
use crate::quiz::question::QuizQuestion;
use serde::{Deserialize, Serialize};

/// Messages per minute. It is the fastest rate of these drills, and far below the provider's limit.
const RATE: u32 = 20;

/// An answer to a [`QuizQuestion`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
#[expect(missing_docs, reason = "each field is described with its variant")]
pub enum QuizAnswer {
    /// Reads the logs, and then the deploys if new messages fail, or else the provider's report.
    Start,
    /// Rolls back the deploy at this position of the list. A wrong rollback is undone.
    RollBack { deploy: u32 },
    /// Redrives the whole group.
    Redrive,
    /// Archives it as already done.
    Archive,
    /// Asks the provider about each of its operations.
    LookUp,
    /// Redrives the part that the lookup found to be executed, or not to be, and archives the other.
    RedrivePart { is_executed: bool },
}

impl Run {
    /// Does the actions of one of the question's answers. An answer after which the run cannot pass closes the incident.
    pub(crate) fn perform(&mut self, question: &QuizQuestion, answer: QuizAnswer) -> Result<(), Refusal> {
        let groups = question.groups.clone();
        match answer {
            QuizAnswer::Start => {
                self.act(Action::ReadLogs)?;
                self.act(if self.world.is_failing() { Action::ReadDeploys } else { Action::RequestReport })?;
            }
            QuizAnswer::RollBack { deploy } => {
                self.act(Action::RollBack { deploy })?;
                if self.world.is_failing() {
                    self.act(Action::UndoRollback { deploy })?;
                }
            }
            QuizAnswer::Redrive => self.redrive_whole(groups)?,
            QuizAnswer::Archive => self.archive_as_done(groups)?,
            QuizAnswer::LookUp => self.act(Action::LookUp { groups })?,
            QuizAnswer::RedrivePart { is_executed } => {
                let world = &self.world;
                let is_chosen = |key: &GroupKey| {
                    world.matching(&[*key]).iter().all(|it| world.operation(*it).lookup == Some(is_executed))
                };
                let (chosen, others) = groups.into_iter().partition(is_chosen);
                self.redrive_whole(chosen)?;
                self.archive_as_done(others)?;
            }
        }
        if !self.world.is_closed && self.world.unsupported() > 0 {
            self.act(Action::Close)?;
        }
        Ok(())
    }

    fn redrive_whole(&mut self, groups: Vec<GroupKey>) -> Result<(), Refusal> {
        let count = count(self.world.quarantined(&groups).len());
        let (claim, order) = (Claim::None, Order::Oldest);
        self.act(Action::Redrive { groups, claim, is_resumed: false, count, rate: RATE, order })?;
        while self.world.is_redriving() {
            self.act(Action::Tick)?;
        }
        Ok(())
    }

    fn archive_as_done(&mut self, groups: Vec<GroupKey>) -> Result<(), Refusal> {
        self.act(Action::Archive { groups, reasons: vec![ArchiveReason::AlreadyDone] })
    }
}
