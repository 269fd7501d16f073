//! The model checker's report: invariants with shortest counterexamples, reachable transitions, and gates that never refuse.

use super::adversary::Adversary;
use super::finding::{Finding, edge};
use super::invariant::Invariant;
use crate::action::{Action, Move};
use crate::answer::Answer;
use crate::gate::{Checkpoint, Gate};
use crate::link_codec::Link;
use crate::reason::HoldReason;
use crate::rules::Rules;
use crate::screen::ActionView;
use crate::state::StateName;
use machine::{Check, Ended, LinkFault, Progress, Witness};
use serde::Serialize;

/// The model checker's results so far.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ReportView {
    /// The reason that the checker stopped.
    pub ended: EndedView,
    /// The number of distinct states found.
    pub states: u32,
    /// The number of states found but not yet expanded.
    pub frontier: u32,
    /// The number of transitions explored.
    pub steps: u64,
    /// The search depth reached, in steps from the initial state.
    pub depth: u32,
    /// The checker's memory use, in bytes.
    pub bytes: u64,
    /// Each invariant, with its shortest counterexample if one was found.
    pub invariants: Vec<InvariantView>,
    /// The kinds of transition that are reachable.
    pub edges: Vec<EdgeView>,
    /// Each gate, and whether it ever refuses a message.
    pub gates: Vec<GateView>,
    /// Whether the handler ever rejects a message that passed the final gates.
    pub rejected_at_consume: bool,
    /// Whether a gate that is off would ever have refused a message.
    pub missed: bool,
    /// A gate that refuses a message that a switched-off gate would have refused; `None` if none was found.
    pub caught: Option<CaughtView>,
}

/// The reason that the model checker stopped.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "documented on machine::Ended")]
pub enum EndedView {
    Paused,
    Done,
    Full,
    Deep,
}

/// An invariant and its shortest counterexample.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct InvariantView {
    /// The invariant.
    pub name: Invariant,
    /// The shortest run that violates it; `None` if it holds in all states explored.
    pub run: Option<RunView>,
}

/// A run that the model checker found.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RunView {
    /// The number of steps in the model.
    pub length: u32,
    /// The equivalent lab actions. There may be more of them, because the lab sets each redrive input in a separate step.
    pub actions: Vec<ActionView>,
    /// The link that replays the run under the same rules.
    pub link: String,
}

/// A reachable kind of transition: a source state, a move and its outcome.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct EdgeView {
    /// The message's state before the move.
    pub from: StateName,
    /// The move.
    pub by: Move,
    /// The move's outcome.
    pub answer: Answer,
    /// The number of explored transitions of this kind.
    pub count: u64,
    /// The shortest run that ends with such a transition.
    pub run: RunView,
}

/// A gate, and whether it refuses a message in any run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GateView {
    /// The gate's checkpoint.
    pub at: Checkpoint,
    /// The gate.
    pub gate: Gate,
    /// Whether the gate is switched off.
    pub off: bool,
    /// The shortest run in which the gate refuses the message; `None` if none was found.
    pub run: Option<RunView>,
}

/// A backstop: a gate that refuses a message that a switched-off gate would have refused.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CaughtView {
    /// The checkpoint of the catching gate.
    pub at: Checkpoint,
    /// The gate that catches the message.
    pub gate: Gate,
    /// The shortest run in which that happens.
    pub run: RunView,
}

/// The model checker's progress.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProgressView {
    /// The number of distinct states found.
    pub states: u32,
    /// The number of states found but not yet expanded.
    pub frontier: u32,
    /// The number of transitions explored.
    pub steps: u64,
    /// The search depth reached, in steps from the initial state.
    pub depth: u32,
}

impl ProgressView {
    /// Returns the progress of `check`.
    pub fn of(check: &Check<Adversary>) -> Self {
        let Progress { states, frontier, steps, depth } = check.progress();
        ProgressView { states, frontier, steps, depth }
    }
}

impl ReportView {
    /// Builds the report from the results of `check`.
    pub fn of(check: &Check<Adversary>, ended: Ended) -> Self {
        let rules = check.model().rules();
        let progress = check.progress();
        let first = |finding: Finding| check.first(finding.mark()).map(|witness| run(check, witness));
        let gates = [Checkpoint::Receive, Checkpoint::Redrive, Checkpoint::Consume]
            .into_iter()
            .flat_map(|at| at.gates().iter().map(move |gate| (at, *gate)));
        ReportView {
            ended: match ended {
                Ended::Paused => EndedView::Paused,
                Ended::Done => EndedView::Done,
                Ended::Full => EndedView::Full,
                Ended::Deep => EndedView::Deep,
            },
            states: progress.states,
            frontier: progress.frontier,
            steps: progress.steps,
            depth: progress.depth,
            bytes: check.memory() as u64,
            invariants: Invariant::ALL
                .into_iter()
                .map(|name| InvariantView { name, run: first(Finding::Broken(name)) })
                .collect(),
            edges: edges(check),
            gates: gates
                .clone()
                .map(|(at, gate)| GateView {
                    at,
                    gate,
                    off: rules.off(at).has(gate),
                    run: first(Finding::Decided(at, gate)),
                })
                .collect(),
            rejected_at_consume: check.first(Finding::RejectedAtConsume.mark()).is_some(),
            missed: check.first(Finding::Missed.mark()).is_some(),
            caught: caught(check, gates),
        }
    }
}

/// Picks the backstop gate with the shortest run. If a message ever passes a checkpoint only because a gate is off, it picks
/// among the final gates; otherwise among the redrive gates.
fn caught(check: &Check<Adversary>, gates: impl Iterator<Item = (Checkpoint, Gate)>) -> Option<CaughtView> {
    let mut found: Vec<_> = gates
        .filter_map(|(at, gate)| {
            let run = run(check, check.first(Finding::Caught(at, gate).mark())?);
            Some(CaughtView { at, gate, run })
        })
        .collect();
    let last = check.first(Finding::Slipped.mark()).is_some();
    found.retain(|caught| (caught.at == Checkpoint::Consume) == last);
    found.into_iter().reduce(|best, other| if other.run.length < best.run.length { other } else { best })
}

fn edges(check: &Check<Adversary>) -> Vec<EdgeView> {
    let mut found = Vec::new();
    for from in StateName::ALL {
        for by in Move::ALL {
            for answer in answers(from, by) {
                let edge = check.edge(edge(from, by, answer));
                if let Some(witness) = edge.first {
                    let run = match answer {
                        Answer::Unchanged(_) => run_up_to_the_last_step(check, witness),
                        _ => run(check, witness),
                    };
                    found.push(EdgeView { from, by, answer, count: edge.count, run });
                }
            }
        }
    }
    found
}

/// Lists all candidate outcomes of a move, reachable or not.
fn answers(from: StateName, by: Move) -> impl Iterator<Item = Answer> {
    let at = by.checkpoint();
    let reasons = HoldReason::ALL.into_iter().map(move |reason| Answer::Held { at, reason });
    let states = StateName::ALL.into_iter().map(Answer::Moved);
    states.chain([Answer::Unchanged(from)]).chain(reasons)
}

fn run(check: &Check<Adversary>, witness: Witness) -> RunView {
    let model = check.model();
    let path = check.path(witness);
    let actions = model.lab_actions(&path);
    RunView {
        length: u32::try_from(path.len()).unwrap_or(u32::MAX),
        actions: actions.iter().map(ActionView::from).collect(),
        link: link(*model.rules(), actions).unwrap_or_default(),
    }
}

/// Builds the view of a run whose last step changes nothing. A link cannot contain such a step, so the link omits it.
fn run_up_to_the_last_step(check: &Check<Adversary>, witness: Witness) -> RunView {
    let mut actions = check.model().lab_actions(&check.path(witness));
    actions.pop();
    RunView { link: link(*check.model().rules(), actions).unwrap_or_default(), ..run(check, witness) }
}

/// Returns the link that replays a run under `rules`. A run within the model checker's limits fits the link length limit.
fn link(rules: Rules, actions: Vec<Action>) -> Result<String, LinkFault> {
    let rules = Some(rules).filter(|rules| *rules != Rules::default());
    Link { rules, ..Link::to(actions) }.write()
}
