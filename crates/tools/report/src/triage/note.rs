//! The decision note on one message, in Markdown. Of a queue message's body it contains only the operation ID and the hash.

use super::holds::why;
use super::{Report, id, tool_calls};
use crate::markdown;
use jiff::Timestamp;
use std::io::{self, Write};
use triage::{Body, Detail, GateResult, Row};

pub(super) fn write(report: &Report<'_>, output: &mut dyn Write) -> io::Result<()> {
    let detail = report.details().next().ok_or(io::ErrorKind::InvalidData)??;
    let row = report.rows().first().ok_or(io::ErrorKind::InvalidData)?;
    match detail.verdict.hold_code {
        Some(code) => writeln!(output, "# HOLD: {code}\n")?,
        None => writeln!(output, "# REDRIVE\n")?,
    }
    for (label, value) in fields(report, &detail) {
        if let Some(value) = value {
            writeln!(output, "- **{}**: {value}", report.lookup("note", label))?;
        }
    }
    writeln!(output)?;
    tool_calls::write_markdown(report, output)?;
    writeln!(output, "## {}\n", report.lookup("note", "gates"))?;
    for (number, result) in (1..).zip(&detail.verdict.gates) {
        writeln!(output, "{number}. {}", gate(report, row, result))?;
    }
    let overview = report.analysis.overview();
    let code = |value: &str| quote(report, value);
    let expected = report.analysis.terms().values("expect-unmatched").iter().map(|it| code(it));
    write_list(report, "note.expected", &expected.collect::<Vec<_>>(), output)?;
    write_list(report, "held.heading", &report.held_alerts(&code), output)?;
    write_list(report, "summary.evidence", &report.evidence(&overview, &code), output)?;
    write_list(report, "report.warnings", &report.notices(&code), output)?;
    write_list(report, "report.unreadable", &report.unreadable(&code), output)
}

/// Writes a section with a bulleted list, or nothing if the list is empty.
pub(super) fn write_list(
    report: &Report<'_>,
    heading: &str,
    items: &[String],
    output: &mut dyn Write,
) -> io::Result<()> {
    if !items.is_empty() {
        writeln!(output, "\n## {}\n", report.format(heading, &[]))?;
    }
    items.iter().try_for_each(|item| writeln!(output, "- {item}"))
}

/// Each field's label and value; `None` if it does not apply.
fn fields(
    report: &Report<'_>,
    Detail { input, message, verdict, .. }: &Detail,
) -> Vec<(&'static str, Option<String>)> {
    let or_unknown = |value: Option<String>| value.or_else(|| Some(report.lookup("note", "unknown")));
    let list = |items: Vec<String>| or_unknown((!items.is_empty()).then(|| items.join("; ")));
    let number = report.format("report.message", &[("number", &message.place.number)]);
    let location = report.location(*input, message.place.line, &|name| quote(report, name));
    let created = message.clocks.created.as_ref().map(|time| {
        let caveat = time.trap.map_or_default(|trap| format!(", {}", report.lookup("trap", trap)));
        format!("{} ({}{caveat})", timestamp(time.micros_since_epoch), quote(report, &time.source))
    });
    let deletion = verdict.deletion.as_ref();
    let attempts =
        message.attempts.iter().map(|it| format!("{} ({})", it.value, report.lookup("meaning", it.meaning)));
    let failure = [&message.failure.class, &message.failure.condition, &message.failure.message];
    let failure = failure.into_iter().flatten().map(|it| quote(report, &report.field("error", &it.value)));
    let source = message
        .source
        .iter()
        .map(|it| format!("{} {}", report.lookup("part", it.part), quote(report, &it.value)));
    let mut fields = vec![
        ("system", Some(format!("{}, {number}, {location}", message.system.name()))),
        ("now", Some(timestamp(report.analysis.now()))),
        (
            "message_id",
            report.rows().first().and_then(|row| report.message_id(row)).as_deref().map(markdown::code),
        ),
        ("operation", or_unknown(verdict.operation.as_deref().map(|id| quote(report, id)))),
        ("hash", or_unknown(message.body().and_then(Body::digest).as_deref().map(markdown::code))),
        ("created", or_unknown(created)),
        ("age", verdict.age_seconds.filter(|age| *age >= 0).map(|age| duration(report, age))),
        ("redrives", or_unknown(verdict.redrives.map(|it| it.to_string()))),
        ("redrives_after", verdict.redrives_after.map(|it| it.to_string())),
        ("budget", or_unknown(verdict.redrive_budget.map(|it| it.to_string()))),
        ("deletes", deletion.filter(|it| !it.is_past).map(|it| timestamp(it.at))),
        ("deleted", deletion.filter(|it| it.is_past).map(|it| timestamp(it.at))),
        ("waiting", (verdict.waiting > 0).then(|| verdict.waiting.to_string())),
        ("attempts", list(attempts.collect())),
        ("failure", list(failure.collect())),
        ("source", list(source.collect())),
    ];
    for warning in &message.warnings {
        let path = if warning.path.is_empty() {
            String::new()
        } else {
            format!(" ({})", quote(report, &warning.path))
        };
        fields.push(("warning", Some(report.lookup("caution", warning.code) + &path)));
    }
    fields
}

fn gate(report: &Report<'_>, row: &Row, result: &GateResult) -> String {
    let mut evidence = vec![report.lookup("basis", result.basis)];
    evidence.extend(result.path.as_deref().map(|path| quote(report, path)));
    // The note exists to record who decided, so the author is not redacted. A source can be a URL with a token.
    evidence.extend(result.author.iter().flat_map(|it| [markdown::code(&it.who), quote(report, &it.source)]));
    format!(
        "**{}** ({}), {}: {} ({})",
        report.lookup("gate", result.gate),
        id(result.gate),
        report.lookup("verdict", result.status),
        why(row, result.reason, report.options.language),
        evidence.join(", ")
    )
}

pub(super) fn quote(report: &Report<'_>, value: &str) -> String {
    markdown::code(&report.options.display(value))
}

pub(super) fn timestamp(micros: i64) -> String {
    Timestamp::from_microsecond(micros).map_or_else(|_| format!("{micros} µs"), |time| format!("{time:.0}"))
}

fn duration(report: &Report<'_>, seconds: i64) -> String {
    let (days, hours, minutes) = (seconds / 86_400, seconds / 3_600 % 24, seconds / 60 % 60);
    report.format(
        "note.duration",
        &[("days", &days), ("hours", &hours), ("minutes", &minutes), ("seconds", &(seconds % 60))],
    )
}
