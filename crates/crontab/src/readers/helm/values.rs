//! Evaluates the expressions and conditions of a chart's templates with one values file.

use super::settings::boolean;
use super::tree::{Kind, Node};
use crate::helm::{Condition, Expression, LoopId, Step};
use std::collections::BTreeMap;

/// Ordered so that the least of several is whether they all hold.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Truth {
    No,
    Unknown,
    Yes,
}

impl Truth {
    fn of(holds: bool) -> Self {
        if holds { Truth::Yes } else { Truth::No }
    }

    fn negated(self) -> Self {
        match self {
            Truth::No => Truth::Yes,
            Truth::Unknown => Truth::Unknown,
            Truth::Yes => Truth::No,
        }
    }
}

/// The key or index of each loop's current item.
pub(super) type Iteration = BTreeMap<LoopId, String>;

/// One thing that an expression may yield.
pub(super) enum Outcome<'a> {
    /// A value of the file, and its keys.
    Value(Vec<String>, &'a Node),
    Literal(&'a str),
    Unknown,
}

pub(super) struct Values<'a> {
    /// Each node by its keys. An item of a list has its index as its key.
    pub(super) nodes: BTreeMap<Vec<String>, (&'a str, &'a Node)>,
    /// Whether these are the chart's defaults. Any other file inherits the values that it lacks.
    is_complete: bool,
}

/// The key of each child of a map or a list.
fn child_keys(node: &Node) -> impl Iterator<Item = String> {
    let is_list = matches!(node.kind, Kind::List(_));
    let children = node.children().iter().enumerate();
    children.map(move |(index, (key, _))| if is_list { index.to_string() } else { key.clone() })
}

/// Whether Go takes a scalar for empty. Quotes are not known here, so `"0"` is empty too.
fn is_empty(text: &str) -> bool {
    matches!(text, "" | "0") || boolean(text) == Some(false)
}

impl<'a> Values<'a> {
    pub(super) fn new(root: &'a Node, is_complete: bool) -> Self {
        let (mut nodes, mut pending) = (BTreeMap::new(), vec![(Vec::new(), "", root)]);
        while let Some((keys, name, node)) = pending.pop() {
            for (key, (name, child)) in child_keys(node).zip(node.children()) {
                pending.push(([&keys[..], &[key]].concat(), name.as_str(), child));
            }
            nodes.insert(keys, (name, node));
        }
        Values { nodes, is_complete }
    }

    /// What an expression may yield, each with whether it does.
    pub(super) fn outcomes(
        &self,
        expression: &'a Expression,
        iteration: &Iteration,
    ) -> Vec<(Truth, Outcome<'a>)> {
        let outcome = match expression {
            Expression::Choice(parts) => {
                let [condition, then, otherwise] = &**parts;
                let holds = self.truth(condition, iteration);
                let branch = |expression, is_taken: Truth| {
                    let outcomes = self.outcomes(expression, iteration).into_iter();
                    outcomes.map(move |(truth, outcome)| (truth.min(is_taken), outcome))
                };
                return branch(then, holds).chain(branch(otherwise, holds.negated())).collect();
            }
            Expression::Literal(text) => Outcome::Literal(text),
            Expression::Dictionary(members) if members.is_empty() => Outcome::Literal(""),
            Expression::Value(steps) => self.find(steps, iteration),
            Expression::Equal(parts) => match parts.each_ref().map(|it| self.scalar(it, iteration)) {
                [Some(left), Some(right)] => Outcome::Literal(if left == right { "true" } else { "false" }),
                _ => Outcome::Unknown,
            },
            Expression::IsSet(value) => match self.only_outcome(value, iteration) {
                Outcome::Value(..) => Outcome::Literal("true"),
                Outcome::Literal("") => Outcome::Literal("false"),
                _ => Outcome::Unknown,
            },
            _ => Outcome::Unknown,
        };
        vec![(Truth::Yes, outcome)]
    }

    fn only_outcome(&self, expression: &'a Expression, iteration: &Iteration) -> Outcome<'a> {
        let certain = self.outcomes(expression, iteration).into_iter().find(|it| it.0 == Truth::Yes);
        certain.map_or(Outcome::Unknown, |it| it.1)
    }

    fn scalar(&self, expression: &'a Expression, iteration: &Iteration) -> Option<&'a str> {
        match self.only_outcome(expression, iteration) {
            Outcome::Value(_, node) => node.literal(),
            Outcome::Literal(text) => Some(text),
            Outcome::Unknown => None,
        }
    }

    fn find(&self, steps: &[Step], iteration: &Iteration) -> Outcome<'a> {
        let key = |step: &Step| match step {
            Step::Key(key) => Some(key.clone()),
            Step::Item(id) => iteration.get(id).cloned(),
        };
        let Some(keys) = steps.iter().map(key).collect::<Option<Vec<_>>>() else { return Outcome::Unknown };
        if let Some((_, node)) = self.nodes.get(&keys) {
            return if matches!(node.kind, Kind::Null) {
                Outcome::Literal("")
            } else {
                Outcome::Value(keys, node)
            };
        }
        // A list replaces the inherited one as a whole.
        let mut ancestors = (0..keys.len()).filter_map(|length| self.nodes.get(&keys[..length]));
        let is_in_list = ancestors.any(|(_, node)| matches!(node.kind, Kind::List(_)));
        if self.is_complete || is_in_list { Outcome::Literal("") } else { Outcome::Unknown }
    }

    /// Whether an expression is not empty.
    fn truth(&self, expression: &'a Expression, iteration: &Iteration) -> Truth {
        let possible = self.outcomes(expression, iteration).into_iter().filter(|it| it.0 != Truth::No);
        let truths = possible.map(|(_, outcome)| match outcome {
            Outcome::Value(_, node) => match &node.kind {
                Kind::List(children) | Kind::Map(children) => Truth::of(!children.is_empty()),
                _ => Truth::of(!is_empty(&node.text)),
            },
            Outcome::Literal(text) => Truth::of(!is_empty(text)),
            Outcome::Unknown => Truth::Unknown,
        });
        truths.reduce(|a, b| if a == b { a } else { Truth::Unknown }).unwrap_or(Truth::Unknown)
    }

    pub(super) fn holds(&self, condition: &'a Condition, iteration: &Iteration) -> Truth {
        match condition {
            Condition::Each(id, _) if iteration.contains_key(id) => Truth::Yes,
            Condition::NotEmpty(subject) | Condition::Each(_, subject) => self.truth(subject, iteration),
        }
    }

    /// The keys of the items that a loop visits. There are none if the file does not have its collection.
    pub(super) fn item_keys(&self, collection: &'a Expression, iteration: &Iteration) -> Vec<String> {
        let possible = self.outcomes(collection, iteration).into_iter().filter(|it| it.0 != Truth::No);
        let mut keys = Vec::new();
        for (_, outcome) in possible {
            if let Outcome::Value(_, node) = outcome {
                keys.extend(child_keys(node));
            }
        }
        keys
    }
}
