//! Records a time range of one run as evenly spaced frames, for the animation.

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

/// A log with more partitions than this is drawn as a single row (lane) of the animation.
const MAX_LANES: usize = 24;

/// The maximum number of poison messages that a track lists.
const MAX_POISON: usize = 200;

/// A worker's status in the animation.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Stand {
    /// Working, or waiting for work.
    Up,
    /// Retrying a poison message in place.
    Stuck,
    /// Crashed.
    Down,
    /// Removed, or not added yet.
    Gone,
}

impl Stand {
    fn of(worker: &Worker, run: &Simulation) -> Stand {
        let is_retrying_in_place =
            || run.world.retry.place == Place::InPlace && run.messages[worker.slot].is_poison;
        match worker.activity {
            Activity::Busy | Activity::Leaving if is_retrying_in_place() => Stand::Stuck,
            Activity::Idle | Activity::Busy | Activity::Leaving => Stand::Up,
            Activity::Down => Stand::Down,
            Activity::Gone => Stand::Gone,
        }
    }
}

/// A value that rarely changes, stored as (frame, value) pairs: the first value, then each change.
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

/// A track's data other than its numeric columns. A *lane* is one row of the animation: a partition, or a whole queue.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TrackView {
    /// The time of the first frame, in microseconds from the start of the run.
    pub from: u64,
    /// The time between two frames, in microseconds.
    pub step: u64,
    /// The number of frames, including the first and the last.
    pub frames: u32,
    /// The metric in the first column.
    pub gauge: Gauge,
    /// The highest healthy value of that metric, if it has one.
    pub calm: Option<u32>,
    /// Each worker's status over time.
    pub workers: Vec<Changes<Stand>>,
    /// Each lane's consumer over time. Absent if the lane has several consumers or none.
    pub owners: Vec<Changes<Option<u32>>>,
    /// The number of partitions merged into a single lane. 0 if they are not merged, or for a queue.
    pub merged: u32,
    /// Poison messages: the lane, the offset, and when each was appended, in microseconds.
    pub poison: Vec<(u32, u32, u64)>,
    /// Whether the downstream service is down, over time.
    pub broken: Changes<bool>,
}

/// The number of a track's columns that cover the whole run: the gauge, delayed messages, dead letters, and workers stuck
/// on a poison message.
pub const OF_WORLD: usize = 4;

/// The number of columns per lane: messages received so far, waiting now, and processed so far.
pub const OF_LANE: usize = 3;

/// Runs a simulation to the end of a time range, and records evenly spaced frames of that range.
///
/// It advances incrementally, like a [`Simulation`]. The UI draws any time in the range from the frames, without another run.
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
    /// The whole-run columns, then each lane's columns. Each has one value per frame.
    columns: Vec<Vec<u32>>,
    /// The cumulative attempts at each frame, from which attempts per second are computed.
    tries: Vec<u64>,
    /// For each partition, the offset up to which it has been searched for poison messages.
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
    /// Creates a track for a run that has not started. The range is in microseconds, and `frames` excludes the first frame.
    pub fn new(run: Simulation, (from, until): (u64, u64), frames: u32, gauge: Gauge) -> Self {
        let until = until.min(run.length());
        let from = from.min(until);
        let frames = frames.max(1);
        let merged = if run.log.partitions.len() > MAX_LANES { run.log.partitions.len() } else { 0 };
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

    /// Also records the per-frame offsets, key trace or DLQ alert state of the scenario whose first world is `baseline`. Call it
    /// before [`Track::go_on`].
    #[must_use]
    pub fn with_mechanism(self, baseline: &World) -> Self {
        Track { recorder: Recorder::new(baseline), ..self }
    }

    /// The per-frame offsets, key trace or DLQ alert state. `None` without `with_mechanism`, or if the scenario has no such data.
    /// Only offsets are recorded if its settings or interventions were changed.
    pub fn mechanism(&self) -> Option<&MechanismView> {
        self.recorder.as_ref().map(|recorder| &recorder.view)
    }

    /// Processes up to `events` events. Returns whether the last frame has been recorded.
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
            self.record_frame();
        }
        true
    }

    /// Continues the run past the recorded range, by up to `events` events. Returns whether the run has ended.
    pub fn end(&mut self, events: u64) -> bool {
        self.run.go_on(events)
    }

    /// The gauge's result for the whole run. Call it after the run has ended.
    pub fn result(&self, gauge: Gauge) -> u64 {
        gauge.result(&self.run)
    }

    /// The track's data other than its numeric columns.
    pub fn view(&self) -> &TrackView {
        &self.view
    }

    /// All columns, concatenated: [`OF_WORLD`] columns, then [`OF_LANE`] per lane. Each has one value per frame.
    pub fn columns(&self) -> Vec<u32> {
        let mut columns = self.columns.concat();
        if self.view.gauge == Gauge::Calls {
            let frames = usize::try_from(SECOND.div_ceil(self.view.step)).unwrap_or(usize::MAX);
            // Count in whole seconds, as the rate limit does. A sliding window could exceed the limit with no call throttled.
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

    fn record_frame(&mut self) {
        let Track { run, view, .. } = self;
        let frame = view.frames;
        for (number, worker) in run.workers.iter().enumerate() {
            if view.workers.len() <= number {
                // A worker that was added later counts as absent in the earlier frames.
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
            self.find_poison();
        }
        self.view.frames += 1;
    }

    /// Lists the poison messages that were appended since the last frame.
    fn find_poison(&mut self) {
        for (number, partition) in (0..).zip(&self.run.log.partitions) {
            if self.searched.len() <= number as usize {
                self.searched.push(partition.position.saturating_sub(1));
            }
            let searched = &mut self.searched[number as usize];
            let is_poison = |slot: &Slot| self.run.messages[*slot].is_poison;
            for offset in (*searched).max(partition.base)..partition.end() {
                if let Some(slot) = partition.at(offset).filter(is_poison)
                    && self.view.poison.len() < MAX_POISON
                {
                    let came = self.run.messages[slot].entered;
                    self.view.poison.push((number, bounded(offset), came));
                }
            }
            *searched = partition.end();
        }
    }
}

/// The lanes to draw: one per partition, or a single one for a queue or for merged partitions.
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
