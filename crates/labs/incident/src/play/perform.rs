//! Performs the steps of a run, or refuses them.

use crate::generate::design::Complication;
use crate::play::action::{ArchiveReason, Claim, DURATIONS, HoldCause, Refusal, count};
use crate::play::evidence::Sources;
use crate::play::group::GroupKey;
use crate::play::step::{Effect, Step};
use crate::play::world::{Place, Record, World};
use crate::show::timeline::TimelineEvent;

impl World {
    /// Does a step, and closes the incident if no decision is left. A refused step changes nothing.
    pub(crate) fn act(&mut self, step: &Step) -> Result<(), Refusal> {
        if self.is_closed {
            return Err(Refusal::Closed);
        }
        let began_at = self.now;
        self.perform(step)?;
        let is_settled = self.new_failures_per_minute() == 0
            && (self.scenario.is_version_1() || !self.is_failing())
            && !self.is_redriving()
            && !self.records.iter().any(Record::keeps_incident_open);
        if is_settled || *step == Step::Close {
            self.is_closed = true;
            self.report(TimelineEvent::Closed);
        }
        self.steps += 1;
        self.last_action_at = began_at;
        Ok(())
    }

    /// Whether this drill's rules have the step.
    fn offers(&self, step: &Step) -> bool {
        match step {
            Step::UndoRollback { .. } | Step::FixSegment { .. } => !self.scenario.is_version_1(),
            Step::StateSafeToRepeat { .. } => self.scenario.key_hours.is_some(),
            Step::SetResume { .. } => self.scenario.must_rule_out(Complication::PartialRuns),
            _ => true,
        }
    }

    fn perform(&mut self, step: &Step) -> Result<(), Refusal> {
        if !self.offers(step) {
            return Err(Refusal::OutOfRange);
        }
        match step {
            Step::ReadLogs => {
                self.obtain(|sources| &mut sources.logs, DURATIONS.logs, TimelineEvent::LogsRead)?;
            }
            Step::ReadDeploys => {
                self.obtain(|sources| &mut sources.deploys, DURATIONS.deploys, TimelineEvent::DeploysRead)?;
            }
            Step::ReadDatabase => {
                self.obtain(
                    |sources| &mut sources.database,
                    DURATIONS.database,
                    TimelineEvent::DatabaseRead,
                )?;
            }
            Step::RequestReport => {
                self.obtain(|sources| &mut sources.report, DURATIONS.report, TimelineEvent::ReportReceived)?;
            }
            Step::LookUp { groups } => self.look_up(groups)?,
            Step::RollBack { deploy } => self.roll_back(*deploy)?,
            Step::UndoRollback { deploy } => self.undo_rollback(*deploy)?,
            Step::DeployFix => self.deploy_fix(None)?,
            Step::FixSegment { segment } => self.deploy_fix(Some(*segment))?,
            Step::StateEffect { groups, effect } => {
                self.state(groups, *effect, Claim::None)?;
            }
            Step::StateSafeToRepeat { groups } => {
                let messages = self.state(groups, Effect::None, Claim::SafeToRepeat)?;
                self.report(TimelineEvent::StatedSafeToRepeat { messages });
            }
            Step::SetResume { groups, is_resumed } => {
                let messages = self.update(groups, |record| record.is_resumed = *is_resumed)?;
                self.report(TimelineEvent::RecoveryChosen { messages, is_resumed: *is_resumed });
            }
            Step::StateRemediation { groups, is_fixed } => {
                self.update(groups, |record| record.is_stated_fixed = *is_fixed)?;
            }
            Step::RequestApproval { groups } => self.approve(groups)?,
            Step::Redrive { groups, count, rate, order } => self.redrive(groups, *count, *rate, *order)?,
            Step::RedriveAll => self.redrive_all()?,
            Step::Stop => self.stop()?,
            Step::Hold { groups, reason } => self.hold(groups, *reason)?,
            Step::Archive { groups, reason } => self.archive(groups, *reason)?,
            Step::Tick => self.pass(1),
            Step::Wait => self.pass(DURATIONS.wait),
            Step::Close => self.stop().unwrap_or_default(),
        }
        Ok(())
    }

    pub(crate) fn selected(&self, groups: &[GroupKey]) -> Result<Vec<usize>, Refusal> {
        Some(self.quarantined(groups)).filter(|messages| !messages.is_empty()).ok_or(Refusal::NothingSelected)
    }

    /// Changes the selected messages, and counts them.
    fn update(&mut self, groups: &[GroupKey], change: impl Fn(&mut Record)) -> Result<u32, Refusal> {
        let messages = self.selected(groups)?;
        for message in &messages {
            change(&mut self.records[*message]);
        }
        Ok(count(messages.len()))
    }

    fn state(&mut self, groups: &[GroupKey], effect: Effect, claim: Claim) -> Result<u32, Refusal> {
        self.update(groups, |record| (record.stated_effect, record.claim) = (effect, claim))
    }

    fn obtain(
        &mut self,
        source: fn(&mut Sources) -> &mut bool,
        minutes: u32,
        event: TimelineEvent,
    ) -> Result<(), Refusal> {
        if *source(&mut self.sources) {
            return Err(Refusal::AlreadyDone);
        }
        self.pass(minutes);
        *source(&mut self.sources) = true;
        self.report(event);
        Ok(())
    }

    pub(crate) fn are_looked_up(&self, messages: &[usize]) -> bool {
        messages.iter().all(|message| self.operation(*message).lookup.is_some())
    }

    fn look_up(&mut self, groups: &[GroupKey]) -> Result<(), Refusal> {
        let messages = self.one_per_operation(&self.selected(groups)?);
        if self.are_looked_up(&messages) {
            return Err(Refusal::AlreadyDone);
        }
        if self.scenario.is_lookup_down {
            self.pass(self.scenario.lookup_minutes(0));
            self.sources.lookup_failed = true;
            self.report(TimelineEvent::LookupFailed);
            return Ok(());
        }
        let operations = count(messages.len());
        self.pass(self.scenario.lookup_minutes(operations));
        for message in messages {
            self.operation_mut(message).lookup = Some(self.effects(message) > 0);
        }
        self.report(TimelineEvent::LookedUp { operations });
        Ok(())
    }

    fn approve(&mut self, groups: &[GroupKey]) -> Result<(), Refusal> {
        if self.selected(groups)?.iter().all(|message| self.records[*message].is_approved) {
            return Err(Refusal::AlreadyDone);
        }
        self.pass(DURATIONS.approval);
        // The approval also covers messages that joined the groups in the meantime.
        let messages = self.quarantined(groups);
        for message in &messages {
            self.records[*message].is_approved = true;
        }
        self.report(TimelineEvent::Approved { messages: count(messages.len()) });
        Ok(())
    }

    fn hold(&mut self, groups: &[GroupKey], reason: HoldCause) -> Result<(), Refusal> {
        let messages = self.selected(groups)?;
        for &message in &messages {
            self.records[message].hold = Some((reason, self.cause(self.effect_basis(message))));
            self.records[message].is_queued = false;
        }
        self.report(TimelineEvent::Held {
            messages: count(messages.len()),
            types: self.scenario.types(&messages),
            reason,
        });
        Ok(())
    }

    fn archive(&mut self, groups: &[GroupKey], reason: ArchiveReason) -> Result<(), Refusal> {
        let messages = self.selected(groups)?;
        if !messages.iter().all(|message| self.records[*message].is_approved) {
            return Err(Refusal::NeedsApproval);
        }
        for &message in &messages {
            self.records[message] =
                Record { place: Place::Archived, is_queued: false, hold: None, ..self.records[message] };
        }
        for &message in &messages {
            self.judge_archive(message, reason);
        }
        self.report(TimelineEvent::Archived {
            messages: count(messages.len()),
            types: self.scenario.types(&messages),
            reason,
        });
        Ok(())
    }
}
