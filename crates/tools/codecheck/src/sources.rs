//! The runtime and the starter of each task, for a host that runs code outside the page.

use crate::handler::{INBOX_SQL, exercise};
use crate::{STATE_MACHINE, SourceLanguage, lifecycle};
use std::sync::LazyLock;

/// The source files of one task in one language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TaskSources {
    /// The module that answers the checker's requests.
    pub runtime: &'static str,
    /// The code that the learner starts from.
    pub starter: &'static str,
}

/// A Python module that a host applies to the learner's code, so that code which relies on the order of a set fails.
pub const PYTHON_SET_ORDER: &str = include_str!("../runtime/set_order.py");

const PYTHON_HANDLER: &str = include_str!("../runtime/handler.py");
const JAVASCRIPT_HANDLER: &str = include_str!("../runtime/handler.js");

static PYTHON_WITH_SQL: LazyLock<String> =
    LazyLock::new(|| joined(PYTHON_HANDLER, include_str!("../runtime/sql.py"), "from .handler "));
static JAVASCRIPT_WITH_SQL: LazyLock<String> =
    LazyLock::new(|| joined(JAVASCRIPT_HANDLER, include_str!("../runtime/sql.js"), "import "));

/// A runtime and its driver as one module, without the line on which the driver imports the runtime.
fn joined(runtime: &str, driver: &str, import: &str) -> String {
    [runtime]
        .into_iter()
        .chain(driver.split_inclusive('\n').filter(|line| !line.starts_with(import)))
        .collect()
}

macro_rules! python_starters {
    ($($id:literal),*) => { [$(($id, include_str!(concat!("../exercises/", $id, ".starter.py")))),*] };
}

static PYTHON_STARTERS: [(&str, &str); 8] = python_starters!(
    "ack-order",
    "idempotency-key",
    "key-expiry",
    "inbox",
    "lock-order",
    "no-keys",
    "agent-tool",
    "inbox-sql"
);

/// The sources of one of [`tasks`](crate::tasks), if the language is supported.
pub fn task_sources(task: &str, language: SourceLanguage) -> Option<TaskSources> {
    let has_sql = task == INBOX_SQL.id;
    let (runtime, starter) = match (task, language) {
        (_, SourceLanguage::TypeScript) => return None,
        (STATE_MACHINE, SourceLanguage::Python) => (lifecycle::PYTHON_RUNTIME, lifecycle::PYTHON_STARTER),
        (STATE_MACHINE, SourceLanguage::JavaScript) => {
            (lifecycle::JAVASCRIPT_RUNTIME, lifecycle::JAVASCRIPT_STARTER)
        }
        (_, SourceLanguage::Python) => {
            let (_, file) = PYTHON_STARTERS.iter().find(|(id, _)| *id == task)?;
            // The first line describes the file, and is not meant for the learner.
            (if has_sql { &PYTHON_WITH_SQL } else { PYTHON_HANDLER }, file.split_once('\n')?.1)
        }
        (_, SourceLanguage::JavaScript) => {
            (if has_sql { &JAVASCRIPT_WITH_SQL } else { JAVASCRIPT_HANDLER }, exercise(task)?.starter)
        }
    };
    Some(TaskSources { runtime, starter })
}
