//! The values that a screen shows of the flow lab: codes and numbers, no sentences.

use crate::comparison::{Comparison, Gauge, comparison};
use crate::dead::Letter;
use crate::figures::{SERIES, Series, Totals};
use crate::histogram::Histogram;
use crate::intervention::{Intervention, InterventionKind, Way};
use crate::link_codec::Session;
use crate::log::Partition;
use crate::message::{Cause, Census, Messages};
use crate::scenario::World;
use crate::scene::SCENES;
use crate::settings::{PARAMETERS, Parameter, SettingFault, SettingProblem, Settings, Unit};
use crate::simulation::Simulation;
use crate::workers::{Activity, Worker};
use machine::{Intervention as _, Machine as _};
use serde::{Serialize, Serializer};

machine::setting_views!();

/// The names of all series, in their order.
pub fn series_names() -> [Series; SERIES.len()] {
    SERIES
}

/// What there is: the names of all scenes, all settings, and all series in their order.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Catalogue(
    #[cfg_attr(feature = "types", ts(type = "Array<Scene>"))] pub Vec<&'static str>,
    pub Vec<ParameterView>,
    #[cfg_attr(feature = "types", ts(as = "Vec<Series>"))] pub [Series; SERIES.len()],
);

/// What there is.
pub fn catalogue() -> Catalogue {
    Catalogue(scene_names(), parameter_views(), series_names())
}

/// Names what a person can do.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename_all = "snake_case"))]
#[expect(missing_docs, reason = "documented on InterventionKind and Way")]
pub enum InterventionName {
    Workers,
    Kill,
    Break,
    Heal,
    Partitions,
    Retention,
    Replay,
    Join,
    Aside,
    Approve,
    RedriveAll,
    RedriveRate,
    RedriveCanary,
    Pause,
}

impl InterventionName {
    fn of(kind: InterventionKind) -> Self {
        match kind {
            InterventionKind::Workers(_) => InterventionName::Workers,
            InterventionKind::Kill(_) => InterventionName::Kill,
            InterventionKind::Break => InterventionName::Break,
            InterventionKind::Heal => InterventionName::Heal,
            InterventionKind::Partitions(_) => InterventionName::Partitions,
            InterventionKind::Retention(_) => InterventionName::Retention,
            InterventionKind::Replay(_) => InterventionName::Replay,
            InterventionKind::Join => InterventionName::Join,
            InterventionKind::Aside(_) => InterventionName::Aside,
            InterventionKind::Approve => InterventionName::Approve,
            InterventionKind::Redrive(Way::All) => InterventionName::RedriveAll,
            InterventionKind::Redrive(Way::Rate(_)) => InterventionName::RedriveRate,
            InterventionKind::Redrive(Way::Canary { .. }) => InterventionName::RedriveCanary,
            InterventionKind::Pause => InterventionName::Pause,
        }
    }

    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            InterventionName::Workers => "workers",
            InterventionName::Kill => "kill",
            InterventionName::Break => "break",
            InterventionName::Heal => "heal",
            InterventionName::Partitions => "partitions",
            InterventionName::Retention => "retention",
            InterventionName::Replay => "replay",
            InterventionName::Join => "join",
            InterventionName::Aside => "aside",
            InterventionName::Approve => "approve",
            InterventionName::RedriveAll => "redrive_all",
            InterventionName::RedriveRate => "redrive_rate",
            InterventionName::RedriveCanary => "redrive_canary",
            InterventionName::Pause => "pause",
        }
    }
}

impl Serialize for InterventionName {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.code())
    }
}

/// An intervention, as a screen shows it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct InterventionView {
    /// Milliseconds from the start.
    pub at: u32,
    /// What is done.
    #[cfg_attr(doc, doc = "\nUpgrading from `3fad54b`: call `.code()` for the string.")]
    pub deed: InterventionName,
    /// Its numbers, in the order in which a link writes them.
    pub numbers: Vec<u32>,
}

impl InterventionView {
    /// The view of an intervention.
    pub fn of(intervention: &Intervention) -> Self {
        let deed = InterventionName::of(intervention.deed);
        InterventionView { at: intervention.at, deed, numbers: intervention.link_parts().1 }
    }
}

/// A world of a scene.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WorldView {
    /// Its name in texts; absent of the scene's own.
    #[cfg_attr(feature = "types", ts(type = "TwinName | null"))]
    pub name: Option<&'static str>,
    /// What is set otherwise than in the scene's own world.
    pub changed: Vec<SetView>,
    /// What is done.
    pub turns: Vec<InterventionView>,
    /// Messages that may be produced: what a run's length is estimated by.
    pub messages: u64,
}

/// The scene as it stands.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FlowView {
    /// Its name.
    #[cfg_attr(feature = "types", ts(type = "Scene"))]
    pub scene: &'static str,
    /// Whether its settings are those with which it is shipped, so that its texts say what is seen.
    pub is_shipped: bool,
    /// The seed.
    pub seed: u32,
    /// Every setting.
    pub settings: Vec<SetView>,
    /// The same as a text that can be kept and read again.
    pub scenario: String,
    /// The worlds.
    pub worlds: Vec<WorldView>,
    /// Those that are seen first, by their places: where something goes wrong, then where it does not, each with what tells them apart.
    pub compared: Vec<(u32, Gauge)>,
    /// What mends it when it is done in the run, with its numbers; null where nothing does but another world.
    pub mend: Option<(InterventionName, Vec<u32>)>,
    /// Which interventions start from here, as codes.
    pub deeds: Vec<InterventionName>,
    /// Whether there is a moment before this one, and one after it.
    pub can_go: [bool; 2],
}

/// What a session shows.
pub trait Views {
    /// The scene as it stands.
    fn view(&self) -> FlowView;
}

impl Views for Session {
    fn view(&self) -> FlowView {
        let own = &self.lab().setting;
        let view = |world: &World| WorldView {
            name: world.name,
            changed: SetView::of(&world.setting.settings, own.settings.changed(&world.setting.settings)),
            turns: world.turns.iter().map(InterventionView::of).collect(),
            messages: world.setting.settings.most_messages(),
        };
        let worlds = self.worlds();
        let place = |name| worlds.iter().zip(0..).find_map(|(it, place)| (it.name == name).then_some(place));
        let Comparison { worlds: compared, mend, .. } = comparison(own.scene);
        FlowView {
            scene: own.scene.name,
            is_shipped: own.settings == own.scene.setting().settings,
            seed: own.seed,
            settings: SetView::of(&own.settings, PARAMETERS.iter().copied()),
            scenario: own.settings.to_string(),
            worlds: worlds.iter().map(view).collect(),
            compared: compared.iter().filter_map(|(name, gauge)| Some((place(*name)?, *gauge))).collect(),
            mend: mend.map(|deed| (InterventionName::of(deed), Intervention { at: 0, deed }.link_parts().1)),
            deeds: self.lab().actions(self.state()).iter().map(|it| InterventionView::of(it).deed).collect(),
            can_go: [!self.state().is_empty(), !self.history().ahead().is_empty()],
        }
    }
}

/// Why a setting cannot be.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SettingFaultView {
    /// What is wrong.
    #[cfg_attr(doc, doc = "\nUpgrading from `3fad54b`: call `.code()` for the string.")]
    pub code: SettingProblem,
    /// Of which setting.
    #[cfg_attr(feature = "types", ts(type = "Parameter | null"))]
    pub knob: Option<&'static str>,
    /// The line of a scenario's text.
    pub line: Option<u32>,
}

impl From<SettingFault> for SettingFaultView {
    fn from(fault: SettingFault) -> Self {
        SettingFaultView { code: fault.what, knob: fault.knob.map(Parameter::code), line: fault.line }
    }
}

/// How long something took, in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SpreadView {
    /// How many were counted.
    pub count: u64,
    /// The mean.
    pub mean: u64,
    /// Half took at most this.
    pub p50: u64,
    /// Nineteen of twenty.
    pub p95: u64,
    /// Ninety-nine of a hundred.
    pub p99: u64,
    /// The longest.
    pub max: u64,
}

impl SpreadView {
    fn of(histogram: &Histogram) -> Self {
        let [p50, p95, p99] = [500_000, 950_000, 990_000].map(|share| histogram.percentile(share));
        SpreadView {
            count: histogram.total(),
            mean: histogram.mean(),
            p50,
            p95,
            p99,
            max: histogram.longest(),
        }
    }
}

/// What a run shows, but for its series.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FiguresView {
    /// Microseconds from the start.
    pub now: u64,
    /// The length of the run, in microseconds.
    pub length: u64,
    /// Events that happened.
    pub events: u64,
    /// In all.
    pub totals: Totals,
    /// Where the messages are.
    pub census: Census,
    /// How long a column of a series is, in microseconds.
    pub column: u64,
    /// Waits until a message was first received.
    pub waits: SpreadView,
    /// Ages of what was done.
    pub ages: SpreadView,
    /// Ages of what was produced after dead letters began to be sent.
    pub ages_beside_redrive: SpreadView,
    /// How long dead letters lay unseen.
    pub unseen: SpreadView,
    /// Differs when any figure does.
    pub digest: String,
}

impl FiguresView {
    /// What a run has shown so far.
    pub fn of(run: &Simulation) -> Self {
        let figures = run.figures();
        FiguresView {
            now: run.now(),
            length: run.length(),
            events: run.events(),
            totals: figures.totals,
            census: figures.census,
            column: figures.column,
            waits: SpreadView::of(&figures.waits),
            ages: SpreadView::of(&figures.ages),
            ages_beside_redrive: SpreadView::of(&figures.ages_beside_redrive),
            unseen: SpreadView::of(&figures.unseen),
            digest: figures.digest(),
        }
    }
}

/// A partition at a moment: offsets from its first message on.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PartitionView {
    /// The oldest that is kept.
    pub base: u64,
    /// The group commits up to here.
    pub committed: u64,
    /// The group reads next.
    pub position: u64,
    /// The next message to come.
    pub end: u64,
    /// The second reader reads next.
    pub second: u64,
    /// Its consumer.
    pub owner: Option<u32>,
}

/// What a worker does at a moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum WorkerView {
    /// It waits for a message.
    Idle,
    /// It has the message of this number in hand.
    Busy(u32),
    /// It is dead.
    Down,
}

impl WorkerView {
    /// None of a worker that is gone.
    fn of(worker: &Worker, messages: &Messages) -> Option<Self> {
        match worker.activity {
            Activity::Idle => Some(WorkerView::Idle),
            Activity::Busy | Activity::Leaving => Some(WorkerView::Busy(messages[worker.slot].number)),
            Activity::Down => Some(WorkerView::Down),
            Activity::Gone => None,
        }
    }
}

/// A dead letter with what was written down about it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LetterView {
    /// The message's number; of one that was dead at the start, its number among those.
    pub number: u32,
    /// Tries in its whole life.
    pub attempts: u32,
    /// Why the last one came to nothing.
    pub cause: Cause,
    /// Its partition and offset; absent in a queue, and when the log has deleted it.
    pub place: Option<(u32, u64)>,
    /// When it died, in microseconds from the start.
    pub died: u64,
}

/// Dead letters that a picture names.
const LETTERS: usize = 6;

/// Keys that moved which a picture names.
const MOVES: usize = 24;

/// Where everything is at a moment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PictureView {
    /// Microseconds from the start.
    pub now: u64,
    /// Messages that can be received beside those of the partitions.
    pub ready: u64,
    /// Messages that wait for their next try.
    pub delayed: u64,
    /// Dead letters.
    pub dead: u64,
    /// The partitions of a log.
    pub partitions: Vec<PartitionView>,
    /// The workers that are there.
    pub workers: Vec<WorkerView>,
    /// Whether what the consumer calls is broken.
    pub is_broken: bool,
    /// Whether nobody reads since a consumer came or went.
    pub is_rebalancing: bool,
    /// Whether a message that always fails is tried without end, and holds up what is behind it.
    pub is_blocked: bool,
    /// When nothing will be unread any more, by calculation, in microseconds from the start; absent when it never will.
    pub drains: Option<u64>,
    /// The last dead letters, the newest first.
    pub letters: Vec<LetterView>,
    /// The first keys that another number of partitions has moved: key, from, to.
    pub moved: Vec<(u32, u32, u32)>,
}

impl LetterView {
    fn of(run: &Simulation, letter: &Letter) -> Self {
        let message = &run.messages[letter.slot];
        let find = |partition: &Partition| {
            let place = partition.entries.iter().position(|slot| *slot == letter.slot)?;
            Some(partition.base + place as u64)
        };
        let place = run.log.partitions.iter().zip(0..).find_map(|(it, number)| Some((number, find(it)?)));
        let (attempts, cause) = (message.attempts, message.cause);
        // The letters of the start are numbered from 2³¹ on.
        LetterView { number: message.number & (u32::MAX >> 1), attempts, cause, place, died: letter.died }
    }
}

impl PictureView {
    /// The moment at which a run stands.
    pub fn of(run: &Simulation) -> Self {
        let partitions = run.log.partitions.iter().map(|it| PartitionView {
            base: it.base,
            committed: it.committed,
            position: it.position,
            end: it.end(),
            second: it.second,
            owner: it.owner,
        });
        PictureView {
            now: run.now,
            ready: run.ready.len() as u64,
            delayed: run.messages.census.delayed,
            dead: run.messages.census.dead,
            partitions: partitions.collect(),
            workers: run.workers.iter().filter_map(|worker| WorkerView::of(worker, &run.messages)).collect(),
            is_broken: run.is_broken || run.world.outage.has(run.now),
            is_rebalancing: run.now < run.log.paused_until,
            is_blocked: run.is_blocked(),
            drains: run.drains(),
            letters: run.dead.newest().take(LETTERS).map(|letter| LetterView::of(run, letter)).collect(),
            moved: run.moves().take(MOVES).collect(),
        }
    }
}
