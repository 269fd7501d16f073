//! The event loop: a run processes scheduled events in time order.

use crate::alert::{Alarms, Measure};
use crate::dead::DeadLetters;
use crate::figures::{Column, Figures};
use crate::intervention::Intervention;
use crate::key_order::KeyOrder;
use crate::keys::Keys;
use crate::log::Log;
use crate::message::{Messages, Slot, State};
use crate::settings::{SettingFault, Settings};
use crate::snapshot::KindCounts;
use crate::workers::Worker;
use crate::world::{Broker, World};
use machine::event_queue::{Calendar, Planned};
use machine::rng::{Chance, Purpose};
use std::collections::VecDeque;

/// A scheduled event, with the worker, message, partition or intervention that it concerns.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Event {
    /// The next message is produced.
    Arrive,
    /// A worker finishes an attempt.
    Finish(u32),
    /// A worker that retries in place starts its next attempt.
    Resume(u32),
    /// A message's time in the delay queue ends.
    Due(Slot),
    /// A message's visibility timeout expires.
    Visible(Slot),
    /// A crashed worker restarts.
    Restart(u32),
    /// The consumer group's rebalance ends.
    Rebalanced,
    /// A partition's oldest message reaches the retention limit.
    Retire(u32),
    /// The second consumer finishes reading a message from a partition.
    Read(u32),
    /// The user's intervention with this index takes effect.
    Intervention(u32),
    /// The next dead letter is redriven.
    Redrive,
    /// The owner reviews the DLQ.
    Review,
}

/// The low bits of a packed event, which hold its payload. The remaining bits hold its kind.
const PAYLOAD_BITS: u32 = 28;

impl Event {
    #[inline]
    fn pack(self) -> u32 {
        let (kind, number) = match self {
            Event::Arrive => (0, 0),
            Event::Finish(worker) => (1, worker),
            Event::Due(slot) => (2, slot),
            Event::Resume(worker) => (3, worker),
            Event::Visible(slot) => (4, slot),
            Event::Restart(worker) => (5, worker),
            Event::Rebalanced => (6, 0),
            Event::Retire(partition) => (7, partition),
            Event::Read(partition) => (8, partition),
            Event::Intervention(number) => (9, number),
            Event::Redrive => (10, 0),
            Event::Review => (11, 0),
        };
        kind << PAYLOAD_BITS | number
    }

    #[inline]
    fn unpack(what: u32) -> Event {
        let number = what & ((1 << PAYLOAD_BITS) - 1);
        match what >> PAYLOAD_BITS {
            0 => Event::Arrive,
            1 => Event::Finish(number),
            2 => Event::Due(number),
            3 => Event::Resume(number),
            4 => Event::Visible(number),
            5 => Event::Restart(number),
            6 => Event::Rebalanced,
            7 => Event::Retire(number),
            8 => Event::Read(number),
            9 => Event::Intervention(number),
            10 => Event::Redrive,
            _ => Event::Review,
        }
    }
}

/// One independent random stream per purpose.
#[derive(Clone, Debug)]
pub(crate) struct Draws {
    pub(crate) arrival: Chance,
    pub(crate) key: Chance,
    pub(crate) kind: Chance,
    pub(crate) nature: Chance,
    pub(crate) service: Chance,
    pub(crate) failure: Chance,
    pub(crate) crash: Chance,
    pub(crate) jitter: Chance,
}

impl Draws {
    fn new(seed: u32) -> Self {
        let of = |purpose| Chance::new(seed, purpose);
        Draws {
            arrival: of(Purpose::Arrival),
            key: of(Purpose::Key),
            kind: of(Purpose::Kind),
            nature: of(Purpose::Nature),
            service: of(Purpose::Service),
            failure: of(Purpose::Failure),
            crash: of(Purpose::Crash),
            jitter: of(Purpose::Jitter),
        }
    }
}

/// One simulation run, determined by settings, a seed and the user's interventions.
///
/// It uses simulated time and *never* reads a wall clock. The same settings, seed and interventions give bit-identical
/// metrics, natively and in wasm.
///
/// ```
/// use flow::{Parameter, Settings, Simulation};
/// let settings = Settings::usual().with(Parameter::Rate, 60_000).with(Parameter::Workers, 128);
/// let mut run = Simulation::new(&settings, 1, &[]).unwrap();
/// while !run.go_on(100_000) {}
/// let census = run.figures().census;
/// assert!(census.is_conserved());
/// // Ten minutes at 1,000 messages per second. All but the last few are processed.
/// assert!(census.produced.abs_diff(600_000) < 5_000 && census.produced - census.done < 300);
/// ```
#[derive(Clone, Debug)]
pub struct Simulation {
    pub(crate) world: World,
    pub(crate) interventions: Vec<Intervention>,
    pub(crate) now: u64,
    pub(crate) is_over: bool,
    /// The number of events processed.
    events: u64,
    calendar: Calendar,
    /// The next arrival. Arrivals are about half of a typical run's events, so they bypass the calendar's heap.
    next_arrival: Option<Planned>,
    pub(crate) draws: Draws,
    pub(crate) keys: Keys,
    pub(crate) order: KeyOrder,
    pub(crate) messages: Messages,
    /// Receivable messages outside the partitions: a queue's whole backlog, or a log's retries from the delay queue.
    pub(crate) ready: VecDeque<Slot>,
    pub(crate) log: Log,
    pub(crate) workers: Vec<Worker>,
    /// A stack of idle workers. An entry is skipped if its worker is no longer idle.
    pub(crate) idle: Vec<u32>,
    pub(crate) dead: DeadLetters,
    /// When the second consumer joined.
    pub(crate) second: Option<u64>,
    pub(crate) is_broken: bool,
    /// The number of messages produced, excluding the initial dead letters.
    pub(crate) arrived: u32,
    /// The time of the next arrival, in 1/256 microseconds so that rounding errors do not accumulate.
    pub(crate) arrival: u64,
    /// The rate limit's current one-second window: its end time, and the attempts that started in it.
    pub(crate) rate_window: (u64, u32),
    pub(crate) column: Column,
    pub(crate) column_ends: u64,
    pub(crate) figures: Figures,
    pub(crate) done: KindCounts,
    pub(crate) done_stale: KindCounts,
    pub(crate) lost: KindCounts,
    pub(crate) expired: KindCounts,
}

impl Simulation {
    /// Creates a run at time 0, before its first event.
    ///
    /// # Errors
    /// The settings are invalid.
    pub fn new(settings: &Settings, seed: u32, interventions: &[Intervention]) -> Result<Self, SettingFault> {
        let world = World::new(settings)?;
        let column = world.length.div_ceil(crate::figures::COLUMNS);
        let partitions = if world.broker == Broker::Log { world.partitions } else { 0 };
        let mut run = Simulation {
            interventions: interventions.to_vec(),
            now: 0,
            is_over: false,
            events: 0,
            calendar: Calendar::default(),
            next_arrival: None,
            draws: Draws::new(seed),
            keys: Keys::new(world.keys, world.spread),
            order: KeyOrder::new(world.keys),
            messages: Messages::default(),
            ready: VecDeque::new(),
            log: Log::new(partitions),
            workers: Vec::new(),
            idle: Vec::new(),
            dead: DeadLetters::default(),
            second: None,
            is_broken: false,
            arrived: 0,
            arrival: 0,
            rate_window: (0, 0),
            column: Column::default(),
            column_ends: column,
            figures: Figures { column, ..Figures::default() },
            done: KindCounts::default(),
            done_stale: KindCounts::default(),
            lost: KindCounts::default(),
            expired: KindCounts::default(),
            world,
        };
        run.figures.partitions = vec![Vec::new(); partitions as usize];
        run.fill_dead_letters();
        run.scale_workers(run.world.workers);
        run.plan_arrival();
        for (intervention, number) in interventions.iter().zip(0..) {
            run.plan(u64::from(intervention.at) * crate::world::MILLI, Event::Intervention(number));
        }
        Ok(run)
    }

    /// Processes up to `events` events. Returns whether the run has ended.
    // The whole event loop is inlined here, so more copies would bloat the binary.
    #[inline(never)]
    pub fn go_on(&mut self, events: u64) -> bool {
        for _ in 0..events {
            if !self.process_next_event(self.world.length) {
                self.end();
                return true;
            }
        }
        false
    }

    /// Advances the run to `time`, in microseconds. Returns whether the run has ended.
    pub fn go_until(&mut self, time: u64) -> bool {
        while !self.go_towards(time, u64::MAX) {}
        self.is_over
    }

    /// Processes up to `events` events, none later than `time`. Returns whether the run reached `time` or its own end.
    #[inline(never)]
    pub(crate) fn go_towards(&mut self, time: u64, events: u64) -> bool {
        let time = time.min(self.world.length);
        for _ in 0..events {
            if !self.process_next_event(time) {
                self.close_columns(time);
                self.now = self.now.max(time);
                if time == self.world.length {
                    self.end();
                }
                return true;
            }
        }
        false
    }

    /// Processes the next event. Returns false if there is none at or before `end`.
    #[inline]
    fn process_next_event(&mut self, end: u64) -> bool {
        let next = self.calendar.peek().copied();
        let arrival = self.next_arrival.filter(|it| next.is_none_or(|next| it.is_before(&next)));
        let Some(Planned { time, sequence, what }) = arrival.or(next).filter(|it| it.time <= end) else {
            return false;
        };
        if arrival.is_some() {
            self.next_arrival = None;
        } else {
            self.calendar.pop();
        }
        if time >= self.column_ends {
            self.close_columns(time);
        }
        self.now = time;
        self.events += 1;
        match Event::unpack(what) {
            Event::Arrive => self.arrive(),
            Event::Finish(worker) => self.finish(worker, sequence),
            Event::Due(slot) => self.due(slot),
            Event::Resume(worker) => self.resume(worker, sequence),
            Event::Visible(slot) => self.visible(slot, sequence),
            Event::Restart(worker) => self.restart(worker),
            Event::Rebalanced => self.rebalanced(),
            Event::Retire(partition) => self.retire(partition, sequence),
            Event::Read(partition) => self.finish_second_read(partition),
            Event::Intervention(number) => self.intervene(number),
            Event::Redrive => self.continue_redrive(sequence),
            Event::Review => self.review_dead_letters(),
        }
        true
    }

    /// Schedules the next arrival at `time`.
    #[inline]
    pub(crate) fn plan_next_arrival(&mut self, time: u64) {
        self.next_arrival = Some(self.calendar.number(time, Event::Arrive.pack()));
    }

    #[inline]
    pub(crate) fn plan(&mut self, time: u64, event: Event) -> u32 {
        self.calendar.plan(time, event.pack())
    }

    /// The current simulated time, in microseconds from the start.
    pub fn now(&self) -> u64 {
        self.now
    }

    /// The end of the run, in microseconds.
    pub fn length(&self) -> u64 {
        self.world.length
    }

    /// The number of events processed so far.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// The run's metrics so far.
    pub fn figures(&self) -> Figures {
        let mut figures = self.figures.clone();
        figures.census = self.messages.census;
        figures.totals.overtaken = self.order.overtaken;
        figures.totals.pairs = self.order.pairs;
        self.add_current_totals(&mut figures.totals);
        figures
    }

    /// Evaluates an alert with this threshold on the run so far, against the latency objective ([`crate::Parameter::Promise`]).
    pub fn alarms(&self, measure: Measure, threshold: u32) -> Alarms {
        self.figures.alarms(measure, threshold, self.world.promise / crate::world::MILLI)
    }

    /// A time series so far, by its index in [`crate::SERIES`].
    pub fn series(&self, place: usize) -> Option<&[u32]> {
        self.figures.series.get(place).map(Vec::as_slice)
    }

    /// A partition's unread message count at the end of each time bucket so far.
    pub fn unread(&self, partition: usize) -> Option<&[u32]> {
        self.figures.partitions.get(partition).map(Vec::as_slice)
    }

    /// The peak number of message slots in use. The run's memory grows with it.
    pub fn places(&self) -> u64 {
        self.messages.places() as u64
    }

    /// Recounts the waiting, delayed, in-flight and dead messages from the data structures, independently of [`crate::Census`].
    ///
    /// It scans every live message, so it is meant for tests.
    pub fn audit(&self) -> [u64; 4] {
        let mut places = [0; 4];
        let mut seen: Vec<Slot> = self.ready.iter().copied().collect();
        for partition in &self.log.partitions {
            let unread = (partition.position..partition.end()).filter_map(|offset| partition.at(offset));
            seen.extend(unread.filter(|slot| self.messages[*slot].state == State::Waiting));
        }
        seen.sort_unstable();
        seen.dedup();
        places[0] = seen.len() as u64;
        places[1] =
            self.calendar.waiting().filter(|what| matches!(Event::unpack(*what), Event::Due(_))).count()
                as u64;
        let in_flight = |(slot, message): &(Slot, &crate::message::Message)| {
            let has = |worker: &Worker| worker.has(*slot, message.deliveries);
            message.state == State::InFlight && (self.workers.iter().any(has) || message.visible != u32::MAX)
        };
        places[2] = self.messages.alive().filter(in_flight).count() as u64;
        places[3] = self.dead.len();
        places
    }
}
