//! The changed line: an edit of the text in the file's own style.

use crate::code::Code;
use crate::tree::{Node, Span};
use serde::Serialize;

/// What ends a finding: lines of the text, and the lines to have in their place.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Mend {
    /// The finding that it ends.
    pub finding: Code,
    /// The first line that changes, counted from 1; none of a command.
    pub line: Option<u32>,
    /// The lines as they stand.
    pub old: String,
    /// The lines to have instead, or the command to run.
    pub new: String,
    /// The new value where it is a duration, in milliseconds: what the mend costs depends on it.
    pub value: Option<i64>,
}

/// A mend with its place in the text, before anybody asks for its line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Change {
    pub(crate) finding: Code,
    /// Where the first changed line begins; none of a command.
    at: Option<usize>,
    old: String,
    new: String,
    value: Option<i64>,
}

/// How a file writes a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Syntax {
    /// `name = value`, a line each.
    Terraform,
    /// `"name": value`.
    Json,
    /// `name: value`, in lines or in braces.
    Yaml,
    /// `name = value` in a script.
    Assignment,
}

/// A text in place of another.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Edit {
    pub(crate) at: Span,
    pub(crate) text: String,
}

/// The settings that stand together, so that one of them can be changed or added.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Group {
    pub(crate) syntax: Syntax,
    /// Name, where it begins, and the place of the value.
    pub(crate) members: Vec<(String, usize, Span)>,
    /// All of the group, with its name and braces.
    pub(crate) whole: Span,
}

impl Group {
    pub(crate) fn of(node: &Node, syntax: Syntax, whole: Span) -> Self {
        let members = node.members().iter().map(|it| (it.name.clone(), it.at, it.node.span)).collect();
        Group { syntax, members, whole }
    }

    /// The edit that gives a setting this value; none where there is nothing to put it beside.
    pub(crate) fn set(&self, text: &str, name: &str, value: &str) -> Option<Edit> {
        if let Some((_, _, at)) = self.members.iter().rev().find(|(it, ..)| it == name) {
            return Some(Edit { at: *at, text: value.to_owned() });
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
            return Some(Edit { at: Span::new(end, end), text: format!("\n{}{new}", indent(text, *at)?) });
        }
        let (_, at, span) = self.members.last()?;
        let space = indent(text, *at).map_or_else(|| " ".to_owned(), |it| format!("\n{it}"));
        Some(Edit { at: Span::new(span.to, span.to), text: format!(",{space}{new}") })
    }

    pub(crate) fn is_braced(&self, text: &str) -> bool {
        self.members.first().is_some_and(|(_, at, _)| text[..*at].trim_end().ends_with(['{', ',']))
    }
}

/// A new line for a setting, written as the line of another one is: `name` and `value` are the places of its parts.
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
    Some(Edit { at: Span::new(end, end), text: line })
}

pub(crate) fn indent_of_line(text: &str, at: usize) -> &str {
    let start = text[..at].rfind('\n').map_or(0, |it| it + 1);
    let line = &text[start..];
    &line[..line.len() - line.trim_start().len()]
}

/// The end of the line in which a place is, behind a comment that may stand there.
pub(crate) fn line_end(text: &str, at: usize) -> usize {
    at + text[at..].find('\n').unwrap_or(text.len() - at)
}

/// What stands before a member in its line, if that is white space alone.
pub(crate) fn indent(text: &str, at: usize) -> Option<&str> {
    let start = text[..at].rfind('\n').map_or(0, |it| it + 1);
    let before = &text[start..at];
    before.trim().is_empty().then_some(before)
}

impl Change {
    /// The lines that edits change.
    pub(crate) fn of(finding: Code, text: &str, mut edits: Vec<Edit>, value: Option<i64>) -> Option<Self> {
        edits.sort_by_key(|it| it.at.from);
        let start = text[..edits.first()?.at.from].rfind('\n').map_or(0, |it| it + 1);
        let end = line_end(text, edits.iter().map(|it| it.at.to).max()?);
        let mut new = String::new();
        let mut at = start;
        for edit in &edits {
            new.push_str(text.get(at..edit.at.from)?);
            new.push_str(&edit.text);
            at = edit.at.to;
        }
        new.push_str(&text[at..end]);
        Some(Change { finding, at: Some(start), old: text[start..end].to_owned(), new, value })
    }

    /// A command where there is no line to change.
    pub(crate) fn command(finding: Code, new: String, value: Option<i64>) -> Self {
        Change { finding, at: None, old: String::new(), new, value }
    }

    /// The same with its line, and with lines that end as those of the file do.
    pub(crate) fn told(&self, lines: &Lines) -> Mend {
        let Change { finding, at, old, new, value } = self;
        let ended =
            |text: &String| if lines.end == "\n" { text.clone() } else { text.replace('\n', lines.end) };
        Mend {
            finding: *finding,
            line: at.map(|it| lines.of(it)),
            old: ended(old),
            new: ended(new),
            value: *value,
        }
    }
}

/// Where the lines of a text begin, and how they end in the file.
#[derive(Debug)]
pub(crate) struct Lines {
    starts: Vec<usize>,
    end: &'static str,
}

impl Lines {
    pub(crate) fn new(text: &str, end: &'static str) -> Self {
        let breaks = text.bytes().enumerate().filter(|it| it.1 == b'\n').map(|it| it.0 + 1);
        Lines { starts: breaks.collect(), end }
    }

    /// The line of a place, counted from 1.
    pub(crate) fn of(&self, at: usize) -> u32 {
        u32::try_from(self.starts.partition_point(|it| *it <= at) + 1).unwrap_or(u32::MAX)
    }
}
