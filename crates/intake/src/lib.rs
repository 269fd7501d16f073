//! Real dead letters: from the bytes of an export to evidence, a decision, and the command that sends a message again.
//!
//! [`read`] recognises the system that wrote a paste, and reads each [`Record`] with the field that states each fact. [`decide()`]
//! asks the gates of `lifecycle`, over those facts and over what a person states ([`Policy`], [`Statement`], [`Ledger`]).
//! [`inquire()`] says which question is next, [`Batch`] groups many records by what stops them, and [`resend()`] gives a command when
//! every gate passes.
//!
//! ```
//! use intake::{Beside, Format, Ledger, Policy, Statement, decide, read};
//! let reading = read(br#"{"Messages":[{"MessageId":"m-1","Body":"{\"operation_id\":\"pay-1\"}"}]}"#, None);
//! let record = &reading.records[0];
//! assert_eq!((record.format, record.operations[0].path.as_str()), (Format::Sqs, "body.operation_id"));
//! // Nothing shows that it lies in a dead-letter queue, and nobody says so: the first gate stops it.
//! let decision = decide(record, &Policy::default(), &Statement::default(), &Ledger::default(), Beside::default());
//! assert_eq!(decision.reason, Some("not_quarantined"));
//! ```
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
mod format;
mod found;
mod sort;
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
mod policy;
mod ledger;
mod ledger_line;
mod siblings;
mod decide;
mod question;
mod batch;
mod excerpt;
mod crowd;
mod resend;
mod compat;

pub use attempts::{Count, Meaning};
pub use batch::{Batch, Group};
pub use body::{Algorithm, BodyEncoding, Digest, DigestVerdict, Layer, Loss};
pub use compat::*;
pub use crowd::crowd;
pub use decide::{Basis, Decision, Deletion, Judged, Why, Word};
pub use excerpt::{Passage, Piece};
pub use export::{Export, ExportSummary, Messages};
pub use failure::{Failure, Teller};
pub use format::{Nature, System, VariantId};
pub use found::{Found, FoundIn};
pub use ledger::{BadLine, Entry, Ledger, LedgerMatches};
pub use message::{Absence, Clocks, Message, Place};
pub use operation::{Candidate, Doubt};
pub use origin::{Origin, Part};
pub use policy::{Hazard, Obstacle, Policy, Said, Statement};
pub use question::{Inquiry, Light, Question, Standing};
pub use read_error::{ReadError, ReadErrorCode};
pub use reading::{Broken, Encoding, Flaw, Form};
pub use recognize::{Detection, DetectionReason, Mark};
pub use redrives::{RedriveSign, Redrives, Sign};
pub use resend::{Caveat, Console, NoCommand, Resend};
pub use schema::Schema;
pub use siblings::{Beside, Sibling};
pub use time::{Time, Trap, Unit, read_time};
pub use warning::{MessageWarning, WarningCode};

/// A sign of an earlier redrive.
#[deprecated(note = "it is `RedriveSign`: evidence is what gates judge")]
pub type Evidence = RedriveSign;
