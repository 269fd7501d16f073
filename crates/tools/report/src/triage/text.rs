//! The triage report for a terminal: what is in the export, why messages are held, and what to answer next.

use super::summary::MAX_GROUPS;
use super::{Report, differences, questions, tool_calls};
use crate::{Color, Table};
use std::io::{self, Write};
use std::iter;
use triage::{Cause, MessageGroup, Overview, Phrasing};

/// Up to this many messages are also listed one by one.
const MAX_ITEMIZED: usize = 10;

/// How many characters of a sample body are shown.
const MAX_SAMPLE: usize = 300;

pub(super) fn write(report: &Report<'_>, output: &mut dyn Write) -> io::Result<()> {
    let overview = report.analysis.overview();
    let quote = |value: &str| report.options.display(value);
    writeln!(output, "{}", report.options.paint(Color::Bold, &report.headline()))?;
    for (label, value) in report.facts(&overview, &quote) {
        writeln!(output, "{label}: {value}")?;
    }
    writeln!(output)?;
    let mut calls = Vec::new();
    tool_calls::write_text(report, &mut calls)?;
    output.write_all(&calls)?;

    let is_short = report.rows().len() <= MAX_ITEMIZED;
    // The list of calls already describes a short agent run.
    let shows_groups = calls.is_empty() || !is_short || report.analysis.terms().get("by").is_some();
    let sections = [
        (
            "summary.groups",
            if shows_groups && report.is_whole() { groups(report, &overview) } else { Vec::new() },
        ),
        if is_short {
            ("summary.decisions", decisions(report))
        } else {
            ("summary.held", causes(report, &overview))
        },
        ("held.heading", report.held_alerts(&quote)),
        ("summary.evidence", report.evidence(&overview, &quote)),
        ("report.unreadable", report.unreadable(&quote)),
        ("report.warnings", report.warnings(&quote)),
        ("report.questions", questions::lines(report, &overview)?),
    ];
    for (index, (heading, lines)) in sections.iter().filter(|(_, lines)| !lines.is_empty()).enumerate() {
        if index > 0 {
            writeln!(output)?;
        }
        writeln!(output, "{}", report.options.paint(Color::Bold, &report.format(heading, &[])))?;
        for line in lines.join("\n").lines() {
            writeln!(output, "{}{line}", if line.is_empty() { "" } else { "  " })?;
        }
    }
    Ok(())
}

fn groups(report: &Report<'_>, overview: &Overview) -> Vec<String> {
    let options = report.options;
    let mut lines = Vec::new();
    for (group, members) in overview.groups.iter().zip(report.members(MAX_GROUPS)) {
        let mut table = Table::default();
        if group.redrive > 0 {
            table.row(["", &options.paint(Color::Green, "REDRIVE"), &group.redrive.to_string()]);
        }
        if let Some(holds) = report.holds(&group.outcomes) {
            table.row(["", &options.paint(Color::Yellow, "HOLD"), &holds]);
        }
        let found = report.analysis.compare(&members);
        let mut differences = report.differences(&found);
        // What was not compared shares the last field's line, so that the questions stay on the screen.
        let last = differences.split_off(found.fields.len().saturating_sub(1)).join(" · ");
        differences.extend((!last.is_empty()).then_some(last));
        let labels = [report.lookup("differences", "label")].into_iter().chain(iter::repeat(String::new()));
        for (label, line) in labels.zip(differences) {
            table.row(["", &label, &line]);
        }
        lines.push(self::group(report, group, table));
    }
    lines.extend(report.omitted_groups(overview));
    lines
}

/// A group's heading, the rows of `table`, its ages and a sample.
fn group(report: &Report<'_>, group: &MessageGroup, mut table: Table) -> String {
    let options = report.options;
    table.row(["", &report.lookup("note", "age"), &report.age_range(group)]);
    if let Some(sample) = sample(report, group) {
        table.row(["", &report.lookup("summary", "sample"), &options.paint(Color::Dim, &sample)]);
    }
    let name = report.group_name(group, &|value| options.display(value));
    format!("{}: {name}\n{table}", options.paint(Color::Bold, &report.count(group.count)))
}

/// The number of a group's sample message, and the start of its body or else its ID.
fn sample(report: &Report<'_>, group: &MessageGroup) -> Option<String> {
    let message = report.analysis.message(group.sample)?.message;
    let body = differences::body(&message, *report.options, MAX_SAMPLE);
    let text = body.or_else(|| report.message_id(&report.analysis.rows()[group.sample])).unwrap_or_default();
    Some(format!("#{} {text}", message.place.number))
}

fn decisions(report: &Report<'_>) -> Vec<String> {
    let options = report.options;
    let mut table = Table::default();
    for row in report.rows() {
        let mut cells = vec![format!("#{}", row.place().number)];
        if report.analysis.sources().len() > 1 {
            cells.push(report.location(row.input(), row.place().line, &|name| options.display(name)));
        }
        let id = row.operation().map(|id| options.display(id)).or_else(|| report.message_id(row));
        let id = id.unwrap_or_else(|| "–".to_owned());
        match row.deciding() {
            None => cells.extend([options.paint(Color::Green, "REDRIVE"), id]),
            Some((gate, reason)) => cells.extend([
                options.paint(Color::Yellow, "HOLD"),
                id,
                report.explain((gate, reason), Phrasing::of(row, reason)),
            ]),
        }
        table.row(cells);
    }
    vec![table.to_string()]
}

/// The holds that the open questions do not already explain.
fn causes(report: &Report<'_>, overview: &Overview) -> Vec<String> {
    let mut table = Table::default();
    for outcome in overview.outcomes.iter().filter(|it| it.cause != Cause::Unanswered) {
        let Some(hold) = outcome.gate.zip(outcome.reason) else { continue };
        for phrasing in [Phrasing::Plain, Phrasing::PossibleCopy, Phrasing::AlreadySent] {
            let count = phrasing.count(outcome);
            if count == 0 {
                continue;
            }
            let label = match phrasing {
                Phrasing::PossibleCopy => report.lookup("possible_copy", "label"),
                Phrasing::Plain | Phrasing::AlreadySent => report.lookup("cause", outcome.cause),
            };
            table.row([count.to_string(), label, report.explain(hold, phrasing)]);
        }
    }
    table.to_string().lines().map(str::to_owned).collect()
}
