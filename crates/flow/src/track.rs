//! What moved in a world between two moments: numbers at equal distances of time, all from one run.

use crate::comparison::Gauge;
use crate::figures::bounded;
use crate::mechanism::{MechanismView, Recorder};
use crate::message::Slot;
use crate::retry::Place;
use crate::scenario::World;
use crate::simulation::Simulation;
use crate::workers::{Activity, Worker};
use crate::world::{Broker, SECOND};
use serde::Serialize;

/// The partitions of a log that has more are one lane together.
const MOST_LANES: usize = 24;

/// Messages that always fail which a track names.
const MOST_POISON: usize = 200;

/// What a worker is at, as it is seen from afar.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Stand {
    /// It works, or waits for work.
    Up,
    /// It holds on to a message that fails in every try.
    Stuck,
    /// It is dead.
    Down,
    /// It is no worker any more.
    Gone,
}

impl Stand {
    fn of(worker: &Worker, run: &Simulation) -> Stand {
        let holds_on = || run.world.retry.place == Place::InPlace && run.messages[worker.slot].is_poison;
        match worker.activity {
            Activity::Busy | Activity::Leaving if holds_on() => Stand::Stuck,
            Activity::Idle | Activity::Busy | Activity::Leaving => Stand::Up,
            Activity::Down => Stand::Down,
            Activity::Gone => Stand::Gone,
        }
    }
}

/// Something that stays as it is for a while: the frames from which on it is otherwise.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(transparent)]
pub struct Changes<T>(pub Vec<(u32, T)>);

impl<T: PartialEq> Changes<T> {
    fn note(&mut self, frame: u32, now: T) {
        if self.0.last().is_none_or(|(_, before)| *before != now) {
            self.0.push((frame, now));
        }
    }
}

/// What stands in a track beside its columns.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TrackView {
    /// The first frame, in microseconds from the start of the run.
    pub from: u64,
    /// From frame to frame, in microseconds.
    pub step: u64,
    /// Frames, the first and the last with them.
    pub frames: u32,
    /// What the first column counts.
    pub gauge: Gauge,
    /// Up to which reading of it nothing is wrong; none: it does not say so.
    pub calm: Option<u32>,
    /// Of each worker what it is at.
    pub workers: Vec<Changes<Stand>>,
    /// Of each lane its worker; none where several take from it, or nobody.
    pub owners: Vec<Changes<Option<u32>>>,
    /// Partitions that are one lane together; 0: each has its own, or there are none.
    pub merged: u32,
    /// Messages that fail in every try: lane, place in it, and when they came, in microseconds.
    pub poison: Vec<(u32, u32, u64)>,
    /// Whether what the workers call is broken.
    pub broken: Changes<bool>,
}

/// Columns of a track that are of the whole world: the gauge, messages that wait for their next try, dead letters, and workers that hold on
/// to a message that always fails.
pub const OF_WORLD: usize = 4;

/// Columns of each lane after those: messages that came so far, that wait, and that were done so far.
pub const OF_LANE: usize = 3;

/// A run from its start to the end of a stretch of time, of which each frame is kept.
///
/// It goes on in slices, like a run. A picture of any moment between is read from the frames, and needs no run of its own.
///
/// ```
/// use flow::{Gauge, Settings, Simulation, Track};
/// let run = Simulation::new(&Settings::usual(), 1, &[]).unwrap();
/// let mut track = Track::new(run, (10_000_000, 20_000_000), 100, Gauge::Waiting);
/// while !track.go_on(1_000) {}
/// assert_eq!((track.view().from, track.view().step, track.view().frames), (10_000_000, 100_000, 101));
/// // A queue is one lane.
/// assert_eq!(track.columns().len(), 101 * (4 + 3));
/// ```
#[derive(Clone, Debug)]
pub struct Track {
    run: Simulation,
    last: u32,
    view: TrackView,
    /// Of the world, then of each lane, frame by frame.
    columns: Vec<Vec<u32>>,
    /// Tries so far at each frame, from which those of a second are counted.
    tries: Vec<u64>,
    /// Up to where each lane was searched for messages that always fail.
    searched: Vec<u64>,
    recorder: Option<Recorder>,
}

struct Lane {
    came: u64,
    waits: u64,
    done: u64,
    owner: Option<u32>,
}

impl Track {
    /// The track of a run that has not begun, over a stretch of time in microseconds, with so many frames after the first.
    pub fn new(run: Simulation, (from, until): (u64, u64), frames: u32, gauge: Gauge) -> Self {
        let until = until.min(run.length());
        let from = from.min(until);
        let frames = frames.max(1);
        let merged = if run.log.partitions.len() > MOST_LANES { run.log.partitions.len() } else { 0 };
        let view = TrackView {
            from,
            step: ((until - from) / u64::from(frames)).max(1),
            frames: 0,
            gauge,
            calm: if gauge == Gauge::Calls { run.world.limit } else { gauge.calm() },
            workers: Vec::new(),
            owners: Vec::new(),
            merged: bounded(merged as u64),
            poison: Vec::new(),
            broken: Changes(Vec::new()),
        };
        let columns = vec![Vec::new(); OF_WORLD];
        Track { run, last: frames, view, columns, tries: Vec::new(), searched: Vec::new(), recorder: None }
    }

    /// Also records the mechanism of the scenario whose first world is `baseline`. Call it before [`Track::go_on`].
    #[must_use]
    pub fn with_mechanism(self, baseline: &World) -> Self {
        Track { recorder: Recorder::new(baseline), ..self }
    }

    /// The recorded mechanism. None if the scenario has none, or its settings or actions were changed.
    pub fn mechanism(&self) -> Option<&MechanismView> {
        self.recorder.as_ref().map(|recorder| &recorder.view)
    }

    /// Lets up to so many events happen; whether the last frame is kept.
    pub fn go_on(&mut self, events: u64) -> bool {
        let until = self.run.events() + events;
        while self.view.frames <= self.last {
            let time = self.view.from + u64::from(self.view.frames) * self.view.step;
            let left = until.saturating_sub(self.run.events());
            let has_arrived = match &mut self.recorder {
                Some(recorder) => recorder.advance(&mut self.run, time, left),
                None => self.run.go_towards(time, left),
            };
            if !has_arrived {
                return false;
            }
            self.keep();
        }
        true
    }

    /// Lets the run go on to its own end; whether it is there.
    pub fn end(&mut self, events: u64) -> bool {
        self.run.go_on(events)
    }

    /// What the whole run has come to, when it is over.
    pub fn result(&self, gauge: Gauge) -> u64 {
        gauge.result(&self.run)
    }

    /// What stands beside the columns.
    pub fn view(&self) -> &TrackView {
        &self.view
    }

    /// All columns, one after the other: [`OF_WORLD`], then [`OF_LANE`] of each lane, each as long as there are frames.
    pub fn columns(&self) -> Vec<u32> {
        let mut columns = self.columns.concat();
        if self.view.gauge == Gauge::Calls {
            let frames = usize::try_from(SECOND.div_ceil(self.view.step)).unwrap_or(usize::MAX);
            // Whole seconds, as the rate limit counts them: a sliding window can exceed it when no call is throttled.
            let TrackView { from, step, .. } = self.view;
            let last = self.tries.len().saturating_sub(1);
            for (place, calls) in columns.iter_mut().take(self.tries.len()).enumerate() {
                let elapsed = usize::try_from((from + place as u64 * step) % SECOND / step).unwrap_or(0);
                let end = place.saturating_sub(elapsed).saturating_add(frames).min(last);
                let start = end.saturating_sub(frames);
                let time = (end - start) as u64 * step;
                *calls = bounded((self.tries[end] - self.tries[start]) * SECOND / time.max(1));
            }
        }
        columns
    }

    fn keep(&mut self) {
        let Track { run, view, .. } = self;
        let frame = view.frames;
        for (number, worker) in run.workers.iter().enumerate() {
            if view.workers.len() <= number {
                // It came later: until then it was no worker.
                view.workers.push(Changes(if frame > 0 { vec![(0, Stand::Gone)] } else { Vec::new() }));
            }
            view.workers[number].note(frame, Stand::of(worker, run));
        }
        view.broken.note(frame, run.is_broken || run.world.outage.has(run.now));
        let stuck = run.workers.iter().filter(|worker| Stand::of(worker, run) == Stand::Stuck).count();
        let census = run.messages.census;
        let of_world = [view.gauge.read(run), census.delayed, census.dead, stuck as u64];
        let lanes = lanes(run, view.merged > 0);
        let of_lanes = lanes.iter().flat_map(|lane| [lane.came, lane.waits, lane.done]);
        for (place, count) in of_world.into_iter().chain(of_lanes).enumerate() {
            if self.columns.len() <= place {
                self.columns.push(vec![0; frame as usize]);
            }
            self.columns[place].push(bounded(count));
        }
        for (number, lane) in lanes.iter().enumerate() {
            if view.owners.len() <= number {
                view.owners.push(Changes(Vec::new()));
            }
            view.owners[number].note(frame, lane.owner);
        }
        self.tries.push(run.figures.totals.tries);
        if view.merged == 0 {
            self.search();
        }
        self.view.frames += 1;
    }

    /// Names the messages that always fail of those that came since the last frame.
    fn search(&mut self) {
        for (number, partition) in (0..).zip(&self.run.log.partitions) {
            if self.searched.len() <= number as usize {
                self.searched.push(partition.position.saturating_sub(1));
            }
            let searched = &mut self.searched[number as usize];
            let is_poison = |slot: &Slot| self.run.messages[*slot].is_poison;
            for offset in (*searched).max(partition.base)..partition.end() {
                if let Some(slot) = partition.at(offset).filter(is_poison)
                    && self.view.poison.len() < MOST_POISON
                {
                    let came = self.run.messages[slot].entered;
                    self.view.poison.push((number, bounded(offset), came));
                }
            }
            *searched = partition.end();
        }
    }
}

/// The partitions of a log, or a queue as a whole.
fn lanes(run: &Simulation, are_merged: bool) -> Vec<Lane> {
    if run.world.broker == Broker::Queue {
        let came = u64::from(run.arrived) + run.figures.totals.redriven;
        return vec![Lane {
            came,
            waits: run.ready.len() as u64,
            done: run.messages.census.done,
            owner: None,
        }];
    }
    let of = |partition: &crate::log::Partition| Lane {
        came: partition.end(),
        waits: partition.unread(),
        done: partition.done,
        owner: partition.owner,
    };
    let lanes = run.log.partitions.iter().map(of);
    if !are_merged {
        return lanes.collect();
    }
    let none = Lane { came: 0, waits: 0, done: 0, owner: None };
    let add = |all: Lane, lane: Lane| Lane {
        came: all.came + lane.came,
        waits: all.waits + lane.waits,
        done: all.done + lane.done,
        owner: None,
    };
    vec![lanes.fold(none, add)]
}
