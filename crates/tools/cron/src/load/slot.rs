//! Numbers the jobs of several files, so that they can share one week.

use crate::parse::entry::Entry;
use crate::parse::table::Crontab;
use std::collections::BTreeSet;

/// A job, with its position among all inputs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Slot<'a> {
    /// The line number, counted across all files. Additional jobs on the same line are numbered after their file's last line.
    pub(crate) key: u32,
    pub(crate) file: usize,
    pub(crate) crontab: &'a Crontab,
    pub(crate) entry: &'a Entry,
    /// The position in [`zone_names`], from 1; 0 is the machine's zone.
    pub(crate) clock: usize,
}

impl<'a> Slot<'a> {
    /// Identifies the schedules that start the same job.
    pub(crate) fn group(self) -> Option<(usize, usize)> {
        Some((self.crontab.unit_file.unwrap_or(self.file), self.entry.policy.group?))
    }

    /// The job's own time zone, if it has one.
    pub(crate) fn zone(self) -> Option<&'a str> {
        self.crontab.zones.get(self.entry.clock.checked_sub(1)?).map(String::as_str)
    }
}

/// The time zones that the files name, sorted.
pub(crate) fn zone_names(crontabs: &[Crontab]) -> Vec<&str> {
    let names: BTreeSet<&str> = crontabs.iter().flat_map(|it| &it.zones).map(String::as_str).collect();
    names.into_iter().collect()
}

/// Every job, in input order.
pub(crate) fn slots(crontabs: &[Crontab]) -> Vec<Slot<'_>> {
    let zones = zone_names(crontabs);
    let (mut slots, mut last_key) = (Vec::new(), 0);
    for (file, crontab) in crontabs.iter().enumerate() {
        let (base, mut lines) = (last_key, BTreeSet::new());
        last_key += crontab.lines;
        for entry in &crontab.entries {
            let key = if lines.insert(entry.line) {
                base + entry.line
            } else {
                last_key += 1;
                last_key
            };
            let slot = Slot { key, file, crontab, entry, clock: 0 };
            let clock = slot.zone().and_then(|name| zones.binary_search(&name).ok()).map_or(0, |at| at + 1);
            slots.push(Slot { clock, ..slot });
        }
    }
    slots
}
