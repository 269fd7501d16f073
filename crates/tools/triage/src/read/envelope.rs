//! Removes what a framework's envelope adds to each publish, whichever broker carries it. Each reader describes its own envelope.

use crate::read::families::{ENVELOPES, lambda};
use crate::read::json::{Node, Object, write_string};

/// How many envelopes can be inside each other.
const MAX_NESTING: usize = 4;

/// A JSON envelope.
pub(crate) struct Envelope {
    /// The fields that identify it.
    pub(super) marks: &'static [&'static str],
    pub(super) payload: &'static str,
    /// The fields that can differ between two publishes of one payload.
    pub(super) added: &'static [&'static str],
}

impl Envelope {
    pub(crate) fn of(object: &Object<'_>) -> Option<&'static Self> {
        ENVELOPES.iter().find(|it| it.marks.iter().all(|mark| object.has(mark)))
    }

    pub(crate) fn adds(&self, name: &str) -> bool {
        self.added.iter().any(|it| it.eq_ignore_ascii_case(name))
    }
}

/// Whether to keep the W3C trace context of an envelope and of its attributes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Trace {
    Keep,
    Drop,
}

impl Trace {
    fn drops(self, name: &str) -> bool {
        self == Trace::Drop && ["traceparent", "tracestate"].iter().any(|it| it.eq_ignore_ascii_case(name))
    }
}

/// The JSON text without the added fields; `None` if it is no envelope. The others still count, such as an event's type.
pub(crate) fn unwrap(object: &Object<'_>, trace: Trace) -> Option<String> {
    unwrap_nested(object, trace, 0)
}

fn unwrap_nested(object: &Object<'_>, trace: Trace, depth: usize) -> Option<String> {
    let notification = lambda::notification(object);
    let object = notification.as_ref().unwrap_or(object);
    let envelope = Envelope::of(object).filter(|_| depth < MAX_NESTING)?;
    let mut rest = String::with_capacity(object.node().span().len());
    for (name, node) in object.members().filter(|(name, _)| !envelope.adds(name) && !trace.drops(name)) {
        if name == envelope.payload {
            // A payload can be JSON in a string.
            let text = node.scalar().unwrap_or(node.span().into());
            let payload = Object::of(&text, "");
            match payload.as_ref().and_then(|it| unwrap_nested(it, trace, depth + 1)) {
                Some(inner) => push_member(&mut rest, name, &inner),
                None => push_member(&mut rest, name, payload.map_or(node, |it| it.node()).span()),
            }
        } else if let Some(attributes) = attributes_without_trace(name, node, trace) {
            // SNS omits an empty list of attributes, except in a Lambda event.
            if attributes != "{}" || notification.is_some() {
                push_member(&mut rest, name, &attributes);
            }
        } else {
            push_member(&mut rest, name, node.span());
        }
    }
    Some(rest + "}")
}

/// The JSON text of a notification's other attributes; `None` unless this member is its attributes, and one is dropped.
fn attributes_without_trace(name: &str, node: Node<'_>, trace: Trace) -> Option<String> {
    if name != "MessageAttributes" || trace == Trace::Keep {
        return None;
    }
    let attributes = node.object("")?;
    if !attributes.members().any(|(name, _)| trace.drops(name)) {
        return None;
    }
    let mut others = String::new();
    for (name, node) in attributes.members().filter(|(name, _)| !trace.drops(name)) {
        push_member(&mut others, name, node.span());
    }
    Some(if others.is_empty() { "{}".to_owned() } else { others + "}" })
}

/// Appends a member to the text of an object that is empty, or still open.
fn push_member(object: &mut String, name: &str, json: &str) {
    object.push(if object.is_empty() { '{' } else { ',' });
    write_string(name, object);
    object.push(':');
    object.push_str(json);
}
