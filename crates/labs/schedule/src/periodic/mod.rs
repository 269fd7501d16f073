//! A periodic job on several replicas, simulated for one day in whole seconds, with injected faults.
//!
//! Each safeguard that the course recommends is configurable: leader election, so that only one replica runs the job;
//! jitter, so that jobs do not all start at :00; an overrun policy, for when the previous run has not finished; and idempotent
//! side effects. An [`Intervention`] crashes a replica, pauses it, or cuts it off from the lease store. The result ([`Day`])
//! depends only on the settings, the seed and the interventions.
//!
//! - A **slot** is a scheduled time at which a job should run once.
//! - Every live replica runs the slot or, with leader election, every replica that *believes* it is the leader. A replica knows
//!   only its own runs.
//! - A run's **side effect** happens halfway through. Its completion is recorded at the end, unless fencing rejected the effect.
//! - With the `retry` setting on, a new leader or a restarted replica retries the latest slot if no completion is recorded: other
//!   replicas cannot distinguish a crashed run from a paused one.
//!
//! Simplifications: runs do not slow each other down, all clocks agree, the lease store never loses data, and a started run
//! continues after its replica loses leadership.
//!
//! Source of the rules: the course's chapter on queues, streams and schedulers.

mod settings;
mod intervention;
mod day;
mod timings;
mod lab;
mod simulation;
mod lease;
mod slots;
mod scene;
mod scenario;
mod link_codec;
mod view;

pub use day::{Counts, DAY, Day, Effect, Kind, Lead, Missed, Run, Why};
pub use intervention::{Fault, Intervention, MAX_INTERVENTIONS, Refusal};
pub use lab::{Periodic, Setting};
pub use link_codec::{Link, Session};
pub use scenario::{UNFIXED, World};
pub use scene::{SCENES, Scene, Twin};
pub use settings::{PARAMETERS, Parameter, Problem, SettingFault, Settings, Unit};
pub use timings::{Renewals, Timings};
pub use view::{
    Catalogue, FaultName, InterventionView, ParameterView, PeriodicView, SetView, Views, WorldView,
    catalogue, parameter_views, scene_names,
};
