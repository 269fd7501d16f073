//! The terminal report: each diagnostic with its source line and fix, then open questions and the totals.

use super::diff::{self, source_text};
use super::messages::{self, DiagnosticText, MESSAGES, file_name, question_message};
use crate::{Color, Options};
use annotate_snippets::{AnnotationKind, Group, Level, Origin, Renderer, Snippet};
use settings::{Analysis, AnswerKind, Diagnostic, OpenQuestion, QueueReport, Severity};
use std::io::{self, Write};
use std::ops::Range;

pub(super) fn write(analysis: &Analysis, options: Options, output: &mut dyn Write) -> io::Result<()> {
    let language = options.language;
    for (queue, diagnostic) in analysis.diagnostics() {
        writeln!(output, "{}", render(queue, diagnostic, options))?;
        if let Some(fix) = &diagnostic.fix {
            writeln!(output, "{}", options.paint(Color::Bold, messages::fix_title(fix, language)))?;
            for line in diff::lines(fix, options) {
                let color = match line.chars().next() {
                    Some('-') => Color::Red,
                    Some('@') => Color::Dim,
                    _ => Color::Green,
                };
                writeln!(output, "  {}", options.paint(color, &line))?;
            }
        }
        writeln!(output)?;
    }
    let gaps = messages::gaps(analysis, options, str::to_owned);
    if !gaps.is_empty() {
        writeln!(output, "{}\n", gaps.join("\n"))?;
    }
    let questions = messages::questions(analysis);
    if !questions.is_empty() {
        writeln!(output, "{}", options.paint(Color::Bold, MESSAGES.get(language, "report.questions")))?;
        for question in questions {
            let sentence = options.display(&question_message(question, language));
            writeln!(output, "  {sentence}\n    {}", answer_flag(question, options))?;
        }
        writeln!(output)?;
    }
    writeln!(output, "{}", options.paint(Color::Bold, &messages::summary(analysis, language)))
}

fn render(queue: &QueueReport, diagnostic: &Diagnostic, options: Options) -> String {
    let text = DiagnosticText::new(diagnostic, options.language);
    let label = |key| MESSAGES.get(options.language, key);
    let level = match diagnostic.severity {
        Severity::Error => Level::ERROR,
        Severity::Warning => Level::WARNING,
        _ => Level::NOTE,
    };
    let (file, line) = (file_name(&diagnostic.location.file), diagnostic.location.line as usize);
    let name = options.display(&queue.name);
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

/// The flag that answers a question, quoted for a shell.
fn answer_flag(question: &OpenQuestion, options: Options) -> String {
    let value = match question.kind {
        AnswerKind::Truth => "yes",
        AnswerKind::Seconds => "SECONDS",
        AnswerKind::Number => "NUMBER",
    };
    let id = options.display(&question.id);
    let quote =
        if id.chars().all(|it| it.is_ascii_alphanumeric() || "_:.-/".contains(it)) { "" } else { "'" };
    format!("--answer {quote}{}={value}{quote}", id.replace('\'', r"'\''"))
}
