//! Walks JSON documents and collects every mention of a tool call.

use super::pairing::Mention;
use super::{APPROVAL_REQUESTED, Event, THREAD, TIME, Turn, shared};
use crate::read::families::langgraph_state::State;
use crate::read::families::openai_agents::{self, Run};
use crate::read::families::otel_span::Span;
use crate::read::families::{ai_sdk, anthropic, langchain, mcp, openai, pydantic_ai};
use crate::read::json::{Node, Object};
use crate::read::time::read_time;
use crate::sort::SortByIndex as _;
use std::cmp::Reverse;
use std::collections::BTreeSet;

const TIME_FIELDS: [&str; 5] = [TIME, "created_at", "createdAt", "created", "start_time"];

/// The members that list one message's parts. Any other list may be a copy of the conversation.
const PART_LISTS: [&str; 2] = ["content", "parts"];

/// The maximum nesting depth to search. It bounds the cost, because each level rescans its text.
const MAX_DEPTH: usize = 18;

/// What a value inherits from the values around it.
#[derive(Clone, Copy, Default)]
struct Context<'a, 'r> {
    document: usize,
    depth: usize,
    /// See [`Mention::transcript`].
    transcript: usize,
    /// The name of the enclosing member.
    member: &'r str,
    time: Option<Node<'a>>,
    thread: Option<Node<'a>>,
    run: Option<&'r Run<'a>>,
    is_approval_item: bool,
}

/// The mentions, spans and states found so far. Each span and state is paired with the index of its document.
#[derive(Default)]
pub(super) struct Search<'a> {
    pub(super) mentions: Vec<Mention<'a>>,
    pub(super) spans: Vec<(usize, Span<'a>)>,
    states: Vec<(usize, State<'a>)>,
    approvals: ai_sdk::Approvals<'a>,
    transcripts: usize,
}

impl<'a> Search<'a> {
    pub(super) fn run(documents: impl Iterator<Item = Node<'a>>) -> Self {
        let mut search = Search::default();
        for (document, node) in documents.enumerate() {
            search.visit(node, Context { document, ..Context::default() });
        }
        // Newest first. Without times, the last one written is the newest.
        let mut states: Vec<_> = search
            .states
            .drain(..)
            .rev()
            .map(|(document, state)| (state.saved_at(), document, state))
            .collect();
        states.sort_by_index(|(saved_at, ..)| Reverse(*saved_at));
        let mut threads = BTreeSet::new();
        for (_, document, state) in states {
            let transcript = search.new_transcript();
            search.add(state.events(threads.insert(state.key())), document, transcript);
        }
        search
    }

    fn new_transcript(&mut self) -> usize {
        self.transcripts += 1;
        self.transcripts
    }

    fn add(&mut self, events: impl IntoIterator<Item = Event<'a>>, document: usize, transcript: usize) {
        self.mentions.extend(events.into_iter().map(|(id, turn)| Mention { id, turn, document, transcript }));
    }

    fn visit(&mut self, node: Node<'a>, mut context: Context<'a, '_>) {
        context.depth += 1;
        if context.depth > MAX_DEPTH {
            return;
        }
        if let Some(items) = node.items() {
            if let Some(state) = State::from_tuple(&items) {
                return self.visit_state(state, context);
            }
            if !PART_LISTS.contains(&context.member) {
                context.transcript = self.new_transcript();
            }
            for item in items {
                self.visit(item, context);
            }
        } else if let Some(object) = node.object("") {
            self.visit_object(&object, context);
        }
    }

    fn visit_state(&mut self, state: State<'a>, context: Context<'a, '_>) {
        for subgraph in state.subgraphs() {
            self.visit(subgraph, context);
        }
        self.states.push((context.document, state));
    }

    fn visit_object(&mut self, object: &Object<'a>, mut context: Context<'a, '_>) {
        if let Some(state) = State::from_object(object) {
            return self.visit_state(state, context);
        }
        if let Some(span) = Span::read(object) {
            return self.spans.push((context.document, span));
        }
        let is_time = |it: &Node<'a>| it.scalar().is_some_and(|it| read_time(&it).is_some());
        context.time = TIME_FIELDS.iter().find_map(|name| object.get(name).filter(is_time)).or(context.time);
        context.thread = pydantic_ai::conversation(object).or(context.thread);
        context.is_approval_item |= openai_agents::is_approval_item(object);
        if let Some((mut events, transcript)) = self.events(object, context) {
            for event in &mut events {
                context.annotate(event);
            }
            return self.add(events, context.document, transcript);
        }
        let run = Run::read(object);
        for (member, node) in object.members() {
            // A run's context belongs to the application and may contain secrets.
            if run.is_none() || member != openai_agents::CONTEXT {
                self.visit(node, Context { member, run: run.as_ref().or(context.run), ..context });
            }
        }
    }

    /// The tool call events in `object` itself, not its children, and the transcript that they belong to.
    fn events(&mut self, object: &Object<'a>, context: Context<'a, '_>) -> Option<(Vec<Event<'a>>, usize)> {
        let of_framework = langchain::events(object)
            .or_else(|| pydantic_ai::event(object, context.member).map(|it| vec![it]))
            .or_else(|| ai_sdk::events(object, &mut self.approvals));
        if let Some(events) = of_framework {
            return Some((events, context.transcript));
        }
        let event = anthropic::turn(object).or_else(|| openai::turn(object)).or_else(|| mcp::turn(object))?;
        let result = openai::inline_result(object).map(|it| (event.0.clone(), it));
        let mut events = vec![event];
        events.extend(result);
        // IDs are unique within a saved run, so every further mention is a copy. A log of API traffic is one transcript.
        Some((events, if context.run.is_some() { self.new_transcript() } else { 0 }))
    }
}

impl<'a> Context<'a, '_> {
    fn annotate(&self, (id, turn): &mut Event<'a>) {
        let Turn::Call(call) = turn else { return };
        let own = call.node.object("");
        for (name, node) in [(TIME, self.time), (THREAD, self.thread)] {
            call.added
                .extend(shared(name, node).filter(|_| own.as_ref().is_some_and(|it| it.get(name).is_none())));
        }
        call.added.extend(self.is_approval_item.then_some((APPROVAL_REQUESTED, Node::TRUE)));
        if let Some(run) = self.run {
            run.annotate(id, call);
        }
    }
}
