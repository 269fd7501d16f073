//! The words for why messages are held. A message that may be a separate operation is never called a duplicate.

use super::MESSAGES;
use crate::Language;
use intake::internal::{is_assumed, possible_copies};
use intake::{Cause, Outcome, Reason, Row};

/// Which catalog section has the sentence for a reason.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phrasing {
    /// The reason's own sentence.
    Plain,
    /// The reason holds only if the message is a copy, which nobody has established.
    PossibleCopy,
}

impl Phrasing {
    /// The phrasing of one of a row's reasons.
    pub fn of(row: &Row, reason: Reason) -> Self {
        if is_assumed(row, reason) { Phrasing::PossibleCopy } else { Phrasing::Plain }
    }

    /// The name of the section.
    pub fn section(self) -> &'static str {
        match self {
            Phrasing::Plain => "why",
            Phrasing::PossibleCopy => "possible_copy",
        }
    }

    pub(super) fn sentence(self, reason: Reason, language: Language) -> &'static str {
        super::sentence(self.section(), reason.id(), language).unwrap_or(reason.id())
    }
}

/// Why a row passes or fails a gate.
pub fn why(row: &Row, reason: Reason, language: Language) -> &'static str {
    Phrasing::of(row, reason).sentence(reason, language)
}

/// The label of the messages that have `cause` among these outcomes.
pub fn cause_label(cause: Cause, outcomes: &[Outcome], language: Language) -> String {
    let outcomes = outcomes.iter().filter(|it| it.cause == cause);
    let total: usize = outcomes.clone().map(|it| it.count).sum();
    let label = super::lookup("cause", cause, language);
    match outcomes.map(possible_copies).sum::<usize>() {
        0 => label,
        count if count == total => MESSAGES.get(language, "possible_copy.label").to_owned(),
        _ => MESSAGES.format(language, "possible_copy.mixed_label", &[("cause", &label)]),
    }
}
