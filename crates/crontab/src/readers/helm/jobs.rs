//! Reads the jobs in a Helm chart's values: only what a template certainly renders is a schedule or a setting.

use super::helm_values::{Iteration, Outcome, Truth, Values};
use super::settings::{Scope, Settings};
use super::tree::{self, Node};
use super::{Output, detect, expression, kubernetes};
use crate::diagnostic::Diagnostic;
use crate::helm::{Condition, CronJobTemplate, Field, HelmChart, SETTING_KEYS};
use crate::system::System;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Nested loops multiply, so the iterations for one file are limited. A schedule beyond them is reported as not checked.
const MAX_ITERATIONS: usize = 50_000;

/// One rendering of a `CronJob`'s template.
#[derive(Clone)]
struct Rendering<'a> {
    template: &'a CronJobTemplate,
    iteration: Iteration,
}

/// A value of the file that is the whole value of a field.
struct Printed<'a> {
    /// Whether the field has this value, if the `CronJob` is rendered.
    truth: Truth,
    keys: Vec<String>,
    node: &'a Node,
}

/// `is_complete` is whether `root` has the chart's default values.
pub(super) fn read(root: &Node, chart: &HelmChart, is_complete: bool, out: &mut Output) {
    let values = Values::new(root, is_complete);
    // A value that several `CronJob` objects share is one job, with the settings of the first that is rendered.
    let mut jobs: BTreeMap<Vec<String>, (Truth, &Node, Rendering)> = BTreeMap::new();
    for rendering in renderings(chart, &values) {
        let is_rendered = rendering.is_rendered(&values);
        for Printed { truth, keys, node } in rendering.printed("schedule", &values) {
            let is_expression = detect::is_expression(&node.text) || detect::lacks_field(&node.text);
            if !is_expression || chart.other_schedules.contains(&keys) {
                continue;
            }
            if truth == Truth::Yes && jobs.get(&keys).is_none_or(|it| it.0 < is_rendered) {
                jobs.insert(keys, (is_rendered, node, rendering.clone()));
            } else if truth == Truth::No && expression::is_valid_for(&node.text, System::Kubernetes) {
                // A fallback that is not used leaves nothing to check.
                out.claim(node, System::Kubernetes);
            }
        }
    }
    let mut jobs: Vec<_> = jobs.into_iter().collect();
    jobs.sort_by_key(|(_, (_, node, _))| node.offset);
    for (keys, (is_rendered, schedule, rendering)) in jobs {
        if out.is_full() {
            return;
        }
        let first = out.diagnostics.len();
        let mut settings = Settings::default();
        if is_rendered == Truth::No {
            settings.policy.is_suspended = true;
        } else {
            let spec = rendering.spec(&values, out);
            settings = kubernetes::read_settings(Scope { root, map: &spec }, out);
            settings.policy.is_suspended |= rendering.suspends_job(&values);
        }
        kubernetes::read_schedule(schedule, Settings { name: name(&keys, &values), ..settings }, out);
        // The values that turn the `CronJob` off may give its schedule to another scheduler.
        if is_rendered == Truth::No && expression::is_valid_somewhere(&schedule.text) {
            for problem in out.diagnostics[first..].iter_mut().filter(|it| it.is_problem()) {
                *problem = problem.clone().doubt();
            }
        }
    }
}

/// Each iteration of each template whose schedule the file may have.
fn renderings<'a>(chart: &'a HelmChart, values: &Values<'a>) -> Vec<Rendering<'a>> {
    let indexes: BTreeSet<_> = values.nodes.keys().filter_map(|it| chart.readers.get(it)).flatten().collect();
    let mut renderings = Vec::new();
    for template in indexes.into_iter().map(|it| &chart.cron_jobs[*it]) {
        let mut iterations = vec![Iteration::new()];
        for condition in &template.conditions {
            let Condition::Each(id, collection) = &**condition else { continue };
            let inner = |outer: Iteration| {
                let keys = values.item_keys(collection, &outer);
                if keys.is_empty() {
                    return vec![outer];
                }
                keys.into_iter().map(|key| outer.clone().into_iter().chain([(*id, key)]).collect()).collect()
            };
            let room = MAX_ITERATIONS.saturating_sub(renderings.len());
            iterations = iterations.into_iter().flat_map(inner).take(room).collect();
        }
        renderings.extend(iterations.into_iter().map(|iteration| Rendering { template, iteration }));
    }
    renderings
}

/// The name of the map that has the schedule, and the schedule's key unless that is `schedule`.
fn name(keys: &[String], values: &Values) -> String {
    let path: Vec<_> =
        (0..=keys.len()).filter_map(|length| values.nodes.get(&keys[..length]).copied()).collect();
    let [parents @ .., (key, _)] = &path[..] else { return String::new() };
    let label = if tree::is_key(key, "schedule") { "" } else { key };
    let parent = tree::name(parents);
    let separator = if parent.is_empty() || label.is_empty() { "" } else { "." };
    format!("{parent}{separator}{label}")
}

impl<'a> Rendering<'a> {
    fn is_rendered(&self, values: &Values<'a>) -> Truth {
        self.template
            .conditions
            .iter()
            .map(|it| values.holds(it, &self.iteration))
            .min()
            .unwrap_or(Truth::Yes)
    }

    /// What the spec may have under a key, each with whether it is the whole value.
    fn outcomes(&self, key: &str, values: &Values<'a>) -> Vec<(Truth, Outcome<'a>)> {
        let fields = self.template.fields.iter().filter(|it| it.key == key);
        fields.flat_map(|it| self.outcomes_of_field(it, values)).collect()
    }

    fn outcomes_of_field(&self, field: &'a Field, values: &Values<'a>) -> Vec<(Truth, Outcome<'a>)> {
        let mut outcomes = Vec::new();
        for piece in &field.pieces {
            let is_own =
                |it: &&Arc<Condition>| !self.template.conditions.iter().any(|outer| Arc::ptr_eq(it, outer));
            let own_conditions = piece.conditions.iter().filter(is_own);
            let is_printed =
                own_conditions.map(|it| values.holds(it, &self.iteration)).min().unwrap_or(Truth::Yes);
            for (truth, outcome) in values.outcomes(&piece.expression, &self.iteration) {
                outcomes.push((truth.min(is_printed), outcome));
            }
        }
        // Beside anything else, a value may be only a part of the field.
        let is_alone = outcomes.iter().filter(|it| it.0 != Truth::No).count() == 1;
        let at_most = if is_alone { Truth::Yes } else { Truth::Unknown };
        outcomes.into_iter().map(|(truth, outcome)| (truth.min(at_most), outcome)).collect()
    }

    /// The values of the file that the spec may have under a key.
    fn printed(&self, key: &str, values: &Values<'a>) -> Vec<Printed<'a>> {
        let printed = self.outcomes(key, values).into_iter().filter_map(|(truth, outcome)| match outcome {
            Outcome::Value(keys, node) => Some(Printed { truth, keys, node }),
            _ => None,
        });
        printed.collect()
    }

    /// Whether the template itself writes `suspend: true`, as with `not .Values.enabled`.
    fn suspends_job(&self, values: &Values<'a>) -> bool {
        self.outcomes("suspend", values).iter().any(|it| matches!(it, (Truth::Yes, Outcome::Literal("true"))))
    }

    /// The settings that certainly come from the file. Reports those that only may.
    fn spec(&self, values: &Values<'a>, out: &mut Output) -> Node {
        let mut members = Vec::new();
        for key in SETTING_KEYS {
            for Printed { truth, node, .. } in self.printed(key, values) {
                match truth {
                    _ if node.literal() == Some("") => {}
                    Truth::Yes => members.push((key.to_owned(), node.clone())),
                    Truth::Unknown => {
                        out.report(node.offset, Diagnostic::not_applied(key, &node.text).doubt());
                    }
                    Truth::No => {}
                }
            }
        }
        Node::map(0, members)
    }
}
