//! The JSON report.

use super::messages::DiagnosticText;
use super::summary::Totals;
use crate::{Language, write_json};
use serde::{Serialize, Serializer};
use serde_json::{Value, json};
use settings::{Analysis, Caveat, Error, QueueReport};
use std::io::{self, Write};

const VERSION: u32 = 1;

#[derive(Serialize)]
struct Document<'a> {
    version: u32,
    files: &'a [String],
    queues: Queues<'a>,
    errors: &'a [Error],
    warnings: &'a [Error],
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    caveats: &'a [Caveat],
    summary: Totals,
}

/// Converts one queue at a time, so that a large report is streamed.
struct Queues<'a> {
    reports: &'a [QueueReport],
    language: Language,
}

impl Serialize for Queues<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.reports.iter().map(|it| queue(it, self.language)))
    }
}

pub(super) fn write(analysis: &Analysis, language: Language, output: &mut dyn Write) -> io::Result<()> {
    let document = Document {
        version: VERSION,
        files: &analysis.files,
        queues: Queues { reports: &analysis.queues, language },
        errors: &analysis.errors,
        warnings: &analysis.warnings,
        caveats: &analysis.caveats,
        summary: Totals::of(analysis),
    };
    write_json(&document, true, output)
}

fn queue(queue: &QueueReport, language: Language) -> Value {
    let mut value = json!(queue);
    for (index, diagnostic) in queue.diagnostics.iter().enumerate() {
        value["diagnostics"][index]["text"] = json!(DiagnosticText::new(diagnostic, language));
    }
    value
}
