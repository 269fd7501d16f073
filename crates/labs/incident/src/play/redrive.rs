//! A redrive in progress: each minute, the consumer takes the previous batch and the next one goes through the gates.

use crate::generate::design::Complication;
use crate::generate::scenario::{Failure, READ_TIMEOUT, SEGMENT_ERROR, Status};
use crate::grade::finding::{Cause, FindingKind};
use crate::play::action::{Claim, Order, Refusal, count};
use crate::play::basis::Basis;
use crate::play::group::GroupKey;
use crate::play::remediation::Consumer;
use crate::play::step::Effect;
use crate::play::world::{Place, World};
use crate::show::channel::Topic;
use crate::show::timeline::TimelineEvent;
use lifecycle::{Evidence, FINAL_GATES, Fact, Gate, GateSet, REDRIVE_GATES, StateName, walk};
use std::collections::VecDeque;

const REDRIVE_BUDGET: u32 = 1;
/// The rate of a broker's own redrive.
pub(crate) const CONSOLE_RATE: u32 = 100;

/// A message in a redrive, with what was known when the learner started it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Item {
    pub(crate) message: usize,
    pub(crate) cause: Cause,
    database: Basis,
    claim: Claim,
    is_resumed: bool,
    pub(crate) has_canary: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Job {
    waiting: VecDeque<Item>,
    in_flight: Vec<Item>,
    /// The index of the step that started it.
    pub(crate) step: usize,
    pub(crate) groups: Vec<GroupKey>,
    pub(crate) has_gates: bool,
    /// A fix or rollback went live after its latest failure.
    pub(crate) was_fixed_since: bool,
    pub(crate) types: Vec<&'static str>,
    pub(crate) rate: u32,
    pub(crate) total: u32,
    pub(crate) sent: u32,
    pub(crate) succeeded: u32,
    pub(crate) failed: u32,
    /// Provider calls in the latest minute.
    pub(crate) calls: u32,
}

impl Job {
    fn first_refusal(&self, gates: &[Gate], evidence: &Evidence) -> Option<Gate> {
        let off = if self.has_gates { GateSet::NONE } else { gates.iter().copied().collect() };
        walk(gates, off, evidence, |_, _| {})
    }
}

/// Whether all eight gates pass.
pub(crate) fn passes(evidence: &Evidence) -> bool {
    walk(&REDRIVE_GATES, GateSet::NONE, evidence, |_, _| {}).is_none()
}

impl World {
    /// What the gates judge: the learner's statements and the message's record, never the truth.
    pub(crate) fn gate_evidence(&self, message: usize) -> Evidence {
        let record = &self.records[message];
        let is_quarantined = record.place == Place::Quarantined;
        Evidence {
            state: if is_quarantined { Fact::Known(StateName::Quarantined) } else { Fact::Unknown },
            approved: Fact::Known(record.is_approved),
            remediation_fixed: Fact::Known(record.is_stated_fixed),
            schema_supported: Fact::Known(true),
            effect_known: Fact::Known(record.stated_effect == Effect::None),
            age: Fact::Known(i64::from(self.now) - i64::from(self.scenario.messages[message].created_at)),
            ttl: Fact::Known(self.scenario.cohort(message).ttl.into()),
            operation_id_intact: Fact::Known(true),
            body_intact: Fact::Known(true),
            candidate_intact: None,
            redrives: Fact::Known(self.operation(message).redrives),
            redrive_budget: Fact::Known(REDRIVE_BUDGET),
        }
    }

    /// The gates' evidence if these messages were redriven together: the first copy of an operation uses its budget.
    pub(crate) fn preview(&self, messages: &[usize]) -> Vec<Evidence> {
        let mut previous = None;
        let evidence = |message: &usize| {
            let operation = self.scenario.messages[*message].operation;
            let earlier = u32::from(previous.replace(operation) == Some(operation));
            let redrives = Fact::Known(self.operations[operation].redrives + earlier);
            Evidence { redrives, ..self.gate_evidence(*message) }
        };
        messages.iter().map(evidence).collect()
    }

    /// Those of these messages that pass all eight gates.
    pub(crate) fn eligible(&self, messages: &[usize]) -> Vec<usize> {
        let judged = messages.iter().zip(self.preview(messages));
        judged.filter(|(_, evidence)| passes(evidence)).map(|(message, _)| *message).collect()
    }

    pub(crate) fn is_redriving(&self) -> bool {
        self.job.as_ref().is_some_and(|job| !job.in_flight.is_empty())
    }

    /// The messages that the redrive of this step has sent.
    pub(crate) fn sent_by(&self, step: usize) -> Vec<usize> {
        (0..self.records.len()).filter(|message| self.records[*message].sent_by == Some(step)).collect()
    }

    pub(crate) fn redrive(
        &mut self,
        groups: &[GroupKey],
        limit: u32,
        rate: u32,
        order: Order,
    ) -> Result<(), Refusal> {
        if limit == 0 || !self.scenario.rules().rates.contains(&rate) {
            return Err(Refusal::OutOfRange);
        }
        let mut messages = self.eligible(&self.selected(groups)?);
        if messages.is_empty() {
            return Err(Refusal::NoneEligible);
        }
        if order == Order::Random {
            self.shuffle(&mut messages);
        }
        messages.truncate(limit as usize);
        self.start(groups, &messages, rate, true)
    }

    pub(crate) fn redrive_all(&mut self) -> Result<(), Refusal> {
        self.start(&[GroupKey::ALL], &self.selected(&[GroupKey::ALL])?, CONSOLE_RATE, false)
    }

    pub(crate) fn stop(&mut self) -> Result<(), Refusal> {
        let job = self.job.as_mut().filter(|job| !job.in_flight.is_empty()).ok_or(Refusal::NoRedrive)?;
        for item in job.waiting.drain(..) {
            self.records[item.message].is_queued = false;
        }
        self.pass(1);
        Ok(())
    }

    fn start(
        &mut self,
        groups: &[GroupKey],
        messages: &[usize],
        rate: u32,
        has_gates: bool,
    ) -> Result<(), Refusal> {
        if self.is_redriving() {
            return Err(Refusal::RedriveRunning);
        }
        let covered = self.sample(messages, &self.quarantined(groups));
        let item = |(&message, is_covered): (&usize, bool)| {
            let is_resumed = has_gates && self.records[message].is_resumed;
            Item {
                message,
                cause: self.cause(self.redrive_basis(message, is_resumed)),
                database: self.database_basis(message),
                claim: self.records[message].claim,
                is_resumed,
                has_canary: has_gates && is_covered,
            }
        };
        let waiting = messages.iter().zip(covered).map(item).collect();
        for message in messages {
            self.records[*message].is_queued = true;
        }
        let total = count(messages.len());
        let mut job = Job {
            waiting,
            in_flight: Vec::new(),
            step: self.steps,
            groups: groups.to_vec(),
            has_gates,
            was_fixed_since: false,
            types: self.scenario.types(messages),
            rate,
            total,
            sent: 0,
            succeeded: 0,
            failed: 0,
            calls: 0,
        };
        self.report(TimelineEvent::RedriveStarted {
            messages: total,
            types: job.types.clone(),
            rate,
            has_gates,
        });
        self.send_batch(&mut job);
        self.job = Some(job);
        Ok(())
    }

    pub(crate) fn advance_redrive(&mut self) {
        let Some(mut job) = self.job.take_if(|job| !job.in_flight.is_empty()) else { return };
        job.calls = 0;
        for item in std::mem::take(&mut job.in_flight) {
            match self.consume(item, &mut job) {
                Ok(()) => {
                    self.records[item.message].place = Place::Succeeded;
                    self.operation_mut(item.message).has_succeeded = true;
                    job.succeeded += 1;
                }
                Err((kind, basis)) => {
                    self.records[item.message].place = Place::Held;
                    self.records[item.message].failure = Some(kind);
                    if job.failed == 0 && kind != FindingKind::MissedTtl {
                        self.post(Topic::RedriveFailing {
                            error: self.scenario.vocabulary().errors[self.records[item.message].error],
                        });
                    }
                    let is_excused = self.excuse(&item, kind, job.total);
                    let kind = if is_excused { FindingKind::CanaryFailure } else { kind };
                    self.mark(item.message, kind, Cause { basis, ..item.cause });
                    job.failed += 1;
                    job.was_fixed_since = false;
                }
            }
        }
        self.send_batch(&mut job);
        if job.in_flight.is_empty() {
            self.report(TimelineEvent::RedriveEnded {
                succeeded: job.succeeded,
                failed: job.failed,
                unsent: job.total - job.sent,
            });
        }
        self.job = Some(job);
    }

    fn send_batch(&mut self, job: &mut Job) {
        while job.in_flight.len() < job.rate as usize
            && let Some(mut item) = job.waiting.pop_front()
        {
            let was_queued = std::mem::take(&mut self.records[item.message].is_queued);
            if !was_queued || job.first_refusal(&REDRIVE_GATES, &self.gate_evidence(item.message)).is_some() {
                continue;
            }
            let record = &mut self.records[item.message];
            (record.place, record.hold, record.sent_at) = (Place::Redriven, None, Some(self.now));
            record.sent_by = Some(job.step);
            self.operation_mut(item.message).redrives += 1;
            self.judge_redrive(&mut item, job.has_gates);
            job.sent += 1;
            job.in_flight.push(item);
        }
    }

    /// Marks a message that is being sent, unless the evidence at the start of its redrive supported that.
    fn judge_redrive(&mut self, item: &mut Item, has_gates: bool) {
        if item.cause.basis == Basis::KeyKept && !self.scenario.is_key_kept(item.message, self.now + 1) {
            item.cause.basis = Basis::KeyExpired;
        }
        let is_repeatable = item.claim == Claim::SafeToRepeat && item.cause.basis == Basis::KeyKept;
        if !has_gates {
            self.mark(item.message, FindingKind::NoGates, item.cause);
        } else if item.cause.basis.effect() != Effect::None && !is_repeatable {
            self.mark(item.message, FindingKind::UnsupportedRedrive, item.cause);
        } else if item.database != Basis::DatabaseShowedPending
            && self.scenario.must_rule_out(Complication::Superseded)
        {
            self.mark(
                item.message,
                FindingKind::UnsupportedRedrive,
                Cause { basis: item.database, ..item.cause },
            );
        } else if item.claim == Claim::SafeToRepeat && !self.scenario.is_key_kept(item.message, self.now + 1)
        {
            self.mark(item.message, FindingKind::WrongClaim, item.cause);
        }
    }

    /// Runs the handler.
    fn consume(&mut self, item: Item, job: &mut Job) -> Result<(), (FindingKind, Basis)> {
        let message = self.scenario.messages[item.message];
        if job.first_refusal(&FINAL_GATES, &self.gate_evidence(item.message)).is_some() {
            return Err((FindingKind::MissedTtl, Basis::Countdown));
        }
        let failure = self.scenario.cohort(item.message).failure;
        let is_healthy = self.scenario.cohort(item.message).is_healthy();
        let is_broken =
            if is_healthy { self.has_wrong_rollback() } else { self.consumer == Consumer::Broken };
        if is_broken && failure == Failure::BeforeCall {
            return Err((FindingKind::NotFixed, Basis::NewFailures));
        }
        let is_missed = message.cohort == 0 && self.scenario.missed_segment == Some(message.segment);
        if is_missed && self.consumer != Consumer::FixedTwice {
            self.consumer = Consumer::SecondBugSeen;
            self.records[item.message].error = SEGMENT_ERROR;
            return Err((FindingKind::PartialFix, Basis::FailuresInRedrive));
        }
        job.calls += 1;
        let is_throttled = job.calls > self.scenario.rate_limit;
        if !is_throttled || message.hidden.executes_when_throttled {
            self.execute(item);
        }
        if is_throttled {
            self.failed_rate = Some(self.failed_rate.map_or(job.rate, |rate| rate.min(job.rate)));
            self.records[item.message].error = READ_TIMEOUT;
            let operation = self.operation_mut(item.message);
            operation.has_timed_out = true;
            operation.lookup = operation.lookup.filter(|was_executed| *was_executed);
            return Err((FindingKind::RateLimit, Basis::StatedLimit));
        }
        if is_broken && failure == Failure::AfterCall {
            return Err((FindingKind::NotFixed, Basis::NewFailures));
        }
        Ok(())
    }

    /// Makes the provider call. Only an idempotency key lets the provider tell a repeat from a new request.
    fn execute(&mut self, Item { message, cause, database, is_resumed, .. }: Item) {
        if self.effects(message) > 0 && self.scenario.is_key_kept(message, self.now) {
            return;
        }
        self.operation_mut(message).executions += 1;
        self.records[message].executed_at = Some(self.now);
        if self.scenario.cohort(message).recorded_writes > 0 && !is_resumed {
            self.operation_mut(message).has_repeated_writes = true;
            self.mark(message, FindingKind::Duplicated, cause);
        } else if self.effects(message) > 1 {
            let is_copy = !self.scenario.messages[message].hidden.is_executed;
            let basis = if is_copy { Basis::EqualOperationIds } else { cause.basis };
            self.mark(message, FindingKind::Duplicated, Cause { basis, ..cause });
        } else if self.scenario.messages[message].hidden.status != Status::Pending {
            self.operation_mut(message).ran_unwanted = true;
            self.mark(message, FindingKind::RanSuperseded, Cause { basis: database, ..cause });
        } else if self.is_expired(message) {
            self.operation_mut(message).ran_unwanted = true;
            self.mark(message, FindingKind::RanExpired, Cause { basis: Basis::Countdown, ..cause });
        }
    }
}
