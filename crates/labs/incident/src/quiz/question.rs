//! A question as the page draws it.

use crate::play::action::{DURATIONS, count};
use crate::play::group::{GroupKey, Split};
use crate::play::run::Run;
use crate::quiz::answer::QuizAnswer;
use crate::quiz::choice::{Choice, Subject};
use crate::show::card::GroupCard;
use crate::show::console::Group;
use serde::Serialize;

/// One question.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct QuizQuestion {
    /// What it is about.
    pub subject: Subject,
    /// The rows of the table that it is about.
    pub groups: Vec<Group>,
    /// Every row without a decision, in the order in which they will be asked about.
    pub piles: Vec<GroupKey>,
    /// What is known about `groups`, or about the messages that a second bug has failed.
    pub card: GroupCard,
    /// One of those messages.
    pub failed_message: Option<FailedMessage>,
    /// The answers that can be given.
    pub answers: Vec<QuizAnswer>,
    /// How many of its messages repeat another's operation ID.
    pub copies: u32,
    /// How many messages a canary has.
    pub canary: u32,
    /// How long a lookup of the group would take.
    pub lookup_minutes: u32,
    /// After another wrong rollback, a fix would be too late to stop the new failures in time.
    pub is_last_chance: bool,
}

/// A message that failed again in its redrive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FailedMessage {
    /// Its operation ID.
    pub operation_id: String,
    /// The currency in its body.
    pub segment: &'static str,
}

impl Run {
    pub(crate) fn question(&self, choice: &Choice, is_shuffled: bool) -> Option<QuizQuestion> {
        let (world, console) = (&self.world, self.console());
        let failed = match choice.subject {
            Subject::SecondFailure => world.records.iter().position(|record| record.failure.is_some()),
            _ => None,
        };
        let on_card =
            if failed.is_some() { world.rows_of(failed.into_iter()) } else { choice.groups.clone() };
        let mut groups = console.groups(Split::default());
        groups.retain(|group| choice.groups.contains(&group.key));
        let messages = world.quarantined(&choice.groups);
        let operations = world.one_per_operation(&messages);
        let rules = world.scenario.rules();
        let latest_fix = console.elapsed() + 2 * DURATIONS.rollback + DURATIONS.fix;
        Some(QuizQuestion {
            subject: choice.subject,
            groups,
            piles: world.piles(is_shuffled),
            card: console.card(&on_card, 0)?,
            failed_message: failed.map(|message| FailedMessage {
                operation_id: world.scenario.operation_id(message),
                segment: world.scenario.vocabulary().segments[world.scenario.messages[message].segment],
            }),
            answers: choice.answers.clone(),
            copies: count(messages.len() - operations.len()),
            canary: rules.canary,
            lookup_minutes: world.scenario.lookup_minutes(count(operations.len())),
            is_last_chance: choice.answers.contains(&QuizAnswer::DeployFix)
                && choice.answers.len() > 1
                && rules.stop_within.is_some_and(|limit| latest_fix > limit),
        })
    }
}
