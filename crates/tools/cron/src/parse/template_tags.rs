//! Tells what a template's tags cause from the mistakes in its literal text.

use crate::readers::is_placeholder;
use crate::{Diagnostic, Severity};
use std::collections::BTreeSet;
use std::ops::Range;

/// Of ERB, Jinja and Go templates.
const DELIMITERS: [(&str, &str); 4] = [("<%", "%>"), ("{%", "%}"), ("{{", "}}"), ("{# ", "#}")];

/// How the tags of other templates start. A shell command can have these too, so they count only in the time fields.
const OPENINGS: [&str; 7] = ["[[", "[%", "[#", "<#", "<?", "((", "%"];

/// Replaces each byte of a tag, except line breaks.
const MASK: u8 = 0;

fn tags<'a>(text: &'a str, (open, close): (&'a str, &'a str)) -> impl Iterator<Item = Range<usize>> + 'a {
    let next = move |from: usize| {
        let start = from + text[from..].find(open)?;
        Some(start..start + text[start..].find(close)? + close.len())
    };
    std::iter::successors(next(0), move |last| next(last.end))
}

/// The `$` of each variable in the first two fields that the file does not set, as envsubst replaces. Cron expands none there.
fn placeholders(text: &str) -> impl Iterator<Item = Range<usize>> {
    let assigned: BTreeSet<_> =
        text.lines().filter_map(|line| Some(line.split_once('=')?.0.trim())).collect();
    let mut end = 0;
    text.split_inclusive('\n').filter_map(move |line| {
        end += line.len();
        let (_, variable) = line.split_whitespace().take(2).find_map(|field| field.split_once('$'))?;
        let (name, at) = (variable.trim_matches(['{', '}']), end - line.len() + line.find('$')?);
        (!name.is_empty() && !assigned.contains(name) && !line.trim_start().starts_with('@'))
            .then_some(at..at + 1)
    })
}

/// Whether a word is a directive such as `@if(staging)` or `.endif`. Without the sign, it may be a stray line of shell.
fn is_directive(word: &str) -> bool {
    let name = word.trim_start_matches(|it: char| it.is_ascii_punctuation());
    let keyword =
        name.split(|it: char| !it.is_ascii_alphabetic()).next().unwrap_or_default().to_ascii_lowercase();
    name != word
        && matches!(
            &*keyword,
            "if" | "ifdef" | "elif" | "else" | "endif" | "for" | "endfor" | "end" | "include"
        )
}

/// The first byte of each line's first time field that is a placeholder, or that starts another template's tag.
fn other_tags(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    text.split_inclusive('\n').filter_map(move |line| {
        end += line.len();
        // If the weekday is missing, the fifth word starts the command.
        let is_tag = |(index, word): &(usize, &str)| {
            is_placeholder(word)
                || (*index == 0 && is_directive(word))
                || (*index < 4 && OPENINGS.iter().any(|it| word.starts_with(it)))
        };
        let (_, word) = line.split_whitespace().take(5).enumerate().find(is_tag)?;
        let at = end - line.len() + line.find(word)?;
        Some(at..at + 1)
    })
}

/// In a crontab, replaces the diagnostics that only a tag causes by `template_line`.
pub(crate) fn attribute(text: &str, diagnostics: &mut Vec<Diagnostic>) {
    let mut masked = text.as_bytes().to_vec();
    for tag in
        DELIMITERS.into_iter().flat_map(|it| tags(text, it)).chain(placeholders(text)).chain(other_tags(text))
    {
        masked[tag].iter_mut().filter(|it| **it != b'\n').for_each(|it| *it = MASK);
    }
    if masked == text.as_bytes() {
        return;
    }
    let lines: Vec<_> = masked.split(|it| *it == b'\n').collect();
    for diagnostic in diagnostics.iter_mut().filter(|it| it.severity > Severity::Note) {
        let line = lines.get(diagnostic.line.saturating_sub(1) as usize);
        if line.is_some_and(|line| line.contains(&MASK) && is_caused_by_tag(diagnostic, line)) {
            *diagnostic = Diagnostic::warning("template_line").on_line(diagnostic.line);
        }
    }
    let is_consequence = |it: &Diagnostic| matches!(it.code, "file_ignored" | "lines_ignored");
    let has_error = diagnostics.iter().any(|it| it.severity == Severity::Error && !is_consequence(it));
    if !has_error && diagnostics.iter().any(|it| it.code == "template_line") {
        diagnostics.retain(|it| !is_consequence(it));
    }
}

fn is_caused_by_tag(diagnostic: &Diagnostic, line: &[u8]) -> bool {
    match diagnostic.code {
        "percent" => !line.windows(2).any(|pair| pair[0] != b'\\' && pair[1] == b'%'),
        "no_user" => {
            let mut words = line.split(u8::is_ascii_whitespace).filter(|it| !it.is_empty());
            let fields = if line.trim_ascii_start().starts_with(b"@") { 1 } else { 5 };
            words.nth(fields).is_some_and(|user| user.contains(&MASK))
        }
        // A tag can expand to any number of fields, so only those before it are certain.
        _ if diagnostic.arguments.contains_key("field") => {
            let start = (diagnostic.column.saturating_sub(1) as usize).min(line.len());
            let length = line[start..].iter().take_while(|it| !it.is_ascii_whitespace()).count();
            line[..start + length].contains(&MASK)
        }
        _ => false,
    }
}

/// Whether the text has a tag, so that it may not parse until it is rendered. A workflow's `${{` is none.
pub(crate) fn is_template(text: &str) -> bool {
    let has_tag = |line: &str| {
        let line = line.split(" #").next().unwrap_or(line).replace("${{", "");
        DELIMITERS.iter().any(|(open, _)| line.contains(open)) || line.contains("%{") || line.starts_with('$')
    };
    text.lines()
        .map(str::trim_start)
        .any(|line| line.starts_with("#@") || (!line.starts_with('#') && has_tag(line)))
}
