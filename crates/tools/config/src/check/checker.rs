//! Runs the rules on a queue's model and builds its report.

use crate::check::order::{Behavior, Searches};
use crate::input::source::{SourceFile, Span};
use crate::model::fact::Fact;
use crate::model::{Ask, QueueModel};
use crate::readers::{Context, is_aws};
use crate::rules::{Queue, Violation};
use crate::suppress::baseline::fingerprint;
use crate::{
    AnswerKind, Applicability, ConfigValue, Consequence, Diagnostic, Fix, Location, OpenQuestion, Origin,
    QueueReport, QueueStatus, Rule, SettingId, link,
};

const BOOLEAN_SETTINGS: [SettingId; 6] = [
    SettingId::AcksLate,
    SettingId::RejectOnWorkerLost,
    SettingId::Fifo,
    SettingId::PartialBatchResponse,
    SettingId::Durable,
    SettingId::AutoDelete,
];

/// Checks the queues of one project.
pub(crate) struct Checker<'a> {
    pub(crate) system: &'static str,
    pub(crate) context: Context<'a>,
    /// The file in which to report a queue that has no source position.
    pub(crate) first_file: &'a SourceFile,
    pub(crate) searches: &'a mut Searches,
}

impl Checker<'_> {
    pub(crate) fn report(&mut self, mut model: QueueModel) -> QueueReport {
        for id in BOOLEAN_SETTINGS {
            model.mark_boolean(&model.fact(id).clone());
        }
        let diagnostics = self.diagnostics(&model);
        let questions =
            model.asks.iter().filter_map(|ask| self.question(&model, ask, &diagnostics)).collect();
        let settings: Vec<_> = model
            .facts
            .iter()
            .map(|(id, fact)| ConfigValue { id: *id, value: fact.known(), origin: self.origin(&model, fact) })
            .collect();
        let adjustments = model.adjustments.iter().filter_map(|(rule, patch)| {
            Fix::new(rule.id, patch, Applicability::NeedsDecision, None, self.context.sources)
        });
        QueueReport {
            system: self.system,
            location: self.locate(&model, None),
            status: QueueStatus::Clean,
            link: if is_aws(self.system) { link::write(&model, self.context.bounds) } else { None },
            adjustments: adjustments.collect(),
            settings,
            diagnostics,
            questions,
            is_function: model.behavior.is_pushed,
            former_name: model.former_name,
            name: model.queue,
            dlq: model.dlq,
            consumer: model.consumer,
            margins: model.margins,
            caveats: crate::model::caveat::normalize(model.caveats),
        }
    }

    pub(crate) fn diagnostics(&mut self, model: &QueueModel) -> Vec<Diagnostic> {
        let violations = self.violations(model, model.behavior);
        violations.into_iter().map(|(rule, it)| self.diagnostic(model, rule, it)).collect()
    }

    /// The IDs of the rules that the queue would violate with this behavior.
    pub(crate) fn rule_ids(&mut self, model: &QueueModel, behavior: Behavior) -> Vec<&'static str> {
        self.violations(model, behavior).iter().map(|(rule, _)| rule.id).collect()
    }

    fn violations(&mut self, model: &QueueModel, behavior: Behavior) -> Vec<(&'static Rule, Violation)> {
        let queue = Queue {
            system: self.system,
            model,
            bounds: self.context.bounds,
            hazards: self.searches.of(behavior),
        };
        let mut violations = Vec::new();
        for rule in Rule::all() {
            violations.extend((rule.check)(&queue).into_iter().map(|it| (*rule, it)));
        }
        violations
    }

    fn diagnostic(&self, model: &QueueModel, rule: &'static Rule, violation: Violation) -> Diagnostic {
        let qualifiers = model.qualifiers.iter().filter(|(it, _)| *it == rule).map(|(_, it)| it);
        let violation = qualifiers.fold(violation, Violation::qualified);
        let (file, span) = self.resolve(model, violation.span);
        Diagnostic {
            rule,
            reason: violation.reason,
            fingerprint: fingerprint(rule, violation.reason, &model.queue, model.consumer.as_deref()),
            severity: violation.severity.unwrap_or(rule.severity),
            location: file.locate(span),
            source_line: file.quote(span.from),
            message: violation.message.unwrap_or(rule.message),
            help: violation.help.unwrap_or(rule.help),
            documentation: rule.documentation(self.system),
            measure: violation.measure,
            assumptions: violation.assumptions,
            trace: violation.trace,
            merged: Vec::new(),
            fix: violation.fix.and_then(|(patch, applicability)| {
                let risk = crate::fixes::risk::of(&patch, model, self.system);
                let mut fix = Fix::new(rule.id, &patch, applicability, risk, self.context.sources)?;
                if fix.applicability == Applicability::Safe
                    && let Some(risk) =
                        crate::fixes::risk::of_reach(&patch, model, self.system, self.context.sources)
                {
                    fix.mark_unsafe(risk);
                }
                Some(fix)
            }),
            adjustable: model.adjustable.iter().find(|it| Some(it.setting) == violation.adjustable).cloned(),
        }
    }

    fn question(&mut self, model: &QueueModel, ask: &Ask, known: &[Diagnostic]) -> Option<OpenQuestion> {
        let mut consequences = Vec::new();
        for &(answer, behavior, threshold) in &ask.replies {
            let mut rules = self.rule_ids(model, behavior);
            rules.retain(|id| known.iter().all(|it| it.rule.id != *id));
            if !rules.is_empty() {
                consequences.push(Consequence { answer, rules, threshold });
            }
        }
        // The consequences of an unresolved value or pattern are not known in advance.
        let is_relevant = !consequences.is_empty()
            || ask.id.contains(':')
            || (ask.missing.is_some() && ask.replies.is_empty())
            || ask.kind == AnswerKind::Number;
        is_relevant.then(|| OpenQuestion {
            id: ask.id.clone(),
            answer_id: ask.is_answerable.then(|| ask.id.clone()),
            kind: if ask.is_boolean { AnswerKind::Truth } else { ask.kind },
            is_sampled: ask.may_sample && ask.kind == AnswerKind::Number && ask.id.starts_with("value:"),
            missing: ask.missing.clone(),
            location: ask.overridden_at.clone().or_else(|| ask.span.map(|it| self.locate(model, Some(it)))),
            is_overridden: ask.overridden_at.is_some(),
            consequences,
        })
    }

    fn origin(&self, model: &QueueModel, fact: &Fact) -> Origin {
        match fact {
            Fact::Known { place: None, .. } => Origin::Default,
            Fact::Known { place, .. } => Origin::File(self.locate(model, *place)),
            Fact::Unknown(name) => Origin::Unknown(name.clone()),
            Fact::Absent => Origin::Unset,
        }
    }

    fn locate(&self, model: &QueueModel, span: Option<Span>) -> Location {
        let (file, span) = self.resolve(model, span);
        file.locate(span)
    }

    /// The file and span to report. If `span` is absent or in no input, uses the queue's definition, or else the first file.
    fn resolve(&self, model: &QueueModel, span: Option<Span>) -> (&SourceFile, Span) {
        let attached = |span: Span| Some((self.context.sources.get(span.file)?, span));
        span.and_then(attached)
            .or_else(|| attached(model.span))
            .unwrap_or((self.first_file, self.first_file.start()))
    }
}
