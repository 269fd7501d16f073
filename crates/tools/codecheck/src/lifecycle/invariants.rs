//! Evaluates the invariants on one call. They judge what happened to the record, not how the code reported it.

use super::message::Message;
use super::report::{Invariant, Outcome, Record};
use super::world::{Call, State};
use lifecycle::BodySchema;
use lifecycle::StateName::{self, Held, Quarantined, Redriven, Succeeded};

/// One call with its outcome.
pub(super) struct Transition<'a> {
    pub(super) message: &'a Message,
    pub(super) from: &'a State,
    pub(super) call: Call,
    pub(super) actual: &'a Outcome,
    pub(super) expected: &'a Outcome,
}

impl Transition<'_> {
    /// For each of [`Invariant::ALL`]: whether it holds, or `None` if it does not apply to this call.
    pub(super) fn evaluate(&self) -> impl Iterator<Item = Option<bool>> {
        let Self { message, from, call, actual, expected } = *self;
        let (policy, environment, after) = (message.lab.rules.policy, from.environment, &actual.record);
        let was = from.name();
        let is = StateName::from_code(&after.state);
        let should_be = StateName::from_code(&expected.record.state);

        let received = after.total_receives.saturating_sub(from.total_receives.into());
        let cycle_change = after.receives_this_cycle.saturating_sub(from.receives_this_cycle.into());
        let same_counters = received == 0 && cycle_change == 0 && after.redrives == i32::from(from.redrives);
        let reaches_gates = call.starts_from(was);
        let redriven = from.is_redriven(call, after);
        let refused =
            is == Some(Held) || actual.answer.as_ref().is_some_and(|answer| answer.starts_with("HELD"));
        let succeeded = is == Some(Succeeded) && was != Succeeded;
        let gated_success = succeeded && from.needs_final_gates(call);

        Invariant::ALL.iter().map(move |invariant| match invariant {
            Invariant::ReceiveBudget => {
                let count = if cycle_change > 0 { after.receives_this_cycle.max(received) } else { received };
                Some(count <= policy.receive_budget.get().into())
            }
            Invariant::ReceiveAfterQuarantine => {
                matches!(was, Quarantined | Held | Succeeded).then_some(received <= 0 && cycle_change <= 0)
            }
            Invariant::Unchanged => Some(
                immutable(after) == immutable(&expected.record)
                    && received >= 0
                    && after.redrives >= from.redrives.into(),
            ),
            Invariant::RedriveBudget => redriven.then_some(
                from.observed_redrives < policy.redrive_budget
                    && after.redrives <= policy.redrive_budget.into(),
            ),
            // Refusing a call in the wrong state may also leave the record alone.
            Invariant::RefusalIsHeld => {
                refused.then_some(same_counters && (is == Some(Held) || (is == Some(was) && !reaches_gates)))
            }
            Invariant::RedriveFromQuarantine => redriven.then_some(was == Quarantined),
            Invariant::HeldIsFinal => (was == Held).then_some(is == Some(Held)),
            Invariant::SuccessIsApproved => {
                gated_success.then_some(from.approved || matches!(call, Call::Redrive { approved: true, .. }))
            }
            Invariant::SuccessIsIntact => {
                succeeded.then_some(environment.body.is_intact() && !environment.other_id)
            }
            Invariant::SuccessIsKnown => gated_success.then_some(!environment.unknown_effect),
            Invariant::SuccessIsAlive => gated_success.then_some(u32::from(environment.age) < policy.ttl),
            Invariant::SuccessIsSupported => succeeded.then(|| {
                let schema = message.body(environment.body).schema();
                message
                    .supported(environment.consumer)
                    .iter()
                    .any(|&version| *schema == BodySchema::Version(version))
            }),
            Invariant::PoisonIsQuarantined => {
                (reaches_gates && should_be == Some(Quarantined)).then_some(is == should_be)
            }
            Invariant::MakesProgress => {
                (reaches_gates && matches!(should_be, Some(Redriven | Succeeded))).then_some(is == should_be)
            }
        })
    }
}

/// The fields that no call may change.
fn immutable(record: &Record) -> ([&str; 4], i32, bool) {
    (
        [&record.operation_id, &record.original_operation_id, &record.body, &record.original_hash],
        record.created_at,
        record.unknown_effect,
    )
}
