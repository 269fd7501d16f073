//! Builds edits in the syntax and style of the file that they change.

use crate::Applicability;
use crate::fixes::risk::Risk;
use crate::input::source::{FileId, Span};
use crate::readers::spelling::resembles;
use crate::tree::Node;

/// The purpose of a change. A rule chooses the remedy, and each reader implements it in its own syntax.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Remedy {
    AcknowledgeLate,
    AllowRetries,
    CoverRunTime,
    CoverWaitTime,
    DeadLetterPoison,
    DisableAutoDelete,
    ExtendDlqRetention,
    IsolateFailures,
    KeepFailures,
    LimitDeliveries,
    MakeDurable,
    RejectPublish,
    RemoveDlqDeliveryLimit,
    ReportBatchFailures,
    RequeueOnWorkerLost,
    RetainThroughOutage,
    RetainThroughRetries,
    SurviveThrottling,
    UseValidValue,
}

/// A reader's implementation of a remedy.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Patch {
    pub(crate) remedy: Remedy,
    /// Sorted by position; they may be in several files.
    pub(crate) edits: Vec<Edit>,
    pub(crate) command: Option<String>,
    /// The new value in milliseconds, if it is a duration.
    pub(crate) duration: Option<i64>,
    /// Whether the reader considers the patch safe to apply. It is used if the rule considers the remedy safe.
    pub(crate) applicability: Applicability,
    /// A reason for review that only the reader knows.
    pub(crate) risk: Option<Risk>,
}

/// The syntax in which a file writes a setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Syntax {
    /// `name = value`, one per line.
    Terraform,
    /// `"name": value`.
    Json,
    /// `name: value`, in block or flow style.
    Yaml,
    /// `name = value` in a script.
    Assignment,
}

/// Replaces a span of a file with new text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Edit {
    pub(crate) at: Span,
    pub(crate) text: String,
}

/// A block or object of settings, in which a fix can change or add one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Group {
    pub(crate) syntax: Syntax,
    /// Each setting's name, the offset of that name, and the span of its value.
    pub(crate) members: Vec<(String, usize, Span)>,
    /// The span of the whole group, including its name and braces.
    pub(crate) whole: Span,
}

impl Group {
    pub(crate) fn of(node: &Node, syntax: Syntax, whole: Span) -> Self {
        let members = node.members().iter().map(|it| (it.name.clone(), it.at, it.node.span)).collect();
        Group { syntax, members, whole }
    }

    /// The file of the members. It differs from that of `whole` if they come from a variable.
    pub(crate) fn file(&self) -> FileId {
        self.members.first().map_or(self.whole.file, |(_, _, value)| value.file)
    }

    /// The edit that changes or adds a setting; `None` if there is no existing member to add it after, or one misspells it.
    pub(crate) fn set(&self, text: &str, name: &str, value: &str) -> Option<Edit> {
        if let Some((_, _, at)) = self.members.iter().rev().find(|(it, ..)| it == name) {
            return Some(Edit { at: *at, text: value.to_owned() });
        }
        if self.members.iter().any(|(it, ..)| resembles(it, name)) {
            return None;
        }
        let is_alone = |(_, at, span): &&(String, usize, Span)| {
            !text.get(*at..span.to).unwrap_or("\n").contains('\n') && indent(text, *at).is_some()
        };
        let sign = match self.syntax {
            Syntax::Terraform | Syntax::Assignment => " = ",
            Syntax::Json | Syntax::Yaml => ": ",
        };
        let quote = if self.syntax == Syntax::Json { "\"" } else { "" };
        let new = format!("{quote}{name}{quote}{sign}{value}");
        let is_line = self.syntax == Syntax::Terraform || self.syntax == Syntax::Assignment;
        let is_block = is_line || (self.syntax == Syntax::Yaml && !self.is_braced(text));
        if is_block {
            let (_, at, span) = self.members.iter().rev().find(is_alone)?;
            let end = line_end(text, span.to);
            return Some(Edit {
                at: Span::new(span.file, end, end),
                text: format!("\n{}{new}", indent(text, *at)?),
            });
        }
        let (_, at, span) = self.members.last()?;
        let space = indent(text, *at).map_or_else(|| " ".to_owned(), |it| format!("\n{it}"));
        Some(Edit { at: Span::new(span.file, span.to, span.to), text: format!(",{space}{new}") })
    }

    pub(crate) fn is_braced(&self, text: &str) -> bool {
        self.members.first().is_some_and(|(_, at, _)| text[..*at].trim_end().ends_with(['{', ',']))
    }
}

/// Inserts a setting on a new line, in the style of the existing one whose spans are `name` and `value`. Returns `None` unless
/// the existing one starts its line and fits on it.
pub(crate) fn beside(text: &str, name: Span, value: Span, new: &str, new_value: &str) -> Option<Edit> {
    let space = indent_of_line(text, name.from);
    let start = text[..name.from].rfind('\n').map_or(0, |it| it + 1);
    let end = line_end(text, value.to);
    let before = text.get(start + space.len()..name.from)?;
    let between = text.get(name.to..value.from)?;
    let has_comma = text[value.to..end].trim_start().starts_with(',');
    let is_alone = !before.contains([',', '{', '(']) && text.get(name.from..value.to)?.lines().count() == 1;
    if !is_alone {
        return None;
    }
    let comma = if has_comma { "," } else { "" };
    let line = format!("\n{space}{before}{new}{between}{new_value}{comma}");
    Some(Edit::insert(value.file, end, line))
}

pub(crate) fn indent_of_line(text: &str, at: usize) -> &str {
    let start = text[..at].rfind('\n').map_or(0, |it| it + 1);
    let line = &text[start..];
    &line[..line.len() - line.trim_start().len()]
}

/// The offset of the end of the line that contains `at`, after any trailing comment.
pub(crate) fn line_end(text: &str, at: usize) -> usize {
    at + text[at..].find('\n').unwrap_or(text.len() - at)
}

/// The indentation before `at`; `None` if anything else precedes it on its line.
pub(crate) fn indent(text: &str, at: usize) -> Option<&str> {
    // Searching for the start of the line would read all of a minified file.
    let before = text[..at].trim_end_matches(|it: char| it != '\n' && it.is_whitespace());
    (before.is_empty() || before.ends_with('\n')).then(|| &text[before.len()..at])
}

impl Edit {
    pub(crate) fn insert(file: FileId, at: usize, text: String) -> Self {
        Edit { at: Span::new(file, at, at), text }
    }
}

impl Patch {
    /// Returns `None` if there are no edits, or if they overlap.
    pub(crate) fn of(remedy: Remedy, mut edits: Vec<Edit>, duration: Option<i64>) -> Option<Self> {
        edits.sort_by_key(|it| (it.at.file, it.at.from));
        let is_disjoint = edits.is_sorted_by(|a, b| a.at.file != b.at.file || a.at.to <= b.at.from);
        (is_disjoint && !edits.is_empty()).then_some(Patch {
            remedy,
            edits,
            command: None,
            duration,
            applicability: Applicability::Safe,
            risk: None,
        })
    }

    /// A shell command, for input that describes a live queue.
    pub(crate) fn command(remedy: Remedy, command: String, duration: Option<i64>) -> Self {
        Patch {
            remedy,
            edits: Vec::new(),
            command: Some(command),
            duration,
            applicability: Applicability::Manual,
            risk: None,
        }
    }

    /// Marks the patch as one that must be reviewed.
    pub(crate) fn needs(self, applicability: Applicability) -> Self {
        Patch { applicability, ..self }
    }

    /// Marks the patch as unsafe, and says why.
    pub(crate) fn risks(self, risk: Risk) -> Self {
        Patch { risk: Some(risk), ..self }
    }
}
