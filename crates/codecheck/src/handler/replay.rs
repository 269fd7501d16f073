//! The tree of cached replays, and the JSON lines exchanged with the runtime.
//!
//! A request is `{"msg":{"id","attempt","body"},"seed","now","maxCalls","verify","outcomes"}`. Requests are
//! independent: one check sends several bodies under the same `msg.id`.
//!
//! - `seed` (below 256) seeds the delivery's randomness.
//! - `now` is the clock when the delivery starts, in milliseconds since 1970. Each outcome advances it by 10 ms, or to
//!   the end of a sleep if that is later.
//! - `verify` marks a repeated request, whose reply may report `shared_state`.
//! - `outcomes` completes calls in order: `[call,"ok",value?]`, `[call,"timeout"]` or `[call,"not_an_integer"]`.
//!   If the body has a `reason`, a refund reports its own, and can end in `[call,"refused"]`: an `IdempotencyError`.
//! - `contract` is `"sql"` if the handler gets a database driver instead of the API. Its statements are `sql` calls, each of
//!   whose outcomes is `"ok"` with a [`Response`], even for an error. Once the delivery is over,
//!   the reply also has `clients`, which says what became of each client of the pool.
//!
//! A reply is `{"calls","pending","lines","thrown"?,"problem"?,"sharesState"?}`, as in [`Replay`]. An uncaught exception
//! is one of:
//!
//! - An injected `TimeoutError` or `IdempotencyError`. The handler has ended, and the reply has neither `thrown` nor `problem`.
//! - One that the code created and threw on purpose, of any class. The handler has ended, and `thrown` is
//!   `{"message":"Error: busy","line":7}`. Without an ack or a hold, the message is redelivered.
//! - A mistake: an error from the language or its library, an invalid argument to the API, anything thrown while the
//!   source loads, or an exception whose cause is one of these. `problem` is `{"kind":"exception","message","line"}`.

use super::advice::SqlAdvice;
use super::call::{Call, Operation, Outcome};
use super::clients::Client;
use super::database::Response;
use super::messages::Message;
use super::statement::Refusal;
use super::world::MAX_DELIVERIES;
use super::{HandlerProblem, HandlerThrow, HandlerWorld};
use serde::Deserialize;
use serde::de::IgnoredAny;

pub(super) const MAX_CALLS: usize = 40;

/// An index into the tree: a delivery and the outcomes of its calls so far.
pub(super) type NodeId = usize;

/// What the handler did in one replay.
#[derive(Deserialize)]
pub(super) struct Replay {
    /// Every call since the delivery began.
    pub(super) calls: Vec<Call>,
    /// The calls that can complete next. Empty when the delivery is over.
    pub(super) pending: Vec<usize>,
    /// The source line of each call.
    pub(super) lines: Vec<Option<u32>>,
    pub(super) thrown: Option<HandlerThrow>,
    pub(super) problem: Option<HandlerProblem>,
    /// By now, a variable from an earlier delivery has changed the handler's calls.
    #[serde(default, rename = "sharesState")]
    shares_state: bool,
    #[serde(default)]
    pub(super) clients: Vec<Client>,
    /// The line that reads the `rowcount` of a closed psycopg cursor.
    #[serde(rename = "closedRowcountLine")]
    pub(super) closed_rowcount_line: Option<u32>,
    /// What to change, if the problem is a refusal.
    #[serde(skip)]
    pub(super) advice: Option<SqlAdvice>,
}

impl Replay {
    fn parse(line: &[u8]) -> Option<Self> {
        let replay: Self = serde_json::from_slice(line).ok()?;
        // Stored values are sent back verbatim in later requests, so each must be one line of JSON.
        let storable = |call: &Call| {
            !call.value.contains('\n') && serde_json::from_slice::<IgnoredAny>(call.value.as_bytes()).is_ok()
        };
        let valid = replay.calls.len() <= MAX_CALLS
            && replay.lines.len() == replay.calls.len()
            && replay.pending.is_sorted_by(|a, b| a < b)
            && replay.pending.iter().all(|&call| call < replay.calls.len())
            && replay
                .calls
                .iter()
                .filter(|call| matches!(call.op, Operation::Put | Operation::Insert))
                .all(storable);
        valid.then_some(replay)
    }
}

/// Everything that a handler can see when a delivery starts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Start {
    pub(super) slot: usize,
    pub(super) attempt: u8,
    pub(super) now: u64,
    pub(super) message: Message,
    pub(super) reason: Option<&'static str>,
}

#[derive(Clone, PartialEq, Eq)]
enum Edge {
    Delivery(Start),
    Completion { parent: NodeId, call: usize, outcome: Outcome },
}

struct Node {
    edge: Edge,
    children: Vec<NodeId>,
}

/// Nodes are replayed in the order of their creation, so `replays` covers a prefix of `nodes`.
#[derive(Default)]
pub(super) struct ReplayTree {
    roots: Vec<NodeId>,
    nodes: Vec<Node>,
    replays: Vec<Replay>,
}

impl ReplayTree {
    pub(super) fn len(&self) -> usize {
        self.nodes.len()
    }

    /// The nodes that still need a replay.
    pub(super) fn unknown(&self) -> std::ops::Range<NodeId> {
        self.replays.len()..self.nodes.len()
    }

    /// The nodes whose replays together cover the whole tree.
    pub(super) fn leaves(&self) -> Vec<NodeId> {
        (0..self.len()).filter(|&node| self.nodes[node].children.is_empty()).collect()
    }

    pub(super) fn shares_state(&self) -> bool {
        self.replays.iter().any(|replay| replay.shares_state)
    }

    pub(super) fn replay(&self, node: NodeId) -> &Replay {
        &self.replays[node]
    }

    /// What the database answered to one of the node's calls, if that has completed.
    pub(super) fn response(&self, mut node: NodeId, index: usize) -> Option<&Response> {
        loop {
            match &self.nodes[node].edge {
                Edge::Completion { call, outcome: Outcome::Sql(response), .. } if *call == index => {
                    return Some(response);
                }
                Edge::Completion { parent, .. } => node = *parent,
                Edge::Delivery(_) => return None,
            }
        }
    }

    pub(super) fn root(&mut self, start: Start) -> NodeId {
        self.intern(None, Edge::Delivery(start))
    }

    pub(super) fn child(&mut self, parent: NodeId, call: usize, outcome: Outcome) -> NodeId {
        self.intern(Some(parent), Edge::Completion { parent, call, outcome })
    }

    /// The node that differs from this one only in the model's wording.
    pub(super) fn reworded(&mut self, node: NodeId, reason: Option<&'static str>) -> NodeId {
        match self.nodes[node].edge.clone() {
            Edge::Delivery(start) => self.root(Start { reason, ..start }),
            Edge::Completion { parent, call, outcome } => {
                let parent = self.reworded(parent, reason);
                self.child(parent, call, outcome)
            }
        }
    }

    fn intern(&mut self, parent: Option<NodeId>, edge: Edge) -> NodeId {
        let siblings = parent.map_or(&self.roots, |parent| &self.nodes[parent].children);
        if let Some(&node) = siblings.iter().find(|&&node| self.nodes[node].edge == edge) {
            return node;
        }
        let node = self.len();
        self.nodes.push(Node { edge, children: Vec::new() });
        parent.map_or(&mut self.roots, |parent| &mut self.nodes[parent].children).push(node);
        node
    }

    /// The request line for a node. A node that was replayed before is requested for verification.
    pub(super) fn request(&self, mut node: NodeId, world: HandlerWorld) -> String {
        let verify = node < self.replays.len();
        let mut outcomes = Vec::new();
        let Start { slot, attempt, now, message, reason } = loop {
            match &self.nodes[node].edge {
                Edge::Delivery(start) => break *start,
                Edge::Completion { parent, call, outcome } => {
                    outcomes.push(outcome.to_json(*call));
                    node = *parent;
                }
            }
        };
        outcomes.reverse();
        let seed = slot * usize::from(MAX_DELIVERIES) + usize::from(attempt);
        let (id, body, outcomes) =
            (world.message_id(slot, attempt), message.body(world, reason), outcomes.join(","));
        let msg = format!(r#"{{"id":"{id}","attempt":{attempt},"body":{body}}}"#);
        let contract = if world == HandlerWorld::SqlWallet { r#""contract":"sql","# } else { "" };
        format!(
            r#"{{{contract}"msg":{msg},"seed":{seed},"now":{now},"maxCalls":{MAX_CALLS},"verify":{verify},"outcomes":[{outcomes}]}}"#
        ) + "\n"
    }

    /// Stores the reply to [`Self::request`], or compares it with the stored one.
    pub(super) fn record(&mut self, node: NodeId, line: &[u8]) -> Result<(), HandlerProblem> {
        let mut replay = Replay::parse(line).ok_or(HandlerProblem::InvalidReply)?;
        let mut refused = (replay.calls.iter_mut().enumerate())
            .find_map(|(index, call)| Some((index, call.interpret().err()?)));
        if let Some(earlier) = self.replays.get(node) {
            let differs = earlier.calls != replay.calls || earlier.pending != replay.pending;
            return replay
                .problem
                .or(differs.then_some(HandlerProblem::Nondeterministic))
                .map_or(Ok(()), Err);
        }
        if let Edge::Completion { parent, call, outcome } = &self.nodes[node].edge {
            let parent = &self.replays[*parent];
            if replay.calls.starts_with(&parent.calls) {
                // Stack traces are slow, so the runtime locates only the calls that are new in this replay.
                replay.lines[..parent.lines.len()].copy_from_slice(&parent.lines);
                if *outcome == Outcome::Unsupported {
                    refused = Some((*call, Refusal::Unsupported(SqlAdvice::new("inserted_again"))));
                }
            } else {
                replay.problem.get_or_insert(HandlerProblem::Nondeterministic);
            }
        }
        // Whatever the handler did next, it did without this statement's real result.
        if let Some((call, refusal)) = refused {
            replay.problem = Some(replay.calls[call].problem(&refusal, replay.lines[call]));
            if let Refusal::Unsupported(advice) | Refusal::QuotedPlaceholder(advice) = refusal {
                replay.advice = Some(advice);
            }
        } else if let Some(HandlerProblem::UnsupportedSql { statement, .. }) = &replay.problem {
            replay.advice = Some(SqlAdvice::for_driver(statement));
        }
        self.replays.push(replay);
        Ok(())
    }
}
