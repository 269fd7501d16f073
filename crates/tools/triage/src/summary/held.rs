//! The consequences of leaving messages in the DLQ: the broker deletes them, and they block their FIFO message group.

use crate::{Analysis, Cause, Row};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The earliest time at which the broker deletes a held message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FirstDeletion {
    /// The message's number.
    pub number: u32,
    /// The time, in microseconds since the Unix epoch.
    pub at: i64,
    /// The seconds from the decision until then; negative if that time has passed.
    pub seconds_left: i64,
}

/// An SQS FIFO message group in which held messages precede messages to redrive.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct BlockedGroup {
    /// The message group ID.
    pub group: String,
    /// The numbers of the held messages that must leave the DLQ first.
    pub held: Vec<u32>,
    /// The numbers of the messages behind them that can be redriven or await approval.
    pub blocked: Vec<u32>,
}

impl Analysis<'_> {
    /// When the broker deletes the first held message; `None` if none is held, or no deletion time is known.
    pub fn first_deletion(&self) -> Option<FirstDeletion> {
        let known = self.results.deletions.iter().zip(self.rows()).filter(|(at, _)| **at != i64::MAX);
        let (at, number) = known
            .filter(|(_, row)| row.stopped().is_some())
            .map(|(at, row)| (*at, row.place.number))
            .min()?;
        Some(FirstDeletion { number, at, seconds_left: at.saturating_sub(self.now()).div_euclid(1_000_000) })
    }

    /// The FIFO message groups that a redrive cannot finish until held messages are archived. The export gives their order.
    pub fn blocked_groups(&self) -> Vec<BlockedGroup> {
        let mut groups: BTreeMap<&str, Vec<&Row>> = BTreeMap::new();
        for row in self.rows().iter().filter(|row| row.profile.is_fifo) {
            if let Some(group) = row.fingerprint.ordering_key.as_deref() {
                groups.entry(group).or_default().push(row);
            }
        }
        let passes = |row: &&Row| row.cause() <= Cause::AwaitingApproval;
        let blocked = groups.into_iter().filter_map(|(group, mut rows)| {
            // A message that was exported twice does not block its group.
            let mut seen = BTreeSet::new();
            rows.retain(|row| row.message_id().is_none_or(|id| seen.insert(id)));
            let span =
                rows.get(rows.iter().position(|row| !passes(row))?..=rows.iter().rposition(passes)?)?;
            let numbers = |wanted| {
                span.iter().filter(|row| passes(row) == wanted).map(|row| row.place.number).collect()
            };
            (!span.is_empty()).then(|| BlockedGroup {
                group: group.to_owned(),
                held: numbers(false),
                blocked: numbers(true),
            })
        });
        blocked.collect()
    }
}
