//! Reports the jobs for which the analyzed week does not stand for every week, so that a load limit is not fully checked.

use crate::reschedule::plan::Plan;
use crate::{Diagnostic, File, Job, Recurrence, Week};

/// With a load limit, adds a doubt for each job whose runs depend on the date.
pub(crate) fn report_other_weeks(week: &Week, plan: &Plan, jobs: &[Job], files: &mut [File]) {
    if plan.max_load.is_none_or(|limit| cannot_exceed(limit, plan, jobs)) {
        return;
    }
    for (job, slot) in jobs.iter().zip(&week.slots) {
        let will_run = !job.suspended && !job.impossible && !job.next_runs.is_empty();
        let starts_later = slot.entry.policy.not_before.is_some_and(|it| it > week.bounds.0 * 60);
        if will_run && (starts_later || job.recurrence.as_ref().is_some_and(depends_on_date)) {
            let doubt = Diagnostic::warning("other_weeks").with("value", &job.schedule).doubt();
            files[job.file].diagnostics.push(doubt.on_line(job.line));
        }
    }
}

/// Whether the only job cannot overlap itself, and so is within the limit on any date.
fn cannot_exceed(limit: u32, plan: &Plan, jobs: &[Job]) -> bool {
    let ([job], [demand]) = (jobs, &plan.demands[..]) else { return false };
    let starts_once_a_minute = job.recurrence.as_ref().is_some_and(|it| it.seconds == [0]);
    starts_once_a_minute && demand.minutes == 1 && demand.weight <= limit
}

fn depends_on_date(recurrence: &Recurrence) -> bool {
    let Recurrence { days, relative_day, months, years, .. } = recurrence;
    relative_day.is_some() || [days, months, years].iter().any(|it| !it.is_empty())
}
