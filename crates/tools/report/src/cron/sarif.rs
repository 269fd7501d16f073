//! Diagnostics, overload and unmet dependencies as SARIF, for code scanning.

use super::summary::Summary;
use crate::sarif::{self, artifact, escape};
use cron::Severity;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{self, Write};

/// The artifact name of standard input and pasted text.
const UNNAMED: &str = "crontab";

pub(super) fn write(summary: &Summary, output: &mut dyn Write) -> io::Result<()> {
    let files = &summary.analysis.files;
    let (mut rules, mut results) = (BTreeSet::new(), Vec::new());
    let mut add = |rule: &'static str, level: Severity, file: usize, line: u32, message: &str| {
        let location = json!({ "artifactLocation": artifact(&files[file].name, UNNAMED), "region": { "startLine": line } });
        rules.insert(rule);
        results.push(json!({
            "ruleId": rule,
            "level": level,
            "message": { "text": escape(message) },
            "locations": [{ "physicalLocation": location }],
        }));
    };
    for (index, file) in files.iter().enumerate() {
        for it in &file.diagnostics {
            add(it.code, it.severity, index, it.line, &summary.diagnostic(it));
        }
    }
    let peak = summary.peak();
    if let Some((overload, (job, _))) = summary.overload().zip(peak.jobs.first()) {
        add("load_above_limit", Severity::Warning, job.file, job.line, &format!("{overload} {}", peak.text));
    }
    for (job, message) in summary.unmet_dependencies().into_iter().flat_map(|it| it.jobs) {
        add("unmet_dependency", Severity::Warning, job.file, job.line, &message);
    }
    let rules: Value = rules.iter().map(|id| json!({ "id": id })).collect();
    let artifacts: Value = files
        .iter()
        .map(|file| json!({ "location": artifact(&file.name, UNNAMED), "properties": { "system": file.system } }))
        .collect();
    let driver = json!({ "name": "DLQ Lab cron", "version": env!("CARGO_PKG_VERSION"), "rules": rules });
    sarif::write(&json!({ "tool": { "driver": driver }, "artifacts": artifacts }), || &results, output)
}
