//! The state machine of the clocks lab: writers, delayed writes to a store, and clock faults.

use super::clock::{ClockEvent, Course};
use super::policy::{POLICIES, Policy};
use super::record::{Fate, MAX_OFFSET, MAX_TICKS, MAX_WRITERS, State, Write, Writer};
use super::stopwatch::Stopwatch;
use machine::{Linked as _, Machine};
use serde::Serialize;

/// An action of a writer or of the environment. Writers are numbered from 0.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// A tick of true time passes.
    Pass,
    /// A writer reads the record.
    Read(u8),
    /// A writer sends a value based on what it last read or wrote.
    Write(u8),
    /// The writer's in-flight write reaches the store, and the writer receives the response.
    Arrive(u8),
    /// A clock event occurs on a writer's wall clock.
    Clock(u8, ClockEvent),
    /// Sets a writer's wall clock to this offset from true time, in ticks. [`Machine::actions`] omits these actions, because
    /// there is one for every offset up to ±([`MAX_OFFSET`] − 2).
    Set(u8, i8),
    /// A writer starts its stopwatch.
    Start(u8),
    /// A writer stops its stopwatch.
    Stop(u8),
}

/// The result of an action, as the writer sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// The action was applied.
    Done,
    /// The write is in flight.
    Sent,
    /// The store acknowledged the write. Some policies also acknowledge a write that they drop.
    Ok,
    /// The store rejected the write because it was based on an old version. The writer must read again.
    Stale,
    /// The store kept the write alongside a concurrent one.
    Conflict,
    /// The action was rejected, and the state is unchanged.
    Refused(Refusal),
}

/// Why an action was rejected.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// There is no writer with this number.
    NoSuchWriter,
    /// The writer is waiting for the store's response.
    Waiting,
    /// The writer's machine is suspended.
    Asleep,
    /// The writer has already seen the record's current value.
    NothingNew,
    /// The writer has no write in flight.
    NothingSent,
    /// An earlier event on this clock is still in progress.
    ClockBusy,
    /// The clock already has this offset.
    SetAlready,
    /// The stopwatch is already running, or already stopped.
    Stopwatch,
    /// The action would exceed a limit: [`MAX_TICKS`], [`MAX_WRITES`](super::MAX_WRITES) or [`MAX_OFFSET`].
    Enough,
}

/// A change in a write's outcome during a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Change {
    /// The write's index, from 0.
    pub write: u8,
    /// The write's new outcome.
    pub fate: Fate,
}

/// The state machine of writers with separate clocks and one shared record. A link stores this value as its rules.
///
/// Version 1 links use an older rule for suspended machines: see [`ClockEvent::Suspend`].
///
/// ```
/// use machine::Machine as _;
/// use schedule::clocks::{Action, Answer, ClockEvent, Clocks, Fate};
/// // A writer writes, its clock steps back, and it writes again. The store keeps the first write but acknowledges both.
/// let lab = Clocks::named("newest-timestamp-wins", 2).unwrap();
/// let mut state = lab.initial();
/// let mut answer = Answer::Done;
/// for action in [
///     Action::Write(0), Action::Arrive(0), Action::Clock(0, ClockEvent::StepBack), Action::Write(0), Action::Arrive(0),
/// ] {
///     let step = lab.apply(&state, &action);
///     (state, answer) = (step.state, step.answer);
/// }
/// assert_eq!(answer, Answer::Ok);
/// assert_eq!(state.worst(), Some(Fate::NewestLost));
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Clocks {
    policy: Policy,
    writers: u8,
    /// The version of the rules: 1 or 2.
    pub(super) version: u32,
}

impl Default for Clocks {
    /// Two writers under the newest-timestamp-wins policy.
    fn default() -> Self {
        Clocks::of_two(POLICIES[0])
    }
}

impl Clocks {
    /// Creates a lab with this policy. Returns `None` unless `writers` is 2 or 3.
    pub fn new(policy: Policy, writers: u8) -> Option<Self> {
        (2..=MAX_WRITERS).contains(&usize::from(writers)).then_some(Clocks {
            policy,
            writers,
            version: Clocks::VERSION,
        })
    }

    /// Creates a lab with this policy and two writers.
    pub fn of_two(policy: Policy) -> Self {
        Clocks { policy, writers: 2, version: Clocks::VERSION }
    }

    /// Creates a lab from a policy name. Returns `None` if the name is unknown or `writers` is not 2 or 3.
    pub fn named(policy: &str, writers: u8) -> Option<Self> {
        Clocks::new(Policy::named(policy)?, writers)
    }

    pub(super) fn by_version(self, version: u32) -> Self {
        Clocks { version, ..self }
    }

    /// The store's conflict resolution policy.
    pub fn policy(&self) -> &Policy {
        &self.policy
    }

    /// The number of writers.
    pub fn writers(&self) -> u8 {
        self.writers
    }

    fn perform(&self, state: &mut State, action: Action) -> Result<Answer, Refusal> {
        let (Action::Read(number)
        | Action::Write(number)
        | Action::Arrive(number)
        | Action::Clock(number, _)
        | Action::Set(number, _)
        | Action::Start(number)
        | Action::Stop(number)) = action
        else {
            return self.pass(state);
        };
        if number >= self.writers {
            return Err(Refusal::NoSuchWriter);
        }
        let in_flight = state.in_flight(number);
        let contents = state.contents();
        let writer = &mut state.writers[usize::from(number)];
        let is_asleep = writer.clock.is_asleep();
        match action {
            // A write arrives even while its writer is suspended.
            Action::Arrive(_) => {
                return in_flight.map(|write| self.store(state, write)).ok_or(Refusal::NothingSent);
            }
            _ if is_asleep => return Err(Refusal::Asleep),
            Action::Read(_) | Action::Write(_) if in_flight.is_some() => return Err(Refusal::Waiting),
            Action::Read(_) if writer.saw == contents => return Err(Refusal::NothingNew),
            Action::Read(_) => writer.saw = contents,
            Action::Clock(_, event) => {
                Self::disturb(writer, event)?;
                state.clock_events = state.clock_events.saturating_add(1);
            }
            Action::Set(_, offset) => {
                Self::set(writer, offset)?;
                state.clock_events = state.clock_events.saturating_add(1);
            }
            Action::Start(_) | Action::Stop(_)
                if writer.stopwatch.is_running == matches!(action, Action::Start(_)) =>
            {
                return Err(Refusal::Stopwatch);
            }
            Action::Start(_) => writer.stopwatch = Stopwatch { is_running: true, ..Stopwatch::default() },
            Action::Stop(_) => writer.stopwatch.is_running = false,
            Action::Write(_) | Action::Pass => return Self::write(state, number),
        }
        Ok(Answer::Done)
    }

    fn pass(&self, state: &mut State) -> Result<Answer, Refusal> {
        if state.now >= MAX_TICKS {
            return Err(Refusal::Enough);
        }
        state.now += 1;
        for Writer { clock, stopwatch, .. } in &mut state.writers {
            let before = *clock;
            clock.pass(self.version == 1);
            let is_slowed = matches!(before.course, Course::Smeared(_));
            let gained = if is_slowed { clock.offset - before.offset } else { 0 };
            stopwatch.follow(before, *clock, 1, gained);
        }
        Ok(Answer::Done)
    }

    fn disturb(writer: &mut Writer, event: ClockEvent) -> Result<(), Refusal> {
        let before = writer.clock;
        if !writer.clock.disturb(event) {
            return Err(Refusal::ClockBusy);
        }
        // Leave a margin, because an event in progress can move the clock by up to 2 more ticks.
        if writer.clock.offset.abs() > MAX_OFFSET - 2 {
            writer.clock = before;
            return Err(Refusal::Enough);
        }
        writer.stopwatch.follow(before, writer.clock, 0, i8::from(event == ClockEvent::Drift));
        Ok(())
    }

    fn set(writer: &mut Writer, offset: i8) -> Result<(), Refusal> {
        let before = writer.clock;
        if before.course != Course::Steady {
            return Err(Refusal::ClockBusy);
        }
        if offset == before.offset {
            return Err(Refusal::SetAlready);
        }
        // The same limit as for clock events.
        if offset.unsigned_abs() > MAX_OFFSET.unsigned_abs() - 2 {
            return Err(Refusal::Enough);
        }
        writer.clock.offset = offset;
        writer.stopwatch.follow(before, writer.clock, 0, 0);
        Ok(())
    }

    fn write(state: &mut State, number: u8) -> Result<Answer, Refusal> {
        let Writer { clock, saw, .. } = state.writers[usize::from(number)];
        let place = state.writes.get_mut(usize::from(state.written)).ok_or(Refusal::Enough)?;
        let wall = clock.offset.saturating_add_unsigned(state.now);
        *place = Write { writer: number, at: state.now, wall, saw, arrival: 0, fate: Fate::Sent };
        state.written += 1;
        Ok(Answer::Sent)
    }
}

impl Machine for Clocks {
    type State = State;
    type Action = Action;
    type Answer = Answer;
    type Event = Change;

    fn initial(&self) -> State {
        State::default()
    }

    fn actions(&self, state: &State) -> Vec<Action> {
        let of = |writer| {
            let clocks = ClockEvent::ALL.map(|event| Action::Clock(writer, event));
            [Action::Read(writer), Action::Write(writer), Action::Arrive(writer)]
                .into_iter()
                .chain(clocks)
                .chain([Action::Start(writer), Action::Stop(writer)])
        };
        [Action::Pass]
            .into_iter()
            .chain((0..self.writers).flat_map(of))
            .filter(|&action| self.perform(&mut state.clone(), action).is_ok())
            .collect()
    }

    fn step(&self, state: &State, action: &Action, tell: &mut impl FnMut(Change)) -> (State, Answer) {
        let mut next = *state;
        let answer = match self.perform(&mut next, *action) {
            Ok(answer) => answer,
            Err(refusal) => return (*state, Answer::Refused(refusal)),
        };
        for (write, now) in (0..).zip(next.writes()) {
            if write >= state.written || state.writes[usize::from(write)].fate != now.fate {
                tell(Change { write, fate: now.fate });
            }
        }
        (next, answer)
    }
}
