//! Evaluates the expressions and conditions of a chart's templates with one values file over the chart's defaults.

use super::value_index::{Lookup, ValueIndex, child_keys};
use crate::parse::helm::{Condition, Expression, LoopId, Merge, Mutations, Step};
use crate::readers::tree::{Kind, Node};
use std::collections::{BTreeMap, BTreeSet};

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

    /// The answer to a question, if it is the same for every possible outcome.
    fn for_all<'a>(outcomes: &[Outcome<'a>], question: impl Fn(&Outcome<'a>) -> Truth) -> Self {
        let answers = outcomes.iter().filter(|it| it.truth != Truth::No).map(question);
        answers.reduce(|a, b| if a == b { a } else { Truth::Unknown }).unwrap_or(Truth::Unknown)
    }
}

/// The key or index of each loop's current item.
pub(super) type Iteration = BTreeMap<LoopId, String>;

/// Where a result comes from.
#[derive(Clone)]
pub(super) enum Source<'a> {
    /// A value of the file, and its keys.
    Own(Vec<String>, &'a Node),
    /// A value of the chart's defaults, which the file lacks.
    Inherited(&'a Node),
    /// The template's own text.
    Literal(&'a str),
    /// A value that is not set.
    Absent,
    /// A value that is set to `null`. Whether its key remains depends on Helm's version.
    Null,
    Unknown,
}

/// One thing that an expression may yield.
#[derive(Clone)]
pub(super) struct Outcome<'a> {
    /// Whether the expression yields it.
    pub(super) truth: Truth,
    pub(super) source: Source<'a>,
    /// Whether it passes an `if`.
    is_nonempty: Truth,
}

impl<'a> Outcome<'a> {
    fn certain(source: Source<'a>) -> Self {
        let is_nonempty = match &source {
            Source::Own(_, node) | Source::Inherited(node) => Truth::of(!is_empty(node)),
            Source::Literal(text) => Truth::of(!matches!(*text, "" | "0" | "false")),
            Source::Absent | Source::Null => Truth::No,
            Source::Unknown => Truth::Unknown,
        };
        Outcome { truth: Truth::Yes, source, is_nonempty }
    }

    fn boolean(truth: Truth) -> Self {
        Outcome::certain(match truth {
            Truth::Yes => Source::Literal("true"),
            Truth::No => Source::Literal("false"),
            Truth::Unknown => Source::Unknown,
        })
    }

    /// The same outcome, under a further condition.
    pub(super) fn when(self, condition: Truth) -> Self {
        Outcome { truth: self.truth.min(condition), ..self }
    }

    pub(super) fn node(&self) -> Option<&'a Node> {
        match self.source {
            Source::Own(_, node) | Source::Inherited(node) => Some(node),
            _ => None,
        }
    }

    /// What a template prints for it, if it is a known scalar.
    pub(super) fn text(&self) -> Option<&'a str> {
        match self.source {
            Source::Own(_, node) | Source::Inherited(node) => boolean_text(node).or(node.literal()),
            Source::Literal(text) => Some(text),
            Source::Absent | Source::Null => Some(""),
            Source::Unknown => None,
        }
    }

    fn is_nil(&self) -> bool {
        matches!(self.source, Source::Absent | Source::Null)
    }

    fn is_set(&self) -> Truth {
        match self.source {
            Source::Absent => Truth::No,
            Source::Null | Source::Unknown => Truth::Unknown,
            _ => Truth::Yes,
        }
    }

    fn equals(&self, other: &Self) -> Truth {
        match (self.text(), other.text()) {
            // Some functions turn a missing value into an empty string, and the two are not equal.
            (Some(""), Some("")) if self.is_nil() || other.is_nil() => Truth::Unknown,
            (Some(left), Some(right)) => Truth::of(left == right),
            _ => Truth::Unknown,
        }
    }
}

/// Helm reads YAML 1.1, in which these words are booleans unless they are in quotes.
fn boolean_text(node: &Node) -> Option<&'static str> {
    match node.text.to_ascii_lowercase().as_str() {
        _ if node.is_quoted => None,
        "true" | "yes" | "y" | "on" => Some("true"),
        "false" | "no" | "n" | "off" => Some("false"),
        _ => None,
    }
}

/// Whether Go takes a value for empty.
fn is_empty(node: &Node) -> bool {
    match &node.kind {
        Kind::List(children) | Kind::Map(children) => children.is_empty(),
        _ if node.is_quoted => node.text.is_empty(),
        _ => matches!(node.text.as_str(), "0" | "0.0") || boolean_text(node) == Some("false"),
    }
}

/// The outcomes of `then` if the condition holds, and else those of `otherwise`.
fn choose<'a>(condition: Truth, then: Vec<Outcome<'a>>, otherwise: Vec<Outcome<'a>>) -> Vec<Outcome<'a>> {
    let then = then.into_iter().map(|it| it.when(condition));
    then.chain(otherwise.into_iter().map(|it| it.when(condition.negated()))).collect()
}

pub(super) struct Values<'a> {
    /// The file that is being read, unless that is a template.
    pub(super) own: Option<&'a ValueIndex>,
    /// `None` if they are unknown.
    pub(super) defaults: Option<&'a ValueIndex>,
    pub(super) mutations: &'a Mutations,
}

impl<'a> Values<'a> {
    /// What an expression may yield.
    pub(super) fn outcomes(&self, expression: &'a Expression, iteration: &Iteration) -> Vec<Outcome<'a>> {
        let evaluate = |part| self.outcomes(part, iteration);
        let only = |source| vec![Outcome::certain(source)];
        match expression {
            Expression::Literal(text) => only(Source::Literal(text)),
            Expression::Absent => only(Source::Absent),
            Expression::Dictionary(members) if members.is_empty() => only(Source::Literal("")),
            Expression::Value(steps) => self.find(steps, iteration),
            Expression::Copied(value) => evaluate(value),
            Expression::Choice(parts) => {
                let [condition, then, otherwise] = &**parts;
                choose(self.is_nonempty(condition, iteration), evaluate(then), evaluate(otherwise))
            }
            Expression::Merged(merge, parts) => {
                let [first, second] = parts.each_ref().map(evaluate);
                let lacks_second = Truth::for_all(&second, Outcome::is_set).negated();
                let has_precedence = |it: &Outcome| match merge {
                    Merge::FillEmpty => it.is_nonempty.max(lacks_second),
                    Merge::Overwrite => it.is_set(),
                };
                choose(Truth::for_all(&first, has_precedence), first, second)
            }
            Expression::Equal(parts) => {
                let [left, right] = parts.each_ref().map(evaluate);
                let equals_right = |left: &Outcome<'a>| Truth::for_all(&right, |it| left.equals(it));
                vec![Outcome::boolean(Truth::for_all(&left, equals_right))]
            }
            Expression::IsSet(value) => {
                vec![Outcome::boolean(Truth::for_all(&evaluate(value), Outcome::is_set))]
            }
            Expression::Quoted(value) => {
                let quoted = |it: Outcome<'a>| match it.source {
                    Source::Absent | Source::Null | Source::Unknown => it,
                    _ => Outcome { is_nonempty: Truth::Yes, ..it },
                };
                evaluate(value).into_iter().map(quoted).collect()
            }
            Expression::Formatted(value) => {
                // The text `false` is not empty, and each function prints a missing value differently.
                let formatted = |it: Outcome<'a>| match it.text() {
                    None | Some("") => Outcome { is_nonempty: Truth::Unknown, ..it },
                    Some(_) => Outcome { is_nonempty: Truth::Yes, ..it },
                };
                evaluate(value).into_iter().map(formatted).collect()
            }
            _ => only(Source::Unknown),
        }
    }

    fn find(&self, steps: &[Step], iteration: &Iteration) -> Vec<Outcome<'a>> {
        let unknown = vec![Outcome::certain(Source::Unknown)];
        let Some(keys) = keys_of(steps, iteration) else { return unknown };
        let found = vec![self.lookup(&keys)];
        if self.mutations.cover(&keys) { choose(Truth::Unknown, found, unknown) } else { found }
    }

    fn lookup(&self, keys: &[String]) -> Outcome<'a> {
        let own = self.own.map_or(Lookup::Absent, |it| it.lookup(keys));
        let is_own = !matches!(own, Lookup::Absent);
        let lookup = if is_own { Some(own) } else { self.defaults.map(|it| it.lookup(keys)) };
        let mut outcome = Outcome::certain(match lookup {
            Some(Lookup::Found(node)) if matches!(node.kind, Kind::Null) => Source::Null,
            Some(Lookup::Found(node)) if is_own => Source::Own(keys.to_vec(), node),
            Some(Lookup::Found(node)) => Source::Inherited(node),
            Some(Lookup::Removed | Lookup::Absent) => Source::Absent,
            Some(Lookup::InsideText) | None => Source::Unknown,
        });
        if let Some(inherited) = self.merged_default(&outcome) {
            outcome.is_nonempty = outcome.is_nonempty.max(Truth::of(!is_empty(inherited)));
        }
        outcome
    }

    /// The default map that Helm merges into a map of the file.
    fn merged_default(&self, outcome: &Outcome<'a>) -> Option<&'a Node> {
        let is_map = |node: &Node| matches!(node.kind, Kind::Map(_));
        let Source::Own(keys, own) = &outcome.source else { return None };
        let Lookup::Found(inherited) = self.defaults?.lookup(keys) else { return None };
        let are_both_maps = is_map(own) && is_map(inherited);
        (are_both_maps && !self.own?.is_in_list(keys)).then_some(inherited)
    }

    fn is_nonempty(&self, expression: &'a Expression, iteration: &Iteration) -> Truth {
        Truth::for_all(&self.outcomes(expression, iteration), |it| it.is_nonempty)
    }

    pub(super) fn holds(&self, condition: &'a Condition, iteration: &Iteration) -> Truth {
        let (Condition::NotEmpty(subject) | Condition::Each(_, subject)) = condition;
        self.is_nonempty(subject, iteration)
    }

    /// The keys of the items that a loop visits, as far as they are known.
    pub(super) fn item_keys(&self, collection: &'a Expression, iteration: &Iteration) -> BTreeSet<String> {
        if let Expression::Merged(_, parts) = collection {
            return parts.iter().flat_map(|it| self.item_keys(it, iteration)).collect();
        }
        let mut keys = BTreeSet::new();
        for outcome in self.outcomes(collection, iteration).iter().filter(|it| it.truth != Truth::No) {
            keys.extend(outcome.node().into_iter().chain(self.merged_default(outcome)).flat_map(child_keys));
            // An overlay removes an inherited item by setting it to `null`.
            if let Source::Own(_, Node { kind: Kind::Map(members), .. }) = &outcome.source {
                for (key, _) in members.iter().filter(|(_, item)| matches!(item.kind, Kind::Null)) {
                    keys.remove(key);
                }
            }
        }
        keys
    }
}

/// `None` if a loop's current item is unknown.
fn keys_of(steps: &[Step], iteration: &Iteration) -> Option<Vec<String>> {
    let key = |step: &Step| match step {
        Step::Key(key) => Some(key.clone()),
        Step::Item(id) => iteration.get(id).cloned(),
    };
    steps.iter().map(key).collect()
}
