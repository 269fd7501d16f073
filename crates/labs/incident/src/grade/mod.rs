//! Judges a finished run, and explains the result. The way in is [`debrief`].

pub(crate) mod finding;
pub(crate) mod outcome;
pub(crate) mod advice;
pub(crate) mod conduct;
pub(crate) mod truth;
pub(crate) mod fate;
pub(crate) mod report_gap;
pub(crate) mod shortfall;
pub(crate) mod mistake;
pub(crate) mod second_chance;
pub(crate) mod causes;
pub(crate) mod debrief;
pub(crate) mod reference;
