//! An author's own lifecycle exercise: an exercise file with a name, its text and optionally a scenario link.
//! `docs/reference/exercises.md` describes the format.
//!
//! ```
//! use exercises::custom::CustomExercise;
//! let exercise = CustomExercise::load(br#"{
//!     "format": 1, "name": "poison", "version": 1, "kind": "play", "allowed": ["receive_cycle"],
//!     "goal": [{ "ends": "QUARANTINED" }], "hints": 0, "distractors": [], "solution": { "steps": "c" },
//!     "text": { "en": { "title": "Poison", "story": "Use up the attempts.", "goals": ["Reach the DLQ"],
//!         "hints": [], "wrong": {}, "done": "The DLQ stopped the retries." } }
//! }"#)?;
//! assert!(exercise.id().starts_with("custom-poison-"));
//! # Ok::<(), exercises::custom::ExerciseError>(())
//! ```

mod deserializer;
mod error;
mod fields;
mod json;
mod solution;
mod start;
mod text;

pub use error::ExerciseError;
pub use json::MAX_BYTES;

use crate::code::Graded;
use crate::grade::Grade;
use crate::graded_steps;
use crate::level::{Level, Submission};
use crate::rubric::NoteForm;
use json::{Checked, Json};
use lifecycle::Lifecycle;
use machine::Linked as _;
use serde::Deserialize as _;
use sha2::{Digest as _, Sha256};
use std::fmt::Write as _;

/// The four fields that this format adds, then those of an exercise file.
const FIELDS: [&str; 16] = [
    "format",
    "name",
    "scenario",
    "text",
    "version",
    "kind",
    "start",
    "allowed",
    "predict",
    "trace",
    "goal",
    "untold",
    "par",
    "hints",
    "distractors",
    "solution",
];
const ADDED_FIELDS: usize = 4;

const DIGEST_BYTES: usize = 6;

/// A validated custom exercise: its solution passes, and its text covers every goal, hint and distractor.
#[derive(Clone, Debug)]
pub struct CustomExercise {
    id: String,
    level: Level,
    lab: Lifecycle,
    home: String,
    json: String,
}

impl CustomExercise {
    /// Reads and checks an exercise.
    ///
    /// # Errors
    /// The first problem, with the path of its field.
    pub fn load(source: &[u8]) -> Result<Self, ExerciseError> {
        let json = json::canonical(source)?;
        let root = Json::root(&json);
        // Check the format first, so that a later format's fields are not reported as unknown.
        if !root.get("format").is_ok_and(|format| format.text == "1") {
            return Err(root.field_error("format", "format", ""));
        }
        let mut level = read_level(&root)?;
        let name_field = root.get("name")?;
        let name = name_field.string()?;
        fields::check_name(&name_field, &name)?;
        fields::check(&root, &level)?;
        let (lab, home) = start::resolve(&root, &mut level)?;
        let id = id(&name, &level, &lab, root.get("goal")?.text);
        let mut exercise = CustomExercise { id, level, lab, home, json: json.clone() };
        let length = exercise.check_solution(&root)?;
        match root.get("par") {
            Err(_) => exercise.level.par = length,
            Ok(_) if (1..=length).contains(&exercise.level.par) => {}
            Ok(par) => return Err(par.error("par", &format!("{length}"))),
        }
        exercise.check_distractors(&root)?;
        let text = root.get("text")?;
        exercise.level.hints = text::hint_count(&text);
        text::check(&text, &exercise.level)?;
        Ok(exercise)
    }

    /// The exercise's name in completion codes: `custom-NAME-DIGEST`. The digest covers what affects grading, but not the text.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// The link to the exercise's starting state.
    pub fn home(&self) -> &str {
        &self.home
    }

    /// The author's `par`, or else the length of the solution.
    pub fn par(&self) -> u32 {
        self.level.par
    }

    /// The exercise as canonical JSON.
    pub fn json(&self) -> &str {
        &self.json
    }

    /// As [`Level::steps_of`].
    pub fn steps_of(&self, link: &str) -> Option<String> {
        self.level.steps_of(link)
    }

    /// As [`Level::grade`], with the author's message and rules.
    pub fn grade(&self, submission: &Submission, note: Option<&NoteForm>) -> Grade {
        self.level.grade_replay(self.level.replay_in(self.lab.clone(), submission, note))
    }

    /// As [`Level::grade_with_reason`], with the author's message and rules.
    pub fn grade_with_reason(&self, submission: &Submission, reason: &str) -> Grade {
        let replay = self.level.replay_in(self.lab.clone(), submission, None);
        self.level.grade_replay(replay.map(|replay| replay.with_reason(reason)))
    }
}

/// Accepts no earlier version: the rules in `previous.rs` are those of the course's own exercises.
impl Graded for CustomExercise {
    fn version(&self) -> u32 {
        self.level.version
    }

    fn solved(&self, submission: &Submission) -> Option<u32> {
        let grade = self.grade(submission, None);
        grade.passed.then_some(grade.used)
    }
}

impl Level {
    /// Reads an exercise file, without replaying it.
    ///
    /// # Errors
    /// It is not JSON, or a field is unknown, missing or of the wrong type.
    pub fn from_json(source: &[u8]) -> Result<Self, ExerciseError> {
        Level::deserialize(&Json::root(&json::canonical(source)?))
    }
}

/// Reads the fields of an exercise file. `hints` and `par` are optional here.
fn read_level(root: &Json) -> Checked<Level> {
    // The defaults come first, because canonical JSON keeps the last of two duplicate keys.
    let mut file = String::from(r#"{"hints":0,"par":0"#);
    for field in root.known_fields(&FIELDS)? {
        if !FIELDS[..ADDED_FIELDS].contains(&field.name()) {
            let _ = write!(file, ",{}:{}", field.key, field.text);
        }
    }
    file.push('}');
    Level::deserialize(&Json::root(&canonical::object(file.as_bytes(), "").unwrap_or_default().0))
}

/// Builds `custom-NAME-DIGEST`. Stored codes contain the digest, so what is hashed here must never change.
fn id(name: &str, level: &Level, lab: &Lifecycle, goals: &str) -> String {
    let controls = level.allowed.iter().fold(0_u32, |set, control| set | 1 << *control as u32);
    let mut rules = format!("{} {} {controls} {goals} ", level.kind as u32, u32::from(level.predict));
    Lifecycle::push_rules(&lab.rules, &mut rules);
    let read = |text| graded_steps::read(text).unwrap_or_default();
    for actions in [lab.start(&Lifecycle::course()), read(&level.start.steps), read(&level.trace)] {
        rules.push(' ');
        for action in &actions {
            Lifecycle::push_step(action, &mut rules);
            rules.push('~');
        }
    }
    let mut id = format!("custom-{name}-");
    for byte in &Sha256::digest(rules.as_bytes())[..DIGEST_BYTES] {
        id.extend([byte >> 4, byte & 15].iter().filter_map(|digit| char::from_digit((*digit).into(), 16)));
    }
    id
}
