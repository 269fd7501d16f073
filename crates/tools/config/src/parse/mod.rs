//! Turns text into values, and evaluates the constants in them. No file here knows a queue system.

pub(crate) mod json;
pub(crate) mod yaml;
pub(crate) mod properties;
pub(crate) mod hcl;
pub(crate) mod expression;
pub(crate) mod program;
