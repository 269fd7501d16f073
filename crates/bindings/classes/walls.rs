//! The JavaScript class of the 3D view: a lifecycle session, with the gates shown as three walls.

use bindings::{error, from_js, stepped_lab, to_js};
use js_sys::Error;
use lifecycle::walls::{Deed, Lane, WallsSession as _};
use lifecycle::{Checkpoint, Gate, Lifecycle, Session};
use machine::Linked as _;
use wasm_bindgen::prelude::*;

stepped_lab! {
    /// A session of the 3D view.
    WallsLab, Lifecycle, Session, Lifecycle::course()
}

#[wasm_bindgen]
impl WallsLab {
    /// Applies a list of named actions to the message, in order. Returns the new screen.
    ///
    /// # Errors
    /// Throws when a name is unknown or the history is full.
    pub fn live(&mut self, deeds: JsValue) -> Result<JsValue, Error> {
        let deeds: Vec<Deed> = from_js(deeds)?;
        let answer = self.0.live(&deeds).map_err(error::history_full)?;
        to_js(&self.0.screen(answer))
    }

    /// Turns one gate of a wall on or off, and replays the run up to just before any hold. Returns the new screen.
    ///
    /// # Errors
    /// Throws when a name is unknown or the history is full.
    pub fn switch(&mut self, at: JsValue, gate: JsValue) -> Result<JsValue, Error> {
        let (at, gate): (Checkpoint, Gate) = (from_js(at)?, from_js(gate)?);
        self.0.switch(at, gate).map_err(error::history_full)?;
        self.screen()
    }

    /// Moves the message in front of a wall's cell by the shortest run. Returns the new screen, or null if no run is found.
    ///
    /// # Errors
    /// Throws when a name is unknown or the history is full.
    #[wasm_bindgen(js_name = goTo)]
    pub fn go_to(&mut self, at: JsValue, lane: JsValue, row: u32) -> Result<JsValue, Error> {
        let (at, lane): (Checkpoint, Lane) = (from_js(at)?, from_js(lane)?);
        let is_there = self.0.go_to(at, lane, row).map_err(error::history_full)?;
        to_js(&is_there.then(|| self.0.screen(None)))
    }

    /// Returns the cells from which the message can still succeed; null if the rules exceed the model checker's bounds.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn lives(&self) -> Result<JsValue, Error> {
        to_js(&self.0.lives())
    }
}
