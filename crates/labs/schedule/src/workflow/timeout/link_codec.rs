//! The link encoding of a payout timeout, which is version 2 of the workflow lab's links: `2.workflow.o~c...durable-workflow`.
//!
//! The call is `o` (response lost), `q` (request lost) or `f` (rejected). A timeout may be followed by `c` (compensate),
//! `r` (retry) or `a` (reconcile). The rules name the design, as in version 1, which [`Workflow`] reads.

use super::model::{CallFault, PayoutTimeout, Recovery, TimeoutAction};
use crate::workflow::{Variant, Workflow};
use machine::{LinkFault, Linked};

/// A run with its history.
pub type TimeoutSession = machine::Session<PayoutTimeout>;

pub(super) const LETTERS: [(TimeoutAction, char); 6] = [
    (TimeoutAction::Call(CallFault::ResponseLost), 'o'),
    (TimeoutAction::Call(CallFault::RequestLost), 'q'),
    (TimeoutAction::Call(CallFault::Rejected), 'f'),
    (TimeoutAction::Recover(Recovery::Compensate), 'c'),
    (TimeoutAction::Recover(Recovery::Retry), 'r'),
    (TimeoutAction::Recover(Recovery::Reconcile), 'a'),
];

impl Linked for PayoutTimeout {
    const LAB: &'static str = Workflow::LAB;
    const VERSION: u32 = 2;

    type Rules = Variant;

    fn rules(&self) -> Variant {
        self.workflow.rules()
    }

    fn under(&self, variant: Variant) -> Self {
        PayoutTimeout::new(variant)
    }

    fn push_rules(variant: &Variant, text: &mut String) {
        Workflow::push_rules(variant, text);
    }

    fn read_rules(text: &str) -> Result<Variant, LinkFault> {
        Workflow::read_rules(text)
    }

    fn push_step(action: &TimeoutAction, text: &mut String) {
        text.extend(LETTERS.iter().find(|(it, _)| it == action).map(|(_, letter)| *letter));
    }

    fn read_step(letter: char, value: &str) -> Result<TimeoutAction, LinkFault> {
        let action = LETTERS.iter().find(|(_, it)| *it == letter && value.is_empty());
        action.map(|(action, _)| *action).ok_or(LinkFault::Broken)
    }
}
