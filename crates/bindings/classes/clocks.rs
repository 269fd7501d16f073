//! The JavaScript class of the clocks lab: writers whose clocks drift.

use bindings::{error, stepped_lab, to_js};
use js_sys::Error;
use machine::Linked as _;
use schedule::clocks::{Clocks, POLICIES, Session, Views as _, open_under, send};
use wasm_bindgen::prelude::*;

stepped_lab! {
    /// A session of the clocks lab.
    ClocksLab, Clocks, Session, Clocks::of_two(POLICIES[0])
}

#[wasm_bindgen]
impl ClocksLab {
    /// Replays the actions so far under other rules, given in link encoding. Returns the new screen.
    ///
    /// # Errors
    /// Throws when the rules are invalid, or the link would be too long.
    pub fn open_under(&mut self, rules: &str) -> Result<JsValue, Error> {
        let rules = Clocks::read_rules(rules).map_err(error::link)?;
        open_under(&mut self.0, rules).map_err(error::link)?;
        self.screen()
    }

    /// Sets a writer's clock with the link-encoded action `set`, then sends that writer's write. Returns the screen after it arrives.
    ///
    /// # Errors
    /// Throws when the action is invalid or the history is full.
    pub fn send(&mut self, set: &str) -> Result<JsValue, Error> {
        let set = Clocks::read_action(set).map_err(error::link)?;
        let answer = send(&mut self.0, &set).map_err(error::history_full)?;
        to_js(&self.0.screen(Some(answer)))
    }
}
