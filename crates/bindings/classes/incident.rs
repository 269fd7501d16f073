//! The JavaScript class of the incident drill.

use bindings::{DrillView, error, from_js, from_tagged_js, to_js};
use incident::{Query, QuizHistory, Refusal, Run};
use js_sys::Error;
use wasm_bindgen::prelude::*;

/// One attempt at a variant of a drill.
#[wasm_bindgen]
pub struct DrillLab {
    run: Run,
    /// From `readAnswers` until the first action of the console.
    answers: Option<QuizHistory>,
}

impl DrillLab {
    fn view(&self, query: &Query, refusal: Option<Refusal>) -> Result<JsValue, Error> {
        let quiz = self.answers.as_ref().map(|answers| answers.quiz(&self.run));
        to_js(&DrillView::new(&self.run, query, quiz, refusal))
    }
}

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
        Ok(DrillLab { run, answers: None })
    }

    /// The current view.
    ///
    /// # Errors
    /// Throws when the query is malformed.
    pub fn screen(&self, query: JsValue) -> Result<JsValue, Error> {
        self.view(&from_js(query)?, None)
    }

    /// Applies an action and returns the new view.
    ///
    /// # Errors
    /// Throws when the action or the query is malformed. The run is then unchanged.
    pub fn act(&mut self, action: JsValue, query: JsValue) -> Result<JsValue, Error> {
        let query: Query = from_js(query)?;
        let refusal = self.run.act(from_tagged_js(action)?).err();
        self.answers = None;
        self.view(&query, refusal)
    }

    /// Reads the run as answers to questions, and returns the view. It has a quiz if answers can lead to this run.
    ///
    /// # Errors
    /// Throws when the query is malformed.
    #[wasm_bindgen(js_name = readAnswers)]
    pub fn read_answers(&mut self, is_shuffled: bool, query: JsValue) -> Result<JsValue, Error> {
        self.answers = QuizHistory::of(&self.run, is_shuffled);
        self.screen(query)
    }

    /// Answers the next question of the view's quiz, and returns the new view.
    ///
    /// # Errors
    /// Throws when the answer or the query is malformed. The run is then unchanged.
    pub fn answer(&mut self, answer: JsValue, query: JsValue) -> Result<JsValue, Error> {
        let query: Query = from_js(query)?;
        let refusal = match &mut self.answers {
            Some(answers) => answers.answer(&mut self.run, from_tagged_js(answer)?).err(),
            None => Some(Refusal::OutOfRange),
        };
        self.view(&query, refusal)
    }

    /// Returns the seed of a variant with different complications, searching from `seed`.
    ///
    /// # Errors
    /// Throws when `seed` is not a whole number.
    #[wasm_bindgen(js_name = contrastingVariant)]
    pub fn contrasting_variant(&self, seed: JsValue) -> Result<JsValue, Error> {
        to_js(&self.run.variant().contrasting(from_js(seed)?).seed)
    }

    /// Returns the DLQ as it was before the first redrive, with its evidence, as files for dead-letter triage.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    #[wasm_bindgen(js_name = exportForTriage)]
    pub fn export_for_triage(&self) -> Result<JsValue, Error> {
        to_js(&self.run.export_for_review())
    }

    /// Verifies the completion codes in a pasted list by replaying them. Returns the rows of the teacher's results table.
    ///
    /// # Errors
    /// Throws when the list is too large.
    pub fn roster(text: &str) -> Result<JsValue, Error> {
        to_js(&exercises::drills::verify(text).map_err(error::list_too_large)?)
    }
}
