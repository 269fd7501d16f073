//! The JSON report.

use super::messages::DiagnosticText;
use super::summary::Totals;
use crate::{Options, write_json};
use config::{Analysis, Caveat, Error, QueueReport};
use serde::{Serialize, Serializer};
use serde_json::{Value, json};
use std::io::{self, Write};

const VERSION: u32 = 1;

/// The members that are never redacted: programs apply the edits, open the files and links, and match the fingerprints.
const EXACT: [&str; 4] = ["edits", "file", "fingerprint", "link"];

#[derive(Serialize)]
struct Document<'a> {
    version: u32,
    files: &'a [String],
    queues: Queues<'a>,
    errors: &'a [Error],
    warnings: &'a [Error],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    caveats: Vec<Caveat>,
    summary: Totals,
}

/// Converts one queue at a time, so that a large report is streamed.
struct Queues<'a> {
    reports: &'a [QueueReport],
    options: Options,
}

impl Serialize for Queues<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.reports.iter().map(|it| queue(it, self.options)))
    }
}

pub(super) fn write(analysis: &Analysis, options: Options, output: &mut dyn Write) -> io::Result<()> {
    let mut caveats = analysis.caveats.clone();
    for caveat in &mut caveats {
        caveat.subject = options.redacted(&caveat.subject).into_owned();
    }
    let document = Document {
        version: VERSION,
        files: &analysis.files,
        queues: Queues { reports: &analysis.queues, options },
        errors: &analysis.errors,
        warnings: &analysis.warnings,
        caveats,
        summary: Totals::of(analysis),
    };
    write_json(&document, true, output)
}

fn queue(queue: &QueueReport, options: Options) -> Value {
    let mut value = json!(queue);
    redact_strings(&mut value, options);
    for (index, diagnostic) in queue.diagnostics.iter().enumerate() {
        value["diagnostics"][index]["text"] = json!(DiagnosticText::new(diagnostic, options.language));
    }
    value
}

fn redact_strings(value: &mut Value, options: Options) {
    match value {
        Value::String(text) => *text = options.redacted(text).into_owned(),
        Value::Array(items) => items.iter_mut().for_each(|it| redact_strings(it, options)),
        Value::Object(members) => {
            let shown = members.iter_mut().filter(|(name, _)| !EXACT.contains(&name.as_str()));
            shown.for_each(|(_, it)| redact_strings(it, options));
        }
        _ => {}
    }
}
