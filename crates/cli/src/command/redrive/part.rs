//! A group of messages, or a part that the operator split from one: what differs within it, and its samples.

use super::Incident;
use super::groups::answer_key;
use super::terminal::wrap;
use super::triage::Triage;
use crate::command::Error;
use report::Color;
use report::triage::{describe_body, describe_differences, group_name};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use triage::{Differences, Selector};

/// How many characters of a body are shown unless the operator asks for whole samples.
pub(super) const MAX_EXCERPT: usize = 300;

/// How many whole samples are shown.
const MAX_SAMPLES: usize = 10;

/// The messages that share their answers.
pub(super) struct Part {
    name: String,
    /// Identifies the part in every round: `rule`, with a pattern in place of each list of values. No rule may use it.
    pub(super) selector: Option<Selector>,
    /// The `where` of its answers; `None` if no rule can select these messages.
    pub(super) rule: Option<Selector>,
    /// Row indexes.
    pub(super) members: Vec<usize>,
}

impl Part {
    pub(super) fn numbers<'a>(&'a self, triage: &'a Triage<'_>) -> impl Iterator<Item = u32> + 'a {
        self.members.iter().map(|at| triage.analysis.rows()[*at].place().number)
    }

    /// The key of the answer that names the path by which it is split. Earlier releases split by exact value.
    pub(super) fn split_key(&self, triage: &Triage<'_>, by_kind: bool) -> String {
        answer_key(if by_kind { "split-by-kind" } else { "split" }, self.numbers(triage))
    }
}

/// The selector with its condition at `path` added or replaced.
fn with_condition(selector: Option<&Selector>, path: &str, values: Value) -> Option<Selector> {
    let mut conditions = json!(selector?);
    conditions[path] = values;
    serde_json::from_value(conditions).ok()
}

impl Incident<'_> {
    /// Triage's groups, with the operator's splits applied.
    pub(super) fn parts(&self, triage: &Triage<'_>) -> Vec<Part> {
        let (analysis, groups) = (&triage.analysis, triage.analysis.overview().groups);
        let part = |group: &triage::MessageGroup| Part {
            name: group_name(analysis, group, &self.context.options),
            selector: match group.values.iter().find(|it| it.path == "error") {
                Some(error) => with_condition(group.selector.as_ref(), &error.path, json!(error.value)),
                None => group.selector.clone(),
            },
            rule: group.selector.clone(),
            members: Vec::new(),
        };
        let mut waiting: Vec<_> = groups.iter().map(part).collect();
        for (index, row) in analysis.rows().iter().enumerate() {
            waiting[row.group()].members.push(index);
        }
        waiting.reverse();
        let mut parts = Vec::new();
        while let Some(part) = waiting.pop() {
            let saved = [true, false].into_iter().find_map(|by_kind| {
                let path = self.folder.state.answers.get(&part.split_key(triage, by_kind))?;
                Some(self.split(triage, &part, path, by_kind))
            });
            match saved.filter(|it| it.len() > 1) {
                Some(smaller) => waiting.extend(smaller.into_iter().rev()),
                None => parts.push(part),
            }
        }
        parts
    }

    /// One part for each kind of value at `path`, or else for each exact value. The largest is first.
    pub(super) fn split(&self, triage: &Triage<'_>, part: &Part, path: &str, by_kind: bool) -> Vec<Part> {
        let options = &self.context.options;
        let smaller = triage.analysis.split(&part.members, path, by_kind).into_iter().map(|subgroup| {
            let (pattern, example) =
                (subgroup.pattern.as_deref(), subgroup.values.first().and_then(Option::as_deref));
            let shown = example
                .map_or_else(|| self.text("values.none", &[]), |it| options.display_kind(path, pattern, it));
            Part {
                name: format!("{} · {}={shown}", part.name, options.display(path)),
                selector: with_condition(part.selector.as_ref(), path, json!(pattern.or(example))),
                rule: with_condition(part.rule.as_ref(), path, json!(subgroup.values)),
                members: subgroup.members,
            }
        });
        let mut smaller: Vec<_> = smaller.collect();
        smaller.sort_by_key(|it| std::cmp::Reverse(it.members.len()));
        smaller
    }

    /// Prints its heading, a sample, and its differences with the numbers that split by them.
    pub(super) fn show_part(
        &self,
        triage: &Triage<'_>,
        part: &Part,
        place: (usize, usize),
    ) -> Result<Differences, Error> {
        self.start_section();
        let heading = self.text("part.heading", &[("count", &part.members.len()), ("name", &part.name)]);
        self.print(&format!(
            "\n[{}/{}] {}",
            place.0,
            place.1,
            self.context.options.paint(Color::Bold, &heading)
        ))?;
        self.show_sample(triage, part.members[0], MAX_EXCERPT)?;
        let differences = triage.analysis.compare(&part.members);
        if !differences.fields.is_empty() {
            self.say("part.differs", &[])?;
        }
        for (index, line) in
            describe_differences(&triage.analysis, &differences, &self.context.options).iter().enumerate()
        {
            let number =
                if index < differences.fields.len() { format!("{:>2}  ", index + 1) } else { String::new() };
            self.print(&wrap(&format!("  {number}{line}")))?;
        }
        Ok(differences)
    }

    /// Prints a whole message for each value that differs, the rarest first.
    pub(super) fn show_samples(
        &self,
        triage: &Triage<'_>,
        part: &Part,
        differences: &Differences,
    ) -> Result<(), Error> {
        let mut values: Vec<_> = differences.fields.iter().flat_map(|field| &field.values).collect();
        values.sort_by_key(|it| it.count);
        let mut seen = BTreeSet::new();
        let samples = values.iter().map(|it| it.sample).chain(part.members.iter().copied().take(3));
        samples
            .filter(|it| seen.insert(*it))
            .take(MAX_SAMPLES)
            .try_for_each(|it| self.show_sample(triage, it, usize::MAX))
    }

    pub(super) fn show_sample(&self, triage: &Triage<'_>, index: usize, max: usize) -> Result<(), Error> {
        let body = triage
            .analysis
            .message(index)
            .and_then(|it| describe_body(&it.message, &self.context.options, max));
        let number = triage.analysis.rows()[index].place().number;
        self.print(&format!("  #{number} {}", body.unwrap_or_else(|| self.text("part.binary", &[]))))
    }
}
