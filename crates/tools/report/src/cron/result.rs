//! The last lines of a report: whether the check passed, is incomplete or failed, and why.

use super::summary::{Statement, Summary};
use crate::printable;
use cron::{Diagnostic, Failure, File, Outcome};
use std::collections::BTreeSet;

impl<'a> Summary<'a> {
    pub(super) fn result(&self) -> Vec<Statement<'a>> {
        let Outcome { failures, unchecked, warnings } = self.analysis.outcome();
        let mut lines = Vec::new();
        if !unchecked.is_empty() {
            let files: Vec<_> = unchecked.iter().map(|it| self.file_name(it)).collect();
            lines.push(self.message("result.incomplete", &[("files", &files.join(", "))]));
        }
        if !failures.is_empty() {
            lines.push(self.message("result.failed", &[("reasons", &self.list(failures))]));
        } else if unchecked.is_empty() {
            let is_clean = self.analysis.proposal.is_none() && !self.analysis.jobs.is_empty();
            lines.push(if warnings.is_empty() {
                self.message(if is_clean { "result.clean" } else { "result.passed" }, &[])
            } else {
                let places = warnings.into_iter().map(|(file, it)| Failure::Diagnostic(file, it));
                self.message("result.warned", &[("reasons", &self.list(places))])
            });
        }
        lines.into_iter().map(Statement::new).collect()
    }

    /// Lists each line once, because its later diagnostics are mostly consequences of the first.
    fn list(&self, reasons: impl IntoIterator<Item = Failure<'a>>) -> String {
        let mut lines = BTreeSet::new();
        let reasons = reasons.into_iter().filter_map(|reason| match reason {
            Failure::Diagnostic(file, it) => {
                lines.insert((&file.name, it.line)).then(|| self.place(file, it))
            }
            Failure::Unread(name) => Some(self.message("result.unread", &[("file", &printable(name))])),
            Failure::Load => Some(self.message("result.load", &[])),
            Failure::Dependency => Some(self.message("result.dependency", &[])),
            Failure::Option => Some(self.message("result.option", &[])),
        });
        reasons.collect::<Vec<_>>().join(", ")
    }

    fn place(&self, file: &File, Diagnostic { line, code, .. }: &Diagnostic) -> String {
        if file.name.is_empty() {
            format!("{} ({code})", self.message("line", &[("line", line)]))
        } else {
            format!("{}:{line} ({code})", printable(&file.name))
        }
    }
}
