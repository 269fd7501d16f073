//! Merges the findings of a queue that have one cause into one finding.

use super::{
    Rule, deploy_refused, no_letters, overflow_deletes, poison_blocks, run_outlives_lease, wrong_letterbox,
};
use crate::readers::is_aws;
use crate::{Assumption, Diagnostic, Measure, QueueReport};

/// Whether the change that resolves `cause` also resolves a finding of the rule `effect`.
fn explains(cause: &Diagnostic, effect: &Rule, system: &str) -> bool {
    let is_missing_dlq = *cause.rule == no_letters::RULE || *cause.rule == wrong_letterbox::RULE;
    if *effect == no_letters::RULE {
        *cause.rule == wrong_letterbox::RULE
    } else if *effect == poison_blocks::RULE {
        // In Kafka, a record can block its partition before it reaches any DLQ.
        is_missing_dlq && is_aws(system)
    } else if *effect == overflow_deletes::RULE {
        is_missing_dlq
    } else {
        *effect == run_outlives_lease::RULE && deploy_refused::is_timeout_too_long(cause)
    }
}

/// Moves each finding into the one that names its cause, which then mentions it in a note.
pub(crate) fn merge(queue: &mut QueueReport) {
    let findings = &mut queue.diagnostics;
    for index in (0..findings.len()).rev() {
        let effect = &findings[index];
        let is_cause =
            |it: &Diagnostic| it.severity >= effect.severity && explains(it, effect.rule, queue.system);
        let Some(cause) = findings.iter().rposition(is_cause) else { continue };
        let effect = findings.remove(index);
        findings[cause - usize::from(cause > index)].absorb(effect);
    }
}

impl Diagnostic {
    /// Merges `effect` into this finding as a note. Its threshold, trace and adjustable setting are used if this one has none.
    fn absorb(&mut self, effect: Diagnostic) {
        if self.merged.is_empty() {
            self.merged.push(self.clone());
        }
        if self.measure == Measure::default() {
            self.measure = effect.measure;
        }
        if self.trace.is_empty() {
            self.trace.clone_from(&effect.trace);
        }
        if self.adjustable.is_none() {
            self.adjustable.clone_from(&effect.adjustable);
        }
        // The placeholders of a note are filled in from this finding's measure.
        let message = if self.measure == effect.measure { effect.message } else { effect.rule.message };
        self.assumptions.push(Assumption::new("same_cause", message));
        self.merged.push(effect);
    }

    /// The findings that this one combines, as their rules reported them.
    pub(crate) fn parts(&self) -> &[Diagnostic] {
        if self.merged.is_empty() { std::slice::from_ref(self) } else { &self.merged }
    }
}
