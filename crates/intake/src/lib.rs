//! Dead-letter triage: from the bytes of an export to evidence, a verdict and a redrive command.
//!
//! [`analyze()`] is the entry point. It detects the system, reads each [`Message`], and evaluates the gates of `lifecycle` over the
//! export's evidence and the user's [`Options`]. The `report` crate formats the resulting [`Analysis`]. To read messages without
//! deciding, use [`Export`].
//!
//! [`read()`], [`decide()`] and the other functions on [`Record`] are adapters for earlier releases.
//!
//! # Decisions
//!
//! - **A missing fact stays missing.** No count is a number of redrives, and unknown is not zero. An unknown fact passes no gate.
//! - **No gate is judged here.** This crate only says what each gate is based on.
//! - **A paste is read as bytes and never printed again.** So a body keeps its hash. Lost bytes are reported, not repaired.
//! - **One file for each system**, under `read/families/`. The first family that fits a record reads it.
//! - **Commands are text for a person**, and are never run here. Every value of the paste is quoted.
//! - **A paste can contain anything.** `cargo xtask fuzz MINUTES` changes the samples at random. It fails on a panic, a hang, or more
//!   than 32 bytes of memory for each byte of the paste.
//! - **Real tools are the judges of what is read.** `tests/intake/exports` has what servers and their tools printed, with hashes
//!   that the producers computed.

#![forbid(unsafe_code)]

mod read;
mod error;
mod evidence;
mod decide;
mod analyze;
mod summary;
mod crowd;
mod compat;

pub use analyze::{Analysis, Detail, Source, Unreadable, analyze, analyze_with_progress};
pub use compat::*;
pub use crowd::crowd;
pub use decide::cause::Cause;
pub use decide::question::{Inquiry, Light, Question, Standing};
pub use decide::reason::{Reason, Why};
pub use decide::resend::{Caveat, Console, NoCommand, Resend};
pub use decide::route::{Broker, Route};
pub use decide::row::Row;
pub use decide::siblings::{BatchContext as Beside, Sibling};
pub use decide::verdict::{GateResult, Verdict};
pub use decide::{Basis, Deletion, Word};
pub use error::Error;
pub use evidence::join::{Join, JoinSummary};
pub use evidence::ledger::{BadLine, Entry, Ledger, LedgerMatches};
pub use evidence::options::Options;
pub use evidence::policy::{Hazard, Obstacle, Policy, Said, Statement};
pub use evidence::rule::{Effect, Rule, Selector};
pub use evidence::terms::Terms;
pub use read::attempts::{Count, Meaning};
pub use read::body::{Algorithm, BodyEncoding, Digest, DigestVerdict, Layer, Loss};
pub use read::export::{Export, ExportSummary, Messages};
pub use read::failure::{Failure, Teller};
pub use read::format::{Nature, System, VariantId};
pub use read::found::{Found, FoundIn};
pub use read::message;
pub use read::message::{Absence, Clocks, Message, Place};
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
pub use summary::batch::{Batch, Group};
#[doc(hidden)]
pub use summary::differences::{CountedValue, Differences, DifferingField};
pub use summary::excerpt::{Passage, Piece};
pub use summary::grouping::GroupValue;
pub use summary::held::{BlockedGroup, FirstDeletion};
pub use summary::overview::{MessageGroup, Notice, OpenQuestion, Outcome, Overview};
pub use summary::tool_call::{CallOutcome, ToolCall};

/// A sign of an earlier redrive.
#[deprecated(note = "it is `RedriveSign`: evidence is what gates judge")]
pub type Evidence = RedriveSign;
