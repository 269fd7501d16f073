//! Reports the jobs whose missed starts the scheduler makes up. The load leaves those runs out, so a load limit is not fully checked.

use crate::{ConcurrencyPolicy, Diagnostic, File, Week};
use std::collections::BTreeSet;

/// The schedules with a start that may be made up, each as the index of its file and its line.
pub(crate) type LateStarts = BTreeSet<(usize, u32)>;

pub(crate) fn find_late_starts(week: &Week) -> LateStarts {
    let mut places = LateStarts::new();
    for job in &week.jobs {
        let slot = week.slots[job.slot];
        let can_skip = slot.entry.policy.concurrency == ConcurrencyPolicy::Forbid;
        if can_skip && week.executed(slot, &job.times, job.demand).may_start_late {
            places.insert((slot.file, slot.entry.line));
        }
    }
    places
}

/// Adds a doubt for each schedule, and keeps the diagnostics in line order.
pub(crate) fn report_late_starts(places: &LateStarts, files: &mut [File]) {
    for &(file, line) in places {
        let diagnostics = &mut files[file].diagnostics;
        let index = diagnostics.partition_point(|it| it.line <= line);
        diagnostics.insert(index, Diagnostic::warning("late_start").doubt().on_line(line));
    }
}
