//! A periodic job on several replicas: one day in whole seconds, with faults.
//!
//! What the course asks of such a job can be set, and taken away: somebody who leads, so that not every replica runs it; jitter,
//! so that not everything begins at :00; what happens to a slot when the run before is not over; and effects that may come
//! twice. Replicas die, pause and lose sight of the lease store by an [`Intervention`]. What a day came to ([`Day`])
//! follows from its settings, its seed and those interventions alone.
//!
//! **A slot** is a time at which a job is to run once. **Who runs it** is every replica that is there, or every one that
//! *believes* that it leads; a replica knows its own runs and not those of others. **The effect** of a run comes half-way, what
//! says that it is done at its end. **Whoever comes to lead**, or comes back, begins the last slot again if nothing says that it
//! is done: a run that was broken off and one that only pauses look the same from outside.
//!
//! What this is *not*: runs do not slow each other down, all clocks agree, the lease store forgets nothing, and a run that has
//! begun goes on when its replica leads no more.
//!
//! Source of the rules: the course's chapter on queues, streams and schedulers.

mod settings;
mod intervention;
mod day;
mod lab;
mod simulation;
mod lease;
mod slots;
mod scene;
mod scenario;
mod link_codec;
mod view;
mod compat;

pub use day::{Counts, DAY, Day, Effect, Kind, Lead, Missed, Run, Why};
pub use intervention::{Fault, Intervention, MAX_INTERVENTIONS, Refusal};
pub use lab::{Periodic, Setting};
pub use link_codec::{Link, Session};
pub use scenario::World;
pub use scene::{SCENES, Scene, Twin};
pub use settings::{PARAMETERS, Parameter, Problem, SettingFault, Settings, Unit};
pub use view::{
    Catalogue, FaultName, InterventionView, ParameterView, PeriodicView, SetView, Views, WorldView,
    catalogue, parameter_views, scene_names,
};

// Earlier names of what is above.
pub use intervention::{Intervention as Turn, MAX_INTERVENTIONS as MAX_TURNS};
pub use settings::{PARAMETERS as KNOBS, Parameter as Knob};
pub use view::{InterventionView as TurnView, ParameterView as KnobView, parameter_views as knob_views};

#[expect(deprecated, reason = "a released name")]
pub use compat::Playing;
