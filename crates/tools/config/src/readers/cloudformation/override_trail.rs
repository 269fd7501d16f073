//! Follows which overridden values each reference of a template or a service depends on.

use crate::AnswerKind;
use crate::collect::CollectTree as _;
use crate::input::source::{Sources, Span};
use crate::readers::aws::MAX_INPUTS;
use crate::readers::overrides::{Override, Overrides};
use crate::tree::{Node, Value};
use std::collections::{BTreeMap, BTreeSet};

/// Where an evaluation began on the trail.
#[derive(Clone, Copy)]
pub(crate) struct Mark(usize);

#[derive(Default)]
pub(crate) struct OverrideTrail {
    pub(super) overrides: Overrides,
    /// The names that the evaluations in progress depend on, the innermost last.
    names: Vec<String>,
    by_reference: BTreeMap<Span, BTreeSet<String>>,
}

impl OverrideTrail {
    pub(crate) fn mark(&self) -> Mark {
        Mark(self.names.len())
    }

    pub(super) fn add(&mut self, name: &str, other: Override) {
        self.overrides.insert(name.to_owned(), other);
        self.names.push(name.to_owned());
    }

    /// Adds `name` if one of the candidates for its value differs from the checked one.
    pub(crate) fn compare(&mut self, name: &str, checked: &Node, candidates: &[&Node], sources: &Sources) {
        // The candidates are as written, so they are compared with the one that `checked` was resolved from.
        let written = candidates.iter().copied().find(|it| it.span == checked.span).unwrap_or(checked);
        let Some(other) = candidates.iter().find(|it| !is_same(it, written)) else { return };
        let Some(file) = sources.get(other.span.file) else { return };
        let values = [checked.interpolated(), other.interpolated()];
        self.add(name, Override::new(file.locate(other.span), values.each_ref().map(Option::as_deref)));
    }

    /// Replaces what no answer can give, among the names since `mark`, with the condition that they decide.
    pub(super) fn ask_condition_instead(&mut self, mark: Mark, condition: &str) {
        for name in self.names.split_off(mark.0) {
            match self.overrides.get(&name) {
                Some(Override { location, kind: None }) => {
                    self.add(
                        condition,
                        Override { location: location.clone(), kind: Some(AnswerKind::Truth) },
                    );
                }
                _ => self.names.push(name),
            }
        }
    }

    pub(crate) fn forget_since(&mut self, mark: Mark) {
        self.names.truncate(mark.0);
    }

    /// Stores the names since `mark` as those that a reference depends on.
    pub(crate) fn record(&mut self, reference: Span, mark: Mark) {
        let distinct: BTreeSet<_> = self.names.drain(mark.0..).collect_tree();
        if !distinct.is_empty() {
            self.by_reference.insert(reference, distinct.into_iter().take(MAX_INPUTS).collect_tree());
            self.recall(reference);
        }
    }

    /// Makes the current evaluation depend on what an earlier one recorded for a reference.
    pub(crate) fn recall(&mut self, reference: Span) {
        self.names.extend(self.by_reference.get(&reference).into_iter().flatten().cloned());
    }

    pub(super) fn names_of(&self, reference: Span) -> impl Iterator<Item = &String> {
        self.by_reference.get(&reference).into_iter().flatten()
    }
}

/// Whether two values are certainly the same. A number equals its digits in quotes.
fn is_same(first: &Node, second: &Node) -> bool {
    match (&first.value, &second.value) {
        (Value::Unknown(_), _) | (_, Value::Unknown(_)) => false,
        (Value::List(first), Value::List(second)) => {
            first.len() == second.len() && first.iter().zip(second).all(|(a, b)| is_same(a, b))
        }
        (Value::Map(first), Value::Map(second)) => {
            first.len() == second.len()
                && first.iter().zip(second).all(|(a, b)| a.name == b.name && is_same(&a.node, &b.node))
        }
        (a, b) => a == b || (first.interpolated().is_some() && first.interpolated() == second.interpolated()),
    }
}

/// The user's answer in place of a value. It is a boolean if a value that it replaces is one.
pub(crate) fn answered(answer: i64, replaced: &[&Node], span: Span) -> Node {
    let is_boolean = replaced.iter().any(|it| it.truth().is_some());
    let value =
        if is_boolean { Value::Bool(answer != 0) } else { Value::Number(answer.saturating_mul(1000)) };
    Node { value, span }
}
