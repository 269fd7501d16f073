//! Seeded simulation of queues and logs: workers, retries, dead letters and their redrive, in integer time.
//!
//! [`Settings`] give each [`Parameter`] of a world its number. A run ([`Simulation`]) takes the settings, a seed, and what a
//! person does during the run ([`Intervention`]). It gives figures ([`Figures`]): totals, columns over time, and the
//! distribution of waiting times.
//!
//! ```
//! use flow::{Parameter, Settings, Simulation};
//! let settings = Settings::usual().with(Parameter::Workers, 8);
//! let digest = |seed| {
//!     let mut run = Simulation::new(&settings, seed, &[]).unwrap();
//!     while !run.go_on(10_000) {}
//!     run.figures().digest()
//! };
//! // The same settings and seed give the same figures on every machine.
//! assert_eq!(digest(1), digest(1));
//! ```
//!
//! It is a model of what queues and logs have in common, *not* of one product: no network, no replicas, no disks. A
//! group's offset is exact, and a broker never fails.
//!
//! # Decisions
//!
//! - **A run depends only on settings, seed and interventions.** The machine's state is the list of
//!   interventions. So history, branches and links work as in every lab, and a worker computes the simulation again.
//! - **Random draws are numbered** ([`Chance`]): by message, try and purpose. A changed setting leaves every other draw
//!   as it was. Two worlds side by side have the same arrivals and the same failures.
//! - **Exponential delays are sampled with integers** ([`exponential`]), because floating-point logarithms differ
//!   between machines. The leading zeros of a draw give the halvings; a table, which the compiler computes in integers,
//!   gives the rest.
//! - **Arrivals are counted in 256ths of a microsecond**, so that rounding does not add up at a million messages a
//!   second.
//! - **A message has one state, and the counts by state are updated with each change.** Tests count again after every
//!   event.
//! - **Statistics have a fixed size**: 600 columns of time, and histograms with 64 columns for each doubling. A
//!   percentile is at most 1.6 % too long.
//! - **Pairs out of order are counted exactly** ([`KeyOrder`]). For each key only open and given-up messages are kept.
//! - **A stretch of time is one run** ([`Track`]). Each picture between its ends is read from frames at equal distances.
//!   All details of one moment ([`PictureView`]) are a run of their own, from the start to that time.
//! - **Dead letters pass the lifecycle's gates**, by the same function that judges one message.
//! - **Every parameter is a row of one table** ([`PARAMETERS`]): name, letters in a link, unit, bounds. A link names each
//!   setting that differs from the usual value, not from the scene's. So it gives the same run even if the scene changes
//!   later.
//! - **An alert is judged after the run**, column by column ([`Alarms`]). A new threshold needs no new run.
//!
//! Source of the rules: the course's chapter on queues, streams and schedulers.

#![forbid(unsafe_code)]

mod histogram;
mod keys;
mod key_order;
mod settings;
mod world;
mod retry;
mod intervention;
mod message;
mod log;
mod simulation;
mod produce;
mod workers;
mod dead;
mod intervene;
mod observe;
mod figures;
mod alert;
mod plan;
mod scene;
mod comparison;
mod crossing;
mod key_trace;
mod mechanism;
mod snapshot;
mod track;
mod flow;
mod scenario;
mod link_codec;
mod tiny;
mod view;
mod compat;

pub use alert::{Alarms, Measure};
pub use comparison::{Comparison, Gauge, calm_after, comparison, parting};
pub use crossing::{CrossingView, HeldView};
pub use figures::{COLUMNS, Figures, SERIES, Series, Totals};
pub use flow::{Flow, MAX_INTERVENTIONS, Setting};
pub use histogram::Histogram;
pub use intervention::{Intervention, InterventionKind, Refusal, Way};
pub use key_order::KeyOrder;
pub use key_trace::{KeyFrame, KeyPartition};
pub use keys::{Keys, Spread, moved, partition};
pub use link_codec::{Link, Session};
pub use machine::event_queue::{Calendar, Planned};
pub use machine::rng::{Chance, MILLION, Purpose, below, exponential, happens, up_to};
pub use mechanism::{AlertFrame, MechanismView, OffsetFrame};
pub use message::{Cause, Census};
pub use plan::{Growth, MOST_GROWTH, YEARS, Year};
pub use retry::{Jitter, Place, Retry};
pub use scenario::World;
pub use scene::{SCENES, Scene, Twin};
pub use settings::{
    MAX_MESSAGES, MAX_SCENARIO, PARAMETERS, Parameter, SettingFault, SettingProblem, Settings, Unit,
};
pub use simulation::Simulation;
pub use snapshot::{KindCounts, PartitionBacklog, SampledMessage, Snapshot};
pub use tiny::{TinyAction, TinyLog, TinyState};
pub use track::{Changes, OF_LANE, OF_WORLD, Stand, Track, TrackView};
pub use view::{
    Catalogue, FiguresView, FlowView, InterventionName, InterventionView, LetterView, ParameterView,
    PartitionView, PictureView, SetView, SettingFaultView, SpreadView, Views, WorkerView, WorldView,
    catalogue, parameter_views, scene_names, series_names,
};

// Earlier names of what is above.
pub use flow::MAX_INTERVENTIONS as MAX_TURNS;
pub use intervention::{Intervention as Turn, InterventionKind as Deed};
pub use machine::settings as knobs;
pub use settings::{PARAMETERS as KNOBS, Parameter as Knob};
pub use view::{
    InterventionName as DeedName, InterventionView as TurnView, ParameterView as KnobView,
    parameter_views as knob_views,
};

#[expect(deprecated, reason = "a released name")]
pub use compat::Playing;

/// The order within each key.
#[deprecated(note = "it is `KeyOrder`")]
pub type Order = KeyOrder;
