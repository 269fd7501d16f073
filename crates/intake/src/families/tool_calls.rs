//! Tool calls of an agent: each call in a conversation, a log or a saved run, with what came of it.
//!
//! A conversation has calls and results side by side. Read one by one, each call would look as if it had no result. So calls are
//! found before the paste is taken apart, and each becomes one record that has its result among its own members.
//!
//! - **No result means that nobody knows**, not that nothing happened.
//! - **A model names each call anew**, also when it means the same deed. Such an id names no operation.
//! - **Only the call is shown**, not the conversation around it, which may hold secrets.

use super::{anthropic, lambda_event, langgraph, mcp, openai, openai_agents, sqs};
use crate::call_outcome;
use crate::json::{Node, Object, write_string};
use crate::message::Content;
use crate::paste::Piece;
use crate::recognize::{Item, recognize};
use crate::time::read_time;
use crate::veto::Veto;
use crate::{Doubt, Found, FoundIn, Message, Part, Place, System, Teller, VariantId, WarningCode};
use std::borrow::Cow;

/// The member that has the result; null where the paste has none.
pub(super) const RESULT: &str = "tool_result";

/// The member that has the client's word that it no longer waits.
pub(super) const CANCELLED: &str = "cancelled";

/// The member that has the time of the message around the call.
pub(super) const TIME: &str = "timestamp";

/// The systems that are read here.
pub(crate) const SYSTEMS: [System; 5] =
    [System::ANTHROPIC, System::OPENAI, System::OPENAI_AGENTS, System::LANGGRAPH, System::MCP];

/// Names of the time of a message.
const TIMES: [&str; 4] = [TIME, "created_at", "created", "start_time"];

/// How deep calls are looked for: each level is read once more.
const DEEPEST: usize = 16;

/// The longest value that is copied from the conversation into each of its calls.
const SHARED: usize = 512;

/// With how many earlier calls of the same id a call of a saved run is compared.
const COMPARED: usize = 8;

/// What an object says of a call.
#[derive(Clone, Debug)]
pub(super) enum Turn<'a> {
    /// A tool is called.
    Call(Call<'a>),
    /// Something else is asked, under an id that calls have, too.
    Request,
    /// This came back.
    Result(Node<'a>),
    /// The client no longer waits.
    Cancelled(Node<'a>),
    /// A saved run tells how far the call is.
    Progress(Node<'a>),
}

/// A call, and what is known of it.
#[derive(Clone, Debug)]
pub(super) struct Call<'a> {
    /// The object that is the call.
    pub(super) node: Node<'a>,
    /// What two tellings of one call have in common: its tool and its arguments.
    pub(super) says: [Option<Node<'a>>; 2],
    /// What is added to its members.
    pub(super) added: Vec<(&'static str, Node<'a>)>,
}

impl<'a> Call<'a> {
    pub(super) fn of(object: &Object<'a>, tool: Option<Node<'a>>, arguments: Option<Node<'a>>) -> Turn<'a> {
        Turn::Call(Call { node: object.node(), says: [tool, arguments], added: Vec::new() })
    }

    fn is_same(&self, other: &Call<'_>) -> bool {
        let says = |it: Option<Node<'_>>, that: Option<Node<'_>>| match (it, that) {
            (Some(it), Some(that)) => it.span() == that.span(),
            (it, that) => it.is_none() && that.is_none(),
        };
        says(self.says[0], other.says[0]) && says(self.says[1], other.says[1])
    }
}

/// A turn with the id of its call, and where it stands.
struct Told<'a> {
    id: Cow<'a, str>,
    turn: Turn<'a>,
    /// Which piece of the paste it is in.
    piece: usize,
}

/// Whether to search an export for tool calls, judging by its first well-formed record.
pub(crate) fn may_have_calls(first: &Piece<'_>) -> bool {
    first.text.starts_with('{') && !is_of_a_queue(&first.text)
}

/// One piece per tool call, with its result inside, among the other records; `None` if there is no call.
pub(crate) fn paired<'a>(pieces: &[Piece<'a>]) -> Option<Vec<Piece<'a>>> {
    let mut search = Search::default();
    let mut stays = vec![false; pieces.len()];
    for (at, piece) in pieces.iter().enumerate() {
        search.piece = at;
        match Node::of(&piece.text).filter(|_| piece.flaw.is_none()) {
            Some(node) if !is_of_a_queue(&piece.text) => search.look(node, None, DEEPEST),
            _ => stays[at] = true,
        }
    }
    let calls = search.calls();
    if calls.is_empty() {
        return None;
    }
    let mut found: Vec<Piece<'_>> =
        calls.into_iter().map(|(at, call)| piece_of(&pieces[at], &call)).collect();
    found.extend(pieces.iter().zip(stays).filter(|(_, stays)| *stays).map(|(piece, _)| piece.clone()));
    found.sort_by_key(|piece| piece.offset);
    Some(found)
}

/// Whether a system that is none of these knows the record.
fn is_of_a_queue(text: &str) -> bool {
    let Some(object) = Object::of(text, "").map(lambda_event::spelled) else { return false };
    let carried = sqs::wire_text(&object);
    let item = Item::from_json(object, carried.as_ref());
    recognize(&item, None).is_some_and(|(known, _)| !SYSTEMS.contains(&known.system))
}

/// A call as a record of its own: its members, and what was added to them.
fn piece_of<'a>(piece: &Piece<'a>, call: &Call<'_>) -> Piece<'a> {
    let span = call.node.span();
    let mut text = span.strip_suffix('}').unwrap_or(span).trim_end().to_owned();
    for (name, node) in &call.added {
        if !text.ends_with('{') {
            text.push(',');
        }
        write_string(name, &mut text);
        text.push(':');
        text.push_str(node.span());
    }
    text.push('}');
    // Where a tool printed the text in a form of its own, the place of the whole is known only.
    let (offset, length) = match &piece.text {
        Cow::Borrowed(whole) => (piece.offset + call.node.offset_in(whole), span.len()),
        Cow::Owned(_) => (piece.offset, piece.length),
    };
    Piece { text: Cow::Owned(text), offset, length, flaw: None, is_damaged: piece.is_damaged }
}

/// The way through a paste, and what it said of calls.
#[derive(Default)]
struct Search<'a> {
    told: Vec<Told<'a>>,
    piece: usize,
    /// Whether a saved run is being read, and what it says of approvals.
    is_in_a_run: bool,
    approvals: Option<Object<'a>>,
    rejections: openai_agents::Rejections,
}

impl<'a> Search<'a> {
    fn tell(&mut self, id: Cow<'a, str>, turn: Turn<'a>) {
        self.told.push(Told { id, turn, piece: self.piece });
    }

    /// Goes through a value; `time` is that of the nearest message around it.
    fn look(&mut self, node: Node<'a>, time: Option<Node<'a>>, left: usize) {
        if left == 0 {
            return;
        }
        if let Some(items) = node.items() {
            for item in items {
                self.look(item, time, left - 1);
            }
            return;
        }
        let Some(object) = node.object("") else { return };
        let is_time = |it: &Node<'a>| it.scalar().is_some_and(|it| read_time(&it).is_some());
        let time = TIMES.iter().find_map(|name| object.get(name).filter(is_time)).or(time);
        if let Some(requests) = langgraph::requests(&object) {
            for call in requests {
                self.tell(Cow::Borrowed(""), Turn::Call(call));
            }
            return;
        }
        if let Some((approvals, progress)) = openai_agents::run(&object) {
            for (id, node) in progress {
                self.tell(id, Turn::Progress(node));
            }
            (self.is_in_a_run, self.approvals) = (true, approvals);
            self.rejections = openai_agents::Rejections::of(&object);
            // The context belongs to the program: it is no conversation, and may hold secrets.
            for (_, inner) in object.members().filter(|(name, _)| *name != openai_agents::CONTEXT) {
                self.look(inner, time, left - 1);
            }
            (self.is_in_a_run, self.approvals) = (false, None);
            return;
        }
        let turn = anthropic::turn(&object).or_else(|| openai::turn(&object)).or_else(|| mcp::turn(&object));
        let Some((id, mut turn)) = turn else {
            object.members().for_each(|(_, inner)| self.look(inner, time, left - 1));
            return;
        };
        if let Turn::Call(call) = &mut turn {
            call.added.extend(time.filter(|_| object.get(TIME).is_none()).map(|time| (TIME, time)));
            if self.is_in_a_run {
                let approved = openai_agents::approved(self.approvals.as_ref(), call);
                call.added.push((openai_agents::APPROVED, approved));
                if self.rejections.covers(&id, call) {
                    call.added.push((openai_agents::REJECTED, Node::TRUE));
                }
            }
        }
        self.tell(id, turn);
    }

    /// Each call with what came of it, and the piece that it stands in; in the order of the paste.
    fn calls(self) -> Vec<(usize, Call<'a>)> {
        let Search { mut told, .. } = self;
        let mut kept = vec![false; told.len()];
        let mut order: Vec<usize> = (0..told.len()).collect();
        order.sort_by_key(|at| &told[*at].id);
        let groups: Vec<_> = order.chunk_by(|a, b| told[*a].id == told[*b].id).collect();
        for group in groups {
            // What waits for a person has no id, and no result yet.
            if told[group[0]].id.is_empty() {
                for &at in group {
                    kept[at] = true;
                }
                continue;
            }
            // What waits for its result. An id may begin anew, so the latest of them gets it.
            let mut open: Vec<usize> = Vec::new();
            let mut calls: Vec<usize> = Vec::new();
            let mut progress = None;
            for &at in group {
                match told[at].turn.clone() {
                    Turn::Progress(node) => progress = Some(node),
                    Turn::Request => open.push(at),
                    Turn::Call(call) => {
                        let is_told = |earlier: &usize| matches!(&told[*earlier].turn, Turn::Call(earlier) if earlier.is_same(&call));
                        // A history that is sent again with the next question says its calls again, a saved run several times.
                        let is_of_a_run = call.added.iter().any(|(name, _)| *name == openai_agents::APPROVED);
                        let is_again = open.last().is_some_and(is_told)
                            || is_of_a_run && calls.iter().rev().take(COMPARED).any(is_told);
                        if !is_again {
                            kept[at] = true;
                            calls.push(at);
                            open.push(at);
                        } else if let Some(first) = calls.last()
                            && is_rejected(&told[at])
                            && !is_rejected(&told[*first])
                        {
                            // A later snapshot of the run can carry the rejection.
                            add(&mut told[*first], openai_agents::REJECTED, Node::TRUE);
                        }
                    }
                    Turn::Result(node) => {
                        if let Some(call) = open.pop() {
                            add(&mut told[call], RESULT, node);
                        }
                    }
                    Turn::Cancelled(node) => {
                        if let Some(call) = open.last() {
                            add(&mut told[*call], CANCELLED, node);
                        }
                    }
                }
            }
            for call in open {
                add(&mut told[call], RESULT, Node::NULL);
            }
            if let Some(progress) = progress {
                for call in calls {
                    add(&mut told[call], openai_agents::PROGRESS, progress);
                }
            }
        }
        let kept = told.into_iter().zip(kept).filter(|(_, is_kept)| *is_kept);
        kept.filter_map(|(told, _)| match told.turn {
            Turn::Call(call) => Some((told.piece, call)),
            _ => None,
        })
        .collect()
    }
}

fn is_rejected(told: &Told<'_>) -> bool {
    matches!(&told.turn, Turn::Call(call) if call.added.iter().any(|(name, _)| *name == openai_agents::REJECTED))
}

fn add<'a>(told: &mut Told<'a>, name: &'static str, node: Node<'a>) {
    if let Turn::Call(call) = &mut told.turn {
        call.added.push((name, node));
    }
}

/// A short value that all calls of a conversation are given.
pub(super) fn shared<'a>(name: &'static str, node: Option<Node<'a>>) -> Option<(&'static str, Node<'a>)> {
    node.filter(|node| node.span().len() <= SHARED).map(|node| (name, node))
}

/// A record of a call: its id, its tool, its arguments, when it was made, and what came of it.
pub(super) fn record(
    object: &Object<'_>,
    place: Place,
    system: System,
    id: Option<Found>,
    tool: Option<Found>,
    arguments: Content,
) -> Message {
    let mut record = Message::new(place, system, VariantId::PLAIN);
    record.is_shown_alone = true;
    record.operation(id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    record.broker_id = id;
    record.schema(tool.clone(), FoundIn::Header);
    let called = tool.as_ref().map_or(RESULT, |tool| tool.path.as_str()).to_owned();
    record.origin(Part::Function, tool);
    record.clocks.created = record.time(object, TIME, None, None);
    record.body = arguments;
    match object.raw(RESULT) {
        // It was not searched for.
        None => {}
        Some(result) if result.is_null() => record.warn(WarningCode::NO_RESULT, called),
        Some(_) => record.warn(WarningCode::HAS_RESULT, RESULT),
    }
    if let Some(result) = object.object(RESULT) {
        record.failure.message = failure(&result);
        if let Some(veto) = call_outcome::of_result(&result) {
            record.veto(veto, Some(RESULT.to_owned()));
        }
    }
    if let Some(cancelled) = object.object(CANCELLED) {
        let reason = cancelled.object("params").and_then(|it| it.found("reason"));
        if !reason.as_ref().is_some_and(|it| call_outcome::is_timeout(&it.value)) {
            record.veto(Veto::NotDead, Some(CANCELLED.to_owned()));
        }
        record.failure.message = record.failure.message.take().or(reason);
    }
    record.call_outcome = Some(match object.object(RESULT).map(|it| call_outcome::of_result(&it)) {
        None => crate::CallOutcome::NoResult,
        Some(None) => crate::CallOutcome::Failed,
        Some(Some(Veto::Rejected)) => crate::CallOutcome::Rejected,
        Some(Some(_)) => crate::CallOutcome::Succeeded,
    });
    if record.failure.message.is_some() {
        record.failure.told_by = Some(Teller::Consumer);
    }
    record
}

/// The words of a result that is marked as an error.
fn failure(result: &Object<'_>) -> Option<Found> {
    if let Some(error) = result.object("error") {
        return error.found("message");
    }
    let inner = result.object("result");
    let result = inner.as_ref().unwrap_or(result);
    let is_error = ["is_error", "isError"].iter().any(|name| result.value(name).as_deref() == Some("true"));
    if !is_error {
        return None;
    }
    let text = |object: Object<'_>| object.found("text");
    let path = result.path_of("content");
    let first = || result.get("content")?.items()?.first()?.object(format!("{path}[0]")).and_then(text);
    result.found("content").or_else(first)
}
