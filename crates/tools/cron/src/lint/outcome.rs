//! The result of a whole check, from which both the exit status and the report's last lines follow.

use crate::{Analysis, Diagnostic, File, Severity};

/// One reason why a check fails.
#[derive(Clone, Copy, Debug)]
pub enum Failure<'a> {
    /// A diagnostic of this file.
    Diagnostic(&'a File, &'a Diagnostic),
    /// The file of this name was not read.
    Unread(&'a str),
    /// The load exceeds the user's limit.
    Load,
    /// One of the user's dependencies is broken.
    Dependency,
    /// A lenient analysis skipped an invalid option.
    Option,
}

/// A check fails if it has a failure. Otherwise it is incomplete if a file is unchecked, and else it passes.
#[derive(Clone, Debug)]
pub struct Outcome<'a> {
    /// In input order.
    pub failures: Vec<Failure<'a>>,
    /// The names of the files that were not checked, in whole or in part.
    pub unchecked: Vec<&'a str>,
    /// The warnings that neither fail the check nor make it incomplete.
    pub warnings: Vec<(&'a File, &'a Diagnostic)>,
}

impl Analysis {
    /// Whether the check passes, is incomplete or fails, by the rules for [`Options::project`](crate::Options::project).
    pub fn outcome(&self) -> Outcome<'_> {
        let project = &self.project;
        let (mut failures, mut unchecked, mut warnings) = (Vec::new(), Vec::new(), Vec::new());
        for file in &self.files {
            let (is_named, mut is_checked) = (!project.discovered.contains(&file.name), true);
            for it in &file.diagnostics {
                let is_unevaluated = file.is_unevaluated(it);
                is_checked &= !is_unevaluated;
                if (it.is_problem() && (is_named || !is_unevaluated))
                    || (project.is_strict && (is_unevaluated || it.code == "impossible_date"))
                {
                    failures.push(Failure::Diagnostic(file, it));
                } else if it.severity > Severity::Note && !is_unevaluated {
                    warnings.push((file, it));
                }
            }
            unchecked.extend((!is_checked).then_some(&*file.name));
        }
        for name in &self.unread_files {
            unchecked.push(name);
            failures.extend(
                (project.is_strict || project.unreadable.contains(name)).then_some(Failure::Unread(name)),
            );
        }
        failures.extend(self.exceeds_load_limit().then_some(Failure::Load));
        failures.extend(self.breaks_dependency().then_some(Failure::Dependency));
        failures.extend((!self.option_errors.is_empty()).then_some(Failure::Option));
        Outcome { failures, unchecked, warnings }
    }
}
