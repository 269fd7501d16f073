//! What the learner can do. A decision is one action, and becomes the steps that state its claims, approve it and carry it out.

use crate::action::{Action as Basic, ArchiveReason, Effect, HoldCause, Order, Refusal, Step, count};
use crate::design::Complication;
use crate::group::GroupKey;
use crate::world::World;
use serde::{Deserialize, Serialize};

/// What the learner states at gate 4 in order to redrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Claim {
    /// The call that the redrive makes has not taken effect.
    None,
    /// The call may have taken effect, but the provider will recognize its idempotency key.
    SafeToRepeat,
}

/// One action of a run. `groups` selects the messages in QUARANTINED that match any of its keys.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
#[expect(missing_docs, reason = "each field is described with its variant")]
pub enum Action {
    /// Opens the consumer's logs, or the agent's transcripts.
    ReadLogs,
    /// Opens the list of deploys.
    ReadDeploys,
    /// Queries our database.
    ReadDatabase,
    /// Requests the provider's report.
    RequestReport,
    /// Asks the provider about each selected operation, in every account.
    LookUp { groups: Vec<GroupKey> },
    /// Rolls back the deploy at this position of the list.
    RollBack { deploy: u32 },
    /// Deploys it again. This takes as long as a rollback, and needs version 2.
    UndoRollback { deploy: u32 },
    /// Deploys a fix for the exception in the logs.
    DeployFix,
    /// Deploys a fix for a second bug in one of [`Screen::fix_choices`](crate::v2::Screen::fix_choices), by position.
    FixSegment { segment: u32 },
    /// States the claim and that the cause is fixed, obtains approval, and starts to redrive at most `count` messages. Agent runs
    /// continue from their checkpoint if `is_resumed`, and otherwise restart.
    Redrive { groups: Vec<GroupKey>, claim: Claim, is_resumed: bool, count: u32, rate: u32, order: Order },
    /// Redrives the rest of the latest redrive's groups in the same way.
    SendRest,
    /// Redrives every message without gates, as a broker's console does.
    RedriveAll,
    /// Stops the redrive. Messages that were already sent are still consumed.
    Stop,
    /// Leaves messages in the DLQ. It can be revised.
    Hold { groups: Vec<GroupKey>, reason: HoldCause },
    /// Obtains approval, and removes messages for good. Each group is recorded with the first reason that fits it.
    Archive { groups: Vec<GroupKey>, reasons: Vec<ArchiveReason> },
    /// Lets one minute pass.
    Tick,
    /// Lets several minutes pass.
    Wait,
    /// Ends the incident.
    Close,
}

impl World {
    pub(crate) fn steps_of(&self, action: Action) -> Result<Vec<Step>, Refusal> {
        let basic = match action {
            _ if self.is_closed => return Err(Refusal::Closed),
            Action::ReadLogs => Basic::ReadLogs,
            Action::ReadDeploys => Basic::ReadDeploys,
            Action::ReadDatabase => Basic::ReadDatabase,
            Action::RequestReport => Basic::RequestReport,
            Action::LookUp { groups } => Basic::LookUp { groups },
            Action::RollBack { deploy } => Basic::RollBack { deploy },
            Action::UndoRollback { deploy } => return Ok(vec![Step::UndoRollback(deploy)]),
            Action::DeployFix => Basic::DeployFix,
            Action::FixSegment { segment } => return Ok(vec![Step::FixSegment(segment)]),
            Action::Redrive { groups, claim, is_resumed, count, rate, order } => {
                let mut steps = self.open_gates(&groups, claim, is_resumed)?;
                steps.push(Step::Basic(Basic::Redrive { groups, count, rate, order }));
                return Ok(steps);
            }
            Action::SendRest => {
                let (job, count) = self.job.as_ref().zip(self.rest()).ok_or(Refusal::NoneEligible)?;
                Basic::Redrive { groups: job.groups.clone(), count, rate: job.rate, order: Order::Oldest }
            }
            Action::RedriveAll => Basic::RedriveAll,
            Action::Stop => Basic::Stop,
            Action::Hold { groups, reason } => Basic::Hold { groups, reason },
            Action::Archive { groups, reasons } => return self.archive_steps(&groups, &reasons),
            Action::Tick => Basic::Tick,
            Action::Wait => Basic::Wait,
            Action::Close => Basic::Close,
        };
        Ok(vec![Step::Basic(basic)])
    }

    /// How many messages the latest redrive left, if it was a canary that succeeded, or a fix has followed its failures.
    pub(crate) fn rest(&self) -> Option<u32> {
        let job = self.job.as_ref().filter(|job| job.has_gates && !self.is_redriving())?;
        let is_ready = if job.failed == 0 { job.sent == job.total } else { job.was_fixed_since };
        let messages = self.eligible(&self.quarantined(&job.groups));
        let is_undecided = messages.iter().all(|message| self.records[*message].is_undecided());
        Some(count(messages.len())).filter(|messages| is_ready && is_undecided && *messages > 0)
    }

    fn approval(&self, groups: &[GroupKey]) -> Result<Vec<Step>, Refusal> {
        let is_approved = self.selected(groups)?.iter().all(|message| self.records[*message].is_approved);
        Ok(if is_approved {
            Vec::new()
        } else {
            vec![Step::Basic(Basic::RequestApproval { groups: groups.to_vec() })]
        })
    }

    fn open_gates(&self, groups: &[GroupKey], claim: Claim, is_resumed: bool) -> Result<Vec<Step>, Refusal> {
        if self.is_redriving() {
            return Err(Refusal::RedriveRunning);
        }
        let mut steps = self.approval(groups)?;
        steps.push(Step::Basic(Basic::StateRemediation { groups: groups.to_vec(), is_fixed: true }));
        steps.push(match claim {
            Claim::None => Step::Basic(Basic::StateEffect { groups: groups.to_vec(), effect: Effect::None }),
            Claim::SafeToRepeat => Step::StateSafeToRepeat(groups.to_vec()),
        });
        if is_resumed || self.scenario.must_rule_out(Complication::PartialRuns) {
            steps.push(Step::SetResume(groups.to_vec(), is_resumed));
        }
        Ok(steps)
    }

    fn archive_steps(&self, groups: &[GroupKey], reasons: &[ArchiveReason]) -> Result<Vec<Step>, Refusal> {
        let first = *reasons.first().ok_or(Refusal::OutOfRange)?;
        let mut steps = self.approval(groups)?;
        let mut batches: Vec<(ArchiveReason, Vec<GroupKey>)> = Vec::new();
        let mut has_undecided = Vec::new();
        for &group in groups {
            let messages = self.quarantined(&[group]);
            let fits = |reason: &ArchiveReason| messages.iter().all(|message| self.shows(*message, *reason));
            let reason = reasons.iter().copied().find(fits).unwrap_or(first);
            match batches.iter_mut().find(|batch| batch.0 == reason) {
                Some(batch) => batch.1.push(group),
                None if messages.is_empty() => {}
                None => batches.push((reason, vec![group])),
            }
            if messages.iter().any(|message| self.records[*message].keeps_incident_open()) {
                has_undecided.push(reason);
            }
        }
        // The last open decision closes the incident, so it comes last.
        batches.sort_by_key(|batch| has_undecided.contains(&batch.0));
        steps.extend(
            batches.into_iter().map(|(reason, groups)| Step::Basic(Basic::Archive { groups, reason })),
        );
        Ok(steps)
    }
}
