//! A breadth-first search that pauses whenever it needs replays from the runtime.

use super::cause::Cause;
use super::clients::{self, ClientMistake};
use super::endless_outage::{EndlessOutages, Progress};
use super::replay::{MAX_CALLS, MAX_ENDLESS_CALLS, NodeId, ReplayTree};
use super::scope::{self, OUTAGE_CALLS, Scope};
use super::state::{Action, State};
use super::world::{MAX_DELIVERIES, WORKERS};
use super::{
    HandlerBounds, HandlerCounterexample, HandlerFault, HandlerLeftTransaction, HandlerMoney, HandlerProblem,
    HandlerProgress, HandlerReport, HandlerStep, HandlerViolation, HandlerWorld, hints, invariants, trace,
};
use std::collections::{BTreeSet, VecDeque};

/// In one scope.
const MAX_STATES: usize = 300_000;
const MAX_REPLAYS: usize = 40_000;
const STATES_PER_SLICE: usize = 2_000;
const REPLAYS_PER_BATCH: usize = 200;

/// The last action of a path, and the index in `paths` of the path before it. `None` is the empty path.
type Path = Option<(Action, usize)>;

struct Candidate {
    state: State,
    path: Path,
    /// The path's latest fault.
    fault: Option<HandlerFault>,
}

/// What is wrong at the end of a run.
enum Harm {
    Invariant(HandlerViolation, Option<HandlerMoney>),
    Client(ClientMistake),
}

/// One check of one handler.
///
/// Until [`report`](Self::report) returns a result, send [`requests`](Self::requests) to the runtime and pass its
/// output to [`reply`](Self::reply).
pub struct HandlerCheck {
    world: HandlerWorld,
    tree: ReplayTree,
    scopes: Vec<Scope>,
    /// An index into `scopes`, or its length during verification.
    phase: usize,
    /// Whether equal states reached through different kinds of fault are kept apart, to find a run for each kind.
    /// This multiplies the states, so it is done only in a scope that is known to fail.
    per_fault: bool,
    frontier: VecDeque<Candidate>,
    visited: BTreeSet<(State, Option<HandlerFault>)>,
    paths: Vec<Path>,
    requested: Vec<NodeId>,
    /// Replays to repeat before a pass, to detect nondeterminism and shared state.
    unverified: Vec<NodeId>,
    counterexamples: Vec<HandlerCounterexample>,
    /// One for each counterexample.
    causes: Vec<Option<Cause>>,
    held: Option<Vec<HandlerStep>>,
    left_transaction: Option<HandlerLeftTransaction>,
    /// The paths that end with the start of an outage which the handler went on to outlast.
    outlasted: BTreeSet<usize>,
    endless_outages: EndlessOutages,
    /// The result of the search. It stands unless an endless outage has a finding.
    pass: Option<HandlerReport>,
    report: Option<HandlerReport>,
}

impl HandlerCheck {
    /// Starts a check. It needs a runtime of its own.
    pub fn new(world: HandlerWorld) -> Self {
        let mut check = Self {
            world,
            tree: ReplayTree::default(),
            scopes: scope::scopes(world),
            phase: 0,
            per_fault: false,
            frontier: VecDeque::new(),
            visited: BTreeSet::new(),
            paths: Vec::new(),
            requested: Vec::new(),
            unverified: Vec::new(),
            counterexamples: Vec::new(),
            causes: Vec::new(),
            held: None,
            left_transaction: None,
            outlasted: BTreeSet::new(),
            endless_outages: EndlessOutages::default(),
            pass: None,
            report: None,
        };
        check.start_scope();
        check
    }

    /// Searches one bounded slice and returns the replays that it needs, as JSON lines. There may be none.
    pub fn requests(&mut self) -> String {
        for _ in 0..STATES_PER_SLICE {
            if self.report.is_some() || !self.requested.is_empty() {
                break;
            }
            if self.pass.is_some() {
                self.advance_endless_outage();
                break;
            }
            self.advance();
        }
        self.requested.iter().map(|&node| self.tree.request(node, self.world)).collect()
    }

    /// Takes one line for each request, in order. Anything else ends the check without a verdict.
    pub fn reply(&mut self, replies: &[u8]) {
        let requested = std::mem::take(&mut self.requested);
        let lines: Vec<_> = replies.split(|&byte| byte == b'\n').filter(|line| !line.is_empty()).collect();
        let recorded = if lines.len() == requested.len() {
            requested.into_iter().zip(lines).try_for_each(|(node, line)| self.tree.record(node, line))
        } else {
            Err(HandlerProblem::InvalidReply)
        };
        if let Err(problem) = recorded
            && !self.finish_without_replies()
        {
            self.report = Some(HandlerReport::CouldNotCheck { problem, steps: Vec::new() });
        }
    }

    /// Call when the host has had to stop the code. In an endless outage, that is a limit like any other, and the check passes.
    /// Returns whether the check has a report.
    pub fn finish_without_replies(&mut self) -> bool {
        self.report = self.report.take().or(self.pass.take());
        self.report.is_some()
    }

    /// How far the check has got.
    pub fn progress(&self) -> HandlerProgress {
        let total = self.scopes.len() + 1;
        HandlerProgress {
            done: if self.report.is_some() { total } else { self.phase },
            total,
            states: self.paths.len(),
        }
    }

    /// The result, once the check has finished.
    pub fn report(&self) -> Option<&HandlerReport> {
        self.report.as_ref()
    }

    fn start_scope(&mut self) {
        self.visited.clear();
        self.frontier.clear();
        self.frontier.push_back(Candidate {
            state: State::new(self.world, self.scopes[self.phase]),
            path: None,
            fault: None,
        });
    }

    fn advance(&mut self) {
        let exceeded = self.visited.len() > MAX_STATES || self.tree.len() > MAX_REPLAYS;
        if !self.counterexamples.is_empty() && (exceeded || self.frontier.is_empty()) {
            self.fail();
        } else if exceeded {
            self.report = Some(HandlerReport::CouldNotCheck {
                problem: HandlerProblem::TooManyStates,
                steps: Vec::new(),
            });
        } else if let Some(candidate) = self.frontier.pop_front() {
            if candidate.state.running().any(|(_, delivery)| self.tree.unknown().contains(&delivery.node)) {
                self.requested = self.tree.unknown().take(REPLAYS_PER_BATCH).collect();
                self.frontier.push_front(candidate);
            } else {
                self.visit(candidate);
            }
        } else if self.phase < self.scopes.len() {
            self.phase += 1;
            if self.phase < self.scopes.len() {
                self.start_scope();
            } else {
                self.unverified = self.tree.leaves();
            }
        } else if self.unverified.is_empty() {
            self.pass = Some(HandlerReport::Passed { bounds: self.bounds(), held: self.held.take() });
        } else {
            self.requested =
                self.unverified.split_off(self.unverified.len().saturating_sub(REPLAYS_PER_BATCH));
        }
    }

    fn advance_endless_outage(&mut self) {
        match self.endless_outages.advance(&mut self.tree) {
            Progress::Replay(node) => self.requested = vec![node],
            Progress::Continuing => {}
            Progress::Failed(run) => {
                self.report = Some(HandlerReport::Failed { counterexamples: vec![*run] });
            }
            Progress::Finished => self.report = self.pass.take(),
        }
    }

    /// Plans a run in which the outage on the path with this index does not end.
    fn plan_endless_outage(&mut self, mut index: usize) {
        while let Some((action, before)) = self.paths[index] {
            if let Action::StartOutage(outage) = action
                && self.outlasted.insert(index)
            {
                let start = State::new(self.world, self.scopes[self.phase]);
                let actions = self.actions(self.paths[before]);
                self.endless_outages.add(start, actions, outage, &mut self.tree);
            }
            index = before;
        }
    }

    /// Reports the counterexamples, once their causes have been replayed.
    fn fail(&mut self) {
        if self.causes.iter().flatten().any(|cause| cause.needs_replay(&self.tree)) {
            self.requested = self.tree.unknown().take(REPLAYS_PER_BATCH).collect();
            return;
        }
        let mut counterexamples = std::mem::take(&mut self.counterexamples);
        for (run, cause) in counterexamples.iter_mut().zip(&self.causes) {
            // The author of such code expects other calls than the run shows, so any other cause would mislead.
            let lost_variable = self.tree.shares_state().then_some("lost_variable");
            run.cause = run.cause.or(lost_variable);
            if let (None, Some(cause)) = (run.cause, cause) {
                run.cause = Some(cause.code(&self.tree));
                if let Cause::SharedKey(call, line) = cause {
                    (run.shared_key, run.line) = (Some(call.clone()), *line);
                }
            }
        }
        self.report = Some(HandlerReport::Failed { counterexamples });
    }

    fn visit(&mut self, Candidate { mut state, path, fault }: Candidate) {
        let mut replays = state.running().map(|(_, delivery)| self.tree.replay(delivery.node));
        if let Some(problem) = replays.find_map(|it| it.problem.clone()) {
            self.report = Some(HandlerReport::CouldNotCheck { problem, steps: self.steps(path) });
            return;
        }
        let client_mistake = self.inspect_connections(&state);
        state.finish_deliveries(&self.tree);
        // A state does not say how its finished deliveries left their clients, so a clean run may have reached it before.
        if client_mistake.is_none()
            && !self.visited.insert((state.canonical(), fault.filter(|_| self.per_fault)))
        {
            return;
        }
        let index = self.paths.len();
        self.paths.push(path);
        let scope = self.scopes[self.phase];
        let actions = state.actions(&self.tree);
        let at_rest = actions.iter().all(|action| action.fault().is_some());
        let broken = invariants::violation(&state, at_rest)
            .map(|(violation, money)| Harm::Invariant(violation, money));
        if let Some(harm) = broken.or(client_mistake.map(Harm::Client)) {
            self.record(harm, &Candidate { state, path, fault });
            if !self.per_fault && scope.faults > 0 {
                self.per_fault = true;
                self.start_scope();
            }
            return;
        }
        // An outage, or the situation and two faults, can use up the deliveries of any handler.
        let is_avoidable = !scope.conditions.is_outage() && !scope.with_situation;
        if at_rest && self.held.is_none() && state.has_held() && is_avoidable {
            self.held = Some(self.steps(path));
        }
        for action in actions {
            if state.outlasts_outage(action, &self.tree) {
                self.plan_endless_outage(index);
            }
            let mut state = state.clone();
            state.apply(action, &mut self.tree);
            self.frontier.push_back(Candidate {
                state,
                path: Some((action, index)),
                fault: action.fault().or(fault),
            });
        }
    }

    /// Looks at the connections of a delivery that has just ended. One action can end only one.
    fn inspect_connections(&mut self, state: &State) -> Option<ClientMistake> {
        let mut nodes = state.running().map(|(_, delivery)| delivery.node);
        let end = nodes.find(|&node| self.tree.replay(node).pending.is_empty())?;
        self.left_transaction = self.left_transaction.or_else(|| clients::left_transaction(&self.tree, end));
        clients::mistake(&self.tree, end)
    }

    /// Keeps the first, and therefore a shortest, run for each violation and kind of fault.
    fn record(&mut self, harm: Harm, end: &Candidate) {
        let (violation, money, client_mistake) = match harm {
            Harm::Invariant(violation, money) => (violation, money, None),
            Harm::Client(mistake) => (HandlerViolation::MisusedClient, None, Some(mistake)),
        };
        if self
            .counterexamples
            .iter()
            .any(|run| run.violation == violation && run.faults.last().copied() == end.fault)
        {
            return;
        }
        let mut steps = self.steps(end.path);
        if violation == HandlerViolation::Deadlock {
            steps.extend(trace::blocked(&end.state, &self.tree));
        }
        let actions = self.actions(end.path);
        let faults: Vec<HandlerFault> = actions.iter().copied().filter_map(Action::fault).collect();
        let variant = end.state.scope.variant();
        let index = self.counterexamples.partition_point(|run| run.steps.len() <= steps.len());
        let start = State::new(self.world, self.scopes[self.phase]);
        let deliveries = hints::deliveries(start.clone(), &actions, &mut self.tree);
        let cause = Cause::of_shared_key(violation, start, &actions, &mut self.tree)
            .or_else(|| Cause::of_agent_tool(violation, &end.state, &steps, &deliveries, &mut self.tree));
        let (sql_cause, line) = match (client_mistake, hints::closed_rowcount_line(&deliveries, &self.tree)) {
            (Some(ClientMistake { cause, line }), _) => (Some(cause), line),
            (None, Some(line)) => (Some("rowcount_after_close"), Some(line)),
            (None, None) => (None, None),
        };
        let run = HandlerCounterexample {
            outside_transaction: hints::outside_transaction(&steps),
            keyed_by_broker_id: violation == HandlerViolation::Duplicated
                && cause.is_none()
                && hints::uses_broker_id(self.world, &deliveries, &self.tree),
            // A call that loses a race against a timer was awaited.
            unawaited_line: hints::unawaited_line(&deliveries, &self.tree)
                .filter(|_| !faults.contains(&HandlerFault::SlowCall)),
            cause: sql_cause,
            line,
            shared_key: None,
            violation,
            faults,
            variant,
            money,
            steps,
        };
        self.counterexamples.insert(index, run);
        self.causes.insert(index, cause);
    }

    fn actions(&self, path: Path) -> Vec<Action> {
        let mut actions: Vec<_> = std::iter::successors(path, |&(_, before)| self.paths[before])
            .map(|(action, _)| action)
            .collect();
        actions.reverse();
        actions
    }

    fn steps(&mut self, path: Path) -> Vec<HandlerStep> {
        let actions = self.actions(path);
        trace::steps(State::new(self.world, self.scopes[self.phase]), &actions, &mut self.tree)
    }

    fn bounds(&self) -> HandlerBounds {
        HandlerBounds {
            scopes: scope::main_scopes(&self.scopes),
            variants: scope::variant_scopes(&self.scopes),
            situation: self.world.situation(),
            outage_calls: OUTAGE_CALLS,
            endless_outage_calls: MAX_ENDLESS_CALLS,
            faults: self.world.faults(),
            workers: WORKERS,
            max_deliveries: MAX_DELIVERIES,
            max_calls: MAX_CALLS,
            states: self.paths.len(),
            replays: self.tree.len(),
            left_transaction: self.left_transaction,
        }
    }
}
