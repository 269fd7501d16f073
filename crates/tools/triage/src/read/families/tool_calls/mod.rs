//! Turns an agent's conversation, log, trace or saved run into one record per tool call.
//!
//! Calls and results are stored apart, so they are paired before any record is read. Each record is the call's own JSON object
//! plus *annotations*: added members, whose names are the constants below.
//!
//! - **No result means an unknown effect**, unless the export shows that the call had not run.
//! - **A call ID is not an operation ID.** The model generates a new one when it repeats a call.
//! - **Only the call is shown.** The conversation around it may contain secrets.

mod pairing;
mod record;
mod search;

pub(super) use record::{arguments, record};

use super::{lambda_event, langgraph_state, opentelemetry, sqs};
use crate::System;
use crate::read::call_outcome::comparable;
use crate::read::json::{Node, Object, write_string};
use crate::read::paste::Piece;
use crate::read::recognize::{Item, recognize};
use crate::sort::SortByIndex as _;
use search::Search;
use sha2::{Digest as _, Sha256};
use std::borrow::Cow;

/// The annotation with the call's result; null if the export has none.
pub(super) const RESULT: &str = "tool_result";
/// The annotation with the client's cancellation notice.
pub(super) const CANCELLED: &str = "cancelled";
/// The annotation with the time of the enclosing message.
pub(super) const TIME: &str = "timestamp";
/// The annotation with the ID of the thread or conversation.
pub(crate) const THREAD: &str = "thread_id";
/// The annotation for a run that stopped before the call to ask for approval.
pub(super) const APPROVAL_REQUESTED: &str = "approval_requested";
/// The annotation for a call that was approved.
pub(super) const APPROVAL_GRANTED: &str = "approval_granted";
/// The annotation for a call whose approval was refused.
pub(super) const REJECTED: &str = "rejected";
/// The annotation for a run that paused for input, possibly inside the tool.
pub(super) const PAUSED: &str = "paused";

/// The systems whose messages are tool calls.
pub(crate) const SYSTEMS: [System; 9] = [
    System::AiSdk,
    System::Anthropic,
    System::LangChain,
    System::LangGraph,
    System::Mcp,
    System::OpenAi,
    System::OpenAiAgents,
    System::OpenTelemetry,
    System::PydanticAi,
];

/// The maximum length of a value, such as a thread ID, that is copied from a conversation into each of its calls.
pub(super) const MAX_SHARED_BYTES: usize = 512;

/// A member that is added to a call.
pub(super) type Annotation<'a> = (&'static str, Node<'a>);

/// A call ID and one mention of it.
pub(super) type Event<'a> = (Cow<'a, str>, Turn<'a>);

/// A hash of a tool's name and arguments that ignores key order and white space.
pub(super) type Signature = [u8; 32];

/// One mention of a call in a conversation: the call itself, its result, or a note about it.
#[derive(Clone, Debug)]
pub(super) enum Turn<'a> {
    /// A tool is called.
    Call(Call<'a>),
    /// Another kind of request uses the same ID.
    Request,
    /// The call's result.
    Result(Node<'a>),
    /// A fact about a call that has no result yet.
    Note(Annotation<'a>),
}

/// A call and its annotations.
#[derive(Clone, Debug)]
pub(super) struct Call<'a> {
    pub(super) node: Node<'a>,
    pub(super) tool: Option<Node<'a>>,
    arguments: Option<Node<'a>>,
    pub(super) added: Vec<Annotation<'a>>,
}

impl<'a> Call<'a> {
    pub(super) fn new(object: &Object<'a>, tool: Option<Node<'a>>, arguments: Option<Node<'a>>) -> Self {
        Call { node: object.node(), tool, arguments, added: Vec::new() }
    }

    pub(super) fn of(object: &Object<'a>, tool: Option<Node<'a>>, arguments: Option<Node<'a>>) -> Turn<'a> {
        Turn::Call(Call::new(object, tool, arguments))
    }

    pub(super) fn signature(&self) -> Signature {
        let [tool, arguments] = [self.tool, self.arguments].map(|it| it.map_or_default(content));
        signature(&tool, &arguments)
    }

    fn get(&self, name: &str) -> Option<Node<'a>> {
        self.added.iter().find(|(it, _)| *it == name).map(|(_, node)| *node)
    }

    /// The call's own members followed by its annotations.
    fn to_json(&self) -> String {
        let span = self.node.span();
        let mut text = span.strip_suffix('}').unwrap_or(span).trim_end().to_owned();
        let no_result = self.get(RESULT).is_none().then_some((RESULT, Node::NULL));
        for (name, node) in self.added.iter().chain(&no_result) {
            if !text.ends_with('{') {
                text.push(',');
            }
            write_string(name, &mut text);
            text.push(':');
            text.push_str(node.span());
        }
        text + "}"
    }
}

pub(super) fn signature(tool: &str, arguments: &str) -> Signature {
    let hash = Sha256::new_with_prefix(Sha256::digest(tool));
    hash.chain_update(comparable(arguments.as_bytes())).finalize().into()
}

/// A string's value, or the JSON of any other value.
pub(super) fn content(node: Node<'_>) -> Cow<'_, str> {
    node.scalar().unwrap_or(node.span().into())
}

/// The objects in a list.
pub(super) fn objects(list: Option<Node<'_>>) -> impl Iterator<Item = Object<'_>> {
    list.and_then(Node::items).into_iter().flatten().filter_map(|it| it.object(""))
}

/// An annotation, if it is short enough to copy into many calls.
pub(super) fn shared<'a>(name: &'static str, node: Option<Node<'a>>) -> Option<Annotation<'a>> {
    node.filter(|node| node.span().len() <= MAX_SHARED_BYTES).map(|node| (name, node))
}

/// Whether to search an export for tool calls, judging by its first well-formed record.
pub(crate) fn may_have_calls(first: &Piece<'_>) -> bool {
    first.text.starts_with('{') && !is_queue_record(&first.text)
}

/// Whether a text is a state or history that Python serialized as tuples, whose elements are not records.
pub(crate) fn is_tuple_dump(text: &str) -> bool {
    Node::of(text).and_then(Node::items).is_some_and(|items| {
        let is_snapshot = |it: &Node<'_>| it.items().is_some_and(|it| langgraph_state::is_tuple(&it));
        langgraph_state::is_tuple(&items) || !items.is_empty() && items.iter().all(is_snapshot)
    })
}

/// One piece per tool call, plus the malformed and queue records, in export order; `None` if there is no call.
///
/// `json` is the text that the pieces were split from. If possible, that text is searched instead, because splitting drops the
/// members beside a list of messages.
pub(crate) fn paired<'a>(pieces: &[Piece<'a>], json: Option<&'a str>) -> Option<Vec<Piece<'a>>> {
    let (mut others, mut searched): (Vec<_>, Vec<_>) = pieces
        .iter()
        .partition(|it| it.flaw.is_some() || Node::of(&it.text).is_none() || is_queue_record(&it.text));
    let is_verbatim = pieces.iter().all(|it| matches!(it.text, Cow::Borrowed(_)));
    let whole = json.filter(|it| is_verbatim && (others.is_empty() || is_tuple_dump(it))).and_then(documents);
    if let Some(documents) = &whole {
        (others, searched) = (Vec::new(), documents.iter().collect());
    }
    let Search { mentions, spans, .. } = Search::run(searched.iter().filter_map(|it| Node::of(&it.text)));
    let calls = pairing::pair(mentions).into_iter().map(|(at, call)| (at, call.node, call.to_json()));
    let calls = calls.chain(opentelemetry::calls(&spans));
    let mut found: Vec<_> = calls.map(|(at, node, text)| piece_of(searched[at], node, text)).collect();
    if found.is_empty() {
        return None;
    }
    found.extend(others.into_iter().cloned());
    found.sort_by_index(|piece| piece.offset);
    Some(found)
}

/// The top-level values of a text; `None` unless all of it is JSON.
fn documents(text: &str) -> Option<Vec<Piece<'_>>> {
    let (mut rest, mut pieces) = (text.trim(), Vec::new());
    while !rest.is_empty() {
        let (node, end) = Node::first(rest).ok()?;
        pieces.push(Piece::of(node.span(), node.offset_in(text), None));
        rest = &rest[end..];
    }
    Some(pieces)
}

/// Whether a broker's or job queue's reader recognizes the record.
fn is_queue_record(text: &str) -> bool {
    let Some(object) = Object::of(text, "").map(lambda_event::ignore_case_if_camel) else { return false };
    let carried = sqs::wire_text(&object);
    let item = Item::from_json(object, carried.as_ref());
    recognize(&item, None).is_some_and(|(known, _)| !SYSTEMS.contains(&known.system))
}

/// A record with this text, located at `node` within `piece`.
fn piece_of<'a>(piece: &Piece<'a>, node: Node<'_>, text: String) -> Piece<'a> {
    // Offsets in text that was converted to JSON do not map back to the export, so use the whole piece's location.
    let (offset, length) = match &piece.text {
        Cow::Borrowed(whole) => (piece.offset + node.offset_in(whole), node.span().len()),
        Cow::Owned(_) => (piece.offset, piece.length),
    };
    Piece { text: Cow::Owned(text), offset, length, flaw: None, is_damaged: piece.is_damaged }
}
