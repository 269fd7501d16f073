//! The JavaScript classes of the workflow lab: one process, run by cron jobs and by durable workflows.

use bindings::{error, stepped_lab, to_js};
use js_sys::Error;
use machine::Linked as _;
use schedule::workflow::timeout::{PayoutTimeout, TimeoutSession, TimeoutViews as _};
use schedule::workflow::{
    Session, Variant, Views as _, Workflow, die_under, finish, finish_from, open_at_crash, pull_plug,
    variants,
};
use wasm_bindgen::prelude::*;

stepped_lab! {
    /// A session of the workflow lab.
    WorkflowLab, Workflow, Session, Workflow { variant: variants().into_iter().next().unwrap_or_default() }
}

stepped_lab! {
    /// A session of the scenario in which a payout call times out.
    PayoutTimeoutLab, PayoutTimeout, TimeoutSession, PayoutTimeout::new(Variant::default())
}

#[wasm_bindgen]
impl WorkflowLab {
    /// Runs to the end without further faults. Returns the final screen.
    ///
    /// # Errors
    /// Throws when the history is full.
    pub fn finish(&mut self) -> Result<JsValue, Error> {
        let answer = finish(&mut self.0).map_err(error::history_full)?;
        to_js(&self.0.screen(Some(answer)))
    }

    /// Jumps to the state with this number, then runs to the end without further faults. Returns the final screen.
    ///
    /// # Errors
    /// Throws when the history is full.
    pub fn finish_from(&mut self, number: u32) -> Result<JsValue, Error> {
        let answer = finish_from(&mut self.0, number).map_err(error::history_full)?;
        to_js(&self.0.screen(Some(answer)))
    }

    /// Crashes any active workers in the state with this number, then runs until the verdict is known. Returns the new screen.
    ///
    /// # Errors
    /// Throws when the history is full.
    pub fn pull_plug(&mut self, number: u32) -> Result<JsValue, Error> {
        let answer = pull_plug(&mut self.0, number).map_err(error::history_full)?;
        to_js(&self.0.screen(Some(answer)))
    }

    /// Repeats the last crash in another variant, or uses a default crash point if there is no match. Returns the screen at the
    /// point where the verdict is known.
    ///
    /// # Errors
    /// Throws when the variant is unknown or has no usable crash point.
    pub fn die_under(&mut self, variant: &str) -> Result<JsValue, Error> {
        let variant = Workflow::read_rules(variant).map_err(error::link)?;
        die_under(&mut self.0, &variant).map_err(error::link)?;
        self.screen()
    }

    /// Opens a link and jumps to its first crash. Returns the screen there.
    ///
    /// # Errors
    /// Throws when the link is invalid.
    pub fn open_at_crash(&mut self, link: &str) -> Result<JsValue, Error> {
        open_at_crash(&mut self.0, link).map_err(error::link)?;
        self.screen()
    }
}
