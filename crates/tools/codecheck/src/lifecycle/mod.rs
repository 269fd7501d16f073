//! Checks an implementation of the course's state machine against invariants and against the `lifecycle` crate.

mod message;
mod world;
mod protocol;
mod course;
mod invariants;
mod gates;
mod graph;
mod ranking;
mod counterexample;
mod replay;
mod evidence;
mod check;
mod report;
mod unit_tests;

pub use check::Check;
pub use gates::{GateResult, GateStatus};
pub use report::{
    BodyEdit, Bounds, CheckError, Counterexample, ErrorCode, FieldDifference, Invariant, InvariantResult,
    Note, Outcome, Progress, Record, Report, Status, Step, StepAction, Verdict,
};
pub use unit_tests::{PYTHON_UNIT_TESTS, UnitTest, UnitTests};

/// The version of the JSON-lines protocol, which `docs/reference/check-protocol.md` describes.
pub const PROTOCOL_VERSION: u32 = 1;

/// An ES module that exports `createRuntime` and `bodyHash`, for a worker or Node.js.
pub const JAVASCRIPT_RUNTIME: &str = include_str!("../../runtime/lifecycle.js");

/// A naive implementation whose comments describe the JavaScript interface.
pub const JAVASCRIPT_STARTER: &str = include_str!("../../starters/lifecycle.js");

/// A Python module that defines `create_runtime`, for a terminal or Pyodide.
pub const PYTHON_RUNTIME: &str = include_str!("../../runtime/lifecycle.py");

/// A naive implementation whose docstrings describe the Python interface.
pub const PYTHON_STARTER: &str = include_str!("../../starters/lifecycle.py");
