//! The JavaScript classes of the messaging patterns and their exercises.

use bindings::{NamedLevels, error, named_levels, to_js};
use exercises::patterns::PatternExercise;
use js_sys::Error;
use machine::Linked as _;
use patterns::{Design, Lab};
use wasm_bindgen::prelude::*;

named_levels! {
    /// The messaging pattern exercises.
    PatternExercisesLab, PatternExercise
}

/// A run of one design.
#[wasm_bindgen]
pub struct PatternsLab(Lab);

#[wasm_bindgen]
impl PatternsLab {
    /// Opens a link.
    ///
    /// # Errors
    /// Throws when the link is not valid.
    #[wasm_bindgen(constructor)]
    pub fn new(link: &str) -> Result<PatternsLab, Error> {
        Lab::open(link).map(PatternsLab).map_err(error::link)
    }

    /// Opens another link. Returns a list with its screen or, with `replays`, with the screen of every step up to it.
    ///
    /// # Errors
    /// Throws when the link is not valid; the run is then unchanged.
    pub fn open(&mut self, link: &str, replays: bool) -> Result<JsValue, Error> {
        *self = PatternsLab::new(link)?;
        to_js(&if replays { self.0.replay() } else { vec![self.0.screen()] })
    }

    /// Applies one link-encoded action and returns the new screen.
    ///
    /// # Errors
    /// Throws when the action is invalid.
    pub fn act(&mut self, action: &str) -> Result<JsValue, Error> {
        to_js(&self.0.act(Design::read_action(action).map_err(error::link)?))
    }

    /// Runs the remaining operations, and returns the screen after each.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn finish(&mut self) -> Result<JsValue, Error> {
        to_js(&self.0.finish())
    }

    /// Undoes the last action, if there is one, and returns the new screen.
    ///
    /// # Errors
    /// As `finish`.
    pub fn undo(&mut self) -> Result<JsValue, Error> {
        to_js(&self.0.undo())
    }
}
