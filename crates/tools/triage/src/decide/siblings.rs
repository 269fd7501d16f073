//! Decides which message of each operation in an export can pass, and counts the messages behind each in its ordering key.
//!
//! At most one message per operation and consumer can pass. Of identical copies that is the original. If their bodies differ,
//! all are held.

use crate::Reason;
use crate::decide::copies::Copies;
use crate::decide::fingerprint::Fingerprint;
use crate::decide::grouping::{bodies_differ, groups_by};
use crate::sort::SortByIndex as _;
use lifecycle::Gate;
use serde::Serialize;

/// How a message relates to the others with its operation ID.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Sibling {
    /// No other message has its operation ID, or it is the one identical copy that can pass.
    #[default]
    Alone,
    /// A duplicate: another message has the same operation ID and body, or is an identical job with another ID.
    SecondCopy,
    /// Another message has the same operation ID and a different body.
    OtherBody,
}

impl Sibling {
    /// The reason why the operation's other copies make this message fail `gate`; `None` if they do not.
    ///
    /// `own` is the message's own reason at that gate, and `copies` the worst evidence of a side effect among all copies.
    pub(crate) fn fails(self, gate: Gate, own: Reason, copies: Option<Reason>) -> Option<Reason> {
        match gate {
            Gate::Body if self == Sibling::OtherBody => Some(Reason::TwoBodies),
            Gate::KnownEffect => self.fails_known_effect(own, copies),
            _ => None,
        }
    }

    fn fails_known_effect(self, own: Reason, copies: Option<Reason>) -> Option<Reason> {
        let is_own_reason_more_urgent = matches!(
            own,
            Reason::EffectHappened
                | Reason::HasResult
                | Reason::ConflictingRows
                | Reason::ConflictingRules
                | Reason::RedrivePending
        );
        if is_own_reason_more_urgent {
            return None;
        }
        if copies == Some(Reason::CopyTookEffect) {
            return copies;
        }
        if self == Sibling::SecondCopy {
            return Some(Reason::SecondCopy);
        }
        // Even a message that had no side effect is held while a copy may have had one.
        if own == Reason::EffectKnown { copies } else { None }
    }
}

/// How a message relates to the others in its batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct BatchContext {
    /// The message's relation to others with the same operation ID.
    pub sibling: Sibling,
    /// How many later messages have the same ordering key and consumer.
    pub waiting: u32,
}

/// The context of each message, in order.
pub(crate) fn compare(messages: &[&Fingerprint], copies: &Copies) -> Vec<BatchContext> {
    let mut contexts = vec![BatchContext::default(); messages.len()];
    mark_shared_operations(messages, copies, &mut contexts);
    for set in &copies.by_terms {
        mark_all_but_original(set, messages, &mut contexts);
    }
    mark_repeated_tool_calls(messages, &mut contexts);
    count_waiting(messages, &mut contexts);
    contexts
}

/// Marks the messages of one operation as a conflict if their bodies differ, and otherwise all but one as duplicates.
fn mark_shared_operations(messages: &[&Fingerprint], copies: &Copies, contexts: &mut [BatchContext]) {
    for (position, group) in copies.at_one_consumer.iter().enumerate() {
        if copies.left_to_terms.contains(&position) {
            continue;
        }
        if bodies_differ(group, messages) {
            for &at in group {
                contexts[at].sibling = Sibling::OtherBody;
            }
        } else {
            mark_all_but_original(group, messages, contexts);
        }
    }
}

fn mark_all_but_original(group: &[usize], messages: &[&Fingerprint], contexts: &mut [BatchContext]) {
    let original = original(group, messages);
    for &at in group.iter().filter(|at| **at != original) {
        mark_as_duplicate(&mut contexts[at]);
    }
}

/// Which copy is the original?
fn original(group: &[usize], messages: &[&Fingerprint]) -> usize {
    // If one copy has finished or is still live, the dead-lettered ones are the duplicates, regardless of order.
    if let Some(live) = group.iter().find(|at| messages[**at].is_live) {
        return *live;
    }
    // After a redrive, only the copy that failed again can use the rest of the budget.
    if let Some(returned) = group.iter().find(|at| messages[**at].failed_again) {
        return *returned;
    }
    group[0]
}

/// A conflict stays a conflict.
fn mark_as_duplicate(context: &mut BatchContext) {
    if context.sibling == Sibling::Alone {
        context.sibling = Sibling::SecondCopy;
    }
}

/// Marks each tool call that did not succeed as a duplicate, if one with its tool and arguments did.
fn mark_repeated_tool_calls(messages: &[&Fingerprint], contexts: &mut [BatchContext]) {
    let has_succeeded = |at: &usize| messages[*at].call.as_ref().is_some_and(|call| call.succeeded);
    for group in groups_by(messages, |it| it.call.as_ref().map(|call| (&call.arguments, &call.tool))) {
        if group.iter().any(has_succeeded) {
            for at in group.into_iter().filter(|at| !has_succeeded(at)) {
                mark_as_duplicate(&mut contexts[at]);
            }
        }
    }
}

/// Counts, for each message, the later ones with its ordering key and consumer.
fn count_waiting(messages: &[&Fingerprint], contexts: &mut [BatchContext]) {
    for mut group in groups_by(messages, |it| Some((it.ordering_key.as_deref()?, &*it.consumer))) {
        // Sort by creation time if every message has one. Otherwise keep the export's order.
        if group.iter().all(|at| messages[*at].created.is_some()) {
            group.sort_by_index(|at| (messages[*at].created, *at));
        }
        for (waiting, at) in (0..).zip(group.into_iter().rev()) {
            contexts[at].waiting = waiting;
        }
    }
}
