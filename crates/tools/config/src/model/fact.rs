//! A setting's value and its origin, and the user's answers to open questions.

use crate::collect::CollectTree as _;
use crate::input::source::Span;
use crate::parse::expression::MISSING;
use crate::tree::{Node, Value};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// The limit for an answer: larger than any valid setting, but small enough for arithmetic in milliseconds.
const MAX_ANSWER: i64 = 1_000_000_000_000;

/// The value of one setting. Durations are in milliseconds, and booleans are 0 or 1.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Fact {
    /// The value is known. `place` is its span, or `None` if it is in no file, like the system's default.
    Known { value: i64, place: Option<Span> },
    /// The value is defined outside the inputs, under this name.
    Unknown(String),
    /// It is not set, and has no default.
    Absent,
}

/// The user's answers, by question ID: a number in the unit of the setting, or 1 for yes and 0 for no.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Answers(Vec<(String, i64, Usage)>);

/// Whether a reader looked an answer up. Clones share it, and it is not part of the answer's value.
#[derive(Clone, Debug, Default)]
struct Usage(Arc<AtomicBool>);

impl PartialEq for Usage {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Usage {}

impl Answers {
    /// Stores an answer, replacing any earlier one to the same question.
    pub(crate) fn give(&mut self, id: &str, answer: i64) {
        self.0.retain(|(it, ..)| it != id);
        self.0.push((id.to_owned(), answer.clamp(-MAX_ANSWER, MAX_ANSWER), Usage::default()));
    }

    /// Gives the same answer to each of these questions. An existing answer takes precedence.
    pub(crate) fn give_all<'a>(&mut self, ids: impl Iterator<Item = &'a str>, answer: i64) {
        let ids: BTreeSet<_> = ids.collect_tree();
        self.0.extend(ids.into_iter().map(|id| (id.to_owned(), answer, Usage::default())));
    }

    /// Whether any answer's ID contains `/`, and so may be scoped to one queue.
    pub(crate) fn has_scopes(&self) -> bool {
        self.0.iter().any(|(id, ..)| id.contains('/'))
    }

    /// The answers whose ID is `scope` followed by a question's ID, without the scope. They then count as used.
    pub(crate) fn take_scoped(&self, scope: &str, is_question: fn(&str) -> bool) -> Vec<(&str, i64)> {
        let scoped = self.0.iter().filter_map(|(id, answer, usage)| {
            let id = id.strip_prefix(scope).filter(|it| is_question(it))?;
            usage.0.store(true, Ordering::Relaxed);
            Some((id, *answer))
        });
        scoped.collect()
    }

    /// Applies the user's override of an [`Adjustable`](crate::Adjustable) setting. Returns the result and the override, if any.
    pub(crate) fn turned(&self, id: &str, unit: i64, fact: Fact) -> (Fact, Option<i64>) {
        let Some(number) = self.number(id) else { return (fact, None) };
        let place = fact.place();
        (Fact::Known { value: number.saturating_mul(unit), place }, Some(number))
    }

    pub(crate) fn number(&self, id: &str) -> Option<i64> {
        let (_, answer, usage) = self.0.iter().find(|(it, ..)| it == id)?;
        usage.0.store(true, Ordering::Relaxed);
        Some(*answer)
    }

    /// The IDs that no reader has looked up.
    pub(crate) fn unused(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter(|(.., usage)| !usage.0.load(Ordering::Relaxed)).map(|(id, ..)| id.as_str())
    }

    pub(crate) fn truth(&self, id: &str) -> Option<bool> {
        self.number(id).map(|it| it != 0)
    }

    /// The user's answer for an unresolved value.
    pub(crate) fn value(&self, name: &str) -> Option<i64> {
        if self.0.is_empty() { None } else { self.number(&format!("value:{name}")) }
    }
}

impl Fact {
    pub(crate) fn default(value: i64) -> Self {
        Fact::Known { value, place: None }
    }

    /// The value, if it is known.
    pub(crate) fn known(&self) -> Option<i64> {
        if let Fact::Known { value, .. } = self { Some(*value) } else { None }
    }

    /// Where the value is written, if it is known and not a default.
    pub(crate) fn place(&self) -> Option<Span> {
        if let Fact::Known { place, .. } = self { *place } else { None }
    }

    pub(crate) fn is_set(&self) -> bool {
        *self != Fact::Absent
    }

    pub(crate) fn is_default(&self) -> bool {
        matches!(self, Fact::Known { place: None, .. })
    }

    /// Reads a setting from its node. An absent one gets the default; an unreadable one is unknown, never the default.
    fn of(
        node: Option<&Node>,
        name: &str,
        default: Option<i64>,
        read: fn(&Node) -> Option<i64>,
        answers: &Answers,
    ) -> Self {
        let Some(node) = node else { return default.map_or(Fact::Absent, Fact::default) };
        if let Some(value) = read(node) {
            return Fact::Known { value, place: Some(node.span) };
        }
        let name = match &node.value {
            Value::Unknown(name) => name.trim_start_matches(MISSING).to_owned(),
            _ => node.name().filter(|it| it.len() < 80).unwrap_or(name).to_owned(),
        };
        match answers.value(&name) {
            Some(answer) => {
                match read(&Node { value: Value::Number(answer.saturating_mul(1000)), span: node.span }) {
                    Some(value) => Fact::Known { value, place: Some(node.span) },
                    None => Fact::Known { value: answer, place: Some(node.span) },
                }
            }
            None => Fact::Unknown(name),
        }
    }

    /// A duration that is written in seconds.
    pub(crate) fn seconds(node: Option<&Node>, name: &str, default: Option<i64>, answers: &Answers) -> Self {
        Fact::of(node, name, default.map(|it| it * 1000), Node::thousandths, answers)
    }

    /// A duration that is written in milliseconds.
    pub(crate) fn milliseconds(
        node: Option<&Node>,
        name: &str,
        default: Option<i64>,
        answers: &Answers,
    ) -> Self {
        Fact::of(node, name, default, count, answers)
    }

    pub(crate) fn count(node: Option<&Node>, name: &str, default: Option<i64>, answers: &Answers) -> Self {
        Fact::of(node, name, default, count, answers)
    }

    pub(crate) fn truth(node: Option<&Node>, name: &str, default: Option<bool>, answers: &Answers) -> Self {
        let read = |node: &Node| node.truth().map(i64::from);
        Fact::of(node, name, default.map(i64::from), read, answers)
    }
}

fn count(node: &Node) -> Option<i64> {
    node.thousandths().filter(|it| it % 1000 == 0).map(|it| it / 1000)
}
