//! Crash exercises: step a consumer to a given outcome, or fix it so that every run under bounded faults is correct.
//!
//! ```
//! let level: exercises::crash::Level = serde_json::from_str(r#"{
//!     "version": 1, "kind": "run", "strategies": ["at-most-once"], "moves": "sx",
//!     "goal": [{ "ends": "lost" }], "par": 3, "hints": 0, "distractors": [],
//!     "solution": { "steps": "s2~x", "said": "at-most-once" }
//! }"#).unwrap();
//! assert!(level.grade(&level.solution).passed);
//! ```

mod goal;
mod grade;
mod level;

pub use crate::outside::Outside;
pub use goal::Goal;
pub use grade::Grade;
pub use level::{Kind, Level};
