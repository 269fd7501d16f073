//! Timer, clock and workflow exercises: step a run to a given outcome, or choose a variant in which no run fails.
//!
//! ```
//! let level: exercises::schedule::Level = serde_json::from_str(r#"{
//!     "version": 1, "lab": "timers", "kind": "run", "variants": ["claimed-without-lease"],
//!     "goal": [{ "ends": "silent" }], "par": 3, "hints": 0, "distractors": [],
//!     "solution": { "steps": "p0~s0~x0", "said": "claimed-without-lease" }
//! }"#).unwrap();
//! assert!(level.grade(&level.solution).passed);
//! ```

mod played;
mod claim;
mod design;
mod level;
mod grade;

pub use crate::outside::Outside;
pub use claim::ClaimDesign;
pub use grade::{End, Grade};
pub use level::{Goal, Kind, Lab, Level};
