//! The selected messages: their evidence, and what the gates would do.

use crate::generate::scenario::clock;
use crate::play::action::count;
use crate::play::evidence::ProviderAnswer;
use crate::play::group::{GroupKey, Split};
use crate::play::redrive::passes;
use crate::play::world::Place;
use crate::show::console::Console;
use crate::show::log::LogLine;
use crate::show::records::{MessageView, Row};
use lifecycle::{Evidence, Fact, Gate, REDRIVE_GATES};
use serde::{Deserialize, Serialize};

/// The rows of a source that are shown at once.
const MAX_ROWS: usize = 5;

/// What the learner is looking at. It is not part of a run.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields, default)]
pub struct Query {
    /// The fields that the table is grouped by.
    pub split: Split,
    /// The selected groups. If none of them is in the table any more, the screen selects another.
    pub groups: Vec<GroupKey>,
    /// Which selected message is open, from 0.
    pub position: u32,
}

/// How many selected messages one gate refuses.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GateCount {
    /// The gate.
    pub gate: Gate,
    /// How many it refuses, whatever the other gates do.
    pub refused: u32,
}

/// The selected messages.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Selection {
    /// Their groups.
    pub groups: Vec<GroupKey>,
    /// How many there are.
    pub messages: u32,
    /// How many are in QUARANTINED. Actions and the fields about gates concern only these.
    pub quarantined: u32,
    /// Their distinct operation IDs.
    pub operations: u32,
    /// When the first was dead-lettered.
    pub first_failure: String,
    /// When the last was.
    pub last_failure: String,
    /// Which one is open, from 0.
    pub position: u32,
    /// The open message.
    pub message: MessageView,
    /// Its log, once the learner has the logs.
    pub log: Option<Vec<LogLine>>,
    /// Rows of our database from the open message on, once the learner has read it.
    pub database_rows: Option<Vec<Row>>,
    /// Rows of the report and of lookups, from the open message on.
    pub provider_rows: Vec<Row>,
    /// How many of the operations have such a row.
    pub with_provider_row: u32,
    /// The operations that a lookup would ask about.
    pub lookup_operations: u32,
    /// How long that would take.
    pub lookup_minutes: u32,
    /// Whether all are approved, which archiving needs.
    pub is_approved: bool,
    /// The eight gates, in order.
    pub gates: Vec<GateCount>,
    /// How many pass all eight.
    pub eligible: u32,
    /// A size for a canary, if more than that are eligible.
    pub canary: Option<u32>,
}

impl Console<'_> {
    /// The messages of these groups, with the one at `position` open; none if there is no such message.
    pub fn selection(self, groups: &[GroupKey], position: u32) -> Option<Selection> {
        self.select(groups, position, |_| {})
    }

    /// As [`Console::selection`], but the gates assume the statements and the approval that a redrive comes with.
    pub fn proposal(self, groups: &[GroupKey], position: u32) -> Option<Selection> {
        self.select(groups, position, |evidence| {
            [evidence.approved, evidence.remediation_fixed, evidence.effect_known] = [Fact::Known(true); 3];
        })
    }

    fn select(self, groups: &[GroupKey], position: u32, assume: fn(&mut Evidence)) -> Option<Selection> {
        let (world, scenario) = (self.0, &self.0.scenario);
        let messages = world.matching(groups);
        let position = (position as usize).min(messages.len().checked_sub(1)?);
        let open = messages[position];
        let mut quarantined = messages.clone();
        quarantined.retain(|message| world.records[*message].place == Place::Quarantined);
        let mut evidence = world.preview(&quarantined);
        evidence.iter_mut().for_each(assume);
        let refused = |gate: Gate| count(evidence.iter().filter(|evidence| !gate.passes(evidence)).count());
        let eligible = count(evidence.iter().filter(|evidence| passes(evidence)).count());
        let operations = world.one_per_operation(&messages);
        let lookup_operations = count(world.one_per_operation(&quarantined).len());
        let from_open = world.one_per_operation(&messages[position..]);
        let failed_at = |message: usize| scenario.messages[message].failed_at;
        let answer =
            |message: usize| world.provider_answer(message).filter(|answer| *answer != ProviderAnswer::NoRow);
        let provider_row = |&message: &usize| {
            Some(scenario.row(message, failed_at(message), scenario.provider_word(message, answer(message)?)))
        };
        let database_row = |&message: &usize| {
            let status = scenario.database_word(message, world.status(message)?).to_owned();
            Some(scenario.row(message, scenario.messages[message].created_at, status))
        };
        Some(Selection {
            groups: groups.to_vec(),
            messages: count(messages.len()),
            quarantined: count(quarantined.len()),
            operations: count(operations.len()),
            first_failure: clock(failed_at(messages[0])),
            last_failure: clock(failed_at(messages[messages.len() - 1])),
            position: count(position),
            message: world.message_view(open),
            log: world.sources.logs.then(|| world.log(open)),
            database_rows: from_open.iter().take(MAX_ROWS).map(database_row).collect(),
            provider_rows: from_open.iter().filter_map(provider_row).take(MAX_ROWS).collect(),
            with_provider_row: count(operations.iter().filter_map(|message| answer(*message)).count()),
            lookup_operations,
            lookup_minutes: scenario.lookup_minutes(lookup_operations),
            is_approved: !quarantined.is_empty()
                && quarantined.iter().all(|message| world.records[*message].is_approved),
            gates: REDRIVE_GATES.into_iter().map(|gate| GateCount { gate, refused: refused(gate) }).collect(),
            eligible,
            canary: Some(scenario.rules().canary).filter(|canary| eligible > *canary),
        })
    }
}
