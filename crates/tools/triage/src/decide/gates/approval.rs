//! The evidence for gate 2, Approval.

use crate::decide::grounds::Grounds;
use crate::read::veto::Veto;
use crate::{Message, Reason, Statement};
use lifecycle::Fact;

/// Whether the redrive is approved. A rejection in the export outweighs a stated approval.
pub(super) fn is_approved<'a>(message: &'a Message, said: &'a Statement) -> (Fact<bool>, Grounds<'a>) {
    if let Some(path) = message.vetoed(Veto::Rejected) {
        return (Fact::Known(false), Grounds::shown(Reason::NotApproved, path));
    }
    let Some(approved) = &said.approved else {
        return (Fact::Unknown, Grounds::unknown(Reason::ApprovalUnknown));
    };
    let why = if approved.value { Reason::Approved } else { Reason::NotApproved };
    (Fact::Known(approved.value), Grounds::given(why, approved))
}
