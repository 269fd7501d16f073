//! Reads Kubernetes `CronJob` objects, and fragments or Helm values that have the same keys.

use super::settings::{Scope, Settings, boolean};
use super::tree::{self, Kind, Node, Path};
use super::{Output, detect, expression, placeholder};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::job::ConcurrencyPolicy;
use crate::parse::system::System;

const SPEC_KEYS: [&str; 5] =
    ["schedule", "timeZone", "suspend", "concurrencyPolicy", "startingDeadlineSeconds"];

/// Other API groups have a kind of that name too.
fn is_cron_job(node: &Node) -> bool {
    let is_batch = |version: &Node| version.literal().is_none_or(|it| it.starts_with("batch/"));
    node.get("kind").is_some_and(|kind| kind.text == "CronJob") && node.get("apiversion").is_none_or(is_batch)
}

/// Whether a `schedule` outside a `CronJob` is read by Kubernetes's rules. Otherwise it is only named.
fn may_be_cron_job(schedule: &Node, ancestors: &Path) -> bool {
    let text = &schedule.text;
    let is_foreign = ancestors.iter().any(|(key, _)| matches!(*key, "resource" | "functions"));
    let is_for_another = schedule.literal().is_some()
        && !expression::is_valid_for(text, System::Kubernetes)
        && expression::is_valid_somewhere(text);
    (detect::is_expression(text) || detect::lacks_field(text)) && !is_foreign && !is_for_another
}

/// Whether a schedule may be one of Renovate's time windows, whose minute must be `*`. Its presets are JSON files of any name.
fn may_be_renovate(schedule: &Node, path: &Path, out: &Output) -> bool {
    let is_its_key = |key: &str| {
        key.to_ascii_lowercase().contains("renovate") || matches!(key, "packageRules" | "lockFileMaintenance")
    };
    let is_window =
        schedule.text.strip_prefix("* ").is_some_and(|rest| rest.split_whitespace().any(|it| it != "*"));
    is_window
        && expression::is_valid_somewhere(&schedule.text)
        && (out.is_json || path.iter().any(|it| is_its_key(it.0)))
}

pub(super) fn visit(path: &Path, out: &mut Output) {
    let [ancestors @ .., (_, map)] = path else { return };
    check_structure(Scope { root: path[0].1, map }, ancestors, out);
    if let Some(schedule) = map.get("schedule")
        && !out.is_traced(schedule)
    {
        read_job(path, schedule, out);
    }
}

/// Whether the map at `path` is a value for a Helm chart's own templates. Those that reach a `CronJob` are already read, so any
/// other is for an unknown scheduler.
fn is_own_chart_value(path: &Path, out: &Output) -> bool {
    let section = path.get(1).map_or("", |it| it.0);
    out.chart.as_ref().is_some_and(|chart| !chart.is_for_another_chart(section))
}

/// Reads the schedule of the map at `path`, with the settings beside it.
fn read_job(path: &Path, schedule: &Node, out: &mut Output) {
    let [ancestors @ .., (key, map)] = path else { return };
    let scope = Scope { root: path[0].1, map };
    let is_manifest = *key == "spec" && ancestors.last().is_some_and(|(_, parent)| is_cron_job(parent));
    let is_known = is_manifest || map.get("jobtemplate").is_some();
    // A resource of another kind has its own scheduler, whatever its keys are called.
    let is_resource = |node: &Node| {
        is_cron_job(node)
            || (node.get("kind").is_some() && node.get("apiversion").or(node.get("spec")).is_some())
    };
    let is_in_resource = ancestors.iter().any(|(_, node)| is_resource(node))
        || (is_resource(map) && (!is_cron_job(map) || map.get("metadata").and(map.get("spec")).is_some()));
    if !is_manifest && (is_in_resource || is_own_chart_value(path, out)) {
        return;
    }
    let (first, is_assumed) = (out.diagnostics.len(), !is_known);
    if is_assumed && (!may_be_cron_job(schedule, ancestors) || may_be_renovate(schedule, path, out)) {
        return;
    }
    if is_assumed {
        out.assume(schedule.offset, System::Kubernetes);
    }

    let spec = if is_manifest { without_misspelled_keys(map, out) } else { without_unset_values(map) };
    let scope = Scope { map: &spec, ..scope };
    let mut settings = Settings { name: tree::name(path), ..read_settings(scope, out) };
    for (_, map) in path {
        let scope = Scope { map, ..scope };
        scope.skip(&["count", "foreach", "when"], out);
        if !is_known {
            scope.skip(&["concurrency", "tz", "zone", "stopstrategy"], out);
            for (key, stops) in [
                ("enabled", false),
                ("enable", false),
                ("create", false),
                ("suspended", true),
                ("disabled", true),
                ("paused", true),
            ] {
                // Only the chart's templates say what another value means.
                match map.get(key).and_then(Node::literal) {
                    Some("") => {}
                    Some(text) if boolean(text).is_none() => scope.skip(&[key], out),
                    _ => settings.policy.is_suspended |= scope.read(key, out, boolean) == Some(stops),
                }
            }
        }
    }
    if !is_known {
        report_inherited(ancestors, scope, out);
    }
    let is_reported = is_manifest || path.iter().any(|it| it.0.starts_with("kubernetes_cron_job"));
    let keys = if is_reported { &["suspend"][..] } else { &["suspend", "timezone", "concurrencypolicy"] };
    report_job_settings(scope, keys, out);
    let schedule = scope.resolve(schedule, out);
    let is_words = |text: &str| !text.contains(|it: char| it.is_ascii_digit() || "*?@".contains(it));
    if is_manifest && out.may_be_patched && schedule.literal().is_some_and(is_words) {
        out.claim(&schedule, System::Kubernetes);
        return out.report(schedule.offset, placeholder::warning(&schedule.text));
    }
    read_schedule(&schedule, settings, out);
    if is_assumed {
        out.mark_assumed(first, &schedule.text);
        for diagnostic in &mut out.diagnostics[first..] {
            // Only its name and place suggest that such a value is a setting of the schedule.
            if matches!(diagnostic.code, "short_deadline" | "invalid_setting") {
                *diagnostic = diagnostic.clone().doubt();
            }
        }
    }
}

/// Reports these settings of the Job in a `CronJob`'s spec as not applied.
pub(super) fn report_job_settings(spec: Scope, keys: &[&str], out: &mut Output) {
    let Some(map) = spec.map.get("jobtemplate").and_then(|template| template.get("spec")) else { return };
    Scope { map, ..spec }.skip(keys, out);
    // Such a Job is created, but starts no pod.
    if let Some(node) = map.get("parallelism").filter(|node| node.text == "0") {
        out.report(node.offset, Diagnostic::not_applied("parallelism", &node.text));
    }
}

/// Reads the settings in a `CronJob`'s spec.
pub(super) fn read_settings(spec: Scope, out: &mut Output) -> Settings {
    let mut settings = Settings { zone: spec.text("timezone", out), ..Settings::default() };
    let has_zone_key = spec.map.get("timezone").is_some_and(|it| it.literal() != Some(""));
    // A template's directive can add the key.
    settings.has_unknown_zone = has_zone_key || out.is_template();
    settings.policy.is_suspended = spec.read("suspend", out, boolean) == Some(true);
    settings.policy.concurrency = spec.read("concurrencypolicy", out, concurrency).unwrap_or_default();
    if let Some(deadline) = spec.map.get("startingdeadlineseconds")
        && let Some(seconds) = spec.read("startingdeadlineseconds", out, |text| text.parse::<u64>().ok())
    {
        settings.policy.starting_deadline_seconds = Some(seconds);
        let diagnostic = if seconds < 10 {
            Diagnostic::warning("short_deadline")
        } else {
            Diagnostic::note("starting_deadline")
        };
        out.report(deadline.offset, diagnostic.with("value", seconds));
    }
    settings
}

/// If a map is a `CronJob`, reports a missing schedule and settings at the wrong level.
fn check_structure(scope: Scope, ancestors: &Path, out: &mut Output) {
    let map = scope.map;
    let is_terraform =
        ancestors.last().is_some_and(|it| matches!(it.0, "kubernetes_cron_job" | "kubernetes_cron_job_v1"));
    if is_cron_job(map) || is_terraform {
        report_other_levels(map, out);
    }
    let has_traced_schedule = map.get("kind").is_some_and(|it| out.is_traced(it));
    if is_cron_job(map) && map.get("metadata").is_some() && !has_traced_schedule {
        if map.get("spec").is_none() {
            scope.skip(&["timezone", "suspend", "concurrencypolicy"], out);
        }
        if map.get("spec").and_then(|spec| spec.get("schedule")).is_none() {
            out.system.get_or_insert(System::Kubernetes);
            out.report(map.offset, Diagnostic::warning("missing_schedule").uncounted());
            let members = map.get("spec").map_or(&[][..], Node::children);
            for (key, value) in members.iter().filter(|(_, value)| detect::is_expression(&value.text)) {
                out.report(
                    value.offset,
                    Diagnostic::error("unknown_key").with("fix", "schedule").with("setting", key),
                );
            }
        }
    }
}

/// Reports the keys of a `CronJob`'s spec that are above or below it. Of these, a Job's spec has only `suspend`.
fn report_other_levels(cron_job: &Node, out: &mut Output) {
    let Some(mut level) = cron_job.get("spec") else { return };
    // Without metadata, it may be a chart's values.
    if let Some(metadata) = cron_job.get("metadata") {
        report_misplaced(cron_job, &SPEC_KEYS, out);
        report_misplaced(metadata, &SPEC_KEYS, out);
    }
    for (depth, key) in ["jobtemplate", "spec", "template", "spec", "containers"].into_iter().enumerate() {
        let Some(inner) = level.get(key) else { return };
        let keys: Vec<_> = SPEC_KEYS.into_iter().filter(|it| (*it, depth) != ("suspend", 1)).collect();
        inner.items().into_iter().for_each(|map| report_misplaced(map, &keys, out));
        level = inner;
    }
}

fn report_misplaced(map: &Node, keys: &[&str], out: &mut Output) {
    for (key, value) in keys.iter().filter_map(|key| map.member(&key.to_ascii_lowercase())) {
        out.claim(value, System::Kubernetes);
        out.report(value.offset, Diagnostic::error("misplaced_key").with("setting", key));
    }
}

/// In Helm values, an empty string means that a setting is not set.
fn without_unset_values(values: &Node) -> Node {
    Node::map(
        values.offset,
        values.children().iter().filter(|(_, it)| it.literal() != Some("")).cloned().collect(),
    )
}

/// Reports ancestors' settings as not applied, because only a chart's templates show whether the job inherits them.
fn report_inherited(ancestors: &Path, job: Scope, out: &mut Output) {
    let mut keys = vec!["timezone", "suspend", "concurrencypolicy"];
    keys.retain(|key| job.map.get(key).is_none());
    for (_, parent) in ancestors {
        for map in [Some(*parent), parent.get("global"), parent.get("defaults")].into_iter().flatten() {
            Scope { map, ..job }.skip(&keys, out);
        }
    }
}

/// Reads an expression that may start with `CRON_TZ=` or `TZ=`.
pub(super) fn read_schedule(schedule: &Node, mut settings: Settings, out: &mut Output) {
    out.claim(schedule, System::Kubernetes);
    let mut node = schedule.clone();
    if let Some((prefix, _)) = schedule.literal().and_then(|text| text.split_once(' '))
        && let Some(("TZ" | "CRON_TZ", zone)) = prefix.split_once('=')
    {
        out.report(schedule.offset, Diagnostic::warning("zone_in_schedule").with("zone", zone));
        settings.zone = Some(zone.to_owned());
        node = schedule.slice(prefix.len() + 1..schedule.text.len());
    }
    if node.text.contains('\n') && node.literal().is_some() {
        node = Node::new(node.offset, &node.text.replace('\n', " "), Kind::Literal);
    }
    let has_no_zone = settings.zone.is_none() && !settings.has_unknown_zone;
    if expression::read(&node, System::Kubernetes, &settings, out).is_some() && has_no_zone {
        out.report_once(schedule.offset, Diagnostic::note("controller_zone"));
    }
}

/// Removes and reports unknown keys. The API server rejects or drops one such as `timezone`, so it must not take effect here.
pub(super) fn without_misspelled_keys(spec: &Node, out: &mut Output) -> Node {
    let mut members = spec.children().to_vec();
    members.retain(|(key, value)| {
        let is_other =
            ["jobTemplate", "successfulJobsHistoryLimit", "failedJobsHistoryLimit"].contains(&key.as_str());
        if is_other || SPEC_KEYS.contains(&key.as_str()) {
            return true;
        }
        let diagnostic = match SPEC_KEYS.iter().find(|known| tree::is_key(key, &known.to_ascii_lowercase())) {
            Some(known) => Diagnostic::error("unknown_key").with("fix", known),
            None if key.contains("{{") => Diagnostic::not_applied(key, &value.text),
            None => Diagnostic::warning("unknown_key"),
        };
        out.report(value.offset, diagnostic.with("setting", key));
        false
    });
    Node::map(spec.offset, members)
}

fn concurrency(text: &str) -> Option<ConcurrencyPolicy> {
    match text {
        "Allow" | "" => Some(ConcurrencyPolicy::Allow),
        "Forbid" => Some(ConcurrencyPolicy::Forbid),
        "Replace" => Some(ConcurrencyPolicy::Replace),
        _ => None,
    }
}
