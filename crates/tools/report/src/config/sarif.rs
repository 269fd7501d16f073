//! The config checker's diagnostics as SARIF 2.1.0, for code scanning.

use crate::config::{DiagnosticText, describe_error, localize, messages};
use crate::{Language, Options, sarif};
use config::{Analysis, Applicability, Diagnostic, Error, FileChange, Location, QueueReport, Rule};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{self, Write};

pub(super) fn write(analysis: &Analysis, options: Options, output: &mut dyn Write) -> io::Result<()> {
    let language = options.language;
    let rules: BTreeMap<_, _> = analysis.diagnostics().map(|(_, it)| (it.rule.id, it)).collect();
    let rules: Value = rules.values().map(|it| descriptor(it.rule, it.documentation, language)).collect();
    let run = json!({
        "tool": { "driver": { "name": "DLQ Lab settings", "version": env!("CARGO_PKG_VERSION"), "rules": rules } },
        "invocations": [{ "executionSuccessful": analysis.is_complete(), "toolExecutionNotifications": notifications(analysis, options) }],
        "columnKind": "unicodeCodePoints",
    });
    sarif::write(&run, || analysis.diagnostics().map(|(queue, it)| result(queue, it, options)), output)
}

fn descriptor(rule: &Rule, documentation: Option<&str>, language: Language) -> Value {
    let mut descriptor = json!({
        "id": rule.id,
        "shortDescription": { "text": localize(rule.title, language) },
        "fullDescription": { "text": localize(rule.explanation, language) },
        "help": { "text": localize(rule.help, language) },
        "defaultConfiguration": { "level": rule.severity },
    });
    if let Some(url) = documentation {
        descriptor["helpUri"] = url.into();
    }
    descriptor
}

fn result(queue: &QueueReport, diagnostic: &Diagnostic, options: Options) -> Value {
    let (text, location) = (DiagnosticText::with_flags(diagnostic, options.language), &diagnostic.location);
    let name = options.redacted(&queue.name);
    let mut result = json!({
        "ruleId": diagnostic.rule,
        "level": diagnostic.severity,
        "partialFingerprints": { "dlqLab/v1": diagnostic.fingerprint },
        "message": { "text": format!("{}: {} {}", sarif::escape(&name), text.statement(), text.help) },
        "locations": [{
            "physicalLocation": { "artifactLocation": artifact(&location.file), "region": region(location) },
            "logicalLocations": [{ "name": name, "kind": "resource" }],
        }],
    });
    // Viewers apply a fix with one click.
    if let Some(fix) = diagnostic.fix.as_ref().filter(|it| it.applicability == Applicability::Safe) {
        let changes: Value = fix.changes.iter().map(change).collect();
        result["fixes"] = json!([{ "description": { "text": text.help }, "artifactChanges": changes }]);
    }
    result
}

fn change(change: &FileChange) -> Value {
    let replacements = change.edits.iter().map(
        |it| json!({ "deletedRegion": region(&it.location), "insertedContent": { "text": it.replacement } }),
    );
    json!({ "artifactLocation": artifact(&change.file), "replacements": replacements.collect::<Value>() })
}

/// What was not checked or could not be decided.
fn notifications(analysis: &Analysis, options: Options) -> Value {
    let language = options.language;
    let problem = |level, it: &Error| notification(level, &describe_error(it, language), &it.file, it.line);
    let errors =
        analysis.errors.iter().map(|it| problem(if it.kind.is_unrelated() { "note" } else { "error" }, it));
    let warnings = analysis.warnings.iter().map(|it| problem("warning", it));
    let undecidable = messages::undecidable(analysis, options, str::to_owned)
        .map(|(queue, text)| notification("note", &text, &queue.location.file, queue.location.line));
    errors.chain(warnings).chain(undecidable).collect()
}

fn notification(level: &str, text: &str, file: &str, line: u32) -> Value {
    json!({
        "level": level,
        "message": { "text": sarif::escape(text) },
        "locations": [{ "physicalLocation": { "artifactLocation": artifact(file), "region": { "startLine": line } } }],
    })
}

fn region(location: &Location) -> Value {
    json!({
        "startLine": location.line,
        "startColumn": location.column,
        "endLine": location.end_line,
        "endColumn": location.end_column,
    })
}

fn artifact(name: &str) -> Value {
    sarif::artifact(name, "settings")
}
