//! Traces which values a Helm chart's templates render as the schedules and settings of `CronJob` objects.
//!
//! The templates are read once, without any values. `readers::helm_jobs` then applies the result to each values file.

mod actions;
mod documents;
mod expression;
mod pipeline;
mod render;

pub(crate) use documents::{CronJobTemplate, Field, SETTING_KEYS};
pub(crate) use expression::{Condition, Expression, LoopId, Step};

use std::collections::{BTreeMap, BTreeSet};

/// What a chart does with its values.
#[derive(Debug, Default)]
pub struct HelmChart {
    pub(crate) cron_jobs: Vec<CronJobTemplate>,
    /// For the keys of a value: the indexes of the `cron_jobs` whose schedule may be at or below it.
    pub(crate) readers: BTreeMap<Vec<String>, Vec<usize>>,
    /// The keys of the values that another kind of resource gets as a schedule.
    pub(crate) other_schedules: BTreeSet<Vec<String>>,
    /// Whether no value could be traced to the schedule of some `CronJob`, so that any value may be it.
    pub(crate) has_untraced_schedule: bool,
    /// Whether the templates declare a resource. Otherwise a library chart may do so.
    has_resources: bool,
    /// The names under which the values have a section for another chart.
    dependencies: BTreeSet<String>,
}

impl HelmChart {
    /// Reads the files in `templates/`, and `Chart.yaml`.
    pub fn read(templates: &[String], manifest: &str) -> Self {
        let mut chart = HelmChart { dependencies: dependencies(manifest), ..HelmChart::default() };
        let Some(outputs) = render::render(templates) else {
            return HelmChart { has_resources: true, has_untraced_schedule: true, ..chart };
        };
        for document in outputs.iter().flat_map(|it| documents::read(it)) {
            chart.has_resources = true;
            match document {
                documents::Resource::CronJob(cron_job) => chart.add(cron_job),
                documents::Resource::Other { schedules } => chart.other_schedules.extend(schedules),
            }
        }
        chart
    }

    /// Whether any value may be a schedule, whatever its key is.
    pub fn has_cron_jobs(&self) -> bool {
        !self.cron_jobs.is_empty()
    }

    /// Whether templates that are not known read the values below this top-level key.
    pub(crate) fn is_for_another_chart(&self, key: &str) -> bool {
        !self.has_resources || self.dependencies.contains(key)
    }

    fn add(&mut self, cron_job: CronJobTemplate) {
        let pieces = cron_job.fields.iter().filter(|it| it.key == "schedule").flat_map(|it| &it.pieces);
        let paths = pieces.flat_map(|it| it.expression.printed_paths());
        let read_values: BTreeSet<_> = paths.map(expression::fixed_keys).collect();
        self.has_untraced_schedule |= read_values.is_empty();
        for keys in read_values {
            self.readers.entry(keys).or_default().push(self.cron_jobs.len());
        }
        self.cron_jobs.push(cron_job);
    }
}

fn dependencies(manifest: &str) -> BTreeSet<String> {
    let members = manifest.lines().filter(|it| it.starts_with([' ', '-']));
    members
        .filter_map(|line| line.trim_start_matches([' ', '-']).split_once(':'))
        .filter(|(key, _)| matches!(*key, "name" | "alias"))
        .map(|(_, value)| value.trim().trim_matches(['"', '\'']).to_owned())
        .collect()
}
