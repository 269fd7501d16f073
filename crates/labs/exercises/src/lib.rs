//! The course's exercises as data, graded by replay. Type names call an exercise a "level".
//!
//! A [`Level`] defines where a learner starts, the allowed controls, the goals, and the wrong answers that get their own
//! explanation. A [`Submission`] is what the learner did. [`Level::grade`] replays it and checks the goals.
//! A solved exercise yields a [completion code](Code) that anyone can verify.
//!
//! ```
//! let level: exercises::Level = serde_json::from_str(r#"{
//!     "version": 1, "kind": "play", "allowed": ["receive_cycle"], "goal": [{ "ends": "QUARANTINED" }],
//!     "par": 1, "hints": 0, "distractors": [], "solution": { "steps": "c" }
//! }"#).unwrap();
//! let grade = level.grade(&level.solution, None);
//! assert!(grade.passed);
//! assert_eq!(grade.used, 1);
//! ```
//!
//! # Design decisions
//!
//! - **Grading is by replay.** A submission is a list of steps in link syntax. The core runs them from the exercise's start
//!   and checks the outcomes against the goals. It does not matter which button was pressed, or what was undone.
//! - **A code proves that its steps solve the exercise.** It does *not* prove who took them, and the page says so.
//! - **Other labs have their own exercise types**: the 3D view ([`walls`]), consumer crashes ([`crash`]), queues and logs
//!   ([`flow`]), timers, clocks and workflows ([`schedule`]), and messaging patterns ([`patterns`](mod@crate::patterns)).
//!   Each type supplies its goals and its replay. Grading ([`Exercise`]), completion codes and the [`roster()`] are shared.
//! - **A lucky run does not pass.** A fixed consumer is model-checked under the exercise's faults ([`crash`]). A fixed queue
//!   or log is simulated with several seeds, including ones that the learner does not see ([`flow`]).
//! - **A drill has no exercise file** ([`drills`]). The `incident` crate defines its variants and its pass rule.
//! - **A class poll needs no server** ([`class`]): students post their answers as codes in a chat.
//! - **The core rejects actions that an exercise does not allow.** The page only hides their controls.

#![forbid(unsafe_code)]

mod exercise;
mod steps;
mod control;
mod goal;
mod rubric;
mod level;
mod graded_steps;
mod hold;
mod grade;
mod code;
mod finder;
mod input_limit;
mod roster;
mod outside;
mod previous;
pub mod cases;
pub mod class;
pub mod crash;
pub mod custom;
pub mod drills;
pub mod flow;
pub mod gradebook;
pub mod hand_in;
pub mod patterns;
pub mod scenes;
pub mod schedule;
pub mod walls;

pub use code::{Code, CodeFault, Graded, Verdict};
pub use control::Control;
pub use exercise::{Assessment, Criteria, Exercise};
pub use finder::find_codes;
pub use goal::{Count, Goal, Pattern, Taken};
pub use grade::{BrokenView, Grade, Outside};
pub use input_limit::{MAX_BYTES, MAX_LINES, TooLarge};
pub use level::{Distractor, Kind, Level, LevelFault, Start, Subject, Submission};
pub use roster::{Row, roster};
pub use rubric::{NoteForm, RubricName, RubricPoint};
