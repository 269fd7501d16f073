//! The JavaScript class of the crash lab: a session and the matrix.

use bindings::{error, stepped_lab, to_js};
use delivery::{
    Delivery, Session, Views as _, accident, agent_strategies, cells, crash_before, finish,
    matrix_strategies, overlap, overlap_runs, play, strategies, strategy_text,
};
use js_sys::Error;
use machine::Linked as _;
use wasm_bindgen::prelude::*;

stepped_lab! {
    /// A session of the crash lab.
    DeliveryLab, Delivery, Session, Delivery { strategy: strategies().swap_remove(0) }
}

#[wasm_bindgen]
impl DeliveryLab {
    /// Returns the strategies of the agent matrix or the consumer matrix, in link encoding.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn strategies(are_agents: bool) -> Result<JsValue, Error> {
        let strategies = if are_agents { agent_strategies() } else { matrix_strategies() };
        to_js(&strategies.iter().map(strategy_text).collect::<Vec<_>>())
    }

    /// Returns the matrix row of a link-encoded strategy.
    ///
    /// # Errors
    /// Throws when the strategy is invalid.
    pub fn cells(strategy: &str) -> Result<JsValue, Error> {
        to_js(&cells(&Delivery::read_rules(strategy).map_err(error::link)?))
    }

    /// Returns the worst interleaving of two workers under a strategy; null if no run in which they overlap reaches a verdict.
    ///
    /// # Errors
    /// As [`DeliveryLab::cells`].
    pub fn worst_overlap(strategy: &str) -> Result<JsValue, Error> {
        to_js(&overlap_runs(&Delivery::read_rules(strategy).map_err(error::link)?).into_iter().next())
    }

    /// Returns the view of two workers in the state that a link encodes.
    ///
    /// # Errors
    /// Throws when the link is not a valid two-worker link.
    pub fn overlap(link: &str) -> Result<JsValue, Error> {
        to_js(&overlap(link).map_err(error::link)?)
    }

    /// Returns the runs of an at-least-once and an at-most-once consumer that both crash before timeline column `before`, counted
    /// from 0. With `is_fixed`, the fixed consumer replaces the second one.
    ///
    /// # Errors
    /// As [`DeliveryLab::strategies`].
    pub fn accident(before: u32, is_fixed: bool) -> Result<JsValue, Error> {
        to_js(&accident(before, is_fixed))
    }

    /// Opens a link and runs to the end. Returns the final screen.
    ///
    /// # Errors
    /// Throws when the link is invalid.
    pub fn play(&mut self, link: &str) -> Result<JsValue, Error> {
        play(&mut self.0, link).map_err(error::link)?;
        to_js(&self.0.screen(None))
    }

    /// Returns the verdicts that the learner can predict, marking the one that the run reaches without further faults.
    ///
    /// # Errors
    /// As [`DeliveryLab::strategies`].
    pub fn prospects(&self) -> Result<JsValue, Error> {
        to_js(&self.0.prospects())
    }

    /// Runs to the end. Returns the final screen, or null if nothing was left to do.
    ///
    /// # Errors
    /// Throws when the history is full.
    pub fn finish(&mut self) -> Result<JsValue, Error> {
        let answer = finish(&mut self.0).map_err(error::history_full)?;
        to_js(&answer.map(|answer| self.0.screen(Some(answer))))
    }

    /// Runs until `step` is next, then crashes the process. Returns the new screen.
    ///
    /// # Errors
    /// Throws when the history is full.
    pub fn crash_before(&mut self, step: u32) -> Result<JsValue, Error> {
        let answer = crash_before(&mut self.0, step).map_err(error::history_full)?;
        to_js(&self.0.screen(Some(answer)))
    }
}
