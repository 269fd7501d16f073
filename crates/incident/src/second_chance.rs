//! Where the replay of a failed run starts, so that it can still be passed.

use crate::action::{Action, Step};
use crate::finding::{FindingCase, FindingKind, Mark};
use crate::outcome::Criteria;
use crate::run::Run;
use crate::scenario::{ALERT, clock};
use crate::world::World;
use serde::Serialize;

/// The replay that a failed run's debrief offers first. Only `link` is the same in every release.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct SecondChance {
    /// A practice run that stops before the first mistake if it can be passed from there, and otherwise at the alert.
    link: Option<String>,
    /// The earliest action that counted against the pass; none if the learner only let time run out.
    first_mistake: Option<FirstMistake>,
    /// Set if the replay starts at the alert because of a time limit.
    delay: Option<Delay>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum FirstMistake {
    /// A redrive, an archive, a hold, or closing the incident.
    Decision { kind: FindingKind, found: FindingCase },
    /// A rollback that still broke new messages when they had to be stopped.
    WrongRollback { time: String, service: &'static str },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Delay {
    limit: TimeLimit,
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

/// Whether a mark of this kind is about an action that made the run fail. A TTL runs out without one.
fn counts_against_pass(kind: FindingKind, criteria: Criteria) -> bool {
    use FindingKind::{HeldRecoverable, NotFixed, PartialFix, RateLimit, Undecided};
    match kind {
        NotFixed | PartialFix | RateLimit | HeldRecoverable => !criteria.recovered_enough,
        _ => kind.is_harm() || kind.is_unsupported() || kind == Undecided,
    }
}

/// Whether a step only prepares a redrive or an archive. The learner takes it together with that decision.
fn is_preparation(step: &Step) -> bool {
    matches!(
        step,
        Step::StateSafeToRepeat(_)
            | Step::SetResume(..)
            | Step::Basic(
                Action::RequestApproval { .. } | Action::StateEffect { .. } | Action::StateRemediation { .. }
            )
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
        let mistakes = self.first_wrong_decision().into_iter().chain(self.first_lasting_rollback());
        let Some((step, mistake)) = mistakes.min_by_key(|(step, _)| *step) else {
            let delay = self.delay(self.world.missed_limit(), self.steps.len());
            return Some(SecondChance { link: self.practice_link(0), first_mistake: None, delay });
        };
        Some(self.replay_before(step, mistake))
    }

    fn replay_before(&self, mut step: usize, mut mistake: FirstMistake) -> SecondChance {
        loop {
            let preparations = self.steps[..step].iter().rev().take_while(|earlier| is_preparation(earlier));
            let start = step - preparations.count();
            let rescue = self.prefix(start).finish_as_reference();
            if rescue.is_passed() {
                return SecondChance {
                    link: self.practice_link(start),
                    first_mistake: Some(mistake),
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
                    return SecondChance { link: self.practice_link(0), first_mistake: Some(mistake), delay };
                }
            }
        }
    }

    /// This run after its first `steps` steps.
    fn prefix(&self, steps: usize) -> Run {
        let mut run = Run::new(self.variant());
        for step in &self.steps[..steps] {
            // The run has accepted these steps before.
            let _ = run.step(step.clone());
        }
        run
    }

    fn delay(&self, limit: Option<TimeLimit>, steps: usize) -> Option<Delay> {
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

    /// With the index of its step. If one step did several things wrong, this is the most serious.
    fn first_wrong_decision(&self) -> Option<(usize, FirstMistake)> {
        let criteria = self.world.criteria();
        let mut marks = self.world.final_marks();
        marks.retain(|mark| counts_against_pass(mark.kind, criteria));
        let first = *marks.iter().min_by_key(|mark| (mark.cause.step, mark.kind))?;
        let is_alike = |mark: &&Mark| (mark.cause.step, mark.kind) == (first.cause.step, first.kind);
        let alike: Vec<&Mark> = marks.iter().filter(is_alike).collect();
        let past = self.prefix(first.cause.step).world;
        let found = self.case(&alike, past.advice(first.operation), &past);
        Some((first.cause.step, FirstMistake::Decision { kind: first.kind, found }))
    }

    /// The first wrong rollback that was not undone in time, with the index of its step.
    fn first_lasting_rollback(&self) -> Option<(usize, FirstMistake)> {
        let scenario = &self.world.scenario;
        if self.world.stopped_in_time() != Some(false) {
            return None;
        }
        let deadline = scenario.rules().stop_within.map_or(u32::MAX, |minutes| ALERT + minutes);
        // The index, the deploy and the start of each wrong rollback that has not been undone in time.
        let mut lasting = Vec::new();
        let mut world = Run::new(self.variant()).world;
        for (index, step) in self.steps.iter().enumerate() {
            let began_at = world.now;
            // The run has accepted these steps before.
            let _ = world.act(step);
            match *step {
                Step::Basic(Action::RollBack { deploy }) if !scenario.releases[deploy as usize].is_cause => {
                    lasting.push((index, deploy, began_at));
                }
                Step::UndoRollback(undone) if world.now <= deadline => {
                    lasting.retain(|(_, deploy, _)| *deploy != undone);
                }
                _ => {}
            }
        }
        let &(index, deploy, began_at) = lasting.first()?;
        let service = scenario.vocabulary().services[scenario.releases[deploy as usize].service];
        Some((index, FirstMistake::WrongRollback { time: clock(began_at), service }))
    }
}
