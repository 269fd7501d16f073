//! Goals of a level on queues and logs: about the figures of every run, or about an answer.

use flow::Figures;
use serde::{Deserialize, Serialize};

/// Something that must be true of a submission.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// In each run the figure is at most this; one that did not come to be within the run is not.
    AtMost(Figure, u64),
    /// In each run it is at least this, or did not come to be.
    AtLeast(Figure, u64),
    /// Of this job, this was said: `n` nothing, `o` others will read it, `p` it will be read back, `b` both.
    ///
    /// In a run exercise, whether a condition holds (`y` or `n`): `auto-paused`, that every run's redrive paused itself;
    /// or a parameter's code, that it has the solution's value.
    Says(String, char),
}

/// A figure of a run. Times are milliseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Figure {
    /// Messages that are handled.
    Done,
    /// Messages that are gone without it.
    Lost,
    /// Effects that came a second time.
    Doubled,
    /// Messages that were read again.
    ReadAgain,
    /// Messages done later than promised.
    Late,
    /// The greatest age of an unread message.
    GreatestLag,
    /// When nothing was unread any more.
    Drained,
    /// Messages that were put aside.
    Died,
    /// Letters that were sent again.
    Redriven,
    /// Letters that died again.
    DiedAgain,
    /// How long sending them took.
    RedriveTook,
    /// Calls that were refused, since there were too many.
    Overloaded,
    /// Messages handled after a later one of their key.
    Overtaken,
    /// Workers that never worked.
    IdleWorkers,
    /// Dead letters that nobody has looked at.
    Unseen,
    /// The longest that one lay until somebody looked.
    UnseenMax,
}

impl Figure {
    /// What it is in a run; none where it did not come to be.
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
