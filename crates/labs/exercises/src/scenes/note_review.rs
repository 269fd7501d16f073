//! Compares what a hold note asks for with the evidence that is really missing.

use crate::exercise::Exercise as _;
use crate::level::{Level, Submission};
use lifecycle::HoldReason;
use serde::Serialize;

/// How a note differs from the right one. Both lists are in the gates' order, and both are empty for the right note.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct NoteReview {
    /// The gates that fail, and that the note does not ask about.
    pub lacking: Vec<HoldReason>,
    /// The gates that the note asks about, although they pass.
    pub needless: Vec<HoldReason>,
}

/// Reviews the evidence that a submission names. Returns `None` if its steps do not end on a decision.
pub fn review_note(exercise: &Level, submission: &Submission) -> Option<NoteReview> {
    let needed = exercise.replay(submission).ok()?.decision()?.evidence_needed;
    let mut review = NoteReview { lacking: Vec::new(), needless: Vec::new() };
    for reason in HoldReason::ALL {
        let is_asked = submission.said.split('~').any(|code| code == reason.code());
        let is_needed = needed.contains(&reason);
        if is_needed && !is_asked {
            review.lacking.push(reason);
        }
        if is_asked && !is_needed {
            review.needless.push(reason);
        }
    }
    Some(review)
}
