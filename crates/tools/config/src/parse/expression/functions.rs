//! Terraform's operators and the built-in functions that queue settings are written with. `None` means unknown.

use super::{MISSING, entries, integer, is_error, is_unknown, known_string, member, string, unknown};
use crate::input::source::Span;
use crate::parse::json;
use crate::tree::{Node, Value};
use std::collections::BTreeSet;

/// Limits the size of the strings that `join`, `replace` and `split` work on, in bytes.
const MAX_STRING: usize = 1 << 16;

pub(super) fn elements(node: &Node) -> Option<Vec<Node>> {
    Some(entries(node)?.into_iter().map(|(_, value)| value).collect())
}

pub(super) fn child<'a>(node: &'a Node, key: &str) -> Option<&'a Node> {
    let member = node.members().iter().rfind(|it| it.name == key).map(|it| &it.node);
    member.or_else(|| node.items().get(key.parse::<usize>().ok()?))
}

/// Whether a key that was not found is certainly absent.
pub(super) fn lacks(node: &Node, key: &str) -> bool {
    !is_unknown(node) && !key.contains("${") && node.members().iter().all(|it| !it.name.contains("${"))
}

pub(super) fn equal(left: &Node, right: &Node) -> Option<bool> {
    match (entries(left), entries(right)) {
        _ if is_unknown(left) || is_unknown(right) => None,
        _ if left.value == Value::Null || right.value == Value::Null => Some(left.value == right.value),
        (Some(a), Some(b)) => a.iter().zip(&b).try_fold(a.len() == b.len(), |all, (a, b)| {
            Some(all && equal(&a.0, &b.0)? && equal(&a.1, &b.1)?)
        }),
        (None, None) => Some(known_string(left)? == known_string(right)?),
        _ => Some(false),
    }
}

pub(super) fn arithmetic(operator: &str, left: &Node, right: &Node) -> Option<Value> {
    let (a, b) = (i128::from(left.thousandths()?), i128::from(right.thousandths()?));
    let number = match operator {
        "+" => a + b,
        "-" => a - b,
        "*" => a * b / 1000,
        "/" => (a * 1000).checked_div(b)?,
        "%" => a.checked_rem(b)?,
        "<" => return Some(Value::Bool(a < b)),
        ">" => return Some(Value::Bool(a > b)),
        "<=" => return Some(Value::Bool(a <= b)),
        ">=" => return Some(Value::Bool(a >= b)),
        _ => return None,
    };
    i64::try_from(number).ok().map(Value::Number)
}

pub(super) fn convert(kind: &str, node: &Node) -> Option<Value> {
    match kind {
        "number" => node.thousandths().map(Value::Number),
        "bool" => node.truth().map(Value::Bool),
        "list" => elements(node).map(Value::List),
        "set" => {
            let members = elements(node)?.into_iter().map(|it| Some(member(string(&it)?, it)));
            members.collect::<Option<_>>().map(Value::Map)
        }
        _ => None,
    }
}

/// Evaluates the functions that return an argument or a part of one. The result keeps the span of its definition.
pub(super) fn select(name: &str, arguments: &[Node], span: Span) -> Option<Node> {
    let first = |wanted: fn(&&Node) -> bool| {
        Some(
            arguments
                .iter()
                .find(wanted)
                .cloned()
                .unwrap_or_else(|| unknown(format!("{MISSING}{name}()"), span)),
        )
    };
    match (name, arguments) {
        // Policies are read as objects, so they need no encoding.
        ("jsonencode" | "tomap" | "tostring" | "sensitive" | "nonsensitive", [only]) => Some(only.clone()),
        ("jsondecode", [only]) if only.text().is_none() => Some(only.clone()),
        ("tonumber" | "tobool" | "tolist" | "toset", [only]) => Some(Node {
            value: convert(&name[2..], only).unwrap_or_else(|| only.value.clone()),
            span: only.span,
        }),
        ("try", _) => first(|it| !is_error(it)),
        ("coalesce", _) => first(|it| it.value != Value::Null && it.text() != Some("")),
        ("coalescelist", _) => first(|it| is_unknown(it) || !it.items().is_empty()),
        ("one", [list]) => Some(elements(list)?.pop().unwrap_or(Node { value: Value::Null, span })),
        ("element", [list, index]) => {
            let index = usize::try_from(index.thousandths()? / 1000).ok()?;
            list.items().get(index.checked_rem(list.items().len())?).cloned()
        }
        ("lookup", [map, key, default @ ..]) => {
            let key = string(key)?;
            match &map.value {
                Value::Unknown(name) => Some(unknown(format!("{name}.{key}"), span)),
                _ => child(map, &key).or(default.first().filter(|_| lacks(map, &key))).cloned(),
            }
        }
        _ => None,
    }
}

/// Evaluates the functions that compute a new value.
pub(super) fn compute(name: &str, arguments: &[Node], span: Span) -> Option<Value> {
    let numbers =
        |all: &[Node]| Some(all.iter().map(Node::thousandths).collect::<Option<Vec<_>>>()?.into_iter());
    let floor = |number: i64| number.checked_sub(number.rem_euclid(1000));
    Some(match (name, arguments) {
        ("can", [only]) if is_error(only) || !is_unknown(only) => Value::Bool(!is_error(only)),
        ("max", _) => Value::Number(numbers(arguments)?.max()?),
        ("min", _) => Value::Number(numbers(arguments)?.min()?),
        ("sum", [list]) => Value::Number(numbers(&elements(list)?)?.try_fold(0, i64::checked_add)?),
        ("floor", [only]) => Value::Number(floor(only.thousandths()?)?),
        ("ceil", [only]) => Value::Number(floor(only.thousandths()?.checked_add(999)?)?),
        ("abs", [only]) => Value::Number(only.thousandths()?.checked_abs()?),
        ("length", [only]) => {
            integer(entries(only).map(|it| it.len()).or_else(|| Some(known_string(only)?.chars().count()))?)
        }
        ("contains", [list, wanted]) => {
            Value::Bool(elements(list)?.iter().try_fold(false, |any, it| Some(any || equal(it, wanted)?))?)
        }
        ("alltrue", [list]) => {
            Value::Bool(elements(list)?.iter().try_fold(true, |all, it| Some(all && it.truth()?))?)
        }
        ("anytrue", [list]) => {
            Value::Bool(elements(list)?.iter().try_fold(false, |any, it| Some(any || it.truth()?))?)
        }
        ("startswith", [text, part]) => Value::Bool(known_string(text)?.starts_with(&known_string(part)?)),
        ("endswith", [text, part]) => Value::Bool(known_string(text)?.ends_with(&known_string(part)?)),
        ("jsondecode", [only]) => json::one(only.text()?)?.value,
        ("merge", _) => {
            let maps = arguments.iter().filter(|it| it.value != Value::Null);
            Value::Map(maps.map(|it| it.is_map().then(|| it.members())).collect::<Option<Vec<_>>>()?.concat())
        }
        ("zipmap", [keys, values]) => {
            let pairs = elements(keys)?.into_iter().zip(elements(values)?);
            Value::Map(pairs.map(|(key, value)| Some(member(string(&key)?, value))).collect::<Option<_>>()?)
        }
        _ => {
            return list(name, arguments, span)
                .map(Value::List)
                .or_else(|| text(name, arguments).map(Value::Text));
        }
    })
}

fn list(name: &str, arguments: &[Node], span: Span) -> Option<Vec<Node>> {
    Some(match (name, arguments) {
        ("keys", [map]) => entries(map)?.into_iter().map(|(key, _)| key).collect(),
        ("values", [map]) => elements(map)?,
        ("concat", _) => arguments.iter().map(elements).collect::<Option<Vec<_>>>()?.concat(),
        ("flatten", [only]) => flatten(only)?,
        ("compact", [only]) => {
            elements(only)?.into_iter().filter(|it| string(it).is_some_and(|it| !it.is_empty())).collect()
        }
        ("distinct", [only]) => {
            let (mut items, mut seen) = (elements(only)?, BTreeSet::new());
            items.iter().all(|it| known_string(it).is_some()).then_some(())?;
            items.retain(|it| seen.insert(string(it)));
            items
        }
        ("range", [limit]) => {
            // Terraform has the same limit.
            let limit = usize::try_from(limit.thousandths()? / 1000).ok().filter(|it| *it <= 1024)?;
            (0..limit).map(|it| Node { value: integer(it), span }).collect()
        }
        ("split", [separator, text]) => {
            let separator = known_string(separator).filter(|it| !it.is_empty())?;
            let text = known_string(text).filter(|it| it.len() < MAX_STRING)?;
            text.split(&separator).map(|it| Node { value: Value::Text(it.to_owned()), span }).collect()
        }
        _ => return None,
    })
}

fn flatten(node: &Node) -> Option<Vec<Node>> {
    match &node.value {
        Value::List(items) => Some(items.iter().map(flatten).collect::<Option<Vec<_>>>()?.concat()),
        Value::Unknown(_) => None,
        _ => Some(vec![node.clone()]),
    }
}

fn text(name: &str, arguments: &[Node]) -> Option<String> {
    match (name, arguments) {
        _ if arguments.iter().any(is_error) => None,
        ("lower", [only]) => Some(known_string(only)?.to_lowercase()),
        ("upper", [only]) => Some(known_string(only)?.to_uppercase()),
        ("trimspace", [only]) => Some(only.text()?.trim().to_owned()),
        ("trimsuffix", [text, suffix]) => {
            let text = known_string(text)?;
            Some(text.strip_suffix(&known_string(suffix)?).unwrap_or(&text).to_owned())
        }
        ("replace", [text, old, new]) => {
            let (text, old, new) = (known_string(text)?, known_string(old)?, string(new)?);
            let is_regex = old.len() > 1 && old.starts_with('/') && old.ends_with('/');
            (!is_regex && text.len().saturating_mul(new.len()) < MAX_STRING).then(|| text.replace(&old, &new))
        }
        ("join", [separator, list]) => {
            let (separator, parts) =
                (string(separator)?, elements(list)?.iter().map(string).collect::<Option<Vec<_>>>()?);
            (separator.len().saturating_mul(parts.len()) < MAX_STRING).then(|| parts.join(&separator))
        }
        ("format", [pattern, values @ ..]) => {
            let (mut pieces, mut values) = (pattern.text()?.split('%'), values.iter());
            let start = pieces.next()?.to_owned();
            pieces.try_fold(start, |text, it| {
                Some(text + &string(values.next()?)? + it.strip_prefix(['s', 'd', 'v'])?)
            })
        }
        _ => None,
    }
}
