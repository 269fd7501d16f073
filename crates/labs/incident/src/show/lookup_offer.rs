//! The lookups that a dialog offers before its decision.

use crate::play::action::count;
use crate::play::evidence::ProviderAnswer;
use crate::play::group::{GroupKey, Split};
use crate::show::console::{Console, Group};
use serde::Serialize;

/// Rows of the table, and what it costs to look them up.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct LookupOffer {
    /// The rows.
    groups: Vec<GroupKey>,
    /// The operations that a lookup would ask about, and its minutes; none if it is done, or the service is down.
    lookup: Option<(u32, u32)>,
}

impl Console<'_> {
    /// The rows that "Send the rest" draws from. Evidence may have split them since the canary.
    pub(crate) fn rest_source(self, table: &[Group], split: Split) -> Option<LookupOffer> {
        let world = self.0;
        let keys = &world.job.as_ref().filter(|_| world.rest().is_some())?.groups;
        let messages = world.quarantined(keys);
        let has_message = |row: &GroupKey| {
            messages.iter().any(|message| world.key(*message).is_some_and(|key| key.within(split) == *row))
        };
        Some(self.lookup_offer(table.iter().map(|group| group.key).filter(has_message).collect()))
    }

    /// The rows without an answer from the provider that would be on hold after a hold of `selected`.
    pub(crate) fn unanswered(self, table: &[Group], selected: &[GroupKey]) -> LookupOffer {
        let mut groups = Vec::new();
        for group in table {
            let would_be_held = group.on_hold > 0 || selected.iter().any(|key| key.covers(group.key));
            if would_be_held && matches!(group.provider, None | Some(ProviderAnswer::NoRow)) {
                groups.push(group.key);
            }
        }
        self.lookup_offer(groups)
    }

    fn lookup_offer(self, groups: Vec<GroupKey>) -> LookupOffer {
        let world = self.0;
        let operations = world.one_per_operation(&world.quarantined(&groups));
        let can_look_up = !world.sources.lookup_failed && !world.are_looked_up(&operations);
        let cost = (count(operations.len()), world.scenario.lookup_minutes(count(operations.len())));
        LookupOffer { groups, lookup: can_look_up.then_some(cost) }
    }
}
