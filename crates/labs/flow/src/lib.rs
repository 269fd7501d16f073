//! Seeded discrete-event simulation of queues and logs: workers, retries, dead letters and redrives, in integer time.
//!
//! [`Settings`] hold a value for each [`Parameter`]. A run ([`Simulation`]) takes the settings, a seed, and the user's timed
//! actions ([`Intervention`]). It produces metrics ([`Figures`]): totals, time series and latency histograms.
//!
//! ```
//! use flow::{Parameter, Settings, Simulation};
//! let settings = Settings::usual().with(Parameter::Workers, 8);
//! let digest = |seed| {
//!     let mut run = Simulation::new(&settings, seed, &[]).unwrap();
//!     while !run.go_on(10_000) {}
//!     run.figures().digest()
//! };
//! // The same settings and seed give the same metrics on every machine.
//! assert_eq!(digest(1), digest(1));
//! ```
//!
//! It models what queues and logs have in common, *not* one product: there is no network, replication or disk. A consumer
//! group's offset is exact, and the broker never fails.
//!
//! A *scene* ([`Scene`]) is a built-in scenario. It has a baseline and *twins* ([`Twin`]), which are variants to compare it
//! with. A *world* ([`World`]) is the baseline or one twin. A *column* is one time bucket of a series.
//!
//! # Decisions
//!
//! - **A run depends only on settings, seed and interventions.** The state machine's state is the list of
//!   interventions. So history, branches and links work as in every lab, and a web worker recomputes the simulation.
//! - **Random draws are indexed** ([`machine::rng::Chance`]) by message, attempt and purpose. Changing a setting leaves every other draw
//!   unchanged, so two compared worlds have the same arrivals and the same failures.
//! - **Exponential delays are sampled with integers** ([`machine::rng::exponential`]), because floating-point logarithms differ
//!   between machines. A draw's leading zeros give the integer part of its base-2 logarithm, and a lookup table computed at
//!   compile time gives the rest.
//! - **Arrival times are kept in 1/256 microseconds**, so that rounding errors do not accumulate at a million messages per
//!   second.
//! - **A message has one state, and the counts by state are updated with each change.** Tests recount after every
//!   event.
//! - **Statistics have a fixed size**: 600 time buckets, and histograms with 64 buckets per power of two. A
//!   percentile is at most 1.6% too high.
//! - **Out-of-order pairs are counted exactly** ([`KeyOrder`]). Each key tracks only the messages from its oldest open one
//!   onward, and the abandoned ones.
//! - **One run records a whole time range** ([`Track`]) as evenly spaced frames, from which the animation is drawn.
//!   The full state at one time ([`PictureView`]) needs its own run, from the start to that time.
//! - **A redrive evaluates the lifecycle's gates** on each dead letter, with the same function as for a single message.
//! - **Every parameter is a row of one table** ([`PARAMETERS`]): name, link key, unit, bounds. A link lists each
//!   setting that differs from the default, not from the scene's value. So it gives the same run even if the scene changes
//!   later.
//! - **An alert is evaluated after the run**, on the time series ([`Alarms`]). A new threshold needs no new run.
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
pub use mechanism::{AlertFrame, MechanismView, OffsetFrame};
pub use message::{Cause, Census};
pub use plan::{Growth, MAX_GROWTH, YEARS, Year};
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
    Catalogue, DeadLetterView, FiguresView, FlowView, InterventionName, InterventionView, ParameterView,
    PartitionView, PictureView, SetView, SettingFaultView, SpreadView, Views, WorkerView, WorldView,
    catalogue, parameter_views, scene_names, series_names,
};
