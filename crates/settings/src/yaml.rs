//! YAML as a tree with places. The short tags of templates become what they are short for.

use crate::error::{ErrorKind, SyntaxError};
use crate::tree::{DEEPEST, Member, Node, Value, number};
use saphyr_parser::{Event, Parser, ScalarStyle, ScanError, Tag};
use std::borrow::Cow;

/// How many values aliases may repeat, so that a few lines cannot grow without end.
const MOST_REPEATED: usize = 100_000;

/// Replaces `@`, which cannot start a plain scalar. It is one character too, so positions are kept.
const MASKED_AT: &str = "\u{e000}";

/// The documents of a text. An unquoted Maven placeholder, such as `@project.version@`, is an unknown value.
pub(crate) fn read(text: &str) -> Result<Vec<Node>, SyntaxError> {
    match parse(text, None) {
        Err(error) if maven_property(&text[error.at..]).is_some() => {
            parse(text, Some(&text.replace('@', MASKED_AT)))
        }
        result => result,
    }
}

/// The name in the `@name@` that starts a text.
fn maven_property(text: &str) -> Option<&str> {
    let (name, _) = text.strip_prefix('@')?.split_once('@')?;
    (!name.is_empty() && name.bytes().all(|it| it.is_ascii_alphanumeric() || b"._-".contains(&it)))
        .then_some(name)
}

fn parse(text: &str, masked: Option<&str>) -> Result<Vec<Node>, SyntaxError> {
    let places = Places::of(text);
    let mut tree = Tree::default();
    for event in Parser::new_from_str(masked.unwrap_or(text)) {
        let (event, span) = event.map_err(|error| broken(&error, text, &places))?;
        let (from, to) = (places.byte(span.start.index()), places.byte(span.end.index()));
        if tree.open.len() > DEEPEST as usize {
            return Err(SyntaxError { kind: ErrorKind::TooDeep, at: from });
        }
        match event {
            Event::Scalar(value, style, anchor, tag) => {
                let value = if masked.is_some() { Cow::Owned(value.replace(MASKED_AT, "@")) } else { value };
                let is_plain = style == ScalarStyle::Plain && tag.is_none();
                let value = if is_plain { plain(&value) } else { Value::Text(value.into_owned()) };
                tree.push(anchor, tag.as_deref(), Node::new(value, from, to));
            }
            Event::SequenceStart(anchor, tag) => {
                tree.open.push(Open {
                    anchor,
                    tag: tag.map(Cow::into_owned),
                    from,
                    is_map: false,
                    items: Vec::new(),
                });
            }
            Event::MappingStart(anchor, tag) => {
                tree.open.push(Open {
                    anchor,
                    tag: tag.map(Cow::into_owned),
                    from,
                    is_map: true,
                    items: Vec::new(),
                });
            }
            Event::SequenceEnd | Event::MappingEnd => tree.close(text, from, to),
            Event::Alias(anchor) => {
                let known =
                    tree.anchors.iter().rev().find(|(it, _)| *it == anchor).map(|(_, node)| node.clone());
                let node = Node::new(known.map_or(Value::Null, |it| it.value), from, to);
                tree.repeated += node.weight();
                if tree.repeated > MOST_REPEATED {
                    return Err(SyntaxError { kind: ErrorKind::TooDeep, at: from });
                }
                tree.push(0, None, node);
            }
            _ => {}
        }
    }
    Ok(tree.documents)
}

fn broken(error: &ScanError, text: &str, places: &Places) -> SyntaxError {
    let at = places.byte(error.marker().index());
    let start = text[..at].rfind('\n').map_or(0, |it| it + 1);
    let line = text[start..].lines().next().unwrap_or_default();
    let indent = &line[..line.len() - line.trim_start().len()];
    let kind = if indent.contains('\t') { ErrorKind::Tab } else { ErrorKind::InvalidYaml };
    SyntaxError { kind, at }
}

/// What is begun and not closed.
struct Open {
    anchor: usize,
    tag: Option<Tag>,
    from: usize,
    is_map: bool,
    /// Of a map, names and values in turn.
    items: Vec<Node>,
}

#[derive(Default)]
struct Tree {
    open: Vec<Open>,
    documents: Vec<Node>,
    anchors: Vec<(usize, Node)>,
    repeated: usize,
}

impl Tree {
    fn push(&mut self, anchor: usize, tag: Option<&Tag>, node: Node) {
        let node = tagged(tag, node);
        if anchor > 0 {
            self.anchors.push((anchor, node.clone()));
        }
        match self.open.last_mut() {
            Some(open) => open.items.push(node),
            None => self.documents.push(node),
        }
    }

    fn close(&mut self, text: &str, end: usize, to: usize) {
        let Some(Open { anchor, tag, from, is_map, items }) = self.open.pop() else { return };
        // A block ends where its last value does; the parser tells the start of what follows.
        let to = items.last().map_or(to, |last| if to > last.span.to { last.span.to } else { to });
        let is_flow = text[from..].starts_with(['{', '[']) && text[end..].starts_with(['}', ']']);
        let to = if is_flow { end + 1 } else { to };
        let value = if is_map { Value::Map(members(items)) } else { Value::List(items) };
        self.push(anchor, tag.as_ref(), Node::new(value, from, to));
    }
}

/// Names with their values; what `<<` brings in comes first, so that a name of the map itself wins.
fn members(items: Vec<Node>) -> Vec<Member> {
    let mut merged = Vec::new();
    let mut own = Vec::new();
    let mut items = items.into_iter();
    while let (Some(name), Some(node)) = (items.next(), items.next()) {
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
fn tagged(tag: Option<&Tag>, node: Node) -> Node {
    let Some(tag) = tag.filter(|it| it.handle == "!") else { return node };
    let name = match tag.suffix.as_str() {
        "Ref" | "Condition" => tag.suffix.clone(),
        suffix => format!("Fn::{suffix}"),
    };
    let span = node.span;
    Node { value: Value::Map(vec![Member { name, at: span.from, node }]), span }
}

fn plain(text: &str) -> Value {
    if let Some(name) = maven_property(text) {
        return Value::Unknown(name.to_owned());
    }
    match text {
        "" | "~" | "null" | "Null" | "NULL" => Value::Null,
        "true" | "True" | "TRUE" | "yes" | "Yes" => Value::Bool(true),
        "false" | "False" | "FALSE" | "no" | "No" => Value::Bool(false),
        _ => number(text).map_or_else(|| Value::Text(text.to_owned()), Value::Number),
    }
}

/// Bytes of characters: the parser counts characters.
struct Places {
    /// Where each character begins; empty where all are single bytes.
    starts: Vec<usize>,
    length: usize,
}

impl Places {
    fn of(text: &str) -> Self {
        let starts =
            if text.is_ascii() { Vec::new() } else { text.char_indices().map(|(at, _)| at).collect() };
        Places { starts, length: text.len() }
    }

    fn byte(&self, character: usize) -> usize {
        if self.starts.is_empty() {
            character.min(self.length)
        } else {
            self.starts.get(character).copied().unwrap_or(self.length)
        }
    }
}
