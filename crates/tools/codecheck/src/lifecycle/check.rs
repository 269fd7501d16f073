//! Drives a check: hands out batches of requests, matches the replies to them, and decides the verdict.

use super::evidence::Evidence;
use super::graph::{Graph, Hop};
use super::message::MAX_AGE;
use super::protocol::{self, MAX_LINE_BYTES, Objects, Reply};
use super::ranking::Rank;
use super::report::{
    Bounds, CheckError, Counterexample, ErrorCode, Invariant, InvariantResult, Note, Progress, Report,
    Status, Verdict,
};
use super::world::Call;
use super::{counterexample, replay};
use lifecycle::Policy;
use std::collections::VecDeque;

const BATCH_SIZE: usize = 1_000;
const MAX_CALLS: usize = 40_000;
const MAX_DEPTH: u32 = 32;

/// About how many calls correct code needs. Only the progress estimate uses it.
const TYPICAL_CALLS: u32 = 18_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Phase {
    Searching,
    Replaying,
    Finished,
}

#[derive(Debug)]
struct Request {
    node: usize,
    call: Call,
    replay: Option<replay::Replay>,
}

impl Request {
    fn history(&self) -> Option<&[Hop]> {
        self.replay.as_ref()?.history.as_deref()
    }

    fn objects(&self) -> Objects {
        self.replay.as_ref().map_or(Objects::New, |replay| replay.objects)
    }
}

/// A check of one implementation.
///
/// Send each [batch](Self::next_batch) to the program and pass its output to [`receive`](Self::receive) until no reply
/// is [pending](Self::pending). When there is no further batch, read the [report](Self::report).
#[derive(Debug)]
pub struct Check {
    graph: Graph,
    evidence: Box<Evidence>,
    phase: Phase,
    /// The unanswered requests, of which the first `pending` have been handed out.
    queue: VecDeque<Request>,
    pending: usize,
    answered: u32,
    partial_line: Vec<u8>,
    error: Option<CheckError>,
}

impl Default for Check {
    fn default() -> Self {
        Self::new()
    }
}

impl Check {
    /// Starts a check.
    pub fn new() -> Self {
        let graph = Graph::new();
        let queue =
            (0..graph.nodes.len()).map(|node| Request { node, call: Call::Create, replay: None }).collect();
        Self {
            graph,
            evidence: Box::default(),
            phase: Phase::Searching,
            queue,
            pending: 0,
            answered: 0,
            partial_line: Vec::new(),
            error: None,
        }
    }

    /// The next request lines, or `None` when the check is over. A reply that is still pending counts as missing.
    pub fn next_batch(&mut self) -> Option<String> {
        self.end_line();
        if self.pending > 0 {
            self.fail(ErrorCode::MissingReply, "", None);
        }
        while self.queue.is_empty() {
            if self.phase != Phase::Searching {
                self.phase = Phase::Finished;
                return None;
            }
            self.plan();
        }
        self.pending = self.queue.len().min(BATCH_SIZE);
        let mut lines = String::new();
        for (id, request) in (self.answered + 1..).zip(self.queue.iter().take(self.pending)) {
            let state = &self.graph.nodes[request.node].state;
            let message = &self.graph.messages[state.message];
            protocol::write_request(&mut lines, id, request.objects(), request.call, state, message);
        }
        Some(lines)
    }

    /// Takes the program's output, split at any byte.
    pub fn receive(&mut self, output: &[u8]) {
        for piece in output.split_inclusive(|&byte| byte == b'\n') {
            if self.partial_line.len() + piece.len() > MAX_LINE_BYTES {
                self.fail(ErrorCode::BoundExceeded, "", None);
            }
            if self.error.is_some() {
                return;
            }
            self.partial_line.extend_from_slice(piece);
            if piece.ends_with(b"\n") {
                self.end_line();
            }
        }
    }

    /// How many replies to the current batch are outstanding. It is 0 after an error.
    pub fn pending(&self) -> usize {
        self.pending
    }

    /// Ends the check with a failure that the host observed, such as a timeout. The first failure is kept.
    pub fn fail(&mut self, code: ErrorCode, detail: &str, line: Option<u32>) {
        self.stop(*protocol::error(code, detail, line), None);
    }

    /// How far the check has come.
    pub fn progress(&self) -> Progress {
        let estimate = (self.answered * 100 / TYPICAL_CALLS).min(99);
        Progress {
            states: u32::try_from(self.graph.nodes.len()).unwrap_or(u32::MAX),
            calls: self.answered,
            depth: self.graph.depth,
            percent: if self.phase == Phase::Finished { 100 } else { estimate },
        }
    }

    /// The result so far. The verdict of an unfinished check is [`Verdict::CouldNotCheck`].
    pub fn report(&self) -> Report {
        let Self { graph, evidence, .. } = self;
        let ended = self.phase == Phase::Finished;
        let finished = ended && self.error.is_none();
        // A run that was assembled from single calls may then not be one that the code can make.
        let unreliable = evidence.hidden_state.is_some()
            || self.error.as_ref().is_some_and(|error| {
                matches!(error.code, ErrorCode::Nondeterministic | ErrorCode::HiddenState)
            });
        let shortest = |searched: Option<usize>, replayed: &Option<Counterexample>| {
            let searched = searched.filter(|edge| !unreliable || evidence.confirmed.contains(edge));
            let searched = searched.map(|edge| counterexample::ending_with(graph, edge));
            searched.into_iter().chain(replayed.clone()).min_by_key(Rank::of)
        };
        let invariants: Vec<_> = Invariant::ALL
            .iter()
            .zip(graph.findings.iter().zip(&evidence.broken))
            .map(|(&invariant, (finding, replayed))| {
                let counterexample = shortest(finding.broken_by, replayed);
                let status = match counterexample {
                    Some(_) => Status::Broken,
                    None if finished && finding.applied && !graph.truncated && !unreliable => Status::Holds,
                    None => Status::Undecided,
                };
                InvariantResult { invariant, status, counterexample }
            })
            .collect();
        let difference = shortest(graph.difference, &evidence.difference);
        let verdict = if ended && invariants.iter().any(|result| result.status == Status::Broken) {
            Verdict::BreaksInvariant
        } else if finished && difference.is_some() {
            Verdict::Differs
        } else if finished && !unreliable {
            Verdict::Passes
        } else {
            Verdict::CouldNotCheck
        };
        let hidden_state =
            evidence.hidden_state.as_ref().filter(|_| ended && verdict == Verdict::CouldNotCheck);
        // If the replaced example is wrong too, the constructor is at fault.
        let own_example = graph.difference != Some(0)
            && graph.edges.first().is_some_and(|create| create.reply.setup.own_example);
        let Policy { receive_budget, redrive_budget, ttl } = Policy::default();
        Report {
            verdict,
            invariants,
            gates: if finished { graph.gates.results() } else { Vec::new() },
            difference,
            error: self.error.as_ref().or(hidden_state).cloned(),
            notes: own_example.then_some(Note::OwnExample).into_iter().collect(),
            unit_tests: None,
            progress: self.progress(),
            bounds: Bounds {
                receive_budget: receive_budget.get().into(),
                redrive_budget: redrive_budget.into(),
                ttl,
                max_age: MAX_AGE.into(),
            },
        }
    }

    /// Queues the next level of the search or, after the last level, the replays.
    fn plan(&mut self) {
        let graph = &mut self.graph;
        if let Some(calls) = graph.expand() {
            if graph.edges.len() + calls.len() <= MAX_CALLS && graph.depth <= MAX_DEPTH {
                self.queue.extend(calls.into_iter().map(|(node, call)| Request { node, call, replay: None }));
                return;
            }
            graph.truncated = true;
        }
        if graph.truncated && graph.failures().next().is_none() {
            return self.fail(ErrorCode::BoundExceeded, "", None);
        }
        self.phase = Phase::Replaying;
        self.queue.extend(replay::plan(graph).into_iter().map(|replay| {
            let edge = &graph.edges[replay.edge];
            Request { node: edge.node, call: edge.call, replay: Some(replay) }
        }));
    }

    fn end_line(&mut self) {
        let line = std::mem::take(&mut self.partial_line);
        let line = line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&line).trim_ascii();
        if line.is_empty() {
            return;
        }
        match protocol::parse_reply(line, self.answered + 1) {
            Err(error) => self.stop(*error, None),
            Ok(_) if self.pending == 0 => {
                self.fail(ErrorCode::StrayOutput, &String::from_utf8_lossy(line), None);
            }
            Ok(reply) => self.accept(reply),
        }
    }

    fn accept(&mut self, reply: Reply) {
        let request = &self.queue[0];
        match &request.replay {
            None => self.graph.record(request.node, request.call, reply),
            Some(rerun) => {
                if let Err(error) = self.evidence.record(&self.graph, rerun, &reply) {
                    return self.stop(*error, Some(&reply));
                }
            }
        }
        self.queue.pop_front();
        self.pending -= 1;
        self.answered += 1;
    }

    fn stop(&mut self, mut error: CheckError, reply: Option<&Reply>) {
        let during_call = self.pending > 0
            && !matches!(
                error.code,
                ErrorCode::SyntaxError
                    | ErrorCode::MissingFunction
                    | ErrorCode::MissingModule
                    | ErrorCode::UnsupportedProtocol
            )
            && !(self.evidence.diverged
                && self.queue.front().is_some_and(|request| request.history().is_some()));
        // Before the first reply, the program may not even have loaded.
        error.run = self.queue.front().filter(|_| during_call && self.answered > 0).map(|request| {
            let path = request.history().map_or_else(|| self.graph.path(request.node), Vec::from);
            counterexample::build(&self.graph, &path, request.node, request.call, reply, request.objects())
        });
        self.error.get_or_insert(error);
        self.phase = Phase::Finished;
        self.queue.clear();
        self.pending = 0;
    }
}
