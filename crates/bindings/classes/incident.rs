//! The JavaScript class of the incident drill.

use bindings::{DrillView, error, from_js, from_tagged_js, to_js};
use incident::{Query, Run};
use js_sys::Error;
use wasm_bindgen::prelude::*;

/// One attempt at a variant of a drill.
#[wasm_bindgen]
pub struct DrillLab(Run);

#[wasm_bindgen]
impl DrillLab {
    /// Opens a variant by name, such as `payments-v2-7`, or replays a link.
    ///
    /// # Errors
    /// Throws when `link` is neither a variant's name nor a valid link.
    #[wasm_bindgen(constructor)]
    pub fn new(link: &str, is_practice: bool) -> Result<DrillLab, Error> {
        let mut run = Run::open(link).map_err(error::link)?;
        if is_practice {
            run.mark_as_practice();
        }
        Ok(DrillLab(run))
    }

    /// The current view.
    ///
    /// # Errors
    /// Throws when the query is malformed.
    pub fn screen(&self, query: JsValue) -> Result<JsValue, Error> {
        to_js(&DrillView::new(&self.0, &from_js(query)?, None))
    }

    /// Applies an action and returns the new view.
    ///
    /// # Errors
    /// Throws when the action or the query is malformed. The run is then unchanged.
    pub fn act(&mut self, action: JsValue, query: JsValue) -> Result<JsValue, Error> {
        let query: Query = from_js(query)?;
        let refusal = self.0.act(from_tagged_js(action)?).err();
        to_js(&DrillView::new(&self.0, &query, refusal))
    }

    /// Answers the next question of the screen's quiz, and returns the new view.
    ///
    /// # Errors
    /// Throws when the answer or the query is malformed. The run is then unchanged.
    pub fn answer(&mut self, answer: JsValue, query: JsValue) -> Result<JsValue, Error> {
        let query: Query = from_js(query)?;
        let refusal = self.0.answer(from_tagged_js(answer)?, query.is_shuffled).err();
        to_js(&DrillView::new(&self.0, &query, refusal))
    }

    /// Returns the seed of a variant with different complications, searching from `seed`.
    ///
    /// # Errors
    /// Throws when `seed` is not a whole number.
    #[wasm_bindgen(js_name = contrastingVariant)]
    pub fn contrasting_variant(&self, seed: JsValue) -> Result<JsValue, Error> {
        to_js(&self.0.variant().contrasting(from_js(seed)?).seed)
    }

    /// Returns the DLQ as it was before the first redrive, with its evidence, as files for dead-letter triage.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    #[wasm_bindgen(js_name = exportForTriage)]
    pub fn export_for_triage(&self) -> Result<JsValue, Error> {
        to_js(&self.0.export_for_review())
    }

    /// Verifies the completion codes in a pasted list by replaying them. Returns the rows of the teacher's results table.
    ///
    /// # Errors
    /// Throws when the list is too large.
    pub fn roster(text: &str) -> Result<JsValue, Error> {
        to_js(&exercises::drills::verify(text).map_err(error::list_too_large)?)
    }
}
