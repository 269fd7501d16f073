//! Traces what a Helm chart's templates render as the schedules and settings of `CronJob` objects.
//!
//! The templates are read once, without any values. `readers::helm` then applies the result to each values file.

mod actions;
mod blocks;
mod documents;
mod expression;
mod mutations;
mod pipeline;
mod render;

pub(crate) use documents::{CronJobTemplate, Field, SETTING_KEYS};
pub(crate) use expression::{Condition, Expression, LoopId, Merge, Step};
pub(crate) use mutations::Mutations;

use std::collections::{BTreeMap, BTreeSet};

/// What a chart's templates do with its values.
#[derive(PartialEq, Eq, Debug, Default)]
pub(crate) struct Trace {
    pub(crate) cron_jobs: Vec<CronJobTemplate>,
    /// For the keys of a value: the indexes of the `cron_jobs` whose schedule may be at or below it.
    pub(crate) readers: BTreeMap<Vec<String>, Vec<usize>>,
    /// For the name of each template: the indexes of the `cron_jobs` that it declares, by the line of their `kind`.
    pub(crate) declarations: BTreeMap<String, BTreeMap<u32, usize>>,
    /// The keys of the values that another kind of resource gets as a schedule.
    pub(crate) other_schedules: BTreeSet<Vec<String>>,
    pub(crate) mutations: Mutations,
    /// Whether no value could be traced to the schedule of some `CronJob`, so that any value may be it.
    pub(crate) has_untraced_schedule: bool,
    /// Whether the templates declare a resource. Otherwise a library chart may do so.
    pub(crate) has_resources: bool,
}

impl Trace {
    /// Takes the text of each file in `templates/`, by its name.
    pub(crate) fn new(templates: &BTreeMap<String, String>) -> Self {
        let Some(render::Rendered { outputs, mutations }) = render::render(templates) else {
            return Trace { has_resources: true, has_untraced_schedule: true, ..Trace::default() };
        };
        let mut trace = Trace { mutations, ..Trace::default() };
        for (name, output) in outputs {
            for resource in documents::read(&output) {
                trace.has_resources = true;
                match resource {
                    documents::Resource::CronJob(cron_job) => trace.add(name, cron_job),
                    documents::Resource::Other { schedules } => trace.other_schedules.extend(schedules),
                }
            }
        }
        trace
    }

    fn add(&mut self, template_name: &str, cron_job: CronJobTemplate) {
        let index = self.cron_jobs.len();
        let read_values = cron_job.schedule_keys();
        self.has_untraced_schedule |= read_values.is_empty();
        for keys in read_values {
            self.readers.entry(keys).or_default().push(index);
        }
        if let Some(line) = cron_job.line {
            self.declarations.entry(template_name.to_owned()).or_default().insert(line, index);
        }
        self.cron_jobs.push(cron_job);
    }
}
