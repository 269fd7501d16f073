//! Crash points: where a worker can crash, and the outcome of each crash.

use super::lab::{Action, Timers};
use super::matrix::Run;
use super::table::State;
use super::variant::Variant;
use super::verdict::MAX_ACTIONS;
use super::worker::Next;
use machine::Machine as _;
use serde::Serialize;

/// A crash point, and the outcome of a single crash there with no further faults.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Point {
    /// The operation that the worker was about to perform.
    pub before: Next,
    /// The index of the timer that the worker was processing.
    pub timer: u8,
    /// The run, up to the point where no timer can fire any more.
    pub run: Run,
}

/// Every crash point of a variant, in the order in which a fault-free run reaches them. The run starts with a tick, so both
/// timers are due at the first poll.
///
/// ```
/// use schedule::timers::{Timers, Verdict, points};
/// let bad = |name| {
///     let points = points(&Timers::named(name).unwrap().variant);
///     let count = |verdict| points.iter().filter(|point| point.run.verdict == verdict).count();
///     (count(Verdict::Silent), points.len())
/// };
/// assert_eq!(bad("claimed-without-lease"), (3, 5));
/// assert_eq!(bad("lease"), (0, 5));
/// ```
pub fn points(variant: &Variant) -> Vec<Point> {
    let lab = Timers { variant: *variant };
    let mut points: Vec<Point> = Vec::new();
    let mut path = vec![Action::Pass];
    let mut state = lab.step(&lab.initial(), &Action::Pass, &mut |_| ()).0;
    while let Some(action) = lab.fair(&state).filter(|_| path.len() < MAX_ACTIONS) {
        path.push(action);
        state = lab.step(&state, &action, &mut |_| ()).0;
        let worker = state.workers[0];
        let Some(timer) = worker.timer().and_then(|timer| u8::try_from(timer).ok()) else { continue };
        // A retry reaches crash points that are already listed.
        if points.iter().all(|point| (point.before, point.timer) != (worker.next, timer)) {
            points.push(Point { before: worker.next, timer, run: after_crash(&lab, state, path.clone()) });
        }
    }
    points
}

/// Crashes worker 0, then continues without faults until no timer can fire any more.
fn after_crash(lab: &Timers, state: State, mut path: Vec<Action>) -> Run {
    let mut state = state;
    let mut next = Some(Action::Die(0));
    while let Some(action) = next.filter(|_| path.len() < 2 * MAX_ACTIONS) {
        path.push(action);
        state = lab.step(&state, &action, &mut |_| ()).0;
        next = lab.fair(&state);
    }
    Run::of::<Timers>(lab.variant, lab.verdict(&state), path)
}
