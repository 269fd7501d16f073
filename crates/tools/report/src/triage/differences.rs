//! What differs within a group of messages, as lines for people.

use super::Report;
use super::summary::{Quote, abbreviate};
use crate::options::MAX_SCANNED;
use crate::redaction::hide_secret_fields;
use crate::text::truncate;
use crate::{Options, printable, redact};
use std::collections::BTreeSet;
use triage::{CountedValue, Differences, DifferingField, Message};

/// How many characters of a value are shown, unless two would then look alike.
const MAX_VALUE: usize = 60;

/// How many of the fields that differ only in IDs are named.
const MAX_MASKED: usize = 12;

/// The first `max` characters of the body, on one line; `None` unless it is text.
pub(super) fn body(message: &Message, options: Options, max: usize) -> Option<String> {
    let mut text = message.body()?.text()?.split_whitespace().collect::<Vec<_>>().join(" ");
    if options.redact {
        let hidden = hide_secret_fields(&text, options.language);
        text = redact(&truncate(&hidden, max.saturating_add(MAX_SCANNED)), options.language).into_owned();
    }
    Some(printable(&truncate(&text, max)).into_owned())
}

impl Report<'_> {
    /// The row indexes of each group's messages.
    pub(super) fn members(&self, groups: usize) -> Vec<Vec<usize>> {
        let mut members = vec![Vec::new(); groups];
        for (index, row) in self.analysis.rows().iter().enumerate().filter(|(_, row)| row.group() < groups) {
            members[row.group()].push(index);
        }
        members
    }

    /// One line for each field, then what was not compared.
    pub(super) fn differences(&self, differences: &Differences) -> Vec<String> {
        let quote = |path: &str| self.options.display(path);
        let fields = differences.fields.iter().map(|field| {
            let whole: Vec<_> = field.values.iter().map(|it| self.value(field, it)).collect();
            let starts: BTreeSet<_> = whole.iter().map(|it| truncate(it, MAX_VALUE)).collect();
            let max = if field.is_shape() || starts.len() < whole.len() { usize::MAX } else { MAX_VALUE };
            let values = whole
                .iter()
                .zip(&field.values)
                .map(|(text, it)| format!("{} ({})", truncate(text, max), it.count));
            let separator = if field.is_shape() { "; " } else { ", " };
            format!("{}: {}", quote(&field.path), values.collect::<Vec<_>>().join(separator))
        });
        fields.chain(self.not_compared(differences, &quote)).collect()
    }

    /// The paths and counts without the values, which a ticket must not get.
    pub(super) fn difference_counts(&self, differences: &Differences, quote: Quote<'_>) -> Vec<String> {
        let fields = differences.fields.iter().map(|field| {
            let counts: Vec<_> = field.values.iter().map(|it| it.count.to_string()).collect();
            format!("{}: {}", quote(&field.path), counts.join(" + "))
        });
        fields.chain(self.not_compared(differences, quote)).collect()
    }

    fn not_compared(&self, differences: &Differences, quote: Quote<'_>) -> Vec<String> {
        let Differences { masked, omitted, unparsed, is_incomplete, .. } = differences;
        let paths = abbreviate(omitted.iter().map(|path| quote(path)));
        let mut names: Vec<_> = masked.iter().take(MAX_MASKED).map(|path| quote(path)).collect();
        names.extend(masked.get(MAX_MASKED).map(|_| "…".to_owned()));
        let lines = [
            (!masked.is_empty(), self.format("differences.masked", &[("paths", &names.join(", "))])),
            (!omitted.is_empty(), self.format("differences.omitted", &[("paths", &paths)])),
            (*unparsed > 0, self.format("differences.unparsed", &[("count", unparsed)])),
            (*is_incomplete, self.format("differences.incomplete", &[])),
        ];
        lines.into_iter().filter_map(|(applies, line)| applies.then_some(line)).collect()
    }

    fn value(&self, field: &DifferingField, counted: &CountedValue) -> String {
        let Some(value) = &counted.value else { return self.format("differences.absent", &[]) };
        if !field.is_shape() {
            return self.options.display_kind(&field.path, counted.pattern.as_deref(), value);
        }
        let shapes = field.values.iter().filter_map(|it| it.value.as_deref());
        let shapes: Vec<BTreeSet<&str>> = shapes.map(|shape| shape.split(", ").collect()).collect();
        let own = value.split(", ").filter(|name| !shapes.iter().all(|shape| shape.contains(name)));
        match abbreviate(own.map(|name| self.options.display(name))) {
            names if names.is_empty() => self.format("differences.common", &[]),
            names => format!("+ {names}"),
        }
    }
}
