//! Reads the values that every AWS format spells alike, such as redrive policies.

use super::Redrive;
use crate::model::fact::{Answers, Fact};
use crate::parse::json;
use crate::tree::{Member, Node, Value};

/// The default `maxReceiveCount` of the SQS API.
const MAX_RECEIVE_COUNT: i64 = 10;

/// A redrive policy: an object, or JSON in a string.
pub(crate) fn redrive(node: Option<&Node>, answers: &Answers) -> Redrive {
    let Some(node) = node else { return Redrive::None };
    let mut parsed = None;
    if let Some(text) = node.text() {
        if text.trim().is_empty() {
            return Redrive::None;
        }
        parsed = json::one(&quoted(text));
    }
    let policy = parsed.as_ref().unwrap_or(node);
    if !policy.is_map() {
        return Redrive::Unknown(node.name().unwrap_or("redrive_policy").to_owned());
    }
    let count = policy.get("maxReceiveCount");
    let mut tries = Fact::count(count, "maxReceiveCount", Some(MAX_RECEIVE_COUNT), answers);
    // A value parsed from a string has no span in the file, so use that of the whole string.
    if let (Fact::Known { place, .. }, true) = (&mut tries, parsed.is_some()) {
        *place = Some(node.span);
    }
    let place = count.map(|it| it.span).filter(|_| parsed.is_none() && tries.known().is_some());
    if policy.members().is_empty() {
        return Redrive::None;
    }
    let is_foreign = |it: &&Member| !matches!(&*it.name, "deadLetterTargetArn" | "maxReceiveCount");
    let foreign = policy.members().iter().find(|it| is_foreign(it) && it.node.value != Value::Null);
    let dlq = policy.get("deadLetterTargetArn");
    // A macro or a computed key can stand for any key.
    let is_open = policy.members().iter().any(|it| it.name.starts_with("Fn::") || it.name.contains("${"));
    // A null may be only the default of a module's variable.
    let lacks_dlq = policy.members().iter().all(|it| it.name != "deadLetterTargetArn");
    let rejected = (!is_open && (foreign.is_some() || lacks_dlq))
        .then(|| foreign.filter(|_| parsed.is_none()).map_or(node.span, |it| it.node.span));
    // The DLQ under a misspelled key is still the one that is meant.
    let dlq = dlq.or(foreign.map(|it| &it.node).filter(|_| !is_open)).and_then(Node::name);
    Redrive::To { dlq: dlq.unwrap_or("deadLetterTargetArn").to_owned(), tries, place, rejected }
}

/// Quotes bare interpolations, as in `"maxReceiveCount": ${var.tries}`, so that the text parses as JSON.
fn quoted(text: &str) -> String {
    let mut result = String::new();
    let mut in_string = false;
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        if !in_string && rest.starts_with("${") {
            let end = rest.find('}').map_or(rest.len(), |it| it + 1);
            result.push('"');
            result.push_str(&rest[..end].replace('"', "'"));
            result.push('"');
            rest = &rest[end..];
            continue;
        }
        if first == '"' {
            in_string = !in_string;
        }
        let length = if first == '\\' {
            1 + rest[1..].chars().next().map_or(0, char::len_utf8)
        } else {
            first.len_utf8()
        };
        result.push_str(&rest[..length]);
        rest = &rest[length..];
    }
    result
}

/// The source queues that a redrive allow policy permits; `None` if it permits all or is unknown.
pub(crate) fn sources(node: Option<&Node>) -> Option<Vec<String>> {
    let node = node?;
    let parsed = node.text().and_then(|it| json::one(&quoted(it)));
    let policy = parsed.as_ref().unwrap_or(node);
    match policy.get("redrivePermission")?.text()? {
        "denyAll" => Some(Vec::new()),
        "byQueue" => {
            let Value::List(queues) = &policy.get("sourceQueueArns")?.value else { return None };
            queues.iter().map(|it| it.name().map(str::to_owned)).collect()
        }
        _ => None,
    }
}

/// Whether an event source is a stream, such as Kinesis or Kafka, or Amazon MQ, rather than SQS.
pub(crate) fn is_stream(source: &str) -> bool {
    [
        "aws_kinesis",
        "aws_dynamodb",
        "aws_msk",
        "aws_mq",
        ":kinesis:",
        ":dynamodb:",
        ":kafka:",
        ":mq:",
        "StreamArn",
    ]
    .iter()
    .any(|it| source.contains(it))
}

/// Whether partial batch responses (`ReportBatchItemFailures`) are enabled.
pub(crate) fn partial(node: Option<&Node>, answers: &Answers) -> Fact {
    let Some(node) = node else { return Fact::default(0) };
    let is_it = |it: &Node| it.text() == Some("ReportBatchItemFailures");
    match &node.value {
        Value::List(items) if items.iter().all(is_it) => {
            Fact::Known { value: i64::from(items.iter().any(is_it)), place: Some(node.span) }
        }
        Value::Text(_) if is_it(node) => Fact::Known { value: 1, place: Some(node.span) },
        _ => Fact::truth(Some(node), "function_response_types", None, answers),
    }
}
