//! The steps that a link records, and the steps that each action becomes.
//!
//! A decision is one action but several steps: they obtain its approval, state its claims and carry it out.

use crate::generate::design::Complication;
use crate::play::action::{Action, ArchiveReason, Claim, HoldCause, Order, Refusal, count};
use crate::play::group::GroupKey;
use crate::play::world::World;

/// What the learner states about the side effect. Only `None` passes gate 4.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Effect {
    /// No attempt had a side effect.
    None,
    /// An attempt may have had one.
    Unknown,
    /// An attempt had one.
    Happened,
}

/// One step of a run. `groups` selects the messages in QUARANTINED that match any of its keys.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "each field is described with its variant")]
pub enum Step {
    /// Opens the consumer's logs, or the agent's transcripts.
    ReadLogs,
    /// Opens the list of deploys.
    ReadDeploys,
    /// Queries our database for every operation's status.
    ReadDatabase,
    /// Requests the provider's report.
    RequestReport,
    /// Asks the provider about each selected operation.
    LookUp { groups: Vec<GroupKey> },
    /// Rolls back the deploy at this position of the list.
    RollBack { deploy: u32 },
    /// Deploys it again. Needs version 2.
    UndoRollback { deploy: u32 },
    /// Writes and deploys a fix for the errors seen so far.
    DeployFix,
    /// Deploys a fix for a second bug in the segment at this position. Needs version 2.
    FixSegment { segment: u32 },
    /// Obtains an approval to redrive or archive.
    RequestApproval { groups: Vec<GroupKey> },
    /// States whether the cause is fixed, for gate 3.
    StateRemediation { groups: Vec<GroupKey>, is_fixed: bool },
    /// States the side effect, for gate 4.
    StateEffect { groups: Vec<GroupKey>, effect: Effect },
    /// States that a repeat is harmless, which passes gate 4. Needs version 2.
    StateSafeToRepeat { groups: Vec<GroupKey> },
    /// Chooses whether agent runs continue from their checkpoint. Needs version 2.
    SetResume { groups: Vec<GroupKey>, is_resumed: bool },
    /// Starts to redrive at most `count` messages that pass the gates, at one of the drill's rates.
    Redrive { groups: Vec<GroupKey>, count: u32, rate: u32, order: Order },
    /// Starts to redrive every message in QUARANTINED without gates, as a broker's console does.
    RedriveAll,
    /// Stops the redrive. Messages that were already sent are still consumed.
    Stop,
    /// Leaves messages in the DLQ, with a reason. It can be revised.
    Hold { groups: Vec<GroupKey>, reason: HoldCause },
    /// Removes approved messages for good.
    Archive { groups: Vec<GroupKey>, reason: ArchiveReason },
    /// Lets one minute pass.
    Tick,
    /// Lets [`Durations::wait`](crate::Durations::wait) minutes pass.
    Wait,
    /// Ends the incident.
    Close,
}

impl World {
    pub(crate) fn steps_of(&self, action: Action) -> Result<Vec<Step>, Refusal> {
        let step = match action {
            _ if self.is_closed => return Err(Refusal::Closed),
            Action::ReadLogs => Step::ReadLogs,
            Action::ReadDeploys => Step::ReadDeploys,
            Action::ReadDatabase => Step::ReadDatabase,
            Action::RequestReport => Step::RequestReport,
            Action::LookUp { groups } => Step::LookUp { groups },
            Action::RollBack { deploy } => Step::RollBack { deploy },
            Action::UndoRollback { deploy } => Step::UndoRollback { deploy },
            Action::DeployFix => Step::DeployFix,
            Action::FixSegment { segment } => Step::FixSegment { segment },
            Action::Redrive { groups, claim, is_resumed, count, rate, order } => {
                let mut steps = self.open_gates(&groups, claim, is_resumed)?;
                steps.push(Step::Redrive { groups, count, rate, order });
                return Ok(steps);
            }
            Action::SendRest { rate } => {
                let (job, count) = self.job.as_ref().zip(self.rest()).ok_or(Refusal::NoneEligible)?;
                let rate = rate.unwrap_or(job.rate);
                Step::Redrive { groups: job.groups.clone(), count, rate, order: Order::Oldest }
            }
            Action::RedriveAll => Step::RedriveAll,
            Action::Stop => Step::Stop,
            Action::Hold { groups, reason } => Step::Hold { groups, reason },
            Action::Archive { groups, reasons } => return self.archive_steps(&groups, &reasons),
            Action::Tick => Step::Tick,
            Action::Wait => Step::Wait,
            Action::Close => Step::Close,
        };
        Ok(vec![step])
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
        Ok(if is_approved { Vec::new() } else { vec![Step::RequestApproval { groups: groups.to_vec() }] })
    }

    fn open_gates(&self, groups: &[GroupKey], claim: Claim, is_resumed: bool) -> Result<Vec<Step>, Refusal> {
        if self.is_redriving() {
            return Err(Refusal::RedriveRunning);
        }
        let mut steps = self.approval(groups)?;
        steps.push(Step::StateRemediation { groups: groups.to_vec(), is_fixed: true });
        steps.push(match claim {
            Claim::None => Step::StateEffect { groups: groups.to_vec(), effect: Effect::None },
            Claim::SafeToRepeat => Step::StateSafeToRepeat { groups: groups.to_vec() },
        });
        if is_resumed || self.scenario.must_rule_out(Complication::PartialRuns) {
            steps.push(Step::SetResume { groups: groups.to_vec(), is_resumed });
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
        steps.extend(batches.into_iter().map(|(reason, groups)| Step::Archive { groups, reason }));
        Ok(steps)
    }
}
