//! What all files of a Helm chart share: the trace of its templates, and its default values.

use super::rendering::Rendering;
use super::value_index::ValueIndex;
use super::values::{Truth, Values};
use crate::parse::helm::Trace;
use crate::parse::system::System;
use crate::readers::tree::Kind;
use crate::readers::{Output, expression, from_yaml};
use std::collections::{BTreeMap, BTreeSet};

/// A chart's templates and default values.
#[derive(PartialEq, Eq, Debug)]
pub struct HelmChart {
    pub(super) trace: Trace,
    /// `None` if `values.yaml` cannot be read.
    pub(super) defaults: Option<ValueIndex>,
    /// For the index of a `CronJob`: the invalid schedules that the defaults do not certainly render, but an overlay can.
    pub(super) unused_mistakes: BTreeMap<usize, BTreeSet<String>>,
    /// The names under which the values have a section for another chart.
    dependencies: BTreeSet<String>,
}

impl HelmChart {
    /// Takes the text of each file in `templates/` by its name, of `Chart.yaml`, and of `values.yaml` if that is readable.
    pub fn read(templates: &BTreeMap<String, String>, manifest: &str, defaults: Option<&str>) -> Self {
        let mut chart = HelmChart {
            trace: Trace::new(templates),
            defaults: defaults.and_then(index_of),
            unused_mistakes: BTreeMap::new(),
            dependencies: dependencies(manifest),
        };
        chart.unused_mistakes = chart.find_unused_mistakes();
        chart
    }

    /// Whether any value may be a schedule, whatever its key is.
    pub fn has_cron_jobs(&self) -> bool {
        !self.trace.cron_jobs.is_empty()
    }

    /// The names of the templates that declare a `CronJob`.
    pub fn cron_job_templates(&self) -> impl Iterator<Item = &str> {
        self.trace.declarations.keys().map(String::as_str)
    }

    pub(in crate::readers) fn is_template(&self, name: &str) -> bool {
        self.trace.declarations.contains_key(name)
    }

    /// Whether templates that are not known read the values below this top-level key.
    pub(in crate::readers) fn is_for_another_chart(&self, key: &str) -> bool {
        !self.trace.has_resources || self.dependencies.contains(key)
    }

    /// The values of a file, over the defaults.
    pub(super) fn values<'a>(&'a self, own: Option<&'a ValueIndex>) -> Values<'a> {
        Values { own, defaults: self.defaults.as_ref(), mutations: &self.trace.mutations }
    }

    fn find_unused_mistakes(&self) -> BTreeMap<usize, BTreeSet<String>> {
        let values = self.values(None);
        let mut mistakes: BTreeMap<usize, BTreeSet<String>> = BTreeMap::new();
        for rendering in Rendering::all(&self.trace, 0..self.trace.cron_jobs.len(), &values) {
            for (outcome, text) in rendering.schedules(&values) {
                let is_certainly_used = outcome.truth.min(rendering.is_rendered) == Truth::Yes;
                if !is_certainly_used && !expression::is_valid_for(text, System::Kubernetes) {
                    mistakes.entry(rendering.index).or_default().insert(text.to_owned());
                }
            }
        }
        mistakes
    }
}

fn index_of(text: &str) -> Option<ValueIndex> {
    let mut out = Output::new(text);
    let documents = from_yaml::documents(text, &mut out);
    let is_broken = out.diagnostics.iter().any(|it| matches!(it.code, "yaml_syntax" | "too_complex"));
    match &documents[..] {
        _ if is_broken || out.is_template() => None,
        [] => Some(ValueIndex::default()),
        [root] if matches!(root.kind, Kind::Map(_) | Kind::Null) => Some(ValueIndex::new(root)),
        // Of several documents, Helm 3 reads the first, and Helm 4 merges them.
        _ => None,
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
