//! The JavaScript class of the queue and log exercises, which are graded by simulating the learner's fix.

use bindings::{NamedLevels, named_levels, to_js};
use exercises::flow::Level;
use js_sys::Error;
use wasm_bindgen::prelude::*;

named_levels! {
    /// The flow exercises of a page.
    FlowLevelsLab, Level
}

#[wasm_bindgen]
impl FlowLevelsLab {
    /// Returns the link to an exercise's start; undefined if the name is unknown or the exercise has no scenario.
    pub fn start(&self, name: &str) -> Option<String> {
        self.0.find(name)?.start()
    }
}
