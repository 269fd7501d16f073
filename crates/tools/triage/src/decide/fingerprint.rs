//! What an analysis keeps of each message, to compare it with the export's other messages.

use crate::decide::intern::Interner;
use crate::decide::sends::sqs_message_id;
use crate::read::call_outcome::comparable;
use crate::read::veto::Veto;
use crate::{Candidate, Doubt, Message, Part};
use sha2::{Digest as _, Sha256};
use std::sync::Arc;

/// The fields by which messages are compared.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(crate) struct Fingerprint {
    pub(crate) operation: Option<Box<str>>,
    pub(crate) schema: Option<Arc<str>>,
    /// The SHA-256 of the body as exported, whether or not those are the original bytes.
    pub(crate) body: Option<[u8; 32]>,
    pub(crate) created: Option<i64>,
    /// Identifies the consumer that failed to process the message; empty if unknown.
    pub(super) consumer: Arc<str>,
    pub(crate) ordering_key: Option<Box<str>>,
    /// Whether the operation ID identifies only this copy of a job.
    pub(super) is_job_id: bool,
    /// Whether the message stands in for its own operation ID. `operation` is then its SQS message ID, if any, which detects a
    /// message that was exported twice.
    pub(crate) is_own_operation: bool,
    /// Whether the export shows that the message is not dead-lettered: it has finished, or can still run.
    pub(super) is_live: bool,
    /// Whether the message failed again after its operation's latest redrive.
    pub(crate) failed_again: bool,
    pub(super) is_tool_call: bool,
    pub(super) call: Option<Box<ToolCall>>,
}

impl Fingerprint {
    pub(crate) fn new(
        message: &Message,
        operation: Option<&Candidate>,
        is_own_operation: bool,
        strings: &mut Interner<str>,
    ) -> Self {
        let id =
            if is_own_operation { sqs_message_id(message) } else { operation.map(|it| it.value.as_str()) };
        Fingerprint {
            operation: id.map(Box::from),
            is_job_id: operation.is_some_and(|it| it.warning == Some(Doubt::NamesOneJob)),
            is_own_operation,
            failed_again: false,
            is_tool_call: message.call_outcome.is_some(),
            schema: message.schemas.first().map(|schema| strings.intern(&schema.value)),
            body: message.body().map(|body| Sha256::digest(&body.bytes).into()),
            created: message.clocks.created.as_ref().map(|time| time.micros_since_epoch),
            consumer: consumer(message, strings),
            ordering_key: message.ordering_key.as_ref().map(|key| key.value.as_str().into()),
            is_live: message.vetoed(Veto::NotDead).is_some(),
            call: ToolCall::new(message, strings).map(Box::new),
        }
    }
}

fn consumer(message: &Message, strings: &mut Interner<str>) -> Arc<str> {
    if message.broker().is_some() {
        return strings.intern(message.queue_name().unwrap_or_default());
    }
    let parts = message.source.iter().filter(|origin| {
        matches!(
            origin.part,
            Part::Queue | Part::Group | Part::Subscription | Part::Endpoint | Part::Function | Part::Target
        )
    });
    strings.intern(&parts.map(|origin| origin.value.as_str()).collect::<Vec<_>>().join("\n"))
}

/// A tool call. The parser detects repeats of a successful call within one export; this detects them across exports.
#[derive(Clone, Debug)]
pub(super) struct ToolCall {
    pub(super) tool: Arc<str>,
    pub(super) arguments: [u8; 32],
    pub(super) succeeded: bool,
}

impl ToolCall {
    /// `None` if the message names no tool, or the parser has already found that it is a repeat.
    fn new(message: &Message, strings: &mut Interner<str>) -> Option<Self> {
        let repeats = [Veto::LaterCallSucceeded, Veto::EarlierCallSucceeded];
        if repeats.into_iter().any(|veto| message.vetoed(veto).is_some()) {
            return None;
        }
        let tool = message.source.iter().find(|origin| origin.part == Part::Function)?;
        Some(ToolCall {
            tool: strings.intern(&tool.value),
            arguments: Sha256::digest(comparable(&message.body()?.bytes)).into(),
            succeeded: message.vetoed(Veto::Succeeded).is_some(),
        })
    }
}
