//! The sentences for diagnostics, questions and errors.

use crate::{Catalog, Language, Options, interpolate, printable};
use config::{
    Analysis, AnswerKind, Applicability, Caveat, Diagnostic, Error, ErrorKind, Fix, Location, Measure,
    OpenQuestion, QueueReport, QueueStatus, Text,
};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// How many subjects the sentence of a caveat names.
const MAX_SUBJECTS: usize = 10;

/// How many queues a question that they share names.
const MAX_QUEUES: usize = 3;

pub(super) static MESSAGES: Catalog = Catalog::new(
    include_str!("../../messages/config.en.json"),
    include_str!("../../messages/config.th.json"),
);

/// A diagnostic in one language. It contains no text from the input.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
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
            let key = format!("assumptions.{}", it.id);
            let template =
                it.text.map_or_else(|| MESSAGES.get(language, &key), |text| localize(text, language));
            fill(&interpolate(template, &[("duration", &duration)]), diagnostic.measure, language)
        });
        DiagnosticText {
            message: fill(localize(diagnostic.message, language), diagnostic.measure, language),
            help: localize(diagnostic.help, language),
            notes: notes.collect(),
        }
    }

    /// Like [`DiagnosticText::new`], for a terminal or a CI job. An assumed time names the flag that sets it.
    pub(super) fn with_flags(diagnostic: &Diagnostic, language: Language) -> Self {
        let mut text = DiagnosticText::new(diagnostic, language);
        for (note, assumption) in text.notes.iter_mut().zip(&diagnostic.assumptions) {
            let flag = match assumption.id {
                "outage" => "--unread",
                "dlq_review" => "--look",
                "throttling" => "--busy",
                _ => continue,
            };
            note.push(' ');
            note.push_str(&MESSAGES.format(language, "assumption_flag", &[("flag", &flag)]));
        }
        text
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

/// The question as a sentence, or why no answer would help. It may contain a name from the input.
pub fn question_message(question: &OpenQuestion, language: Language) -> String {
    question_sentence(question, language, str::to_owned)
}

/// `quote` formats text from the input.
fn question_sentence(question: &OpenQuestion, language: Language, quote: impl Fn(&str) -> String) -> String {
    let (key, name) = match question.id.split_once(':') {
        Some((_, name)) if question.is_overridden => match question.kind {
            _ if question.answer_id.is_none() => ("overridden_text", name),
            AnswerKind::Truth => ("overridden_boolean", name),
            AnswerKind::Seconds | AnswerKind::Number => ("overridden_number", name),
        },
        Some((_, name)) if question.answer_id.is_none() => ("unanswerable", name),
        Some(("value", name)) if question.kind == AnswerKind::Truth => match name.rsplit_once('.') {
            _ if question.missing.is_none() => ("backoff", name),
            Some((_, "dead_letter_config")) => ("function_dlq", name),
            // What precedes a Celery setting is the code that may have changed it.
            Some((_, setting)) if setting.starts_with("task_") => ("boolean", setting),
            _ => ("boolean", name),
        },
        Some(("value", name)) if name.ends_with(".retention") || name.ends_with(".visibility_timeout") => {
            ("seconds", name)
        }
        Some(parts) => parts,
        None => (question.id.as_str(), ""),
    };
    let position = question.location.as_ref().map_or_default(|it| quote(&position(it)));
    MESSAGES.format(language, &format!("questions.{key}"), &[("name", &quote(name)), ("position", &position)])
}

/// Each open question with its sentence, which names its queues. `quote` formats text from the input.
///
/// The first question of each kind comes before the repetitions for other queues, so that a shortened list shows every kind.
pub(super) fn questions(
    analysis: &Analysis,
    options: Options,
    quote: fn(&str) -> String,
) -> Vec<(&OpenQuestion, String)> {
    let (mut entries, mut indexes, mut repetitions) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
    for queue in &analysis.queues {
        for question in &queue.questions {
            let index = *indexes.entry((&question.id, &question.answer_id)).or_insert_with(|| {
                let rank = *repetitions.entry(&question.id).and_modify(|it| *it += 1).or_insert(0_usize);
                entries.push((rank, question, BTreeSet::new()));
                entries.len() - 1
            });
            entries[index].2.insert(queue.name.as_str());
        }
    }
    entries.sort_by_key(|it| it.0);
    let quote = |text: &str| quote(&options.display(text));
    let entries = entries.into_iter().map(|(_, question, queues)| {
        let names = name_list(&queues, MAX_QUEUES, options.language, quote);
        (question, format!("{names}: {}", question_sentence(question, options.language, quote)))
    });
    entries.collect()
}

/// The flag that answers a question, quoted for a shell; `None` if no answer would help.
pub(super) fn answer_flag(question: &OpenQuestion, options: Options) -> Option<String> {
    let value = match question.kind {
        AnswerKind::Truth => "yes",
        AnswerKind::Seconds => "SECONDS",
        AnswerKind::Number => "NUMBER",
    };
    let id = options.display(question.answer_id.as_ref()?);
    Some(format!("--answer {}={value}", crate::shell_word(&id)))
}

/// The first `limit` names, and how many more there are.
fn name_list(
    names: &BTreeSet<&str>,
    limit: usize,
    language: Language,
    quote: impl Fn(&str) -> String,
) -> String {
    let listed = names.iter().take(limit).map(|it| quote(it)).collect::<Vec<_>>().join(", ");
    match names.len().saturating_sub(limit) {
        0 => listed,
        hidden => MESSAGES.format(language, "report.more_queues", &[("names", &listed), ("count", &hidden)]),
    }
}

/// A sentence for each undecidable queue. `quote` formats text from the input.
pub(super) fn undecidable(
    analysis: &Analysis,
    options: Options,
    quote: fn(&str) -> String,
) -> impl Iterator<Item = (&QueueReport, String)> {
    analysis.queues.iter().filter_map(move |queue| {
        let QueueStatus::Undecidable { missing } = &queue.status else { return None };
        let [name, missing] = [&queue.name, &missing.join(", ")].map(|it| quote(&options.display(it)));
        let sentence = MESSAGES.format(
            options.language,
            "report.undecidable",
            &[("queue", &name), ("missing", &missing)],
        );
        let location = queue.questions.iter().find_map(|it| it.location.as_ref()).unwrap_or(&queue.location);
        Some((queue, format!("{}: {sentence}", quote(&position(location)))))
    })
}

/// One sentence for each kind of caveat, with its subjects. `quote` formats text from the input.
pub fn caveat_messages<'a>(
    caveats: impl IntoIterator<Item = &'a Caveat>,
    language: Language,
    quote: impl Fn(&str) -> String,
) -> Vec<String> {
    let mut kinds = BTreeMap::new();
    for caveat in caveats {
        kinds.entry(caveat.id).or_insert((caveat.text, BTreeSet::new())).1.insert(caveat.subject.as_str());
    }
    let sentence = |(text, subjects): (Text, BTreeSet<&str>)| {
        let names = name_list(&subjects, MAX_SUBJECTS, language, &quote);
        interpolate(localize(text, language), &[("subjects", &names), ("count", &subjects.len())])
    };
    kinds.into_values().map(sentence).collect()
}

/// What the whole result assumed or did not check.
pub(super) fn caveats(analysis: &Analysis, options: Options, quote: fn(&str) -> String) -> Vec<String> {
    caveat_messages(analysis.all_caveats(), options.language, |it| quote(&options.display(it)))
}

/// A sentence for each input that was not checked, and for each warning.
pub(super) fn skipped(
    analysis: &Analysis,
    language: Language,
    quote: fn(&str) -> String,
) -> impl Iterator<Item = String> {
    analysis.errors.iter().chain(&analysis.warnings).map(move |it| problem_line(it, language, quote))
}

/// An error or warning on one line, with its position. `quote` formats text from the input.
pub fn problem_line(error: &Error, language: Language, quote: fn(&str) -> String) -> String {
    let (file, message) = (file_name(&error.file), with_subject(error, language, quote));
    let position = format!("{file}:{}", error.line);
    match error.kind {
        ErrorKind::UnknownAnswer | ErrorKind::UnusedAnswer => message,
        ErrorKind::UnknownRule | ErrorKind::InvalidDirective => format!("{}: {message}", quote(&position)),
        kind => {
            let sentence = MESSAGES.format(language, "report.skipped", &[("reason", &message)]);
            format!("{}: {sentence}", quote(if kind.is_syntax() { &position } else { &file }))
        }
    }
}

/// Like [`error_message`], preceded by the rule or answer ID that the error is about.
pub fn describe_error(error: &Error, language: Language) -> String {
    with_subject(error, language, |id| format!("`{id}`"))
}

fn with_subject(error: &Error, language: Language, quote: fn(&str) -> String) -> String {
    let subject = error.subject.as_ref().map(|id| quote(&printable(id)) + ": ");
    subject.unwrap_or_default() + &error_message(error.kind, language)
}

/// Says whether the fix is safe, and why not.
pub(super) fn fix_title(fix: &Fix, language: Language) -> String {
    let key = match (fix.applicability, fix.risk) {
        (Applicability::Safe, _) => "fix.safe",
        (Applicability::Manual, None) => "fix.manual",
        (Applicability::Manual, Some(_)) => "fix.manual_unsafe",
        (
            Applicability::NeedsHandlerChange | Applicability::NeedsPermission | Applicability::NeedsDecision,
            _,
        ) => "fix.unsafe",
    };
    let risk = fix.risk.map_or_default(|it| MESSAGES.format(language, &format!("fix_risks.{it}"), &[]));
    MESSAGES.format(language, key, &[("risk", &risk)])
}

/// The threshold alone; empty if no number decides.
pub(super) fn threshold(measure: Measure, language: Language) -> String {
    let keys = [
        (measure.after, "threshold.after"),
        (measure.kept, "threshold.kept"),
        (measure.attempts, "threshold.attempts"),
    ];
    let key = keys.into_iter().find_map(|(value, key)| value.and(Some(key)));
    key.map_or_default(|key| fill(MESSAGES.get(language, key), measure, language))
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
        [measure.after, measure.kept].map(|it| it.map_or_default(|it| duration(it, language)));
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

pub(super) fn count(unit: &str, number: &str, language: Language) -> String {
    let form = if number == "1" { "one" } else { "other" };
    MESSAGES.format(language, &format!("units.{unit}.{form}"), &[("count", &number)])
}
