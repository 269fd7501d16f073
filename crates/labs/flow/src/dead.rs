//! The dead-letter queue: its messages, its alert and review, and redrives.

use crate::figures::Totals;
use crate::intervention::Way;
use crate::message::{Message, Slot, State};
use crate::simulation::{Event, Simulation};
use crate::world::{Kind, MILLI, SECOND};
use lifecycle::{Evidence, Fact, Gate, GateSet, REDRIVE_GATES, StateName, walk};
use machine::rng::MILLION;
use std::collections::VecDeque;

/// A dead letter that waits longer for its review is seen too late.
const REVIEW_DEADLINE: u64 = 2 * 3600 * SECOND;

/// The progress of a redrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Redrive {
    way: Way,
    since: u64,
    /// How many of the dead letters present at the redrive's start have not been sent or held yet.
    left: u64,
    /// Redriven messages that have no final outcome yet.
    out: u64,
    /// Redriven messages whose first attempt has ended. `failed` counts the failures among them.
    tried: u64,
    failed: u64,
    is_paused: bool,
    /// The sequence number of the event that sends the next message.
    next: Option<u32>,
}

/// A dead letter.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DeadLetter {
    pub(crate) slot: Slot,
    /// When the message moved to the DLQ.
    pub(crate) died: u64,
}

/// The dead-letter queue.
#[derive(Clone, Debug, Default)]
pub(crate) struct DeadLetters {
    messages: VecDeque<DeadLetter>,
    /// When each unreviewed message moved to the DLQ, oldest first.
    unseen: VecDeque<u64>,
    pub(crate) is_review_scheduled: bool,
    pub(crate) reviewed_late: u64,
    /// How many times the alert has fired.
    pub(crate) pages: u64,
    pub(crate) is_money_approved: bool,
    redrive: Option<Redrive>,
    began: Option<u64>,
    /// The number of dead letters that each gate held back.
    held: [u64; REDRIVE_GATES.len()],
}

impl DeadLetters {
    pub(crate) fn len(&self) -> u64 {
        self.messages.len() as u64
    }

    /// The dead letters, newest first.
    pub(crate) fn newest(&self) -> impl Iterator<Item = &DeadLetter> {
        self.messages.iter().rev()
    }

    pub(crate) fn unseen(&self) -> u64 {
        self.unseen.len() as u64
    }

    /// When the oldest unreviewed message reached the DLQ.
    pub(crate) fn oldest_unseen(&self) -> Option<u64> {
        self.unseen.front().copied()
    }

    /// The gates that held dead letters back, each with its count.
    pub(crate) fn held(&self) -> impl Iterator<Item = (Gate, u64)> {
        REDRIVE_GATES.into_iter().zip(self.held).filter(|(_, count)| *count > 0)
    }

    /// When the first redrive started.
    pub(crate) fn began(&self) -> Option<u64> {
        self.began
    }

    /// Records the result of a redriven message's first attempt.
    pub(crate) fn tried(&mut self, fails: bool) {
        if let Some(redrive) = &mut self.redrive {
            redrive.tried += 1;
            redrive.failed += u64::from(fails);
        }
    }

    /// Records that a message was processed, dead-lettered, expired or lost. Does nothing unless it was redriven.
    pub(crate) fn settled(&mut self, message: &Message, now: u64, totals: &mut Totals) {
        if message.redrives == 0 {
            return;
        }
        if let Some(redrive) = &mut self.redrive {
            redrive.out -= 1;
        }
        self.over(now, totals);
    }

    fn over(&self, now: u64, totals: &mut Totals) {
        if let Some(redrive) = self.redrive
            && (redrive.left, redrive.out) == (0, 0)
            && totals.redrive_took.is_none()
        {
            totals.redrive_took = Some((now - redrive.since) / MILLI);
        }
    }

    pub(crate) fn pause(&mut self) {
        if let Some(redrive) = &mut self.redrive {
            redrive.is_paused = true;
        }
    }
}

impl Simulation {
    /// How many messages in the DLQ are not poison, so that another attempt could have succeeded.
    pub fn healthy_dead_letters(&self) -> usize {
        self.dead.newest().filter(|it| !self.messages[it.slot].is_poison).count()
    }

    /// Creates the initial dead letters.
    pub(crate) fn fill_dead_letters(&mut self) {
        for _ in 0..self.world.dead_letters {
            let dead_letter = self.message(State::Dead);
            self.order.closed(dead_letter.key, dead_letter.sequence_in_key);
            let slot = self.messages.add(dead_letter);
            self.dead.messages.push_back(DeadLetter { slot, died: 0 });
        }
    }

    /// Moves a message that has used all its attempts to the DLQ.
    pub(crate) fn move_to_dlq(&mut self, slot: Slot) {
        let message = &self.messages[slot];
        let (key, place, was_redriven) = (message.key, message.sequence_in_key, message.redrives > 0);
        self.order.closed(key, place);
        self.messages.set(slot, State::Dead);
        self.figures.totals.died += 1;
        if was_redriven {
            self.figures.totals.died_again += 1;
            self.dead.settled(&self.messages[slot], self.now, &mut self.figures.totals);
        }
        self.dead.messages.push_back(DeadLetter { slot, died: self.now });
        self.dead.unseen.push_back(self.now);
        self.alert();
    }

    /// Schedules the owner's review if the DLQ has an owner, its depth exceeds the alert threshold, and no review is pending.
    fn alert(&mut self) {
        let Some(response) = self.world.response else { return };
        if self.dead.len() > u64::from(self.world.alert) && !self.dead.is_review_scheduled {
            self.dead.is_review_scheduled = true;
            self.dead.pages += 1;
            let time = self.next_working_time(self.now + response);
            self.plan(time, Event::Review);
        }
    }

    /// The earliest time at or after `time` within the owner's working hours. A run starts at midnight. An empty range of hours
    /// means that the owner is always working.
    fn next_working_time(&self, time: u64) -> u64 {
        const HOUR: u64 = 3600 * SECOND;
        let (from, until) = (u64::from(self.world.hours.0) * HOUR, u64::from(self.world.hours.1) * HOUR);
        let (day, of_day) = (time - time % (24 * HOUR), time % (24 * HOUR));
        match () {
            () if from >= until || (from..until).contains(&of_day) => time,
            () if of_day < from => day + from,
            () => day + 24 * HOUR + from,
        }
    }

    /// The owner reviews all unreviewed dead letters.
    pub(crate) fn review_dead_letters(&mut self) {
        self.dead.is_review_scheduled = false;
        while let Some(died) = self.dead.unseen.pop_front() {
            self.figures.unseen.count(self.now - died);
            self.dead.reviewed_late += u64::from(self.now - died > REVIEW_DEADLINE);
        }
    }

    /// Starts a redrive of the messages that are in the DLQ now.
    pub(crate) fn redrive(&mut self, way: Way) {
        let left = self.dead.len();
        self.dead.began.get_or_insert(self.now);
        let out = self.dead.redrive.map_or(0, |redrive| redrive.out);
        self.dead.redrive = Some(Redrive {
            way,
            since: self.now,
            left,
            out,
            tried: 0,
            failed: 0,
            is_paused: false,
            next: None,
        });
        match way {
            Way::All => self.send(left),
            Way::Rate(_) => self.redrive_next(),
            Way::Canary { first, watch, .. } => {
                self.send(left.min(u64::from(first)));
                self.plan_redrive(u64::from(watch) * MILLI);
            }
        }
        self.dead.over(self.now, &mut self.figures.totals);
    }

    /// Continues the redrive, unless a newer redrive has made this event stale.
    pub(crate) fn continue_redrive(&mut self, sequence: u32) {
        if self.dead.redrive.is_some_and(|redrive| redrive.next == Some(sequence)) {
            self.redrive_next();
        }
    }

    /// Redrives the next dead letter unless the redrive is finished or paused. Pauses it instead if its failure rate is too high.
    fn redrive_next(&mut self) {
        let Some(redrive) = self.dead.redrive else { return };
        let (rate, most_failed) = match redrive.way {
            Way::All => return,
            Way::Rate(rate) => (rate, MILLION),
            Way::Canary { rate, most_failed, .. } => (rate, most_failed),
        };
        let too_many = u128::from(redrive.failed) * u128::from(MILLION)
            > u128::from(redrive.tried) * u128::from(most_failed);
        if redrive.left == 0 || redrive.is_paused {
            return;
        }
        if too_many {
            self.dead.pause();
            self.figures.totals.redrive_paused = Some(self.now / MILLI);
            return;
        }
        self.send(1);
        self.plan_redrive(60 * SECOND / u64::from(rate.max(1)));
    }

    fn plan_redrive(&mut self, wait: u64) {
        let event = self.plan(self.now + wait, Event::Redrive);
        if let Some(redrive) = &mut self.dead.redrive {
            redrive.next = Some(event);
        }
    }

    fn send(&mut self, count: u64) {
        for _ in 0..count {
            let Some(dead_letter) = self.dead.messages.pop_front() else { return };
            let slot = dead_letter.slot;
            if let Some(redrive) = &mut self.dead.redrive {
                redrive.left = redrive.left.saturating_sub(1);
            }
            if let Some(gate) = self.gate(slot).filter(|_| self.world.has_gates) {
                self.figures.totals.held += 1;
                self.dead.held[REDRIVE_GATES.iter().position(|it| *it == gate).unwrap_or_default()] += 1;
                self.dead.messages.push_back(dead_letter);
                continue;
            }
            self.figures.totals.redriven += 1;
            if let Some(redrive) = &mut self.dead.redrive {
                redrive.out += 1;
            }
            let message = &mut self.messages[slot];
            message.redrives = message.redrives.saturating_add(1);
            message.tries = 0;
            message.is_tried = false;
            self.messages.set(slot, State::Waiting);
            self.publish(slot);
        }
        self.dead.over(self.now, &mut self.figures.totals);
    }

    /// Evaluates the lifecycle's eight redrive gates on a dead letter. Returns the first gate that fails.
    fn gate(&self, slot: Slot) -> Option<Gate> {
        let message = &self.messages[slot];
        let seconds = |micros: u64| i64::try_from(micros / SECOND).unwrap_or(i64::MAX);
        let evidence = Evidence {
            state: Fact::Known(StateName::Quarantined),
            approved: Fact::Known(message.kind != Kind::Money || self.dead.is_money_approved),
            // The operator who starts the redrive claims that the cause is fixed. Only the result shows whether it is.
            remediation_fixed: Fact::Known(true),
            schema_supported: Fact::Known(true),
            effect_known: Fact::Known(!message.is_doubtful),
            age: Fact::Known(seconds(self.now - message.produced_at)),
            ttl: Fact::Known(self.world.dead_letter_age.map_or(i64::MAX, seconds)),
            operation_id_intact: Fact::Known(true),
            body_intact: Fact::Known(true),
            candidate_intact: None,
            redrives: Fact::Known(u32::from(message.redrives)),
            redrive_budget: Fact::Known(1),
        };
        walk(&REDRIVE_GATES, GateSet::default(), &evidence, |_, _| {})
    }
}
