//! The API of version 1, as an adapter over [`crate::v2`]. Its TypeScript unions are closed, so nothing is added to its enums.

pub(crate) mod variant;
pub(crate) mod ids;
pub(crate) mod run;
pub(crate) mod screen;
pub(crate) mod explanation;
pub(crate) mod debrief;
pub(crate) mod strategy;
