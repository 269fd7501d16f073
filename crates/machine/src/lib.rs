//! What every lab needs: pure steps over states, history, sessions, links, scenarios, and the exhaustive check.
//!
//! A lab implements [`Machine`] (its rules) and [`Linked`] (how a link writes its actions). A [`Session`] then adds
//! history and links. A model whose states fit into 64 bits can also implement [`Model`]: a [`Check`] visits all of its
//! states. A model whose worlds are compared implements [`Scenario`] instead, which gives it all but the check.
//!
//! ```
//! use machine::{LinkFault, Linked, Machine, Session};
//!
//! /// A lamp with one action: the switch.
//! #[derive(Clone, PartialEq, Debug)]
//! struct Lamp;
//!
//! impl Machine for Lamp {
//!     type State = bool;
//!     type Action = ();
//!     type Answer = ();
//!     type Event = ();
//!     fn initial(&self) -> bool { false }
//!     fn actions(&self, _: &bool) -> Vec<()> { vec![()] }
//!     fn step(&self, is_on: &bool, (): &(), _: &mut impl FnMut(())) -> (bool, ()) { (!is_on, ()) }
//! }
//!
//! impl Linked for Lamp {
//!     const LAB: &'static str = "lamp";
//!     type Rules = ();
//!     fn push_step((): &(), text: &mut String) { text.push('s') }
//!     fn read_step(letter: char, _: &str) -> Result<(), LinkFault> {
//!         if letter == 's' { Ok(()) } else { Err(LinkFault::Broken) }
//!     }
//! }
//!
//! let mut session = Session::new(Lamp);
//! session.act(&()).unwrap();
//! assert!(*session.state());
//! assert_eq!(session.link("").unwrap(), "1.lamp.s");
//! session.back();
//! assert!(!*session.state());
//! ```
//!
//! # Decisions
//!
//! - **A new model supplies only its rules, link encoding and views.** History, links and check work for every model;
//!   `crates/machine/tests/toy.rs` shows all of it for a model of a few lines.
//! - **A scenario supplies only its settings, scenes, interventions and simulation.** Twins, seeds, links and earlier
//!   interventions work for every [`Scenario`], so a bug is mended once.
//! - **The history keeps states, not events.** Events are reported once, when the step runs. Going back shows the state
//!   at rest. An action that was already done at this point follows its old branch. A step that changes nothing adds no
//!   moment.
//! - **The check is exact.** It compares whole states; the hash only says where to look first. It needs about 28 bytes
//!   for each state of the lifecycle, and stops at 5,000,000 states ([`Bounds`]). It then reports what holds so far, and
//!   no more.
//! - **The check runs in slices** ([`Check::run`]), so that a worker can hear a stop or a newer question between two of
//!   them.

#![forbid(unsafe_code)]

pub mod event_queue;
pub mod rng;
mod history;
mod link;
mod session;
mod check;
mod matrix;
mod table;
mod scenario;

pub use check::{Bounds, Check, Edge, Ended, Model, Progress, Transition, Witness};
pub use history::{History, HistoryFull, MAX_MOMENTS, Moment, MomentId, MomentPlace, Parting};
pub use link::{Link, LinkFault, Linked, MAX_LINK, lettered, number, setting};
pub use matrix::Played;
pub use scenario::{Intervention, Scenario, Scene, Setting, Twin};
pub use session::Session;
pub use table::{Parameter, Settings};

/// A deterministic machine without a clock, chance or memory of its own.
///
/// The same state and action always give the same next state and the same events, natively and in wasm.
/// A machine does *not* decide which actions a person is offered; it says which moves start here
/// ([`Machine::actions`]) and answers any action, allowed or not, without a panic.
///
/// ```
/// use machine::Machine;
///
/// /// Counts to three and stops.
/// struct ToThree;
///
/// impl Machine for ToThree {
///     type State = u8;
///     type Action = ();
///     type Answer = bool;
///     type Event = &'static str;
///
///     fn initial(&self) -> u8 { 0 }
///     fn actions(&self, state: &u8) -> Vec<()> { if *state < 3 { vec![()] } else { vec![] } }
///     fn step(&self, state: &u8, _: &(), tell: &mut impl FnMut(&'static str)) -> (u8, bool) {
///         if *state < 3 { tell("counted"); (state + 1, true) } else { tell("full"); (*state, false) }
///     }
/// }
///
/// let step = ToThree.apply(&2, &());
/// assert_eq!((step.state, step.answer, step.events), (3, true, vec!["counted"]));
/// assert!(ToThree.actions(&3).is_empty());
/// ```
pub trait Machine {
    /// Everything that a later step can depend on.
    type State: Clone + PartialEq;
    /// What a person, or the world, can do.
    type Action: Clone + PartialEq;
    /// What a step answers whoever asked for it, whether it changed anything or not.
    type Answer;
    /// One thing that happened during a step.
    type Event;

    /// The state before anything was done.
    fn initial(&self) -> Self::State;

    /// The moves that start from this state, in a fixed order; others answer and change nothing.
    fn actions(&self, state: &Self::State) -> Vec<Self::Action>;

    /// The state after `action`, and the answer; `tell` receives each event in the order in which it happened.
    ///
    /// Events go through a closure because a search that only wants states then pays nothing for them.
    fn step(
        &self,
        state: &Self::State,
        action: &Self::Action,
        tell: &mut impl FnMut(Self::Event),
    ) -> (Self::State, Self::Answer);

    /// [`Machine::step`] with its events collected, for a screen.
    fn apply(&self, state: &Self::State, action: &Self::Action) -> StepOf<Self> {
        let mut events = Vec::new();
        let (state, answer) = self.step(state, action, &mut |event| events.push(event));
        Step { state, answer, events }
    }
}

/// A step of a machine.
pub type StepOf<M> = Step<<M as Machine>::State, <M as Machine>::Answer, <M as Machine>::Event>;

/// What one action did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step<State, Answer, Event> {
    /// The state after the action.
    pub state: State,
    /// What it answered.
    pub answer: Answer,
    /// What happened, in order.
    pub events: Vec<Event>,
}
