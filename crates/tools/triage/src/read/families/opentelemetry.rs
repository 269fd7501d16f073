//! The tool calls in OpenTelemetry spans: one per `execute_tool` span, and one per requested call that has no such span.

use super::otel_span::Span;
use super::tool_calls::{
    self, APPROVAL_REQUESTED, MAX_SHARED_BYTES, PAUSED, REJECTED, RESULT, Signature, THREAD, TIME, content,
    objects, signature,
};
use super::{Again, Family};
use crate::read::json::{Node, Object};
use crate::read::recognize::{DetectionReason, Item};
use crate::{Message, Place, System};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const FAMILY: Family = Family {
    system: System::OpenTelemetry,
    name: "OpenTelemetry",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

// Each list has an attribute's name in the semantic conventions, then its older names in the AI SDK and Pydantic AI.
const TOOL: [&str; 2] = ["gen_ai.tool.name", "ai.toolCall.name"];
const ID: [&str; 2] = ["gen_ai.tool.call.id", "ai.toolCall.id"];
const ARGUMENTS: [&str; 3] = ["gen_ai.tool.call.arguments", "ai.toolCall.args", "tool_arguments"];
const OUTPUT: [&str; 3] = ["gen_ai.tool.call.result", "ai.toolCall.result", "tool_response"];

const TRACE: [&str; 2] = ["trace_id", "traceId"];
const START: [&str; 4] = ["start_time", "startTimeUnixNano", "start_time_unix_nano", "timestamp"];

/// A call as the spans record it.
#[derive(Default)]
struct SpanCall {
    /// The index of the span that it was found in.
    span: usize,
    id: String,
    tool: String,
    arguments: Option<String>,
    output: Option<String>,
    has_failed: bool,
    /// Whether it was only found in a model's input, so that it is older than the span.
    is_history: bool,
    annotation: Option<&'static str>,
}

/// The requested calls, responses and approvals found in chat and agent spans.
#[derive(Default)]
struct Chat {
    requests: Vec<SpanCall>,
    seen: BTreeSet<(String, Signature)>,
    /// Tool responses by call ID.
    responses: BTreeMap<String, String>,
    needs_approval: BTreeSet<String>,
}

/// For each tool call: its document's index, its span, and its record as JSON.
pub(super) fn calls<'a>(spans: &[(usize, Span<'a>)]) -> Vec<(usize, Node<'a>, String)> {
    let (mut chat, mut calls, mut seen) = (Chat::default(), Vec::new(), BTreeSet::new());
    for (at, (_, span)) in spans.iter().enumerate() {
        // An exporter that retries writes a span twice.
        if span.field(&["span_id", "spanId"]).is_some() && !seen.insert(span.node().span()) {
            continue;
        }
        match SpanCall::executed(at, span) {
            Some(call) => calls.push(call),
            None => chat.read(at, span),
        }
    }
    chat.complete(&mut calls);
    let fields: Vec<_> = spans.iter().map(|(_, span)| shared_fields(span)).collect();
    calls.iter().map(|it| (spans[it.span].0, spans[it.span].1.node(), it.to_json(&fields[it.span]))).collect()
}

/// A span's start time, conversation and trace.
fn shared_fields(span: &Span<'_>) -> [Option<String>; 3] {
    [
        span.field(&START).as_deref(),
        span.attribute(&["gen_ai.conversation.id"]),
        span.field(&TRACE).as_deref(),
    ]
    .map(|value| value.filter(|it| it.len() <= MAX_SHARED_BYTES).map(str::to_owned))
}

impl SpanCall {
    fn executed(at: usize, span: &Span<'_>) -> Option<Self> {
        if span.attribute(&["gen_ai.operation.name"]).is_some_and(|it| it != "execute_tool") {
            return None;
        }
        let name = span.field(&["name"]);
        let tool = span.attribute(&TOOL).or_else(|| name.as_deref()?.strip_prefix("execute_tool "))?;
        let has_failed = span.has_failed();
        let output =
            span.attribute(&OUTPUT).map(str::to_owned).or_else(|| span.error().filter(|_| has_failed));
        let is_deferred = span.attribute(&["pydantic_ai.tool.deferral.name"]).is_some();
        Some(SpanCall {
            span: at,
            id: span.attribute(&ID).unwrap_or_default().to_owned(),
            tool: tool.to_owned(),
            arguments: span.attribute(&ARGUMENTS).map(str::to_owned),
            output: (!is_deferred).then(|| output.unwrap_or_default()),
            has_failed,
            is_history: false,
            annotation: is_deferred.then_some(PAUSED),
        })
    }

    fn signature(&self) -> Signature {
        signature(&self.tool, self.arguments.as_deref().unwrap_or_default())
    }

    fn to_json(&self, [start, thread, trace]: &[Option<String>; 3]) -> String {
        let status = if self.has_failed { "error" } else { "unset" };
        let mut record = json!({
            TOOL[0]: self.tool,
            ID[0]: self.id,
            ARGUMENTS[0]: self.arguments,
            RESULT: self.output.as_ref().map(|it| json!({"status": status, "content": it})),
            TIME: start.as_ref().filter(|_| !self.is_history),
            THREAD: thread,
            TRACE[0]: trace,
        });
        if let Some(name) = self.annotation {
            record[name] = true.into();
        }
        record.to_string()
    }
}

impl Chat {
    fn read(&mut self, at: usize, span: &Span<'_>) {
        for (name, is_history) in [("gen_ai.input.messages", true), ("gen_ai.output.messages", false)] {
            let messages = objects(span.attribute(&[name]).and_then(Node::of));
            for part in messages.flat_map(|it| objects(it.get("parts"))) {
                self.read_part(&part, at, is_history);
            }
        }
        // In Pydantic AI, the `final_result` of a run that paused for approval lists the calls that await it.
        let approvals = span.attribute(&["final_result"]).and_then(|it| Object::of(it, "")?.get("approvals"));
        self.needs_approval
            .extend(objects(approvals).filter_map(|it| it.value("tool_call_id").map(Into::into)));
    }

    fn read_part(&mut self, part: &Object<'_>, span: usize, is_history: bool) {
        let text = |name| part.get(name).map(|it| content(it).into_owned());
        let id = text("id").unwrap_or_default();
        match (part.value("type").as_deref(), text("name")) {
            (Some("tool_call"), Some(tool)) => {
                let call = SpanCall {
                    span,
                    id,
                    tool,
                    arguments: text("arguments"),
                    is_history,
                    ..SpanCall::default()
                };
                if self.seen.insert((call.id.clone(), call.signature())) {
                    self.requests.push(call);
                }
            }
            (Some("tool_call_response"), _) => {
                self.responses.insert(id, text("response").or_else(|| text("result")).unwrap_or_default());
            }
            _ => {}
        }
    }

    /// Fills in arguments that tool spans omit, and adds the requests that have no tool span.
    fn complete(mut self, calls: &mut Vec<SpanCall>) {
        let mut executed: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (at, call) in calls.iter().enumerate().rev() {
            executed.entry((call.id.clone(), call.tool.clone())).or_default().push(at);
        }
        let anonymous: BTreeSet<_> =
            calls.iter().filter(|it| it.id.is_empty()).map(SpanCall::signature).collect();
        for mut request in self.requests {
            if let Some(at) = executed.get_mut(&(request.id.clone(), request.tool.clone())).and_then(Vec::pop)
            {
                calls[at].arguments = calls[at].arguments.take().or(request.arguments);
            } else if !anonymous.contains(&request.signature()) {
                request.output = self.responses.remove(&request.id);
                // A call that needed approval and was answered without running was rejected.
                let annotation = if request.output.is_some() { REJECTED } else { APPROVAL_REQUESTED };
                request.annotation = self.needs_approval.contains(&request.id).then_some(annotation);
                calls.push(request);
            }
        }
        for call in calls.iter_mut().filter(|call| call.output.is_none()) {
            call.output = self.responses.remove(&call.id);
        }
    }
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&[TOOL[0], RESULT]).then(|| DetectionReason::fields(TOOL[0]))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let call = item.json()?;
    recognizes(item)?;
    let (id, tool) = (call.found(ID[0]), call.found(TOOL[0]));
    let arguments = tool_calls::arguments(call, &ARGUMENTS);
    let mut message = tool_calls::record(call, place, System::OpenTelemetry, id, tool, arguments);
    message.trace_id = call.found(TRACE[0]);
    Some(message)
}
