//! The rules of each pattern.

mod exactly_once;
mod outbox;
pub(crate) mod rebalance;
pub(crate) mod upsert;

use crate::design::Pattern;

/// In the order of the course.
pub(crate) static PATTERNS: [Pattern; 4] =
    [outbox::PATTERN, upsert::PATTERN, exactly_once::PATTERN, rebalance::PATTERN];
