//! The JavaScript class of the timer, clock and workflow exercises, which are graded by replay.

use bindings::{NamedLevels, named_levels, to_js};
use exercises::schedule::{ClaimDesign, Level};
use js_sys::Error;
use wasm_bindgen::prelude::*;

named_levels! {
    /// The timer, clock and workflow exercises of a page.
    ScheduleLevelsLab, Level
}

#[wasm_bindgen]
impl ScheduleLevelsLab {
    /// Returns the link to the start of an exercise's lab in one variant; undefined if the exercise is unknown.
    pub fn start(&self, name: &str, variant: &str) -> Option<String> {
        Some(self.0.find(name)?.start(variant))
    }

    /// Returns the timers screen for the learner's claim design: at the end of a counterexample with `is_failure`, otherwise at the
    /// start. Returns null if the design is invalid or the requested counterexample does not exist.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn claim(design: &str, is_failure: bool) -> Result<JsValue, Error> {
        let screen =
            |design: ClaimDesign| if is_failure { design.counterexample() } else { Some(design.start()) };
        to_js(&ClaimDesign::read(design).and_then(screen))
    }
}
