//! The incident note on several messages, in Markdown: the groups, what was stated, and the held messages by cause.

use super::holds::cause_label;
use super::note::{quote, timestamp, write_list};
use super::summary::{MAX_GROUPS, abbreviate};
use super::{Report, tool_calls};
use crate::markdown;
use lifecycle::Gate;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use triage::{Cause, Overview, Phrasing, Reason, Row};

/// The terms that set limits.
const POLICY: &[&str] = &[
    "ttl",
    "budget",
    "supports",
    "retention",
    "dedupe",
    "id-column",
    "one-per-payload",
    "hold-copies",
    "not-copies",
];

pub(super) fn write(report: &Report<'_>, output: &mut dyn Write) -> io::Result<()> {
    let overview = report.analysis.overview();
    let code = |value: &str| quote(report, value);
    writeln!(output, "# {}\n", report.headline())?;
    let files = report.analysis.sources().iter().filter(|it| !it.name.is_empty()).map(|it| code(&it.name));
    let mut facts = vec![
        (report.lookup("note", "now"), timestamp(report.analysis.now())),
        (report.lookup("incident", "export"), abbreviate(files)),
    ];
    facts.extend(report.facts(&overview, &code));
    facts.push((report.lookup("incident", "policy"), policy(report)));
    for (label, value) in facts.iter().filter(|(_, value)| !value.is_empty()) {
        writeln!(output, "- **{label}**: {value}")?;
    }
    writeln!(output)?;
    tool_calls::write_markdown(report, output)?;
    write!(output, "## {}\n\n{}", report.lookup("summary", "groups"), groups(report, &overview))?;
    if let Some(omitted) = report.omitted_groups(&overview) {
        writeln!(output, "\n{omitted}")?;
    }
    let bases = overview.body_bases.iter();
    let bases =
        bases.map(|(reason, count)| format!("{}: {}", report.count(*count), report.lookup("why", reason)));
    for (heading, items) in [
        ("differences.heading", differences(report, &overview)),
        ("held.heading", report.held_alerts(&code)),
        ("incident.statements", statements(report, &overview)?),
        ("summary.evidence", report.evidence(&overview, &code)),
        ("incident.body", bases.collect()),
        ("report.warnings", report.warnings(&code)),
        ("report.unreadable", report.unreadable(&code)),
    ] {
        write_list(report, heading, &items, output)?;
    }
    write_held(report, &overview, output)
}

fn groups(report: &Report<'_>, overview: &Overview) -> String {
    let header = ["group", "messages", "age", "redrive", "hold"].map(|it| report.lookup("incident", it));
    let mut rows = vec![header.to_vec()];
    rows.extend(overview.groups.iter().take(MAX_GROUPS).map(|group| {
        vec![
            report.group_name(group, &|value| quote(report, value)),
            group.count.to_string(),
            report.age_range(group),
            group.redrive.to_string(),
            report.holds(&group.outcomes).unwrap_or_else(|| "0".to_owned()),
        ]
    }));
    markdown::table(&rows)
}

/// For each group that has any, the paths that differ and their counts.
fn differences(report: &Report<'_>, overview: &Overview) -> Vec<String> {
    let code = |value: &str| quote(report, value);
    let describe = |(group, members): (_, Vec<usize>)| {
        let lines = report.difference_counts(&report.analysis.compare(&members), &code);
        (!lines.is_empty()).then(|| format!("{}: {}", report.group_name(group, &code), lines.join("; ")))
    };
    overview.groups.iter().zip(report.members(MAX_GROUPS)).filter_map(describe).collect()
}

fn policy(report: &Report<'_>) -> String {
    let terms = report.analysis.terms();
    assignments(
        report,
        POLICY.iter().flat_map(|name| terms.values(name).iter().map(|value| (*name, value.as_str()))),
    )
}

fn assignments<'a>(report: &Report<'_>, terms: impl Iterator<Item = (&'a str, &'a str)>) -> String {
    terms.map(|(name, value)| quote(report, &format!("{name}={value}"))).collect::<Vec<_>>().join(", ")
}

/// Who vouched for which gates, then the statements on all messages and the rules.
fn statements(report: &Report<'_>, overview: &Overview) -> io::Result<Vec<String>> {
    // The verdicts also name the authors of statements that a program made without a terms file.
    let mut authors: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for detail in report.details() {
        for (position, result) in detail?.verdict.gates.into_iter().enumerate() {
            if let Some(author) = result.author {
                authors.entry((author.who, author.source)).or_default().insert(position);
            }
        }
    }
    let mut lines = Vec::new();
    for ((who, source), positions) in authors.into_iter().filter(|((who, _), _)| !who.is_empty()) {
        let gates: Vec<_> =
            positions.iter().map(|it| report.lookup("gate", lifecycle::REDRIVE_GATES[*it])).collect();
        lines.push(report.format(
            "incident.author",
            &[
                ("who", &markdown::code(&who)),
                ("source", &quote(report, &source)),
                ("gates", &gates.join(", ")),
            ],
        ));
    }
    let terms = report.analysis.terms();
    let expected = terms.values("expect-unmatched").iter().map(|value| ("expect-unmatched", value.as_str()));
    let common = assignments(report, terms.statements().chain(expected));
    if !common.is_empty() {
        lines.push(format!("{}: {common}", report.lookup("summary", "all")));
    }
    for (rule, matches) in report.analysis.terms().rules().iter().zip(&overview.rule_matches) {
        let selector = report.selector(serde_json::to_value(rule.selector())?);
        lines.push(report.format(
            "incident.rule",
            &[
                ("messages", &report.count(*matches)),
                ("selector", &quote(report, &selector)),
                ("statements", &assignments(report, rule.statements())),
            ],
        ));
    }
    Ok(lines)
}

/// Lists every held message once, by its ID or else by its position.
fn write_held(report: &Report<'_>, overview: &Overview, output: &mut dyn Write) -> io::Result<()> {
    let mut causes: BTreeMap<_, BTreeMap<_, (_, Vec<&Row>)>> = BTreeMap::new();
    for row in report.rows() {
        // No other answer can release a message that has no operation ID.
        let no_id = row
            .reason(Gate::Identity)
            .filter(|it| *it == Reason::IdNotChosen && row.cause() == Cause::Unanswered);
        if let Some((gate, reason)) = no_id.map(|it| (Gate::Identity, it)).or_else(|| row.deciding()) {
            let (_, rows) = causes
                .entry(row.cause())
                .or_default()
                .entry((reason, Phrasing::of(row, reason)))
                .or_insert((gate, Vec::new()));
            rows.push(row);
        }
    }
    if !causes.is_empty() {
        writeln!(output, "\n## {}", report.lookup("summary", "held"))?;
    }
    for (cause, reasons) in causes {
        let count = reasons.values().map(|(_, rows)| rows.len()).sum();
        let label = cause_label(cause, &overview.outcomes, report.options.language);
        writeln!(output, "\n### {label}: {}", report.count(count))?;
        for ((reason, phrasing), (gate, rows)) in reasons {
            let names: Vec<String> = rows.into_iter().map(|row| name(report, row)).collect();
            writeln!(output, "\n{}\n\n{}", report.explain((gate, reason), phrasing), names.join(", "))?;
        }
    }
    Ok(())
}

fn name(report: &Report<'_>, row: &Row) -> String {
    if let Some(id) = report.message_id(row) {
        // Resolving an unknown effect means asking the downstream system, which knows only the operation ID.
        let operation = row
            .operation()
            .filter(|_| row.cause() == Cause::EffectUnknown && row.operation() != row.message_id());
        return markdown::code(&id) + &operation.map_or_default(|it| format!(" ({})", quote(report, it)));
    }
    let code = |value: &str| quote(report, value);
    let detail = row.operation().map_or_else(|| report.location(row.input(), row.place().line, &code), code);
    format!("{} ({detail})", report.format("report.message", &[("number", &row.place().number)]))
}
