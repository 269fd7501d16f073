//! A set of exercises for any lab: lookup by name, grading, and creating and verifying completion codes.

use crate::convert::{from_js, to_js};
use crate::error;
use exercises::{Code, Graded, Submission, roster};
use js_sys::Error;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;

/// An exercise with the name that identifies it in completion codes.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Named<Level> {
    name: String,
    level: Level,
}

/// A grade, with the completion code if the exercise is solved.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GradeView<Grade> {
    #[serde(flatten)]
    grade: Grade,
    code: Option<String>,
}

/// The exercises of a page, by name.
pub struct NamedLevels<Level>(Vec<Named<Level>>);

impl<Level: Graded + DeserializeOwned> NamedLevels<Level> {
    /// Deserializes a list of `{ name, level }`.
    ///
    /// # Errors
    /// `bad_argument` when an entry is not a valid exercise.
    pub fn read(files: JsValue) -> Result<Self, Error> {
        Ok(NamedLevels(from_js(files)?))
    }
}

impl<Level> Default for NamedLevels<Level> {
    fn default() -> Self {
        NamedLevels(Vec::new())
    }
}

impl<Level: Graded> NamedLevels<Level> {
    /// Adds an exercise that is already parsed.
    pub fn add(&mut self, name: String, level: Level) {
        self.0.push(Named { name, level });
    }

    /// Returns the exercise with this name.
    pub fn find(&self, name: &str) -> Option<&Level> {
        self.0.iter().find(|named| named.name == name).map(|named| &named.level)
    }

    /// Returns a submission's [`GradeView`], or null if the name is unknown. The closure `grade` returns `(passed, grade)`.
    ///
    /// # Errors
    /// `bad_argument` when the submission is malformed.
    pub fn grade<Grade: Serialize>(
        &self,
        name: &str,
        submission: JsValue,
        grade: impl Fn(&Level, &Submission) -> (bool, Grade),
    ) -> Result<JsValue, Error> {
        let submission: Submission = from_js(submission)?;
        let view = self.find(name).map(|level| {
            let (passed, grade) = grade(level, &submission);
            let code = Code { level: name.to_owned(), version: level.version(), submission };
            GradeView { code: passed.then(|| code.write()), grade }
        });
        to_js(&view)
    }

    /// Verifies the completion codes in a pasted list. Returns the rows of the teacher's results table.
    ///
    /// # Errors
    /// Throws when the list is too large.
    pub fn roster(&self, text: &str) -> Result<JsValue, Error> {
        to_js(&roster(text, &|name| self.find(name)).map_err(error::list_too_large)?)
    }
}

/// Declares the class `$lab` for exercises of type `$level`. A lab adds its own methods in a separate `impl` block.
#[macro_export]
macro_rules! named_levels {
    ($(#[$documentation:meta])+ $lab:ident, $level:ty) => {
        $(#[$documentation])+
        #[wasm_bindgen]
        pub struct $lab(NamedLevels<$level>);

        #[wasm_bindgen]
        impl $lab {
            /// Loads exercise files from a list of `{ name, level }`.
            ///
            /// # Errors
            /// Throws when an entry is not a valid exercise.
            #[wasm_bindgen(constructor)]
            pub fn new(files: JsValue) -> Result<$lab, Error> {
                NamedLevels::read(files).map($lab)
            }

            /// Builds a submission, `{ steps, said }`, from a lab link; null if the link is invalid or the name is unknown.
            ///
            /// # Errors
            /// Only if JavaScript cannot allocate the result.
            pub fn done(&self, name: &str, link: &str) -> Result<JsValue, Error> {
                to_js(&self.0.find(name).and_then(|level| level.done(link)))
            }

            /// Grades a submission. Returns null if there is no exercise with this name.
            ///
            /// # Errors
            /// Throws when the submission is malformed.
            pub fn grade(&self, name: &str, submission: JsValue) -> Result<JsValue, Error> {
                self.0.grade(name, submission, |level, submission| {
                    let grade = level.grade(submission);
                    (grade.passed, grade)
                })
            }

            /// Verifies the completion codes in a pasted list. Returns the rows of the teacher's results table.
            ///
            /// # Errors
            /// Throws when the list is too large.
            pub fn roster(&self, text: &str) -> Result<JsValue, Error> {
                self.0.roster(text)
            }
        }
    };
}
