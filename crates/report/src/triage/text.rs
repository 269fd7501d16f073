//! The triage report for a terminal: a summary, one line per message, then warnings and open questions.

use super::{Report, id, ledger_summary};
use crate::{Color, Table};
use intake::{Question, Row};
use lifecycle::REDRIVE_GATES;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

/// How many rows are aligned together, which bounds memory on a large export.
const ROWS_PER_TABLE: usize = 10_000;

/// How many message numbers are listed with a warning.
const MAX_LISTED: usize = 5;

pub(super) fn write(report: &Report<'_>, output: &mut dyn Write) -> io::Result<()> {
    writeln!(output, "{}\n", summary(report))?;
    for rows in report.rows().chunks(ROWS_PER_TABLE) {
        let mut table = Table::default();
        for row in rows {
            table.row(cells(report, row));
        }
        write!(output, "{table}")?;
    }
    for (heading, table) in
        [("unreadable", unreadable(report)), ("warnings", warnings(report)), ("questions", questions(report))]
    {
        let table = table.to_string();
        if !table.is_empty() {
            write!(
                output,
                "\n{}\n{table}",
                report.options.paint(Color::Bold, &report.lookup("report", heading))
            )?;
        }
    }
    if let Some(ledger) = ledger_summary(report.analysis, report.options.language) {
        writeln!(output, "\n{ledger}")?;
    }
    Ok(())
}

fn count(report: &Report<'_>, count: usize) -> String {
    report.format(if count == 1 { "report.one_message" } else { "report.messages" }, &[("count", &count)])
}

fn summary(report: &Report<'_>) -> String {
    let rows = report.rows();
    let held = rows.iter().filter(|row| row.stopped().is_some()).count();
    let mut seen = BTreeSet::new();
    let systems: Vec<&str> =
        rows.iter().map(|row| row.system().name()).filter(|name| seen.insert(*name)).collect();
    report.format(
        "report.summary",
        &[
            ("systems", &systems.join(", ")),
            ("messages", &count(report, rows.len())),
            ("redrive", &(rows.len() - held)),
            ("held", &held),
        ],
    )
}

fn cells(report: &Report<'_>, row: &Row) -> Vec<String> {
    let options = report.options;
    let mut cells = vec![row.place().number.to_string()];
    if report.analysis.sources().len() > 1 {
        cells.push(report.location(row.input(), row.place().line));
    }
    let operation = options.display(row.operation().unwrap_or("–"));
    match row.stopped() {
        None => cells.extend([options.paint(Color::Green, "REDRIVE"), operation]),
        Some((gate, reason)) => {
            let number = REDRIVE_GATES.iter().take_while(|it| **it != gate).count() + 1;
            let gate = format!("{number} {}", report.lookup("gate", gate));
            cells.extend([
                options.paint(Color::Yellow, "HOLD"),
                operation,
                gate,
                report.lookup("why", reason),
            ]);
        }
    }
    cells
}

fn unreadable(report: &Report<'_>) -> Table {
    let mut table = Table::default();
    for record in report.analysis.unreadable() {
        table.row([
            String::new(),
            report.location(record.input, record.place.line),
            report.lookup("flaw", record.flaw),
        ]);
    }
    table
}

fn warnings(report: &Report<'_>) -> Table {
    let mut affected: BTreeMap<(&str, &str), Vec<u32>> = BTreeMap::new();
    for row in report.rows() {
        for warning in row.warnings() {
            affected.entry(warning).or_default().push(row.place().number);
        }
    }
    let mut table = Table::default();
    for ((code, path), numbers) in affected {
        let mut listed: Vec<String> =
            numbers.iter().take(MAX_LISTED).map(|number| format!("#{number}")).collect();
        listed.extend((numbers.len() > MAX_LISTED).then(|| "…".to_owned()));
        let messages = format!("{} ({})", count(report, numbers.len()), listed.join(", "));
        table.row([String::new(), messages, report.options.display(path), report.lookup("caution", code)]);
    }
    table
}

fn questions(report: &Report<'_>) -> Table {
    let mut waiting: BTreeMap<(Question, &str), usize> = BTreeMap::new();
    for row in report.rows() {
        if let Some(question) = row.inquiry().next {
            *waiting.entry((question, flag(question, row))).or_default() += 1;
        }
    }
    let mut table = Table::default();
    for ((question, flag), messages) in waiting {
        let text = match question {
            // The flag means yes, so the question must ask for the safe case.
            Question::Effect => report.lookup("report", "confirm_effect"),
            _ => report.lookup("question", format!("{}.ask", id(question))),
        };
        table.row(["", &count(report, messages), &text, flag]);
    }
    table
}

/// The command-line option that answers a question.
fn flag(question: Question, row: &Row) -> &'static str {
    match question {
        Question::Dead => "--dead",
        Question::Approval => "--approved",
        Question::Fix => "--fixed",
        Question::Schema if row.schema().is_some() => "--supports",
        Question::Schema => "--schema-supported",
        Question::Effect => "--effect-known",
        Question::Creation => "--created",
        Question::TimeToLive => "--ttl",
        Question::Operation => "--operation",
        Question::Encoding => "--encoding",
        Question::Original => "--original",
        Question::Redrives => "--redrives",
        Question::RedriveBudget => "--budget",
    }
}
