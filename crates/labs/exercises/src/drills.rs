//! The incident drills as exercises: a code names a variant and the actions that pass it.
//!
//! The form is `dlq1.DRILL.VERSION.STEPS.VARIANT.CHECKSUM`, with the drill's version, 1 or 2. `STEPS` are those of the run's
//! link, without overwritten statements, and shortened as `crates/labs/incident/src/play/code_steps.rs` describes.

use crate::code::{Code, Graded};
use crate::input_limit::TooLarge;
use crate::level::Submission;
use crate::roster::{Row, roster};
use incident::{DrillId, Run, Variant};

struct DrillExercise(DrillId);

impl Graded for DrillExercise {
    fn version(&self) -> u32 {
        self.0.version()
    }

    /// Returns the incident's duration in minutes, from the alert to the close, if the run passes.
    fn solved(&self, Submission { steps, said }: &Submission) -> Option<u32> {
        let run = Run::from_steps(Variant::new(self.0, machine::number(said).ok()?), steps).ok()?;
        run.is_passed().then(|| run.console().elapsed())
    }
}

/// The run's code, `dlq1.DRILL.VERSION.STEPS.VARIANT.CHECKSUM`; `None` for a practice run or one that has not passed.
pub fn code(run: &Run) -> Option<String> {
    if run.is_practice() || !run.is_passed() {
        return None;
    }
    let Variant { drill, seed } = run.variant();
    let submission = Submission { steps: run.steps()?, said: seed.to_string() };
    Some(Code { level: drill.name().to_owned(), version: drill.version(), submission }.write())
}

/// Replays the drill codes of a teacher's list, as [`roster`] does. `used` is the incident's duration in minutes.
///
/// # Errors
/// As [`roster`].
pub fn verify(text: &str) -> Result<Vec<Row>, TooLarge> {
    let drills: Vec<_> = DrillId::all().map(DrillExercise).collect();
    roster(text, &|name| drills.iter().find(|drill| drill.0.name() == name))
}
