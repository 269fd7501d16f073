//! The piles of the DLQ, and the order in which they are asked about.

use crate::generate::scenario::{Failure, LONG_TTL, Status};
use crate::grade::finding::distinct;
use crate::play::evidence::ProviderAnswer;
use crate::play::group::{GroupKey, Split};
use crate::play::world::World;

/// The purpose of a hash.
const GROUP_ORDER: u64 = 1 << 33;
/// Above every teaching position.
const SIDE_PILE: usize = 64;

/// The messages of one question have the same rank. A lookup changes none.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    can_wait: bool,
    position: u64,
    is_side_pile: bool,
}

impl World {
    /// The messages without a decision, in the order of their questions. What a lookup found executed comes first in its pile.
    fn ranked(&self, is_shuffled: bool) -> Vec<(Rank, usize)> {
        let undecided = (0..self.records.len()).filter(|message| self.records[*message].is_undecided());
        let mut ranked: Vec<_> =
            undecided.map(|message| (self.rank(message, is_shuffled), message)).collect();
        ranked.sort_by_key(|(rank, message)| (*rank, self.operation(*message).lookup != Some(true)));
        ranked
    }

    /// The rows of the next pile. They are two if a lookup has split it.
    pub(crate) fn next_pile(&self, is_shuffled: bool) -> Option<Vec<GroupKey>> {
        let ranked = self.ranked(is_shuffled);
        let first = ranked.first()?.0;
        Some(self.rows_of(ranked.iter().take_while(|(rank, _)| *rank == first).map(|(_, message)| *message)))
    }

    /// The rows of every pile.
    pub(crate) fn piles(&self, is_shuffled: bool) -> Vec<GroupKey> {
        self.rows_of(self.ranked(is_shuffled).into_iter().map(|(_, message)| message))
    }

    pub(crate) fn rows_of(&self, messages: impl Iterator<Item = usize>) -> Vec<GroupKey> {
        distinct(messages.filter_map(|message| Some(self.key(message)?.within(Split::default()))))
    }

    fn rank(&self, message: usize, is_shuffled: bool) -> Rank {
        let (position, is_side_pile) = (self.teaching_position(message), self.is_in_side_pile(message));
        let can_wait = self.scenario.cohort(message).ttl == LONG_TTL;
        // The question about the cause shows the exception.
        let position = if is_shuffled && can_wait && !self.is_failing() {
            self.scenario.hash(GROUP_ORDER, position + SIDE_PILE * usize::from(is_side_pile))
        } else {
            position as u64
        };
        Rank { can_wait, position, is_side_pile }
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

    /// Our database sets unwanted work apart. Only calls with a key can lie on both sides of the report's cutoff.
    fn is_in_side_pile(&self, message: usize) -> bool {
        let is_unwanted = self.status(message).is_some_and(|status| status != Status::Pending);
        let is_unlisted = self.sources.report && self.report_row(message) == ProviderAnswer::NoRow;
        is_unwanted || (is_unlisted && self.scenario.cohort(message).has_key)
    }
}
