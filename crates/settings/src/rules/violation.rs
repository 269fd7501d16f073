//! The input and output of a rule's check.

use crate::edit::{Patch, Remedy};
use crate::fact::Fact;
use crate::model::QueueModel;
use crate::order::{Found, Hazard};
use crate::source::Span;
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
        if let Fact::Known { place, .. } = self.model.fact(id) { *place } else { None }
    }

    /// The reader's patch for a remedy, if it can write one.
    pub(super) fn fix(&self, remedy: Remedy, applicability: Applicability) -> Option<(Patch, Applicability)> {
        self.model.patches.iter().find(|it| it.remedy == remedy).map(|it| (it.clone(), applicability))
    }

    pub(super) fn outage(&self) -> Assumption {
        Assumption { id: "outage", duration: Some(self.bounds.unread) }
    }

    pub(super) fn dlq_review(&self) -> Assumption {
        Assumption { id: "dlq_review", duration: Some(self.bounds.look) }
    }

    pub(super) fn throttling(&self) -> Assumption {
        Assumption { id: "throttling", duration: Some(self.bounds.busy) }
    }
}
