//! Ignore comments: `dlq-lab: ignore[RULE, …]` and `dlq-lab: ignore-file[RULE, …]`.
//!
//! A comment covers the line that it ends or precedes, with the block that this line opens. On a line of its own, it also covers
//! the queue in whose block it is. Blocks are found by indentation, which works alike in every supported syntax.

use crate::collect::CollectTree as _;
use crate::error::SyntaxError;
use crate::input::source::{SourceFile, Sources};
use crate::{Error, ErrorKind, Location, Rule};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

const MARKER: &str = "dlq-lab:";

/// The ignore comments of all files.
pub(crate) struct Directives<'a>(BTreeMap<&'a str, Vec<Directive>>);

/// One ignore comment and the lines that it covers, counted from 0.
struct Directive {
    /// `None` for all rules.
    rules: Option<Vec<&'static str>>,
    lines: RangeInclusive<usize>,
    /// The first lines of the blocks around the comment.
    headers: Vec<RangeInclusive<usize>>,
}

impl<'a> Directives<'a> {
    pub(crate) fn read(sources: &'a Sources, warnings: &mut Vec<Error>) -> Self {
        let files = sources.files().iter().filter(|file| file.text().contains(MARKER));
        Directives(files.map(|file| (file.name.as_str(), read_file(file, warnings))).collect_tree())
    }

    pub(crate) fn cover(&self, rule: &str, location: &Location) -> bool {
        let line = location.line as usize - 1;
        self.0.get(location.file.as_str()).into_iter().flatten().any(|it| {
            it.rules.as_ref().is_none_or(|rules| rules.contains(&rule))
                && (it.lines.contains(&line) || it.headers.iter().any(|header| header.contains(&line)))
        })
    }
}

fn read_file(file: &SourceFile, warnings: &mut Vec<Error>) -> Vec<Directive> {
    let outline = Outline::of(file.text());
    let is_json = file.json_start().is_some();
    let (mut directives, mut offset) = (Vec::new(), 0);
    for (number, line) in file.text().split_inclusive('\n').enumerate() {
        let start = offset;
        offset += line.len();
        let Some((before, body)) = line.split_once(MARKER) else { continue };
        // JSON has no comments, so a string takes their place.
        let is_string = is_json && before.ends_with('"');
        if !is_string && !opens_comment(before) {
            continue;
        }
        let mut warn = |kind, subject: &str| {
            let error = SyntaxError { kind, at: start + before.len() }.in_file(file);
            warnings.push(Error { kind, ..error }.about(subject));
        };
        let body = if is_string { body.split('"').next().unwrap_or(body) } else { body };
        let Some((is_file_wide, ids)) = parse(body) else {
            warn(ErrorKind::InvalidDirective, body.split_whitespace().next().unwrap_or_default());
            continue;
        };
        if let Some(unknown) = ids.iter().flatten().find(|id| Rule::find(id).is_none()) {
            warn(ErrorKind::UnknownRule, unknown);
        }
        let rules = ids.map(|ids| ids.into_iter().filter_map(Rule::find).map(|it| it.id).collect());
        directives.push(if is_file_wide {
            Directive { rules, lines: 0..=usize::MAX, headers: Vec::new() }
        } else {
            let is_alone = is_comment(line) || is_string;
            let headers = if is_alone { outline.headers(number, indent(line)) } else { Vec::new() };
            Directive { rules, lines: outline.target(number, indent(line)), headers }
        });
    }
    directives
}

/// Whether the comment is for the whole file, and its rule IDs. Returns `None` if it is malformed.
fn parse(body: &str) -> Option<(bool, Option<Vec<&str>>)> {
    let rest = body.trim_start().strip_prefix("ignore")?;
    let (is_file_wide, rest) = rest.strip_prefix("-file").map_or((false, rest), |rest| (true, rest));
    let rest = rest.trim();
    if let Some(list) = rest.strip_prefix('[') {
        let ids: Vec<_> = list.split_once(']')?.0.split([',', ' ']).filter(|it| !it.is_empty()).collect();
        return (!ids.is_empty()).then_some((is_file_wide, Some(ids)));
    }
    // `ignore one_try` must not silence every rule, so without a list a reason needs `--`.
    (rest.is_empty() || ["--", "*/", "#", "//"].iter().any(|it| rest.starts_with(it)))
        .then_some((is_file_wide, None))
}

/// Whether the start of a line ends in a comment sign that is outside any string.
fn opens_comment(before: &str) -> bool {
    if !before.trim_end().ends_with(['#', '/', '*', '!']) {
        return false;
    }
    let (mut quote, mut previous) = (None, ' ');
    for character in before.chars() {
        match (quote, previous, character) {
            (None, _, '#') | (None, '/', '/' | '*') => return true,
            (None, _, '"' | '`') => quote = Some(character),
            (None, _, '\'') if !previous.is_alphanumeric() => quote = Some(character),
            (Some(open), ..) if open == character && previous != '\\' => quote = None,
            _ => {}
        }
        previous = character;
    }
    is_comment(before)
}

fn is_comment(line: &str) -> bool {
    let line = line.trim();
    match line.strip_prefix("/*") {
        Some(rest) => rest.split_once("*/").is_none_or(|(_, code)| code.is_empty()),
        None => ["#", "//", "*", "!"].iter().any(|it| line.starts_with(it)),
    }
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// The statements of a file, in order, nested by indentation.
struct Outline(Vec<Statement>);

struct Statement {
    line: usize,
    indent: usize,
    /// The line of its first decorator or annotation, or else its own.
    first_line: usize,
    /// The last line of its block.
    last_line: usize,
    parent: Option<usize>,
    is_decorator: bool,
}

impl Outline {
    fn of(text: &str) -> Self {
        let mut statements: Vec<Statement> = Vec::new();
        let mut open: Vec<usize> = Vec::new();
        for (line, text) in
            text.lines().enumerate().filter(|(_, it)| !it.trim().is_empty() && !is_comment(it))
        {
            let content = text.trim();
            // A closing bracket belongs to the block that it closes.
            let indent = indent(text) + usize::from(content.starts_with([')', ']', '}']));
            let mut first_line = line;
            while let Some(&index) = open.last() {
                let previous = &mut statements[index];
                if previous.indent < indent {
                    break;
                }
                if previous.is_decorator && previous.indent == indent {
                    // A decorator and the statement that it decorates count as one block.
                    previous.is_decorator = content.starts_with('@');
                    first_line = previous.first_line;
                    break;
                }
                previous.last_line = line - 1;
                open.pop();
            }
            let is_continuation = first_line != line;
            statements.push(Statement {
                line,
                indent,
                first_line,
                last_line: if is_continuation { line } else { usize::MAX },
                parent: open.last().copied(),
                is_decorator: content.starts_with('@'),
            });
            if !is_continuation {
                open.push(statements.len() - 1);
            }
        }
        Outline(statements)
    }

    /// The lines of the statement that a comment ends or precedes.
    fn target(&self, line: usize, indent: usize) -> RangeInclusive<usize> {
        let next = self.0.get(self.0.partition_point(|it| it.line < line)).filter(|it| it.indent >= indent);
        next.map_or(line..=line, |it| it.first_line.min(line)..=it.last_line)
    }

    /// The first lines of the blocks around a comment.
    fn headers(&self, line: usize, indent: usize) -> Vec<RangeInclusive<usize>> {
        let next = self.0.partition_point(|it| it.line < line);
        let indent = self.0.get(next).map_or(indent, |it| it.indent.max(indent));
        let chain = std::iter::successors(next.checked_sub(1), |index| self.0[*index].parent);
        chain
            .map(|index| &self.0[index])
            .filter(|it| it.indent < indent)
            .map(|it| it.first_line..=it.line)
            .collect()
    }
}
