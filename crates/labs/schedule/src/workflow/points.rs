//! Crash points: where a worker can crash, and the outcome of each crash.

use super::matrix::Run;
use super::process::{DONE, Task};
use super::run::{Action, Workflow};
use super::variant::Variant;
use super::verdict::{MAX_ACTIONS, Verdict};
use super::world::{Move, State};
use machine::Machine as _;
use serde::Serialize;

/// A crash point, and the outcome of a single crash there with no further faults.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Point {
    /// The step that the worker was on.
    pub task: Task,
    /// The operation that the worker was about to perform.
    pub before: Move,
    /// The run, up to the point where its verdict is known.
    pub run: Run,
}

/// Every crash point of a variant, in the order in which a fault-free run reaches them: first those of a signed loan, then those
/// of the compensation after the signature times out.
///
/// ```
/// use schedule::workflow::{Verdict, Workflow, points};
/// let bad = |name| {
///     let points = points(&Workflow::named(name).unwrap().variant);
///     let count = |verdict| points.iter().filter(|point| point.run.verdict == verdict).count();
///     (count(Verdict::Stuck), count(Verdict::Doubled), points.len())
/// };
/// assert_eq!(bad("status-after"), (0, 5, 16));
/// assert_eq!(bad("status-before"), (16, 0, 24));
/// assert_eq!(bad("durable-workflow"), (0, 0, 15));
/// ```
pub fn points(variant: &Variant) -> Vec<Point> {
    let lab = Workflow { variant: variant.clone() };
    let mut points: Vec<Point> = Vec::new();
    for reply in [Action::Sign, Action::Ring] {
        let (mut state, mut path) = (lab.initial(), Vec::new());
        while let Some((action, next)) = lab.fair(&state, reply).filter(|_| path.len() < MAX_ACTIONS) {
            path.push(action);
            state = next;
            let Some(worker) = state.volatile.workers[0] else { continue };
            // The timeout run contributes only its compensation steps, whose positions come after `DONE`.
            let is_new = (reply == Action::Ring) == (worker.place > DONE);
            let Some(step) = variant.process.step(worker.place).filter(|_| is_new) else { continue };
            // A waiting worker has the same next operation before and after the signature, so list that point once.
            if points.last().is_some_and(|last| (last.task, last.before) == (step.task, worker.next)) {
                continue;
            }
            let run = after_crash(&lab, state, path.clone(), reply);
            points.push(Point { task: step.task, before: worker.next, run });
        }
    }
    points
}

/// Crashes the workers, then continues without faults until the verdict is known.
fn after_crash(lab: &Workflow, state: State, mut path: Vec<Action>, reply: Action) -> Run {
    path.push(Action::Crash);
    let mut state = lab.step(&state, &Action::Crash, &mut |_| ()).0;
    while lab.verdict(&state) == Verdict::Running
        && path.len() < 2 * MAX_ACTIONS
        && let Some((action, next)) = lab.fair(&state, reply)
    {
        path.push(action);
        state = next;
    }
    Run::of::<Workflow>(lab.variant.clone(), lab.verdict(&state), path)
}
