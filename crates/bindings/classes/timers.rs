//! The JavaScript class of the timers lab, in which workers claim due timers from a database table.

use bindings::{error, stepped_lab, to_js};
use js_sys::Error;
use machine::Linked as _;
use schedule::timers::{Session, Timers, Views as _, aftermath, finish, variants};
use wasm_bindgen::prelude::*;

stepped_lab! {
    /// A session of the timers lab.
    TimersLab, Timers, Session, Timers { variant: variants()[0] }
}

#[wasm_bindgen]
impl TimersLab {
    /// Applies a link-encoded action, then runs for a few more ticks to show its consequences. Returns the new screen.
    ///
    /// # Errors
    /// Throws when the action is invalid or the history is full.
    pub fn aftermath(&mut self, action: &str) -> Result<JsValue, Error> {
        let action = Timers::read_action(action).map_err(error::link)?;
        let answer = aftermath(&mut self.0, &action).map_err(error::history_full)?;
        to_js(&self.0.screen(Some(answer)))
    }

    /// Runs to the end without further faults. Returns the final screen, or null if nothing was left to do.
    ///
    /// # Errors
    /// Throws when the history is full.
    pub fn finish(&mut self) -> Result<JsValue, Error> {
        let answer = finish(&mut self.0).map_err(error::history_full)?;
        to_js(&answer.map(|answer| self.0.screen(Some(answer))))
    }
}
