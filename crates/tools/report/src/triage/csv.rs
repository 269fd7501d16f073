//! The triage report as CSV: one row per message, then one per unreadable record.

use super::holds::why;
use super::{Report, decision, id};
use crate::CsvWriter;
use std::collections::BTreeMap;
use std::io::{self, Write};
use triage::Phrasing;

const HEADER: [&str; 14] = [
    "number",
    "line",
    "format",
    "operation_id",
    "decision",
    "gate",
    "why",
    "sha256",
    "redrives",
    "reason",
    "warnings",
    "file",
    "message_id",
    "cause",
];

pub(super) fn write(report: &Report<'_>, output: &mut dyn Write) -> io::Result<()> {
    let mut csv = CsvWriter::new(output);
    csv.row(HEADER)?;
    // A reason belongs to one gate, so its cells are translated once.
    let mut translated = BTreeMap::new();
    for row in report.rows() {
        let (gate, reason) = row.stopped().unzip();
        let phrasing = reason.map(|it| Phrasing::of(row, it));
        let [decision, gate, why] = &*translated.entry((reason, phrasing)).or_insert_with(|| {
            [
                decision(gate),
                gate.map_or_default(|gate| report.lookup("gate", gate)),
                reason.map_or_default(|reason| why(row, reason, report.options.language).to_owned()),
            ]
        });
        let mut warnings: Vec<&str> = row.warnings().map(|(code, _)| code).collect();
        warnings.sort_unstable();
        warnings.dedup();
        csv.row([
            row.place().number.to_string().as_str(),
            &row.place().line.to_string(),
            row.system().as_str(),
            row.operation().unwrap_or_default(),
            decision,
            gate,
            why,
            &row.sha256().unwrap_or_default(),
            &row.redrives().map_or_default(|count| count.to_string()),
            reason.map_or("", triage::Reason::id),
            &warnings.join(" "),
            report.file(row.input()),
            row.message_id().unwrap_or_default(),
            row.cause().id(),
        ])?;
    }
    for record in report.analysis.unreadable() {
        let [number, line] = [record.place.number, record.place.line].map(|it| it.to_string());
        let (why, reason) = (report.lookup("flaw", record.flaw), id(record.flaw));
        csv.row([
            number.as_str(),
            &line,
            "",
            "",
            "HOLD:unreadable",
            "",
            &why,
            "",
            "",
            &reason,
            "",
            report.file(record.input),
            "",
            "unreadable",
        ])?;
    }
    csv.finish()
}
