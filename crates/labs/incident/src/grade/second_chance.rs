//! Where the replay of a failed run starts, so that it can still be passed.

use crate::grade::finding::FindingKind;
use crate::grade::mistake::{Mistake, MistakeAt};
use crate::play::run::Run;
use crate::play::step::Step;
use crate::play::world::World;
use serde::Serialize;

/// The replay that a failed run's debrief offers first.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct SecondChance {
    /// A practice run that stops before the first mistake if it can be passed from there, and otherwise at the alert.
    link: Option<String>,
    /// The earliest action that counted against the pass; none if the learner only let time run out.
    first_mistake: Option<Mistake>,
    /// The index of its step.
    #[serde(skip)]
    first_step: usize,
    /// Set if the replay starts at the alert because of a time limit.
    pub(crate) delay: Option<Delay>,
}

impl SecondChance {
    pub(crate) fn first_mistake_at(&self) -> Option<MistakeAt> {
        Some((self.first_step, self.first_mistake.clone()?))
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Delay {
    pub(crate) limit: TimeLimit,
    /// The minutes in which the learner only waited, up to the first mistake, the end, or the fix that came too late.
    minutes_waited: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub(crate) enum TimeLimit {
    /// For stopping the new failures.
    Stop,
    Ttl,
}

/// Whether a step only prepares a redrive or an archive. The learner takes it together with that decision.
fn is_preparation(step: &Step) -> bool {
    matches!(
        step,
        Step::StateSafeToRepeat { .. }
            | Step::SetResume { .. }
            | Step::RequestApproval { .. }
            | Step::StateEffect { .. }
            | Step::StateRemediation { .. }
    )
}

impl World {
    /// The time limit that made this closed incident fail, if one did.
    fn missed_limit(&self) -> Option<TimeLimit> {
        if self.stopped_in_time() == Some(false) {
            return Some(TimeLimit::Stop);
        }
        let has_missed_ttl = self.final_marks().iter().any(|mark| mark.kind == FindingKind::MissedTtl);
        (has_missed_ttl && !self.criteria().recovered_enough).then_some(TimeLimit::Ttl)
    }
}

impl Run {
    /// None unless the incident is closed and has failed.
    pub(crate) fn second_chance(&self) -> Option<SecondChance> {
        if !self.world.is_closed || self.is_passed() {
            return None;
        }
        let mistakes = self.first_wrong_decision().into_iter().chain(self.lasting_rollbacks());
        let Some((step, mistake)) = mistakes.min_by_key(|(step, _)| *step) else {
            let delay = self.delay(self.world.missed_limit(), self.steps.len());
            return Some(SecondChance {
                link: self.practice_link(0),
                first_mistake: None,
                first_step: 0,
                delay,
            });
        };
        Some(self.replay_before(step, mistake))
    }

    fn replay_before(&self, mut step: usize, mut mistake: Mistake) -> SecondChance {
        loop {
            let preparations = self.steps[..step].iter().rev().take_while(|earlier| is_preparation(earlier));
            let start = step - preparations.count();
            let rescue = self.prefix(start).finish_as_reference();
            if rescue.is_passed() {
                return SecondChance {
                    link: self.practice_link(start),
                    first_mistake: Some(mistake),
                    first_step: step,
                    delay: None,
                };
            }
            let delay = self.delay(rescue.world.missed_limit(), start);
            // A needless hold leaves no finding once another decision replaces it, but the replay would bring it back.
            match rescue.first_wrong_decision() {
                Some((earlier, hold)) if delay.is_none() && earlier < start => {
                    (step, mistake) = (earlier, hold);
                }
                _ => {
                    return SecondChance {
                        link: self.practice_link(0),
                        first_mistake: Some(mistake),
                        first_step: step,
                        delay,
                    };
                }
            }
        }
    }

    /// This run after its first `steps` steps.
    pub(crate) fn prefix(&self, steps: usize) -> Run {
        let mut run = Run::new(self.variant());
        for step in &self.steps[..steps] {
            // The run has accepted these steps before.
            let _ = run.step(step.clone());
        }
        run
    }

    pub(crate) fn delay(&self, limit: Option<TimeLimit>, steps: usize) -> Option<Delay> {
        let limit = limit?;
        let mut run = Run::new(self.variant());
        for step in &self.steps[..steps] {
            if limit == TimeLimit::Stop && !run.world.is_failing() {
                break;
            }
            // The run has accepted these steps before.
            let _ = run.step(step.clone());
        }
        Some(Delay { limit, minutes_waited: run.idle_minutes() })
    }
}
