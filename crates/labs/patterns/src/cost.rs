//! What a design costs when nothing fails: offset commits, and the growth of a deduplication table.

use crate::design::Design;
use crate::model::Operation;
use crate::models::{rebalance, upsert};
use crate::run::Run;
use serde::Serialize;

const MESSAGES_PER_SECOND: u32 = 100;
const SECONDS_PER_DAY: u32 = 86_400;
/// The default message retention of SQS.
const PRUNED_AFTER_DAYS: u32 = 4;
/// A UUID and a timestamp in `PostgreSQL`, with the primary key's entry.
const BYTES_PER_ROW: u32 = 90;
const DAYS: [u32; 3] = [1, 30, 365];

/// The cost that a pattern trades against safety.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Cost {
    /// Round trips to the broker.
    OffsetCommits {
        /// Commits in a run without faults.
        commits: u32,
        /// Records in that run.
        records: u8,
    },
    /// Storage.
    Growth(Growth),
}

/// The size of the deduplication table over time, for each way of keeping it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Growth {
    /// The assumed traffic.
    pub messages_per_second: u32,
    /// The assumed size of a row with its index entry.
    pub bytes_per_row: u32,
    /// The age of the table in each column.
    pub days: Vec<u32>,
    /// One for each choice.
    pub rows: Vec<GrowthRow>,
}

/// One way of keeping the table.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GrowthRow {
    /// The choice.
    #[cfg_attr(feature = "types", ts(type = "Choice"))]
    pub choice: &'static str,
    /// Whether the design makes it.
    pub is_selected: bool,
    /// For each column, the stored IDs and their size in megabytes.
    pub sizes: Vec<(u32, u32)>,
}

fn stored_ids(choice: &str, days: u32) -> u32 {
    let days = match choice {
        upsert::KEPT => days,
        upsert::PRUNED => days.min(PRUNED_AFTER_DAYS),
        _ => 0,
    };
    (MESSAGES_PER_SECOND * SECONDS_PER_DAY).saturating_mul(days)
}

impl Design {
    /// Offset commits in a run without faults.
    pub fn offset_commits(&self) -> u32 {
        let log = Run::of(self, &[]).finish().log;
        log.iter().map(|entry| u32::from(entry.operation == Some(Operation::CommitOffset))).sum()
    }

    /// Rows in the deduplication table after so many days, at the traffic that [`Growth`] states.
    pub fn stored_ids(&self, days: u32) -> u32 {
        self.choices().map(|(_, choice)| stored_ids(choice, days)).sum()
    }

    pub(crate) fn cost(&self) -> Option<Cost> {
        if self.pattern_name() == rebalance::PATTERN.name {
            return Some(Cost::OffsetCommits { commits: self.offset_commits(), records: rebalance::RECORDS });
        }
        let rows = [upsert::NO_TABLE, upsert::PRUNED, upsert::KEPT].map(|choice| GrowthRow {
            choice,
            is_selected: self.has(choice),
            sizes: DAYS
                .map(|days| stored_ids(choice, days))
                .map(|ids| (ids, ids / 1000 * BYTES_PER_ROW / 1000))
                .into(),
        });
        rows.iter().any(|row| row.is_selected).then(|| {
            Cost::Growth(Growth {
                messages_per_second: MESSAGES_PER_SECOND,
                bytes_per_row: BYTES_PER_ROW,
                days: DAYS.into(),
                rows: rows.into(),
            })
        })
    }
}
