//! The words for why messages are held. A message that only a term holds as a copy is never called a duplicate.

use super::MESSAGES;
use crate::Language;
use intake::internal::{is_assumed, possible_copies};
use intake::{Cause, Outcome, Reason, Row};

/// Why a row passes or fails a gate.
pub fn why(row: &Row, reason: Reason, language: Language) -> &'static str {
    reason_sentence(reason, is_assumed(row, reason), language)
}

pub(super) fn reason_sentence(reason: Reason, is_assumed: bool, language: Language) -> &'static str {
    let kind = if is_assumed { "possible_copy" } else { "why" };
    super::sentence(kind, reason.id(), language).unwrap_or(reason.id())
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
