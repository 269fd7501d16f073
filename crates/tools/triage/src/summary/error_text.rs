//! Tells an error's class from its text. The text can quote anything that the consumer saw, so no pattern finds all its secrets.

use crate::evidence::path::{Path, Target, words_of};
use crate::{Analysis, Message, System};
use std::collections::BTreeSet;

/// The systems that record a class only as the start of the error's text, which need not start with one.
const CLASS_IN_TEXT: [System; 3] = [System::GoodJob, System::Laravel, System::Oban];

/// The endings that show a word to be a class.
const CLASS_ENDINGS: [&str; 3] = ["Error", "Exception", "Timeout"];

/// The words that name a header, a field or an evidence column as a place for an error's text.
const ERROR_WORDS: [&str; 11] = [
    "cause",
    "err",
    "error",
    "errors",
    "exception",
    "failure",
    "fault",
    "reason",
    "stack",
    "stacktrace",
    "traceback",
];

/// Where an export has the text of errors, and which classes it names.
#[derive(Debug, Default)]
pub struct ErrorTexts {
    classes: BTreeSet<String>,
    paths: BTreeSet<String>,
}

impl ErrorTexts {
    /// Learns from the first message of each group, and from the first selected one.
    pub fn of(analysis: &Analysis<'_>) -> Self {
        let (mut texts, mut groups) = (ErrorTexts::default(), BTreeSet::new());
        for (index, row) in analysis.rows().iter().enumerate() {
            if (groups.insert(row.group()) || index == analysis.selection().start)
                && let Some((message, _)) = analysis.reread(index)
            {
                texts.learn(&message);
            }
        }
        texts
    }

    fn learn(&mut self, Message { system, failure, .. }: &Message) {
        let class = failure.class.iter().filter(|_| !CLASS_IN_TEXT.contains(system));
        let names = class.chain(&failure.condition).filter(|it| is_name(&it.value));
        self.classes.extend(names.map(|it| it.value.clone()));
        let parts = [&failure.class, &failure.condition, &failure.message, &failure.stack];
        self.paths.extend(parts.into_iter().flatten().map(|it| it.path.clone()));
    }

    /// Whether a value at this path is an error's text, or may be.
    pub fn is_text(&self, path: &str, value: &str) -> bool {
        let target = Path::of_message(path).target;
        // An SQS attribute is read with or without its `.StringValue`.
        let is_learned = self.paths.iter().any(|it| is_within(it, path) || is_within(path, it));
        if is_learned || matches!(target, Target::Error | Target::ErrorPattern | Target::ErrorClass) {
            return self.class(value) != Some(value);
        }
        !is_name(value) && words_of(path).iter().any(|word| ERROR_WORDS.contains(&word.as_str()))
    }

    /// The class with which an error's text starts, if it starts with one.
    pub fn class<'a>(&self, text: &'a str) -> Option<&'a str> {
        let name = text.split(|it| !is_in_name(it)).next()?.trim_end_matches([':', '.']);
        let is_class = self.classes.contains(name) || CLASS_ENDINGS.iter().any(|it| name.ends_with(it));
        is_class.then_some(name)
    }
}

/// Whether `path` is `parent`, or a field inside it.
fn is_within(path: &str, parent: &str) -> bool {
    path.strip_prefix(parent).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// Whether the text is one identifier, such as `Net::ReadTimeout` or `insufficient_funds`.
fn is_name(text: &str) -> bool {
    text.chars().all(is_in_name)
}

fn is_in_name(character: char) -> bool {
    character.is_ascii_alphanumeric() || r"_.:\$+".contains(character)
}
