//! Candidates for the ID of a message's business operation, which serves as its idempotency key.
//!
//! Parsing only suggests candidates. The user selects the path to use.

use crate::read::found::FoundIn;
use serde::Serialize;

/// A field that may hold the business operation's ID.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Candidate {
    /// The ID.
    pub value: String,
    /// The path of the field.
    pub path: String,
    /// The part of the message that contains the field.
    pub found_in: FoundIn,
    /// Why the field may be unsuitable as an operation ID.
    pub warning: Option<Doubt>,
}

/// Why a candidate may be unsuitable as an operation ID.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Doubt {
    /// A redriven message gets a new ID.
    ChangesOnRedrive,
    /// A tool that edits and resends the message assigns a new ID.
    ChangesOnEdit,
    /// The broker replaced the ID when it moved the message to the DLQ.
    ReplacedOnTheMove,
    /// The ID is unique only in combination with the event source.
    UniqueWithinTheSource,
    /// The ID identifies one job instance, not the business operation.
    NamesOneJob,
    /// Several messages may have the same ID.
    MayBeShared,
    /// The field occurs more than once with different values, and parsers disagree on which one wins.
    StandsTwice,
}
