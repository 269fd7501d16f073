//! The goals of a queue or log exercise: limits on the metrics of every run, or an expected answer.

use flow::Figures;
use serde::{Deserialize, Serialize};

/// A condition that a submission must meet.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// In every run, the metric has a value and it is at most this.
    AtMost(Figure, u64),
    /// In every run, the metric is at least this or has no value.
    AtLeast(Figure, u64),
    /// The answer for the named job: `o` other consumers need its messages, `p` they will be replayed, `b` both, `n` neither.
    ///
    /// In a [`Run`](super::Kind::Run) exercise, whether a condition holds (`y` or `n`): `auto-paused` (the redrive paused itself
    /// in every run), `only-poison` (no healthy message ended in the DLQ), `human-response` (the response time is at least
    /// 5 minutes), or a parameter's code (the parameter has the solution's value).
    Says(String, char),
}

/// A metric of a simulation run. Times are in milliseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Figure {
    /// Messages that were processed.
    Done,
    /// Messages that were lost without being processed.
    Lost,
    /// Duplicated side effects.
    Doubled,
    /// Messages that were read again from a log.
    ReadAgain,
    /// Messages that missed their processing deadline.
    Late,
    /// The maximum consumer lag: the greatest age of an unread message.
    GreatestLag,
    /// The time at which the backlog was first drained.
    Drained,
    /// Moves to the DLQ. A message counts each time it is moved.
    Died,
    /// Dead letters that were redriven.
    Redriven,
    /// Redriven messages that returned to the DLQ.
    DiedAgain,
    /// The duration of the first redrive.
    RedriveTook,
    /// Attempts that failed because the dependency was overloaded.
    Overloaded,
    /// Messages processed out of order: after a later message with the same partition key.
    Overtaken,
    /// Consumers that never received a message.
    IdleWorkers,
    /// Dead letters that no operator has inspected.
    Unseen,
    /// The longest time that a dead letter waited for an operator to inspect it.
    UnseenMax,
}

impl Figure {
    /// The metric's value in a run; `None` if it has none, such as the drain time of a backlog that never drained.
    pub(super) fn of(self, figures: &Figures) -> Option<u64> {
        let Figures { totals, census, .. } = figures;
        Some(match self {
            Figure::Done => census.done,
            Figure::Lost => census.lost,
            Figure::Doubled => totals.doubled,
            Figure::ReadAgain => totals.read_again,
            Figure::Late => totals.late,
            Figure::GreatestLag => totals.greatest_lag,
            Figure::Drained => return totals.drained,
            Figure::Died => totals.died,
            Figure::Redriven => totals.redriven,
            Figure::DiedAgain => totals.died_again,
            Figure::RedriveTook => return totals.redrive_took,
            Figure::Overloaded => totals.overloaded,
            Figure::Overtaken => totals.overtaken,
            Figure::IdleWorkers => totals.idle_workers,
            Figure::Unseen => totals.unseen,
            Figure::UnseenMax if totals.unseen > 0 && figures.unseen.longest() == 0 => return None,
            Figure::UnseenMax => figures.unseen.longest() / 1_000,
        })
    }
}
