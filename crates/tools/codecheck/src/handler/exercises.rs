//! The handler exercises, easiest first.

use super::HandlerWorld;
use serde::Serialize;

/// A broken handler to fix, and the world that it runs in.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerExercise {
    /// A stable name for links and drafts.
    pub id: &'static str,
    /// The side effect and the provider's guarantees.
    pub world: HandlerWorld,
    /// The code that the learner starts from.
    pub starter: &'static str,
    /// One handler that passes.
    pub solution: &'static str,
}

/// Drops a file's first line, an English comment that is not meant for the editor.
const fn without_header(source: &str) -> &str {
    let mut end = 0;
    while source.as_bytes()[end] != b'\n' {
        end += 1;
    }
    source.split_at(end + 1).1
}

macro_rules! from_files {
    ($id:literal, $world:ident) => {
        HandlerExercise {
            id: $id,
            world: HandlerWorld::$world,
            starter: without_header(include_str!(concat!("../../exercises/", $id, ".starter.js"))),
            solution: without_header(include_str!(concat!("../../exercises/", $id, ".solution.js"))),
        }
    };
}

/// The six exercises about stored messages, easiest first. [`tasks`](crate::tasks) names every exercise.
pub static EXERCISES: [HandlerExercise; 6] = [
    from_files!("ack-order", Provider),
    from_files!("idempotency-key", Provider),
    from_files!("key-expiry", ExpiringKeys),
    from_files!("inbox", Wallet),
    from_files!("lock-order", Transfer),
    from_files!("no-keys", NoKeys),
];

static AGENT_TOOL: HandlerExercise = from_files!("agent-tool", AgentTool);

pub(crate) static INBOX_SQL: HandlerExercise = from_files!("inbox-sql", SqlWallet);

pub(crate) fn all_exercises() -> impl Iterator<Item = &'static HandlerExercise> {
    EXERCISES.iter().chain([&AGENT_TOOL, &INBOX_SQL])
}

/// The exercise with this ID.
pub fn exercise(id: &str) -> Option<&'static HandlerExercise> {
    all_exercises().find(|exercise| exercise.id == id)
}
