//! Finds the tool calls in a LangGraph snapshot, and matches its interrupts and task errors to the calls without a result.

use super::langchain;
use super::langgraph::{INTERRUPT, TASK_ERROR};
use super::tool_calls::{
    APPROVAL_REQUESTED, Call, Event, PAUSED, Signature, THREAD, TIME, Turn, objects, shared,
};
use crate::read::json::{Node, Object};
use crate::read::literal;
use crate::read::time::read_time;
use std::collections::{BTreeMap, BTreeSet};

/// Limits the total bytes used to copy one task's error into its parallel calls.
const MAX_COPIED_ERROR_BYTES: usize = 1 << 16;

/// A `StateSnapshot`, a thread state from the server, or the result of an interrupted `invoke`.
pub(super) struct State<'a> {
    /// The snapshot, if it can be a record of its own.
    record: Option<Call<'a>>,
    values: Option<Node<'a>>,
    checkpoint: Option<Object<'a>>,
    created_at: Option<Node<'a>>,
    tasks: Vec<Task<'a>>,
    interrupts: Option<Node<'a>>,
}

struct Task<'a> {
    error: Option<Node<'a>>,
    interrupts: Option<Node<'a>>,
    subgraph: Option<Node<'a>>,
    result: Option<Node<'a>>,
}

pub(super) fn is_state(object: &Object<'_>) -> bool {
    object.has("values") && object.has("next") && (object.has("tasks") || object.has("checkpoint"))
}

/// Whether `items` is a `StateSnapshot`, which `json.dumps` writes as a list because it is a named tuple.
pub(super) fn is_tuple(items: &[Node<'_>]) -> bool {
    items.len() >= 7
        && items[1].span().starts_with('[')
        && items[2].object("").is_some_and(|it| it.has("configurable"))
}

/// The object that names a state's thread.
pub(super) fn checkpoint<'a>(state: &Object<'a>) -> Option<Object<'a>> {
    state.object("checkpoint").or_else(|| state.object("config")?.object("configurable"))
}

impl<'a> State<'a> {
    pub(super) fn from_object(object: &Object<'a>) -> Option<Self> {
        let (record, values, interrupts) = if is_state(object) {
            (Some(Call::new(object, None, None)), object.get("values"), object.get("interrupts"))
        } else {
            let interrupts = object.get("__interrupt__").filter(|_| object.has("messages"))?;
            (None, Some(object.node()), Some(interrupts))
        };
        let (created_at, tasks) = (object.get("created_at"), tasks(object.get("tasks")));
        Some(State { record, values, checkpoint: checkpoint(object), created_at, tasks, interrupts })
    }

    pub(super) fn from_tuple(items: &[Node<'a>]) -> Option<Self> {
        let &[values, _next, config, _metadata, created_at, _parent, listed, ref rest @ ..] = items else {
            return None;
        };
        is_tuple(items).then(|| State {
            record: None,
            values: Some(values),
            checkpoint: config.object("").and_then(|it| it.object("configurable")),
            created_at: Some(created_at),
            tasks: tasks(Some(listed)),
            interrupts: rest.first().copied(),
        })
    }

    /// The thread and namespace that group snapshots into one history. A snapshot without a thread uses its own text instead.
    pub(super) fn key(&self) -> [Option<&'a str>; 2] {
        let [thread, namespace] = [THREAD, "checkpoint_ns"].map(|name| self.checkpoint.as_ref()?.get(name));
        [thread.or(self.record.as_ref().map(|it| it.node)).or(self.values), namespace]
            .map(|it| it.map(Node::span))
    }

    pub(super) fn saved_at(&self) -> Option<i64> {
        read_time(&self.created_at?.scalar()?).map(|(micros, _)| micros)
    }

    pub(super) fn subgraphs(&self) -> impl Iterator<Item = Node<'a>> {
        self.tasks.iter().filter_map(|task| task.subgraph)
    }

    /// The calls and results. Interrupts and errors count only in a thread's latest snapshot: older ones were resumed.
    pub(super) fn events(&self, is_latest: bool) -> Vec<Event<'a>> {
        let mut events = self.conversation();
        let has_calls = events.iter().any(|(_, turn)| matches!(turn, Turn::Call(_)));
        let mut pending = unanswered(&mut events);
        let mut unmatched = Vec::new();
        if is_latest {
            unmatched = self.match_interrupts(&mut pending);
            self.match_errors(&mut pending);
        }
        let has_failed = self.tasks.iter().any(|task| task.error.is_some());
        let is_reported =
            is_latest && pending.is_empty() && unmatched.is_empty() && (has_failed || !has_calls);
        // The snapshot's time says nothing about calls of earlier steps.
        for call in pending.into_iter().chain(&mut unmatched) {
            call.added.extend(shared(TIME, self.created_at));
        }
        unmatched.extend(self.record.clone().filter(|_| is_reported));
        events.extend(unmatched.into_iter().map(|call| ("".into(), Turn::Call(call))));
        let thread = shared(THREAD, self.checkpoint.as_ref().and_then(|it| it.get(THREAD)));
        for (_, turn) in &mut events {
            if let Turn::Call(call) = turn {
                call.added.push(thread.unwrap_or((THREAD, Node::NULL)));
            }
        }
        events
    }

    fn conversation(&self) -> Vec<Event<'a>> {
        let edits = self.values.and_then(|it| it.object("")?.object("hitl_edited_tool_calls"));
        let mut edits: BTreeMap<_, _> = edits.iter().flat_map(Object::members).collect();
        let result = |it: Object<'a>| Some((it.value("tool_call_id")?, Turn::Result(it.node())));
        let mut events = Vec::new();
        for message in messages(self.values) {
            for (id, mut call) in langchain::calls(&message) {
                call.added.extend(edits.remove(&*id).map(|edit| (langchain::EDITED, edit)));
                events.push((id, Turn::Call(call)));
            }
            events.extend(result(message));
        }
        // A parallel task can have finished although its step did not.
        events.extend(self.tasks.iter().flat_map(|task| messages(task.result)).filter_map(result));
        events
    }

    /// Marks the calls that await approval, and returns the action requests that match no call.
    fn match_interrupts(&self, pending: &mut [&mut Call<'a>]) -> Vec<Call<'a>> {
        let mut interrupts: Vec<_> =
            self.tasks.iter().filter_map(|it| it.interrupts?.items()).flatten().collect();
        if interrupts.is_empty() {
            interrupts = self.interrupts.and_then(Node::items).unwrap_or_default();
        }
        let mut waiting: BTreeMap<Signature, Vec<usize>> = BTreeMap::new();
        for (at, call) in pending.iter().enumerate() {
            waiting.entry(call.signature()).or_default().push(at);
        }
        let (mut unmatched, mut is_paused) = (Vec::new(), false);
        for interrupt in interrupts {
            let field = |name| interrupt.object("")?.get(name);
            let notes = [Some((APPROVAL_REQUESTED, Node::TRUE)), shared(INTERRUPT, field("id"))];
            let notes = notes.into_iter().flatten();
            let mut requests: Vec<_> =
                action_requests(field("value")).map(|it| (it.signature(), Some(it))).collect();
            let printed = printed_requests(field("repr").unwrap_or(interrupt));
            requests.extend(printed.into_iter().flatten().map(|signature| (signature, None)));
            is_paused |= requests.is_empty();
            for (signature, request) in requests {
                if let Some(at) = waiting.get_mut(&signature).and_then(Vec::pop) {
                    pending[at].added.extend(notes.clone());
                } else if let Some(mut request) = request {
                    request.added.extend(notes.clone());
                    unmatched.push(request);
                }
            }
        }
        for at in waiting.into_values().flatten().filter(|_| is_paused) {
            pending[at].added.push((PAUSED, Node::TRUE));
        }
        unmatched
    }

    /// Adds task errors to the pending calls. A step runs either one task per call, in order, or one task for all of its calls.
    fn match_errors(&self, pending: &mut [&mut Call<'a>]) {
        let unfinished = self.tasks.iter().filter(|task| task.error.is_some() || task.result.is_none());
        let mut errors: Vec<_> = unfinished.map(|task| task.error).collect();
        if errors.len() != pending.len() {
            let Some(first) = errors.iter().flatten().next().copied() else { return };
            errors = vec![Some(first); pending.len().min(1 + MAX_COPIED_ERROR_BYTES / first.span().len())];
        }
        for (call, error) in pending.iter_mut().zip(errors) {
            call.added.extend(error.map(|error| (TASK_ERROR, error)));
        }
    }
}

/// Parses a snapshot's tasks. Each is an object, or a named tuple written as a list.
fn tasks(list: Option<Node<'_>>) -> Vec<Task<'_>> {
    let nodes = list.and_then(Node::items).into_iter().flatten();
    nodes
        .filter_map(|node| {
            let (object, tuple) = (node.object(""), node.items().unwrap_or_default());
            let field = |name, at: usize| match &object {
                Some(object) => object.get(name),
                None => tuple.get(at).copied().filter(|it| !it.is_null()),
            };
            let task = Task {
                error: field("error", 3),
                interrupts: field("interrupts", 4),
                subgraph: field("state", 5),
                result: field("result", 6),
            };
            field("id", 0).or(task.error).or(task.interrupts).map(|_| task)
        })
        .collect()
}

/// The messages in a graph's values, without the wrappers of `dumps` and `messages_to_dict`.
fn messages(values: Option<Node<'_>>) -> impl Iterator<Item = Object<'_>> {
    let list = values.and_then(|it| it.object("")?.get("messages")).or(values);
    objects(list).map(|it| it.object("kwargs").or_else(|| it.object("data")).unwrap_or(it))
}

/// The calls that have no later result, in order.
fn unanswered<'e, 'a>(events: &'e mut [Event<'a>]) -> Vec<&'e mut Call<'a>> {
    let mut answered = BTreeSet::new();
    let mut calls = Vec::new();
    for (id, turn) in events.iter_mut().rev() {
        if let Turn::Call(call) = turn {
            calls.extend((!answered.remove(&**id)).then_some(call));
        } else {
            answered.insert(&**id);
        }
    }
    calls.reverse();
    calls
}

fn action_requests(value: Option<Node<'_>>) -> impl Iterator<Item = Call<'_>> {
    let list = value
        .and_then(|it| it.object(""))
        .and_then(|it| it.get("action_requests").or_else(|| it.get("actionRequests")));
    objects(list).filter_map(|it| langchain::call(&it))
}

/// The requests in an interrupt that `dumps` or `default=str` wrote as its `repr`.
fn printed_requests(interrupt: Node<'_>) -> Option<Vec<Signature>> {
    let text = interrupt.scalar()?;
    let (value, _) = text.strip_prefix("Interrupt(value=")?.rsplit_once(", id=")?;
    let (_, pieces) = literal::pieces(value)?;
    Some(action_requests(Node::of(&pieces.first()?.text)).map(|it| it.signature()).collect())
}
