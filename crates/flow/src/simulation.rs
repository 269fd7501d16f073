//! A run: events happen in their order, and move each message on.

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

/// Something planned: what, and of which worker, message or partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Event {
    /// The next message is produced.
    Arrive,
    /// A worker ends its try.
    Finish(u32),
    /// A worker that waited in place begins its next try.
    Resume(u32),
    /// A message has waited for its next try.
    Due(Slot),
    /// A message that was received becomes visible again.
    Visible(Slot),
    /// A dead worker is there again.
    Restart(u32),
    /// The group reads again.
    Rebalanced,
    /// The oldest message of a partition is too old.
    Retire(u32),
    /// The second reader has read a message of a partition.
    Read(u32),
    /// A person intervenes.
    Intervention(u32),
    /// The next letter is sent.
    Redrive,
    /// The owner looks at the dead letters.
    Look,
}

/// Bits of an event's number.
const NUMBER: u32 = 28;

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
            Event::Look => (11, 0),
        };
        kind << NUMBER | number
    }

    #[inline]
    fn unpack(what: u32) -> Event {
        let number = what & ((1 << NUMBER) - 1);
        match what >> NUMBER {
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
            _ => Event::Look,
        }
    }
}

/// Draws for each purpose.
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

/// A run of a world from a seed, with what a person does in it.
///
/// It does *not* know a wall clock: a run is as long as its settings say and takes what time it takes. The same settings, seed and
/// interventions give the same figures to the last bit, natively and in wasm.
///
/// ```
/// use flow::{Parameter, Settings, Simulation};
/// let settings = Settings::usual().with(Parameter::Rate, 60_000).with(Parameter::Workers, 128);
/// let mut run = Simulation::new(&settings, 1, &[]).unwrap();
/// while !run.go_on(100_000) {}
/// let census = run.figures().census;
/// assert!(census.is_conserved());
/// // Ten minutes at a thousand a second, all of them done but the last few.
/// assert!(census.produced.abs_diff(600_000) < 5_000 && census.produced - census.done < 300);
/// ```
#[derive(Clone, Debug)]
pub struct Simulation {
    pub(crate) world: World,
    pub(crate) interventions: Vec<Intervention>,
    pub(crate) now: u64,
    pub(crate) is_over: bool,
    /// Events that happened.
    events: u64,
    calendar: Calendar,
    /// The next message to be produced: half of all events, which need no heap.
    next_arrival: Option<Planned>,
    pub(crate) draws: Draws,
    pub(crate) keys: Keys,
    pub(crate) order: KeyOrder,
    pub(crate) messages: Messages,
    /// What can be received beside the log's partitions: all of a queue, and what comes from a delay queue.
    pub(crate) ready: VecDeque<Slot>,
    pub(crate) log: Log,
    pub(crate) workers: Vec<Worker>,
    /// Workers without anything in hand; those that have something since are passed over.
    pub(crate) idle: Vec<u32>,
    pub(crate) dead: DeadLetters,
    /// When a second reader came.
    pub(crate) second: Option<u64>,
    pub(crate) is_broken: bool,
    /// Messages that were produced since the start.
    pub(crate) arrived: u32,
    /// When the next message is produced, in 256ths of a microsecond, so that no rounding adds up.
    pub(crate) arrival: u64,
    /// When the second ends in which tries are being counted, and how many began in it.
    pub(crate) second_now: (u64, u32),
    pub(crate) column: Column,
    pub(crate) column_ends: u64,
    pub(crate) figures: Figures,
    pub(crate) lost: KindCounts,
    pub(crate) expired: KindCounts,
}

impl Simulation {
    /// A run before its first event.
    ///
    /// # Errors
    /// The settings are none of a world.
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
            second_now: (0, 0),
            column: Column::default(),
            column_ends: column,
            figures: Figures { column, ..Figures::default() },
            lost: KindCounts::default(),
            expired: KindCounts::default(),
            world,
        };
        run.figures.partitions = vec![Vec::new(); partitions as usize];
        run.fill_dead_letters();
        run.employ(run.world.workers);
        run.plan_arrival();
        for (intervention, number) in interventions.iter().zip(0..) {
            run.plan(u64::from(intervention.at) * crate::world::MILLI, Event::Intervention(number));
        }
        Ok(run)
    }

    /// Lets up to so many events happen; whether the run has ended.
    // All of a run is written out in here: once is enough.
    #[inline(never)]
    pub fn go_on(&mut self, events: u64) -> bool {
        for _ in 0..events {
            if !self.happen_until(self.world.length) {
                self.end();
                return true;
            }
        }
        false
    }

    /// Lets all happen until a time in microseconds, which is then the present; whether the run has ended.
    pub fn go_until(&mut self, time: u64) -> bool {
        while !self.go_towards(time, u64::MAX) {}
        self.is_over
    }

    /// Lets up to so many events happen, none of them after a time; whether that time is the present.
    #[inline(never)]
    pub(crate) fn go_towards(&mut self, time: u64, events: u64) -> bool {
        let time = time.min(self.world.length);
        for _ in 0..events {
            if !self.happen_until(time) {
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

    /// Lets the next event happen; false when it lies after a time.
    #[inline]
    fn happen_until(&mut self, end: u64) -> bool {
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
            Event::Read(partition) => self.second_read(partition),
            Event::Intervention(number) => self.intervene(number),
            Event::Redrive => self.redrive_goes_on(sequence),
            Event::Look => self.look(),
        }
        true
    }

    /// Plans the next message to be produced.
    #[inline]
    pub(crate) fn plan_next_arrival(&mut self, time: u64) {
        self.next_arrival = Some(self.calendar.number(time, Event::Arrive.pack()));
    }

    #[inline]
    pub(crate) fn plan(&mut self, time: u64, event: Event) -> u32 {
        self.calendar.plan(time, event.pack())
    }

    /// The present, in microseconds from the start.
    pub fn now(&self) -> u64 {
        self.now
    }

    /// The end of the run, in microseconds.
    pub fn length(&self) -> u64 {
        self.world.length
    }

    /// Events that happened so far.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// What the run has shown so far.
    pub fn figures(&self) -> Figures {
        let mut figures = self.figures.clone();
        figures.census = self.messages.census;
        figures.totals.overtaken = self.order.overtaken;
        figures.totals.pairs = self.order.pairs;
        self.settle(&mut figures.totals);
        figures
    }

    /// What an alert beyond a threshold would have told so far, held against what this world promises.
    pub fn alarms(&self, measure: Measure, threshold: u32) -> Alarms {
        self.figures.alarms(measure, threshold, self.world.promise / crate::world::MILLI)
    }

    /// One of [`crate::SERIES`] so far, by its place.
    pub fn series(&self, place: usize) -> Option<&[u32]> {
        self.figures.series.get(place).map(Vec::as_slice)
    }

    /// What was unread in a partition at the end of each column so far.
    pub fn unread(&self, partition: usize) -> Option<&[u32]> {
        self.figures.partitions.get(partition).map(Vec::as_slice)
    }

    /// Places for messages that were ever in use at once: what the run's memory grows with.
    pub fn places(&self) -> u64 {
        self.messages.places() as u64
    }

    /// Counts the messages where they lie, without the census: waiting, delayed, in flight and dead ones.
    ///
    /// It looks at all that is alive, so it is for tests.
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
        let in_hand = |(slot, message): &(Slot, &crate::message::Message)| {
            let has = |worker: &Worker| worker.has(*slot, message.deliveries);
            message.state == State::InFlight && (self.workers.iter().any(has) || message.visible != u32::MAX)
        };
        places[2] = self.messages.alive().filter(in_hand).count() as u64;
        places[3] = self.dead.len();
        places
    }
}
