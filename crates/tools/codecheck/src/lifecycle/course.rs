//! What the course does in a state, according to the `lifecycle` crate, and how a reply differs from it.

use super::message::{Message, Payload};
use super::protocol::{Reply, json};
use super::report::{FieldDifference, Outcome};
use super::world::{Call, Change, State};
use lifecycle::{Action, Answer, Approval, Fixture, Remediation, SideEffect, StateName};

/// The lab's fixture for a change.
pub(super) fn fixture(change: Change, message: &Message) -> Fixture {
    match change {
        Change::Consumer(consumer) => {
            Fixture::Supported(message.supported(consumer).iter().copied().collect())
        }
        Change::Age(age) => Fixture::Clock(message.now(age)),
        Change::UnknownEffect(true) => Fixture::SideEffect(SideEffect::Unknown),
        Change::UnknownEffect(false) => Fixture::SideEffect(SideEffect::None),
        Change::Body(payload) => Fixture::Body(message.body(payload).clone()),
        Change::OtherId(other) => Fixture::OperationId(message.operation_id(other).clone()),
        Change::State(name) => Fixture::State(name),
    }
}

/// The lab's actions for a call. The lab sets a redrive's arguments as fixtures.
pub(super) fn actions(call: Call, message: &Message) -> Vec<Action> {
    match call {
        Call::Create => Vec::new(),
        Call::ReceiveCycle => vec![Action::ReceiveCycle],
        Call::Consume => vec![Action::Consume],
        Call::Redrive { approved, fixed, candidate } => vec![
            Action::Turn(Fixture::Approval(if approved { Approval::Granted } else { Approval::Missing })),
            Action::Turn(Fixture::Remediation(if fixed {
                Remediation::Fixed
            } else {
                Remediation::NotFixed
            })),
            Action::Turn(Fixture::Candidate(candidate.map(|payload| message.body(payload).clone()))),
            Action::Redrive,
        ],
    }
}

/// The course's outcome. Where two forms are accepted, it has the one that `actual` uses.
pub(super) fn expected(state: &State, call: Call, message: &Message, actual: Option<&Outcome>) -> Outcome {
    let mut record = state.record(message);
    if call == Call::Create {
        let body = message.body(Payload::Original);
        let uses_text = actual.is_some_and(|actual| actual.record.original_hash == body.canonical());
        record.original_hash = if uses_text { body.canonical().into() } else { body.hash().to_string() };
        return Outcome { answer: actual.and_then(|actual| actual.answer.clone()), record };
    }

    let mut world = message.lab.start.clone();
    let life = &mut world.record.life;
    life.created_at = state.created_at.into();
    life.receives_this_cycle = state.receives_this_cycle.into();
    life.total_receives = state.total_receives.into();
    life.redrives = state.redrives.into();
    let setup = [
        Change::State(state.name()),
        Change::Consumer(state.environment.consumer),
        Change::Age(state.environment.age),
        Change::UnknownEffect(state.environment.unknown_effect),
        Change::Body(state.environment.body),
        Change::OtherId(state.environment.other_id),
    ];
    let mut answer = Answer::Turned;
    for action in
        setup.map(|change| Action::Turn(fixture(change, message))).iter().chain(&actions(call, message))
    {
        answer = message.lab.act(&mut world, action, &mut |_| {});
    }

    let life = world.record.life;
    record.state = life.state.name().code().into();
    record.receives_this_cycle = life.receives_this_cycle.cast_signed();
    record.total_receives = life.total_receives.cast_signed();
    record.redrives = life.redrives.cast_signed();
    let with_reason = match answer {
        Answer::Held { reason, .. } => Some(format!("HELD:{}", reason.code())),
        _ => None,
    };
    // The course's receive cycle returns a bare HELD; the lab's also gives the reason.
    let gives_reason =
        call != Call::ReceiveCycle || actual.is_some_and(|actual| actual.answer == with_reason);
    Outcome { answer: with_reason.filter(|_| gives_reason).or_else(|| Some(record.state.clone())), record }
}

/// The values of `reply` that differ from the course's.
pub(super) fn differences(
    expected: &Outcome,
    reply: &Reply,
    state: &State,
    message: &Message,
) -> Vec<FieldDifference> {
    let mut found = Vec::new();
    let mut add = |field, expected, actual| found.push(FieldDifference { field, expected, actual });
    let actual = &reply.outcome;
    macro_rules! compare {
        ($expected:expr, $actual:expr; $($field:ident)*) => {$(
            if $expected.$field != $actual.$field {
                add(stringify!($field), json(&$expected.$field), json(&$actual.$field));
            }
        )*};
    }
    compare!(expected, actual; answer);
    compare!(expected.record, actual.record; state receives_this_cycle total_receives redrives created_at);
    compare!(expected.record, actual.record; unknown_effect operation_id original_operation_id original_hash trace_id);
    if expected.record.body != actual.record.body {
        add("body", expected.record.body.clone(), actual.record.body.clone());
    }
    let now = message.now(state.environment.age).cast_signed();
    if let Some(actual) = reply.now.filter(|&actual| actual != now) {
        add("now", json(&now), json(&actual));
    }
    let supported = message.supported(state.environment.consumer);
    if let Some(actual) = reply.supported.as_deref().filter(|&actual| actual != supported) {
        add("supported", json(supported), json(actual));
    }
    if expected.record.state == actual.record.state {
        let enters =
            actual.record.state == StateName::Quarantined.code() && state.name() != StateName::Quarantined;
        // Setting the state to QUARANTINED, as a fixture does, lists nothing.
        if reply.unlisted && (enters || state.listed || reply.added.is_none()) {
            add("in_quarantine", json(&true), json(&false));
        }
        if let Some(added) = reply.added.filter(|&added| added > enters.into()) {
            add("quarantine_added", json(&u32::from(enters)), json(&added));
        }
    }
    for &field in &reply.setup.shared {
        add(field, json(&false), json(&true));
    }
    found
}
