//! The frames that the lab's diagram draws: one for each state from the start of the run to the current state.

use super::lab::{Action, Answer, Timers};
use super::link_codec::Session;
use super::table::{State, Status, TIMERS};
use super::worker::{Next, WORKERS};
use machine::Machine as _;
use serde::Serialize;

/// One frame of the diagram: a state, and the action that led to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Scene {
    /// Ticks since the start.
    pub now: u8,
    /// The worker whose action led to this state; null at the start and after a tick.
    pub worker: Option<u8>,
    /// The result of that action; null at the start.
    pub answer: Option<Answer>,
    /// Each timer's status column.
    pub status: [Status; TIMERS],
    /// The last tick of each timer's lease; null if it never had one.
    pub leases: [Option<u8>; TIMERS],
    /// For each timer, a worker that holds it; null if none does.
    pub holders: [Option<u8>; TIMERS],
    /// What each worker does next.
    pub next: [Next; WORKERS],
    /// For each worker, whether it is idle and a poll would find nothing to claim.
    pub finds_nothing: [bool; WORKERS],
}

/// The frames from the start of the run to the current state, inclusive.
pub(super) fn scenes(session: &Session) -> Vec<Scene> {
    let history = session.history();
    let scene = |id| {
        let moment = history.moment(id);
        let led = moment.from.as_ref().map(|(before, action)| {
            (*action, session.lab().apply(&history.moment(*before).state, action).answer)
        });
        session.lab().scene(&moment.state, led)
    };
    history.path().into_iter().map(scene).collect()
}

impl Timers {
    fn scene(&self, state: &State, led: Option<(Action, Answer)>) -> Scene {
        let finds_nothing = |number: u8| {
            let is_idle = state.workers[usize::from(number)].next == Next::Poll;
            is_idle && matches!(self.apply(state, &Action::Poll(number)).answer, Answer::Refused(_))
        };
        Scene {
            now: state.now,
            worker: led.and_then(|(action, _)| action.worker()),
            answer: led.map(|(_, answer)| answer),
            status: state.rows.map(|row| row.status),
            leases: state.rows.map(|row| row.lease_expires_at),
            holders: std::array::from_fn(|timer| {
                (0..).zip(&state.workers).find(|(_, worker)| worker.hand & 1 << timer != 0).map(|(at, _)| at)
            }),
            next: state.workers.map(|worker| worker.next),
            finds_nothing: [finds_nothing(0), finds_nothing(1)],
        }
    }
}
