//! JSON reports: the released shape for one input, and the versioned shape for several.

use super::messages::DiagnosticText;
use super::summary::Totals;
use crate::{Language, write_json};
use serde::{Serialize, Serializer};
use serde_json::{Value, json};
use settings::{Analysis, Caveat, Diagnostic, Error, Fix, OpenQuestion, QueueReport, Source};
use std::io::{self, Write};

const VERSION: u32 = 1;

#[derive(Serialize)]
#[serde(untagged)]
enum Document<'a> {
    File {
        format: &'a str,
        hearings: Queues<'a>,
        #[serde(skip_serializing_if = "<[_]>::is_empty")]
        caveats: &'a [Caveat],
    },
    Project {
        version: u32,
        files: &'a [String],
        queues: Queues<'a>,
        errors: &'a [Error],
        warnings: &'a [Error],
        #[serde(skip_serializing_if = "<[_]>::is_empty")]
        caveats: &'a [Caveat],
        summary: Totals,
    },
}

/// Converts one queue at a time, so that a large report is streamed.
struct Queues<'a> {
    reports: &'a [QueueReport],
    language: Language,
    convert: fn(&QueueReport, Language) -> Value,
}

impl Serialize for Queues<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.reports.iter().map(|it| (self.convert)(it, self.language)))
    }
}

pub(super) fn write(analysis: &Analysis, language: Language, output: &mut dyn Write) -> io::Result<()> {
    let ([_], Some(first)) = (&analysis.files[..], analysis.queues.first()) else {
        return write_project_json(analysis, language, output);
    };
    let hearings = Queues { reports: &analysis.queues, language, convert: released_queue };
    write_json(&Document::File { format: first.system, hearings, caveats: &analysis.caveats }, true, output)
}

/// Writes the versioned shape, so that a directory's report does not depend on how many files it has.
///
/// # Errors
/// When `output` fails.
pub fn write_project_json(analysis: &Analysis, language: Language, output: &mut dyn Write) -> io::Result<()> {
    let document = Document::Project {
        version: VERSION,
        files: &analysis.files,
        queues: Queues { reports: &analysis.queues, language, convert: queue },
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

/// Unlike [`settings::Report`], this includes later rules and systems, so it agrees with the exit status.
fn released_queue(queue: &QueueReport, language: Language) -> Value {
    let settings = queue
        .settings
        .iter()
        .map(|it| json!({ "name": it.id, "value": it.value, "source": Source::from(&it.origin) }));
    let mut value = json!({
        "queue": queue.name,
        "dlq": queue.dlq,
        "reader": queue.consumer,
        "settings": settings.collect::<Value>(),
        "findings": queue.diagnostics.iter().map(|it| released_diagnostic(it, language)).collect::<Value>(),
        "questions": queue.questions.iter().map(released_question).collect::<Value>(),
        "margins": queue.margins,
        "changes": queue.adjustments.iter().map(released_fix).collect::<Value>(),
        "link": queue.link,
        "status": queue.status,
    });
    if !queue.caveats.is_empty() {
        value["caveats"] = json!(queue.caveats);
    }
    value
}

fn released_diagnostic(diagnostic: &Diagnostic, language: Language) -> Value {
    let adjustable = diagnostic.adjustable.as_ref();
    json!({
        "code": diagnostic.rule,
        "harm": diagnostic.rule.harm,
        "after": diagnostic.measure.after,
        "tries": diagnostic.measure.attempts,
        "kept": diagnostic.measure.kept,
        "refused": diagnostic.reason,
        "run": diagnostic.trace,
        "mend": diagnostic.fix.as_ref().map(released_fix),
        "turn": adjustable.map(|it| json!({ "id": it.id, "name": it.setting, "value": it.value, "most": it.max })),
        "fix_applicability": diagnostic.fix.as_ref().map(|it| it.applicability),
        "fix_risk": diagnostic.fix.as_ref().and_then(|it| it.risk),
        "severity": diagnostic.severity,
        "location": diagnostic.location,
        "text": DiagnosticText::new(diagnostic, language),
    })
}

fn released_question(question: &OpenQuestion) -> Value {
    let adds = question
        .consequences
        .iter()
        .map(|it| json!({ "answer": it.answer, "codes": it.rules, "from": it.threshold }));
    json!({ "id": question.id, "answer_id": question.answer_id, "kind": question.kind, "adds": adds.collect::<Value>() })
}

fn released_fix(fix: &Fix) -> Value {
    let change = fix.changes.first();
    json!({
        "finding": fix.rule,
        "line": change.map(|it| it.line),
        "old": change.map_or("", |it| &it.before),
        "new": change.map(|it| &it.after).or(fix.command.as_ref()),
        "value": fix.duration,
    })
}
