//! What the ledger says about one message, and which gates that holds.

use crate::decide::MICROS;
use crate::decide::identity::{is_beside_content, is_compared, label};
use crate::decide::leftover::predates_last_redrive;
use crate::decide::likeness::Likeness;
use crate::decide::older::{self, ExactPayload};
use crate::decide::sends::{Lineage, Sends};
use crate::decide::subject::Subject;
use crate::evidence::ledger::{Entry, Ledger};
use crate::evidence::ledger_events::Attempt;
use crate::evidence::scope::Scope;
use crate::{Policy, Reason};
use lifecycle::Gate;

/// A message's earlier redrives. The default is that of a message that was never redriven.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent findings")]
pub(super) struct History<'l> {
    /// The redrives to the message's queue; `None` if the ledger does not list its operation.
    pub(super) entry: Option<Entry>,
    /// Whether a send of its operation, to any queue, has no recorded result.
    pub(super) is_pending: bool,
    /// Whether it was already redriven, with no sign that it failed again. It is held even if budget is left.
    pub(super) is_leftover: bool,
    /// Whether its operation was redriven to another queue.
    pub(super) was_sent_to_other_queue: bool,
    /// Whether its operation was redriven to its queue with another body.
    was_sent_with_other_body: bool,
    /// Whether its body was redriven to its queue under another operation ID.
    was_body_sent_under_other_id: bool,
    /// Whether the ledger lacks its operation ID, but has a similar one or its message ID.
    has_similar_id: bool,
    /// Whether a line of the ledger is unreadable. That line could name any operation.
    is_ledger_incomplete: bool,
    /// The redrive that produced this message, if one did.
    pub(super) lineage: Option<Lineage<'l>>,
    /// The first send to its queue that it may be a copy of. That holds the message unless a term says otherwise.
    pub(super) possible_original: Option<&'l Attempt>,
    /// Whether the ledger has this very message, or the one that it came back from.
    is_in_ledger: bool,
    /// Whether it is held if it may be a copy.
    pub(super) holds_copies: bool,
    pub(super) exact_payload: ExactPayload,
}

impl<'l> History<'l> {
    pub(super) fn new(subject: &Subject<'_>, ledger: Option<&'l Ledger>) -> Self {
        let sends = match ledger {
            Some(ledger) if !ledger.attempts.is_empty() => Some(Sends::find(&ledger.attempts, subject)),
            _ => None,
        };
        let older = older::compare(subject, sends.as_ref());
        let mut history = match (&sends, ledger) {
            (Some(sends), _) => History::from_sends(subject, sends),
            (None, Some(ledger)) => History::from_counts(subject, ledger),
            (None, None) => History::default(),
        };
        if let Some(sends) = &sends
            && older.is_searched_for_copies
        {
            history.possible_original = older.exact_send.or_else(|| sends.first_with_same_content());
        }
        if let Some(ledger) = ledger {
            history.is_ledger_incomplete = ledger.is_incomplete;
            history.has_similar_id = history.entry.is_none() && has_similar_id(subject, ledger);
        }
        // Only a statement can turn a conflict into a copy.
        let stays_conflict = history.was_sent_with_other_body && !subject.scope.confirms_copies;
        History {
            holds_copies: !stays_conflict && holds_copies(subject),
            exact_payload: older.payload,
            ..history
        }
    }

    /// From a ledger that `redrive.py` wrote, which has each send.
    fn from_sends(subject: &Subject<'_>, sends: &Sends<'l, '_>) -> Self {
        History {
            entry: sends.entry(),
            is_pending: sends.is_pending(),
            is_leftover: sends.is_leftover(subject.policy),
            was_sent_to_other_queue: sends.was_sent_to_other_queue(),
            was_sent_with_other_body: sends.was_sent_with_other_body,
            was_body_sent_under_other_id: sends.was_body_sent_under_other_id,
            lineage: sends.lineage(),
            is_in_ledger: sends.is_message_that_we_sent(),
            ..History::default()
        }
    }

    /// From a CSV ledger, which has only a count and a time for each operation.
    fn from_counts(subject: &Subject<'_>, ledger: &Ledger) -> Self {
        let message = subject.message;
        let entry = match (subject.operation_id(), &message.broker_id) {
            (Some(operation), _) => ledger.of(operation),
            (None, Some(id)) => ledger.of(&label(message)).or_else(|| ledger.of(&id.value)),
            (None, None) => None,
        };
        let is_leftover = entry.is_some_and(|entry| predates_last_redrive(message, subject.policy, entry));
        // An operation ID does not say which of its messages was sent.
        let is_in_ledger = entry.is_some() && subject.operation_id().is_none();
        History { entry, is_leftover, is_in_ledger, ..History::default() }
    }

    /// Whether the message is what its operation's latest redrive sent, and has failed again.
    pub(super) fn has_failed_again(&self) -> bool {
        self.lineage.is_some() && !self.is_leftover
    }

    /// Whether the message is held as a copy of an earlier send.
    fn is_held_as_copy(&self) -> bool {
        let by_hold_copies = self.holds_copies && self.possible_original.is_some();
        by_hold_copies || self.exact_payload.is_held_by_ledger
    }

    /// Whether it is already redriven only if it is a copy of the message that was sent.
    pub(super) fn is_assumed_copy(&self) -> bool {
        (self.is_held_as_copy() || self.is_leftover) && !self.is_in_ledger
    }

    /// Why the ledger leaves the message's redrive count unknown; `None` if it does not.
    pub(super) fn why_count_is_unknown(&self, scope: &Scope) -> Option<Reason> {
        if self.is_ledger_incomplete {
            return Some(Reason::LedgerUnreadable);
        }
        // A rule that states this operation's own count says that it is not the one in the ledger.
        if self.was_body_sent_under_other_id && !scope.counts_own_redrives {
            return Some(Reason::LedgerSameBody);
        }
        None
    }

    /// Why the ledger fails `gate`, whatever the user states; `None` if it does not.
    pub(super) fn holds(&self, gate: Gate, policy: &Policy) -> Option<Reason> {
        match gate {
            Gate::Age if self.has_expired_since_first_send(policy) => Some(Reason::TooOld),
            Gate::Body if self.was_sent_with_other_body && !self.is_held_as_copy() => {
                Some(Reason::LedgerOtherBody)
            }
            Gate::RedriveBudget => self.why_budget_fails(),
            _ => None,
        }
    }

    /// A redrive resets timestamps, but the message is at least as old as its first send.
    fn has_expired_since_first_send(&self, policy: &Policy) -> bool {
        let (Some(lineage), Some(ttl)) = (self.lineage, policy.ttl_seconds) else { return false };
        policy.now.saturating_sub(lineage.first_sent_at) >= i64::from(ttl) * MICROS
    }

    fn why_budget_fails(&self) -> Option<Reason> {
        if self.is_leftover && self.is_pending {
            return Some(Reason::RedrivePending);
        }
        if self.is_leftover || self.is_held_as_copy() {
            return Some(Reason::AlreadyRedriven);
        }
        if self.has_similar_id {
            return Some(Reason::LedgerSimilarId);
        }
        None
    }

    /// Whether the script is to look for a copy again, just before it sends. It does so only where it would agree with triage.
    pub(super) fn can_script_check_copies(&self, subject: &Subject<'_>) -> bool {
        // The script cannot see the rule that released an identical body.
        if !self.holds_copies || self.was_body_sent_under_other_id {
            return false;
        }
        // Nor can it see that a header tells apart messages with equal content.
        let id = subject.operation();
        is_compared(id, subject.policy) && id.is_none_or(|id| !is_beside_content(subject.message, id))
    }
}

fn has_similar_id(subject: &Subject<'_>, ledger: &Ledger) -> bool {
    subject.operation_id().is_some_and(|id| ledger.has_similar(id, subject.message))
}

/// Whether the term `hold-copies` is not false, and `not-copies` does not name the message.
fn holds_copies(subject: &Subject<'_>) -> bool {
    let Some(exceptions) = &subject.scope.hold_copies_except else { return false };
    if exceptions.is_empty() {
        return true;
    }
    let likeness = Likeness::of(subject.message);
    likeness.is_some_and(|it| !exceptions.contains(&it.name(subject.message)))
}
