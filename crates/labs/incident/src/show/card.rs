//! A group's card: what the sources that the learner has read say about it. It draws no conclusion.

use crate::generate::scenario::{Failure, Minute, clock};
use crate::generate::vocabulary::{FALLBACK_ACCOUNT, MAIN_ACCOUNT};
use crate::play::action::count;
use crate::play::evidence::ProviderAnswer;
use crate::play::group::GroupKey;
use crate::show::console::Console;
use crate::show::records::Attempt;
use serde::Serialize;

/// The lines of the log that a card quotes.
const EXCERPT_LINES: usize = 3;

/// What is known about one group.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GroupCard {
    /// The message type.
    pub message_type: &'static str,
    /// The group's size.
    pub messages: u32,
    /// The open message's latest attempt, once the learner has the logs.
    pub attempt: Option<CardAttempt>,
    /// The provider's report, once the learner has it.
    pub report: Option<CardReport>,
    /// What lookups have found, if there were any.
    pub lookup: Option<Findings>,
}

/// An attempt as its log shows it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CardAttempt {
    /// Where it failed.
    pub failure: Failure,
    /// Its error.
    pub error: &'static str,
    /// The last lines of its log, shortened.
    pub lines: Vec<String>,
    /// An agent run's planned writes; empty if the message is one call.
    pub writes: Vec<PlannedWrite>,
    /// The group's latest calls to the provider; none if it made none.
    pub calls: Option<Calls>,
}

/// One write in an agent's plan.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PlannedWrite {
    /// The tool.
    pub tool: &'static str,
    /// How far it got.
    pub state: WriteState,
}

/// How far a planned write got.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum WriteState {
    /// It is in the checkpoint.
    Saved,
    /// It was called, and timed out.
    Unanswered,
    /// The run failed before it.
    NotReached,
}

/// When and how a group called the provider.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Calls {
    /// The time of the first call.
    pub first: String,
    /// The time of the last.
    pub last: String,
    /// The minutes since the first.
    pub age: u32,
    /// The account, if the logs name one.
    pub account: Option<&'static str>,
    /// Whether they carried an idempotency key.
    pub has_key: bool,
}

/// What the provider's report covers, and its rows for a group.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CardReport {
    /// The last minute that it covers.
    pub cutoff: String,
    /// Otherwise it has rows only for executed calls.
    pub lists_failures: bool,
    /// The group's operations that have a row.
    pub rows: Findings,
}

/// How many of a group's operations a source has answered for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Findings {
    /// The provider executed these.
    pub executed: u32,
    /// It did not execute these.
    pub not_executed: u32,
}

impl Findings {
    fn add(&mut self, is_executed: bool) {
        if is_executed {
            self.executed += 1;
        } else {
            self.not_executed += 1;
        }
    }
}

impl Console<'_> {
    /// The card of these groups, with the log of the message at `position`; none if they have no message.
    pub fn card(self, groups: &[GroupKey], position: u32) -> Option<GroupCard> {
        let world = self.0;
        let messages = world.matching(groups);
        let open = *messages.get(position as usize).or(messages.last())?;
        let (mut rows, mut found) = (Findings::default(), Findings::default());
        for operation in world.one_per_operation(&messages) {
            let row = world.report_row(operation);
            if row != ProviderAnswer::NoRow {
                rows.add(row == ProviderAnswer::Executed);
            }
            if let Some(is_executed) = world.operation(operation).lookup {
                found.add(is_executed);
            }
        }
        let report = CardReport {
            cutoff: clock(world.scenario.report_cutoff),
            lists_failures: world.scenario.report_lists_failures,
            rows,
        };
        Some(GroupCard {
            message_type: world.scenario.kind(open).name,
            messages: count(messages.len()),
            attempt: if world.sources.logs { self.card_attempt(open, &messages) } else { None },
            report: world.sources.report.then_some(report),
            lookup: (found != Findings::default()).then_some(found),
        })
    }

    fn card_attempt(self, open: usize, messages: &[usize]) -> Option<CardAttempt> {
        let (world, scenario) = (self.0, &self.0.scenario);
        let attempt = world.attempts(open).pop()?;
        let lines = world.attempt_lines(open, &attempt);
        let excerpt = &lines[lines.len().saturating_sub(EXCERPT_LINES)..];
        let recorded = scenario.cohort(open).recorded_writes;
        let write = |(index, &tool): (usize, &&'static str)| {
            let state = if index < recorded {
                WriteState::Saved
            } else if index == recorded && attempt.failure == Failure::Timeout {
                WriteState::Unanswered
            } else {
                WriteState::NotReached
            };
            PlannedWrite { tool, state }
        };
        Some(CardAttempt {
            failure: attempt.failure,
            error: scenario.vocabulary().errors[attempt.error],
            lines: excerpt.iter().map(|(_, _, text)| shorten(text)).collect(),
            writes: scenario.kind(open).writes.iter().enumerate().map(write).collect(),
            calls: self.calls(open, messages),
        })
    }

    fn calls(self, open: usize, messages: &[usize]) -> Option<Calls> {
        let latest_call = |message: usize| -> Option<Attempt> {
            self.0.attempts(message).into_iter().rfind(|attempt| attempt.failure != Failure::BeforeCall)
        };
        let call = latest_call(open)?;
        let times: Vec<Minute> = messages.iter().filter_map(|it| latest_call(*it)).map(|it| it.at).collect();
        let (first, last) = (*times.iter().min()?, *times.iter().max()?);
        let account = if self.0.used_fallback(open, &call) { FALLBACK_ACCOUNT } else { MAIN_ACCOUNT };
        Some(Calls {
            first: clock(first),
            last: clock(last),
            age: self.0.now - first,
            account: self.brief().account.and(Some(account)),
            has_key: self.0.scenario.cohort(open).has_key,
        })
    }
}

/// A log entry without its stack trace, and without the fields that decide nothing.
fn shorten(entry: &str) -> String {
    let mut words = Vec::new();
    for word in entry.split('\n').next().unwrap_or_default().split(' ') {
        if !word.starts_with("reference=") && !word.starts_with("attempt=") {
            words.push(word.strip_prefix("provider/v1").unwrap_or(word));
        }
    }
    words.join(" ")
}
