//! Queue and log exercises: fix a scenario with settings and interventions. The fix is graded on runs with several seeds.
//!
//! ```
//! let level: exercises::flow::Level = serde_json::from_str(r#"{
//!     "version": 1, "kind": "run", "scene": "replay", "seeds": [1, 2], "settings": [["idempotent", 1]],
//!     "goal": [{ "at_most": ["doubled", 0] }], "par": 0, "hints": 0, "distractors": [],
//!     "solution": {}
//! }"#).unwrap();
//! // No offset is rewound here, so no side effect is duplicated.
//! assert!(level.grade(&level.solution).passed);
//! ```

mod goal;
mod grade;
mod level;
mod previous;

pub use crate::outside::Outside;
pub use goal::{Figure, Goal};
pub use grade::Grade;
pub use level::{Kind, Level};
