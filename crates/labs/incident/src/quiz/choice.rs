//! What the learner has to decide next, and the answers on offer. They depend only on what the learner can see.

use crate::generate::design::Complication;
use crate::play::action::DURATIONS;
use crate::play::group::GroupKey;
use crate::play::remediation::Consumer;
use crate::play::run::Run;
use crate::play::step::Step;
use crate::play::world::World;
use crate::quiz::answer::QuizAnswer;
use serde::Serialize;

/// What a question is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// Nothing has been read yet.
    Start,
    /// How to stop the new failures.
    Cause,
    /// Our database and the report are unread. It has one answer.
    Evidence,
    /// What to do with a group.
    Group,
    /// A lookup has split a group. It has one answer.
    Part,
    /// A second bug has stopped a redrive.
    SecondFailure,
}

/// A question without what the page draws of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Choice {
    pub(crate) subject: Subject,
    /// The rows that it is about.
    pub(crate) groups: Vec<GroupKey>,
    pub(crate) answers: Vec<QuizAnswer>,
}

impl Run {
    /// None once the incident is closed, or every message has a decision.
    pub(crate) fn choice(&self, is_shuffled: bool) -> Option<Choice> {
        let world = &self.world;
        if world.is_closed {
            return None;
        }
        if let Some(groups) = world.stopped_by_second_bug() {
            let answers = vec![QuizAnswer::FixFirst, QuizAnswer::SendRest];
            return Some(Choice { subject: Subject::SecondFailure, groups, answers });
        }
        let groups = world.next_pile(is_shuffled)?;
        let (subject, answers) = if self.steps.is_empty() {
            (Subject::Start, vec![QuizAnswer::Start])
        } else if world.is_failing() {
            (Subject::Cause, self.remedies())
        } else if world.scenario.must_rule_out(Complication::Superseded) && !world.sources.database {
            (Subject::Evidence, vec![QuizAnswer::GetEvidence])
        } else if groups.len() > 1 {
            (Subject::Part, vec![QuizAnswer::RedrivePart])
        } else {
            (Subject::Group, world.group_answers(&groups))
        };
        Some(Choice { subject, groups, answers })
    }

    fn remedies(&self) -> Vec<QuizAnswer> {
        let deploys = (0..).take(self.world.scenario.releases.len());
        let untried = deploys.filter(|&deploy| !self.steps.contains(&Step::RollBack { deploy }));
        let mut answers: Vec<_> = untried.map(|deploy| QuizAnswer::RollBack { deploy }).collect();
        if self.world.scenario.must_rule_out(Complication::NoBadDeploy) {
            answers.push(QuizAnswer::DeployFix);
        }
        answers
    }
}

impl World {
    /// The rows that the latest redrive has left unsent.
    fn stopped_by_second_bug(&self) -> Option<Vec<GroupKey>> {
        let job = self.job.as_ref()?;
        let has_rest = self.has_hit_second_bug() && !self.sendable(&job.groups).is_empty();
        has_rest.then(|| job.groups.clone())
    }

    pub(crate) fn has_hit_second_bug(&self) -> bool {
        self.consumer == Consumer::SecondBugSeen && self.job.as_ref().is_some_and(|job| job.failed > 0)
    }

    fn group_answers(&self, groups: &[GroupKey]) -> Vec<QuizAnswer> {
        let mut answers = if self.sendable(groups).is_empty() {
            Vec::new()
        } else if self.scenario.must_rule_out(Complication::PartialRuns) {
            vec![QuizAnswer::Resume, QuizAnswer::Restart]
        } else if self.needs_canary(groups) {
            vec![QuizAnswer::Canary, QuizAnswer::Redrive]
        } else {
            vec![QuizAnswer::Redrive]
        };
        answers.push(QuizAnswer::Archive);
        if self.sources.lookup_failed {
            answers.push(QuizAnswer::Hold);
        } else if !self.are_looked_up(&self.quarantined(groups)) {
            answers.push(QuizAnswer::LookUp);
        }
        answers
    }

    /// One message of each operation that the gates would let through after an approval.
    pub(crate) fn sendable(&self, groups: &[GroupKey]) -> Vec<usize> {
        let mut messages = self.quarantined(groups);
        messages.retain(|message| {
            let is_in_time = self.scenario.expires_at(*message) > self.now + DURATIONS.approval;
            is_in_time && self.operation(*message).redrives == 0
        });
        self.one_per_operation(&messages)
    }

    /// The drill can have a second bug, and a canary would be less than half of these rows.
    pub(crate) fn needs_canary(&self, groups: &[GroupKey]) -> bool {
        let is_large = self.sendable(groups).len() > 2 * self.scenario.rules().canary as usize;
        is_large && self.scenario.must_rule_out(Complication::PartialFix)
    }
}
