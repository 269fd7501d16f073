//! Producers, and the log's retention.

use crate::figures::bounded;
use crate::keys::partition;
use crate::message::{Cause, Message, Slot, State};
use crate::settings::DAY;
use crate::simulation::{Event, Simulation};
use crate::world::{Broker, Kind};
use machine::rng::{exponential, happens, lower, upper};

impl Simulation {
    /// Schedules the next arrival at the current rate.
    #[inline]
    pub(crate) fn plan_arrival(&mut self) {
        let world = &self.world;
        let Some(mut mean) = world.gap else { return };
        if world.day > 0 || world.burst.until > world.burst.from {
            match self.rate_percent() {
                // A burst at 0% pauses production until it ends.
                0 => {
                    self.arrival = self.world.burst.until * 256;
                    self.plan_next_arrival(self.world.burst.until);
                    return;
                }
                percent => mean = mean * 100 / u64::from(percent),
            }
        }
        let draw = || self.draws.arrival.draw(u64::from(self.arrived));
        self.arrival += if self.world.is_random { exponential(mean, draw()) } else { mean };
        self.plan_next_arrival(self.arrival / 256);
    }

    /// The current rate, in percent of the mean.
    fn rate_percent(&self) -> u32 {
        let world = &self.world;
        let time = self.arrival / 256;
        let of_day = match world.day {
            0 => 100,
            day => {
                let hour = (time % day) * 24 / day;
                DAY.into_iter().zip(0..).find(|(_, it)| *it == hour).map_or(100, |(percent, _)| percent)
            }
        };
        if world.burst.has(time) { of_day * world.burst_percent / 100 } else { of_day }
    }

    /// Creates the next message from its random draws. `State::Dead` creates an initial dead letter.
    pub(crate) fn message(&mut self, state: State) -> Message {
        // Initial dead letters are numbered separately, so their count does not change the other messages' draws.
        let number = match state {
            State::Dead => 1 << 31 | self.messages.census.produced,
            _ => u64::from(self.arrived),
        };
        let world = &self.world;
        let key = if world.keys > 0 { self.keys.key(self.draws.key.draw(number)) } else { 0 };
        let kind = match world.kinds {
            [0, 0, 0] => Kind::Other,
            _ => world.kind(upper(self.draws.kind.draw(number))),
        };
        let nature =
            if world.poison > 0 || state == State::Dead { self.draws.nature.draw(number) } else { 0 };
        let share =
            if state == State::Dead { machine::rng::MILLION - world.fixed_share } else { world.poison };
        let is_doubtful = state == State::Dead && happens(world.doubtful, lower(nature));
        let sequence_in_key = self.order.number(key);
        Message {
            produced_at: self.now,
            entered: self.now,
            number: bounded(number),
            key,
            sequence_in_key,
            deliveries: 0,
            attempts: 0,
            tries: 0,
            visible: u32::MAX,
            held: 0,
            state,
            kind,
            is_poison: happens(share, upper(nature)),
            is_initial_dead_letter: state == State::Dead,
            is_doubtful,
            redrives: 0,
            is_tried: false,
            has_effect: is_doubtful,
            // The cause is generic: an operator cannot see from a dead letter whether it has been fixed.
            cause: if state == State::Dead { Cause::Failure } else { Cause::None },
        }
    }

    #[inline]
    pub(crate) fn arrive(&mut self) {
        let message = self.message(State::Waiting);
        self.arrived += 1;
        let slot = self.messages.add(message);
        self.column.produced += 1;
        self.publish(slot);
        self.plan_arrival();
    }

    /// Adds a message to the queue, or appends it to the log.
    #[inline]
    pub(crate) fn publish(&mut self, slot: Slot) {
        match self.world.broker {
            Broker::Queue => {
                self.ready.push_back(slot);
                self.offer();
                if self.second.is_some() {
                    self.figures.totals.second_read += 1;
                }
            }
            Broker::Log => self.append(slot),
        }
    }

    fn append(&mut self, slot: Slot) {
        let count = bounded(self.log.partitions.len() as u64);
        let message = &self.messages[slot];
        // Messages without a key are assigned round-robin.
        let number = if self.world.keys > 0 { partition(message.key, count) } else { message.number % count };
        self.messages.hold(slot);
        self.messages[slot].entered = self.now;
        let partition = &mut self.log.partitions[number as usize];
        partition.entries.push_back(slot);
        let (length, owner) = (partition.entries.len() as u64, partition.owner);
        if length == 1 {
            self.plan_retirement(number);
        }
        if self.world.retention_count.is_some_and(|most| length > u64::from(most)) {
            self.delete_oldest(number);
        }
        if self.second.is_some() {
            self.start_second_read(number);
        }
        if let Some(owner) = owner {
            self.poll(owner);
        }
    }

    /// Schedules the deletion of a partition's oldest message by retention, replacing any earlier schedule.
    pub(crate) fn plan_retirement(&mut self, number: u32) {
        let oldest = self.log.partitions[number as usize].entries.front().copied();
        let time = oldest
            .zip(self.world.retention)
            .map(|(oldest, retention)| self.messages[oldest].entered + retention);
        let planned = time.map(|time| self.plan(time.max(self.now), Event::Retire(number)));
        self.log.partitions[number as usize].retires = planned;
    }

    /// Deletes a partition's oldest message at its retention limit, unless the event is stale.
    pub(crate) fn retire(&mut self, number: u32, sequence: u32) {
        if self.log.partitions[number as usize].retires != Some(sequence) {
            return;
        }
        self.delete_oldest(number);
        self.plan_retirement(number);
    }

    fn delete_oldest(&mut self, number: u32) {
        let Some((slot, was_unread)) = self.log.partitions[number as usize].delete_oldest() else { return };
        if was_unread && self.messages[slot].state == State::Waiting {
            self.lose(slot);
        }
        self.messages.release(slot);
    }

    /// Marks a message as lost: it will never be processed.
    pub(crate) fn lose(&mut self, slot: Slot) {
        let (key, place) = (self.messages[slot].key, self.messages[slot].sequence_in_key);
        self.order.closed(key, place);
        self.messages.set(slot, State::Lost);
        self.lost.add(&self.messages[slot]);
        self.dead.settled(&self.messages[slot], self.now, &mut self.figures.totals);
    }
}
