//! View models of the clocks lab.

use super::clock::Course;
use super::lab::{Action, Answer, Change, Clocks};
use super::link_codec::{Link, Session};
use super::policy::{Order, POLICIES};
use super::record::{Fate, State, Write, Writer, set_bits};
use super::stopwatch::Stopwatch;
use crate::timeline::{MomentView, link_text, timeline};
use machine::{HistoryFull, LinkFault, Linked as _, Machine as _, Step, StepOf};
use serde::Serialize;

/// The value by which the store orders a write.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Stamp {
    /// The writer's wall-clock timestamp, in ticks. It can be negative if the clock is behind.
    WallClock(i8),
    /// The version that the write is based on; 0 is the initial record.
    Version(u8),
    /// The write's position in arrival order, from 1; null while it is in flight.
    Arrival(Option<u8>),
    /// The Lamport counter. The higher writer number wins a tie.
    Counter(u8),
    /// The vector clock: for each writer, how many of its writes this write has seen, including itself.
    Vector(Vec<u8>),
}

/// A writer, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WriterView {
    /// The wall clock's reading, in ticks.
    pub wall: i8,
    /// The wall clock's reading minus true time.
    pub offset: i8,
    /// The mode in which the clock is running.
    pub course: Course,
    /// The writes that the writer's next value will be based on.
    pub saw: Vec<u8>,
    /// The writer's in-flight write; null if there is none.
    pub waits_for: Option<u8>,
    /// The writer's stopwatch.
    pub stopwatch: Stopwatch,
}

/// A write, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WriteView {
    /// The writer's index.
    pub writer: u8,
    /// When the write was made, in ticks of true time.
    pub at: u8,
    /// The value by which the store orders the write.
    pub stamp: Stamp,
    /// The writes that this value is based on.
    pub saw: Vec<u8>,
    /// The write's outcome.
    pub fate: Fate,
}

/// One state of the lab, for display. Writers and writes are numbered from 0.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ClocksView {
    /// The policy's name.
    #[cfg_attr(feature = "types", ts(type = "Policy"))]
    pub policy: &'static str,
    /// The SQL or pseudocode that the store runs for a write.
    pub code: &'static str,
    /// The policy and the writer count, in link notation.
    pub rules: String,
    /// Ticks of true time since the start.
    pub now: u8,
    /// Each writer.
    pub writers: Vec<WriterView>,
    /// The writes that the record holds: none at the start, several in a conflict.
    pub record: Vec<u8>,
    /// Each write, in the order in which they were made.
    pub writes: Vec<WriteView>,
    /// The worst outcome of any write; null if there are no writes or one is still in flight.
    pub worst: Option<Fate>,
    /// The available actions, in link notation, except those that set a clock to an offset.
    pub actions: Vec<String>,
}

/// The result of an action, with the new state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StepView {
    /// The result as the writer sees it.
    pub answer: Answer,
    /// The writes whose outcome changed, whether or not any writer is notified.
    pub changes: Vec<Change>,
    /// The lab after the action.
    pub view: ClocksView,
}

/// The result of the same actions under one policy, for a side-by-side comparison.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BesideView {
    /// The policy's name.
    #[cfg_attr(feature = "types", ts(type = "Policy"))]
    pub policy: &'static str,
    /// The outcome of each write.
    pub fates: Vec<Fate>,
    /// The writes that the record holds.
    pub record: Vec<u8>,
}

/// A what-if result: the outcome of a writer's next write if its clock had this offset and the write arrived immediately.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TrialView {
    /// The clock's offset from true time, in ticks.
    pub offset: i8,
    /// The write's outcome.
    pub fate: Fate,
    /// For each policy, the worst loss that the write causes to any write or, if none is lost, the write's own outcome.
    pub beside: Vec<Fate>,
}

/// What-if results cover offsets of at least this many ticks in each direction, unless a clock event is in progress.
const TRIAL_RANGE: i8 = 6;

fn list(bits: u8) -> Vec<u8> {
    set_bits(bits).filter_map(|number| u8::try_from(number).ok()).collect()
}

impl Clocks {
    /// Builds the view of a state.
    pub fn view(&self, state: &State) -> ClocksView {
        let mut rules = String::new();
        Clocks::push_rules(self, &mut rules);
        let writer = |(number, writer): (u8, &Writer)| WriterView {
            wall: writer.clock.offset.saturating_add_unsigned(state.now),
            offset: writer.clock.offset,
            course: writer.clock.course,
            saw: list(writer.saw),
            waits_for: state.in_flight(number).and_then(|write| u8::try_from(write).ok()),
            stopwatch: writer.stopwatch,
        };
        let write = |(number, write): (usize, &Write)| WriteView {
            writer: write.writer,
            at: write.at,
            stamp: self.stamp(state, number, *write),
            saw: list(write.saw),
            fate: write.fate,
        };
        ClocksView {
            policy: self.policy().name,
            code: self.policy().code,
            rules,
            now: state.now,
            writers: (0..self.writers()).zip(&state.writers).map(writer).collect(),
            record: list(state.holds),
            writes: state.writes().iter().enumerate().map(write).collect(),
            worst: state.worst(),
            actions: self.actions(state).iter().map(link_text::<Clocks>).collect(),
        }
    }

    fn stamp(&self, state: &State, number: usize, write: Write) -> Stamp {
        let knows = |writer| {
            let of_writer = |&at: &usize| state.writes[at].writer == writer;
            u8::try_from(set_bits(write.saw | 1 << number).filter(of_writer).count()).unwrap_or(u8::MAX)
        };
        match self.policy().order {
            Order::WallClock => Stamp::WallClock(write.wall),
            Order::Version => Stamp::Version(write.version()),
            Order::Arrival => Stamp::Arrival(Some(write.arrival).filter(|arrival| *arrival > 0)),
            Order::Counter => Stamp::Counter(write.version() + 1),
            Order::Vector => Stamp::Vector((0..self.writers()).map(knows).collect()),
        }
    }

    /// Builds the view of an applied action.
    pub fn step_view(&self, told: &StepOf<Clocks>) -> StepView {
        StepView { answer: told.answer, changes: told.events.clone(), view: self.view(&told.state) }
    }

    /// The final state after the same actions under each policy. Actions that a policy's run rejects are skipped.
    fn ends<'a>(&'a self, actions: &'a [Action]) -> impl Iterator<Item = (Clocks, State)> + 'a {
        POLICIES.into_iter().filter_map(|policy| {
            let lab = self.under(Clocks::new(policy, self.writers())?);
            let end = actions.iter().fold(lab.initial(), |state, action| lab.what_if(&state, *action));
            Some((lab, end))
        })
    }

    fn what_if(&self, state: &State, action: Action) -> State {
        self.step(state, &action, &mut |_| ()).0
    }

    /// Simulates a write with the writer's clock at `offset`. Returns the write's outcome, and the worst loss that it causes to
    /// any write (its own outcome again if none is lost). Returns `None` if the writer cannot write.
    fn trial(&self, state: &State, writer: u8, offset: i8) -> Option<(Fate, Fate)> {
        let turned = self.what_if(state, Action::Set(writer, offset));
        let sent = self.what_if(&turned, Action::Write(writer));
        let own = usize::from(turned.written);
        let arrived = self.what_if(&sent, Action::Arrive(writer));
        let fate = arrived.writes().get(own)?.fate;
        let is_lost = |fate: &Fate| matches!(fate, Fate::ConcurrentLost | Fate::NewestLost);
        let changed =
            sent.writes().iter().zip(arrived.writes()).filter(|(before, now)| before.fate != now.fate);
        Some((fate, changed.map(|(_, now)| now.fate).filter(is_lost).max().unwrap_or(fate)))
    }

    /// For each writer, the what-if result at each clock offset; empty for a writer that cannot write now.
    fn trials(&self, state: &State, actions: &[Action]) -> Vec<Vec<TrialView>> {
        let ends: Vec<_> = self.ends(actions).collect();
        let of = |writer: u8| {
            let now = state.writers[usize::from(writer)].clock;
            let reach = TRIAL_RANGE.max(now.offset.saturating_abs());
            let offsets = if now.course == Course::Steady { -reach..=reach } else { now.offset..=now.offset };
            let trial = |offset| {
                let (fate, _) = self.trial(state, writer, offset)?;
                let beside = ends.iter().filter_map(|(lab, end)| Some(lab.trial(end, writer, offset)?.1));
                Some(TrialView { offset, fate, beside: beside.collect() })
            };
            offsets.filter_map(trial).collect()
        };
        (0..self.writers()).map(of).collect()
    }

    /// Replays the same actions under each policy. Actions that a policy's run rejects, such as a redundant read, are skipped.
    pub fn beside(&self, actions: &[Action]) -> Vec<BesideView> {
        let view = |(lab, end): (Clocks, State)| {
            let fates = end.writes().iter().map(|write| write.fate).collect();
            BesideView { policy: lab.policy().name, fates, record: list(end.holds) }
        };
        self.ends(actions).map(view).collect()
    }
}

/// A step on the path to the current state. The first step is the initial state and has no action.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PathStepView {
    /// The action in link notation; empty for the initial state.
    pub action: String,
    /// The result as the writer saw it.
    pub answer: Answer,
    /// The writes whose outcome changed.
    pub changes: Vec<Change>,
    /// The lab after the action.
    pub view: ClocksView,
}

/// Everything that the screen shows for the current state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScreenView {
    /// The result of the last action; null after a jump in the history.
    pub answer: Option<Answer>,
    /// The current state.
    pub view: ClocksView,
    /// Every state in the history, in creation order.
    pub moments: Vec<MomentView<Answer>>,
    /// The link to the current state; null if it would be too long.
    pub link: Option<String>,
    /// The steps from the initial state to the current one.
    pub path: Vec<PathStepView>,
    /// The result of the same steps under each policy.
    pub beside: Vec<BesideView>,
    /// For each writer, the outcome of its next write at each clock offset; empty for a writer that cannot write now. A clock
    /// that is not steady gets only its current offset.
    pub trials: Vec<Vec<TrialView>>,
}

/// The views of a session.
pub trait Views {
    /// Builds the whole screen. `answer` is the result of the last action.
    fn screen(&self, answer: Option<Answer>) -> ScreenView;

    /// Every state in the history, in creation order.
    fn timeline(&self) -> Vec<MomentView<Answer>>;

    /// The result of the actions so far under each policy.
    fn beside(&self) -> Vec<BesideView>;
}

fn path(session: &Session) -> Vec<PathStepView> {
    let (lab, history) = (session.lab(), session.history());
    let step = |id| {
        let moment = history.moment(id);
        let Some((before, action)) = &moment.from else {
            let view = lab.view(&moment.state);
            return PathStepView { action: String::new(), answer: Answer::Done, changes: Vec::new(), view };
        };
        let Step { state, answer, events } = lab.apply(&history.moment(*before).state, action);
        PathStepView { action: link_text::<Clocks>(action), answer, changes: events, view: lab.view(&state) }
    };
    history.path().into_iter().map(step).collect()
}

/// The actions that led to the current state.
fn done(session: &Session) -> Vec<Action> {
    let history = session.history();
    history.path().into_iter().filter_map(|id| history.action(id).copied()).collect()
}

/// Applies `set`, an [`Action::Set`], then sends a write from that writer and delivers it. Returns the store's response, or the
/// rejection if the writer cannot write. A rejection of `set` itself, as when the clock already has that offset, is ignored.
///
/// # Errors
/// The history is full. Actions already applied are kept.
pub fn send(session: &mut Session, set: &Action) -> Result<Answer, HistoryFull> {
    let told = session.act(set)?.answer;
    let Action::Set(writer, _) = *set else { return Ok(told) };
    for action in [Action::Write(writer), Action::Arrive(writer)] {
        let answer = session.act(&action)?.answer;
        if matches!(answer, Answer::Refused(_)) || matches!(action, Action::Arrive(_)) {
            return Ok(answer);
        }
    }
    Ok(told)
}

/// Replays the actions so far under other rules, dropping those that the new rules reject.
///
/// # Errors
/// [`LinkFault::TooLong`] if the actions do not fit in a link.
pub fn open_under(session: &mut Session, rules: Clocks) -> Result<(), LinkFault> {
    let rules = session.lab().under(rules);
    let mut state = rules.initial();
    let mut kept = Vec::new();
    for action in done(session) {
        let next = rules.step(&state, &action, &mut |_| ()).0;
        if next != state {
            kept.push(action);
        }
        state = next;
    }
    let link = Link { version: rules.version(), rules: Some(rules), ..Link::to(kept) };
    session.open(&link.write()?).map(|_| ())
}

impl Views for Session {
    fn screen(&self, answer: Option<Answer>) -> ScreenView {
        ScreenView {
            answer,
            view: self.lab().view(self.state()),
            moments: self.timeline(),
            link: self.link("").ok(),
            path: path(self),
            beside: self.beside(),
            trials: self.lab().trials(self.state(), &done(self)),
        }
    }

    fn timeline(&self) -> Vec<MomentView<Answer>> {
        timeline(self)
    }

    fn beside(&self) -> Vec<BesideView> {
        self.lab().beside(&done(self))
    }
}
