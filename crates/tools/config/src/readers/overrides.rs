//! Makes a queue undecidable if another deployment gives one of its settings a value that was not checked.

use super::aws::MAX_INPUTS;
use crate::check::order::Behavior;
use crate::input::source::Span;
use crate::model::caveat::OVERRIDDEN_VARIABLE;
use crate::model::{Ask, QueueModel};
use crate::{AnswerKind, Location};
use std::collections::{BTreeMap, BTreeSet};

/// Another value of a variable, a parameter or a condition.
#[derive(Clone)]
pub(crate) struct Override {
    pub(crate) location: Location,
    /// `None` if the value is neither a number nor a boolean, so that no answer can give it.
    pub(crate) kind: Option<AnswerKind>,
}

impl Override {
    /// `values` has the checked value and then the other one, as far as they are known.
    pub(crate) fn new(location: Location, values: [Option<&str>; 2]) -> Self {
        Override { location, kind: values.into_iter().flatten().find_map(answer_kind) }
    }

    pub(crate) fn is_boolean(&self) -> bool {
        self.kind == Some(AnswerKind::Truth)
    }
}

fn answer_kind(value: &str) -> Option<AnswerKind> {
    match value {
        "true" | "false" => Some(AnswerKind::Truth),
        _ => value.parse::<i64>().is_ok().then_some(AnswerKind::Number),
    }
}

/// Overrides, by the name that an answer has after `value:`.
pub(crate) type Overrides = BTreeMap<String, Override>;

/// An overridden variable that decides whether a resource which the rules read exists.
pub(crate) struct Switch {
    pub(crate) variable: String,
    pub(crate) address: String,
    pub(crate) span: Span,
}

/// Asks for each overridden variable that a queue uses. A switch that no queue uses may add one, or a consumer of any, so it
/// is asked of every queue, or of its own resource if there is none.
pub(crate) fn ask(models: &mut Vec<QueueModel>, switches: &[Switch], overrides: &Overrides) {
    let mut asked = BTreeSet::new();
    for model in models.iter_mut() {
        for caveat in model.caveats.extract_if(.., |it| it.id == OVERRIDDEN_VARIABLE.id).collect::<Vec<_>>() {
            add_question(model, &caveat.subject, overrides);
            asked.insert(caveat.subject);
        }
    }
    for Switch { variable, address, span } in
        switches.iter().filter(|it| !asked.contains(&it.variable)).take(MAX_INPUTS)
    {
        if models.is_empty() {
            let behavior = Behavior { tries: 2, keeps_failures: true, ..Behavior::default() };
            models.push(QueueModel::new(address.clone(), *span, behavior));
        }
        for model in models.iter_mut() {
            add_question(model, variable, overrides);
        }
    }
}

fn add_question(model: &mut QueueModel, variable: &str, overrides: &Overrides) {
    let Some(Override { location, kind }) = overrides.get(variable) else { return };
    let id = format!("{}:{variable}", if kind.is_some() { "value" } else { "variable_file" });
    let overridden_at = Some(location.clone());
    if let Some(ask) = model.asks.iter_mut().find(|it| it.id == id) {
        ask.may_sample = false;
        ask.overridden_at = overridden_at;
    } else {
        let ask = Ask::new(&id, kind.unwrap_or(AnswerKind::Number), Vec::new()).missing(variable);
        model.asks.push(Ask { overridden_at, may_sample: false, is_answerable: kind.is_some(), ..ask });
    }
}
