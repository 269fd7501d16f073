//! Converts parsed Terraform to the readers' values. Block labels become nested keys, as in `.tf.json`.

use super::from_tokens;
use super::tree::{Kind, Node};
use syntax::hcl::expression::{Expression, Kind as Form};
use syntax::hcl::{self, Block, Body};
use syntax::span::FileId;
use syntax::tokens;
use syntax::tree::{DEEPEST, Value};

/// Returns `None` if the text is not Terraform.
pub(super) fn document(text: &str) -> Option<Node> {
    // A pasted fragment may use a `...` line for omitted code.
    let blank = |line: &str| if line.trim() == "..." { line.replace('.', " ") } else { line.to_owned() };
    let text: String = text.split_inclusive('\n').map(blank).collect();
    body(&text, &hcl::read(&text, FileId::DETACHED).ok()?, 0, 0)
}

fn body(text: &str, body: &Body, start: usize, depth: usize) -> Option<Node> {
    let mut members = Vec::new();
    for it in &body.attributes {
        members.push((it.at, it.name.clone(), value(text, &Expression::parse(text, it.expression))));
    }
    for it in &body.blocks {
        members.push((it.span.from, it.kind.clone(), block(text, it, depth)?));
    }
    members.sort_by_key(|(at, ..)| *at);
    let offset = members.first().map_or(start, |(at, ..)| *at);
    Some(Node::map(offset, members.into_iter().map(|(_, key, node)| (key, node)).collect()))
}

fn block(text: &str, block: &Block, depth: usize) -> Option<Node> {
    let depth = depth + 1 + block.labels.len();
    if depth > DEEPEST as usize {
        return None;
    }
    let after = |at: usize, name: &str| {
        let quotes = if text[at..].starts_with('"') { 2 } else { 0 };
        hcl::space(text, at + name.len() + quotes, false)
    };
    let (mut at, mut labels) = (after(block.span.from, &block.kind), Vec::new());
    for label in &block.labels {
        labels.push((at, label.clone()));
        at = after(at, label);
    }
    let inner = body(text, &block.body, at, depth)?;
    Some(labels.into_iter().rfold(inner, |node, (at, label)| Node::map(at, vec![(label, node)])))
}

fn value(text: &str, expression: &Expression) -> Node {
    let offset = expression.span.from;
    let source = &text[offset..expression.span.to];
    match &expression.kind {
        Form::Literal(Value::Null) => Node::new(offset, "", Kind::Null),
        Form::Literal(Value::Bool(_) | Value::Number(_)) => Node::new(offset, source, Kind::Literal),
        Form::List(items) => Node::list(offset, items.iter().map(|item| value(text, item)).collect()),
        Form::Object(members) => {
            let member = |(key, item): &(Expression, Expression)| {
                (text[key.span.from..key.span.to].trim_matches('"').to_owned(), value(text, item))
            };
            Node::map(
                members.first().map_or(offset, |(key, _)| key.span.from),
                members.iter().map(member).collect(),
            )
        }
        // A string is editable, or not, by the same rules as in any other code.
        _ => {
            let node = from_tokens::value(&tokens::tokenize(source));
            Node { offset: offset + node.offset, ..node }
        }
    }
}
