//! Diagnostics: what is wrong with a schedule, and what the analysis could not apply.

use crate::parse::field::Field;
use crate::parse::field_error::FieldErrorCode;
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt::Display;

/// How much a diagnostic matters, from least to most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronSeverity"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Severity {
    /// The input is valid, and this explains the result.
    Note,
    /// The input is probably a mistake, or the result may differ from what the scheduler does.
    Warning,
    /// The scheduler rejects the input, or it could not be read.
    Error,
}

/// Whether the files establish the facts of a finding.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Certainty {
    Doubt,
    Certain,
}

/// A message about one location in a file. The `report` crate has a sentence for each code.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronDiagnostic"))]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the diagnostic")]
pub struct Diagnostic {
    /// A stable code, such as `out_of_range`. Later versions add codes.
    pub code: &'static str,
    /// The severity.
    pub severity: Severity,
    /// The line, from 1.
    pub line: u32,
    /// The column in bytes, from 1.
    pub column: u32,
    /// Values for the message's placeholders. `field` is a field's ID, and `fix` is a suggested replacement.
    pub arguments: BTreeMap<&'static str, String>,
    /// It is about a line or a schedule that gives no job.
    #[serde(skip)]
    is_uncounted: bool,
    /// It holds for an assumed scheduler, but may not for another.
    #[serde(skip)]
    pub(crate) depends_on_scheduler: bool,
    /// It rests on a guess, so it makes a check incomplete, and fails only a strict one.
    #[serde(skip)]
    pub is_doubt: bool,
    /// The input may well be meant, so this warning fails no check.
    #[serde(skip)]
    is_advisory: bool,
}

impl Diagnostic {
    pub(crate) fn new(severity: Severity, code: &'static str) -> Self {
        Diagnostic {
            code,
            severity,
            line: 1,
            column: 1,
            arguments: BTreeMap::new(),
            is_uncounted: false,
            depends_on_scheduler: false,
            is_doubt: false,
            is_advisory: false,
        }
    }

    pub(crate) fn error(code: &'static str) -> Self {
        Diagnostic::new(Severity::Error, code)
    }

    pub(crate) fn warning(code: &'static str) -> Self {
        Diagnostic::new(Severity::Warning, code)
    }

    pub(crate) fn note(code: &'static str) -> Self {
        Diagnostic::new(Severity::Note, code)
    }

    /// An error in one field of an expression. An out-of-range error includes cron's range for that field.
    pub(crate) fn invalid(field: Field, code: FieldErrorCode, value: &str) -> Self {
        let error = Diagnostic::error(code.id()).uncounted();
        let error = error.with("field", field.id()).with("value", value);
        let (min, max, _) = if field == Field::Year { (1970, 2199, "") } else { field.bounds() };
        if code == FieldErrorCode::OutOfRange { error.with("min", min).with("max", max) } else { error }
    }

    /// A note for a valid schedule that fires at an interval instead of at a time of day.
    pub(crate) fn interval(value: &str) -> Self {
        Diagnostic::note("interval").with("value", value).uncounted()
    }

    /// A warning for a setting that affects starts but that the analysis does not apply.
    pub(crate) fn not_applied(setting: &str, value: &str) -> Self {
        Diagnostic::warning("not_applied").with("setting", setting).with("value", value)
    }

    /// An error for a setting whose value the scheduler rejects.
    pub(crate) fn invalid_setting(setting: &str, value: &str) -> Self {
        Diagnostic::error("invalid_setting").with("setting", setting).with("value", value)
    }

    pub(crate) fn with(mut self, name: &'static str, value: impl Display) -> Self {
        self.arguments.insert(name, value.to_string());
        self
    }

    pub(crate) fn on_line(self, line: u32) -> Self {
        Diagnostic { line, ..self }
    }

    pub(crate) fn advisory(self) -> Self {
        Diagnostic { is_advisory: true, ..self }
    }

    pub(crate) fn doubt(self) -> Self {
        Diagnostic { severity: Severity::Warning, is_doubt: true, ..self }
    }

    /// Marks a diagnostic as the result of tracing a Helm chart's templates, which has a sentence of its own.
    pub(crate) fn traced(self) -> Self {
        self.with("source", "chart")
    }

    pub(crate) fn is_traced(&self) -> bool {
        self.arguments.contains_key("source")
    }

    /// Marks a diagnostic as the reason why a line or a schedule gives no job.
    pub(crate) fn uncounted(self) -> Self {
        Diagnostic { is_uncounted: true, ..self }
    }

    /// Whether a reader's diagnostic says why something is not counted as a job. Each of its errors does.
    pub(crate) fn explains_missing_job(&self) -> bool {
        self.is_uncounted || self.severity == Severity::Error
    }

    /// Whether this diagnostic fails a check. Notes, doubts and advisory warnings do not, nor do warnings about something valid that is
    /// not applied (a setting, template, annotation or condition), an uneven step, an impossible date, or an empty variable that only
    /// Debian's cron rejects.
    pub(crate) fn is_problem(&self) -> bool {
        self.severity > Severity::Note
            && !self.is_doubt
            && !self.is_advisory
            && (self.code, self.severity) != ("empty_value", Severity::Warning)
            && !matches!(
                self.code,
                "not_applied" | "template" | "annotation" | "conditional" | "uneven_step" | "impossible_date"
            )
    }
}
