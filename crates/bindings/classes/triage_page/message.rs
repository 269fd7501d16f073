//! The triage page's view of one message: its gates, facts, body and redrive command.

use super::{sentence, with_selected};
use lifecycle::Gate;
use report::Options;
use report::triage::without_flags;
use serde::Serialize;
use std::collections::BTreeMap;
use triage::{Analysis, Detail, GroupValue, Message};

/// How much of a body is shown. The download has all of it.
const MAX_PREVIEW_BYTES: usize = 8_000;

/// One message with its evidence.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(super) struct MessageView {
    #[serde(skip)]
    pub(super) index: usize,
    number: u32,
    file: String,
    line: u32,
    /// The selector that matches this message in a rule; null if it has neither a message ID nor an operation ID.
    selector: Option<BTreeMap<&'static str, String>>,
    gates: Vec<GateView>,
    /// Its outcome in each evidence file.
    outcomes: Vec<GroupValue>,
    operation_id: Option<String>,
    sha256: Option<String>,
    age_seconds: Option<i64>,
    error: String,
    /// The message's origin and attempt counts, each with a label.
    facts: Vec<(String, String)>,
    warnings: Vec<String>,
    body: Option<String>,
    /// The body decoded from base64, if that gives text.
    decoded: Option<String>,
    /// Why the exact body cannot be downloaded; null if it can.
    no_body: Option<String>,
    command: Option<String>,
    /// Why there is no redrive command; null if there is one.
    no_command: Option<String>,
}

/// One gate's result for a message.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct GateView {
    gate: Gate,
    /// Whether the gate passes; null if unknown.
    passes: Option<bool>,
    reason: String,
    /// The field or the author that the result is based on.
    source: Option<String>,
}

impl MessageView {
    pub(super) fn new(analysis: &mut Analysis<'_>, index: usize, options: Options) -> Option<Self> {
        let language = options.language;
        let Detail { input, message, verdict, .. } = analysis.message(index)?;
        let (bytes, command) = with_selected(analysis, message.place.number, |analysis| {
            (report::triage::body(analysis, language), report::triage::command(analysis, language))
        })?;
        let row = &analysis.rows()[index];
        let key =
            row.message_id().map(|id| ("message_id", id)).or(row.operation().map(|id| ("operation_id", id)));
        let gates = verdict.gates.into_iter().map(|result| {
            let author =
                result.author.filter(|it| !it.who.is_empty()).map(|it| format!("{}, {}", it.who, it.source));
            GateView {
                gate: result.gate,
                passes: result.passes,
                reason: without_flags(report::triage::why(row, result.reason, language)),
                source: author.or(result.path).map(|source| options.display(&source)),
            }
        });
        let failure = &message.failure;
        let error = [&failure.class, &failure.condition, &failure.message].into_iter().flatten();
        let decoded = message.body().and_then(triage::Body::as_base64);
        let mut outcomes = analysis.evidence_outcomes(index);
        for outcome in outcomes.iter_mut().filter(|it| !it.is_has_row()) {
            outcome.value = outcome.value.as_deref().map(|value| options.display_field(&outcome.path, value));
        }
        Some(MessageView {
            index,
            number: message.place.number,
            file: analysis.sources()[input].name.clone(),
            line: message.place.line,
            selector: key.map(|(path, id)| [(path, id.to_owned())].into()),
            gates: gates.collect(),
            outcomes,
            operation_id: row.operation().map(|id| options.display(id)),
            sha256: row.sha256(),
            age_seconds: verdict.age_seconds,
            error: error.map(|found| options.display(&found.value)).collect::<Vec<_>>().join(": "),
            facts: facts(&message, options),
            warnings: row.warnings().map(|(code, _)| sentence("caution", code, language)).collect(),
            body: message.body().map(|body| preview(&body.bytes, options)),
            decoded: decoded.filter(|body| body.text().is_some()).map(|body| preview(&body.bytes, options)),
            no_body: bytes.err().map(|error| error.to_string()),
            no_command: command.as_ref().err().map(|error| without_flags(&error.to_string())),
            command: command.ok(),
        })
    }
}

fn facts(message: &Message, options: Options) -> Vec<(String, String)> {
    let language = options.language;
    let origins =
        message.source.iter().map(|it| (sentence("part", it.part, language), options.display(&it.value)));
    let counts =
        message.attempts.iter().map(|it| (sentence("meaning", it.meaning, language), it.value.to_string()));
    origins.chain(counts).collect()
}

fn preview(bytes: &[u8], options: Options) -> String {
    let text = String::from_utf8_lossy(&bytes[..bytes.len().min(MAX_PREVIEW_BYTES)]);
    let text = if options.redact { report::redact(&text, options.language) } else { (*text).into() };
    let ellipsis = if bytes.len() > MAX_PREVIEW_BYTES { "…" } else { "" };
    text.lines().map(report::printable).collect::<Vec<_>>().join("\n") + ellipsis
}
