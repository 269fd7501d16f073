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
    let point = |(before, timer, path)| Point { before, timer, run: after_crash(&lab, path) };
    paths_to_crashes(&lab).into_iter().map(point).collect()
}

/// For each crash point: worker 0's next operation, its timer, and the actions that lead there.
fn paths_to_crashes(lab: &Timers) -> Vec<(Next, u8, Vec<Action>)> {
    let mut found: Vec<(Next, u8, Vec<Action>)> = Vec::new();
    let mut path = vec![Action::Pass];
    let mut state = lab.step(&lab.initial(), &Action::Pass, &mut |_| ()).0;
    while let Some(action) = lab.fair(&state).filter(|_| path.len() < MAX_ACTIONS) {
        path.push(action);
        state = lab.step(&state, &action, &mut |_| ()).0;
        let worker = state.workers[0];
        let Some(timer) = worker.timer().and_then(|timer| u8::try_from(timer).ok()) else { continue };
        // A retry reaches crash points that are already listed.
        if found.iter().all(|it| (it.0, it.1) != (worker.next, timer)) {
            found.push((worker.next, timer, path.clone()));
        }
    }
    found
}

/// Crashes worker 0, then continues without faults until no timer can fire any more.
fn after_crash(lab: &Timers, mut path: Vec<Action>) -> Run {
    let mut state = path.iter().fold(lab.initial(), |state, action| lab.apply(&state, action).state);
    let mut next = Some(Action::Die(0));
    while let Some(action) = next.filter(|_| path.len() < 2 * MAX_ACTIONS) {
        path.push(action);
        state = lab.step(&state, &action, &mut |_| ()).0;
        next = lab.fair(&state);
    }
    Run::of::<Timers>(lab.variant, lab.verdict(&state), path)
}

/// The first tick at which a lease that was taken in tick 1 has expired.
const RECOVERY_END: u8 = 4;

/// For each of [`points()`], the run in which only the worker `successor` continues after the crash. Every run lasts until a lease
/// would have expired, so that designs with and without one can be compared.
///
/// ```
/// use schedule::timers::{Timers, Verdict, recoveries};
/// let runs = |name, successor| recoveries(&Timers::named(name).unwrap().variant, successor);
/// // A standby worker finds nothing to claim.
/// assert_eq!(runs("claimed-without-lease", 1)[1].link, "1.timers.t~p0~s0~x0~t3...claimed-without-lease");
/// assert_eq!(runs("lease", 0)[2].verdict, Verdict::Absorbed);
/// ```
pub fn recoveries(variant: &Variant, successor: u8) -> Vec<Run> {
    let lab = Timers { variant: *variant };
    let apply = |state: State, action: &Action| lab.apply(&state, action).state;
    let next = |state: &State| {
        let available = lab.actions(state);
        let own = [Action::Return(successor), Action::Step(successor), Action::Poll(successor)];
        own.into_iter()
            .find(|it| available.contains(it))
            .or((state.now < RECOVERY_END).then_some(Action::Pass))
    };
    let recover = |(_, _, mut path): (Next, u8, Vec<Action>)| {
        path.push(Action::Die(0));
        let mut state = path.iter().fold(lab.initial(), apply);
        while let Some(action) = next(&state).filter(|_| path.len() < 2 * MAX_ACTIONS) {
            path.push(action);
            state = apply(state, &action);
        }
        Run::of::<Timers>(lab.variant, lab.verdict(&state), path)
    };
    paths_to_crashes(&lab).into_iter().map(recover).collect()
}
