//! View models of the workflow lab.

use super::code::Line;
use super::link_codec::Session;
use super::process::{DONE, Process, Task};
use super::run::{Action, Answer, Workflow};
use super::variant::Need;
use super::verdict::Verdict;
use super::world::{EFFECTS, Move, Reply, State, Which, Worker};
use crate::timeline::{MomentView, link_text, timeline};
use machine::{Machine as _, Moment, MomentId, StepOf};
use serde::Serialize;

/// The progress of the process.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Place {
    /// This step is next.
    Next(Task),
    /// All forward steps are complete.
    Done,
    /// All compensation steps are complete.
    Undone,
}

/// The branch taken by workflow code that reads the clock.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Branch {
    /// The code ran before the bank's closing time.
    Today,
    /// The code ran after the bank's closing time.
    Overnight,
}

/// An entry in the workflow's event history.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// The step completed.
    Completed(Task),
    /// One attempt at the step was rejected.
    Failed(Task),
    /// The code took this branch.
    Took(Branch),
    /// The wait for the signature began, and its timer started.
    TimerStarted,
    /// The customer signed.
    Signed,
    /// The timer fired.
    TimerRang,
    /// The replayed code diverged from the earlier events.
    NonDeterministic,
}

/// The durable state, which survives a crash.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Stored {
    /// A row in the `loans` table.
    Row {
        /// The status column.
        status: Place,
        /// The worker that wrote the in-progress marker or holds the lease.
        claimed_by: Option<Which>,
        /// The number of rejected attempts at the current step.
        tries: u8,
        /// Whether the customer has signed or the deadline has passed.
        reply: Reply,
    },
    /// An event history.
    History {
        /// The events, oldest first.
        events: Vec<Event>,
        /// The worker that holds the engine's lease.
        claimed_by: Option<Which>,
    },
}

/// A worker's in-memory state, which a crash erases.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WorkerView {
    /// The step that the worker is on.
    pub task: Task,
    /// The worker's next operation.
    pub next: Move,
    /// Whether the step was rejected and the rejection is not recorded yet.
    pub is_refused: bool,
    /// Whether the next operation is replayed from the history.
    pub is_replaying: bool,
}

/// One side effect, as the external system recorded it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct AccountView {
    /// The task that causes the side effect.
    pub task: Task,
    /// How often the side effect happened; 2 means two or more.
    pub times: u8,
    /// Whether the response stored for its idempotency key is a rejection.
    pub is_refused: bool,
}

/// One state of the lab, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WorkflowView {
    /// The variant's name.
    #[cfg_attr(feature = "types", ts(type = "VariantName"))]
    pub name: &'static str,
    /// What the variant requires.
    pub needs: Vec<Need>,
    /// The process.
    pub process: Process,
    /// The progress of the process.
    pub place: Place,
    /// The durable state, which survives a crash.
    pub stored: Stored,
    /// The in-memory state of the two workers; null for a worker that is not active.
    pub workers: [Option<WorkerView>; 2],
    /// The side effects in external systems.
    pub outside: Vec<AccountView>,
    /// Whether the bank's closing time has passed. This affects only code that reads the clock.
    pub is_closed: bool,
    /// The code listing.
    pub lines: Vec<Line>,
    /// The run's verdict.
    pub verdict: Verdict,
    /// The next action of a fault-free run, in link notation; null when the run is over.
    pub fair: Option<String>,
    /// The available actions, in link notation.
    pub actions: Vec<String>,
}

/// One frame of the lab's animation: a state on the session's current branch.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SceneView {
    /// The state's number in the timeline.
    pub number: u32,
    /// The result of the action that led to this state; null for the initial state.
    pub answer: Option<Answer>,
    /// The progress of the process.
    pub place: Place,
    /// The durable state, which survives a crash.
    pub stored: Stored,
    /// The workers' in-memory state, which a crash erases.
    pub workers: [Option<WorkerView>; 2],
    /// The side effects in external systems.
    pub outside: Vec<AccountView>,
    /// Whether the bank's closing time has passed. This affects only code that reads the clock.
    pub is_closed: bool,
    /// The run's verdict.
    pub verdict: Verdict,
}

/// The result of an action, with the new state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StepView {
    /// The action's result.
    pub answer: Answer,
    /// The lab after the action.
    pub view: WorkflowView,
}

/// One option that the learner can choose when predicting how a run ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProspectView {
    /// The predicted verdict.
    pub verdict: Verdict,
    /// Whether the run ends with this verdict if there are no more faults.
    pub right: bool,
}

impl Workflow {
    /// Builds the view of a state.
    pub fn view(&self, state: &State) -> WorkflowView {
        WorkflowView {
            name: self.variant.name,
            needs: self.variant.needs(),
            process: self.variant.process,
            place: self.place(state),
            stored: self.stored(state),
            workers: self.workers(state),
            outside: outside(state),
            is_closed: state.is_closed,
            lines: self.lines(state),
            verdict: self.verdict(state),
            fair: self.fair(state, Action::Sign).map(|(action, _)| link_text::<Workflow>(&action)),
            actions: self.actions(state).iter().map(link_text::<Workflow>).collect(),
        }
    }

    /// Builds the animation frame for one state of a session.
    fn scene(&self, session: &Session, id: MomentId) -> SceneView {
        let history = session.history();
        let Moment { from, state, .. } = history.moment(id);
        let answer =
            from.as_ref().map(|(before, action)| self.apply(&history.moment(*before).state, action).answer);
        SceneView {
            number: id.number(),
            answer,
            place: self.place(state),
            stored: self.stored(state),
            workers: self.workers(state),
            outside: outside(state),
            is_closed: state.is_closed,
            verdict: self.verdict(state),
        }
    }

    /// Builds the view of an applied action.
    pub fn step_view(&self, told: &StepOf<Workflow>) -> StepView {
        StepView { answer: told.answer, view: self.view(&told.state) }
    }

    pub(super) fn place(&self, state: &State) -> Place {
        match self.variant.process.step(state.durable.place) {
            Some(step) => Place::Next(step.task),
            None if state.durable.place == DONE => Place::Done,
            None => Place::Undone,
        }
    }

    fn workers(&self, state: &State) -> [Option<WorkerView>; 2] {
        state.volatile.workers.map(|worker| self.worker(state, worker?))
    }

    fn worker(&self, state: &State, worker: Worker) -> Option<WorkerView> {
        let Worker { place, next, is_refused } = worker;
        let task = self.variant.process.step(place)?.task;
        let is_replaying = self.is_replaying(state, worker);
        Some(WorkerView { task, next, is_refused, is_replaying })
    }

    fn stored(&self, state: &State) -> Stored {
        let kept = &state.durable;
        let claimed_by = kept.claimed_by;
        if self.variant.is_replayed() {
            return Stored::History { events: self.history(state), claimed_by };
        }
        let tries = kept.failures.get(usize::from(kept.place)).copied().unwrap_or(0);
        Stored::Row { status: self.place(state), claimed_by, tries, reply: kept.reply }
    }

    /// Reconstructs the event history. The state stores only a summary of it, such as the position and the failure counts.
    fn history(&self, state: &State) -> Vec<Event> {
        let kept = &state.durable;
        let mut events = Vec::new();
        let mut place = 0;
        while let Some(step) = self.variant.process.step(place) {
            let failures = kept.failures.get(usize::from(place)).copied().unwrap_or(0);
            events.extend((0..failures).map(|_| Event::Failed(step.task)));
            let waits = step.task == Task::AwaitSignature;
            events.extend(waits.then_some(Event::TimerStarted));
            if place == kept.place {
                break;
            }
            let has_failed = self.has_failed(kept, place);
            if waits {
                events.push(if has_failed { Event::TimerRang } else { Event::Signed });
            } else if !has_failed {
                events.push(Event::Completed(step.task));
            }
            if self.variant.reads_clock() && step.task == Task::ReserveMoney {
                events.push(Event::Took(if kept.was_open { Branch::Today } else { Branch::Overnight }));
            }
            place = self.variant.process.after(place, has_failed);
        }
        events.extend(kept.is_unfit.then_some(Event::NonDeterministic));
        events
    }
}

fn outside(state: &State) -> Vec<AccountView> {
    let outside = |(&task, (&times, &is_refused))| AccountView { task, times, is_refused };
    let accounts = state.outside.times.iter().zip(&state.outside.is_refused);
    EFFECTS.iter().zip(accounts).map(outside).collect()
}

/// Everything that the screen shows for the current state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScreenView {
    /// The result of the last action; null after a jump in the history.
    pub answer: Option<Answer>,
    /// The current state.
    pub view: WorkflowView,
    /// Every state in the session's history, in creation order.
    pub moments: Vec<MomentView<Answer>>,
    /// The link to the current state; null if it would be too long.
    pub link: Option<String>,
    /// The possible verdicts, marking the one that the run reaches if there are no more faults.
    pub prospects: Vec<ProspectView>,
    /// The animation frames of the current branch, both before and after the current state.
    pub scenes: Vec<SceneView>,
}

fn scenes(session: &Session) -> Vec<SceneView> {
    let history = session.history();
    let line = history.path().into_iter().chain(history.ahead());
    line.map(|id| session.lab().scene(session, id)).collect()
}

/// The views of a session.
pub trait Views {
    /// Builds the whole screen. `answer` is the result of the last action.
    fn screen(&self, answer: Option<Answer>) -> ScreenView;

    /// Every state in the session's history, in creation order.
    fn timeline(&self) -> Vec<MomentView<Answer>>;

    /// Every final verdict, marking the one that this run reaches if there are no more faults.
    fn prospects(&self) -> Vec<ProspectView>;
}

impl Views for Session {
    fn screen(&self, answer: Option<Answer>) -> ScreenView {
        ScreenView {
            answer,
            view: self.lab().view(self.state()),
            moments: self.timeline(),
            link: self.link("").ok(),
            prospects: self.prospects(),
            scenes: scenes(self),
        }
    }

    fn timeline(&self) -> Vec<MomentView<Answer>> {
        timeline(self)
    }

    fn prospects(&self) -> Vec<ProspectView> {
        let ends = self.lab().verdict(&self.lab().end(self.state()));
        let verdicts =
            [Verdict::DoneOnce, Verdict::Compensated, Verdict::Stuck, Verdict::HalfDone, Verdict::Doubled];
        verdicts.map(|verdict| ProspectView { verdict, right: verdict == ends }).to_vec()
    }
}
