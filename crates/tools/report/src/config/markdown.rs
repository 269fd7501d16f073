//! The report for a pull request: a table of findings, then their fixes and what is still open.

use super::diff;
use super::messages::{self, DiagnosticText, MESSAGES, position};
use crate::Options;
use crate::markdown::{code, code_block, table, text};
use config::Analysis;
use std::io::{self, Write};

pub(super) fn write(analysis: &Analysis, options: Options, output: &mut dyn Write) -> io::Result<()> {
    let language = options.language;
    let label = |key| MESSAGES.format(language, &format!("report.{key}"), &[]);
    writeln!(output, "## {}\n\n{}", label("title"), super::summary::summary(analysis, language))?;
    let mut rows = vec![["severity", "queue", "location", "rule", "finding"].map(label).to_vec()];
    rows.extend(analysis.diagnostics().map(|(queue, diagnostic)| {
        let sentences = DiagnosticText::new(diagnostic, language);
        vec![
            messages::id(diagnostic.severity),
            code(&options.display(&queue.name)),
            code(&position(&diagnostic.location)),
            code(diagnostic.rule.id),
            text(&format!("{} {}", sentences.statement(), sentences.help)),
        ]
    }));
    if rows.len() > 1 {
        write!(output, "\n{}", table(&rows))?;
    }
    for (queue, fix) in analysis.diagnostics().filter_map(|(queue, it)| Some((queue, it.fix.as_ref()?))) {
        let block = code_block("diff", &diff::lines(fix, options).join("\n"));
        let (title, name) = (messages::fix_title(fix, language), code(&options.display(&queue.name)));
        write!(output, "\n{title} {name}, {}\n\n{block}", code(fix.rule))?;
    }
    let undecidable = messages::undecidable(analysis, options, code).map(|(_, sentence)| sentence);
    let caveats = messages::caveats(analysis, options, code);
    let (questions, reasons): (Vec<_>, Vec<_>) =
        messages::questions(analysis, options, code).into_iter().partition(|it| it.0.answer_id.is_some());
    let reasons = reasons.into_iter().map(|(_, sentence)| sentence);
    for gap in undecidable.chain(reasons).chain(messages::skipped(analysis, language, code)).chain(caveats) {
        writeln!(output, "\n{gap}")?;
    }
    if !questions.is_empty() {
        writeln!(output, "\n{}\n", label("questions"))?;
    }
    for (question, sentence) in questions {
        writeln!(
            output,
            "- {sentence} {}",
            code(&messages::answer_flag(question, options).unwrap_or_default())
        )?;
    }
    Ok(())
}
