//! The queue config checker: finds settings that lose, duplicate or block messages. The entry point is [`analyze()`].
//!
//! ```
//! use config::{Input, Options, analyze};
//! let queue = br#"resource "aws_sqs_queue" "mail" { visibility_timeout_seconds = 60 }"#;
//! let analysis = analyze(&[Input::new("main.tf", queue)], &Options::default())?;
//! let diagnostic = &analysis.queues[0].diagnostics[0];
//! assert_eq!((diagnostic.rule.id, diagnostic.location.line), ("no_letters", 1));
//! # Ok::<(), config::Error>(())
//! ```
//!
//! # Decisions
//!
//! - **Readers describe, rules decide.** A reader (`readers/`) turns files into one model per queue and consumer, and writes
//!   fixes in its own syntax. A rule (`rules/`) has the check, severity, choice of fix and text.
//! - **Two layers of search.** `check/order.rs` explores the orders of events without durations. `check/replay.rs` finds thresholds by
//!   bisection. Closed-form formulas are used only to test it.
//! - **Unknown is not the default.** A value that is defined elsewhere raises a question, unless all sampled values agree.
//! - **Fixes are verified.** A fix is safe only if `fixes/risk.rs` finds no reason against it, and checking its result shows no new finding
//!   and no change to another queue.
//! - **Clean is relative** to the assumptions in [`Options`].

#![forbid(unsafe_code)]

mod analyze;
mod analysis;
mod error;
mod collect;
mod link;

// The steps of an analysis, in order.
mod input;
mod parse;
mod readers;
mod model;
mod rules;
mod check;
mod suppress;
mod fixes;

use check::bounds::Bounds;
use model::fact::Answers;
use syntax::tree;

pub use analysis::{
    Adjustable, Analysis, Answer, AnswerKind, Assumption, ConfigValue, Consequence, Diagnostic, Measure,
    OpenQuestion, Origin, QueueReport, QueueStatus,
};
pub use analyze::{Options, analyze, analyze_with_regex};
pub use check::order::{Event, Step};
pub use check::replay::Margins;
pub use error::{Error, ErrorKind};
pub use fixes::autofix::{Fixed, apply_fixes, apply_fixes_with_regex};
pub use fixes::fix::{Applicability, FileChange, Fix, TextEdit};
pub use fixes::rewrite::FixedFile;
pub use input::layout::is_test_path;
pub use input::references::referenced_files;
pub use input::relevance::{has_template_extension, is_candidate, is_relevant, names_queue_system};
pub use input::source::{Location, MAX_FILE_SIZE, MAX_PLAN_SIZE, size_limit};
pub use link::{SharedConfig, open_link};
pub use model::caveat::Caveat;
pub use model::setting::SettingId;
pub use readers::pattern::{RegexEngine, RegexMatcher};
pub use rules::{Example, Harm, Rule, Severity, Text};
pub use scanner::Input;
pub use suppress::baseline::Baseline;
