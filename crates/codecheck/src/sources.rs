//! The runtime and the starter of each task, for a host that runs code outside the page.

use crate::handler::exercise;
use crate::{STATE_MACHINE, SourceLanguage, lifecycle};

/// The source files of one task in one language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct TaskSources {
    /// The module that answers the checker's requests.
    pub runtime: &'static str,
    /// The code that the learner starts from.
    pub starter: &'static str,
}

/// A Python module that a host applies to the learner's code, so that code which relies on the order of a set fails.
pub const PYTHON_SET_ORDER: &str = include_str!("../runtime/set_order.py");

macro_rules! python_starters {
    ($($id:literal),*) => { [$(($id, include_str!(concat!("../exercises/", $id, ".starter.py")))),*] };
}

static PYTHON_STARTERS: [(&str, &str); 7] = python_starters!(
    "ack-order",
    "idempotency-key",
    "key-expiry",
    "inbox",
    "lock-order",
    "no-keys",
    "agent-tool"
);

/// The sources of one of [`tasks`](crate::tasks), if the language is supported.
pub fn task_sources(task: &str, language: SourceLanguage) -> Option<TaskSources> {
    let (runtime, starter) = match (task, language) {
        (_, SourceLanguage::TypeScript) => return None,
        (STATE_MACHINE, SourceLanguage::Python) => (lifecycle::PYTHON_RUNTIME, lifecycle::PYTHON_STARTER),
        (STATE_MACHINE, SourceLanguage::JavaScript) => {
            (lifecycle::JAVASCRIPT_RUNTIME, lifecycle::JAVASCRIPT_STARTER)
        }
        (_, SourceLanguage::Python) => {
            let (_, file) = PYTHON_STARTERS.iter().find(|(id, _)| *id == task)?;
            // The first line describes the file, and is not meant for the learner.
            (include_str!("../runtime/handler.py"), file.split_once('\n')?.1)
        }
        (_, SourceLanguage::JavaScript) => (include_str!("../runtime/handler.js"), exercise(task)?.starter),
    };
    Some(TaskSources { runtime, starter })
}
