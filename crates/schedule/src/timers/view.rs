//! The values that a screen shows of the timers lab.

use super::lab::{Answer, Timers};
use super::link_codec::Session;
use super::scene::{Scene, scenes};
use super::sql::{DASHBOARD, Line};
use super::table::{DUE_AT, State, Status, TIMERS};
use super::verdict::Verdict;
use super::worker::{Next, WORKERS, Worker};
use crate::timeline::{MomentView, timeline, written};
use machine::{Machine as _, StepOf};
use serde::Serialize;

/// A timer: its row, and what other tables say of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RowView {
    /// When it is due, in ticks since the start.
    pub due_at: u8,
    /// The status column.
    pub status: Status,
    /// The last tick of its lease; null: it never had one.
    pub lease_expires_at: Option<u8>,
    /// How often it was claimed.
    pub attempts: u8,
    /// The worker whose open transaction has locked it; null: none has.
    pub locked_by: Option<u8>,
    /// How often it rang.
    pub rings: u8,
    /// How often the constraint forbade that it ring once more.
    pub absorbed: u8,
    /// Whether it lies among the dead letters.
    pub is_dead_letter: bool,
    /// How it stands.
    pub verdict: Verdict,
}

/// A worker.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WorkerView {
    /// What it does next.
    pub next: Next,
    /// The timers that it has in hand, the one that it is at first; 0 is the first timer.
    pub hand: Vec<u8>,
    /// Ticks until the work on its timer is done.
    pub left: u8,
}

/// The lab at a moment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimersView {
    /// The variant's name.
    #[cfg_attr(feature = "types", ts(type = "VariantName"))]
    pub name: &'static str,
    /// The variant that has what this one lacks; null where it lacks nothing.
    #[cfg_attr(feature = "types", ts(type = "VariantName | null"))]
    pub mended_by: Option<&'static str>,
    /// Ticks since the start.
    pub now: u8,
    /// Each timer.
    pub rows: [RowView; TIMERS],
    /// Each worker.
    pub workers: [WorkerView; WORKERS],
    /// The tables.
    pub schema: Vec<String>,
    /// The queries.
    pub lines: Vec<Line>,
    /// The query for the dashboard.
    pub dashboard: &'static str,
    /// Its figure: rows that are claimed and whose lease is over.
    pub overdue: u8,
    /// How the run stands.
    pub verdict: Verdict,
    /// What happens next where nobody dies and nobody is slow, as a link writes it; null when no timer can ring any more.
    pub fair: Option<String>,
    /// What can be done here, as a link writes it.
    pub actions: Vec<String>,
}

/// What an action came to.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StepView {
    /// Its answer.
    pub answer: Answer,
    /// The lab after it.
    pub view: TimersView,
}

fn worker_view(worker: Worker) -> WorkerView {
    let hand = (0..).take(TIMERS).filter(|timer| worker.hand & 1 << timer != 0).collect();
    WorkerView { next: worker.next, hand, left: worker.left }
}

impl Timers {
    /// The lab at a moment.
    pub fn view(&self, state: &State) -> TimersView {
        TimersView {
            name: self.variant.name,
            mended_by: self.variant.mended_by,
            now: state.now,
            rows: std::array::from_fn(|timer| self.row(state, timer)),
            workers: state.workers.map(worker_view),
            schema: self.variant.schema(),
            lines: self.lines(state),
            dashboard: DASHBOARD,
            overdue: self.overdue(state),
            verdict: self.verdict(state),
            fair: self.fair(state).map(|action| written::<Timers>(&action)),
            actions: self.actions(state).iter().map(written::<Timers>).collect(),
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

    /// What an action came to.
    pub fn step_view(&self, told: &StepOf<Timers>) -> StepView {
        StepView { answer: told.answer, view: self.view(&told.state) }
    }
}

/// All that a screen shows of the present moment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScreenView {
    /// What the last action came to; null when somebody went to this moment.
    pub answer: Option<Answer>,
    /// The lab.
    pub view: TimersView,
    /// Every moment, in the order in which they were made.
    pub moments: Vec<MomentView<Answer>>,
    /// Each moment of the run that led here; the last is the present one.
    pub scenes: Vec<Scene>,
    /// The link to this moment; null when it would be too long.
    pub link: Option<String>,
}

/// What one person at the lab is shown.
pub trait Views {
    /// All that the screen shows, with what the last action came to.
    ///
    /// Upgrading from `3fad54b`: an implementation of your own must add this method; delegate to the session.
    fn screen(&self, answer: Option<Answer>) -> ScreenView;

    /// Every moment, in the order in which they were made.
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
