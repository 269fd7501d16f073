//! Which question is next, and its answers.

use crate::generate::scenario::Failure;
use crate::grade::finding::distinct;
use crate::play::evidence::ProviderAnswer;
use crate::play::group::{GroupKey, Split};
use crate::play::run::Run;
use crate::play::step::Step;
use crate::play::world::World;
use crate::quiz::answer::QuizAnswer;
use crate::show::card::GroupCard;
use serde::Serialize;

/// The purpose of a hash.
const GROUP_ORDER: u64 = 1 << 33;

/// What a question is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// Nothing has been read yet.
    Start,
    /// Which deploy to roll back.
    Cause,
    /// What to do with a group.
    Group,
    /// Which part of a group to redrive, after a lookup has split it.
    Part,
}

/// One question.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct QuizQuestion {
    /// What it is about.
    pub subject: Subject,
    /// The rows of the table that it is about.
    pub groups: Vec<GroupKey>,
    /// Every row, in the order in which they will be asked about.
    pub piles: Vec<GroupKey>,
    /// What is known about `groups`.
    pub card: GroupCard,
    /// The answers that can be given.
    pub answers: Vec<QuizAnswer>,
    /// How long a lookup of the group would take.
    pub lookup_minutes: u32,
}

impl Run {
    /// None once the incident is closed.
    pub(crate) fn question(&self, is_shuffled: bool) -> Option<QuizQuestion> {
        let world = &self.world;
        if world.is_closed {
            return None;
        }
        // The question about the cause shows the exception.
        let ranked = world.ranked(is_shuffled && !world.is_failing());
        let first = ranked.first()?.0;
        let waiting: Vec<usize> = ranked.iter().map(|(_, message)| *message).collect();
        let messages = &waiting[..ranked.partition_point(|(rank, _)| *rank == first)];
        let (groups, piles) = (world.rows_of(messages), world.rows_of(&waiting));
        let (subject, answers) = if self.steps.is_empty() {
            (Subject::Start, vec![QuizAnswer::Start])
        } else if world.is_failing() {
            (Subject::Cause, self.untried_rollbacks())
        } else if groups.len() > 1 {
            (Subject::Part, [true, false].map(|is_executed| QuizAnswer::RedrivePart { is_executed }).into())
        } else if world.are_looked_up(messages) {
            (Subject::Group, vec![QuizAnswer::Redrive, QuizAnswer::Archive])
        } else {
            (Subject::Group, vec![QuizAnswer::Redrive, QuizAnswer::Archive, QuizAnswer::LookUp])
        };
        let card = self.console().card(&groups, 0)?;
        let lookup_minutes = world.scenario.lookup_minutes(card.messages);
        Some(QuizQuestion { subject, groups, piles, card, answers, lookup_minutes })
    }

    fn untried_rollbacks(&self) -> Vec<QuizAnswer> {
        let deploys = (0..).take(self.world.scenario.releases.len());
        let untried = deploys.filter(|&deploy| !self.steps.contains(&Step::RollBack { deploy }));
        untried.map(|deploy| QuizAnswer::RollBack { deploy }).collect()
    }
}

impl World {
    /// The DLQ's messages with the rank of their group, lowest first. A lookup changes no rank, and puts the executed part first.
    fn ranked(&self, is_shuffled: bool) -> Vec<(u64, usize)> {
        let mut ranked = Vec::new();
        for message in self.quarantined(&[GroupKey::ALL]) {
            let position = self.teaching_position(message);
            let rank = if is_shuffled { self.scenario.hash(GROUP_ORDER, position) } else { position as u64 };
            ranked.push((rank, message));
        }
        ranked.sort_by_key(|(rank, message)| (*rank, self.operation(*message).lookup != Some(true)));
        ranked
    }

    fn rows_of(&self, messages: &[usize]) -> Vec<GroupKey> {
        distinct(messages.iter().filter_map(|message| Some(self.key(*message)?.within(Split::default()))))
    }

    /// Exceptions come before timeouts, and the calls that the report lists as done come first among those.
    fn teaching_position(&self, message: usize) -> usize {
        let cohort = self.scenario.messages[message].cohort;
        if self.scenario.cohort(message).failure != Failure::Timeout {
            return cohort;
        }
        let is_listed_as_done = self.sources.report && self.report_row(message) == ProviderAnswer::Executed;
        self.scenario.cohorts.len() + 2 * cohort + usize::from(!is_listed_as_done)
    }
}
