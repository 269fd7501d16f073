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
//! - `endlessFrom` is the first outcome of an endless outage. From there on, a call to a service takes a second, or a day
//!   if it is among the last 100 of `maxCalls`. After the last outcome, the runtime goes on for as long as it can guess
//!   the next one, and lists those as `guesses`.
//!
//! A reply is `{"calls","pending","lines","thrown"?,"problem"?,"sharesState"?,"guesses"?}`, as in [`Replay`]. An uncaught exception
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
use serde::de::IgnoredAny;
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use std::rc::Rc;

pub(super) const MAX_CALLS: usize = 40;
/// The limit of a delivery in an endless outage.
pub(super) const MAX_ENDLESS_CALLS: usize = 2_000;

/// An index into the tree: a delivery and the outcomes of its calls so far.
pub(super) type NodeId = usize;

/// What the handler did in one replay.
#[derive(Default, Deserialize)]
pub(super) struct Replay {
    /// Every call since the delivery began. If the runtime went on with guesses, it has the later calls too.
    #[serde(deserialize_with = "shared")]
    pub(super) calls: Rc<[Call]>,
    /// The calls that can complete next. Empty when the delivery is over.
    pub(super) pending: Vec<usize>,
    /// The source line of each call.
    #[serde(deserialize_with = "shared")]
    pub(super) lines: Rc<[Option<u32>]>,
    thrown: Option<HandlerThrow>,
    pub(super) problem: Option<HandlerProblem>,
    /// By now, a variable from an earlier delivery has changed the handler's calls.
    #[serde(default, rename = "sharesState")]
    shares_state: bool,
    #[serde(default)]
    pub(super) clients: Vec<Client>,
    /// The line that reads the `rowcount` of a closed psycopg cursor.
    #[serde(rename = "closedRowcountLine")]
    pub(super) closed_rowcount_line: Option<u32>,
    /// The calls that the runtime answered itself, in order, each with the JSON of its status and value.
    #[serde(default)]
    guesses: Vec<(usize, String)>,
    /// The longer replay of which this is the beginning, and the index of its next guess.
    #[serde(skip)]
    continuation: Option<(Rc<Replay>, usize)>,
}

fn shared<'de, D: Deserializer<'de>, T: Deserialize<'de>>(deserializer: D) -> Result<Rc<[T]>, D::Error> {
    Vec::deserialize(deserializer).map(Rc::from)
}

impl Replay {
    /// The exception that has ended the handler, whether it was thrown on purpose or by mistake.
    pub(super) fn exception(&self) -> Option<HandlerThrow> {
        self.thrown.clone().or_else(|| match self.problem.clone()? {
            HandlerProblem::Exception { message, line } => Some(HandlerThrow { message, line }),
            _ => None,
        })
    }

    /// What the handler had done when the runtime had made `count` of its guesses.
    fn after_guesses(self: &Rc<Self>, count: usize) -> Self {
        let common = Self { calls: self.calls.clone(), lines: self.lines.clone(), ..Self::default() };
        match self.guesses.get(count) {
            Some(&(call, _)) => {
                Self { pending: vec![call], continuation: Some((self.clone(), count)), ..common }
            }
            None => Self {
                pending: self.pending.clone(),
                thrown: self.thrown.clone(),
                problem: self.problem.clone(),
                ..common
            },
        }
    }

    /// The replay that follows this outcome, if the runtime guessed it.
    fn if_guessed(&self, call: usize, outcome: &Outcome) -> Option<Self> {
        let (whole, next) = self.continuation.as_ref()?;
        let (guessed_call, result) = &whole.guesses[*next];
        let guessed: Vec<Value> = serde_json::from_str(result).ok()?;
        let actual: Vec<Value> = serde_json::from_str(&outcome.to_json(call)).ok()?;
        (*guessed_call == call && guessed == actual[1..]).then(|| whole.after_guesses(next + 1))
    }

    /// Stack traces are slow, so the runtime locates only the calls that are new in a replay.
    fn inherit_lines(&mut self, parent: &Self) {
        let common =
            self.calls.iter().zip(&*parent.calls).take_while(|(own, earlier)| own == earlier).count();
        Rc::make_mut(&mut self.lines)[..common].copy_from_slice(&parent.lines[..common]);
    }

    fn parse(line: &[u8], max_calls: usize) -> Option<Self> {
        let replay: Self = serde_json::from_slice(line).ok()?;
        // Stored values are sent back verbatim in later requests, so each must be one line of JSON.
        let storable = |call: &Call| {
            !call.value.contains('\n') && serde_json::from_slice::<IgnoredAny>(call.value.as_bytes()).is_ok()
        };
        let valid = replay.calls.len() <= max_calls
            && replay.lines.len() == replay.calls.len()
            && replay.pending.is_sorted_by(|a, b| a < b)
            && replay.pending.iter().all(|&call| call < replay.calls.len())
            && replay.guesses.len() <= replay.calls.len()
            && replay.guesses.iter().all(|&(call, _)| call < replay.calls.len())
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
    Completion { parent: NodeId, call: usize, outcome: Outcome, pace: Pace },
}

/// The handler's clock runs faster in an endless outage, so the same outcome leads to another node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Pace {
    Normal,
    EndlessOutage,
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

    pub(super) fn child(&mut self, parent: NodeId, call: usize, outcome: Outcome, pace: Pace) -> NodeId {
        let guessed = self.replays.get(parent).and_then(|replay| replay.if_guessed(call, &outcome));
        let node = self.intern(Some(parent), Edge::Completion { parent, call, outcome, pace });
        if node == self.replays.len() {
            self.replays.extend(guessed);
        }
        node
    }

    /// The node that differs from this one only in the model's wording.
    pub(super) fn reworded(&mut self, node: NodeId, reason: Option<&'static str>) -> NodeId {
        match self.nodes[node].edge.clone() {
            Edge::Delivery(start) => self.root(Start { reason, ..start }),
            Edge::Completion { parent, call, outcome, pace } => {
                let parent = self.reworded(parent, reason);
                self.child(parent, call, outcome, pace)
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

    fn is_in_endless_outage(&self, node: NodeId) -> bool {
        matches!(self.nodes[node].edge, Edge::Completion { pace: Pace::EndlessOutage, .. })
    }

    fn max_calls(&self, node: NodeId) -> usize {
        if self.is_in_endless_outage(node) { MAX_ENDLESS_CALLS } else { MAX_CALLS }
    }

    /// The request line for a node. A node that was replayed before is requested for verification.
    pub(super) fn request(&self, mut node: NodeId, world: HandlerWorld) -> String {
        let verify = node < self.replays.len();
        let (max_calls, is_endless) = (self.max_calls(node), self.is_in_endless_outage(node));
        let (mut outcomes, mut before_outage) = (Vec::new(), 0);
        let Start { slot, attempt, now, message, reason } = loop {
            match &self.nodes[node].edge {
                Edge::Delivery(start) => break *start,
                Edge::Completion { parent, call, outcome, pace } => {
                    outcomes.push(outcome.to_json(*call));
                    before_outage += usize::from(*pace == Pace::Normal);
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
        let endless = if is_endless { format!(r#""endlessFrom":{before_outage},"#) } else { String::new() };
        format!(
            r#"{{{contract}{endless}"msg":{msg},"seed":{seed},"now":{now},"maxCalls":{max_calls},"verify":{verify},"outcomes":[{outcomes}]}}"#
        ) + "\n"
    }

    /// Stores the reply to [`Self::request`], or compares it with the stored one.
    pub(super) fn record(&mut self, node: NodeId, line: &[u8]) -> Result<(), HandlerProblem> {
        let mut replay = Replay::parse(line, self.max_calls(node)).ok_or(HandlerProblem::InvalidReply)?;
        let mut refused = (Rc::make_mut(&mut replay.calls).iter_mut().enumerate())
            .find_map(|(index, call)| Some((index, call.interpret().err()?)));
        if let Some(earlier) = self.replays.get(node) {
            let differs = earlier.calls != replay.calls || earlier.pending != replay.pending;
            return replay
                .problem
                .or(differs.then_some(HandlerProblem::Nondeterministic))
                .map_or(Ok(()), Err);
        }
        if let Edge::Completion { parent, call, outcome, .. } = &self.nodes[node].edge {
            let parent = &self.replays[*parent];
            // The parent's later calls may have followed a wrong guess.
            let certain = if parent.continuation.is_some() { &parent.calls[..=*call] } else { &parent.calls };
            if replay.calls.starts_with(certain) {
                replay.inherit_lines(parent);
                if *outcome == Outcome::Unsupported {
                    refused = Some((*call, Refusal::Unsupported(SqlAdvice::new("inserted_again"))));
                }
            } else {
                replay.problem.get_or_insert(HandlerProblem::Nondeterministic);
                replay.guesses.clear();
            }
        }
        // Whatever the handler did next, it did without this statement's real result.
        if let Some((call, refusal)) = refused {
            replay.guesses.clear();
            replay.problem = Some(replay.calls[call].problem(refusal, replay.lines[call]));
        } else if let Some(HandlerProblem::UnsupportedSql { statement, advice, .. }) = &mut replay.problem {
            *advice = Some(SqlAdvice::for_driver(statement));
        }
        let has_guessed = self.is_in_endless_outage(node) && !replay.guesses.is_empty();
        self.replays.push(if has_guessed { Rc::new(replay).after_guesses(0) } else { replay });
        Ok(())
    }
}
