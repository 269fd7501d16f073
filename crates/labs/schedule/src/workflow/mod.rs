//! Durable execution versus a cron job over a status column: how each runs one business process when a worker crashes.
//!
//! The process, a loan approval, is defined once as data ([`Process`]). A [`Variant`] defines how it runs: as a job that polls a
//! row and performs each side effect and status update separately, or as code that is replayed from an event history. The
//! environment can crash workers between any two operations, start a second worker before the first has finished, reject calls,
//! and fire the signature timer. [`cells`] model-checks a variant, and [`points()`] tries each crash point. A refusal is a
//! definite rejection; [`timeout`] models a call whose outcome is unknown.
//!
//! This models the idea, not a particular engine. It has one loan and at most two workers. The history records completed steps,
//! not scheduled ones; a timer starts with the event before it; and there are no task queues, versioning or pagination.
//! Durations, and how long external systems retain idempotency keys, are not modeled.
//!
//! Source of the rules: the course's chapter on queues, streams and schedulers.

mod process;
mod variant;
mod assembled;
mod world;
mod run;
mod worker;
mod verdict;
mod link_codec;
mod points;
mod matrix;
mod tally;
mod code;
mod view;
pub mod timeout;

pub use crate::timeline::MomentView;
pub use code::Line;
pub use link_codec::{Link, Session};
pub use matrix::{Cell, FaultModel, Found, MatrixRow, Run, Within, cells, every_run};
pub use points::{Point, points};
pub use process::{MAX_TRIES, Process, STEPS, Step, Task, UNDOING};
pub use run::{Action, Answer, Refusal, Workflow};
pub use tally::Tally;
pub use variant::{Claim, Need, Store, Variant, variants};
pub use verdict::{Verdict, die_under, finish, finish_from, open_at_crash, pull_plug};
pub use view::{
    AccountView, Branch, Event, Place, ProspectView, SceneView, ScreenView, StepView, Stored, Views,
    WorkerView, WorkflowView,
};
pub use world::{Durable, EFFECTS, Move, Outside, Reply, State, Volatile, Which, Worker};
