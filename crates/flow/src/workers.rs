//! Workers: they receive, try, acknowledge, retry, die and come back.

use crate::figures::bounded;
use crate::message::{Cause, Slot, State};
use crate::retry::Place;
use crate::simulation::{Event, Simulation};
use crate::world::{Ack, Broker, MILLI, SECOND};
use machine::rng::{exponential, happens, lower, upper};

/// No partition: the message came from a queue.
pub(crate) const NO_PARTITION: u32 = u32::MAX;

/// What a worker does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Activity {
    /// Nothing.
    Idle,
    /// It has a message in hand.
    Busy,
    /// It has one in hand and goes when that is over.
    Leaving,
    /// It is dead and will be there again.
    Down,
    /// It is no worker any more.
    Gone,
}

/// How a try will end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Fate {
    /// By itself.
    Ends,
    /// The worker dies before the effect.
    DiesBefore,
    /// The worker dies after the effect, before it could acknowledge.
    DiesAfter,
    /// The message was handled before and is handled again.
    Again,
}

/// A worker.
#[derive(Clone, Debug)]
pub(crate) struct Worker {
    pub(crate) activity: Activity,
    is_listed: bool,
    fate: Fate,
    pub(crate) slot: Slot,
    /// Names the draws of the try: the message's number, and which of its tries it is.
    draw: u64,
    /// Which delivery of the message.
    delivery: u32,
    partition: u32,
    /// The event that ends the try, or the wait in place.
    event: u32,
    /// It waits in place for the next try.
    holds_on: bool,
    since: u64,
    handled: u32,
}

impl Worker {
    /// Whether it has this delivery in hand.
    pub(crate) fn has(&self, slot: Slot, delivery: u32) -> bool {
        matches!(self.activity, Activity::Busy | Activity::Leaving)
            && self.slot == slot
            && self.delivery == delivery
    }

    pub(crate) fn is_busy(&self) -> bool {
        matches!(self.activity, Activity::Busy | Activity::Leaving)
    }

    /// Whether it is there and was never given anything.
    pub(crate) fn never_worked(&self) -> bool {
        self.activity == Activity::Idle && self.handled == 0
    }

    pub(crate) fn is_member(&self) -> bool {
        matches!(self.activity, Activity::Idle | Activity::Busy)
    }
}

impl Simulation {
    /// So many workers are there from now on.
    pub(crate) fn employ(&mut self, count: u32) {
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
                fate: Fate::Ends,
                slot: 0,
                draw: 0,
                delivery: 0,
                partition: NO_PARTITION,
                event: u32::MAX,
                holds_on: false,
                since: 0,
                handled: 0,
            });
        }
        if is_first {
            self.assign();
        } else {
            self.membership_changed();
        }
        self.call_all();
    }

    /// Everybody without anything in hand looks for something.
    pub(crate) fn call_all(&mut self) {
        for number in 0..bounded(self.workers.len() as u64) {
            self.call(number);
        }
    }

    /// A worker looks for something, if it has nothing in hand.
    #[inline]
    pub(crate) fn call(&mut self, number: u32) {
        if self.workers[number as usize].activity == Activity::Idle {
            self.next(number);
        }
    }

    /// Something can be received: one who has nothing in hand takes it.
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

    /// A consumer of the group came or went: nobody reads until the partitions are spread anew.
    pub(crate) fn membership_changed(&mut self) {
        if self.world.broker == Broker::Log {
            self.log.paused_until = self.now + self.world.rebalance;
            self.plan(self.log.paused_until, Event::Rebalanced);
        }
    }

    pub(crate) fn rebalanced(&mut self) {
        // Another change may have come meanwhile.
        if self.now >= self.log.paused_until {
            self.assign();
            self.call_all();
        }
    }

    /// The worker, whose hands are empty, takes the next message, or waits for one.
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

    /// The next message of the worker's partitions.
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

    /// A worker receives a message; false when there is nothing to do with it.
    #[inline]
    fn receive(&mut self, number: u32, slot: Slot, partition: u32) -> bool {
        let now = self.now;
        let message = &mut self.messages[slot];
        let is_again = match message.state {
            State::Waiting => false,
            State::Done => true,
            // Put aside, or in other hands, since it was read for the first time.
            State::Delayed | State::InFlight | State::Dead | State::Expired | State::Lost => {
                self.figures.totals.read_again += 1;
                self.passed(partition);
                return false;
            }
        };
        if is_again {
            self.figures.totals.read_again += 1;
        } else {
            if self.world.useful[message.kind as usize].is_some_and(|useful| now - message.born >= useful) {
                self.expire(slot);
                self.passed(partition);
                return false;
            }
            if message.deliveries == 0 && !message.is_letter {
                self.figures.waits.count(now - message.born);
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
        worker.fate = if is_again { Fate::Again } else { Fate::Ends };
        if partition != NO_PARTITION {
            self.log.partitions[partition as usize].is_busy = true;
        }
        self.attempt(number);
        true
    }

    /// A try begins: how long it takes and whether the worker dies in it are drawn.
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
        worker.holds_on = false;
        worker.draw = draw;
        if self.world.crash > 0 && worker.fate != Fate::Again {
            let bits = self.draws.crash.draw(draw);
            worker.fate = match happens(self.world.crash, upper(bits)) {
                false => Fate::Ends,
                true if lower(bits) & 1 == 0 => Fate::DiesBefore,
                true => Fate::DiesAfter,
            };
            if worker.fate == Fate::DiesBefore {
                service /= 2;
            }
        }
        let is_again = worker.fate == Fate::Again;
        self.count_try();
        let event = self.plan(self.now + service, Event::Finish(number));
        self.workers[number as usize].event = event;
        if let Some(visibility) = self.world.visibility
            && self.world.broker == Broker::Queue
            && self.world.ack == Ack::After
            && !is_again
            && service > visibility
        {
            self.messages[slot].visible = self.plan(self.now + visibility, Event::Visible(slot));
        }
    }

    #[inline]
    fn count_try(&mut self) {
        self.figures.totals.tries += 1;
        self.column.tries += 1;
        if self.now >= self.second_now.0 {
            self.second_now = (self.now - self.now % SECOND + SECOND, 0);
        }
        self.second_now.1 += 1;
        let busiest = &mut self.figures.totals.busiest_second;
        *busiest = (*busiest).max(u64::from(self.second_now.1));
    }

    pub(crate) fn resume(&mut self, number: u32, sequence: u32) {
        if self.workers[number as usize].event == sequence && self.workers[number as usize].is_busy() {
            self.attempt(number);
        }
    }

    /// A try ends.
    #[inline]
    pub(crate) fn finish(&mut self, number: u32, sequence: u32) {
        let worker = &self.workers[number as usize];
        // A worker that was killed meanwhile has another event, or none.
        if worker.event != sequence || !worker.is_busy() {
            return;
        }
        let Worker { slot, fate, partition, delivery, draw, .. } = *worker;
        self.figures.totals.busy += self.now - worker.since;
        match fate {
            Fate::DiesBefore => return self.die_with(number, slot),
            Fate::DiesAfter => {
                self.affect(slot);
                return self.die_with(number, slot);
            }
            Fate::Again => {
                self.affect(slot);
                self.passed(partition);
            }
            Fate::Ends => {
                let fails = self.fails(slot, draw);
                let message = &self.messages[slot];
                let is_latest = message.deliveries == delivery;
                let is_stale = message.state != State::InFlight || !is_latest;
                // Visible again, and received by nobody since: its receipt still ends it.
                let is_back = message.state == State::Waiting && is_latest && partition == NO_PARTITION;
                if !fails {
                    self.affect(slot);
                }
                if is_back && !fails {
                    if let Some(at) = self.ready.iter().rposition(|ready| *ready == slot) {
                        self.ready.remove(at);
                    }
                    self.done(slot);
                } else if is_stale {
                    // It was delivered to somebody else meanwhile; this receipt counts for nothing.
                } else if !fails {
                    self.done(slot);
                    if let Some(partition) = self.log.partitions.get_mut(partition as usize) {
                        partition.done += 1;
                    }
                    self.passed(partition);
                } else if self.failed(number, slot, partition) {
                    return;
                }
            }
        }
        self.let_go(number, slot);
    }

    /// The worker's hands are empty.
    #[inline]
    fn let_go(&mut self, number: u32, slot: Slot) {
        self.messages.release(slot);
        let worker = &mut self.workers[number as usize];
        if worker.activity == Activity::Leaving {
            worker.activity = Activity::Gone;
            return;
        }
        worker.activity = Activity::Idle;
        self.next(number);
    }

    /// Whether a try that ends now fails, and what that leaves behind.
    #[inline]
    fn fails(&mut self, slot: Slot, draw: u64) -> bool {
        let world = &self.world;
        let message = &self.messages[slot];
        let is_overloaded = world.limit.is_some_and(|limit| self.second_now.1 > limit);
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
                self.affect(slot);
                self.messages[slot].is_doubtful = true;
            }
        }
        fails
    }

    /// The effect of a message comes to be, once more or not.
    #[inline]
    fn affect(&mut self, slot: Slot) {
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
        self.order.handled(message.key, message.place_in_key);
        self.column.done += 1;
        if message.is_letter || message.redrives > 0 {
            self.dead.settled(message, self.now, &mut self.figures.totals);
            return;
        }
        let age = self.now - message.born;
        self.figures.ages.count(age);
        self.column.ages.count(age);
        if age > self.world.promise {
            self.figures.totals.late += 1;
            self.column.late += 1;
        }
        if self.dead.began().is_some_and(|began| message.born >= began) {
            self.figures.ages_beside_redrive.count(age);
        }
    }

    fn expire(&mut self, slot: Slot) {
        let (key, place) = (self.messages[slot].key, self.messages[slot].place_in_key);
        self.order.closed(key, place);
        self.messages.set(slot, State::Expired);
        self.expired.add(&self.messages[slot]);
        self.dead.settled(&self.messages[slot], self.now, &mut self.figures.totals);
        self.messages.tidy(slot);
    }

    /// A partition is free for its next message, and its offset is committed when it is time.
    #[inline]
    fn passed(&mut self, partition: u32) {
        if partition == NO_PARTITION {
            return;
        }
        let partition = &mut self.log.partitions[partition as usize];
        partition.is_busy = false;
        if partition.position.saturating_sub(partition.committed) >= u64::from(self.world.commit_every) {
            partition.committed = partition.position;
        }
    }

    /// A try has failed: the message waits, is put aside or is lost; true when the worker keeps it.
    fn failed(&mut self, number: u32, slot: Slot, partition: u32) -> bool {
        if self.world.ack == Ack::Before {
            // It was acknowledged before it was tried: nobody brings it again.
            self.lose(slot);
            self.passed(partition);
            return false;
        }
        let message = &self.messages[slot];
        if self.world.retry.budget.is_some_and(|budget| message.tries >= budget) {
            self.put_aside(slot);
            self.passed(partition);
            return false;
        }
        let draw = self.workers[number as usize].draw;
        let wait = self.world.retry.wait(message.tries, self.draws.jitter.draw(draw));
        let time = self.now + wait;
        match self.world.retry.place {
            Place::InPlace => {
                // The message stays hidden as long as the worker holds on to it.
                self.messages[slot].visible = u32::MAX;
                let event = self.plan(time, Event::Resume(number));
                let worker = &mut self.workers[number as usize];
                (worker.event, worker.since, worker.holds_on) = (event, self.now, true);
                true
            }
            Place::DelayQueue => {
                self.messages.set(slot, State::Delayed);
                self.plan(time, Event::Due(slot));
                self.passed(partition);
                false
            }
        }
    }

    /// From now on a message that failed waits beside the others, and is dead after so many tries. Whoever holds on to one lets it go.
    pub(crate) fn set_aside(&mut self, tries: u32) {
        self.world.retry.place = Place::DelayQueue;
        self.world.retry.budget = Some(tries).filter(|tries| *tries > 0);
        for number in 0..bounded(self.workers.len() as u64) {
            let worker = &mut self.workers[number as usize];
            if !worker.holds_on || !worker.is_busy() {
                continue;
            }
            // Its wait in place is over.
            worker.event = u32::MAX;
            let (slot, partition) = (worker.slot, worker.partition);
            self.failed(number, slot, partition);
            self.let_go(number, slot);
        }
    }

    /// A message has waited long enough.
    pub(crate) fn due(&mut self, slot: Slot) {
        self.messages.set(slot, State::Waiting);
        self.ready.push_back(slot);
        self.offer();
    }

    /// A message that was received and not acknowledged can be received again.
    pub(crate) fn visible(&mut self, slot: Slot, sequence: u32) {
        let message = &self.messages[slot];
        if message.visible == sequence && message.state == State::InFlight {
            self.returned(slot);
        }
    }

    fn returned(&mut self, slot: Slot) {
        let message = &mut self.messages[slot];
        message.visible = u32::MAX;
        if self.world.retry.budget.is_some_and(|budget| message.tries >= budget) {
            message.cause = Cause::Unacknowledged;
            self.put_aside(slot);
            return;
        }
        self.messages.set(slot, State::Waiting);
        self.ready.push_back(slot);
        self.offer();
    }

    /// The n-th worker is killed.
    pub(crate) fn kill(&mut self, number: u32) {
        let Some(worker) = self.workers.get(number as usize) else { return };
        let (slot, since) = (worker.slot, worker.since);
        match worker.activity {
            Activity::Busy | Activity::Leaving => {
                self.figures.totals.busy += self.now - since;
                self.die_with(number, slot);
            }
            Activity::Idle => self.die(number),
            Activity::Down | Activity::Gone => {}
        }
    }

    fn die(&mut self, number: u32) {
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

    /// A worker dies with a message in its hands.
    fn die_with(&mut self, number: u32, slot: Slot) {
        let Worker { partition, delivery, since, fate, .. } = self.workers[number as usize];
        self.die(number);
        let message = &self.messages[slot];
        let is_stale = message.state != State::InFlight || message.deliveries != delivery;
        if partition != NO_PARTITION {
            // What was not committed is read again, by whoever gets the partition.
            let partition = &mut self.log.partitions[partition as usize];
            partition.is_busy = false;
            partition.position = partition.committed.max(partition.base);
        }
        if is_stale || fate == Fate::Again {
            // Nobody waits for this delivery.
        } else if self.world.ack == Ack::Before {
            self.lose(slot);
        } else if partition != NO_PARTITION {
            self.messages[slot].tries = 0;
            self.messages.set(slot, State::Waiting);
            self.keep_readable(slot, partition);
        } else {
            // The broker gives it out again at once when it sees the connection gone, else when its time is up.
            let hidden = self.world.visibility.filter(|_| self.world.broker == Broker::Queue);
            match hidden.map(|visibility| since + visibility) {
                Some(time) if time > self.now => {
                    self.messages[slot].visible = self.plan(time, Event::Visible(slot));
                }
                _ => self.returned(slot),
            }
        }
        self.messages.release(slot);
    }

    /// A message that is to be read again, whose entry may be gone with the retention meanwhile: then it is lost.
    fn keep_readable(&mut self, slot: Slot, partition: u32) {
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
            self.call(number);
        }
    }

    /// The busy time in milliseconds, with what is in hand now.
    pub(crate) fn busy_time(&self) -> u64 {
        let in_hand =
            self.workers.iter().filter(|worker| worker.is_busy()).map(|worker| self.now - worker.since);
        (self.figures.totals.busy + in_hand.sum::<u64>()) / MILLI
    }
}
