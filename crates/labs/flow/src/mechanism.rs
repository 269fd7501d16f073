//! Records the mechanism that a scenario teaches, frame by frame: offsets, one key's messages, or the DLQ alert.

use crate::intervention::InterventionKind;
use crate::key_trace::{KeyFrame, KeyTrace};
use crate::log::Partition;
use crate::scenario::World;
use crate::simulation::Simulation;
use crate::world::{Broker, MILLI, SECOND};
use serde::Serialize;

/// How long after repartitioning the reordering is shown: the rebalance has ended, but the old backlog has not drained.
const AFTER_MOVE: u64 = 8 * SECOND;

/// What the broker retains and where its consumers are. A log's offsets are summed over its partitions.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct OffsetFrame {
    /// Messages that the broker has deleted.
    pub deleted: u64,
    /// Messages produced so far.
    pub end: u64,
    /// The first consumer group's position.
    pub offset: u64,
    /// Once the second consumer has joined: the number of messages produced before it joined, and its position.
    pub joined: Option<(u64, u64)>,
    /// The offset that the latest replay went back to.
    pub rewound: Option<u64>,
    /// Redeliveries that an idempotent consumer skipped.
    pub skipped: u64,
}

impl OffsetFrame {
    pub(crate) fn of(run: &Simulation) -> Self {
        let (census, totals) = (run.messages.census, &run.figures.totals);
        let sum = |of: &dyn Fn(&Partition) -> u64| run.log.partitions.iter().map(of).sum::<u64>();
        let (deleted, offset, second) = match run.world.broker {
            Broker::Queue => {
                let removed = census.done + census.dead + census.expired + census.lost;
                (removed, removed, totals.past + totals.second_read)
            }
            Broker::Log => (sum(&|it| it.base), sum(&|it| it.position), sum(&|it| it.second)),
        };
        let rewound = run.interventions.iter().rev().find_map(|action| {
            let InterventionKind::Replay(duration) = action.deed else { return None };
            let since = u64::from(action.at.saturating_sub(duration)) * MILLI;
            (u64::from(action.at) * MILLI <= run.now).then(|| sum(&|it| it.offset_at(since, &run.messages)))
        });
        let joined = run.second.map(|_| (totals.past, second));
        OffsetFrame { deleted, end: census.produced, offset, joined, rewound, skipped: totals.absorbed }
    }
}

/// The DLQ's alert and its owner's response.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct AlertFrame {
    /// How long the oldest unreviewed dead letter has been in the DLQ, in milliseconds.
    pub oldest: u64,
    /// The alert has fired, and the owner has not responded yet.
    pub is_firing: bool,
    /// Dead letters reviewed so far.
    pub reviewed: u64,
}

impl AlertFrame {
    fn of(run: &Simulation) -> Self {
        AlertFrame {
            oldest: run.dead.oldest_unseen().map_or(0, |since| (run.now - since) / MILLI),
            is_firing: run.dead.is_review_scheduled,
            reviewed: run.figures.totals.died - run.dead.unseen(),
        }
    }
}

/// The per-frame data that explains a scenario: offsets, a key trace or the DLQ alert's state. One list has an entry for each
/// frame of the track; the others are empty.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MechanismView {
    /// The consumer offsets, in the scenes `second-reader` and `replay`.
    pub offsets: Vec<OffsetFrame>,
    /// The followed key's messages, in the scenes `hot-key` and `more-partitions`.
    pub keys: Vec<KeyFrame>,
    /// The DLQ alert's state, in the scene `run-book`.
    pub alerts: Vec<AlertFrame>,
    /// The best time to show the failure, in milliseconds, if that is before its metric peaks.
    pub failure_at: Option<u64>,
}

#[derive(Clone, Debug)]
enum Subject {
    Offsets,
    Key(KeyTrace),
    Alert,
}

/// Records a [`MechanismView`]. It advances and reads the run, but never changes its results.
#[derive(Clone, Debug)]
pub(crate) struct Recorder {
    subject: Subject,
    pub(crate) view: MechanismView,
}

impl Recorder {
    /// Returns `None` if the scenario has no mechanism view. Only offsets are recorded if its settings or actions were changed.
    pub(crate) fn new(World { setting, turns, .. }: &World) -> Option<Self> {
        let scene = setting.scene;
        let is_changed = setting.settings != scene.setting().settings || turns != scene.turns;
        let baseline_at = |time| {
            let mut run = Simulation::new(&setting.settings, setting.seed, turns).ok()?;
            run.go_until(time);
            Some(run)
        };
        let mut view = MechanismView::default();
        let subject = match scene.name {
            "second-reader" | "replay" => Subject::Offsets,
            _ if is_changed => return None,
            "run-book" => Subject::Alert,
            "hot-key" => Subject::Key(KeyTrace::new(&baseline_at(u64::MAX)?, 0, 0, u32::MAX)),
            "more-partitions" => {
                let moved_at = u64::from(turns.first()?.at) * MILLI;
                view.failure_at = Some((moved_at + AFTER_MOVE) / MILLI);
                Subject::Key(KeyTrace::of_moved_key(&baseline_at(moved_at + AFTER_MOVE)?, moved_at)?)
            }
            _ => return None,
        };
        Some(Recorder { subject, view })
    }

    /// Processes up to `events` events towards `time`. Returns whether the run reached `time`, in which case a frame is recorded.
    pub(crate) fn advance(&mut self, run: &mut Simulation, time: u64, events: u64) -> bool {
        let has_arrived = match &mut self.subject {
            // Observe after each event, because several messages can finish between two frames and their order matters.
            Subject::Key(trace) => (0..events).any(|_| {
                let has_arrived = run.go_towards(time, 1);
                trace.observe(run);
                has_arrived
            }),
            Subject::Offsets | Subject::Alert => run.go_towards(time, events),
        };
        if has_arrived {
            match &self.subject {
                Subject::Offsets => self.view.offsets.push(OffsetFrame::of(run)),
                Subject::Key(trace) => self.view.keys.push(trace.frame(run)),
                Subject::Alert => self.view.alerts.push(AlertFrame::of(run)),
            }
        }
        has_arrived
    }
}
