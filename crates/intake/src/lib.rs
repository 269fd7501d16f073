//! Dead-letter triage: from the bytes of an export to evidence, a verdict and a redrive command.
//!
//! [`analyze()`] is the entry point. It detects the system, reads each [`Message`], and evaluates the gates of `lifecycle` over the
//! export's evidence and the user's [`Options`]. The `report` crate formats the resulting [`Analysis`]. To read messages without
//! deciding, use [`Export`].
//!
//! [`read`], [`decide()`] and the other functions on [`Record`] are adapters for earlier releases.
//!
//! # Decisions
//!
//! - **A missing fact stays missing.** No count is a number of redrives, and unknown is not zero. An unknown fact passes no gate.
//! - **No gate is judged here.** This crate only says what each gate is based on.
//! - **A paste is read as bytes and never printed again.** So a body keeps its hash. Lost bytes are reported, not repaired.
//! - **One file for each system**, under `families/`. The first family that fits a record reads it.
//! - **Commands are text for a person**, and are never run here. Every value of the paste is quoted.
//! - **A paste can contain anything.** `cargo xtask fuzz MINUTES` changes the samples at random. It fails on a panic, a hang, or more
//!   than 32 bytes of memory for each byte of the paste.
//! - **Real tools are the judges of what is read.** `tests/intake/exports` has what servers and their tools printed, with hashes
//!   that the producers computed.

#![forbid(unsafe_code)]

mod id;
mod json;
mod time;
mod local_time;
mod body_time;
mod format;
mod found;
mod body;
mod operation;
mod schema;
mod attempts;
mod redrives;
mod failure;
mod origin;
mod warning;
pub mod message;
mod veto;
mod call_outcome;
mod tool_call;
mod inside;
mod look;
mod literal;
mod read_error;
mod source;
mod paste;
mod redis_reply;
mod recognize;
mod families;
mod reading;
mod index;
mod export;
mod error;
mod intern;
mod policy;
mod join;
mod join_header;
mod id_column;
mod path;
mod rule;
mod terms;
mod scope;
mod options;
mod reason;
mod verdict;
mod ledger;
mod ledger_events;
mod ledger_line;
mod history;
mod identity;
mod siblings;
mod similar_id;
mod decide;
mod question;
mod batch;
mod cause;
mod row;
mod grouping;
mod unmatched;
mod results;
mod analyze;
mod overview;
mod held;
mod excerpt;
mod crowd;
mod resend;
mod route;
mod compat;

pub use analyze::{Analysis, Detail, Source, Unreadable, analyze, analyze_with_progress};
pub use attempts::{Count, Meaning};
pub use batch::{Batch, Group};
pub use body::{Algorithm, BodyEncoding, Digest, DigestVerdict, Layer, Loss};
pub use cause::Cause;
pub use compat::*;
pub use crowd::crowd;
pub use decide::{Basis, Deletion, Word};
pub use error::Error;
pub use excerpt::{Passage, Piece};
pub use export::{Export, ExportSummary, Messages};
pub use failure::{Failure, Teller};
pub use format::{Nature, System, VariantId};
pub use found::{Found, FoundIn};
pub use grouping::GroupValue;
pub use held::{BlockedGroup, FirstDeletion};
pub use join::{Join, JoinSummary};
pub use ledger::{BadLine, Entry, Ledger, LedgerMatches};
pub use message::{Absence, Clocks, Message, Place};
pub use operation::{Candidate, Doubt};
pub use options::Options;
pub use origin::{Origin, Part};
pub use overview::{MessageGroup, Notice, OpenQuestion, Outcome, Overview};
pub use policy::{Hazard, Obstacle, Policy, Said, Statement};
pub use question::{Inquiry, Light, Question, Standing};
pub use read_error::{ReadError, ReadErrorCode};
pub use reading::{Broken, Encoding, Flaw, Form};
pub use reason::{Reason, Why};
pub use recognize::{Detection, DetectionReason, Mark};
pub use redrives::{RedriveSign, Redrives, Sign};
pub use resend::{Caveat, Console, NoCommand, Resend};
pub use route::{Broker, Route};
pub use row::Row;
pub use rule::{Effect, Rule, Selector};
pub use scanner::Input;
pub use schema::Schema;
pub use siblings::{BatchContext as Beside, Sibling};
pub use terms::Terms;
pub use time::{Time, Trap, Unit, read_time};
pub use tool_call::{CallOutcome, ToolCall};
pub use verdict::{GateResult, Verdict};
pub use warning::{MessageWarning, WarningCode};

/// A sign of an earlier redrive.
#[deprecated(note = "it is `RedriveSign`: evidence is what gates judge")]
pub type Evidence = RedriveSign;
