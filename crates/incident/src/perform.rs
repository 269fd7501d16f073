//! Performs the learner's actions, or refuses them.

use crate::action::{Action, ArchiveReason, DURATIONS, Effect, Event, HoldCause, Refusal, Step, count};
use crate::decision::Claim;
use crate::design::Complication;
use crate::evidence::Sources;
use crate::group::GroupKey;
use crate::timeline::TimelineEvent;
use crate::world::{Place, Record, World};

impl World {
    /// Does an action, and closes the incident if no decision is left. A refused action changes nothing.
    pub(crate) fn act(&mut self, step: &Step) -> Result<(), Refusal> {
        if self.is_closed {
            return Err(Refusal::Closed);
        }
        let began_at = self.now;
        match step {
            Step::Basic(action) => self.perform(action)?,
            _ if self.scenario.is_version_1() => return Err(Refusal::OutOfRange),
            Step::UndoRollback(deploy) => self.undo_rollback(*deploy)?,
            Step::FixSegment(segment) => self.deploy_fix(Some(*segment))?,
            Step::StateSafeToRepeat(groups) if self.scenario.key_hours.is_some() => {
                let messages = self.state(groups, Effect::None, Claim::SafeToRepeat)?;
                self.report(TimelineEvent::StatedSafeToRepeat { messages });
            }
            &Step::SetResume(ref groups, is_resumed)
                if self.scenario.must_rule_out(Complication::PartialRuns) =>
            {
                let messages = self.update(groups, |record| record.is_resumed = is_resumed)?;
                self.report(TimelineEvent::RecoveryChosen { messages, is_resumed });
            }
            Step::StateSafeToRepeat(_) | Step::SetResume(..) => return Err(Refusal::OutOfRange),
        }
        let is_settled = self.new_failures_per_minute() == 0
            && (self.scenario.is_version_1() || !self.is_failing())
            && !self.is_redriving()
            && !self.records.iter().any(Record::keeps_incident_open);
        if is_settled || *step == Step::Basic(Action::Close) {
            self.is_closed = true;
            self.report(Event::Closed);
        }
        self.steps += 1;
        self.last_action_at = began_at;
        Ok(())
    }

    fn perform(&mut self, action: &Action) -> Result<(), Refusal> {
        match action {
            Action::ReadLogs => self.obtain(|sources| &mut sources.logs, DURATIONS.logs, Event::LogsRead)?,
            Action::ReadDeploys => {
                self.obtain(|sources| &mut sources.deploys, DURATIONS.deploys, Event::DeploysRead)?;
            }
            Action::ReadDatabase => {
                self.obtain(|sources| &mut sources.database, DURATIONS.database, Event::DatabaseRead)?;
            }
            Action::RequestReport => {
                self.obtain(|sources| &mut sources.report, DURATIONS.report, Event::ReportReceived)?;
            }
            Action::LookUp { groups } => self.look_up(groups)?,
            Action::RollBack { deploy } => self.roll_back(*deploy)?,
            Action::DeployFix => self.deploy_fix(None)?,
            Action::StateEffect { groups, effect } => {
                self.state(groups, *effect, Claim::None)?;
            }
            Action::StateRemediation { groups, is_fixed } => {
                self.update(groups, |record| record.is_stated_fixed = *is_fixed)?;
            }
            Action::RequestApproval { groups } => self.approve(groups)?,
            Action::Redrive { groups, count, rate, order } => self.redrive(groups, *count, *rate, *order)?,
            Action::RedriveAll => self.redrive_all()?,
            Action::Stop => self.stop()?,
            Action::Hold { groups, reason } => self.hold(groups, *reason)?,
            Action::Archive { groups, reason } => self.archive(groups, *reason)?,
            Action::Tick => self.pass(1),
            Action::Wait => self.pass(DURATIONS.wait),
            Action::Close => self.stop().unwrap_or_default(),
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
        event: Event,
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
            self.report(Event::LookupFailed);
            return Ok(());
        }
        let operations = count(messages.len());
        self.pass(self.scenario.lookup_minutes(operations));
        for message in messages {
            self.operation_mut(message).lookup = Some(self.effects(message) > 0);
        }
        self.report(Event::LookedUp { operations });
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
        self.report(Event::Approved { messages: count(messages.len()) });
        Ok(())
    }

    fn hold(&mut self, groups: &[GroupKey], reason: HoldCause) -> Result<(), Refusal> {
        let messages = self.selected(groups)?;
        for &message in &messages {
            self.records[message].hold = Some((reason, self.cause(self.effect_basis(message))));
            self.records[message].is_queued = false;
        }
        self.report(Event::Held {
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
        self.report(Event::Archived {
            messages: count(messages.len()),
            types: self.scenario.types(&messages),
            reason,
        });
        Ok(())
    }
}
