//! Building blocks shared by every lab: pure state machines, history, sessions, links, scenarios and the model checker.
//!
//! A lab implements [`Machine`] (its rules) and [`Linked`] (how its actions are encoded in a shareable link). A [`Session`]
//! then adds an undo history and links. If its states fit into 64 bits, it can also implement [`Model`], so that the model
//! checker ([`Check`]) can visit every reachable state. A simulation whose runs are compared side by side implements
//! [`Scenario`] instead, which provides everything except model checking.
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
//!     fn read_step(code: char, _: &str) -> Result<(), LinkFault> {
//!         if code == 's' { Ok(()) } else { Err(LinkFault::Broken) }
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
//! - **A new model supplies only its rules, link encoding and views.** History, links and the model checker are generic;
//!   `crates/base/machine/tests/toy.rs` uses all three on a model of a few lines.
//! - **A scenario supplies only its settings, presets, interventions and simulation.** Comparison runs, seeds, links and
//!   backdated interventions are implemented once for every [`Scenario`], so a bug needs only one fix.
//! - **The history stores states, not events.** Events are emitted once, when the step runs; going back only restores the
//!   state. Repeating an action from the same history entry reuses the existing branch. A session adds no entry for a step that
//!   leaves the state unchanged.
//! - **The model checker is exact.** It compares whole states, so a hash collision cannot hide one. It needs about 28 bytes
//!   per state of the lifecycle model, and by default stops at 5,000,000 states ([`Bounds`]). Its results then cover only the
//!   states explored so far.
//! - **The model checker runs in slices** ([`Check::run`]), so that a web worker can handle a cancellation or a newer request
//!   between slices.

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

/// A deterministic state machine with no clock, randomness or hidden state.
///
/// The same state and action always produce the same next state and events, natively and in wasm.
/// A machine does *not* decide which actions the UI offers. It lists the actions that apply in a state
/// ([`Machine::actions`]), and it must handle any action, applicable or not, without panicking.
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
///     fn step(&self, state: &u8, _: &(), emit: &mut impl FnMut(&'static str)) -> (u8, bool) {
///         if *state < 3 { emit("counted"); (state + 1, true) } else { emit("full"); (*state, false) }
///     }
/// }
///
/// let step = ToThree.apply(&2, &());
/// assert_eq!((step.state, step.answer, step.events), (3, true, vec!["counted"]));
/// assert!(ToThree.actions(&3).is_empty());
/// ```
pub trait Machine {
    /// The machine's state: everything that a later step can depend on.
    type State: Clone + PartialEq;
    /// An input to the machine, from the user or the environment.
    type Action: Clone + PartialEq;
    /// The outcome that a step returns to its caller, whether or not the state changed.
    type Answer;
    /// An event emitted during a step.
    type Event;

    /// Returns the initial state.
    fn initial(&self) -> Self::State;

    /// Lists the actions that apply in this state, in a fixed order. An inapplicable action must leave the state unchanged.
    fn actions(&self, state: &Self::State) -> Vec<Self::Action>;

    /// Applies `action` and returns the next state and the outcome. Each event is passed to `emit`, in order.
    ///
    /// Events go through a closure so that a search that needs only states can discard them at no cost.
    fn step(
        &self,
        state: &Self::State,
        action: &Self::Action,
        emit: &mut impl FnMut(Self::Event),
    ) -> (Self::State, Self::Answer);

    /// Runs [`Machine::step`] and collects its events, for display.
    fn apply(&self, state: &Self::State, action: &Self::Action) -> StepOf<Self> {
        let mut events = Vec::new();
        let (state, answer) = self.step(state, action, &mut |event| events.push(event));
        Step { state, answer, events }
    }
}

/// The [`Step`] type of machine `M`.
pub type StepOf<M> = Step<<M as Machine>::State, <M as Machine>::Answer, <M as Machine>::Event>;

/// The result of applying one action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step<State, Answer, Event> {
    /// The state after the action.
    pub state: State,
    /// The action's outcome.
    pub answer: Answer,
    /// The events emitted, in order.
    pub events: Vec<Event>,
}
