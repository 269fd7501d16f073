//! The JavaScript class of the gradebook.

use bindings::{from_js, to_js};
use exercises::gradebook::{Gradebook, MAX_STUDENTS};
use exercises::{MAX_BYTES, MAX_LINES, Verdict};
use js_sys::Error;
use wasm_bindgen::prelude::*;

/// The gradebook for the most recently read input; empty before the first read and after a failed one.
#[wasm_bindgen]
#[derive(Default)]
pub struct ClassGradebook(Option<Gradebook>);

#[wasm_bindgen]
impl ClassGradebook {
    /// Creates an empty gradebook.
    #[wasm_bindgen(constructor)]
    pub fn new() -> ClassGradebook {
        ClassGradebook::default()
    }

    /// Returns the maximum numbers of bytes, lines and students in an input.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn limits() -> Result<JsValue, Error> {
        to_js(&(MAX_BYTES, MAX_LINES, MAX_STUDENTS))
    }

    /// Reads an input. Returns `{ Ok: [reading, codes] }` (a summary and the completion codes to verify) or `{ Err: refusal }`.
    ///
    /// # Errors
    /// Throws when the options are malformed.
    pub fn read(&mut self, bytes: &[u8], options: JsValue) -> Result<JsValue, Error> {
        self.0 = None;
        let read = Gradebook::read(bytes, &from_js(options)?);
        let answer = to_js(&read.as_ref().map(|book| (book.reading(), book.codes())));
        self.0 = read.ok();
        answer
    }

    /// Records the result of verifying a completion code: its verdict and, if known, the solution's cost, such as its steps.
    ///
    /// # Errors
    /// Throws when the verdict or the count is malformed.
    pub fn record(&mut self, code: &str, verdict: JsValue, used: JsValue) -> Result<(), Error> {
        let verdict: Verdict = from_js(verdict)?;
        let used = from_js(used)?;
        if let Some(book) = &mut self.0 {
            book.record(code, verdict, used);
        }
        Ok(())
    }

    /// Returns the table of grades; null unless the last `read` succeeded.
    ///
    /// # Errors
    /// Throws when the catalog is malformed.
    pub fn grade(&self, catalog: JsValue) -> Result<JsValue, Error> {
        let catalog = from_js(catalog)?;
        to_js(&self.0.as_ref().map(|book| book.grade(&catalog)))
    }

    /// Returns a row for each completion code, including repeats, and for each submission that has none.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn details(&self) -> Result<JsValue, Error> {
        to_js(&self.0.as_ref().map_or_default(Gradebook::details))
    }
}
