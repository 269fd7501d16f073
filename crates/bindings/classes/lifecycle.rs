//! The JavaScript class of the lifecycle lab, which wraps a session.
#![expect(clippy::needless_pass_by_value, reason = "a page hands its values over")]

use bindings::{error, lifecycle_arguments as arguments, to_js};
use js_sys::Error;
use lifecycle::operator::{self, Command};
use lifecycle::{Action, Answer, Lifecycle, Session, SessionViews as _};
use machine::{HistoryFull, Step, StepOf};
use wasm_bindgen::prelude::*;

/// A session of the lifecycle lab.
///
/// An invalid argument throws an `Error` with `code` and `detail`, and leaves the session unchanged.
#[wasm_bindgen]
pub struct LifecycleLab(Session);

impl LifecycleLab {
    /// Applies the actions in order, and returns the last step.
    fn apply(&mut self, actions: &[Action]) -> Result<StepOf<Lifecycle>, HistoryFull> {
        let mut last = None;
        for action in actions {
            last = Some(self.0.act(action)?);
        }
        Ok(last.unwrap_or_else(|| self.stay()))
    }

    /// Moves one step through the history. The step's answer is the state that it arrives at.
    fn travel(&mut self, go: fn(&mut Session) -> bool) -> StepOf<Lifecycle> {
        if !go(&mut self.0) {
            return self.stay();
        }
        Step { answer: self.0.state().outcome(), ..self.stay() }
    }

    /// Returns a step that changes nothing.
    fn stay(&self) -> StepOf<Lifecycle> {
        let state = self.0.state().clone();
        Step { answer: Answer::Unchanged(state.record.life.state.name()), state, events: Vec::new() }
    }
}

#[wasm_bindgen]
impl LifecycleLab {
    /// Starts a session with the course's example. Fields in `start` override its defaults.
    ///
    /// # Errors
    /// Throws when `start` is malformed or out of bounds.
    #[wasm_bindgen(constructor)]
    pub fn new(start: JsValue) -> Result<LifecycleLab, Error> {
        let session = if start.is_undefined() {
            Session::new(Lifecycle::course())
        } else {
            arguments::session(&start)?
        };
        Ok(LifecycleLab(session))
    }

    /// Runs one command of the operator and returns everything that the page shows next.
    ///
    /// # Errors
    /// Throws when the command is invalid, a link cannot be opened, or the history is full.
    pub fn run(&mut self, command: JsValue, options: &str) -> Result<JsValue, Error> {
        let mut commands = arguments::commands(&command)?;
        let last = commands.pop().unwrap_or(Command::Show);
        for earlier in &commands {
            operator::run(&mut self.0, earlier, options).map_err(error::command)?;
        }
        to_js(&operator::run(&mut self.0, &last, options).map_err(error::command)?)
    }

    /// Returns the view of the current state.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn view(&self) -> Result<JsValue, Error> {
        to_js(&self.0.lab().view(self.0.state()))
    }

    /// Applies an action, sets several inputs with a step for each, or runs `undo` or `redo`. Returns the last step.
    ///
    /// Unlike [`LifecycleLab::run`], this takes no longer as the history grows.
    ///
    /// # Errors
    /// Throws when the action is invalid, a text in it exceeds a limit, or the history is full.
    pub fn act(&mut self, action: JsValue) -> Result<JsValue, Error> {
        let step = match action.as_string().as_deref() {
            Some("undo") => self.travel(Session::back),
            Some("redo") => self.travel(Session::forward),
            _ => self.apply(&arguments::actions(&action)?).map_err(error::history_full)?,
        };
        to_js(&self.0.lab().step_view(&step))
    }

    /// Previews a move: returns what [`LifecycleLab::act`] would, without changing the session.
    ///
    /// # Errors
    /// Throws when the argument is not a move.
    #[wasm_bindgen(js_name = whatIf)]
    pub fn what_if(&self, name: JsValue) -> Result<JsValue, Error> {
        let action = arguments::one_move(&name)?.action();
        to_js(&self.0.lab().step_view(&self.0.what_if(&action)))
    }

    /// Returns every state in the session's history.
    ///
    /// # Errors
    /// As [`LifecycleLab::view`].
    pub fn timeline(&self) -> Result<JsValue, Error> {
        to_js(&self.0.timeline())
    }

    /// Jumps to the state with this number in the history. Returns false if there is none.
    ///
    /// # Errors
    /// Throws when the argument is not a non-negative integer.
    pub fn jump(&mut self, number: JsValue) -> Result<bool, Error> {
        Ok(self.0.jump(arguments::number("the step", &number)?))
    }

    /// Compares the current state with the state that has this number. Returns null if there is none.
    ///
    /// # Errors
    /// Throws when the argument is not a non-negative integer.
    pub fn compare(&self, number: JsValue) -> Result<JsValue, Error> {
        to_js(&self.0.compare(arguments::number("the step", &number)?))
    }

    /// Returns the possible results of a move, as options for the learner's prediction.
    ///
    /// # Errors
    /// Throws when the argument is not a move.
    pub fn prospects(&self, of: JsValue) -> Result<JsValue, Error> {
        to_js(&self.0.prospects(arguments::one_move(&of)?))
    }

    /// Returns the facts for the current decision note; null before any decision.
    ///
    /// # Errors
    /// As [`LifecycleLab::view`].
    pub fn note(&self) -> Result<JsValue, Error> {
        to_js(&self.0.note())
    }

    /// Returns the link to the current state, without the `#`. It includes the redo branch and the page's options.
    ///
    /// # Errors
    /// Throws when the link would be too long, or the options are invalid.
    pub fn link(&self, options: &str) -> Result<String, Error> {
        self.0.link(options).map_err(error::link)
    }

    /// Replaces the session with a replay of the link. Returns the link's page options.
    ///
    /// # Errors
    /// Throws when the link is invalid.
    pub fn open(&mut self, link: &str) -> Result<String, Error> {
        self.0.open(link).map_err(error::link)
    }

    /// Resets the session and clears its history. Returns the view of the initial state.
    ///
    /// # Errors
    /// As [`LifecycleLab::view`].
    pub fn restart(&mut self) -> Result<JsValue, Error> {
        self.0.restart();
        self.view()
    }
}
