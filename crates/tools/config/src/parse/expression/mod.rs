//! Terraform expressions. The span of a value is where it is defined, however many references it passed through.

mod evaluate;
mod functions;

pub(crate) use evaluate::{Bindings, Evaluator, Scope, Trace};
pub(crate) use syntax::hcl::expression::Expression;

use crate::collect::CollectTree as _;
use crate::input::source::Span;
use crate::tree::{Member, Node, Value};

/// Prefixes the name of an unknown value that is an error in Terraform, which `try` and `can` catch.
pub(crate) const MISSING: char = '?';

pub(crate) fn unknown(name: impl Into<String>, span: Span) -> Node {
    Node { value: Value::Unknown(name.into()), span }
}

pub(crate) fn member(name: impl Into<String>, node: Node) -> Member {
    Member { name: name.into(), at: node.span.from, node }
}

pub(crate) fn integer(number: usize) -> Value {
    Value::Number(i64::try_from(number).unwrap_or(i64::MAX).saturating_mul(1000))
}

pub(crate) fn is_unknown(node: &Node) -> bool {
    matches!(node.value, Value::Unknown(_))
}

fn is_error(node: &Node) -> bool {
    matches!(&node.value, Value::Unknown(name) if name.starts_with(MISSING))
}

/// Converts a primitive value to a string. An unknown value becomes `${name}`.
pub(crate) fn string(node: &Node) -> Option<String> {
    match &node.value {
        Value::Text(text) => Some(text.clone()),
        Value::Number(number) if number % 1000 == 0 => Some((number / 1000).to_string()),
        Value::Bool(truth) => Some(truth.to_string()),
        Value::Unknown(name) => Some(format!("${{{name}}}")),
        _ => None,
    }
}

/// Like [`string`], but only if no part is unknown.
fn known_string(node: &Node) -> Option<String> {
    string(node).filter(|it| !it.contains("${"))
}

/// The keys and values of a collection, in Terraform's order. A set is a map from each element to itself.
pub(crate) fn entries(node: &Node) -> Option<Vec<(Node, Node)>> {
    let entry = |value, it: &Node| (Node { value, span: node.span }, it.clone());
    match &node.value {
        Value::List(items) => Some(items.iter().enumerate().map(|(at, it)| entry(integer(at), it)).collect()),
        Value::Map(members) => {
            let sorted: std::collections::BTreeMap<_, _> =
                members.iter().map(|it| (&it.name, &it.node)).collect_tree();
            Some(sorted.into_iter().map(|(key, it)| entry(Value::Text(key.clone()), it)).collect())
        }
        _ => None,
    }
}
