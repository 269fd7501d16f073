//! Removes what a framework's envelope adds to each publish, whichever broker carries it. Each reader describes its own envelope.

use crate::read::families::{ENVELOPES, lambda};
use crate::read::json::{Object, write_string};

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

/// The JSON text without the added fields; `None` if it is no envelope. The others still count, such as an event's type.
pub(crate) fn unwrap(object: &Object<'_>, depth: usize) -> Option<String> {
    let notification = lambda::notification(object);
    let object = notification.as_ref().unwrap_or(object);
    let envelope = Envelope::of(object).filter(|_| depth < MAX_NESTING)?;
    let mut rest = String::with_capacity(object.node().span().len());
    for (name, node) in object.members().filter(|(name, _)| !envelope.adds(name)) {
        rest.push(if rest.is_empty() { '{' } else { ',' });
        write_string(name, &mut rest);
        rest.push(':');
        // A payload can be JSON in a string.
        let text = (name == envelope.payload).then(|| node.scalar().unwrap_or(node.span().into()));
        let payload = text.as_ref().and_then(|it| Object::of(it, ""));
        match payload.as_ref().and_then(|it| unwrap(it, depth + 1)) {
            Some(inner) => rest.push_str(&inner),
            None => rest.push_str(payload.map_or(node, |it| it.node()).span()),
        }
    }
    Some(rest + "}")
}
