//! Views of a whole analysis: groups, counts, differences and tool calls.

pub(crate) mod copies;
pub(crate) mod set_differences;
pub(crate) mod differences;
pub(crate) mod error_text;
pub(crate) mod grouping;
pub(crate) mod held;
mod kinds;
mod mask;
pub(crate) mod overview;
mod tokens;
pub(crate) mod tool_call;
