//! The JavaScript class of the bulk redrive in the 3D view.

use bindings::to_js;
use flow::CrossingView;
use js_sys::Error;
use wasm_bindgen::prelude::*;

/// A simulated redrive of ten thousand messages.
#[wasm_bindgen]
pub struct Crossing;

#[wasm_bindgen]
impl Crossing {
    /// Returns how many messages are held, fail again and succeed; null if the redrive scenario is missing.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn dead_letters() -> Result<JsValue, Error> {
        to_js(&CrossingView::shipped())
    }
}
