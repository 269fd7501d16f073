//! 3D view exercises: move a message through the three checkpoints ("walls"), turn off a gate, or mark the reachable cells.
//!
//! ```
//! let level: exercises::walls::Level = serde_json::from_str(r#"{
//!     "version": 1, "kind": "lead", "start": "c~s1-2~a~f", "goal": [{ "passes": "redrive" }, { "held": "consume" }],
//!     "par": 3, "hints": 0, "distractors": [], "solution": { "steps": "d~u~k" }
//! }"#).unwrap();
//! assert!(level.grade(&level.solution).passed);
//! ```

mod level;
mod grade;

pub use crate::outside::Outside;
pub use grade::Grade;
pub use level::{Goal, Kind, Level};
