//! The terminal report: each diagnostic with its source line and fix, then open questions and the totals.

use super::diff::{self, source_text};
use super::finding::Finding;
use super::messages::{self, DiagnosticText, MESSAGES, file_name};
use crate::{Color, Options};
use annotate_snippets::{AnnotationKind, Group, Level, Origin, Renderer, Snippet};
use config::{Analysis, Diagnostic, Fix, Rule, Severity};
use std::io::{self, Write};
use std::ops::Range;

/// How many notes, undecidable queues or questions a concise report lists.
const MAX_LISTED: usize = 5;

/// What a text report shows in full. By default, a note has no source line or fix, and long lists are shortened.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Detail {
    /// Whether notes are shown like other findings.
    pub notes: bool,
    /// Whether every undecidable queue and question is listed.
    pub unknowns: bool,
}

/// Writes the terminal report.
///
/// # Errors
/// When `output` fails.
pub fn write_text(
    analysis: &Analysis,
    detail: Detail,
    options: Options,
    output: &mut dyn Write,
) -> io::Result<()> {
    let language = options.language;
    let (notes, findings): (Vec<_>, Vec<_>) = Finding::all(analysis)
        .into_iter()
        .partition(|it| !detail.notes && it.diagnostic.severity == Severity::Note);
    for finding in &findings {
        writeln!(output, "{}", render(finding, options))?;
        if let Some(fix) = &finding.diagnostic.fix {
            write_fix(fix, options, output)?;
        }
        writeln!(output)?;
    }

    let shorten = |mut lines: Vec<String>| {
        if !detail.unknowns && lines.len() > MAX_LISTED + 1 {
            let hidden = lines.split_off(MAX_LISTED).len();
            lines.push(MESSAGES.format(language, "report.more", &[("count", &hidden)]));
        }
        lines
    };
    let undecidable = messages::undecidable(analysis, options, str::to_owned).map(|(_, sentence)| sentence);
    let (mut questions, mut reasons) = (Vec::new(), Vec::new());
    for (question, sentence) in messages::questions(analysis, options, str::to_owned) {
        match messages::answer_flag(question, options) {
            Some(flag) => questions.push(format!("  {sentence}\n    {flag}")),
            None => reasons.push(sentence),
        }
    }
    let mut questions = shorten(questions);
    if !questions.is_empty() {
        questions.insert(0, options.paint(Color::Bold, MESSAGES.get(language, "report.questions")));
    }
    let skipped = messages::skipped(analysis, language, str::to_owned).collect();
    let caveats = messages::caveats(analysis, options, str::to_owned);
    for lines in [
        note_lines(&notes, options),
        [shorten(undecidable.collect()), shorten(reasons)].concat(),
        skipped,
        questions,
        caveats,
    ] {
        if !lines.is_empty() {
            writeln!(output, "{}\n", lines.join("\n"))?;
        }
    }
    writeln!(output, "{}", options.paint(Color::Bold, &super::summary::summary(analysis, language)))
}

fn write_fix(fix: &Fix, options: Options, output: &mut dyn Write) -> io::Result<()> {
    writeln!(output, "{}", options.paint(Color::Bold, &messages::fix_title(fix, options.language)))?;
    for line in diff::lines(fix, options) {
        let color = match line.chars().next() {
            Some('-') => Color::Red,
            Some('@') => Color::Dim,
            _ => Color::Green,
        };
        writeln!(output, "  {}", options.paint(color, &line))?;
    }
    Ok(())
}

/// Each note with its assumptions; if there are many, only the first of each rule.
fn note_lines(notes: &[Finding], options: Options) -> Vec<String> {
    let line = |finding: &Finding| {
        let note = finding.diagnostic;
        let label = options.paint(Color::Dim, &format!("note[{}]", note.rule.id));
        let DiagnosticText { message, notes, .. } = DiagnosticText::with_flags(note, options.language);
        let (position, name) = (messages::position(&note.location), finding.subject(options));
        let assumptions =
            (!notes.is_empty()).then(|| options.paint(Color::Dim, &format!("\n  {}", notes.join(" "))));
        format!("{position}: {label} {name}: {message}{}", assumptions.unwrap_or_default())
    };
    if notes.len() <= MAX_LISTED {
        return notes.iter().map(line).collect();
    }
    let mut lines = Vec::new();
    for &rule in Rule::all() {
        let mut notes = notes.iter().filter(|it| it.diagnostic.rule == rule);
        lines.extend(notes.next().map(line));
        if let hidden @ 1.. = notes.count() {
            lines.push(MESSAGES.format(options.language, "report.more", &[("count", &hidden)]));
        }
    }
    lines
}

fn render(finding: &Finding, options: Options) -> String {
    let diagnostic = finding.diagnostic;
    let text = DiagnosticText::with_flags(diagnostic, options.language);
    let label = |key| MESSAGES.get(options.language, key);
    let level = match diagnostic.severity {
        Severity::Error => Level::ERROR,
        Severity::Warning => Level::WARNING,
        Severity::Note => Level::NOTE,
    };
    let (file, line) = (file_name(&diagnostic.location.file), diagnostic.location.line as usize);
    let name = finding.subject(options);
    let group = Group::with_title(level.primary_title(text.message).id(diagnostic.rule.id));
    let group = match excerpt(diagnostic, options) {
        Some((source, range)) => group.element(
            Snippet::source(source)
                .path(file)
                .line_start(line)
                .annotation(AnnotationKind::Primary.span(range).label(name)),
        ),
        None => group
            .element(Origin::path(file).line(line))
            .element(Level::NOTE.with_name(label("report.queue")).message(name)),
    };
    let group = group
        .elements(text.notes.into_iter().map(|it| Level::NOTE.with_name(label("report.note")).message(it)))
        .element(Level::HELP.with_name(label("report.help")).message(text.help));
    let renderer = if options.color { Renderer::styled() } else { Renderer::plain() };
    renderer.render(&[group])
}

/// The source line and the bytes to underline: all of it if redaction or escaping moved the columns.
fn excerpt(diagnostic: &Diagnostic, options: Options) -> Option<(String, Range<usize>)> {
    let (line, location) = (diagnostic.source_line.as_ref()?, &diagnostic.location);
    let shown = source_text(line, options);
    if shown != line.replace('\t', "    ") {
        let range = shown.len() - shown.trim_start().len()..shown.len();
        return Some((shown, range));
    }
    let offset = |column: u32| line.char_indices().nth(column as usize - 1).map_or(line.len(), |(at, _)| at);
    let end = if location.end_line == location.line { offset(location.end_column) } else { line.len() };
    Some((line.clone(), offset(location.column)..end))
}
