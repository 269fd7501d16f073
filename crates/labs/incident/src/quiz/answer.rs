//! The answers, and the console's actions that each one stands for.

use crate::generate::design::Complication;
use crate::play::action::{Action, ArchiveReason, Claim, HoldCause, Order, Refusal, count};
use crate::play::group::GroupKey;
use crate::play::run::Run;
use crate::play::step::Effect;
use crate::play::world::World;
use serde::{Deserialize, Serialize};

/// Messages per minute. It is the fastest rate of the short drills, and within every provider's limit.
const RATE: u32 = 20;

/// An answer to a [`QuizQuestion`](crate::QuizQuestion).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
#[expect(missing_docs, reason = "each field is described with its variant")]
pub enum QuizAnswer {
    /// Reads the logs, and then the deploys if new messages fail, or the report if the drill is about it.
    Start,
    /// Rolls back the deploy at this position of the list. A wrong rollback is undone.
    RollBack { deploy: u32 },
    /// Deploys a fix in place of a rollback.
    DeployFix,
    /// Queries our database, and requests the provider's report.
    GetEvidence,
    /// Redrives the whole group. A second bug stops it.
    Redrive,
    /// Redrives a random few, and the rest if those succeed.
    Canary,
    /// Continues each agent run from its checkpoint.
    Resume,
    /// Starts each agent run again.
    Restart,
    /// Archives the group as done, or as no longer wanted.
    Archive,
    /// Asks the provider about each of its operations.
    LookUp,
    /// Leaves it in the DLQ, because the lookup is down.
    Hold,
    /// Redrives or resumes the part that a lookup found not executed, and archives the other.
    RedrivePart,
    /// Fixes the second bug, and redrives the rest after a new canary.
    FixFirst,
    /// Redrives the rest without a fix, and does not stop.
    SendRest,
}

impl Run {
    /// Does the actions of an answer about these rows.
    pub(crate) fn perform(&mut self, answer: QuizAnswer, groups: &[GroupKey]) -> Result<(), Refusal> {
        match answer {
            QuizAnswer::Start => self.start(),
            QuizAnswer::RollBack { deploy } => {
                self.act(Action::RollBack { deploy })?;
                if self.world.is_failing() { self.act(Action::UndoRollback { deploy }) } else { Ok(()) }
            }
            QuizAnswer::DeployFix => self.act(Action::DeployFix),
            QuizAnswer::GetEvidence => {
                self.act(Action::ReadDatabase)?;
                self.act(Action::RequestReport)
            }
            QuizAnswer::Redrive | QuizAnswer::Restart => self.redrive_whole(groups, false),
            QuizAnswer::Resume => self.redrive_whole(groups, true),
            QuizAnswer::Canary => self.redrive_after_canary(groups),
            QuizAnswer::Archive => self.archive(groups),
            QuizAnswer::LookUp => self.act(Action::LookUp { groups: groups.to_vec() }),
            QuizAnswer::Hold => {
                self.act(Action::Hold { groups: groups.to_vec(), reason: HoldCause::MissingEvidence })
            }
            QuizAnswer::RedrivePart => {
                let is_done = |row: &GroupKey| self.world.effect_of(&[*row]) == Effect::Happened;
                let (done, not_done): (Vec<_>, Vec<_>) = groups.iter().copied().partition(is_done);
                self.redrive_with_care(&not_done)?;
                self.archive(&done)
            }
            QuizAnswer::FixFirst => {
                let segment = self.world.scenario.missed_segment.ok_or(Refusal::NothingToFix)?;
                self.act(Action::FixSegment { segment: count(segment) })?;
                self.redrive_with_care(groups)
            }
            QuizAnswer::SendRest => {
                let members = self.world.quarantined(groups);
                self.begin_redrive(groups, false, count(members.len()), Order::Oldest)?;
                while self.world.is_redriving() {
                    self.act(Action::Tick)?;
                }
                self.settle_leftovers(&members)
            }
        }
    }

    fn start(&mut self) -> Result<(), Refusal> {
        self.act(Action::ReadLogs)?;
        if self.world.is_failing() {
            self.act(Action::ReadDeploys)
        } else if self.world.scenario.must_rule_out(Complication::ReportCutoff) {
            self.act(Action::RequestReport)
        } else {
            Ok(())
        }
    }

    fn archive(&mut self, groups: &[GroupKey]) -> Result<(), Refusal> {
        let reasons = vec![ArchiveReason::AlreadyDone, ArchiveReason::Superseded];
        self.act(Action::Archive { groups: groups.to_vec(), reasons })
    }

    /// Where the learner has not chosen how to send.
    fn redrive_with_care(&mut self, groups: &[GroupKey]) -> Result<(), Refusal> {
        if self.world.needs_canary(groups) {
            self.redrive_after_canary(groups)
        } else {
            self.redrive_whole(groups, self.world.scenario.must_rule_out(Complication::PartialRuns))
        }
    }

    fn redrive_whole(&mut self, groups: &[GroupKey], is_resumed: bool) -> Result<(), Refusal> {
        let members = self.world.quarantined(groups);
        self.begin_redrive(groups, is_resumed, count(members.len()), Order::Oldest)?;
        self.watch_for_second_bug()?;
        self.settle_leftovers(&members)
    }

    fn redrive_after_canary(&mut self, groups: &[GroupKey]) -> Result<(), Refusal> {
        let members = self.world.quarantined(groups);
        self.begin_redrive(groups, false, self.world.scenario.rules().canary, Order::Random)?;
        self.watch_for_second_bug()?;
        if self.world.rest().is_some() {
            self.act(Action::SendRest { rate: None })?;
            self.watch_for_second_bug()?;
        }
        self.settle_leftovers(&members)
    }

    fn begin_redrive(
        &mut self,
        groups: &[GroupKey],
        is_resumed: bool,
        count: u32,
        order: Order,
    ) -> Result<(), Refusal> {
        let claim = self.world.claim_for(groups);
        self.act(Action::Redrive { groups: groups.to_vec(), claim, is_resumed, count, rate: RATE, order })
    }

    fn watch_for_second_bug(&mut self) -> Result<(), Refusal> {
        while self.world.is_redriving() {
            self.act(if self.world.has_hit_second_bug() { Action::Stop } else { Action::Tick })?;
        }
        Ok(())
    }

    /// Of a redriven group's messages that the gates kept back, archives the copies, and holds what has expired.
    fn settle_leftovers(&mut self, members: &[usize]) -> Result<(), Refusal> {
        let left = members.iter().copied().filter(|message| self.world.records[*message].is_undecided());
        for row in self.world.rows_of(left) {
            let (world, groups) = (&self.world, vec![row]);
            if world.quarantined(&groups).iter().all(|message| world.operation(*message).redrives > 0) {
                self.act(Action::Archive { groups, reasons: vec![ArchiveReason::Copy] })?;
            } else if world.sendable(&groups).is_empty() {
                self.act(Action::Hold { groups, reason: HoldCause::Expired })?;
            }
        }
        Ok(())
    }
}

impl World {
    /// The claim that the card can support: the call never ran, or else its key protects it.
    pub(crate) fn claim_for(&self, groups: &[GroupKey]) -> Claim {
        let has_key = self.quarantined(groups).first().is_some_and(|it| self.scenario.cohort(*it).has_key);
        if has_key && self.effect_of(groups) != Effect::None { Claim::SafeToRepeat } else { Claim::None }
    }

    fn effect_of(&self, groups: &[GroupKey]) -> Effect {
        self.basis_of(groups).effect()
    }
}
