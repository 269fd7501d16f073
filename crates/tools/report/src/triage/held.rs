//! The sentences on what happens to held messages: when the broker deletes them, and which messages they block.

use super::Report;
use super::note::timestamp;
use super::summary::{MAX_GROUPS, Quote, abbreviate};

impl Report<'_> {
    /// The first deletion of a held message, then each blocked FIFO message group with the command that unblocks it.
    pub(super) fn held_alerts(&self, quote: Quote<'_>) -> Vec<String> {
        let mut lines = Vec::from_iter(self.analysis.first_deletion().map(|first| {
            let key = if first.seconds_left > 0 { "held.deletes" } else { "held.deleted" };
            let left = self.age(first.seconds_left.saturating_abs());
            self.format(key, &[("number", &first.number), ("time", &timestamp(first.at)), ("left", &left)])
        }));
        let groups = self.analysis.blocked_groups();
        let numbers = |numbers: &[u32]| abbreviate(numbers.iter().map(|it| quote(&format!("#{it}"))));
        lines.extend(groups.iter().take(MAX_GROUPS).map(|it| {
            let advice = self.format(
                "held.blocked",
                &[
                    ("group", &quote(&it.group)),
                    ("held", &numbers(&it.held)),
                    ("messages", &self.count(it.blocked.len())),
                    ("blocked", &numbers(&it.blocked)),
                    ("number", &it.held.first().copied().unwrap_or_default()),
                ],
            );
            let possible: Vec<_> =
                it.held.iter().copied().filter(|number| self.may_be_copy(*number)).collect();
            if possible.is_empty() {
                return advice;
            }
            self.format("held.check_first", &[("advice", &advice), ("numbers", &numbers(&possible))])
        }));
        if groups.len() > MAX_GROUPS {
            lines.push(self.format("held.more_blocked", &[("groups", &(groups.len() - MAX_GROUPS))]));
        }
        lines
    }

    fn may_be_copy(&self, number: u32) -> bool {
        let rows = self.analysis.rows();
        rows.binary_search_by_key(&number, |row| row.place().number).is_ok_and(|at| rows[at].may_be_copy())
    }
}
