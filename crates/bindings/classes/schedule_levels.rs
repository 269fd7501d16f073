//! The JavaScript class of the levels on timers, clocks and workflows: level files, graded by replay.

use bindings::{NamedLevels, named_levels, to_js};
use js_sys::Error;
use levels::schedule::{ClaimDesign, Level};
use wasm_bindgen::prelude::*;

named_levels! {
    /// The levels of timers, clocks and workflows of a page.
    ScheduleLevelsLab, Level
}

#[wasm_bindgen]
impl ScheduleLevelsLab {
    /// The link to a variant of a level's lab, before anything was done; none when there is no level of this name.
    pub fn start(&self, name: &str, variant: &str) -> Option<String> {
        Some(self.0.find(name)?.start(variant))
    }

    /// The timers lab's screen for an assembled claim: at the end of a failing run, or else at its start. Null if there is none.
    ///
    /// # Errors
    /// Never; JavaScript's own allocation could fail.
    pub fn claim(design: &str, is_failure: bool) -> Result<JsValue, Error> {
        let screen =
            |design: ClaimDesign| if is_failure { design.counterexample() } else { Some(design.start()) };
        to_js(&ClaimDesign::read(design).and_then(screen))
    }
}
