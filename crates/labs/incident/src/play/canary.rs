//! Canaries: how one is drawn, and which failures of a redrive are not held against the learner.

use crate::generate::scenario::Message;
use crate::grade::finding::FindingKind;
use crate::play::redrive::Item;
use crate::play::world::{Place, World};

/// The largest first redrive of a cohort whose failures are not held against the learner.
const MAX_CANARY: usize = 20;
const ORDER_DRAWS: u64 = 1 << 32;

/// What a cohort's canaries have used up.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Canary {
    /// Per segment, whether a redrive has included it. A learner who groups by segment has a first canary in each.
    was_redriven: [bool; 3],
    /// In version 1, the failures that were not held against the learner: at most [`MAX_CANARY`].
    failures: usize,
}

impl World {
    /// Whether a redrive has included messages like this one.
    pub(crate) fn was_sampled(&self, message: usize) -> bool {
        self.canaries[self.scenario.messages[message].cohort].was_redriven.contains(&true)
    }

    /// A random order. Version 1 stratifies it: one message of each cohort and segment comes first.
    pub(crate) fn shuffle(&self, messages: &mut [usize]) {
        // The draw depends on the time, not on the step: a completion code omits statements that were overwritten.
        messages.sort_by_key(|message| self.scenario.hash(ORDER_DRAWS + u64::from(self.now), *message));
        if !self.scenario.is_version_1() {
            return;
        }
        let mut strata = Vec::new();
        for index in 0..messages.len() {
            let facts = &self.scenario.messages[messages[index]];
            if !strata.contains(&(facts.cohort, facts.segment)) {
                messages[strata.len()..=index].rotate_right(1);
                strata.push((facts.cohort, facts.segment));
            }
        }
    }

    /// Records a redrive of `messages`, drawn from `selected`. Returns for each whether a canary covers it: it is in a first
    /// canary or, in version 2, follows one.
    pub(crate) fn sample(&mut self, messages: &[usize], selected: &[usize]) -> Vec<bool> {
        let is_version_1 = self.scenario.is_version_1();
        let is_small: Vec<bool> =
            (0..self.canaries.len()).map(|cohort| self.has_canary_size(cohort, messages)).collect();
        let is_covered = |(position, &message): (usize, &usize)| {
            let Message { cohort, segment, .. } = self.scenario.messages[message];
            if is_version_1 {
                is_small[cohort] && !self.canaries[cohort].was_redriven[segment]
            } else {
                position < MAX_CANARY || self.was_sampled(message)
            }
        };
        let covered = messages.iter().enumerate().map(is_covered).collect();
        // A random draw can miss a whole group, through no fault of the learner's.
        for message in if is_version_1 { messages } else { selected } {
            let Message { cohort, segment, .. } = self.scenario.messages[*message];
            self.canaries[cohort].was_redriven[segment] = true;
        }
        covered
    }

    /// Whether these messages are few enough for a cohort's canary. Before any fix, most of a small cohort is not a canary.
    fn has_canary_size(&self, cohort: usize, messages: &[usize]) -> bool {
        let is_member = |message: &usize| self.scenario.messages[*message].cohort == cohort;
        let size = messages.iter().copied().filter(is_member).count();
        let is_waiting = |message: &usize| self.records[*message].place == Place::Quarantined;
        let members = || (0..self.records.len()).filter(is_waiting).filter(is_member).count();
        let tests_a_fix = !self.rolled_back.is_empty() || !self.fixes.is_empty();
        size <= MAX_CANARY && (tests_a_fix || 2 * size <= members())
    }

    /// Records a redriven message's failure, and returns whether it is excused. `total` is the size of its redrive.
    pub(crate) fn excuse(&mut self, item: &Item, kind: FindingKind, total: u32) -> bool {
        if self.scenario.is_version_1() {
            let canary = &mut self.canaries[self.scenario.messages[item.message].cohort];
            let is_excused =
                item.has_canary && kind != FindingKind::MissedTtl && canary.failures < MAX_CANARY;
            canary.failures += usize::from(is_excused);
            return is_excused;
        }
        let known = self.first_failures.iter().find(|first| first.0 == kind).map(|first| first.1);
        let first = known.unwrap_or_else(|| {
            let first = self.cause(item.cause.basis);
            self.first_failures.push((kind, first));
            first
        });
        // The next batch leaves in the minute in which the first failure shows, so Stop cannot hold it back.
        let was_unstoppable = item.cause.step < first.step && self.now <= first.at + 1;
        was_unstoppable
            && item.has_canary
            && match kind {
                FindingKind::PartialFix => true,
                // The new failures were on screen, so only a canary itself is excused.
                FindingKind::NotFixed => total <= self.scenario.rules().canary,
                _ => false,
            }
    }
}
