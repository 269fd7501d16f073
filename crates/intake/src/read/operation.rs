//! The names that a business operation may have.
//!
//! Reading decides nothing here: it offers candidates, and a person chooses the path.

use crate::read::found::FoundIn;
use serde::Serialize;

/// A name that the business operation may have.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Candidate {
    /// The name.
    pub value: String,
    /// The path of the field.
    pub path: String,
    /// Where the field stands.
    pub found_in: FoundIn,
    /// Why it may be the wrong one.
    pub warning: Option<Doubt>,
}

/// Why a candidate may be the wrong name of an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Doubt {
    /// The broker gives a new one when the message is redriven.
    ChangesOnRedrive,
    /// A tool that edits and sends again gives a new one.
    ChangesOnEdit,
    /// The move to the dead-letter queue replaced it.
    ReplacedOnTheMove,
    /// It is unique only together with the source.
    UniqueWithinTheSource,
    /// It names this copy of the job, not the operation.
    NamesOneJob,
    /// Several messages may share it.
    MayBeShared,
    /// The field stands more than once, with other values: readers differ in which they take.
    StandsTwice,
}
