//! What the lesson's two scenes ask of the exercises whose marks they earn. Neither grades anything.

pub(crate) mod late_redrive;
pub(crate) mod note_review;
