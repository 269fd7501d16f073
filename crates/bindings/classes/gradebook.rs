//! The JavaScript class of the gradebook.

use bindings::{from_js, to_js};
use js_sys::Error;
use levels::Verdict;
use levels::gradebook::{Gradebook, MAX_BYTES, MAX_LINES, MAX_STUDENTS};
use wasm_bindgen::prelude::*;

/// The submissions of the input that was read last.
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

    /// Reads an input. Returns `{ Ok: [reading, codes] }` or `{ Err: refusal }`.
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

    /// Records a verifier's verdict on a code.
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

    /// Returns the table of grades; null before an input is read.
    ///
    /// # Errors
    /// Throws when the catalog is malformed.
    pub fn grade(&self, catalog: JsValue) -> Result<JsValue, Error> {
        let catalog = from_js(catalog)?;
        to_js(&self.0.as_ref().map(|book| book.grade(&catalog)))
    }

    /// Returns one row for each completion code.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn details(&self) -> Result<JsValue, Error> {
        to_js(&self.0.as_ref().map(Gradebook::details).unwrap_or_default())
    }
}
