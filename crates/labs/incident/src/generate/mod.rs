//! Generates what happened before the alert, from a drill and a seed.

pub(crate) mod variant;
pub(crate) mod scenario;
pub(crate) mod dice;
pub(crate) mod design;
pub(crate) mod compose;
pub(crate) mod vocabulary;
