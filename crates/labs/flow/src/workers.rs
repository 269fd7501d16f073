//! Workers: receiving, processing, acknowledging and retrying messages, and crashing and restarting.

use crate::figures::bounded;
use crate::message::{Cause, Slot, State};
use crate::retry::Place;
use crate::simulation::{Event, Simulation};
use crate::snapshot::is_too_old;
use crate::world::{Ack, Broker, MILLI, SECOND};
use machine::rng::{exponential, happens, lower, upper};

/// The partition number of a message that came from a queue or from the delay queue.
pub(crate) const NO_PARTITION: u32 = u32::MAX;

/// The state of a worker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Activity {
    /// Waiting for a message.
    Idle,
    /// Holding a message.
    Busy,
    /// Finishing its last message before it is removed.
    Leaving,
    /// Crashed, and not yet restarted.
    Down,
    /// Removed by scaling down.
    Gone,
}

/// How an attempt will end. This is decided before the attempt runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum AttemptOutcome {
    /// The attempt runs to completion, and succeeds or fails.
    Completes,
    /// The worker crashes before the side effect.
    CrashesBeforeEffect,
    /// The worker crashes after the side effect, before it acknowledges.
    CrashesAfterEffect,
    /// The message was already processed, and the log delivers it again.
    Reread,
}

/// A worker.
#[derive(Clone, Debug)]
pub(crate) struct Worker {
    pub(crate) activity: Activity,
    is_listed: bool,
    outcome: AttemptOutcome,
    pub(crate) slot: Slot,
    /// The index of this attempt's random draws: the message number and the attempt number.
    draw: u64,
    /// The message's delivery count when this worker received it.
    delivery: u32,
    partition: u32,
    /// The sequence number of the event that ends the attempt, or the in-place retry delay.
    event: u32,
    /// The worker is waiting to retry its message in place.
    is_retrying_in_place: bool,
    since: u64,
    handled: u32,
}

impl Worker {
    /// Whether the worker is holding this delivery of the message.
    pub(crate) fn has(&self, slot: Slot, delivery: u32) -> bool {
        matches!(self.activity, Activity::Busy | Activity::Leaving)
            && self.slot == slot
            && self.delivery == delivery
    }

    pub(crate) fn is_busy(&self) -> bool {
        matches!(self.activity, Activity::Busy | Activity::Leaving)
    }

    /// Whether the worker is up and has never received a message.
    pub(crate) fn never_worked(&self) -> bool {
        self.activity == Activity::Idle && self.handled == 0
    }

    pub(crate) fn is_member(&self) -> bool {
        matches!(self.activity, Activity::Idle | Activity::Busy)
    }
}

impl Simulation {
    /// Scales the worker pool to `count`.
    pub(crate) fn scale_workers(&mut self, count: u32) {
        let is_first = self.workers.is_empty();
        for number in 0..self.workers.len() {
            let is_wanted = number < count as usize;
            let worker = &mut self.workers[number];
            worker.activity = match (worker.activity, is_wanted) {
                (Activity::Idle | Activity::Down, false) => Activity::Gone,
                (Activity::Busy, false) => Activity::Leaving,
                (Activity::Leaving, true) => Activity::Busy,
                (Activity::Gone, true) => Activity::Idle,
                (activity, _) => activity,
            };
        }
        while self.workers.len() < count as usize {
            self.workers.push(Worker {
                activity: Activity::Idle,
                is_listed: false,
                outcome: AttemptOutcome::Completes,
                slot: 0,
                draw: 0,
                delivery: 0,
                partition: NO_PARTITION,
                event: u32::MAX,
                is_retrying_in_place: false,
                since: 0,
                handled: 0,
            });
        }
        if is_first {
            self.assign();
        } else {
            self.membership_changed();
        }
        self.poll_all();
    }

    /// Makes every idle worker poll for a message.
    pub(crate) fn poll_all(&mut self) {
        for number in 0..bounded(self.workers.len() as u64) {
            self.poll(number);
        }
    }

    /// Makes this worker poll for a message, if it is idle.
    #[inline]
    pub(crate) fn poll(&mut self, number: u32) {
        if self.workers[number as usize].activity == Activity::Idle {
            self.next(number);
        }
    }

    /// Hands a newly available message to one idle worker, if there is one.
    #[inline]
    pub(crate) fn offer(&mut self) {
        while let Some(number) = self.idle.pop() {
            let worker = &mut self.workers[number as usize];
            worker.is_listed = false;
            if worker.activity == Activity::Idle {
                self.next(number);
                return;
            }
        }
    }

    fn assign(&mut self) {
        if self.world.broker == Broker::Log {
            let members = (0..).zip(&self.workers).filter(|(_, worker)| worker.is_member());
            let members: Vec<u32> = members.map(|(number, _)| number).collect();
            self.log.assign(self.workers.len(), &members);
        }
    }

    /// Starts a rebalance if the broker is a log: the group reads no partition until the partitions are reassigned.
    pub(crate) fn membership_changed(&mut self) {
        if self.world.broker == Broker::Log {
            self.log.paused_until = self.now + self.world.rebalance;
            self.plan(self.log.paused_until, Event::Rebalanced);
        }
    }

    pub(crate) fn rebalanced(&mut self) {
        // A later membership change may have extended the pause.
        if self.now >= self.log.paused_until {
            self.assign();
            self.poll_all();
        }
    }

    /// Gives an idle worker the next message, or adds the worker to the idle list.
    fn next(&mut self, number: u32) {
        loop {
            let taken = match self.ready.pop_front() {
                Some(slot) => Some((slot, NO_PARTITION)),
                None if self.world.broker == Broker::Log && self.now >= self.log.paused_until => {
                    self.read_next(number)
                }
                None => None,
            };
            let Some((slot, partition)) = taken else {
                let worker = &mut self.workers[number as usize];
                if !worker.is_listed {
                    worker.is_listed = true;
                    self.idle.push(number);
                }
                return;
            };
            if self.receive(number, slot, partition) {
                return;
            }
        }
    }

    /// Reads the next message from one of the worker's partitions. Returns its slot and partition.
    fn read_next(&mut self, worker: u32) -> Option<(Slot, u32)> {
        let number = self.log.pick(worker)?;
        let partition = &mut self.log.partitions[number as usize];
        let slot = partition.at(partition.position)?;
        partition.position += 1;
        if self.world.ack == Ack::Before {
            partition.committed = partition.position;
        }
        Some((slot, number))
    }

    /// Delivers a message to a worker. Returns false if the message is skipped or has expired.
    #[inline]
    fn receive(&mut self, number: u32, slot: Slot, partition: u32) -> bool {
        let now = self.now;
        let message = &mut self.messages[slot];
        let is_reread = match message.state {
            State::Waiting => false,
            State::Done => true,
            // The log is being reread, and the message is now in another queue, held by another worker, expired or lost.
            State::Delayed | State::InFlight | State::Dead | State::Expired | State::Lost => {
                self.figures.totals.read_again += 1;
                self.release_partition(partition);
                return false;
            }
        };
        if is_reread {
            self.figures.totals.read_again += 1;
        } else {
            if self.world.useful[message.kind as usize]
                .is_some_and(|useful| now - message.produced_at >= useful)
            {
                self.expire(slot);
                self.release_partition(partition);
                return false;
            }
            if message.deliveries == 0 && !message.is_initial_dead_letter {
                self.figures.waits.count(now - message.produced_at);
            }
            self.messages.set(slot, State::InFlight);
        }
        self.messages.hold(slot);
        let message = &mut self.messages[slot];
        message.deliveries += 1;
        message.visible = u32::MAX;
        let worker = &mut self.workers[number as usize];
        worker.activity = Activity::Busy;
        worker.slot = slot;
        worker.delivery = message.deliveries;
        worker.partition = partition;
        worker.handled += 1;
        worker.outcome = if is_reread { AttemptOutcome::Reread } else { AttemptOutcome::Completes };
        if partition != NO_PARTITION {
            self.log.partitions[partition as usize].is_busy = true;
        }
        self.attempt(number);
        true
    }

    /// Starts an attempt. Draws its service time, and whether the worker crashes during it.
    #[inline]
    fn attempt(&mut self, number: u32) {
        let slot = self.workers[number as usize].slot;
        let message = &mut self.messages[slot];
        message.tries += 1;
        message.attempts += 1;
        let draw = u64::from(message.number) << 16 | u64::from(message.attempts) & 0xFFFF;
        let mut service = self.world.service;
        if self.world.is_service_random {
            service = exponential(service, self.draws.service.draw(draw));
        }
        let worker = &mut self.workers[number as usize];
        worker.since = self.now;
        worker.is_retrying_in_place = false;
        worker.draw = draw;
        if self.world.crash > 0 && worker.outcome != AttemptOutcome::Reread {
            let bits = self.draws.crash.draw(draw);
            worker.outcome = match happens(self.world.crash, upper(bits)) {
                false => AttemptOutcome::Completes,
                true if lower(bits) & 1 == 0 => AttemptOutcome::CrashesBeforeEffect,
                true => AttemptOutcome::CrashesAfterEffect,
            };
            if worker.outcome == AttemptOutcome::CrashesBeforeEffect {
                service /= 2;
            }
        }
        let is_reread = worker.outcome == AttemptOutcome::Reread;
        self.count_attempt();
        let event = self.plan(self.now + service, Event::Finish(number));
        self.workers[number as usize].event = event;
        if let Some(visibility) = self.world.visibility
            && self.world.broker == Broker::Queue
            && self.world.ack == Ack::After
            && !is_reread
            && service > visibility
        {
            self.messages[slot].visible = self.plan(self.now + visibility, Event::Visible(slot));
        }
    }

    #[inline]
    fn count_attempt(&mut self) {
        self.figures.totals.tries += 1;
        self.column.tries += 1;
        if self.now >= self.rate_window.0 {
            self.rate_window = (self.now - self.now % SECOND + SECOND, 0);
        }
        self.rate_window.1 += 1;
        let busiest = &mut self.figures.totals.busiest_second;
        *busiest = (*busiest).max(u64::from(self.rate_window.1));
    }

    pub(crate) fn resume(&mut self, number: u32, sequence: u32) {
        if self.workers[number as usize].event == sequence && self.workers[number as usize].is_busy() {
            self.attempt(number);
        }
    }

    /// Handles the end of an attempt.
    #[inline]
    pub(crate) fn finish(&mut self, number: u32, sequence: u32) {
        let worker = &self.workers[number as usize];
        // Ignore a stale event: the worker crashed after it was scheduled.
        if worker.event != sequence || !worker.is_busy() {
            return;
        }
        let Worker { slot, outcome, partition, delivery, draw, .. } = *worker;
        self.figures.totals.busy += self.now - worker.since;
        match outcome {
            AttemptOutcome::CrashesBeforeEffect => return self.crash_with_message(number, slot),
            AttemptOutcome::CrashesAfterEffect => {
                self.apply_side_effect(slot);
                return self.crash_with_message(number, slot);
            }
            AttemptOutcome::Reread => {
                self.apply_side_effect(slot);
                self.release_partition(partition);
            }
            AttemptOutcome::Completes => {
                let fails = self.attempt_fails(slot, draw);
                let message = &self.messages[slot];
                let is_latest = message.deliveries == delivery;
                let is_stale = message.state != State::InFlight || !is_latest;
                // The visibility timeout expired, but no other worker has received the message, so this ack is still valid.
                let is_back = message.state == State::Waiting && is_latest && partition == NO_PARTITION;
                if !fails {
                    self.apply_side_effect(slot);
                }
                if is_back && !fails {
                    if let Some(at) = self.ready.iter().rposition(|ready| *ready == slot) {
                        self.ready.remove(at);
                    }
                    self.done(slot);
                } else if is_stale {
                    // The visibility timeout expired, and this delivery no longer decides the message's state.
                } else if !fails {
                    self.done(slot);
                    if let Some(partition) = self.log.partitions.get_mut(partition as usize) {
                        partition.done += 1;
                    }
                    self.release_partition(partition);
                } else if self.handle_failure(number, slot, partition) {
                    return;
                }
            }
        }
        self.release_worker(number, slot);
    }

    /// Releases the worker's message. The worker then polls again, unless it is leaving.
    #[inline]
    fn release_worker(&mut self, number: u32, slot: Slot) {
        self.messages.release(slot);
        let worker = &mut self.workers[number as usize];
        if worker.activity == Activity::Leaving {
            worker.activity = Activity::Gone;
            return;
        }
        worker.activity = Activity::Idle;
        self.next(number);
    }

    /// Decides whether the attempt that ends now fails. Records a failure's cause, counters and any side effect.
    #[inline]
    fn attempt_fails(&mut self, slot: Slot, draw: u64) -> bool {
        let world = &self.world;
        let message = &self.messages[slot];
        let is_overloaded = world.limit.is_some_and(|limit| self.rate_window.1 > limit);
        let mut fails = message.is_poison || self.is_broken || world.outage.has(self.now) || is_overloaded;
        let mut bits = 0;
        if world.fail > 0 || fails && world.late > 0 {
            bits = self.draws.failure.draw(draw);
            fails |= happens(world.fail, upper(bits));
        }
        let is_late = fails && world.late > 0 && happens(world.late, lower(bits));
        let is_first_again = message.redrives > 0 && !message.is_tried;
        if is_first_again {
            self.messages[slot].is_tried = true;
            self.dead.tried(fails);
        }
        if fails {
            let message = &mut self.messages[slot];
            message.cause = match () {
                () if message.is_poison => Cause::Poison,
                () if self.is_broken || self.world.outage.has(self.now) => Cause::Outage,
                () if is_overloaded => Cause::Overload,
                () => Cause::Failure,
            };
            self.figures.totals.failures += 1;
            self.figures.totals.overloaded += u64::from(is_overloaded);
            self.column.failures += 1;
            if is_late {
                self.apply_side_effect(slot);
                self.messages[slot].is_doubtful = true;
            }
        }
        fails
    }

    /// Applies a message's side effect. A repeat counts as a duplicate, or as deduplicated if the consumer is idempotent.
    #[inline]
    fn apply_side_effect(&mut self, slot: Slot) {
        let message = &mut self.messages[slot];
        if !std::mem::replace(&mut message.has_effect, true) {
            return;
        }
        let totals = &mut self.figures.totals;
        *(if self.world.is_idempotent { &mut totals.absorbed } else { &mut totals.doubled }) += 1;
    }

    #[inline]
    fn done(&mut self, slot: Slot) {
        self.messages.set(slot, State::Done);
        let message = &self.messages[slot];
        self.order.handled(message.key, message.sequence_in_key);
        self.column.done += 1;
        self.done.add(message);
        if is_too_old(message, self.now) {
            self.done_stale.add(message);
        }
        if message.is_initial_dead_letter || message.redrives > 0 {
            self.dead.settled(message, self.now, &mut self.figures.totals);
            return;
        }
        let age = self.now - message.produced_at;
        self.figures.ages.count(age);
        self.column.ages.count(age);
        if age > self.world.promise {
            self.figures.totals.late += 1;
            self.column.late += 1;
        }
        if self.dead.began().is_some_and(|began| message.produced_at >= began) {
            self.figures.ages_beside_redrive.count(age);
        }
    }

    fn expire(&mut self, slot: Slot) {
        let (key, place) = (self.messages[slot].key, self.messages[slot].sequence_in_key);
        self.order.closed(key, place);
        self.messages.set(slot, State::Expired);
        self.expired.add(&self.messages[slot]);
        self.dead.settled(&self.messages[slot], self.now, &mut self.figures.totals);
        self.messages.free_if_unused(slot);
    }

    /// Frees the partition for its next message, and commits its offset if a commit is due.
    #[inline]
    fn release_partition(&mut self, partition: u32) {
        if partition == NO_PARTITION {
            return;
        }
        let partition = &mut self.log.partitions[partition as usize];
        partition.is_busy = false;
        if partition.position.saturating_sub(partition.committed) >= u64::from(self.world.commit_every) {
            partition.committed = partition.position;
        }
    }

    /// Handles a failed attempt: the message is retried, moved to the DLQ or lost. Returns true if the worker keeps it.
    fn handle_failure(&mut self, number: u32, slot: Slot, partition: u32) -> bool {
        if self.world.ack == Ack::Before {
            // The message was acknowledged before processing, so it is never redelivered.
            self.lose(slot);
            self.release_partition(partition);
            return false;
        }
        let message = &self.messages[slot];
        if self.world.retry.budget.is_some_and(|budget| message.tries >= budget) {
            self.move_to_dlq(slot);
            self.release_partition(partition);
            return false;
        }
        let draw = self.workers[number as usize].draw;
        let wait = self.world.retry.wait(message.tries, self.draws.jitter.draw(draw));
        let time = self.now + wait;
        match self.world.retry.place {
            Place::InPlace => {
                // The visibility timeout does not expire while the worker waits to retry.
                self.messages[slot].visible = u32::MAX;
                let event = self.plan(time, Event::Resume(number));
                let worker = &mut self.workers[number as usize];
                (worker.event, worker.since, worker.is_retrying_in_place) = (event, self.now, true);
                true
            }
            Place::DelayQueue => {
                self.messages.set(slot, State::Delayed);
                self.plan(time, Event::Due(slot));
                self.release_partition(partition);
                false
            }
        }
    }

    /// Switches to a delay queue, and a DLQ after `tries` attempts (0: never). Workers waiting to retry release their messages.
    pub(crate) fn enable_delay_queue(&mut self, tries: u32) {
        self.world.retry.place = Place::DelayQueue;
        self.world.retry.budget = Some(tries).filter(|tries| *tries > 0);
        for number in 0..bounded(self.workers.len() as u64) {
            let worker = &mut self.workers[number as usize];
            if !worker.is_retrying_in_place || !worker.is_busy() {
                continue;
            }
            // Cancel the in-place retry.
            worker.event = u32::MAX;
            let (slot, partition) = (worker.slot, worker.partition);
            self.handle_failure(number, slot, partition);
            self.release_worker(number, slot);
        }
    }

    /// Makes a message available again after its retry delay.
    pub(crate) fn due(&mut self, slot: Slot) {
        self.messages.set(slot, State::Waiting);
        self.ready.push_back(slot);
        self.offer();
    }

    /// Handles an expired visibility timeout, unless the event is stale.
    pub(crate) fn visible(&mut self, slot: Slot, sequence: u32) {
        let message = &self.messages[slot];
        if message.visible == sequence && message.state == State::InFlight {
            self.redeliver(slot);
        }
    }

    fn redeliver(&mut self, slot: Slot) {
        let message = &mut self.messages[slot];
        message.visible = u32::MAX;
        if self.world.retry.budget.is_some_and(|budget| message.tries >= budget) {
            message.cause = Cause::Unacknowledged;
            self.move_to_dlq(slot);
            return;
        }
        self.messages.set(slot, State::Waiting);
        self.ready.push_back(slot);
        self.offer();
    }

    /// Crashes the worker with this index.
    pub(crate) fn kill(&mut self, number: u32) {
        let Some(worker) = self.workers.get(number as usize) else { return };
        let (slot, since) = (worker.slot, worker.since);
        match worker.activity {
            Activity::Busy | Activity::Leaving => {
                self.figures.totals.busy += self.now - since;
                self.crash_with_message(number, slot);
            }
            Activity::Idle => self.crash(number),
            Activity::Down | Activity::Gone => {}
        }
    }

    fn crash(&mut self, number: u32) {
        self.figures.totals.crashes += 1;
        let worker = &mut self.workers[number as usize];
        worker.event = u32::MAX;
        worker.activity = if worker.activity == Activity::Leaving { Activity::Gone } else { Activity::Down };
        if worker.activity == Activity::Down
            && let Some(restart) = self.world.restart
        {
            self.plan(self.now + restart, Event::Restart(number));
        }
        self.membership_changed();
    }

    /// Crashes a worker that is holding a message.
    fn crash_with_message(&mut self, number: u32, slot: Slot) {
        let Worker { partition, delivery, since, outcome, .. } = self.workers[number as usize];
        self.crash(number);
        let message = &self.messages[slot];
        let is_stale = message.state != State::InFlight || message.deliveries != delivery;
        if partition != NO_PARTITION {
            // The partition's next owner rereads from the committed offset.
            let partition = &mut self.log.partitions[partition as usize];
            partition.is_busy = false;
            partition.position = partition.committed.max(partition.base);
        }
        if is_stale || outcome == AttemptOutcome::Reread {
            // This delivery is stale or a reread, so the message's state does not change.
        } else if self.world.ack == Ack::Before {
            self.lose(slot);
        } else if partition != NO_PARTITION {
            self.messages[slot].tries = 0;
            self.messages.set(slot, State::Waiting);
            self.lose_if_deleted(slot, partition);
        } else {
            // The broker redelivers when the visibility timeout expires. Without one, it does so as soon as the connection drops.
            let hidden = self.world.visibility.filter(|_| self.world.broker == Broker::Queue);
            match hidden.map(|visibility| since + visibility) {
                Some(time) if time > self.now => {
                    self.messages[slot].visible = self.plan(time, Event::Visible(slot));
                }
                _ => self.redeliver(slot),
            }
        }
        self.messages.release(slot);
    }

    /// Marks a message that must be reread as lost if the partition no longer has it, as after retention deleted its entry.
    fn lose_if_deleted(&mut self, slot: Slot, partition: u32) {
        let partition = &self.log.partitions[partition as usize];
        let is_there = (partition.position..partition.end()).any(|offset| partition.at(offset) == Some(slot));
        if !is_there {
            self.lose(slot);
        }
    }

    pub(crate) fn restart(&mut self, number: u32) {
        let worker = &mut self.workers[number as usize];
        if worker.activity == Activity::Down {
            worker.activity = Activity::Idle;
            self.membership_changed();
            self.poll(number);
        }
    }

    /// The workers' total busy time in milliseconds, including attempts in progress.
    pub(crate) fn busy_time(&self) -> u64 {
        let in_flight =
            self.workers.iter().filter(|worker| worker.is_busy()).map(|worker| self.now - worker.since);
        (self.figures.totals.busy + in_flight.sum::<u64>()) / MILLI
    }
}
