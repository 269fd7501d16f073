//! The input and output of a rule's check.

use crate::check::order::{Found, Hazard};
use crate::fixes::edit::{Patch, Remedy};
use crate::input::source::Span;
use crate::model::{Qualifier, QueueModel};
use crate::{Applicability, Assumption, Bounds, Measure, SettingId, Severity, Step, Text};

/// The queue that is being checked.
pub(crate) struct Queue<'a> {
    pub(crate) system: &'static str,
    pub(crate) model: &'a QueueModel,
    pub(crate) bounds: Bounds,
    pub(crate) hazards: &'a Found,
}

/// What a check found. Severity, message and help default to the rule's, and the span to the queue's definition.
#[derive(Default)]
pub(crate) struct Violation {
    pub(crate) reason: Option<&'static str>,
    pub(crate) severity: Option<Severity>,
    pub(crate) message: Option<Text>,
    pub(crate) help: Option<Text>,
    pub(crate) span: Option<Span>,
    pub(crate) measure: Measure,
    pub(crate) assumptions: Vec<Assumption>,
    pub(crate) trace: Vec<Step>,
    pub(crate) fix: Option<(Patch, Applicability)>,
    pub(crate) adjustable: Option<SettingId>,
}

impl Violation {
    /// Lowers the violation to a note if the condition holds, and says why.
    pub(crate) fn note_if(mut self, condition: bool, why: Assumption) -> Self {
        if condition {
            self.severity = Some(Severity::Note);
            self.assumptions.push(why);
        }
        self
    }

    /// Applies what the reader knows about this finding.
    pub(crate) fn qualified(mut self, qualifier: &Qualifier) -> Self {
        match qualifier {
            Qualifier::Note(why) => return self.note_if(true, why.clone()),
            Qualifier::Severity(severity) => self.severity = Some(*severity),
            Qualifier::Assumption(assumption) => self.assumptions.push(assumption.clone()),
            Qualifier::Span(span) => self.span = Some(*span),
        }
        self
    }
}

impl Queue<'_> {
    /// One violation if the model checker reaches the hazard. `describe` receives it with its trace and threshold.
    pub(super) fn if_reachable(
        &self,
        hazard: Hazard,
        describe: impl FnOnce(Violation) -> Violation,
    ) -> Vec<Violation> {
        self.reach(hazard).map(describe).into_iter().collect()
    }

    fn reach(&self, hazard: Hazard) -> Option<Violation> {
        let (_, trace) = self.hazards.iter().find(|(it, _)| *it == hazard)?;
        let measure = self.model.measures.iter().find(|(it, _)| *it == hazard).map(|(_, it)| *it);
        Some(Violation { trace: trace.clone(), measure: measure.unwrap_or_default(), ..Violation::default() })
    }

    /// Where a setting is written; `None` for a default.
    pub(super) fn span_of(&self, id: SettingId) -> Option<Span> {
        self.model.fact(id).place()
    }

    /// The reader's patch for a remedy, if it can write one.
    pub(super) fn fix(&self, remedy: Remedy, applicability: Applicability) -> Option<(Patch, Applicability)> {
        self.model.patches.iter().find(|it| it.remedy == remedy).map(|it| (it.clone(), applicability))
    }

    pub(super) fn outage(&self) -> Assumption {
        Assumption { id: "outage", duration: Some(self.bounds.unread), text: None }
    }

    pub(super) fn dlq_review(&self) -> Assumption {
        Assumption { id: "dlq_review", duration: Some(self.bounds.look), text: None }
    }

    pub(super) fn throttling(&self) -> Assumption {
        Assumption { id: "throttling", duration: Some(self.bounds.busy), text: None }
    }
}
