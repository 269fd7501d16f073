//! The JavaScript class that model-checks one set of lifecycle rules.

use bindings::{error, lifecycle_arguments as arguments, to_js};
use js_sys::Error;
use lifecycle::{Adversary, ProgressView, ReportView};
use machine::{Bounds, Check, Ended};
use wasm_bindgen::prelude::*;

/// The number of steps per call to `run`. Between calls, the web worker handles its incoming messages.
const STEPS_PER_SLICE: u64 = 400_000;

/// A resumable model check of the lifecycle.
#[wasm_bindgen]
pub struct CheckLab {
    check: Check<Adversary>,
    ended: Ended,
}

#[wasm_bindgen]
impl CheckLab {
    /// Starts a check of rules, which are an object or in link encoding, such as `p3-1-12~r5`.
    ///
    /// # Errors
    /// Throws when the rules are invalid, or exceed the model checker's bounds.
    #[wasm_bindgen(constructor)]
    pub fn new(rules: &JsValue) -> Result<CheckLab, Error> {
        let adversary = Adversary::new(arguments::rules(rules)?).map_err(error::too_wide)?;
        Ok(CheckLab { check: Check::new(adversary, Bounds::default()), ended: Ended::Paused })
    }

    /// Runs one short slice of the search. Returns whether the check has ended.
    pub fn run(&mut self) -> bool {
        self.ended = self.check.run(STEPS_PER_SLICE);
        self.ended != Ended::Paused
    }

    /// Returns the search's progress.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn progress(&self) -> Result<JsValue, Error> {
        to_js(&ProgressView::of(&self.check))
    }

    /// Returns the results found so far.
    ///
    /// # Errors
    /// As [`CheckLab::progress`].
    pub fn report(&self) -> Result<JsValue, Error> {
        to_js(&ReportView::of(&self.check, self.ended))
    }
}
