//! The config checker's diagnostics as SARIF 2.1.0, for code scanning.

use crate::config::{DiagnosticText, error_message, localize};
use crate::{Language, sarif};
use serde_json::{Value, json};
use settings::{Analysis, Applicability, Diagnostic, Error, FileChange, Location, QueueReport, Rule};
use std::collections::BTreeMap;
use std::io::{self, Write};

pub(super) fn write(analysis: &Analysis, language: Language, output: &mut dyn Write) -> io::Result<()> {
    let rules: BTreeMap<_, _> = analysis.diagnostics().map(|(_, it)| (it.rule.id, it)).collect();
    let rules: Value = rules.values().map(|it| descriptor(it.rule, it.documentation, language)).collect();
    let notifications: Value = analysis.errors.iter().map(|it| notification(it, language)).collect();
    let mut run = json!({
        "tool": { "driver": { "name": "DLQ Lab settings", "version": env!("CARGO_PKG_VERSION"), "rules": rules } },
        "invocations": [{ "executionSuccessful": analysis.is_complete(), "toolExecutionNotifications": notifications }],
        "columnKind": "unicodeCodePoints",
    });
    // Assigned afterwards, because `json!` would copy them.
    run["results"] = analysis.diagnostics().map(|(queue, it)| result(queue, it, language)).collect();
    sarif::write(run, output)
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

fn result(queue: &QueueReport, diagnostic: &Diagnostic, language: Language) -> Value {
    let (text, location) = (DiagnosticText::new(diagnostic, language), &diagnostic.location);
    let name = sarif::escape(&queue.name);
    let mut result = json!({
        "ruleId": diagnostic.rule,
        "level": diagnostic.severity,
        "message": { "text": format!("{name}: {} {}", text.statement(), text.help) },
        "locations": [{
            "physicalLocation": { "artifactLocation": artifact(&location.file), "region": region(location) },
            "logicalLocations": [{ "name": queue.name, "kind": "resource" }],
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

fn notification(error: &Error, language: Language) -> Value {
    let location =
        json!({ "artifactLocation": artifact(&error.file), "region": { "startLine": error.line } });
    json!({
        "level": if error.kind.is_unrelated() { "note" } else { "error" },
        "message": { "text": error_message(error.kind, language) },
        "locations": [{ "physicalLocation": location }],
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
