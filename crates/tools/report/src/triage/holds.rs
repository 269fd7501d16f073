//! The words for why messages are held. A message that may be a separate operation is never called a duplicate.

use super::MESSAGES;
use crate::Language;
use triage::{Cause, Outcome, Phrasing, Reason, Row};

/// Why a row passes or fails a gate.
pub fn why(row: &Row, reason: Reason, language: Language) -> &'static str {
    reason_sentence(reason, Phrasing::of(row, reason), language)
}

pub(super) fn reason_sentence(reason: Reason, phrasing: Phrasing, language: Language) -> &'static str {
    super::sentence(phrasing.section(), reason.id(), language).unwrap_or(reason.id())
}

/// One sentence for all the messages that have `reason` among these outcomes. Its advice must be safe for each of them.
pub fn shared_reason(reason: Reason, outcomes: &[Outcome], language: Language) -> &'static str {
    let outcomes = outcomes.iter().filter(|it| it.reason == Some(reason));
    let total: usize = outcomes.clone().map(|it| it.count).sum();
    match outcomes.map(|it| Phrasing::AlreadySent.count(it)).sum::<usize>() {
        0 => reason_sentence(reason, Phrasing::Plain, language),
        count if count == total => reason_sentence(reason, Phrasing::AlreadySent, language),
        _ => MESSAGES.get(language, "already_sent.mixed"),
    }
}

/// The label of the messages that have `cause` among these outcomes.
pub fn cause_label(cause: Cause, outcomes: &[Outcome], language: Language) -> String {
    let outcomes = outcomes.iter().filter(|it| it.cause == cause);
    let total: usize = outcomes.clone().map(|it| it.count).sum();
    let label = super::lookup("cause", cause, language);
    match outcomes.map(|it| Phrasing::PossibleCopy.count(it)).sum::<usize>() {
        0 => label,
        count if count == total => MESSAGES.get(language, "possible_copy.label").to_owned(),
        _ => MESSAGES.format(language, "possible_copy.mixed_label", &[("cause", &label)]),
    }
}
