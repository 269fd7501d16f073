//! The workflow lab's matrix: each variant's results and crash points.

use crate::workflow::{PayoutTimeoutLab, WorkflowLab};
use bindings::to_js;
use js_sys::Error;
use schedule::workflow::{MatrixRow, cells, points, timeout, variants};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
impl WorkflowLab {
    /// Returns each variant's name, its row of the matrix, and its crash points.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn matrix() -> Result<JsValue, Error> {
        to_js(&variants().iter().map(|it| MatrixRow(it.name, cells(it), points(it))).collect::<Vec<_>>())
    }
}

#[wasm_bindgen]
impl PayoutTimeoutLab {
    /// Returns the worst outcome of each recovery action in each design.
    ///
    /// # Errors
    /// As [`PayoutTimeoutLab::screen`].
    pub fn matrix() -> Result<JsValue, Error> {
        to_js(&timeout::compare())
    }
}
