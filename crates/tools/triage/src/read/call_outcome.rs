//! Classifies tool call results, so that calls that succeeded, were rejected or cancelled, or duplicate a success are not redriven.
//!
//! Some APIs have no error flag, so a result counts as a success unless it is flagged or worded as an error.

use crate::read::json::{Node, Object};
use crate::read::message::Message;
use crate::read::origin::Part;
use crate::read::veto::Veto;
use crate::{CallOutcome, Found};
use std::collections::BTreeMap;

/// Phrases that frameworks send to the model when the user rejects a call.
const REJECTIONS: [&str; 6] = [
    "was not approved",
    "user rejected",
    "user denied",
    "tool use was rejected",
    "rejected by the user",
    "tool call was denied",
];

const ERROR_PREFIXES: [&str; 8] =
    ["error", "an error occurred", "mcp error", "exception", "traceback", "failed", "timeout", "timed out"];

/// The maximum number of wrapper objects to unwrap around a result's text.
const MAX_DEPTH: usize = 4;

/// Members that hold a result's text, or a wrapper around it.
const TEXT_FIELDS: [&str; 3] = ["output", "content", "text"];

/// [`TEXT_FIELDS`] plus fields that are read only if the result states its outcome, since they may be a tool's normal output.
const ERROR_FIELDS: [&str; 7] = ["output", "content", "text", "errorText", "value", "reason", "result"];

/// The outcome that a tool result shows, with its text unless it is a success.
pub(crate) fn of_result(result: &Object<'_>) -> (CallOutcome, Option<Found>) {
    let stated = stated_outcome(result);
    let inner = result.object("result");
    let result = inner.as_ref().unwrap_or(result);
    let output = text(result, if stated.is_some() { &ERROR_FIELDS } else { &TEXT_FIELDS }, MAX_DEPTH);
    let words = output.as_ref().map_or(result.node().span(), |it| it.value.trim()).to_ascii_lowercase();
    let is_declared_success = is_declared_success(result);
    let outcome = match stated {
        None | Some(CallOutcome::Failed)
            if !is_declared_success && REJECTIONS.iter().any(|it| words.contains(it)) =>
        {
            CallOutcome::Rejected
        }
        Some(outcome) => outcome,
        None if is_flagged(result) || !is_declared_success && reads_as_error(&words) => CallOutcome::Failed,
        None => CallOutcome::HasResult,
    };
    let error = result
        .found("error")
        .or_else(|| result.object("error")?.found("message"))
        .or(output.filter(|it| !it.value.is_empty()));
    match outcome {
        CallOutcome::HasResult => (outcome, None),
        CallOutcome::Failed if error.as_ref().is_some_and(|it| is_timeout(&it.value)) => {
            (CallOutcome::TimedOut, error)
        }
        _ => (outcome, error),
    }
}

/// Whether a failure was inferred only from the wording of `error`, with no status field or error flag.
pub(crate) fn is_failure_inferred(result: &Object<'_>, error: &str) -> bool {
    let inner = result.object("result");
    stated_outcome(result).is_none()
        && !is_flagged(inner.as_ref().unwrap_or(result))
        && Object::of(error, "").is_none()
}

/// The text of a result that states no outcome, if its first sentence reads as an application's own rejection message.
pub(crate) fn custom_rejection(result: &Object<'_>) -> Option<Found> {
    const WORDS: [&str; 7] =
        ["rejected", "denied", "declined", "refused", "not approve", "not allowed", "not authorized"];
    if stated_outcome(result).is_some() || is_declared_success(result) {
        return None;
    }
    let output = text(result, &TEXT_FIELDS, MAX_DEPTH).filter(|it| Node::of(&it.value).is_none())?;
    let sentence = output.value.lines().next()?.split(". ").next()?.to_ascii_lowercase();
    WORDS.iter().any(|word| sentence.contains(word)).then_some(output)
}

fn is_declared_success(result: &Object<'_>) -> bool {
    has(result, &["is_error", "isError"], &["false"]) || has(result, &["status"], &["success"])
}

/// The outcome in a framework's own status field.
fn stated_outcome(result: &Object<'_>) -> Option<CallOutcome> {
    // Pydantic AI.
    if let Some(kind) = result.value("part_kind") {
        return Some(match &*result.value("outcome").unwrap_or(kind) {
            "success" => CallOutcome::HasResult,
            "failed" | "retried" | "retry-prompt" => CallOutcome::Failed,
            "denied" => CallOutcome::Rejected,
            "skipped" => CallOutcome::Cancelled,
            "interrupted" => CallOutcome::NoResult,
            _ => return None,
        });
    }
    // The AI SDK. Beside `input` or in a stream chunk, the output is the tool's own value and not a typed wrapper.
    if result.has("toolCallId") {
        let wrapper = result
            .object("output")
            .filter(|_| !result.has("input") && !has(result, &["type"], &["tool-output-available"]));
        return Some(
            match &*result.value("state").or_else(|| wrapper.as_ref().unwrap_or(result).value("type"))? {
                "output-error" | "tool-output-error" | "tool-error" | "error-text" | "error-json" => {
                    CallOutcome::Failed
                }
                "output-denied" | "tool-output-denied" | "execution-denied" => CallOutcome::Rejected,
                _ if has(result, &["isError"], &["true"]) => CallOutcome::Failed,
                _ => CallOutcome::HasResult,
            },
        );
    }
    // LangChain.
    let review = result.object("additional_kwargs")?.object("lc_data")?;
    has(&review, &["decision"], &["reject"]).then_some(CallOutcome::Rejected)
}

fn has(object: &Object<'_>, names: &[&str], values: &[&str]) -> bool {
    names.iter().filter_map(|name| object.value(name)).any(|it| values.contains(&it.as_ref()))
}

fn is_flagged(result: &Object<'_>) -> bool {
    result.get("error").is_some_and(|it| !matches!(it.span(), "false" | "0" | "\"\"" | "{}" | "[]"))
        || has(result, &["is_error", "isError"], &["true"])
        || has(result, &["success", "ok"], &["false"])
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
    (is_class || clause.contains(" timed out") || ERROR_PREFIXES.iter().any(starts))
        && !reports_success(clause)
}

/// Whether a clause that starts like an error reports a success: "Error report 81 was filed".
fn reports_success(clause: &str) -> bool {
    const DONE: [&str; 16] = [
        "successfully",
        "successful",
        "succeeded",
        "completed",
        "created",
        "filed",
        "sent",
        "saved",
        "updated",
        "deleted",
        "resolved",
        "submitted",
        "logged",
        "recorded",
        "retried",
        "refunded",
    ];
    const NEGATIONS: [&str; 9] = ["not", "no", "never", "cannot", "unable", "to", "while", "when", "before"];
    let words = || clause.split(' ').map(|word| word.trim_end_matches(['.', '!']));
    let mut before = words().take_while(|word| !DONE.contains(word));
    words().any(|word| DONE.contains(&word))
        && !before.any(|word| NEGATIONS.contains(&word) || word.ends_with("n't"))
}

fn text(object: &Object<'_>, fields: &[&str], depth: usize) -> Option<Found> {
    let (mut node, mut path) =
        fields.iter().find_map(|name| Some((object.get(name)?, object.path_of(name))))?;
    if let Some(items) = node.items() {
        node = *items.first()?;
        path.push_str("[0]");
    }
    let inner = node.object(&path).and_then(|it| text(&it, fields, depth.checked_sub(1)?));
    inner.or_else(|| Some(Found { value: node.scalar().unwrap_or(node.span().into()).into_owned(), path }))
}

/// JSON without white space, or any other text unchanged.
pub(crate) fn compact(arguments: &str) -> String {
    let Some(json) = Node::of(arguments) else { return arguments.to_owned() };
    let mut text = String::new();
    json.write(&mut text);
    text
}

/// Whether an error or a cancellation reports a timeout.
pub(crate) fn is_timeout(reason: &str) -> bool {
    let reason = reason.to_ascii_lowercase();
    ["timed out", "timeout", "deadline"].iter().any(|it| reason.contains(it))
}

/// Arguments in a form that ignores key order and white space.
pub(crate) fn comparable(arguments: &[u8]) -> Vec<u8> {
    canonical::canonical_json(arguments)
        .map_or_else(|_| compact(&String::from_utf8_lossy(arguments)).into_bytes(), Vec::from)
}

/// A veto, by message number, for each call with the same tool and arguments as a successful call. The last success is exempt.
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
