//! Converts parsed YAML and JSON to the readers' values, and decides which of them can be edited in place.

use super::tree::{Kind, Node, is_key};
use super::{Output, template};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::field::Field;
use crate::parse::field_error::FieldErrorCode;
use std::collections::BTreeSet;
use std::ops::Range;
use syntax::ErrorKind;
use syntax::yaml::{self, Content, Element, Style};

/// How a value is used.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Usage {
    Once,
    /// Inside an anchor, so an edit would change its aliases too.
    Anchored,
    /// Through an alias. Errors in the value were already reported at the anchor.
    Aliased,
}

/// Returns the documents that precede the first error.
pub(super) fn documents(text: &str, out: &mut Output) -> Vec<Node> {
    let stream = yaml::parse(&template::mask(text, out));
    let documents = stream.documents.iter().map(|it| convert(text, it, Usage::Once, out)).collect();
    if let Some((error, reason)) = stream.error {
        let diagnostic = match error.kind {
            ErrorKind::TooDeep => Diagnostic::error("too_complex"),
            ErrorKind::Syntax => Diagnostic::error("yaml_syntax").with("reason", reason),
        };
        out.report(error.at.min(text.trim_end().len()), diagnostic);
    }
    documents
}

fn convert(text: &str, element: &Element, usage: Usage, out: &mut Output) -> Node {
    let offset = element.span.start;
    let usage = if element.has_anchor { usage.max(Usage::Anchored) } else { usage };
    match (&element.content, element.tag.as_deref()) {
        (Content::Scalar { value, style, .. }, None | Some("Sub")) => {
            scalar(text, element.span.clone(), value, *style, usage != Usage::Once)
        }
        (Content::Scalar { value, .. }, Some(tag)) => {
            Node::new(offset, &format!("!{tag} {value}"), Kind::Dynamic)
        }
        (Content::Sequence(items), tag) => {
            let items = items.iter().map(|it| convert(text, it, usage, out)).collect();
            tag.map_or_else(
                || Node::list(offset, items),
                |tag| Node::new(offset, &format!("!{tag}"), Kind::Dynamic),
            )
        }
        (Content::Mapping(pairs), _) => {
            let pairs: Vec<_> =
                pairs.iter().map(|pair| pair.each_ref().map(|it| convert(text, it, usage, out))).collect();
            mapping(offset, &pairs, usage, out)
        }
        (Content::Alias(Some(target)), _) => Node { offset, ..convert(text, target, Usage::Aliased, out) },
        (Content::Alias(None), _) => Node::new(offset, "*", Kind::Dynamic),
    }
}

/// The error for a scalar of [`Kind::Unquoted`].
pub(super) fn needs_quotes(node: &Node) -> Diagnostic {
    Diagnostic::invalid(Field::Minute, FieldErrorCode::NeedsQuotes, &node.text)
        .with("fix", format!("\"{}\"", node.text))
}

fn scalar(text: &str, span: Range<usize>, value: &str, style: Style, is_shared: bool) -> Node {
    let is_plain = style == Style::Plain;
    let offset = span.start + usize::from(style == Style::Quoted);
    let source = text.get(span).unwrap_or_default();
    // Moving `5-59/10` can produce a leading `*`, which a plain scalar must not have.
    let is_fragile =
        is_plain && value.split(' ').next().is_some_and(|it| it.contains('-') && it.contains('/'));
    let (value, kind) = match value {
        _ if is_plain && yaml::is_null(value) => ("", Kind::Null),
        _ if value.contains("____") && source.contains("{{") => (source.trim(), Kind::Dynamic),
        _ if value.contains('$') || value.contains("<%") => (value, Kind::Dynamic),
        _ if is_plain && source.starts_with(['*', '@']) => (source, Kind::Unquoted),
        _ if is_shared || is_fragile || text.get(offset..offset + value.len()) != Some(value) => {
            (value, Kind::Literal)
        }
        _ => (value, Kind::Editable),
    };
    Node { is_quoted: !is_plain, ..Node::new(offset, value.trim_end(), kind) }
}

/// Whether a value that a later one overrides has a schedule, or is a setting of the schedule beside it.
fn affects_schedule(key: &Node, value: &Node, siblings: &[[Node; 2]]) -> bool {
    const SETTINGS: [&str; 8] = [
        "timezone",
        "suspend",
        "concurrencypolicy",
        "startingdeadlineseconds",
        "enabled",
        "state",
        "scheduleexpressiontimezone",
        "rate",
    ];
    let is_schedule = |key: &str| ["schedule", "cron", "scheduleexpression"].iter().any(|it| is_key(key, it));
    let mut has_schedule = is_schedule(&key.text);
    value.walk(&mut |path| has_schedule |= path.last().is_some_and(|(key, _)| is_schedule(key)));
    let is_setting = SETTINGS.iter().any(|it| is_key(&key.text, it));
    has_schedule || (is_setting && siblings.iter().any(|[key, _]| is_schedule(&key.text)))
}

/// Pairs keys with values and applies merge keys. A CloudFormation function becomes a dynamic value.
fn mapping(offset: usize, pairs: &[[Node; 2]], usage: Usage, out: &mut Output) -> Node {
    if let [[key, value]] = pairs
        && (key.text == "Ref" || (key.text.starts_with("Fn::") && !key.text.starts_with("Fn::ForEach")))
    {
        return Node::new(offset, &format!("!{} {}", key.text, value.text), Kind::Dynamic);
    }
    let (mut members, mut keys) = (Vec::new(), BTreeSet::new());
    for [key, value] in pairs.iter().rev().filter(|[key, _]| key.text != "<<") {
        if keys.insert(&key.text) {
            members.push((key.text.clone(), value.clone()));
        } else if usage != Usage::Aliased {
            // In a template, each branch of a condition may set the same key.
            let diagnostic = if out.is_template() {
                Diagnostic::note("template_branch")
            } else if affects_schedule(key, value, pairs) {
                Diagnostic::warning("duplicate_key")
            } else {
                Diagnostic::note("duplicate_key")
            };
            out.report(key.offset, diagnostic.with("setting", &key.text));
        }
    }
    members.reverse();
    for source in pairs.iter().filter(|[key, _]| key.text == "<<").flat_map(|[_, value]| value.items()) {
        for (key, value) in source.children().iter().filter(|(key, _)| keys.insert(key)) {
            members.push((key.clone(), Node { offset: source.offset, ..value.clone() }));
        }
    }
    Node::map(offset, members)
}
