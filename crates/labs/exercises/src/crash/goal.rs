//! The goals of a crash exercise: conditions on one run, or on all runs of a consumer.

use delivery::Verdict;
use serde::{Deserialize, Serialize};

/// A condition that a submission must meet.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// The run ends with this verdict.
    Ends(Verdict),
    /// The run contains an action with this one-character code.
    Takes(char),
    /// The run contains no action with this one-character code.
    Never(char),
    /// Every run under the exercise's faults applies the side effect exactly once.
    Keeps,
    /// No run under the exercise's faults ends with one of these verdicts.
    Avoids(Vec<Verdict>),
    /// The consumer has the steps with these codes in this order, not necessarily adjacent.
    Steps(String),
    /// At least one run under the exercise's faults ends with this verdict.
    Breaks(Verdict),
    /// The chosen strategy is one of these.
    Chosen(Vec<String>),
    /// The chosen strategy and the learner's reason form one of these pairs.
    Because(Vec<(String, String)>),
}
