//! Model checking of a learner's code.
//!
//! This crate owns the search, the invariants and the verdict. It does no I/O: a check hands out a batch of requests,
//! the caller runs the learner's code, and the replies come back as untrusted bytes.

#![forbid(unsafe_code)]

pub mod handler;
pub mod lifecycle;
mod pasted;
mod recognize;
mod sources;

pub use recognize::{Recognized, STATE_MACHINE, SourceLanguage, recognize, tasks};
pub use sources::{PYTHON_SET_ORDER, TaskSources, task_sources};

/// For the CLI, the page and the tests. It is not released.
#[doc(hidden)]
pub mod internal {
    pub use crate::handler::advice::SqlAdvice;
    pub use crate::handler::connections::Connections;
    pub use crate::handler::search::{finish_without_replies, sql_advice, unchecked_files};
    pub use crate::lifecycle::ranking::broken_invariants;
    pub use crate::lifecycle::unit_tests::{PYTHON_UNIT_TESTS, add_unit_tests, unit_test_request};
    pub use crate::pasted::{has_code_fence, unwrapped_source};
    pub use crate::recognize::other_language;
}
