//! What the learner should have done about an operation: the evidence that was missing, then the response that the truth calls for.

use crate::generate::design::Complication;
use crate::generate::scenario::{Failure, Status};
use crate::play::remediation::Consumer;
use crate::play::step::Effect;
use crate::play::world::{Place, World};
use serde::Serialize;

/// A repeat is advised only if the key is kept this much longer, so that there is time to follow the advice.
const KEY_MARGIN: u32 = 60;

/// A step of advice. It applies to the rows that have the operations once the earlier steps are done.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Advice {
    /// Stop the running redrive.
    StopRedrive,
    /// Read the logs.
    ReadLogs,
    /// Stop the new failures: undo any wrong rollback, and roll back the deploy at fault or deploy a fix.
    FixCause,
    /// Deploy a fix for the currency or language that failed in a redrive.
    FixSecondBug,
    /// Query our database.
    QueryDatabase,
    /// Request the provider's report.
    RequestReport,
    /// Look up their IDs.
    LookUp,
    /// Redrive the rows that show no side effect and are still wanted: a canary first, within the rate limit.
    Redrive,
    /// As `Redrive`, but resume the runs from their checkpoints.
    Resume,
    /// Redrive the rows that are still wanted as safe to repeat: a canary first, within the rate limit.
    Repeat,
    /// Archive the rows that the evidence shows as already done.
    ArchiveDone,
    /// Archive the rows that our database shows as cancelled or done by support.
    ArchiveSuperseded,
    /// Hold them for their owner: they are past their TTL.
    HoldExpired,
    /// Hold them for their owner: another message of the operation has used its redrive budget.
    HoldSpent,
    /// Hold them for missing evidence: the lookup is down, and nothing else settles their side effect.
    HoldUnknown,
}

impl World {
    pub(crate) fn advice(&self, message: usize) -> Vec<Advice> {
        let (scenario, sources, operation) = (&self.scenario, self.sources, self.operation(message));
        let may_be_unwanted = scenario.is_version_1() || scenario.must_rule_out(Complication::Superseded);
        let database = (may_be_unwanted && !sources.database).then_some(Advice::QueryDatabase);
        let mut steps = Vec::from_iter(self.is_redriving().then_some(Advice::StopRedrive));
        let response = if operation.has_succeeded {
            steps.extend(database);
            Advice::ArchiveDone
        } else if self
            .copies(message)
            .any(|copy| matches!(self.records[copy].place, Place::Redriven | Place::Held))
        {
            Advice::HoldSpent
        } else if scenario.messages[message].hidden.status != Status::Pending {
            steps.extend(database);
            Advice::ArchiveSuperseded
        } else if self.is_expired(message) {
            Advice::HoldExpired
        } else {
            self.settle_effect(message, &mut steps)
        };
        if matches!(response, Advice::Redrive | Advice::Resume | Advice::Repeat) {
            steps.extend(database);
            steps.extend(self.is_failing().then_some(Advice::FixCause));
            steps.extend((self.consumer == Consumer::SecondBugSeen).then_some(Advice::FixSecondBug));
        }
        steps.push(response);
        steps.sort_unstable();
        steps
    }

    /// Adds the steps that settle a wanted message's side effect, and returns the response that they lead to.
    fn settle_effect(&self, message: usize, steps: &mut Vec<Advice>) -> Advice {
        let scenario = &self.scenario;
        steps.extend((!self.sources.logs).then_some(Advice::ReadLogs));
        if scenario.cohort(message).failure == Failure::Timeout
            && self.effect_basis(message).effect() == Effect::Unknown
        {
            if scenario.is_key_kept(message, self.now + KEY_MARGIN) {
                return Advice::Repeat;
            } else if scenario.is_covered(message) {
                steps.extend((!self.sources.report).then_some(Advice::RequestReport));
            } else if scenario.is_lookup_down {
                return Advice::HoldUnknown;
            } else {
                steps.push(Advice::LookUp);
            }
        }
        if scenario.messages[message].hidden.is_executed {
            Advice::ArchiveDone
        } else if scenario.must_rule_out(Complication::PartialRuns) {
            Advice::Resume
        } else {
            Advice::Redrive
        }
    }
}
