//! Chooses among the sentences for one reason. Scripts match a reason's code, so the evidence changes only its words.

use crate::decide::possible_copy::is_assumed;
use crate::{Outcome, Reason, Row};

/// Which of a reason's sentences is true of a message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Phrasing {
    /// The reason's own sentence.
    Plain,
    /// The reason holds only if the message is a copy, which nobody has established.
    PossibleCopy,
    /// Its body conflicts with another in the export, and their ID was already sent. Archiving one releases nothing.
    AlreadySent,
}

impl Phrasing {
    /// The phrasing of one of a row's reasons.
    pub fn of(row: &Row, reason: Reason) -> Self {
        if is_assumed(row, reason) {
            return Phrasing::PossibleCopy;
        }
        if reason == Reason::TwoBodies && row.profile.was_sent_with_other_body {
            return Phrasing::AlreadySent;
        }
        Phrasing::Plain
    }

    /// The section of the message catalogs that has these sentences.
    pub fn section(self) -> &'static str {
        match self {
            Phrasing::Plain => "why",
            Phrasing::PossibleCopy => "possible_copy",
            Phrasing::AlreadySent => "already_sent",
        }
    }

    /// How many of an outcome's messages have this phrasing.
    pub fn count(self, outcome: &Outcome) -> usize {
        match self {
            Phrasing::Plain => outcome.count - outcome.possible_copies - outcome.already_sent,
            Phrasing::PossibleCopy => outcome.possible_copies,
            Phrasing::AlreadySent => outcome.already_sent,
        }
    }
}
