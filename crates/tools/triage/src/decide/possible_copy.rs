//! Which holds rest only on a likeness to another message, in the export or in the ledger.
//!
//! Possible copies are held also when nobody knows, and an attribute can tell a refund from its capture. Such a message
//! may be a real payment, so no report may call it a duplicate, although its cause and reason have a duplicate's codes.

use crate::decide::siblings::Sibling;
use crate::{Reason, Row};

/// What is true of a message only because it is paired with another that may be a separate operation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) struct Assumed {
    /// It is a copy of a send in the ledger.
    pub(crate) copy_of_send: bool,
    /// It is a second copy of another message in the export.
    pub(crate) second_copy: bool,
    /// Another message's side effect is its own.
    pub(crate) side_effect: bool,
}

/// What a message's copies in the export say about it.
#[derive(Clone, Copy)]
pub(crate) struct Relation {
    pub(crate) sibling: Sibling,
    /// The worst evidence of a side effect among them.
    pub(crate) side_effect: Option<Reason>,
}

impl Assumed {
    /// Records how the relation that is applied differs from the one that is certain.
    pub(crate) fn with_change(self, certain: Relation, applied: Relation) -> Self {
        Assumed {
            second_copy: applied.sibling != certain.sibling,
            side_effect: applied.side_effect != certain.side_effect,
            ..self
        }
    }
}

/// Whether this reason of a row holds only if the message is a copy, which nobody has established.
pub(crate) fn is_assumed(row: &Row, reason: Reason) -> bool {
    let assumed = row.profile.assumed;
    match reason {
        Reason::AlreadyRedriven => assumed.copy_of_send,
        Reason::SecondCopy => assumed.second_copy,
        Reason::CopyTookEffect | Reason::CopyEffectUnknown => assumed.side_effect,
        _ => false,
    }
}

impl Row {
    /// Whether the reason that the row is reported with holds only if it is a copy.
    pub fn may_be_copy(&self) -> bool {
        self.profile.assumed != Assumed::default()
            && self.deciding().is_some_and(|(_, reason)| is_assumed(self, reason))
    }
}
