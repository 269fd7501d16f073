//! Holds tool calls that succeeded, were rejected or cancelled, or duplicate a call that succeeded.
//!
//! Some APIs have no error flag, so a result counts as a success unless it is flagged or worded as an error.

use crate::json::{Node, Object};
use crate::message::Message;
use crate::origin::Part;
use crate::veto::Veto;
use std::collections::BTreeMap;

/// How frameworks tell the model that a person refused a call.
const REJECTIONS: [&str; 5] =
    ["was not approved", "user rejected", "user denied", "tool use was rejected", "rejected by the user"];

const ERROR_PREFIXES: [&str; 8] =
    ["error", "an error occurred", "mcp error", "exception", "traceback", "failed", "timeout", "timed out"];

/// How many wrappers around a result's text are opened.
const MAX_DEPTH: usize = 4;

/// The veto that a tool result implies; `None` for an error, after which a retry may be right.
pub(crate) fn of_result(result: &Object<'_>) -> Option<Veto> {
    let inner = result.object("result");
    let result = inner.as_ref().unwrap_or(result);
    let text = text(result.node(), MAX_DEPTH).unwrap_or_default().to_ascii_lowercase();
    let is_declared_success =
        has(result, &["is_error", "isError"], &["false"]) || has(result, &["status"], &["success"]);
    let is_error = is_flagged(result) || !is_declared_success && reads_as_error(text.trim());
    if !is_declared_success && REJECTIONS.iter().any(|it| text.contains(it)) {
        return Some(Veto::Rejected);
    }
    (!is_error).then_some(Veto::Succeeded)
}

fn has(object: &Object<'_>, names: &[&str], values: &[&str]) -> bool {
    names.iter().filter_map(|name| object.value(name)).any(|it| values.contains(&it.as_ref()))
}

fn is_flagged(result: &Object<'_>) -> bool {
    result.get("error").is_some_and(|it| !matches!(it.span(), "false" | "0" | "\"\"" | "{}" | "[]"))
        || has(result, &["is_error", "isError"], &["true"])
        || has(result, &["status"], &["error", "failed", "incomplete", "timeout"])
}

fn reads_as_error(text: &str) -> bool {
    if let Some(object) = Object::of(text, "") {
        return is_flagged(&object);
    }
    // Only the first clause counts: "Refunded. The receipt email timed out" is a success.
    let clause = text.split([':', ',', ';', '(', '\n']).next().unwrap_or(text);
    let clause = clause.split(". ").next().unwrap_or(clause);
    let is_class =
        !clause.contains(' ') && ["error", "exception", "timeout"].iter().any(|it| clause.ends_with(it));
    let starts = |prefix: &&str| {
        clause.strip_prefix(prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
    };
    is_class || clause.contains(" timed out") || ERROR_PREFIXES.iter().any(starts)
}

fn text(node: Node<'_>, depth: usize) -> Option<String> {
    let inner = match (node.items(), node.object("")) {
        (Some(items), _) => items.first().copied(),
        (_, Some(object)) => ["output", "content", "text"].iter().find_map(|name| object.get(name)),
        _ => return node.scalar().map(Into::into),
    };
    inner.filter(|_| depth > 0).map_or_else(|| Some(node.span().to_owned()), |it| text(it, depth - 1))
}

/// Whether a cancellation only reports the client's timeout, and not a decision to stop the work.
pub(crate) fn is_timeout(reason: &str) -> bool {
    let reason = reason.to_ascii_lowercase();
    ["timed out", "timeout", "deadline"].iter().any(|it| reason.contains(it))
}

/// Arguments in a form that ignores key order and white space.
pub(crate) fn comparable(arguments: &[u8]) -> Vec<u8> {
    canonical::canonical_json(arguments).map_or_else(|_| arguments.to_vec(), Vec::from)
}

/// The veto, by message number, of every call for which another with the same tool and arguments succeeded.
pub(crate) fn duplicates(messages: impl Iterator<Item = Message>) -> BTreeMap<u32, Veto> {
    let mut groups: BTreeMap<_, (Vec<u32>, Option<u32>)> = BTreeMap::new();
    for message in messages {
        let tool = message.source.iter().find(|it| it.part == Part::Function);
        let Some((tool, body)) = tool.zip(message.body()) else { continue };
        let (calls, last_success) = groups.entry((tool.value.clone(), comparable(&body.bytes))).or_default();
        calls.push(message.place.number);
        if message.vetoed(Veto::Succeeded).is_some() {
            *last_success = Some(message.place.number);
        }
    }
    let mut vetoes = BTreeMap::new();
    for (calls, last_success) in groups.into_values() {
        let Some(success) = last_success else { continue };
        for call in calls.into_iter().filter(|call| *call != success) {
            vetoes.insert(
                call,
                if call < success { Veto::LaterCallSucceeded } else { Veto::EarlierCallSucceeded },
            );
        }
    }
    vetoes
}
