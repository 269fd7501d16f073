//! The JavaScript classes of the code checks. Both have the same methods, so one loop drives either.

use bindings::{error, to_js};
use codecheck::SourceLanguage;
use codecheck::handler::{self, HandlerCheck};
use codecheck::lifecycle::Check;
use js_sys::Error;
use wasm_bindgen::prelude::*;

/// Detects the language and the task of a file, or of pasted text if there is no name.
///
/// # Errors
/// If JavaScript cannot allocate the value.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen cannot pass an optional reference")]
pub fn recognize_code(file_name: Option<String>, source: &str) -> Result<JsValue, Error> {
    to_js(&codecheck::recognize(file_name.as_deref(), source))
}

/// The language of code that does not parse, if it is one that the checker cannot run.
#[wasm_bindgen]
pub fn other_code_language(source: &str) -> Option<String> {
    codecheck::other_language(source).map(str::to_owned)
}

/// The source without what a chat or a web page added to it. Every line keeps its number.
#[wasm_bindgen]
pub fn unwrapped_code(source: &str, is_python: bool) -> String {
    codecheck::unwrapped_source(
        source,
        if is_python { SourceLanguage::Python } else { SourceLanguage::JavaScript },
    )
}

/// Whether the source has one of Markdown's fences.
#[wasm_bindgen]
pub fn has_code_fence(source: &str) -> bool {
    codecheck::has_code_fence(source)
}

/// A check of the learner's state machine.
#[wasm_bindgen]
#[derive(Default)]
pub struct LifecycleCodeCheck(Check);

#[wasm_bindgen]
impl LifecycleCodeCheck {
    /// Starts a check.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns the next request lines, or undefined when the check has finished.
    pub fn next_batch(&mut self) -> Option<String> {
        self.0.next_batch()
    }

    /// Accepts the reply lines from the learner's program.
    pub fn receive(&mut self, replies: &[u8]) {
        self.0.receive(replies);
    }

    /// Returns the search's progress.
    ///
    /// # Errors
    /// If JavaScript cannot allocate the value.
    pub fn progress(&self) -> Result<JsValue, Error> {
        to_js(&self.0.progress())
    }

    /// The verdict and its counterexamples.
    ///
    /// # Errors
    /// If JavaScript cannot allocate the value.
    pub fn report(&self) -> Result<JsValue, Error> {
        to_js(&self.0.report())
    }

    /// The codes of the broken invariants, in the order in which they are shown.
    pub fn broken_invariants(&self) -> Vec<String> {
        self.0.report().broken_invariants().iter().map(|(it, _)| it.code().to_owned()).collect()
    }

    /// The next request line about a Python file's `unittest` cases, or undefined when there is none.
    #[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen cannot pass a slice of strings")]
    pub fn unit_test_request(&self, replies: Vec<String>) -> Option<String> {
        self.0.report().unit_test_request(&replies).map(str::to_owned)
    }

    /// The report, with the results in those requests' replies.
    ///
    /// # Errors
    /// If JavaScript cannot allocate the value.
    #[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen cannot pass a slice of strings")]
    pub fn report_with_unit_tests(&self, replies: Vec<String>) -> Result<JsValue, Error> {
        let mut report = self.0.report();
        report.add_unit_tests(&replies);
        to_js(&report)
    }
}

/// A check of the learner's message handler.
#[wasm_bindgen]
pub struct HandlerCodeCheck(HandlerCheck);

#[wasm_bindgen]
impl HandlerCodeCheck {
    /// Starts a check for an exercise.
    ///
    /// # Errors
    /// `bad_argument` for an unknown exercise.
    #[wasm_bindgen(constructor)]
    pub fn new(exercise: &str) -> Result<Self, Error> {
        let exercise = handler::exercise(exercise).ok_or_else(|| error::bad_argument("unknown exercise"))?;
        Ok(Self(HandlerCheck::new(exercise.world)))
    }

    /// Returns the next request lines, or undefined when the check has finished. An empty batch needs no reply.
    pub fn next_batch(&mut self) -> Option<String> {
        self.0.report().is_none().then(|| self.0.requests())
    }

    /// Accepts the reply lines from the learner's program.
    pub fn receive(&mut self, replies: &[u8]) {
        self.0.reply(replies);
    }

    /// Returns the search's progress.
    ///
    /// # Errors
    /// If JavaScript cannot allocate the value.
    pub fn progress(&self) -> Result<JsValue, Error> {
        to_js(&self.0.progress())
    }

    /// The verdict and its counterexamples.
    ///
    /// # Errors
    /// If JavaScript cannot allocate the value.
    pub fn report(&self) -> Result<JsValue, Error> {
        to_js(&self.0.report())
    }

    /// Call when the sandbox has stopped the code. Returns whether the check has a report nonetheless.
    pub fn finish_without_replies(&mut self) -> bool {
        self.0.finish_without_replies()
    }
}
