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

pub use pasted::{has_code_fence, unwrapped_source};
pub use recognize::{Recognized, STATE_MACHINE, SourceLanguage, other_language, recognize, tasks};
pub use sources::{PYTHON_SET_ORDER, TaskSources, task_sources};
