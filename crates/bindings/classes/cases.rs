//! The JavaScript class that grades the triage cases and verifies their codes.

use bindings::{NamedLevels, from_js};
use exercises::cases::{Answer, AnswerKey};
use js_sys::Error;
use wasm_bindgen::prelude::*;

/// The answer keys of the cases. An answer is `redrive`, or the gate that holds the message; anything else is incorrect.
#[wasm_bindgen]
pub struct CaseKeys(NamedLevels<AnswerKey>);

fn read_answer(text: &str) -> Option<Answer> {
    if text == "redrive" { Some(Answer::Redrive) } else { from_js(text.into()).ok().map(Answer::Hold) }
}

#[wasm_bindgen]
impl CaseKeys {
    /// Reads a list of `{ name, level }`, where `level` is a case's key.
    ///
    /// # Errors
    /// Throws when a key is malformed.
    #[wasm_bindgen(constructor)]
    pub fn new(keys: JsValue) -> Result<CaseKeys, Error> {
        NamedLevels::read(keys).map(CaseKeys)
    }

    /// Whether an answer to a case is correct.
    #[wasm_bindgen(js_name = isCorrect)]
    pub fn is_correct(&self, name: &str, answer: &str) -> bool {
        self.0.find(name).zip(read_answer(answer)).is_some_and(|(key, answer)| key.is_correct(answer))
    }

    /// Returns the completion code, if the learner's first and latest answers are both correct.
    pub fn code(&self, name: &str, first: &str, latest: &str) -> Option<String> {
        self.0.find(name)?.completion_code(name, read_answer(first)?, read_answer(latest)?)
    }

    /// Verifies the completion codes in a pasted list. Returns the rows of the teacher's results table.
    ///
    /// # Errors
    /// Throws when the list is too large.
    pub fn roster(&self, text: &str) -> Result<JsValue, Error> {
        self.0.roster(text)
    }
}
