//! Every cause of a failure, and the mistakes that a pass tolerated.

use crate::generate::scenario::ALERT;
use crate::grade::finding::{FindingKind, Mark, distinct};
use crate::grade::mistake::{Mistake, MistakeAt};
use crate::grade::second_chance::{Delay, SecondChance, TimeLimit};
use crate::play::remediation::Consumer;
use crate::play::run::Run;
use serde::Serialize;

/// Something that the learner did, or left too long.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum FailureCause {
    Delay(Delay),
    #[serde(untagged)]
    Mistake(Mistake),
}

/// The kinds of these marks, most serious first.
fn kinds_of(marks: &[Mark]) -> Vec<FindingKind> {
    let mut kinds = distinct(marks.iter().map(|mark| mark.kind));
    kinds.sort_unstable();
    kinds
}

/// Whether a mark only tells more about an action that is already named. A guess and its harm are one mistake, and so is all
/// that a redrive without gates does.
fn is_explained(mark: &Mark, named: &[MistakeAt]) -> bool {
    named.iter().any(|(step, mistake)| {
        let Mistake::Decision { found, .. } = mistake else { return false };
        let is_same_action = *step == mark.cause.step && mark.kind != FindingKind::MissedTtl;
        is_same_action && (mark.kind.is_unsupported() || found.skipped_gates)
    })
}

impl Run {
    /// The cause behind the debrief's headline comes first, and then the reason for where the replay starts.
    pub(crate) fn causes(&self, chance: &SecondChance) -> Vec<FailureCause> {
        let marks = self.world.counted_marks();
        let mut named: Vec<MistakeAt> = Vec::new();
        let worst = marks.iter().min_by_key(|mark| (mark.kind, mark.cause.step));
        named.extend(worst.map(|worst| self.mistake(*worst, &marks)));
        for mistake in chance.first_mistake_at().into_iter().chain(self.lasting_rollbacks()) {
            if !named.contains(&mistake) {
                named.push(mistake);
            }
        }
        let other_decisions_start = named.len();
        self.add_other_kinds(&marks, &mut named);

        let mut causes: Vec<FailureCause> =
            named.into_iter().map(|(_, mistake)| FailureCause::Mistake(mistake)).collect();
        let has_stop_delay = chance.delay.is_some_and(|delay| delay.limit == TimeLimit::Stop);
        if let Some(delay) = self.late_fix().filter(|_| !has_stop_delay) {
            causes.insert(other_decisions_start, FailureCause::Delay(delay));
        }
        if let Some(delay) = chance.delay {
            causes.insert(other_decisions_start.min(1), FailureCause::Delay(delay));
        }
        causes
    }

    /// Adds the first action of each kind that is not named yet.
    fn add_other_kinds(&self, marks: &[Mark], named: &mut Vec<MistakeAt>) {
        for kind in kinds_of(marks) {
            let is_named = named.iter().any(|(_, mistake)| mistake.kind() == Some(kind));
            // After a complaint the run cannot pass, and the page offers to close it.
            let was_offered = kind == FindingKind::Undecided && self.world.reported_harms().next().is_some();
            if is_named || was_offered {
                continue;
            }
            let unexplained = marks.iter().filter(|mark| mark.kind == kind && !is_explained(mark, named));
            if let Some(first) = unexplained.min_by_key(|mark| mark.cause.step) {
                named.push(self.mistake(*first, marks));
            }
        }
    }

    /// Set if the deploy's bug outlasted the time limit, or was left in an incident that was otherwise finished.
    fn late_fix(&self) -> Option<Delay> {
        let deadline = ALERT + self.world.scenario.rules().stop_within?;
        let mut is_late = self.world.consumer == Consumer::Broken && self.world.criteria().decided_all;
        let mut world = Run::new(self.variant()).world;
        for step in &self.steps {
            let was_broken = world.consumer == Consumer::Broken;
            // The run has accepted these steps before.
            let _ = world.act(step);
            is_late |= was_broken && world.now > deadline;
        }
        if is_late { self.delay(Some(TimeLimit::Stop), self.steps.len()) } else { None }
    }

    /// After a pass, the first action of each kind that would have counted if it had missed more work, and the first false claim.
    pub(crate) fn tolerated_mistakes(&self) -> Vec<Mistake> {
        if !self.is_passed() {
            return Vec::new();
        }
        let mut marks = self.world.final_marks();
        marks.retain(|mark| mark.kind.is_missed_work() && !mark.kind.is_failed_redrive());
        // A call above the rate limit is a mistake even if the provider executed it, so that no work was missed.
        marks.extend(self.world.marks.iter().filter(|mark| mark.kind.is_failed_redrive()));
        marks.extend(
            self.world
                .marks
                .iter()
                .filter(|mark| matches!(mark.kind, FindingKind::WrongClaim | FindingKind::WrongLabel)),
        );
        let mut named = Vec::new();
        self.add_other_kinds(&marks, &mut named);
        named.into_iter().map(|(_, mistake)| mistake).collect()
    }
}
