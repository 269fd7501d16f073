//! The evidence for gate 8, Redrive budget.

use crate::decide::grounds::Grounds;
use crate::{Basis, Message, Policy, Reason, Sign, Statement};
use lifecycle::Fact;

/// The number of earlier redrives. A count of zero becomes unknown if the export shows a sign of a redrive. A sign
/// that may be an ordinary retry is ignored if the user states the count.
pub(super) fn redrives<'a>(
    message: &'a Message,
    policy: &Policy,
    said: &'a Statement,
    ledger: Option<u32>,
) -> (Fact<u32>, Grounds<'a>) {
    let known = message.redrives.known.and_then(|known| u32::try_from(known).ok());
    let counted = said.redrives.as_ref().map(|said| said.value).max(ledger).max(known);
    let Some(redrives) = counted else {
        return (Fact::Unknown, Grounds::unknown(Reason::RedrivesUnknown));
    };
    let is_answered = |sign: Sign| sign.may_be_a_retry() && said.redrives.is_some();
    let mut open = message.redrives.evidence.iter().filter(|it| !is_answered(it.sign));
    if let Some(sign) = open.next().filter(|_| redrives == 0) {
        let grounds = Grounds::shown(Reason::LedgerBelowTheEvidence, sign.path.as_str()).of_unknown();
        return (Fact::Unknown, grounds);
    }
    let why = match policy.redrive_budget {
        None => Reason::BudgetUnknown,
        Some(budget) if redrives < budget => Reason::BudgetLeft,
        Some(_) => Reason::BudgetUsedUp,
    };
    let grounds = match &said.redrives {
        _ if why == Reason::BudgetUnknown => Grounds::unknown(why),
        Some(said) => Grounds::given(why, said),
        // The count comes from the ledger, which the user supplies.
        None => Grounds { basis: Basis::Given, ..Grounds::shown(why, "ledger") },
    };
    (Fact::Known(redrives), grounds)
}
