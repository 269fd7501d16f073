//! The lifecycle's invariants: safety properties that the model checker proves or refutes.

use super::situation::{Payload, Situation};
use crate::action::Move;
use crate::answer::Answer;
use crate::policy::Policy;
use crate::state::StateName;
use serde::{Deserialize, Serialize};

/// A safety property that must hold at every step, whatever the learner and the environment do.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Invariant {
    /// The receive count in a cycle never exceeds the receive budget.
    ReceiveBudget,
    /// A QUARANTINED, HELD or SUCCEEDED message is never received.
    ReceiveAfterQuarantine,
    /// No move changes the body or the creation time, or decreases the total receive count.
    Unchanged,
    /// The redrive count never exceeds the redrive budget.
    RedriveBudget,
    /// Every refusal leaves the message HELD and changes no counter.
    RefusalIsHeld,
    /// Only a QUARANTINED message is redriven.
    RedriveFromQuarantine,
    /// No move leads out of HELD.
    HeldIsFinal,
    /// A redriven message succeeds only if its redrive was approved.
    SuccessIsApproved,
    /// A redriven message succeeds only with its original operation ID and body.
    SuccessIsIntact,
    /// A redriven message succeeds only if the side effects of earlier attempts are known.
    SuccessIsKnown,
    /// A redriven message succeeds only before its time to live expires, counted from its original creation.
    SuccessIsAlive,
    /// A redriven message succeeds only if the consumer supports its schema.
    SuccessIsSupported,
}

impl Invariant {
    /// All invariants.
    pub const ALL: [Invariant; 12] = [
        Invariant::ReceiveBudget,
        Invariant::ReceiveAfterQuarantine,
        Invariant::Unchanged,
        Invariant::RedriveBudget,
        Invariant::RefusalIsHeld,
        Invariant::RedriveFromQuarantine,
        Invariant::HeldIsFinal,
        Invariant::SuccessIsApproved,
        Invariant::SuccessIsIntact,
        Invariant::SuccessIsKnown,
        Invariant::SuccessIsAlive,
        Invariant::SuccessIsSupported,
    ];
}

/// Returns the invariants that a move violates, as a bit mask: bit *n* is invariant *n*.
pub(super) fn broken(policy: Policy, from: &Situation, to: &Situation, of: Move, answer: Answer) -> u64 {
    let (before, after) = (&from.life, &to.life);
    let counted = after.total_receives > before.total_receives
        || after.receives_this_cycle > before.receives_this_cycle;
    let succeeds = of == Move::Consume && answer == Answer::Moved(StateName::Succeeded);
    let refuses = matches!(answer, Answer::Held { .. })
        || (of == Move::Consume && !succeeds && !matches!(answer, Answer::Unchanged(_)));
    let is_held = after.state.name() == StateName::Held;
    let same_counters = !counted && after.redrives == before.redrives;
    let kept = after.created_at == before.created_at
        && after.total_receives >= before.total_receives
        && to.body == from.body;
    let was = before.state.name();
    let over = matches!(was, StateName::Quarantined | StateName::Held | StateName::Succeeded);
    let redriven = answer == Answer::Moved(StateName::Redriven);
    let mut bits = 0;
    let mut breaks = |invariant, does: bool| bits |= u64::from(does) << invariant as u8;
    breaks(Invariant::ReceiveBudget, after.receives_this_cycle > policy.receives());
    breaks(Invariant::ReceiveAfterQuarantine, counted && over);
    breaks(Invariant::Unchanged, !kept);
    breaks(Invariant::RedriveBudget, after.redrives > u32::from(policy.redrive_budget));
    breaks(Invariant::RefusalIsHeld, refuses && !(is_held && same_counters));
    breaks(Invariant::RedriveFromQuarantine, redriven && was != StateName::Quarantined);
    breaks(Invariant::HeldIsFinal, was == StateName::Held && !is_held);
    breaks(Invariant::SuccessIsApproved, succeeds && !from.approved);
    breaks(Invariant::SuccessIsIntact, succeeds && !(from.id_intact && from.body == Payload::Original));
    breaks(Invariant::SuccessIsKnown, succeeds && !from.effect_known);
    // The clock starts at the message's creation, so `now` is its true age even if a redrive has reset `created_at`.
    breaks(Invariant::SuccessIsAlive, succeeds && from.now >= policy.ttl);
    breaks(Invariant::SuccessIsSupported, succeeds && !(from.supported && from.body != Payload::Foreign));
    bits
}
