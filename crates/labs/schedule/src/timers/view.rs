//! View models of the timers lab.

use super::lab::{Answer, Timers};
use super::link_codec::Session;
use super::scene::{Scene, scenes};
use super::sql::{DASHBOARD, Line};
use super::table::{DUE_AT, State, Status, TIMERS};
use super::verdict::Verdict;
use super::worker::{Next, WORKERS, Worker};
use crate::timeline::{MomentView, link_text, timeline};
use machine::{Machine as _, StepOf};
use serde::Serialize;

/// A timer's row, plus its entries in the `effects` and `dead_letters` tables.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RowView {
    /// When the timer is due, in ticks since the start.
    pub due_at: u8,
    /// The status column.
    pub status: Status,
    /// The last tick of the lease; null if the timer never had one.
    pub lease_expires_at: Option<u8>,
    /// How often the timer was claimed.
    pub attempts: u8,
    /// The worker whose open transaction has locked the row; null if the row is not locked.
    pub locked_by: Option<u8>,
    /// How often the timer fired.
    pub rings: u8,
    /// How many duplicate firings the unique constraint rejected.
    pub absorbed: u8,
    /// Whether the timer was dead-lettered.
    pub is_dead_letter: bool,
    /// The timer's verdict.
    pub verdict: Verdict,
}

/// A worker, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WorkerView {
    /// The worker's next operation.
    pub next: Next,
    /// The indexes of the timers that the worker holds, starting with the current one.
    pub hand: Vec<u8>,
    /// Ticks until the work on the current timer finishes.
    pub left: u8,
}

/// One state of the lab, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimersView {
    /// The variant's name.
    #[cfg_attr(feature = "types", ts(type = "VariantName"))]
    pub name: &'static str,
    /// The name of the variant that fixes this one's flaw; null if it has no flaw.
    #[cfg_attr(feature = "types", ts(type = "VariantName | null"))]
    #[serde(rename = "mended_by")]
    pub fixed_by: Option<&'static str>,
    /// Ticks since the start.
    pub now: u8,
    /// Each timer.
    pub rows: [RowView; TIMERS],
    /// Each worker.
    pub workers: [WorkerView; WORKERS],
    /// The statements that create the tables and the index.
    pub schema: Vec<String>,
    /// The statements that a worker runs, in order.
    pub lines: Vec<Line>,
    /// The query for the dashboard.
    pub dashboard: &'static str,
    /// The result of the dashboard query: the number of claimed rows whose lease has expired.
    pub overdue: u8,
    /// The run's verdict.
    pub verdict: Verdict,
    /// The next action without crashes or stalls, in link notation; null when the run is over.
    pub fair: Option<String>,
    /// The available actions, in link notation.
    pub actions: Vec<String>,
}

/// The result of an action, with the new state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StepView {
    /// The action's result.
    pub answer: Answer,
    /// The lab after the action.
    pub view: TimersView,
}

fn worker_view(worker: Worker) -> WorkerView {
    let hand = (0..).take(TIMERS).filter(|timer| worker.hand & 1 << timer != 0).collect();
    WorkerView { next: worker.next, hand, left: worker.left }
}

impl Timers {
    /// Builds the view of a state.
    pub fn view(&self, state: &State) -> TimersView {
        TimersView {
            name: self.variant.name,
            fixed_by: self.variant.fixed_by,
            now: state.now,
            rows: std::array::from_fn(|timer| self.row(state, timer)),
            workers: state.workers.map(worker_view),
            schema: self.variant.schema(),
            lines: self.lines(state),
            dashboard: DASHBOARD,
            overdue: self.overdue(state),
            verdict: self.verdict(state),
            fair: self.fair(state).map(|action| link_text::<Timers>(&action)),
            actions: self.actions(state).iter().map(link_text::<Timers>).collect(),
        }
    }

    fn row(&self, state: &State, timer: usize) -> RowView {
        let row = state.rows[timer];
        let has_locked = |worker: &Worker| worker.is_in_transaction() && worker.hand & 1 << timer != 0;
        RowView {
            due_at: DUE_AT[timer],
            status: row.status,
            lease_expires_at: row.lease_expires_at,
            attempts: row.attempts,
            locked_by: (0..)
                .zip(&state.workers)
                .find(|(_, worker)| has_locked(worker))
                .map(|(number, _)| number),
            rings: row.rings,
            absorbed: row.absorbed,
            is_dead_letter: row.is_dead_letter,
            verdict: self.verdict_of(state, timer),
        }
    }

    /// Builds the view of an applied action.
    pub fn step_view(&self, told: &StepOf<Timers>) -> StepView {
        StepView { answer: told.answer, view: self.view(&told.state) }
    }
}

/// Everything that the screen shows for the current state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScreenView {
    /// The result of the last action; null after a jump in the history.
    pub answer: Option<Answer>,
    /// The current state.
    pub view: TimersView,
    /// Every state in the history, in creation order.
    pub moments: Vec<MomentView<Answer>>,
    /// The diagram's frames, from the start of the run to the current state.
    pub scenes: Vec<Scene>,
    /// The link to the current state; null if it would be too long.
    pub link: Option<String>,
}

/// The views of a session.
pub trait Views {
    /// Builds the whole screen. `answer` is the result of the last action.
    fn screen(&self, answer: Option<Answer>) -> ScreenView;

    /// Every state in the history, in creation order.
    fn timeline(&self) -> Vec<MomentView<Answer>>;
}

impl Views for Session {
    fn screen(&self, answer: Option<Answer>) -> ScreenView {
        ScreenView {
            answer,
            view: self.lab().view(self.state()),
            moments: self.timeline(),
            scenes: scenes(self),
            link: self.link("").ok(),
        }
    }

    fn timeline(&self) -> Vec<MomentView<Answer>> {
        timeline(self)
    }
}
