//! The clocks lab's matrix: which writes each policy loses, and how far a wall clock's measurements can be off.

use crate::clocks::ClocksLab;
use bindings::to_js;
use js_sys::Error;
use schedule::clocks::{POLICIES, Row, cells, durations};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
impl ClocksLab {
    /// Returns each policy's name and its row of the matrix.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn matrix() -> Result<JsValue, Error> {
        to_js(&POLICIES.map(|policy| Row(policy.name, cells(policy))))
    }

    /// Returns, for each clock event, the duration measurement with the largest error.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn durations() -> Result<JsValue, Error> {
        to_js(&durations())
    }
}
