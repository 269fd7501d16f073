//! The values that a screen shows of the clocks lab.

use super::clock::Course;
use super::lab::{Action, Answer, Change, Clocks};
use super::link_codec::{Link, Session};
use super::policy::{Order, POLICIES};
use super::record::{Fate, State, Write, Writer, numbers};
use super::stopwatch::Stopwatch;
use crate::timeline::{MomentView, timeline, written};
use machine::{HistoryFull, LinkFault, Linked as _, Machine as _, Step, StepOf};
use serde::Serialize;

/// By what the store puts a write in order.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Stamp {
    /// What the writer's wall clock showed, in ticks; negative when it was behind at the start.
    WallClock(i8),
    /// The version that it was made from: 0 is the record of the start.
    Version(u8),
    /// Its place among the writes that arrived, from 1; null while it is on its way.
    Arrival(Option<u8>),
    /// Lamport's counter; between equals the higher writer wins.
    Counter(u8),
    /// How many writes of each writer it knows, itself included.
    Vector(Vec<u8>),
}

/// A writer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WriterView {
    /// What its wall clock shows, in ticks.
    pub wall: i8,
    /// That less the true time.
    pub offset: i8,
    /// How the clock runs.
    pub course: Course,
    /// The writes that its next value will be made from.
    pub saw: Vec<u8>,
    /// The write that it waits for; null: it waits for none.
    pub waits_for: Option<u8>,
    /// What it measures.
    pub stopwatch: Stopwatch,
}

/// A write.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WriteView {
    /// Who wrote it.
    pub writer: u8,
    /// When, in true time.
    pub at: u8,
    /// By what the store puts it in order.
    pub stamp: Stamp,
    /// The writes that its value was made from.
    pub saw: Vec<u8>,
    /// What became of it.
    pub fate: Fate,
}

/// The lab at a moment. Writers and writes are counted from 0.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ClocksView {
    /// The policy's name.
    #[cfg_attr(feature = "types", ts(type = "Policy"))]
    pub policy: &'static str,
    /// What the store runs for a write.
    pub code: &'static str,
    /// The rules as a link writes them.
    pub rules: String,
    /// Ticks of true time since the start.
    pub now: u8,
    /// Each writer.
    pub writers: Vec<WriterView>,
    /// The writes that the record holds: none at the start, several in a conflict.
    pub record: Vec<u8>,
    /// Each write, in the order in which they were made.
    pub writes: Vec<WriteView>,
    /// The worst that became of a write; null while one is on its way, or where there is none.
    pub worst: Option<Fate>,
    /// What can be done here, as a link writes it.
    pub actions: Vec<String>,
}

/// What an action came to.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StepView {
    /// What whoever did it hears.
    pub answer: Answer,
    /// What became of which write, whether anybody hears of it or not.
    pub changes: Vec<Change>,
    /// The lab after it.
    pub view: ClocksView,
}

/// The same writes under another policy.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BesideView {
    /// The policy's name.
    #[cfg_attr(feature = "types", ts(type = "Policy"))]
    pub policy: &'static str,
    /// What became of each write.
    pub fates: Vec<Fate>,
    /// The writes that the record holds.
    pub record: Vec<u8>,
}

/// What would become of a writer's next write, if its clock were set so and the write arrived at once.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TrialView {
    /// What the clock would show less the true time, in ticks.
    pub offset: i8,
    /// What became of it.
    pub fate: Fate,
    /// The same under each policy; where the write would cost another one, what becomes of that.
    pub beside: Vec<Fate>,
}

/// As far as a hand is turned: half a face.
const REACH: i8 = 6;

fn list(bits: u8) -> Vec<u8> {
    numbers(bits).filter_map(|number| u8::try_from(number).ok()).collect()
}

impl Clocks {
    /// The lab at a moment.
    pub fn view(&self, state: &State) -> ClocksView {
        let mut rules = String::new();
        Clocks::push_rules(self, &mut rules);
        let writer = |(number, writer): (u8, &Writer)| WriterView {
            wall: writer.clock.offset.saturating_add_unsigned(state.now),
            offset: writer.clock.offset,
            course: writer.clock.course,
            saw: list(writer.saw),
            waits_for: state.on_its_way(number).and_then(|write| u8::try_from(write).ok()),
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
            actions: self.actions(state).iter().map(written::<Clocks>).collect(),
        }
    }

    fn stamp(&self, state: &State, number: usize, write: Write) -> Stamp {
        let knows = |writer| {
            let of_writer = |&at: &usize| state.writes[at].writer == writer;
            u8::try_from(numbers(write.saw | 1 << number).filter(of_writer).count()).unwrap_or(u8::MAX)
        };
        match self.policy().order {
            Order::WallClock => Stamp::WallClock(write.wall),
            Order::Version => Stamp::Version(write.version()),
            Order::Arrival => Stamp::Arrival(Some(write.arrival).filter(|arrival| *arrival > 0)),
            Order::Counter => Stamp::Counter(write.version() + 1),
            Order::Vector => Stamp::Vector((0..self.writers()).map(knows).collect()),
        }
    }

    /// What an action came to.
    pub fn step_view(&self, told: &StepOf<Clocks>) -> StepView {
        StepView { answer: told.answer, changes: told.events.clone(), view: self.view(&told.state) }
    }

    /// The moment after the same actions under every policy; a reading that finds nothing new there is left out.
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

    /// What becomes of a writer's next write, and, where it costs another one, of that; none where it writes none now.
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

    /// What would become of each writer's next write, for each way in which its clock can be set; empty where it cannot write.
    fn trials(&self, state: &State, actions: &[Action]) -> Vec<Vec<TrialView>> {
        let ends: Vec<_> = self.ends(actions).collect();
        let of = |writer: u8| {
            let now = state.writers[usize::from(writer)].clock;
            let reach = REACH.max(now.offset.saturating_abs());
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

    /// The same actions under every policy; a reading that finds nothing new there is left out.
    pub fn beside(&self, actions: &[Action]) -> Vec<BesideView> {
        let view = |(lab, end): (Clocks, State)| {
            let fates = end.writes().iter().map(|write| write.fate).collect();
            BesideView { policy: lab.policy().name, fates, record: list(end.holds) }
        };
        self.ends(actions).map(view).collect()
    }
}

/// A step on the path to the present moment. The start is the first, without an action.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PathStepView {
    /// The action as a link writes it; empty for the start.
    pub action: String,
    /// What whoever did it heard.
    pub answer: Answer,
    /// What became of which write.
    pub changes: Vec<Change>,
    /// The lab after it.
    pub view: ClocksView,
}

/// All that a screen shows of the present moment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScreenView {
    /// What the last action came to; null when somebody went to this moment.
    pub answer: Option<Answer>,
    /// The lab.
    pub view: ClocksView,
    /// Every moment, in the order in which they were made.
    pub moments: Vec<MomentView<Answer>>,
    /// The link to this moment; null when it would be too long.
    pub link: Option<String>,
    /// The steps from the start to this moment.
    pub path: Vec<PathStepView>,
    /// The same steps under every policy.
    pub beside: Vec<BesideView>,
    /// For each writer what would become of its next write, by how its clock is set; empty where it cannot write now.
    pub trials: Vec<Vec<TrialView>>,
}

/// What one person at the lab is shown.
pub trait Views {
    /// All that the screen shows, with what the last action came to.
    ///
    /// Upgrading from `3fad54b`: an implementation of your own must add this method; delegate to the session.
    fn screen(&self, answer: Option<Answer>) -> ScreenView;

    /// Every moment, in the order in which they were made.
    fn timeline(&self) -> Vec<MomentView<Answer>>;

    /// What was done up to this moment, under every policy.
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
        PathStepView { action: written::<Clocks>(action), answer, changes: events, view: lab.view(&state) }
    };
    history.path().into_iter().map(step).collect()
}

/// What was done up to this moment.
fn done(session: &Session) -> Vec<Action> {
    let history = session.history();
    history.path().into_iter().filter_map(|id| history.action(id).copied()).collect()
}

/// Sets a writer's clock, if it shows something else, lets it write, and lets the write arrive; `set` is [`Action::Set`]. What is
/// refused on the way is the answer.
///
/// # Errors
/// The history is full; what was done before stays.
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

/// Opens the steps to this moment under other rules. What is refused there is left out.
///
/// # Errors
/// [`LinkFault::TooLong`].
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
