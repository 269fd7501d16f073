//! Breadth-first search of the checked code's own state graph, so that it continues past a difference.

use super::course;
use super::gates::Gates;
use super::invariants::Transition;
use super::message::Message;
use super::protocol::Reply;
use super::ranking::Rank;
use super::report::Invariant;
use super::world::{Call, Change, State};
use std::collections::BTreeSet;

/// A run ends after this many steps that break an invariant. Broken code can otherwise count up forever.
const MAX_VIOLATIONS: u8 = 3;

/// A step of a run.
#[derive(Clone, Copy, Debug)]
pub(super) enum Hop {
    Change { node: usize, change: Change },
    Call { edge: usize },
}

/// A state, with the last step of a shortest run to it.
#[derive(Debug)]
pub(super) struct Node {
    pub(super) state: State,
    /// The edges of calls with happy-path arguments that changed nothing.
    pub(super) no_ops: Vec<usize>,
    parent: Option<Hop>,
    depth: u32,
    violations: u8,
}

/// An answered call.
#[derive(Debug)]
pub(super) struct Edge {
    pub(super) node: usize,
    pub(super) call: Call,
    pub(super) reply: Reply,
    /// That of the shortest run that ends with it.
    rank: Rank,
}

impl Edge {
    /// A candidate body saves the step that fixes the consumer, but the Body gate then hides what a wrong gate lets
    /// through. So among the runs that only differ from the course, it counts as a step of its own.
    fn rank_as_difference(&self) -> Rank {
        let edits_body = matches!(self.call, Call::Redrive { candidate: Some(_), .. });
        if edits_body { self.rank.one_step_longer() } else { self.rank }
    }
}

/// What the search has seen of one invariant.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Finding {
    pub(super) applied: bool,
    /// The first edge of the lowest rank that breaks it.
    pub(super) broken_by: Option<usize>,
}

/// The explored graph. Node *n* is the initial state of message *n*, and edge *n* is its `create` call.
#[derive(Debug)]
pub(super) struct Graph {
    pub(super) messages: [Message; 2],
    pub(super) nodes: Vec<Node>,
    pub(super) edges: Vec<Edge>,
    pub(super) findings: [Finding; Invariant::ALL.len()],
    pub(super) gates: Gates,
    /// The first edge of the lowest rank that differs from the course and breaks no invariant.
    pub(super) difference: Option<usize>,
    /// Whether a run that broke no invariant was left unexplored.
    pub(super) truncated: bool,
    /// The length of the runs being explored.
    pub(super) depth: u32,
    seen: BTreeSet<State>,
    expanded: usize,
}

impl Graph {
    pub(super) fn new() -> Self {
        let mut graph = Self {
            messages: Message::all(),
            nodes: Vec::new(),
            edges: Vec::new(),
            findings: Default::default(),
            gates: Gates::new(),
            difference: None,
            truncated: false,
            depth: 0,
            seen: BTreeSet::new(),
            expanded: 0,
        };
        for index in 0..graph.messages.len() {
            graph.discover(State::initial(index, &graph.messages[index]), None, 0);
        }
        graph
    }

    /// Expands the next level and returns its calls, or `None` at the end. Record every reply before the next level.
    pub(super) fn expand(&mut self) -> Option<Vec<(usize, Call)>> {
        self.depth = self.nodes.get(self.expanded)?.depth + 1;
        let level = self.expanded..self.nodes.len();
        self.expanded = level.end;
        let mut calls = Vec::new();
        for node in level {
            let Node { state, violations, .. } = self.nodes[node];
            calls.extend(state.calls().map(|call| (node, call)));
            for (change, next) in state.changes(&self.messages[state.message]) {
                self.discover(next, Some(Hop::Change { node, change }), violations);
            }
        }
        Some(calls)
    }

    /// Evaluates a reply and adds the state that it leads to.
    pub(super) fn record(&mut self, node: usize, call: Call, reply: Reply) {
        let edge = self.edges.len();
        let Node { state, violations, depth, .. } = self.nodes[node];
        let (message, actual) = (&self.messages[state.message], &reply.outcome);
        let expected = course::expected(&state, call, message, Some(actual));
        let differs = !course::differences(&expected, &reply, &state, message).is_empty();
        self.gates.observe((&state, call), &expected, actual, differs);
        let steps = if call == Call::Create { 0 } else { depth as usize + 1 };
        let rank = Rank::new(steps, &expected, actual);
        let mut broken = false;
        if call != Call::Create {
            let transition = Transition { message, from: &state, call, actual, expected: &expected };
            for (finding, holds) in self.findings.iter_mut().zip(transition.evaluate()) {
                finding.applied |= holds.is_some();
                if holds == Some(false) {
                    if finding.broken_by.is_none_or(|earlier| rank < self.edges[earlier].rank) {
                        finding.broken_by = Some(edge);
                    }
                    broken = true;
                }
            }
            match state.after(call, &reply, message) {
                Some(next) if next != state => {
                    self.discover(next, Some(Hop::Call { edge }), violations + u8::from(broken));
                }
                Some(_) if call.deviations() == 0 => self.nodes[node].no_ops.push(edge),
                Some(_) => {}
                None => self.truncated |= !broken,
            }
        } else if actual.record.body == expected.record.body {
            // Another hash function is one difference, not a reason for every later Body gate to fail.
            self.messages[state.message].hash.clone_from(&actual.record.original_hash);
        }
        self.edges.push(Edge { node, call, reply, rank });
        let rank_of = |edge: usize| self.edges[edge].rank_as_difference();
        if differs && !broken && self.difference.is_none_or(|earlier| rank_of(edge) < rank_of(earlier)) {
            self.difference = Some(edge);
        }
    }

    fn discover(&mut self, state: State, parent: Option<Hop>, violations: u8) {
        if violations < MAX_VIOLATIONS && self.seen.insert(state) {
            self.nodes.push(Node { state, no_ops: Vec::new(), parent, depth: self.depth, violations });
        }
    }

    /// The edges at which the report's counterexamples end.
    pub(super) fn failures(&self) -> impl Iterator<Item = usize> {
        self.findings.iter().filter_map(|finding| finding.broken_by).chain(self.difference)
    }

    /// The node that a step starts from.
    pub(super) fn source(&self, hop: Hop) -> usize {
        match hop {
            Hop::Change { node, .. } => node,
            Hop::Call { edge } => self.edges[edge].node,
        }
    }

    /// A shortest run to a node.
    pub(super) fn path(&self, node: usize) -> Vec<Hop> {
        let parents =
            std::iter::successors(self.nodes[node].parent, |&hop| self.nodes[self.source(hop)].parent);
        let mut path: Vec<_> = parents.collect();
        path.reverse();
        path
    }
}
