//! Validates the limits and job settings, and resolves the jobs that they name.

use crate::load::slot::Slot;
use crate::reschedule::hand::Shift;
use crate::reschedule::order::{After, Order, broken_pairs};
use crate::{Demand, Error, File, Job, JobOptions, Options, Pair, Refusal, Terms, Week};

/// The validated options, in which jobs are identified by their key.
#[derive(Clone, Debug, Default)]
pub(crate) struct Plan {
    pub(crate) terms: Terms,
    pub(crate) max_load: Option<u32>,
    /// One per job, in input order.
    pub(crate) demands: Vec<Demand>,
    pub(crate) shifts: Vec<Shift>,
    pub(crate) order: Order,
    /// The options that were skipped.
    pub(crate) errors: Vec<Error>,
}

impl Plan {
    pub(crate) fn new(options: &Options, files: &[File], jobs: &[Job], slots: &[Slot]) -> Self {
        let demands = jobs.iter().map(|job| Demand { line: job.key, ..Demand::default() }).collect();
        let mut plan = Plan { demands, ..Plan::default() };
        plan.order.is_free = options.reorder;
        for settings in &options.jobs {
            let index = match find(&settings.job, files, jobs) {
                Ok(index) => index,
                // An editor keeps the settings of a job whose line is being retyped.
                Err(error) if options.lenient && error.refusal() == Refusal::NoSuchEntry => continue,
                Err(error) => {
                    plan.errors.push(error);
                    continue;
                }
            };
            let job = &jobs[index];
            let locate = |error: Error| error.at(&files[job.file].name, Some(job.line));
            if let Err(refusal) = plan.apply(settings, index, slots) {
                plan.errors.push(locate(Error::new(refusal).with_value(&settings.job)));
            }
            for name in &settings.after {
                match find(name, files, jobs) {
                    Ok(leader) => plan.order.after.push(After { line: job.key, after: jobs[leader].key }),
                    Err(error) => plan.errors.push(locate(error)),
                }
            }
        }
        let terms = Terms {
            bound: options.max_load.unwrap_or(plan.terms.bound),
            max_shift: options.max_shift.unwrap_or(plan.terms.max_shift),
        };
        let moves_jobs = options.spread || !plan.shifts.is_empty();
        plan.max_load = options.max_load.or(moves_jobs.then_some(terms.bound));
        match terms.check() {
            Ok(()) => plan.terms = terms,
            Err(refusal) if moves_jobs || options.lenient => {
                plan.errors.push(refusal.into());
                plan.max_load = plan.max_load.map(|load| load.max(1));
            }
            // Without moves, a limit of 0 checks that nothing runs.
            Err(_) => {}
        }
        plan
    }

    fn apply(&mut self, settings: &JobOptions, index: usize, slots: &[Slot]) -> Result<(), Refusal> {
        let demand = &mut self.demands[index];
        demand.is_pinned |= settings.pinned;
        if let Some(by) = settings.shift {
            self.shifts.push(Shift { line: demand.line, by });
        }
        let (minutes, weight) =
            (settings.minutes.unwrap_or(demand.minutes), settings.weight.unwrap_or(demand.weight));
        if !(Demand { minutes, weight, ..*demand }).is_valid() {
            return Err(Refusal::DemandOutOfRange);
        }
        // Schedules that start the same job share its duration and weight.
        let (key, group) = (slots[index].key, slots[index].group());
        for (slot, demand) in slots.iter().zip(&mut self.demands) {
            if slot.key == key || (group.is_some() && slot.group() == group) {
                *demand = Demand { minutes, weight, ..*demand };
            }
        }
        Ok(())
    }

    /// Rejects dependencies between jobs that have no order, and returns those that the schedules violate.
    pub(crate) fn check_dependencies(&mut self, week: &Week, files: &[File], jobs: &[Job]) -> Vec<Pair> {
        let spots = week.spots(&[]);
        let spot = |key: u32| spots.iter().find(|(other, ..)| *other == key).map(|(_, spot, _)| spot);
        self.order.after.retain(|it| {
            let gap =
                spot(it.after).zip(spot(it.line)).and_then(|(leader, follower)| leader.nearest(follower));
            let is_valid = it.line != it.after && gap.is_some();
            if !is_valid && let Some(job) = jobs.iter().find(|job| job.key == it.line) {
                self.errors.push(
                    Error::new(Refusal::NoOrder)
                        .at(&files[job.file].name, Some(job.line))
                        .with_value(&job.id),
                );
            }
            is_valid
        });
        broken_pairs(&spots, &Order { is_free: true, after: self.order.after.clone() }, None).0
    }
}

/// The index of the one job that an ID, `LINE`, `FILE:LINE` or name identifies.
fn find(name: &str, files: &[File], jobs: &[Job]) -> Result<usize, Error> {
    let (file, line) = name.rsplit_once(':').map_or((None, name), |(file, line)| (Some(file), line));
    let line = line.parse().ok();
    let is_at = |job: &Job| line == Some(job.line) && file.is_none_or(|file| file == files[job.file].name);
    let tests: [&dyn Fn(&Job) -> bool; 3] = [&|job| job.id == name, &is_at, &|job| job.command == name];
    for test in tests {
        let mut matches = (0..jobs.len()).filter(|index| test(&jobs[*index]));
        match (matches.next(), matches.next()) {
            (Some(index), None) => return Ok(index),
            (Some(_), Some(_)) => return Err(Error::new(Refusal::AmbiguousJob).with_value(name)),
            (None, _) => {}
        }
    }
    Err(Error::new(Refusal::NoSuchEntry).with_value(name))
}
