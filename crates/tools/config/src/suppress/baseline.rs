//! The baseline: known findings that a project has accepted, so that only new ones fail a run.

use crate::input::source::normalize;
use crate::{Analysis, Diagnostic, QueueReport, Rule, Severity};
use serde::{Deserialize, Deserializer, Serialize, de};
use std::collections::BTreeSet;

const VERSION: u32 = 1;

/// Known findings. They are sorted and have no line numbers, so the serialized form changes only when the findings do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Baseline {
    #[serde(deserialize_with = "supported_version")]
    version: u32,
    #[serde(deserialize_with = "sorted")]
    findings: Vec<Entry>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
struct Entry {
    /// The file that defines the queue.
    file: String,
    queue: String,
    rule: String,
    severity: Severity,
    fingerprint: String,
}

fn supported_version<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
    match u32::deserialize(deserializer)? {
        VERSION => Ok(VERSION),
        other => {
            Err(de::Error::custom(format_args!("unsupported baseline version {other}, expected {VERSION}")))
        }
    }
}

/// Deserializes the findings and sorts them, because a merge or an edit may have reordered the file.
fn sorted<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Entry>, D::Error> {
    let mut findings = Vec::<Entry>::deserialize(deserializer)?;
    findings.sort_unstable();
    Ok(findings)
}

impl Baseline {
    /// Accepts every finding of an analysis, which should itself have been run without a baseline.
    pub fn of(analysis: &Analysis) -> Self {
        let findings = analysis.diagnostics().map(|(queue, it)| Entry {
            file: queue.location.file.clone(),
            queue: queue.name.clone(),
            rule: it.rule.id.to_owned(),
            severity: it.severity,
            fingerprint: it.fingerprint.clone(),
        });
        Baseline { version: VERSION, findings: findings.collect() }.map_files(str::to_owned)
    }

    /// The number of findings.
    pub fn len(&self) -> usize {
        self.findings.len()
    }

    /// Whether it has no findings.
    pub fn is_empty(&self) -> bool {
        self.findings.is_empty()
    }

    /// Renames the files, for example to make them relative to another directory.
    #[must_use]
    pub fn map_files(mut self, mut rename: impl FnMut(&str) -> String) -> Self {
        for entry in &mut self.findings {
            entry.file = normalize(&rename(&entry.file));
        }
        self.findings.sort_unstable();
        self
    }

    /// Removes the known findings and returns their number. Each entry suppresses one finding of at most the entry's severity.
    pub(crate) fn suppress(&self, queues: &mut [QueueReport]) -> usize {
        let mut used = BTreeSet::new();
        for queue in queues {
            let file = normalize(&queue.location.file);
            for name in [&queue.name].into_iter().chain(&queue.former_name) {
                let key = (&file, name);
                let start = self.findings.partition_point(|it| (&it.file, &it.queue) < key);
                let hash = |it: &Diagnostic| fingerprint(it.rule, it.reason, name, queue.consumer.as_deref());
                queue.diagnostics.retain(|finding| {
                    let entries = self.findings[start..].iter().take_while(|it| (&it.file, &it.queue) == key);
                    let hashes: Vec<_> = finding.parts().iter().map(hash).collect();
                    !entries.zip(start..).any(|(it, index)| {
                        hashes.contains(&it.fingerprint)
                            && it.severity >= finding.severity
                            && used.insert(index)
                    })
                });
            }
        }
        used.len()
    }
}

/// The 64-bit FNV-1a hash of what identifies a finding. Stored baselines depend on it: a change needs a new version.
pub(crate) fn fingerprint(rule: &Rule, reason: Option<&str>, queue: &str, consumer: Option<&str>) -> String {
    let parts = [rule.id, reason.unwrap_or_default(), queue, consumer.unwrap_or_default()];
    let bytes = parts.iter().flat_map(|it| it.bytes().chain([0]));
    let hash = bytes.fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    });
    format!("{hash:016x}")
}
