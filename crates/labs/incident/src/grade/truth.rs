//! What was hidden in an incident, and what is left of it in the DLQ.

use crate::generate::scenario::Status;
use crate::grade::finding::distinct;
use crate::play::action::{HoldCause, count};
use crate::play::world::{Place, World};
use serde::Serialize;

/// What was true of the operations of one type and error, before any redrive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Truth {
    /// The message type.
    pub message_type: &'static str,
    /// The error.
    pub error: &'static str,
    /// How many had taken effect.
    pub executed: u32,
    /// How many were cancelled, done by hand or already expired.
    pub unwanted: u32,
    /// How many still had to be done.
    pub outstanding: u32,
}

/// Messages of one type and error that stay in the DLQ for the same reason.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Remainder {
    /// The message type.
    pub message_type: &'static str,
    /// The last error.
    pub error: &'static str,
    /// Their redrive failed, so they are HELD.
    pub has_failed_again: bool,
    /// Why the learner holds them; none if they failed again or have no decision.
    pub hold_reason: Option<HoldCause>,
    /// How many messages.
    pub messages: u32,
    /// Their operations' IDs.
    pub operation_ids: Vec<String>,
}

/// One [`Truth`] per combination of message type and error that reached the DLQ.
pub(crate) fn truths(world: &World) -> Vec<Truth> {
    let all = (0..world.scenario.cohorts.len()).map(|cohort| truth(world, cohort));
    all.filter(|truth| truth.executed + truth.unwanted + truth.outstanding > 0).collect()
}

fn truth(world: &World, cohort: usize) -> Truth {
    let scenario = &world.scenario;
    let (facts, words) = (scenario.cohorts[cohort], scenario.vocabulary());
    let mut truth = Truth {
        message_type: words.kinds[facts.kind].name,
        error: words.errors[facts.error],
        executed: 0,
        unwanted: 0,
        outstanding: 0,
    };
    for operation in world.dead_lettered().filter(|operation| scenario.messages[*operation].cohort == cohort)
    {
        let hidden = scenario.messages[operation].hidden;
        if hidden.is_executed {
            truth.executed += 1;
        } else if hidden.status != Status::Pending
            || scenario.expires_at(operation) <= crate::generate::scenario::ALERT
        {
            truth.unwanted += 1;
        } else {
            truth.outstanding += 1;
        }
    }
    truth
}

pub(crate) fn remainders(world: &World) -> Vec<Remainder> {
    let scenario = &world.scenario;
    let is_left = |message: &usize| matches!(world.records[*message].place, Place::Quarantined | Place::Held);
    let left: Vec<usize> = (0..world.records.len()).filter(is_left).collect();
    let key = |message: &usize| {
        let record = &world.records[*message];
        let reason = record.hold.map(|(reason, _)| reason);
        (scenario.kind(*message).name, record.error, record.place == Place::Held, reason)
    };
    let remainder = |wanted: (_, usize, _, _)| {
        let (message_type, error, has_failed_again, hold_reason) = wanted;
        let members = || left.iter().filter(|message| key(message) == wanted);
        Remainder {
            message_type,
            error: scenario.vocabulary().errors[error],
            has_failed_again,
            hold_reason,
            messages: count(members().count()),
            operation_ids: distinct(members().map(|message| scenario.operation_id(*message))),
        }
    };
    distinct(left.iter().map(key)).into_iter().map(remainder).collect()
}
