//! The lifecycle of one message: states, gates, budgets and body hash. Outcomes match the DLQ chapter's Python state machine.
//!
//! A failing message is retried until its receive budget is exhausted. It is then QUARANTINED (moved to the dead-letter queue,
//! or DLQ), and an operator decides whether to [hold it](Action::Hold) or redrive it. A redrive must pass
//! [eight gates](REDRIVE_GATES), or safety checks, and [five final gates](FINAL_GATES) run before the message is consumed.
//! If a gate refuses, the message is HELD.
//!
//! An [`Action`] is a [`Move`], which runs a lifecycle rule (receive, redrive, consume); the operator's hold; or a [`Fixture`],
//! which changes an input such as the clock or the approval.
//!
//! The crate does *not* model a broker, persistence, authorization or exactly-once delivery.
//!
//! ```
//! use lifecycle::{Action, Approval, Fixture, Lifecycle, Remediation, StateName};
//! use machine::Machine;
//!
//! let lab = Lifecycle::course();
//! let mut world = lab.initial();
//! for action in [
//!     Action::ReceiveCycle,
//!     Action::Turn(Fixture::Supported([1, 2].into())),
//!     Action::Turn(Fixture::Approval(Approval::Granted)),
//!     Action::Turn(Fixture::Remediation(Remediation::Fixed)),
//!     Action::Redrive,
//!     Action::Consume,
//! ] {
//!     world = lab.apply(&world, &action).state;
//! }
//! assert_eq!(world.record.life.state.name(), StateName::Succeeded);
//! assert_eq!(world.record.life.total_receives, 4);
//! ```
//!
//! # Decisions
//!
//! - **Rules read [`Evidence`], never a record.** The lab derives the evidence from a full record, and the model checker from
//!   a few bits. Both call the same functions, so the checker verifies the lab's own code. A native test replays the path to
//!   every state on full records and compares each outcome.
//! - **Approval, remediation and the candidate body are fixtures.** The chapter passes them as arguments to `redrive`. Here,
//!   setting each one is a separate, visible step before the redrive.
//! - **A hold and "already happened" are steps of the history, but add nothing to the chapter's rules.** No rule reads a hold,
//!   and the Known effect gate treats a side effect that happened like an unknown one. So the model checker has neither.
//! - **An evaluated gate keeps its inputs.** After a redrive, the gate table shows the inputs at that time and the controls
//!   show the current ones. Changing the clock later must not rewrite why a message was refused.
//! - **Every receive checks identity and body**, so a receive cycle is exactly a sequence of single receives. Only a fixture
//!   can put a message in RETRY with an exhausted budget; the next receive then quarantines it without being counted.
//! - **Values are bounded**: an operation ID has at most 256 bytes, and the clock runs from 0 to 2³² − 1. An age may be
//!   negative.
//!
//! # Differences from the chapter's Python
//!
//! Each difference has a test in `crates/labs/lifecycle/tests/lifecycle/differences.rs`.
//!
//! - A HELD outcome from `receive_cycle` also has a reason. The conformance tests still compare it as plain `HELD`.
//! - A body whose `schema_version` is missing or not an integer has an unsupported schema. The Python raises an exception.
//! - Booleans are not numbers. A number that equals an integer (2.0) is that integer.
//! - A record leaves the quarantine list when it leaves QUARANTINED. The Python's list only grows.
//! - `canonical` rejects some bodies that Python accepts.

#![forbid(unsafe_code)]

// The rules: policy, gates and state transitions. They read only `Evidence`.
mod policy;
mod reason;
mod gate;
mod state;
mod rules;
mod evidence;
mod gates;
mod answer;
mod life;
mod receive;
mod redrive;
mod consume;

// The full message record, its environment, and the state machine that applies the rules to them.
mod schema;
mod body;
mod record;
mod request;
mod fact;
mod event;
mod world;
mod action;
mod lab;
mod link_codec;
mod prospect;

// Views for the UI, the operator's commands and the model checker.
mod screen;
pub mod operator;
mod check;

pub use action::{Action, Fixture, Move};
pub use answer::{Answer, Refusal};
pub use body::Body;
pub use check::walls;
pub use check::{
    Adversary, CaughtView, EdgeView, EndedView, Finding, GateView, Invariant, InvariantView, MAX_RECEIVES,
    MAX_REDRIVES, MAX_TTL, ProgressView, ReportView, RunView, Situation, TooWide, edge,
};
pub use event::{Event, EventKind};
pub use evidence::{Evidence, Fact};
pub use fact::GateFact;
pub use gate::{Checkpoint, FINAL_GATES, Gate, GateSet, RECEIVE_GATES, REDRIVE_GATES};
pub use gates::{Verdict, walk};
pub use lab::{Lifecycle, Session};
pub use life::{Beat, Handler, Life, Mark};
pub use link_codec::{Link, MAX_SIDE_EFFECT_CHARS};
pub use policy::Policy;
pub use prospect::Prospect;
pub use reason::HoldReason;
pub use record::{MAX_OPERATION_ID_BYTES, OperationId, OperationIdTooLong, Record, SideEffect};
pub use request::{Approval, RedriveRequest, Remediation};
pub use rules::{Rules, Variant, VariantSet};
pub use schema::{BodySchema, MAX_SCHEMAS, SchemaSet};
pub use screen::{
    ActionView, BodyView, BranchView, CompareView, GateRow, HoldView, LeftView, MomentView, MoveView,
    NoteView, PolicyView, ProspectView, ReceiveView, RecordView, RequestView, SessionViews, StepView, View,
};
pub use state::{Hold, State, StateName};
pub use world::{Trial, TrialRow, World};
