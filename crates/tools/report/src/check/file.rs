//! The result for one file of any task, as text or JSON.

use super::handler::{self, HandlerText, code};
use super::{Document, JSON_VERSION, SHARED, Subject, text};
use crate::{Color, Options, printable};
use codecheck::handler::{HandlerBounds, HandlerCounterexample, HandlerReport, HandlerStep};
use codecheck::lifecycle::{ErrorCode, Report, Verdict};
use codecheck::{SourceLanguage, has_code_fence};
use scanner::Input;
use serde::Serialize;

/// What checking one file, or one command, found.
#[derive(Clone, Debug, Default)]
pub struct FileResult {
    /// The path or the command line.
    pub name: String,
    /// The file's contents, for excerpts.
    pub bytes: Vec<u8>,
    /// The task, if it is known.
    pub task: Option<&'static str>,
    /// The language, if it is known.
    pub language: Option<SourceLanguage>,
    /// The report of a lifecycle check.
    pub lifecycle: Option<Report>,
    /// The report of a handler check.
    pub handler: Option<HandlerReport>,
    /// Why the host refused the file or ended the check. For people, it replaces a lifecycle report's error.
    pub error: Option<FileError>,
}

/// Why a file could not be checked.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct FileError {
    /// A stable code.
    pub code: String,
    /// The translated explanation. If it is empty, the lifecycle check's message for `code` is used.
    pub message: String,
    /// The program's own message. It may be empty.
    pub detail: String,
    /// The line in the learner's file, from 1.
    pub line: Option<u32>,
}

impl FileError {
    /// An error with its stable code.
    pub fn new(code: &str, message: &str, detail: &str, line: Option<u32>) -> Self {
        FileError { code: code.into(), message: message.into(), detail: detail.into(), line }
    }
}

#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum FileDocument<'a> {
    Lifecycle {
        #[serde(flatten)]
        document: Document<'a>,
        task: Option<&'a str>,
        language: Option<SourceLanguage>,
    },
    Other {
        version: u32,
        source: &'a str,
        task: Option<&'a str>,
        language: Option<SourceLanguage>,
        verdict: Verdict,
        error: Option<FileError>,
        counterexamples: &'a [HandlerCounterexample],
        bounds: Option<&'a HandlerBounds>,
        /// The run that leads to the error, or to a hold that a pass accepts.
        steps: &'a [HandlerStep],
    },
}

impl FileResult {
    /// The verdict, in the same terms for every task.
    pub fn verdict(&self) -> Verdict {
        match (&self.lifecycle, &self.handler) {
            (Some(report), _) => report.verdict,
            (_, Some(HandlerReport::Passed { .. })) => Verdict::Passes,
            (_, Some(HandlerReport::Failed { .. })) => Verdict::BreaksInvariant,
            _ => Verdict::CouldNotCheck,
        }
    }

    fn input(&self) -> Input<'_> {
        Input::new(&self.name, &self.bytes)
    }

    pub(super) fn counterexamples(&self) -> &[HandlerCounterexample] {
        match &self.handler {
            Some(HandlerReport::Failed { counterexamples }) => counterexamples,
            _ => &[],
        }
    }

    fn may_have_text_around_code(&self) -> bool {
        let of_lifecycle = self.lifecycle.as_ref().and_then(|it| Some(it.error.as_ref()?.code.code()));
        let code = self.error.as_ref().map(|it| it.code.as_str()).or(of_lifecycle);
        code == Some(ErrorCode::SyntaxError.code()) && has_code_fence(&scanner::decode(&self.bytes).text)
    }

    /// The error from any of its sources, with a message.
    pub(super) fn explained_error(&self, options: Options) -> Option<FileError> {
        let mut error = if let Some(error) = &self.error {
            error.clone()
        } else if let Some(HandlerReport::CouldNotCheck { problem, .. }) = &self.handler {
            let (detail, line) = handler::location(problem);
            FileError::new(&code(problem), &HandlerText(options).problem(problem), detail, line)
        } else {
            let error = self.lifecycle.as_ref()?.error.as_ref()?;
            FileError::new(error.code.code(), "", &error.detail, error.line)
        };
        if self.may_have_text_around_code() {
            error.message = SHARED.format(options.language, "text_around_code", &[]);
        } else if error.message.is_empty() {
            let message = SHARED.find(options.language, &format!("errors.{}", error.code));
            message.unwrap_or_default().clone_into(&mut error.message);
        }
        Some(error)
    }

    pub(super) fn painted_verdict(&self, options: Options) -> String {
        let color = match self.verdict() {
            Verdict::Passes => Color::Green,
            Verdict::Differs => Color::Yellow,
            Verdict::BreaksInvariant | Verdict::CouldNotCheck => Color::Red,
        };
        options.paint(
            color,
            &SHARED.format(options.language, &format!("verdicts.{}", code(&self.verdict())), &[]),
        )
    }

    pub(super) fn document<'a>(&'a self, site: Option<&'a str>, options: Options) -> FileDocument<'a> {
        let (task, language) = (self.task, self.language);
        if let Some(report) = &self.lifecycle {
            return FileDocument::Lifecycle {
                document: Document::new(report, Subject::new(self.input(), site)),
                task,
                language,
            };
        }
        let (bounds, steps) = match &self.handler {
            Some(HandlerReport::Passed { bounds, held }) => (Some(bounds), held.as_deref()),
            Some(HandlerReport::CouldNotCheck { steps, .. }) => (None, Some(&steps[..])),
            Some(HandlerReport::Failed { .. }) | None => (None, None),
        };
        FileDocument::Other {
            version: JSON_VERSION,
            source: &self.name,
            task,
            language,
            verdict: self.verdict(),
            error: self.explained_error(options),
            counterexamples: self.counterexamples(),
            bounds,
            steps: steps.unwrap_or_default(),
        }
    }

    pub(super) fn text(&self, site: Option<&str>, options: Options) -> String {
        let has_host_error = self.error.is_some() || self.may_have_text_around_code();
        let host_error = if has_host_error { self.explained_error(options) } else { None };
        let mut paragraphs: Vec<_> = (host_error.iter())
            .map(|it| handler::error(&it.code, &it.message, &it.detail, it.line, self.input(), options))
            .collect();
        if let Some(mut report) = self.lifecycle.clone() {
            report.error.take_if(|_| host_error.is_some());
            paragraphs.push(text::render(&report, Subject::new(self.input(), site), options));
        } else {
            let text = HandlerText(options);
            if let Some(report) = &self.handler {
                paragraphs.extend(text.paragraphs(report, self.input()));
                paragraphs.extend((self.task == Some("agent-tool")).then(|| text.agent_note(report)));
            }
            if let (Some("inbox-sql"), Some(language), Some(error)) =
                (self.task, self.language, self.explained_error(options))
            {
                paragraphs.extend(text.sql_setting(&error.code, language));
            }
            let task = self.task.map_or_default(|task| format!(" ({task})"));
            paragraphs.push(format!("{}{task}: {}\n", printable(&self.name), self.painted_verdict(options)));
        }
        paragraphs.join("\n\n")
    }
}
