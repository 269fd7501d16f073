//! Dead-letter triage: from the bytes of an export to evidence, a verdict and a redrive command.
//!
//! [`analyze()`] is the entry point. It detects the system, reads each [`Message`], and evaluates the gates of `lifecycle` over the
//! export's evidence and the user's [`Options`]. The `report` crate formats the resulting [`Analysis`]. To read messages without
//! deciding, use [`Export`].
//!
//! A *term* is a named option, such as `ttl`. A *statement* is a fact that the user asserts, such as "the cause is fixed". A message
//! that does not pass every gate is *held* in the DLQ.
//!
//! # Decisions
//!
//! - **Missing values stay missing.** Attempts are not redrives, and unknown is not zero. An unknown fact passes no gate.
//! - **The gate logic is in `lifecycle`.** This crate only supplies the evidence for each gate.
//! - **A body is read as the export's own bytes**, so it keeps its hash. Lost bytes are reported, not repaired.
//! - **Each system has its own parser**, under `read/families/`. The first parser that recognizes a record reads it.
//! - **Redrive commands are printed for the user** and never run here. Values taken from the export are quoted or validated.
//! - **Input is untrusted.** `cargo xtask fuzz MINUTES` mutates the samples at random. It fails on a panic, a hang, or more
//!   than 32 bytes of memory per input byte.
//! - **The parsers are tested against real output.** `tests/triage/exports` has what servers and their tools printed, with hashes
//!   that the producers computed.

#![forbid(unsafe_code)]

mod string_enum;
mod read;
mod error;
mod evidence;
mod decide;
mod analyze;
mod sort;
mod summary;

pub use analyze::{Analysis, Detail, Source, Unreadable, analyze, analyze_with_progress};
pub use decide::cause::Cause;
pub use decide::deadlines::Deletion;
pub use decide::field_role::FieldRole;
pub use decide::grounds::{Basis, Word};
pub use decide::labels::Labels;
pub use decide::likeness::Likeness;
pub use decide::phrasing::Phrasing;
pub use decide::publishes::EqualPayloads;
pub use decide::question::{Inquiry, Light, Question, Standing};
pub use decide::reason::Reason;
pub use decide::resend::{Caveat, Console, NoCommand, Resend};
pub use decide::route::{Broker, Route};
pub use decide::row::Row;
pub use decide::suggestion::is_named_as_key;
pub use decide::verdict::{GateResult, Verdict};
pub use error::Error;
pub use evidence::join::Join;
pub use evidence::join_tally::JoinSummary;
pub use evidence::ledger::{BadLine, Entry, Ledger, LedgerMatches};
pub use evidence::options::Options;
pub use evidence::outcome::{CommonStatus, OUTCOME_COLUMN};
pub use evidence::policy::{Hazard, Obstacle, Policy, Said, Statement};
pub use evidence::rule::{Effect, Rule, Selector};
pub use evidence::spelling::Spellings;
pub use evidence::terms::{HOLD_COPIES, NOT_COPIES, ONE_PER_PAYLOAD, Terms, WANTED_AFTER_EXPIRY};
pub use read::attempts::{Count, Meaning};
pub use read::body::{Algorithm, Body, BodyEncoding, Digest, DigestVerdict, Layer, Loss};
pub use read::expiration::Expiration;
pub use read::export::{Export, ExportSummary, Messages};
pub use read::failure::{Failure, Teller};
pub use read::format::{Nature, System, Variant};
pub use read::found::{Found, FoundIn};
pub use read::message::{Absence, Clocks, Content, Message, Place};
pub use read::operation::{Candidate, Doubt};
pub use read::origin::{Origin, Part};
pub use read::read_error::{ReadError, ReadErrorCode};
pub use read::reading::{Broken, Encoding, Flaw, Form};
pub use read::recognize::{Detection, DetectionReason, Mark};
pub use read::redrives::{RedriveSign, Redrives, Sign};
pub use read::schema::Schema;
pub use read::time::{Time, Trap, Unit, read_time};
pub use read::warning::{MessageWarning, WarningCode};
pub use scanner::Input;
pub use summary::copies::BlockingCopies;
pub use summary::differences::{CountedValue, Differences, DifferingField, Subgroup};
pub use summary::error_text::ErrorTexts;
pub use summary::grouping::GroupValue;
pub use summary::held::{BlockedGroup, FirstDeletion};
pub use summary::overview::{MessageGroup, Notice, OpenQuestion, Outcome, Overview};
pub use summary::set_differences::{SetDifferences, SetField};
pub use summary::tool_call::{CallOutcome, ToolCall};
