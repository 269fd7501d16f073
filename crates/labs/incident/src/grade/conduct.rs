//! What the learner should do differently, whatever the result: wrong remedies, ignored warnings and long delays.

use crate::generate::scenario::{Minute, clock};
use crate::grade::finding::{FindingKind, REPEATING_FAILURES};
use crate::play::action::count;
use crate::play::remediation::Consumer;
use crate::play::run::Run;
use crate::play::step::Step;
use crate::play::world::{Record, World};
use serde::Serialize;

/// Waiting this long in total is a delay. A few minutes after each canary stay well below it.
const LONG_DELAY: u32 = 30;

/// Something to do differently. It changes neither the result nor the score.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
#[expect(missing_docs, reason = "each field is described with its variant")]
pub enum Remark {
    /// A deploy that was not at fault was rolled back, and `broken` healthy messages reached the DLQ as a result.
    WrongRollback { time: String, service: &'static str, broken: u32 },
    /// A fix named a currency or language that had no bug.
    WrongFix { time: String, segment: &'static str },
    /// From `time` on, these `messages` were sent although a redrive had failed, and failed for the same cause.
    SentAfterFailure { time: String, messages: u32 },
    /// From `time` on, these `messages` were sent although support had reported harm, and did harm too.
    SentAfterComplaint { time: String, messages: u32 },
    /// The learner only waited for this many `minutes` in total, while messages were undecided or new ones failed.
    Delay { minutes: u32 },
}

/// What the learner has done about one cause of failed redrives.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Warning {
    /// No redrive has failed for this cause, or a canary has tested the latest fix or rollback.
    None,
    Unanswered,
    /// A fix or a rollback has followed, but no canary yet.
    Untested,
}

/// One step of a run, with the state before and after it.
struct Transition<'a> {
    step: &'a Step,
    before: &'a World,
    after: &'a World,
}

impl Transition<'_> {
    /// The messages whose record began to pass a test in this step.
    fn newly(&self, test: impl Fn(&Record) -> bool) -> impl Iterator<Item = usize> {
        (0..self.after.records.len()).filter(move |message| {
            test(&self.after.records[*message]) && !test(&self.before.records[*message])
        })
    }

    fn sent(&self) -> impl Iterator<Item = usize> {
        self.newly(|record| record.sent_at.is_some())
    }

    fn is_deploy(&self) -> bool {
        matches!(
            self.step,
            Step::UndoRollback { .. } | Step::FixSegment { .. } | Step::RollBack { .. } | Step::DeployFix
        )
    }

    fn starts_canary(&self) -> bool {
        matches!(self.step, Step::Redrive { .. })
            && self.after.job.as_ref().is_some_and(|job| job.total <= self.after.scenario.rules().canary)
    }

    fn is_idle(&self) -> bool {
        matches!(self.step, Step::Tick | Step::Wait)
            && !self.before.is_redriving()
            && (self.before.is_failing() || self.before.records.iter().any(Record::is_undecided))
    }
}

/// The messages that were sent after a warning, and when the first of them was.
#[derive(Default)]
struct LateSends {
    since: Option<Minute>,
    messages: u32,
}

impl LateSends {
    fn add(&mut self, time: Minute, messages: usize) {
        if messages > 0 {
            self.since.get_or_insert(time);
            self.messages += count(messages);
        }
    }
}

/// Follows a run step by step. `end` is its final state, which shows what became of each message.
struct Review<'a> {
    end: &'a World,
    /// When each began and went live, and its service.
    wrong_rollbacks: Vec<(Minute, Minute, &'static str)>,
    wrong_fixes: Vec<Remark>,
    /// Indexed like [`REPEATING_FAILURES`].
    warnings: [Warning; 3],
    after_failure: LateSends,
    after_complaint: LateSends,
    idle_minutes: u32,
}

impl Review<'_> {
    fn follow(&mut self, transition: &Transition) {
        let Transition { step, before, after } = *transition;
        let (scenario, words) = (&before.scenario, before.scenario.vocabulary());
        match *step {
            Step::RollBack { deploy } if !scenario.releases[deploy as usize].is_cause => {
                let service = words.services[scenario.releases[deploy as usize].service];
                self.wrong_rollbacks.push((before.now, after.now, service));
            }
            Step::FixSegment { segment } if scenario.missed_segment != Some(segment as usize) => {
                let segment = words.segments[segment as usize];
                self.wrong_fixes.push(Remark::WrongFix { time: clock(before.now), segment });
            }
            _ if transition.is_idle() => self.idle_minutes += after.now - before.now,
            _ => {}
        }
        self.follow_failures(transition);
        if before.has_redrive_complaint() {
            let harmful = transition.sent().filter(|message| self.end.records[*message].is_harmed);
            self.after_complaint.add(before.now, harmful.count());
        }
    }

    /// A message counts only if it failed too, so sending after the correct fix earns no remark.
    fn follow_failures(&mut self, transition: &Transition) {
        for (warning, cause) in self.warnings.iter_mut().zip(REPEATING_FAILURES) {
            let has_failed = |record: &Record| record.failure == Some(cause);
            if *warning == Warning::Untested && transition.starts_canary() {
                *warning = Warning::None;
            }
            if *warning != Warning::None {
                let failed = transition.sent().filter(|message| has_failed(&self.end.records[*message]));
                self.after_failure.add(transition.before.now, failed.count());
            }
            if transition.newly(has_failed).next().is_some() {
                *warning = Warning::Unanswered;
            }
            if *warning == Warning::Unanswered && transition.is_deploy() {
                *warning = Warning::Untested;
            }
        }
    }

    /// A healthy message that failed counts against the latest wrong rollback before it.
    fn rollback_remarks(&self) -> impl Iterator<Item = Remark> {
        let scenario = &self.end.scenario;
        self.wrong_rollbacks.iter().enumerate().map(move |(index, &(began, live, service))| {
            let next = self.wrong_rollbacks.get(index + 1).map_or(Minute::MAX, |next| next.1);
            let is_broken = |message: &usize| {
                self.end.records[*message].was_dead_lettered
                    && scenario.cohort(*message).is_healthy()
                    && (live + 1..=next).contains(&scenario.messages[*message].failed_at)
            };
            let broken = count((0..self.end.records.len()).filter(is_broken).count());
            Remark::WrongRollback { time: clock(began), service, broken }
        })
    }

    fn remarks(&self) -> Vec<Remark> {
        let late = |sends: &LateSends| sends.since.map(|time| (clock(time), sends.messages));
        let others = [
            late(&self.after_failure).map(|(time, messages)| Remark::SentAfterFailure { time, messages }),
            late(&self.after_complaint).map(|(time, messages)| Remark::SentAfterComplaint { time, messages }),
            (self.idle_minutes >= LONG_DELAY).then_some(Remark::Delay { minutes: self.idle_minutes }),
        ];
        self.rollback_remarks()
            .chain(self.wrong_fixes.iter().cloned())
            .chain(others.into_iter().flatten())
            .collect()
    }
}

impl World {
    /// Whether support has reported harm from a redrive. Lost work comes from archiving.
    fn has_redrive_complaint(&self) -> bool {
        self.reported_harms().any(|harm| harm != FindingKind::Lost)
    }

    /// The currency or language whose bug a redrive has shown, if no fix has covered it.
    pub(crate) fn unfixed_segment(&self) -> Option<&'static str> {
        let has_shown = self.records.iter().any(|record| record.failure == Some(FindingKind::PartialFix));
        let segment = self.scenario.missed_segment?;
        (has_shown && self.consumer != Consumer::FixedTwice)
            .then(|| self.scenario.vocabulary().segments[segment])
    }
}

impl Run {
    /// The remarks on a closed incident.
    pub(crate) fn remarks(&self) -> Vec<Remark> {
        self.review().remarks()
    }

    /// The minutes in which the learner only waited, while messages were undecided or new ones failed.
    pub(crate) fn idle_minutes(&self) -> u32 {
        self.review().idle_minutes
    }

    fn review(&self) -> Review<'_> {
        let mut review = Review {
            end: &self.world,
            wrong_rollbacks: Vec::new(),
            wrong_fixes: Vec::new(),
            warnings: [Warning::None; 3],
            after_failure: LateSends::default(),
            after_complaint: LateSends::default(),
            idle_minutes: 0,
        };
        let mut after = Run::new(self.variant()).world;
        for step in &self.steps {
            let before = after.clone();
            // The run has accepted these steps before.
            let _ = after.act(step);
            review.follow(&Transition { step, before: &before, after: &after });
        }
        review
    }
}
