//! What the lesson's two scenes ask of the exercises whose marks they earn. Neither grades anything.

mod late_redrive;
mod note_review;

pub use late_redrive::{ExpiryCheck, LateOutcome, LateRedrive, late_redrive};
pub use note_review::{NoteReview, review_note};
