//! The JavaScript class of the lifecycle exercises, which are graded by replay.

use bindings::{NamedLevels, error, from_js, to_js};
use exercises::custom::{CustomExercise, ExerciseError};
use exercises::scenes::{late_redrive, review_note};
use exercises::{Graded, Level, Submission};
use js_sys::{Array, Error, JSON};
use wasm_bindgen::prelude::*;

/// A built-in or custom exercise. Sharing one type gives the module a single copy of the code that verifies a roster.
enum Exercise {
    BuiltIn(Box<Level>),
    Custom(Box<CustomExercise>),
}

impl Exercise {
    fn graded(&self) -> &dyn Graded {
        match self {
            Exercise::BuiltIn(level) => level.as_ref(),
            Exercise::Custom(exercise) => exercise.as_ref(),
        }
    }
}

impl Graded for Exercise {
    fn version(&self) -> u32 {
        self.graded().version()
    }

    fn solved(&self, submission: &Submission) -> Option<u32> {
        self.graded().solved(submission)
    }

    fn accepted_version(&self, version: u32) -> Option<Box<dyn Graded>> {
        self.graded().accepted_version(version)
    }
}

fn refusal(refused: &ExerciseError) -> Error {
    error::exercise(refused.code(), refused.field(), refused.detail())
}

/// The lifecycle exercises of a page.
#[wasm_bindgen]
#[derive(Default)]
pub struct LevelsLab(NamedLevels<Exercise>);

impl LevelsLab {
    fn built_in(&self, name: &str) -> Option<&Level> {
        match self.0.find(name)? {
            Exercise::BuiltIn(level) => Some(level),
            Exercise::Custom(_) => None,
        }
    }
}

#[wasm_bindgen]
impl LevelsLab {
    /// Creates an empty set of exercises.
    #[wasm_bindgen(constructor)]
    pub fn new() -> LevelsLab {
        LevelsLab::default()
    }

    /// Adds one of the course's exercise files. It is parsed like a custom exercise, so that the module needs only one parser.
    ///
    /// # Errors
    /// Throws when the JSON is not a valid exercise.
    pub fn add(&mut self, name: String, json: &str) -> Result<(), Error> {
        let level = Level::from_json(json.as_bytes()).map_err(|refused| refusal(&refused))?;
        self.0.add(name, Exercise::BuiltIn(Box::new(level)));
        Ok(())
    }

    /// Checks and adds an author's exercise. Returns `[ID, link to its start, target step count, exercise as an object]`.
    ///
    /// # Errors
    /// Throws with the `problem`, its `field` and a `detail`.
    #[wasm_bindgen(js_name = addCustom)]
    pub fn add_custom(&mut self, json: &[u8]) -> Result<Array, Error> {
        let exercise = CustomExercise::load(json).map_err(|refused| refusal(&refused))?;
        // All numbers in the JSON were validated as small integers, so `JSON.parse` loses no precision.
        let object = JSON::parse(exercise.json()).unwrap_or_default();
        let loaded =
            Array::of4(&exercise.id().into(), &exercise.home().into(), &exercise.par().into(), &object);
        self.0.add(exercise.id().to_owned(), Exercise::Custom(Box::new(exercise)));
        Ok(loaded)
    }

    /// Returns the link's actions since the exercise's start, in link encoding. Returns undefined if the link does not pass
    /// through that start, or the name is unknown.
    pub fn steps(&self, name: &str, link: &str) -> Option<String> {
        match self.0.find(name)? {
            Exercise::BuiltIn(level) => level.steps_of(link),
            Exercise::Custom(exercise) => exercise.steps_of(link),
        }
    }

    /// Grades a submission. Returns null if there is no exercise with this name.
    ///
    /// `reason` is the hold reason of a decision note.
    ///
    /// # Errors
    /// Throws when an argument is malformed.
    pub fn grade(&self, name: &str, submission: JsValue, reason: Option<String>) -> Result<JsValue, Error> {
        let reason = reason.unwrap_or_default();
        self.0.grade(name, submission, |exercise, submission| {
            let grade = match exercise {
                Exercise::BuiltIn(level) => level.grade_with_reason(submission, &reason),
                Exercise::Custom(exercise) => exercise.grade_with_reason(submission, &reason),
            };
            (grade.passed, grade)
        })
    }

    /// Plays a redrive of one of the course's exercises at `tick`, for a consumer with this `ExpiryCheck`. Returns a `LateRedrive`,
    /// or null if there is no such exercise or tick.
    ///
    /// # Errors
    /// Throws when an argument is malformed.
    #[wasm_bindgen(js_name = lateRedrive)]
    pub fn late_redrive(&self, name: &str, tick: JsValue, check: JsValue) -> Result<JsValue, Error> {
        let (tick, check) = (from_js(tick)?, from_js(check)?);
        to_js(&self.built_in(name).and_then(|level| late_redrive(level, tick, check)))
    }

    /// Returns the `NoteReview` of a submission to one of the course's exercises, or null if it does not end on a decision.
    ///
    /// # Errors
    /// Throws when the submission is malformed.
    #[wasm_bindgen(js_name = reviewNote)]
    pub fn review_note(&self, name: &str, submission: JsValue) -> Result<JsValue, Error> {
        let submission = from_js(submission)?;
        to_js(&self.built_in(name).and_then(|level| review_note(level, &submission)))
    }

    /// Extracts the completion codes and the pass codes of coding exercises from a text. Returns them one per line.
    #[wasm_bindgen(js_name = findCodes)]
    pub fn find_codes(text: &str) -> String {
        exercises::find_codes(text).join("\n")
    }

    /// Returns the text that a student hands in; undefined if the name is empty, or the name or the ID is too long.
    ///
    /// # Errors
    /// Throws when the seed is not a 32-bit integer.
    #[wasm_bindgen(js_name = handIn)]
    pub fn hand_in(name: &str, id: &str, codes: &str, seed: JsValue) -> Result<Option<String>, Error> {
        Ok(exercises::hand_in::write(name, id, codes, from_js(seed)?).map(|lines| lines.join("\n")))
    }

    /// Verifies the completion codes in a pasted list. Returns the rows of the teacher's results table.
    ///
    /// # Errors
    /// Throws when the list is too large.
    pub fn roster(&self, text: &str) -> Result<JsValue, Error> {
        self.0.roster(text)
    }
}
