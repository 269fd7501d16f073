//! Reads the jobs in a chart's values file. Only a value that is the whole `schedule` of a `CronJob` is a schedule.

use super::chart::HelmChart;
use super::jobs::{self, Job};
use super::rendering::Rendering;
use super::value_index::ValueIndex;
use super::values::{Source, Truth};
use crate::parse::system::System;
use crate::readers::settings::Settings;
use crate::readers::tree::Node;
use crate::readers::{Output, expression, kubernetes};
use std::collections::{BTreeMap, BTreeSet};

pub(in crate::readers) fn read(root: &Node, chart: &HelmChart, out: &mut Output) {
    let own = ValueIndex::new(root);
    let values = chart.values(Some(&own));
    let readers = own.keys().filter_map(|it| chart.trace.readers.get(it)).flatten();
    let indexes: BTreeSet<usize> = readers.chain(chart.unused_mistakes.keys()).copied().collect();

    let mut schedules: BTreeMap<Vec<String>, (&Node, Job)> = BTreeMap::new();
    let mut enabled_mistakes = BTreeSet::new();
    for rendering in Rendering::all(&chart.trace, indexes, &values) {
        for (outcome, text) in rendering.schedules(&values) {
            if let Source::Own(keys, node) = outcome.source {
                let (_, job) = schedules.entry(keys).or_insert_with(|| (node, Job::default()));
                job.add(&rendering, outcome.truth);
            } else if outcome.truth.min(rendering.is_rendered) == Truth::Yes {
                let mistakes = chart.unused_mistakes.get(&rendering.index);
                enabled_mistakes.extend(mistakes.and_then(|it| it.get(text)));
            }
        }
    }
    schedules.retain(|keys, _| !chart.trace.other_schedules.contains(keys));
    out.may_feed_cron_job |= chart.trace.has_untraced_schedule || !schedules.is_empty();

    // This file turns on a `CronJob` whose invalid schedule is in the defaults or in a template.
    for text in enabled_mistakes {
        kubernetes::read_schedule(&jobs::default_schedule(root.offset, text, out), Settings::default(), out);
    }
    let mut schedules: Vec<_> = schedules.into_iter().collect();
    schedules.sort_by_key(|(_, (node, _))| node.offset);
    for (keys, (schedule, job)) in schedules {
        if out.is_full() {
            return;
        }
        if job.is_traced {
            jobs::read(schedule, own.job_name(&keys), &job, &values, out);
        } else if job.is_unused() && expression::is_valid_for(&schedule.text, System::Kubernetes) {
            // A fallback that is not used leaves nothing to check.
            out.claim(schedule, System::Kubernetes);
        }
    }
}
