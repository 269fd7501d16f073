//! The learner's actions that can count against a pass, each with everything that it did.

use crate::generate::scenario::{ALERT, clock};
use crate::grade::finding::{FindingCase, FindingKind, Mark, REPEATING_FAILURES, distinct};
use crate::grade::outcome::Criteria;
use crate::play::action::count;
use crate::play::redrive::CONSOLE_RATE;
use crate::play::run::Run;
use crate::play::step::Step;
use crate::play::world::World;
use serde::Serialize;

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum Mistake {
    /// A redrive, an archive, a hold, closing the incident, or letting a TTL run out.
    Decision {
        kind: FindingKind,
        /// Every operation that the action affected in this way. The evidence and the advice are those of the first.
        found: FindingCase,
        /// Set if the action was a redrive.
        redrive: Option<SentRedrive>,
        /// How many the whole run had like this: messages if they failed in a redrive, and otherwise operations.
        in_whole_run: u32,
    },
    /// A rollback that still broke new messages when they had to be stopped.
    WrongRollback { time: String, service: &'static str },
}

/// What a redrive sent.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct SentRedrive {
    messages: u32,
    /// Messages per minute.
    rate: u32,
    /// How many of them failed for the reason that the mistake names, whether or not that counted against the learner.
    failed: u32,
    failed_types: Vec<&'static str>,
    /// It was larger than a canary, and was the first redrive of the messages that went wrong.
    skipped_canary: bool,
}

/// A mistake, and the index of the step that made it.
pub(crate) type MistakeAt = (usize, Mistake);

impl Mistake {
    pub(crate) fn kind(&self) -> Option<FindingKind> {
        match self {
            Mistake::Decision { kind, .. } => Some(*kind),
            Mistake::WrongRollback { .. } => None,
        }
    }
}

impl FindingKind {
    /// Whether a redriven message failed with an error.
    pub(crate) fn is_failed_redrive(self) -> bool {
        REPEATING_FAILURES.contains(&self)
    }

    /// Whether it fails a run only if too little was recovered.
    pub(crate) fn is_missed_work(self) -> bool {
        self.is_failed_redrive() || matches!(self, Self::MissedTtl | Self::HeldRecoverable)
    }

    fn counts_against_pass(self, criteria: Criteria) -> bool {
        if self.is_missed_work() { !criteria.recovered_enough } else { !self.is_remark() }
    }
}

impl World {
    /// The marks of a closed incident that made it fail.
    pub(crate) fn counted_marks(&self) -> Vec<Mark> {
        let criteria = self.criteria();
        let mut marks = self.final_marks();
        marks.retain(|mark| mark.kind.counts_against_pass(criteria));
        marks
    }

    /// Those of these messages that failed in their redrive for this reason.
    fn failed_among(&self, messages: impl Iterator<Item = usize>, kind: FindingKind) -> Vec<usize> {
        messages.filter(|message| self.records[*message].failure == Some(kind)).collect()
    }
}

impl Run {
    /// The action behind `first`, which is one of `marks`. A TTL runs out without an action, so all of those are one mistake.
    pub(crate) fn mistake(&self, first: Mark, marks: &[Mark]) -> MistakeAt {
        let (kind, step) = (first.kind, first.cause.step);
        let is_expiry = kind == FindingKind::MissedTtl;
        let same_kind = || marks.iter().filter(|mark| mark.kind == kind);
        let alike: Vec<&Mark> = same_kind().filter(|mark| is_expiry || mark.cause.step == step).collect();
        let past = self.prefix(if is_expiry { 0 } else { step }).world;
        let found = self.case(&alike, past.advice(first.operation), &past);
        let is_from_action = !is_expiry && kind != FindingKind::Undecided;
        let redrive = if is_from_action { self.sent_redrive(first, &past) } else { None };
        let in_whole_run = if kind.is_failed_redrive() {
            count(self.world.failed_among(0..self.world.records.len(), kind).len())
        } else {
            count(distinct(same_kind().map(|mark| mark.operation)).len())
        };
        (step, Mistake::Decision { kind, found, redrive, in_whole_run })
    }

    /// None unless the mark's action was a redrive. `past` is the state before it.
    fn sent_redrive(&self, mark: Mark, past: &World) -> Option<SentRedrive> {
        let world = &self.world;
        let rate = match self.steps.get(mark.cause.step)? {
            Step::Redrive { rate, .. } => *rate,
            Step::RedriveAll => CONSOLE_RATE,
            _ => return None,
        };
        let sent = world.sent_by(mark.cause.step);
        let failed = world.failed_among(sent.iter().copied(), mark.kind);
        let is_larger_than_canary = count(sent.len()) > world.scenario.rules().canary;
        Some(SentRedrive {
            messages: count(sent.len()),
            rate,
            failed: count(failed.len()),
            failed_types: world.scenario.types(&failed),
            skipped_canary: is_larger_than_canary && !past.was_sampled(mark.operation),
        })
    }

    /// If one step did several things wrong, this is the most serious. A TTL runs out without a decision.
    pub(crate) fn first_wrong_decision(&self) -> Option<MistakeAt> {
        let mut marks = self.world.counted_marks();
        marks.retain(|mark| mark.kind != FindingKind::MissedTtl);
        let first = *marks.iter().min_by_key(|mark| (mark.cause.step, mark.kind))?;
        Some(self.mistake(first, &marks))
    }

    /// The wrong rollbacks that were not undone in time, oldest first.
    pub(crate) fn lasting_rollbacks(&self) -> Vec<MistakeAt> {
        let scenario = &self.world.scenario;
        if self.world.stopped_in_time() != Some(false) {
            return Vec::new();
        }
        let deadline = scenario.rules().stop_within.map_or(u32::MAX, |minutes| ALERT + minutes);
        // The index, the deploy and the start of each.
        let mut lasting = Vec::new();
        let mut world = Run::new(self.variant()).world;
        for (index, step) in self.steps.iter().enumerate() {
            let began_at = world.now;
            // The run has accepted these steps before.
            let _ = world.act(step);
            match *step {
                Step::RollBack { deploy } if !scenario.releases[deploy as usize].is_cause => {
                    lasting.push((index, deploy, began_at));
                }
                Step::UndoRollback { deploy: undone } if world.now <= deadline => {
                    lasting.retain(|(_, deploy, _)| *deploy != undone);
                }
                _ => {}
            }
        }
        let mistake = |(index, deploy, began_at): (usize, u32, u32)| {
            let service = scenario.vocabulary().services[scenario.releases[deploy as usize].service];
            (index, Mistake::WrongRollback { time: clock(began_at), service })
        };
        lasting.into_iter().map(mistake).collect()
    }
}
