//! The sentences for diagnostics, questions, errors and totals.

use crate::{Catalog, Language, Options, interpolate, printable};
use serde::Serialize;
use settings::{
    Analysis, AnswerKind, Applicability, Diagnostic, ErrorKind, Fix, Location, Measure, OpenQuestion,
    QueueReport, QueueStatus, Rule, Text,
};
use std::collections::BTreeSet;

pub(super) static MESSAGES: Catalog = Catalog::new(
    include_str!("../../messages/config.en.json"),
    include_str!("../../messages/config.th.json"),
);

/// A diagnostic in one language. It contains no text from the input.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct DiagnosticText {
    /// What goes wrong, with its threshold.
    pub message: String,
    /// What to do about it.
    pub help: &'static str,
    /// One sentence per assumption.
    pub notes: Vec<String>,
}

impl DiagnosticText {
    /// Translates a diagnostic and fills in its numbers.
    pub fn new(diagnostic: &Diagnostic, language: Language) -> Self {
        let notes = diagnostic.assumptions.iter().map(|it| {
            let duration = duration(it.duration.unwrap_or_default(), language);
            MESSAGES.format(language, &format!("assumptions.{}", it.id), &[("duration", &duration)])
        });
        DiagnosticText {
            message: fill(localize(diagnostic.message, language), diagnostic.measure, language),
            help: localize(diagnostic.help, language),
            notes: notes.collect(),
        }
    }

    /// The message followed by its assumptions.
    pub(super) fn statement(&self) -> String {
        self.notes.iter().fold(self.message.clone(), |text, note| text + " " + note)
    }
}

/// A rule's text in one language.
pub fn localize(text: Text, language: Language) -> &'static str {
    match language {
        Language::En => text.en,
        Language::Th => text.th,
    }
}

/// What is wrong with an input, and what to do.
pub fn error_message(kind: ErrorKind, language: Language) -> String {
    MESSAGES.format(language, &format!("errors.{}", kind.code()), &[])
}

/// The question as a sentence. It may contain a name from the input.
pub fn question_message(question: &OpenQuestion, language: Language) -> String {
    let (key, name) = match question.id.split_once(':') {
        Some(("value", name)) if question.kind == AnswerKind::Truth => ("backoff", name),
        Some(parts) => parts,
        None => (question.id.as_str(), ""),
    };
    MESSAGES.format(language, &format!("questions.{key}"), &[("name", &name)])
}

/// Each question once, although several queues may raise it.
pub(super) fn questions(analysis: &Analysis) -> Vec<&OpenQuestion> {
    let mut seen = BTreeSet::new();
    analysis.queues.iter().flat_map(|it| &it.questions).filter(|it| seen.insert(&it.id)).collect()
}

/// A sentence for each undecidable queue and each input that was not checked. `quote` formats text from the input.
pub(super) fn gaps(analysis: &Analysis, options: Options, quote: fn(&str) -> String) -> Vec<String> {
    let language = options.language;
    let undecidable = analysis.queues.iter().filter_map(|queue| {
        let QueueStatus::Undecidable { missing } = &queue.status else { return None };
        let [name, missing] = [&queue.name, &missing.join(", ")].map(|it| quote(&options.display(it)));
        let sentence =
            MESSAGES.format(language, "report.undecidable", &[("queue", &name), ("missing", &missing)]);
        Some(format!("{}: {sentence}", quote(&position(&queue.location))))
    });
    let skipped = analysis.errors.iter().map(|error| {
        let line = if error.kind.is_syntax() { format!(":{}", error.line) } else { String::new() };
        let sentence =
            MESSAGES.format(language, "report.skipped", &[("reason", &error_message(error.kind, language))]);
        format!("{}: {sentence}", quote(&(file_name(&error.file) + &line)))
    });
    undecidable.chain(skipped).collect()
}

/// The result, followed by what was checked.
pub(super) fn summary(analysis: &Analysis, language: Language) -> String {
    let is_undecidable = |it: &QueueReport| matches!(it.status, QueueStatus::Undecidable { .. });
    let issues = analysis.diagnostics().count();
    let key = match issues {
        0 if !analysis.is_complete() || analysis.queues.iter().any(is_undecidable) => "report.incomplete",
        0 => "report.clean",
        _ => "report.found",
    };
    // A queue with several consumers has several reports.
    let queues: BTreeSet<_> =
        analysis.queues.iter().map(|it| (&it.location.file, it.location.line, &it.name)).collect();
    let [issues, queues] =
        [("issue", issues), ("queue", queues.len())].map(|(unit, it)| count(unit, &it.to_string(), language));
    MESSAGES.format(language, key, &[("issues", &issues), ("queues", &queues), ("rules", &Rule::all().len())])
}

pub(super) fn fix_title(fix: &Fix, language: Language) -> &'static str {
    let key = match fix.applicability {
        Applicability::Safe => "fix.safe",
        Applicability::NeedsHandlerChange => "fix.needs_handler_change",
        Applicability::NeedsPermission => "fix.needs_permission",
        Applicability::NeedsDecision => "fix.needs_decision",
        _ => "fix.manual",
    };
    MESSAGES.get(language, key)
}

/// The threshold alone; empty if no number decides.
pub(super) fn threshold(measure: Measure, language: Language) -> String {
    let keys = [
        (measure.after, "threshold.after"),
        (measure.kept, "threshold.kept"),
        (measure.attempts, "threshold.attempts"),
    ];
    let key = keys.into_iter().find_map(|(value, key)| value.and(Some(key)));
    key.map(|key| fill(MESSAGES.get(language, key), measure, language)).unwrap_or_default()
}

pub(super) fn file_name(name: &str) -> String {
    if name.is_empty() { "<input>".to_owned() } else { printable(name).into_owned() }
}

pub(super) fn position(location: &Location) -> String {
    format!("{}:{}", file_name(&location.file), location.line)
}

/// The serialized name of an enum variant.
pub(super) fn id(value: impl Serialize) -> String {
    serde_json::json!(value).as_str().unwrap_or_default().to_owned()
}

fn fill(template: &str, measure: Measure, language: Language) -> String {
    let [after, kept] =
        [measure.after, measure.kept].map(|it| it.map(|it| duration(it, language)).unwrap_or_default());
    interpolate(
        template,
        &[("after", &after), ("kept", &kept), ("attempts", &measure.attempts.unwrap_or_default())],
    )
}

/// An exact duration. Short ones stay in seconds, as config files write them.
fn duration(millis: i64, language: Language) -> String {
    let (mut parts, mut rest) = (Vec::new(), millis.max(0));
    for (unit, size, from) in [("day", 86_400_000, 2), ("hour", 3_600_000, 1), ("minute", 60_000, 3)] {
        if millis >= from * size && rest >= size {
            parts.push(count(unit, &(rest / size).to_string(), language));
            rest %= size;
        }
    }
    if rest > 0 || parts.is_empty() {
        let seconds = format!("{}.{:03}", rest / 1000, rest % 1000);
        parts.push(count("second", seconds.trim_end_matches('0').trim_end_matches('.'), language));
    }
    parts.join(" ")
}

fn count(unit: &str, number: &str, language: Language) -> String {
    let form = if number == "1" { "one" } else { "other" };
    MESSAGES.format(language, &format!("units.{unit}.{form}"), &[("count", &number)])
}
