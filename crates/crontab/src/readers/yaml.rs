//! Parses YAML and JSON into a tree, with bounded depth and alias expansion.

use super::tree::{Kind, MAX_DEPTH, Node};
use super::{Output, lines};
use crate::diagnostic::Diagnostic;
use crate::fault::{FaultCode, Field};
use saphyr_parser::{Event, Parser, ScalarStyle};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The most nodes plus bytes of text that aliases may add.
const MAX_EXPANSION: usize = 500_000;

/// A collection whose end has not been reached.
struct Open {
    offset: usize,
    anchor: usize,
    tag: Option<String>,
    children: Vec<Node>,
}

/// Returns the documents that precede the first error.
pub(super) fn parse(text: &str, out: &mut Output) -> Vec<Node> {
    let masked = mask(text, out);
    let offsets: Vec<usize> = masked.char_indices().map(|(offset, _)| offset).collect();
    let byte = |index: usize| offsets.get(index).copied().unwrap_or(text.len());
    let (mut documents, mut stack) = (Vec::new(), Vec::<Open>::new());
    let (mut anchors, mut expansion) = (BTreeMap::<usize, Node>::new(), 0);
    for event in Parser::new_from_str(&masked) {
        let (event, span) = match event {
            Ok((event, span)) => (event, byte(span.start.index())..byte(span.end.index())),
            Err(error) => {
                let offset = byte(error.marker().index()).min(text.trim_end().len());
                out.report(offset, Diagnostic::error("yaml_syntax").with("reason", error.info()));
                break;
            }
        };
        let (offset, mut depth) = (span.start, stack.len());
        let finished = match event {
            Event::SequenceStart(anchor, tag) | Event::MappingStart(anchor, tag) => {
                let tag = tag.filter(|tag| tag.handle == "!").map(|tag| tag.suffix.clone());
                stack.push(Open { offset, anchor, tag, children: Vec::new() });
                None
            }
            Event::SequenceEnd => stack.pop().map(|open| match open.tag {
                Some(tag) => (open.anchor, Node::new(open.offset, &format!("!{tag}"), Kind::Dynamic)),
                None => (open.anchor, Node::list(open.offset, open.children)),
            }),
            Event::MappingEnd => stack.pop().map(|open| (open.anchor, mapping(&open, out))),
            Event::Scalar(value, style, anchor, tag) => {
                let is_shared = anchor != 0 || stack.iter().any(|open| open.anchor != 0);
                let node = match tag.filter(|tag| tag.handle == "!" && tag.suffix != "Sub") {
                    Some(tag) => Node::new(offset, &format!("!{} {value}", tag.suffix), Kind::Dynamic),
                    None => scalar(text, span, &value, style, is_shared),
                };
                Some((anchor, node))
            }
            Event::Alias(anchor) => {
                // An alias inside its own anchor has no finished value.
                let node =
                    anchors.get(&anchor).cloned().unwrap_or_else(|| Node::new(offset, "*", Kind::Dynamic));
                node.walk(&mut |path| {
                    expansion += path.last().map_or(0, |(key, node)| 1 + key.len() + node.text.len());
                    depth = depth.max(stack.len() + path.len());
                });
                Some((0, Node { offset, ..node }))
            }
            _ => None,
        };
        if depth > MAX_DEPTH || expansion > MAX_EXPANSION {
            out.report(offset, Diagnostic::error("too_complex"));
            break;
        }
        if let Some((anchor, node)) = finished {
            if anchor != 0 {
                anchors.insert(anchor, node.clone());
            }
            stack.last_mut().map_or(&mut documents, |open| &mut open.children).push(node);
        }
    }
    documents
}

/// The error for a scalar of [`Kind::Unquoted`].
pub(super) fn needs_quotes(node: &Node) -> Diagnostic {
    Diagnostic::invalid(Field::Minute, FaultCode::NeedsQuotes, &node.text)
        .with("fix", format!("\"{}\"", node.text))
}

fn scalar(text: &str, span: Range<usize>, value: &str, style: ScalarStyle, is_shared: bool) -> Node {
    let is_plain = style == ScalarStyle::Plain;
    let offset =
        span.start + usize::from(matches!(style, ScalarStyle::SingleQuoted | ScalarStyle::DoubleQuoted));
    let source = text.get(span).unwrap_or_default();
    // Moving `5-59/10` can produce a leading `*`, which a plain scalar must not have.
    let is_fragile =
        is_plain && value.split(' ').next().is_some_and(|it| it.contains('-') && it.contains('/'));
    let (value, kind) = match value {
        "" | "~" | "null" if is_plain => ("", Kind::Null),
        _ if value.contains("____") && source.contains("{{") => (source.trim(), Kind::Dynamic),
        _ if value.contains('$') => (value, Kind::Dynamic),
        _ if is_plain && source.starts_with(['*', '@']) => (source, Kind::Unquoted),
        _ if is_shared || is_fragile || text.get(offset..offset + value.len()) != Some(value) => {
            (value, Kind::Literal)
        }
        _ => (value, Kind::Editable),
    };
    Node::new(offset, value.trim_end(), kind)
}

/// Pairs keys with values and applies merge keys. A CloudFormation function becomes a dynamic value.
fn mapping(open: &Open, out: &mut Output) -> Node {
    let (pairs, _) = open.children.as_chunks::<2>();
    if let [[key, value]] = pairs
        && (key.text == "Ref" || (key.text.starts_with("Fn::") && !key.text.starts_with("Fn::ForEach")))
    {
        return Node::new(open.offset, &format!("!{} {}", key.text, value.text), Kind::Dynamic);
    }
    let (mut members, mut keys) = (Vec::new(), BTreeSet::new());
    for [key, value] in pairs.iter().rev().filter(|[key, _]| key.text != "<<") {
        if keys.insert(&key.text) {
            members.push((key.text.clone(), value.clone()));
        } else if out.diagnostics.first().is_some_and(|it| it.code == "template") {
            // Each branch of a condition may set the same key.
            out.report(key.offset, Diagnostic::note("template_branch").with("setting", &key.text));
        } else {
            out.report(key.offset, Diagnostic::warning("duplicate_key").with("setting", &key.text));
        }
    }
    members.reverse();
    for source in pairs.iter().filter(|[key, _]| key.text == "<<").flat_map(|[_, value]| value.items()) {
        for (key, value) in source.children().iter().filter(|(key, _)| keys.insert(key)) {
            members.push((key.clone(), Node { offset: source.offset, ..value.clone() }));
        }
    }
    Node::map(open.offset, members)
}

/// Hides template actions and unquoted schedules from the parser. Byte offsets stay the same.
fn mask(text: &str, out: &mut Output) -> String {
    let mut bytes = text.as_bytes().to_vec();
    let (mut masked_until, mut first_directive) = (0, None);
    for (offset, line) in lines(text).filter(|(_, line)| !line.trim_start().starts_with('#')) {
        if let Some((key, value)) = line.split_once(": ")
            && matches!(key.trim_start_matches([' ', '-']), "schedule" | "cron")
            && ["* ", "*/", "@"].iter().any(|prefix| value.trim_start().starts_with(prefix))
        {
            bytes[offset + line.len() - value.trim_start().len()] = b'_';
        }
        let mut is_leading = true;
        for (column, _) in line.match_indices('{') {
            let start = offset + column;
            let close = match line.get(column..column + 2) {
                _ if start < masked_until || line[..column].ends_with('$') => continue,
                Some("{{") => "}}",
                Some("{%") => "%}",
                _ => continue,
            };
            is_leading = is_leading && text[offset.max(masked_until)..start].trim().is_empty();
            let rest = if is_leading { &text[start..] } else { &line[column..] };
            let Some(length) = rest.find(close) else { break };
            masked_until = start + length + close.len();
            let after = text[masked_until..].trim_start_matches([' ', '\t', '\r']);
            is_leading &= after.is_empty() || after.starts_with(['\n', '{', '#']);
            if is_leading {
                first_directive.get_or_insert(start);
            }
            // `key: {{ toYaml . | nindent 4 }}` expands to a block that later lines may continue.
            let is_block = is_leading || rest[..length].contains("nindent");
            for byte in bytes[start..masked_until].iter_mut().filter(|byte| **byte != b'\n') {
                *byte = if is_block { b' ' } else { b'_' };
            }
        }
    }
    if let Some(offset) = first_directive {
        out.report(offset, Diagnostic::warning("template"));
    }
    let masked = String::from_utf8_lossy(&bytes);
    // JSON allows tabs where YAML does not.
    if masked.trim_start().starts_with(['{', '[']) { masked.replace('\t', " ") } else { masked.into_owned() }
}
