//! Selects and decodes the files, and validates the user's answers.

pub(crate) mod source;
pub(crate) mod relevance;
pub(crate) mod declaration;
pub(crate) mod layout;
pub(crate) mod references;
pub(crate) mod units;
pub(crate) mod answers;
pub(crate) mod scoped_answers;
