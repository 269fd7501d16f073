//! Rollbacks and fixes, and whether new messages still fail.

use crate::generate::scenario::ALERT;
use crate::play::action::{DURATIONS, Refusal};
use crate::play::world::World;
use crate::show::channel::Topic;
use crate::show::timeline::TimelineEvent;

/// How far the consumer is fixed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Consumer {
    Broken,
    /// The deploy's bug is fixed, and no redrive has hit a second one.
    Fixed,
    /// A redrive hit the bug that the first fix missed.
    SecondBugSeen,
    FixedTwice,
}

impl World {
    /// In version 2, rolling back a deploy that is not at fault breaks the healthy message type.
    pub(crate) fn has_wrong_rollback(&self) -> bool {
        let is_wrong = |deploy: &u32| !self.scenario.releases[*deploy as usize].is_cause;
        !self.scenario.is_version_1() && self.rolled_back.iter().any(is_wrong)
    }

    /// Whether a new message of some type would fail.
    pub(crate) fn is_failing(&self) -> bool {
        self.consumer == Consumer::Broken || self.has_wrong_rollback()
    }

    pub(crate) fn stopped_after(&self) -> Option<u32> {
        (!self.is_failing()).then_some(self.stopped_at - ALERT)
    }

    pub(crate) fn roll_back(&mut self, deploy: u32) -> Result<(), Refusal> {
        let release = *self.scenario.releases.get(deploy as usize).ok_or(Refusal::OutOfRange)?;
        if !self.sources.deploys {
            return Err(Refusal::NeedsEvidence);
        }
        if self.rolled_back.contains(&deploy) {
            return Err(Refusal::AlreadyDone);
        }
        let had_wrong_rollback = self.has_wrong_rollback();
        self.deploy(DURATIONS.rollback, |world| {
            world.rolled_back.push(deploy);
            if release.is_cause && world.consumer == Consumer::Broken {
                world.consumer = Consumer::Fixed;
            }
        });
        let words = self.scenario.vocabulary();
        let service = words.services[release.service];
        self.report(TimelineEvent::RolledBack { service });
        let healthy = self.scenario.cohorts.iter().find(|cohort| cohort.is_healthy());
        if let Some(cohort) = healthy.filter(|_| !release.is_cause && !had_wrong_rollback) {
            self.post(Topic::RollbackBroke { service, message_type: words.kinds[cohort.kind].name });
        }
        Ok(())
    }

    pub(crate) fn undo_rollback(&mut self, deploy: u32) -> Result<(), Refusal> {
        let release = *self.scenario.releases.get(deploy as usize).ok_or(Refusal::OutOfRange)?;
        if !self.rolled_back.contains(&deploy) {
            return Err(Refusal::AlreadyDone);
        }
        self.deploy(DURATIONS.rollback, |world| {
            world.rolled_back.retain(|other| *other != deploy);
            // A fix is written on top of the deploy, and corrects it.
            if release.is_cause && world.fixes.is_empty() {
                world.consumer = Consumer::Broken;
            }
        });
        self.report(TimelineEvent::RollbackUndone {
            service: self.scenario.vocabulary().services[release.service],
        });
        Ok(())
    }

    /// The consumer after a fix. Nobody can fix a bug that has not shown itself.
    pub(crate) fn next_fix(&self) -> Result<Consumer, Refusal> {
        match self.consumer {
            _ if !self.sources.logs => Err(Refusal::NeedsEvidence),
            Consumer::Broken => Ok(Consumer::Fixed),
            Consumer::SecondBugSeen => Ok(Consumer::FixedTwice),
            Consumer::Fixed | Consumer::FixedTwice => Err(Refusal::NothingToFix),
        }
    }

    pub(crate) fn needs_named_fix(&self) -> bool {
        !self.scenario.is_version_1() && self.next_fix() == Ok(Consumer::FixedTwice)
    }

    /// Deploys a fix. If it names the wrong segment, only the next redrive shows that.
    pub(crate) fn deploy_fix(&mut self, segment: Option<u32>) -> Result<(), Refusal> {
        let fixed = self.next_fix()?;
        let (consumer, event) = match (segment.map(|index| index as usize), self.needs_named_fix()) {
            (None, false) => (fixed, TimelineEvent::FixDeployed),
            (None, true) => return Err(Refusal::NeedsEvidence),
            (Some(_), false) => return Err(Refusal::NothingToFix),
            (Some(index), true) => {
                let segment = self.scenario.vocabulary().segments.get(index).ok_or(Refusal::OutOfRange)?;
                let is_right = self.scenario.missed_segment == Some(index);
                (
                    if is_right { fixed } else { Consumer::Fixed },
                    TimelineEvent::SegmentFixDeployed { segment },
                )
            }
        };
        self.deploy(DURATIONS.fix, |world| world.consumer = consumer);
        self.fixes.push(self.now);
        self.report(event);
        Ok(())
    }

    /// Makes a change that goes live after some minutes.
    fn deploy(&mut self, minutes: u32, change: impl FnOnce(&mut World)) {
        self.pass(minutes);
        let was_failing = self.is_failing();
        change(self);
        self.deliver_traffic();
        let is_fixed = !self.is_failing() && self.consumer != Consumer::SecondBugSeen;
        if let Some(job) = &mut self.job {
            job.was_fixed_since = is_fixed && job.failed > 0;
        }
        if self.consumer == Consumer::Broken {
            self.post(Topic::StillFailing);
        } else if was_failing && !self.is_failing() {
            self.stopped_at = self.now;
            self.post(Topic::FailuresStopped);
        }
    }
}
