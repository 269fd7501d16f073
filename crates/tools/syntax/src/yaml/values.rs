//! Interprets YAML as a value tree: scalar types, merge keys, aliases and the short tags of CloudFormation.

use super::{Content, Element, Style, parse, parse_masked};
use crate::error::Error;
use crate::tree::{Member, Node, Value, number};

/// Replaces `@`, which cannot start a plain scalar. It is one character too, so positions are kept.
const MASKED_AT: &str = "\u{e000}";

/// The documents of a text. An unquoted Maven placeholder, such as `@project.version@`, is an unknown value.
///
/// # Errors
/// If any document is invalid, is nested too deeply or repeats too much through aliases.
pub fn read(text: &str) -> Result<Vec<Node>, Error> {
    let mut stream = parse(text);
    let is_masked =
        stream.error.as_ref().is_some_and(|(error, _)| maven_property(&text[error.at..]).is_some());
    if is_masked {
        stream = parse_masked(text, &text.replace('@', MASKED_AT));
    }
    match stream.error {
        Some((error, _)) => Err(error),
        None => Ok(stream.documents.into_iter().map(|it| node(&it, is_masked)).collect()),
    }
}

/// The name in the `@name@` that starts a text.
fn maven_property(text: &str) -> Option<&str> {
    let (name, _) = text.strip_prefix('@')?.split_once('@')?;
    (!name.is_empty() && name.bytes().all(|it| it.is_ascii_alphanumeric() || b"._-".contains(&it)))
        .then_some(name)
}

fn node(element: &Element, is_masked: bool) -> Node {
    let value = match &element.content {
        Content::Scalar { value, style, is_tagged } => {
            let text = if is_masked { value.replace(MASKED_AT, "@") } else { value.clone() };
            if *style == Style::Plain && !is_tagged { plain(&text) } else { Value::Text(text) }
        }
        Content::Sequence(items) => Value::List(items.iter().map(|it| node(it, is_masked)).collect()),
        Content::Mapping(pairs) => Value::Map(members(
            pairs.iter().map(|[key, value]| (node(key, is_masked), node(value, is_masked))),
        )),
        Content::Alias(target) => target.as_ref().map_or(Value::Null, |it| node(it, is_masked).value),
    };
    tagged(element.tag.as_deref(), Node::new(value, element.span.start, element.span.end))
}

/// Builds a map's members. Those merged in by `<<` come first, so that the map's own keys override them.
fn members(pairs: impl Iterator<Item = (Node, Node)>) -> Vec<Member> {
    let mut merged = Vec::new();
    let mut own = Vec::new();
    for (name, node) in pairs {
        let at = name.span.from;
        let name = match name.value {
            Value::Text(text) => text,
            Value::Number(number) => (number / 1000).to_string(),
            Value::Bool(truth) => truth.to_string(),
            _ => String::new(),
        };
        match (name.as_str(), &node.value) {
            ("<<", Value::Map(members)) => merged.extend(members.iter().cloned()),
            ("<<", Value::List(maps)) => {
                merged.extend(maps.iter().rev().flat_map(|it| it.members().iter().cloned()));
            }
            _ => own.push(Member { name, at, node }),
        }
    }
    merged.extend(own);
    merged
}

/// `!GetAtt x` is `{"Fn::GetAtt": x}`, as the same template says in JSON.
fn tagged(tag: Option<&str>, node: Node) -> Node {
    let Some(tag) = tag else { return node };
    let name = match tag {
        "Ref" | "Condition" => tag.to_owned(),
        suffix => format!("Fn::{suffix}"),
    };
    let span = node.span;
    Node { value: Value::Map(vec![Member { name, at: span.from, node }]), span }
}

/// Whether a scalar without quotes is null, by YAML's core schema.
pub fn is_null(plain: &str) -> bool {
    matches!(plain, "" | "~" | "null" | "Null" | "NULL")
}

fn plain(text: &str) -> Value {
    if let Some(name) = maven_property(text) {
        return Value::Unknown(name.to_owned());
    }
    match text {
        _ if is_null(text) => Value::Null,
        "true" | "True" | "TRUE" | "yes" | "Yes" => Value::Bool(true),
        "false" | "False" | "FALSE" | "no" | "No" => Value::Bool(false),
        _ => number(text).map_or_else(|| Value::Text(text.to_owned()), Value::Number),
    }
}
