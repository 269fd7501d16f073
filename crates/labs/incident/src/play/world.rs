//! The state of an incident, and how time changes it.

use crate::generate::scenario::{ALERT, ErrorId, Minute, Scenario};
use crate::grade::finding::{Cause, FindingKind, Mark};
use crate::play::action::{Claim, HoldCause, count};
use crate::play::basis::Basis;
use crate::play::canary::Canary;
use crate::play::evidence::Sources;
use crate::play::redrive::Job;
use crate::play::remediation::Consumer;
use crate::play::step::Effect;
use crate::show::channel::Topic;
use crate::show::timeline::TimelineEvent;
use serde::Serialize;
use std::sync::Arc;

/// Where a message is: one of the lifecycle's six states, or outside the diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "the six states are documented in `lifecycle::State`")]
pub enum Place {
    /// Not yet published.
    Unsent,
    Ready,
    Retry,
    Quarantined,
    Redriven,
    Succeeded,
    Held,
    /// Removed from the DLQ by the learner.
    Archived,
}

/// What can change about a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct Record {
    pub(crate) place: Place,
    pub(crate) error: ErrorId,
    pub(crate) was_dead_lettered: bool,
    pub(crate) is_approved: bool,
    pub(crate) is_stated_fixed: bool,
    pub(crate) stated_effect: Effect,
    /// Why it passes gate 4, if the stated effect is none.
    pub(crate) claim: Claim,
    pub(crate) is_resumed: bool,
    /// It waits for its turn in the running redrive.
    pub(crate) is_queued: bool,
    pub(crate) hold: Option<(HoldCause, Cause)>,
    pub(crate) sent_at: Option<Minute>,
    /// The index of the step that started its redrive.
    pub(crate) sent_by: Option<usize>,
    /// When its redrive had a side effect.
    pub(crate) executed_at: Option<Minute>,
    pub(crate) is_harmed: bool,
    /// Why its redrive failed, if it is HELD.
    pub(crate) failure: Option<FindingKind>,
}

impl Record {
    pub(crate) fn is_undecided(&self) -> bool {
        self.place == Place::Quarantined && self.hold.is_none() && !self.is_queued
    }

    /// It is undecided, or held for a fix or for evidence that had not been requested, so the learner may come back to it.
    pub(crate) fn keeps_incident_open(&self) -> bool {
        self.is_undecided()
            || matches!(
                self.hold,
                Some(
                    (HoldCause::NoFix, _)
                        | (
                            HoldCause::MissingEvidence,
                            Cause { basis: Basis::Timeout | Basis::LogsUnread, .. }
                        )
                )
            )
    }
}

/// What the learner's actions did to an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct Operation {
    pub(crate) redrives: u32,
    /// Side effects since the alert.
    pub(crate) executions: u32,
    pub(crate) has_succeeded: bool,
    pub(crate) has_timed_out: bool,
    pub(crate) ran_unwanted: bool,
    pub(crate) is_lost: bool,
    /// A restart repeated the writes in its checkpoint.
    pub(crate) has_repeated_writes: bool,
    /// Whether the latest lookup found a side effect.
    pub(crate) lookup: Option<bool>,
}

impl Operation {
    /// It was redriven, and the provider recognized its idempotency key.
    pub(crate) fn was_deduplicated(&self) -> bool {
        self.has_succeeded && self.executions == 0
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct World {
    pub(crate) scenario: Arc<Scenario>,
    pub(crate) now: Minute,
    /// The actions done so far.
    pub(crate) steps: usize,
    /// When the latest of them began.
    pub(crate) last_action_at: Minute,
    pub(crate) records: Vec<Record>,
    /// Indexed by each operation's first message.
    pub(crate) operations: Vec<Operation>,
    pub(crate) sources: Sources,
    pub(crate) consumer: Consumer,
    /// When the latest failures of new messages were stopped.
    pub(crate) stopped_at: Minute,
    pub(crate) rolled_back: Vec<u32>,
    pub(crate) fixes: Vec<Minute>,
    /// The latest redrive.
    pub(crate) job: Option<Job>,
    /// The lowest rate at which a redrive's calls have timed out.
    pub(crate) failed_rate: Option<u32>,
    /// Indexed by cohort.
    pub(crate) canaries: Vec<Canary>,
    /// Each way in which a redrive has failed, and when that first showed.
    pub(crate) first_failures: Vec<(FindingKind, Cause)>,
    pub(crate) marks: Vec<Mark>,
    pub(crate) timeline: Vec<(Minute, TimelineEvent)>,
    /// In order of time. A complaint is here before it is due.
    pub(crate) posts: Vec<(Minute, Topic)>,
    pub(crate) is_closed: bool,
}

impl World {
    pub(crate) fn new(scenario: Scenario) -> Self {
        let record = |message| Record {
            place: Place::Unsent,
            error: scenario.cohort(message).error,
            was_dead_lettered: false,
            is_approved: false,
            is_stated_fixed: false,
            stated_effect: Effect::Unknown,
            claim: Claim::None,
            is_resumed: false,
            is_queued: false,
            hold: None,
            sent_at: None,
            sent_by: None,
            executed_at: None,
            is_harmed: false,
            failure: None,
        };
        let mut world = World {
            now: ALERT,
            steps: 0,
            last_action_at: ALERT,
            records: (0..scenario.messages.len()).map(record).collect(),
            operations: vec![Operation::default(); scenario.messages.len()],
            sources: Sources::default(),
            consumer: if scenario.new_failures_per_minute > 0 { Consumer::Broken } else { Consumer::Fixed },
            stopped_at: ALERT,
            rolled_back: Vec::new(),
            fixes: Vec::new(),
            job: None,
            failed_rate: None,
            canaries: vec![Canary::default(); scenario.cohorts.len()],
            first_failures: Vec::new(),
            marks: Vec::new(),
            timeline: Vec::new(),
            posts: Vec::new(),
            is_closed: false,
            scenario: Arc::new(scenario),
        };
        world.deliver_traffic();
        let messages = world.count_in(Place::Quarantined);
        world.report(TimelineEvent::Alert { messages });
        world.post(Topic::Alert { messages, is_growing: world.is_failing() });
        world
    }

    pub(crate) fn count_in(&self, place: Place) -> u32 {
        count(self.records.iter().filter(|record| record.place == place).count())
    }

    pub(crate) fn operation(&self, message: usize) -> &Operation {
        &self.operations[self.scenario.messages[message].operation]
    }

    pub(crate) fn operation_mut(&mut self, message: usize) -> &mut Operation {
        &mut self.operations[self.scenario.messages[message].operation]
    }

    /// Every message with this one's operation ID. They are adjacent.
    pub(crate) fn copies(&self, message: usize) -> impl Iterator<Item = usize> {
        let first = self.scenario.messages[message].operation;
        (first..self.records.len()).take_while(move |other| self.scenario.messages[*other].operation == first)
    }

    pub(crate) fn is_expired(&self, message: usize) -> bool {
        !lifecycle::Gate::Age.passes(&self.gate_evidence(message))
    }

    /// The action in progress, with the evidence that it relies on.
    pub(crate) fn cause(&self, basis: Basis) -> Cause {
        Cause { step: self.steps, at: self.now, basis }
    }

    pub(crate) fn mark(&mut self, message: usize, kind: FindingKind, cause: Cause) {
        self.marks.push(Mark { operation: self.scenario.messages[message].operation, kind, cause });
        if kind.is_harm() {
            if !self.is_harmed(message) {
                self.complain(message, kind);
            }
            self.records[message].is_harmed = true;
        }
    }

    /// Whether a message's operation was duplicated, lost or run when no longer wanted.
    pub(crate) fn is_harmed(&self, message: usize) -> bool {
        self.copies(message).any(|copy| self.records[copy].is_harmed)
    }

    /// The message type, or the tool of an agent run, that a harm concerns.
    pub(crate) fn harmed_effect(&self, message: usize) -> &'static str {
        let kind = self.scenario.kind(message);
        let write = if self.operation(message).has_repeated_writes {
            kind.writes.first()
        } else {
            kind.writes.last()
        };
        write.unwrap_or(&kind.name)
    }

    pub(crate) fn report(&mut self, event: TimelineEvent) {
        self.timeline.push((self.now, event));
    }

    pub(crate) fn pass(&mut self, minutes: u32) {
        for _ in 0..minutes {
            self.now += 1;
            self.deliver_traffic();
            self.advance_redrive();
            self.expire();
            self.post_reminders();
        }
    }

    /// Moves new messages toward the DLQ. Once the consumer works, those under way succeed and later ones are not shown.
    pub(crate) fn deliver_traffic(&mut self) {
        let (has_bug, has_wrong_rollback) = (self.consumer == Consumer::Broken, self.has_wrong_rollback());
        for (record, message) in self.records.iter_mut().zip(&self.scenario.messages) {
            let is_broken =
                if self.scenario.cohorts[message.cohort].is_healthy() { has_wrong_rollback } else { has_bug };
            record.place = match (record.place, message.failed_at.saturating_sub(self.now)) {
                (Place::Ready | Place::Retry, _) if !is_broken => Place::Succeeded,
                (Place::Unsent, _) if message.failed_at <= ALERT => Place::Quarantined,
                (Place::Retry, 0) => Place::Quarantined,
                (Place::Unsent | Place::Ready, 1) if is_broken => Place::Retry,
                (Place::Unsent, 2) if is_broken => Place::Ready,
                (place, _) => place,
            };
            record.was_dead_lettered |= record.place == Place::Quarantined;
        }
    }

    fn expire(&mut self) {
        let is_due = |message: &usize| {
            self.scenario.expires_at(*message) == self.now
                && self.records[*message].place == Place::Quarantined
        };
        let expired: Vec<usize> = (0..self.records.len()).filter(is_due).collect();
        if !expired.is_empty() {
            self.report(TimelineEvent::Expired { messages: count(expired.len()) });
        }
        for message in expired {
            self.mark(message, FindingKind::MissedTtl, self.cause(Basis::Countdown));
        }
    }

    /// One message per distinct operation. `messages` is in ascending order.
    pub(crate) fn one_per_operation(&self, messages: &[usize]) -> Vec<usize> {
        let mut distinct = messages.to_vec();
        distinct.dedup_by_key(|message| self.scenario.messages[*message].operation);
        distinct
    }

    /// How often a message's operation has taken effect. This is hidden from the learner.
    pub(crate) fn effects(&self, message: usize) -> u32 {
        u32::from(self.scenario.messages[message].hidden.is_executed) + self.operation(message).executions
    }
}
