//! One `CronJob` that a chart may render: a template, and the current item of each loop around it.

use super::values::{Iteration, Outcome, Truth, Values};
use crate::parse::helm::{Condition, CronJobTemplate, Field, Trace};
use crate::readers::detect;
use std::sync::Arc;

/// Nested loops multiply, so the iterations for one file are limited. A schedule beyond them is reported as not checked.
const MAX_ITERATIONS: usize = 50_000;

#[derive(Clone)]
pub(super) struct Rendering<'a> {
    /// The template's index in [`Trace::cron_jobs`].
    pub(super) index: usize,
    template: &'a CronJobTemplate,
    iteration: Iteration,
    pub(super) is_rendered: Truth,
}

impl<'a> Rendering<'a> {
    /// Each iteration of the templates with these indexes.
    pub(super) fn all(
        trace: &'a Trace,
        indexes: impl IntoIterator<Item = usize>,
        values: &Values<'a>,
    ) -> Vec<Self> {
        let mut renderings = Vec::new();
        for index in indexes {
            let template = &trace.cron_jobs[index];
            let room = MAX_ITERATIONS.saturating_sub(renderings.len());
            for iteration in iterations(template, values, room) {
                let is_rendered = all_hold(&template.conditions, values, &iteration);
                renderings.push(Rendering { index, template, iteration, is_rendered });
            }
        }
        renderings
    }

    /// Whether it stands for all items of a loop, because those are unknown.
    pub(super) fn may_repeat(&self) -> bool {
        let mut conditions = self.template.conditions.iter();
        conditions.any(|it| matches!(&**it, Condition::Each(id, _) if !self.iteration.contains_key(id)))
    }

    /// The outcomes of `schedule` that look like one, each with its text.
    pub(super) fn schedules(&self, values: &Values<'a>) -> Vec<(Outcome<'a>, &'a str)> {
        let mut schedules = Vec::new();
        for outcome in self.outcomes("schedule", values) {
            let text = outcome.node().map(|it| it.text.as_str()).or(outcome.text()).unwrap_or_default();
            if detect::is_expression(text) || detect::lacks_field(text) {
                schedules.push((outcome, text));
            }
        }
        schedules
    }

    /// What the spec may have under a key. An outcome is certain if it is the whole value whenever the `CronJob` is rendered.
    pub(super) fn outcomes(&self, key: &str, values: &Values<'a>) -> Vec<Outcome<'a>> {
        let fields = self.template.fields.iter().filter(|it| it.key == key);
        fields.flat_map(|it| self.outcomes_of_field(it, values)).collect()
    }

    fn outcomes_of_field(&self, field: &'a Field, values: &Values<'a>) -> Vec<Outcome<'a>> {
        let is_inside_cron_job =
            |it: &&Arc<Condition>| !self.template.conditions.iter().any(|outer| Arc::ptr_eq(it, outer));
        let mut outcomes = Vec::new();
        for piece in &field.pieces {
            let is_printed =
                all_hold(piece.conditions.iter().filter(is_inside_cron_job), values, &self.iteration);
            let of_piece = values.outcomes(&piece.expression, &self.iteration);
            outcomes.extend(of_piece.into_iter().map(|it| it.when(is_printed)));
        }
        // Beside anything else, a value may be only a part of the field.
        let is_alone = outcomes.iter().filter(|it| it.truth != Truth::No).count() == 1;
        let at_most = if is_alone { Truth::Yes } else { Truth::Unknown };
        outcomes.into_iter().map(|it| it.when(at_most)).collect()
    }
}

fn all_hold<'a>(
    conditions: impl IntoIterator<Item = &'a Arc<Condition>>,
    values: &Values<'a>,
    iteration: &Iteration,
) -> Truth {
    conditions.into_iter().map(|it| values.holds(it, iteration)).min().unwrap_or(Truth::Yes)
}

/// Up to `limit` combinations of the loops' items. A loop without known items is left out of them.
fn iterations<'a>(template: &'a CronJobTemplate, values: &Values<'a>, limit: usize) -> Vec<Iteration> {
    let mut iterations = vec![Iteration::new()];
    for condition in &template.conditions {
        let Condition::Each(id, collection) = &**condition else { continue };
        let with_each_item = |outer: Iteration| {
            let keys = values.item_keys(collection, &outer);
            if keys.is_empty() {
                return vec![outer];
            }
            keys.into_iter().map(|key| outer.clone().into_iter().chain([(*id, key)]).collect()).collect()
        };
        iterations = iterations.into_iter().flat_map(with_each_item).take(limit).collect();
    }
    iterations
}
