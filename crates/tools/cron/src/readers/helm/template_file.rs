//! Reads the jobs whose schedule is written in a chart's template, with the chart's default values.

use super::chart::HelmChart;
use super::jobs::{self, Job};
use super::rendering::Rendering;
use super::values::Source;
use crate::lint::diagnostic::Diagnostic;
use crate::parse::system::System;
use crate::readers::settings::Scope;
use crate::readers::tree::{self, Kind, Node};
use crate::readers::{Output, kubernetes};
use std::collections::{BTreeMap, BTreeSet};

/// Reads one document of the template of this name, if it is a traced `CronJob`.
pub(in crate::readers) fn read(document: &Node, name: &str, chart: &HelmChart, out: &mut Output) {
    let Some(kind) = document.get("kind") else { return };
    let (line, _) = out.locate(kind.offset);
    let Some(&index) = chart.trace.declarations.get(name).and_then(|it| it.get(&line)) else { return };
    let spec = document.get("spec");
    let written = spec.and_then(|it| it.get("schedule"));
    let values = chart.values(None);

    let mut schedules: BTreeMap<&str, Job> = BTreeMap::new();
    for rendering in Rendering::all(&chart.trace, [index], &values) {
        for (outcome, text) in rendering.schedules(&values) {
            if matches!(outcome.source, Source::Literal(_)) {
                schedules.entry(text).or_default().add(&rendering, outcome.truth);
            }
        }
    }
    // A fallback, as in `default`, is a job only if the defaults leave it in use.
    schedules.retain(|text, job| job.is_traced || written.is_some_and(|it| it.text == *text));
    let comes_from_values = !chart.trace.cron_jobs[index].schedule_keys().is_empty();
    let is_unmatched_text =
        written.is_some_and(|it| !matches!(it.kind, Kind::Dynamic) && !schedules.contains_key(&*it.text));
    if is_unmatched_text || (schedules.is_empty() && !comes_from_values) {
        // The reader of plain manifests says what is wrong with such a schedule.
        return;
    }

    // The reader of plain manifests skips what is claimed.
    let place = written.unwrap_or(kind);
    out.claim(place, System::Kubernetes);
    let first_diagnostic = out.diagnostics.len();
    if let Some(spec) = spec {
        report_mistakes(document, spec, out);
    }
    for (text, job) in schedules {
        let schedule =
            if place.text == text { place.clone() } else { jobs::default_schedule(place.offset, text, out) };
        jobs::read(&schedule, tree::name(&[("", document)]), &job, &values, out);
    }
    remove_repeats(first_diagnostic, out);
    if comes_from_values {
        let warning = Diagnostic::warning("unresolved").with("value", &place.text).traced().uncounted();
        out.report(place.offset, warning);
    }
}

/// Reports the mistakes in the spec's own text. Its valid settings are applied with each job.
fn report_mistakes(document: &Node, spec: &Node, out: &mut Output) {
    let first_diagnostic = out.diagnostics.len();
    let spec = kubernetes::without_misspelled_keys(spec, out);
    let scope = Scope { root: document, map: &spec };
    kubernetes::read_settings(scope, out);
    let of_settings = out.diagnostics.split_off(first_diagnostic);
    out.diagnostics.extend(of_settings.into_iter().filter(Diagnostic::is_problem));
    kubernetes::report_job_settings(scope, &["suspend"], out);
}

/// A wrong setting is found both in the spec's text and with its job.
fn remove_repeats(first_diagnostic: usize, out: &mut Output) {
    let mut seen = BTreeSet::new();
    let diagnostics = out.diagnostics.split_off(first_diagnostic);
    out.diagnostics.extend(diagnostics.into_iter().filter(|it| seen.insert((it.code, it.arguments.clone()))));
}

/// Corrects the warnings that a template gets without its chart, which say that its conditions are not applied.
pub(in crate::readers) fn restate_warnings(out: &mut Output) {
    let says_that_it_is_traced = out.diagnostics.iter().any(|it| it.code == "unresolved" && it.is_traced());
    out.diagnostics.retain(|it| match it.code {
        "template" => !says_that_it_is_traced,
        code => code != "template_branch",
    });
    for warning in out.diagnostics.iter_mut().filter(|it| it.code == "template") {
        *warning = warning.clone().traced();
    }
}
