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
//! - **Two layers of search.** `order.rs` explores the orders of events without durations. `replay.rs` finds thresholds by
//!   bisection. Closed-form formulas are used only to test it.
//! - **Unknown is not the default.** A value that is defined elsewhere raises a question, unless all sampled values agree.
//! - **Fixes are verified.** A fix is safe only if `risk.rs` finds no reason against it, and checking its result shows no new finding
//!   and no change to another queue.
//! - **Clean is relative** to the assumptions in [`Options`].

#![forbid(unsafe_code)]

mod analyze;
mod analysis;
mod caveat;
mod collect;
mod error;
mod source;
mod setting;
mod relevance;
mod declaration;
mod layout;
mod references;
mod units;
mod answers;
mod scoped_answers;
mod filter;
mod directives;
mod baseline;

mod json;
mod yaml;
mod properties;
mod hcl;
mod expression;
mod program;
mod pattern;

mod readers;
mod aws;
mod fact;
mod model;
mod edit;
mod parking;
mod spelling;

mod rules;
mod checker;
mod fix;
mod stale_comments;
mod rewrite;
mod risk;
mod snapshot;
mod trial;
mod autofix;
mod bounds;
mod order;
mod replay;
mod unknowns;
mod link;

use bounds::Bounds;
use fact::Answers;
use syntax::tree;

pub use analysis::{
    Adjustable, Analysis, Answer, AnswerKind, Assumption, ConfigValue, Consequence, Diagnostic, Measure,
    OpenQuestion, Origin, QueueReport, QueueStatus,
};
pub use analyze::{Options, analyze, analyze_with_regex};
pub use autofix::{Fixed, apply_fixes, apply_fixes_with_regex};
pub use baseline::Baseline;
pub use caveat::Caveat;
pub use error::{Error, ErrorKind};
pub use fix::{Applicability, FileChange, Fix, TextEdit};
pub use layout::is_test_path;
pub use link::text_of;
pub use order::{Event, Step};
pub use pattern::{RegexEngine, RegexMatcher};
pub use references::referenced_files;
pub use relevance::{has_template_extension, is_candidate, is_relevant, names_queue_system};
pub use replay::Margins;
pub use rewrite::FixedFile;
pub use rules::{Example, Harm, Rule, Severity, Text};
pub use scanner::Input;
pub use setting::SettingId;
pub use source::{Location, MAX_FILE_SIZE, MAX_PLAN_SIZE, size_limit};
