//! The report section for an agent run: each tool call's arguments and outcome, with repeats and unknown effects flagged.

use super::Report;
use crate::redaction::hide_secret_fields;
use crate::text::truncate;
use crate::{Color, Table, markdown};
use std::io::{self, Write};
use triage::ToolCall;

/// The most characters shown of a value. The JSON report has all of it.
const MAX_CHARACTERS: usize = 200;

/// Writes the section and a blank line for a terminal, or nothing if there is no tool call.
pub(super) fn write_text(report: &Report<'_>, output: &mut dyn Write) -> io::Result<()> {
    let calls = calls(report);
    if calls.is_empty() {
        return Ok(());
    }
    let mut table = Table::default();
    let mut thread = None;
    for call in &calls {
        if call.thread != thread {
            thread.clone_from(&call.thread);
            let name = value(report, thread.as_deref());
            table.row(["", "", &format!("{}: {name}", report.lookup("tool_calls", "thread"))]);
        }
        let [tool, arguments] = [&call.tool, &call.arguments].map(|it| value(report, it.as_deref()));
        table.row(["", &call.number.to_string(), &format!("{tool} {arguments}")]);
        table.row(["", "", &report.options.paint(Color::Yellow, &status(report, call))]);
        if let Some(error) = &call.error {
            table.row(["", "", &value(report, Some(error))]);
        }
    }
    let heading = report.options.paint(Color::Bold, &report.lookup("tool_calls", "heading"));
    writeln!(output, "{heading}\n{table}")?;
    write_advice(report, &calls, output)
}

/// Writes the section and a blank line as Markdown, or nothing if there is no tool call.
pub(super) fn write_markdown(report: &Report<'_>, output: &mut dyn Write) -> io::Result<()> {
    let calls = calls(report);
    if calls.is_empty() {
        return Ok(());
    }
    let header = ["call", "tool", "arguments", "outcome", "error"].map(|it| report.lookup("tool_calls", it));
    let mut rows = vec![header.to_vec()];
    for call in &calls {
        let error = call.error.as_deref().map(|text| report.field("error", text));
        let [tool, arguments, error] = [&call.tool, &call.arguments, &error]
            .map(|it| it.as_deref().map_or_default(|it| markdown::code(&value(report, Some(it)))));
        rows.push(vec![call.number.to_string(), tool, arguments, status(report, call), error]);
    }
    let heading = report.lookup("tool_calls", "heading");
    writeln!(output, "## {heading}\n\n{}\n", markdown::table(&rows).trim_end())?;
    write_advice(report, &calls, output)
}

/// The calls, without the arguments that are named like secrets.
fn calls(report: &Report<'_>) -> Vec<ToolCall> {
    let mut calls = report.analysis.tool_calls();
    if report.options.redact {
        for arguments in calls.iter_mut().filter_map(|call| call.arguments.as_mut()) {
            *arguments = hide_secret_fields(arguments, report.options.language);
        }
    }
    calls
}

fn write_advice(report: &Report<'_>, calls: &[ToolCall], output: &mut dyn Write) -> io::Result<()> {
    if calls.iter().any(|call| call.unknown_effect) {
        writeln!(output, "{}\n", report.lookup("tool_calls", "advice"))?;
    }
    Ok(())
}

/// The outcome and its flags.
fn status(report: &Report<'_>, call: &ToolCall) -> String {
    let mut parts = vec![report.lookup("call_outcome", call.outcome)];
    parts.extend(call.repeats.map(|first| report.format("tool_calls.repeats", &[("number", &first)])));
    parts.extend(call.unknown_effect.then(|| report.lookup("tool_calls", "unknown_effect")));
    parts.extend(call.approved_by_name.then(|| report.lookup("tool_calls", "approved_by_name")));
    parts.join(" · ")
}

/// Redacts before truncating, because half a secret no longer matches its pattern.
fn value(report: &Report<'_>, text: Option<&str>) -> String {
    truncate(&report.options.display(text.unwrap_or("–")), MAX_CHARACTERS).into_owned()
}
