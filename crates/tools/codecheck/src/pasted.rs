//! Removes what a chat or a web page adds to copied code. Every line keeps its number.

use crate::SourceLanguage;

const NO_BREAK_SPACE: char = '\u{a0}';

/// The source without Markdown's fences, and in Python without a margin. Code that runs as it is keeps its meaning.
pub fn unwrapped_source(source: &str, language: SourceLanguage) -> String {
    let source = source.trim_start_matches('\u{feff}');
    let lines = source.split_inclusive('\n').map(|line| if is_fence(line) { line_end(line) } else { line });
    let code: String = lines.collect();
    if language != SourceLanguage::Python {
        return code;
    }
    let code = if is_indented_with_no_break_spaces(&code) { code.replace(NO_BREAK_SPACE, " ") } else { code };
    let margin = margin(&code);
    code.split_inclusive('\n').map(|line| line.strip_prefix(margin).unwrap_or(line)).collect()
}

/// Whether the source has a fence, so that a syntax error may be in the text around the code.
pub fn has_code_fence(source: &str) -> bool {
    source.trim_start_matches('\u{feff}').lines().any(is_fence)
}

/// Three or more backticks, and perhaps a language and a title.
fn is_fence(line: &str) -> bool {
    let rest = line.trim().strip_prefix("```");
    rest.is_some_and(|it| !it.trim_start_matches('`').contains('`') && !it.contains(['\r', ')', ';']))
}

fn line_end(line: &str) -> &str {
    &line[line.trim_end_matches(['\r', '\n']).len()..]
}

fn indent(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches([' ', '\t', NO_BREAK_SPACE]).len()]
}

/// The lines that are neither blank nor comments.
fn code_lines(python: &str) -> impl Iterator<Item = &str> {
    python.lines().filter(|line| !line.trim().is_empty() && !line.trim().starts_with('#'))
}

/// Looks only where a statement must begin, because a string may contain such spaces on purpose.
fn is_indented_with_no_break_spaces(python: &str) -> bool {
    let previous_lines = std::iter::once(":").chain(code_lines(python));
    let mut pairs = previous_lines.zip(code_lines(python));
    pairs.any(|(previous, line)| previous.trim_end().ends_with(':') && indent(line).contains(NO_BREAK_SPACE))
}

/// The indent of the top level. A selection often starts after the first line's own.
fn margin(python: &str) -> &str {
    let mut lines = code_lines(python);
    let Some(first) = lines.next() else { return "" };
    let is_import = first.starts_with("import ") || first.starts_with("from ");
    let continues = first.contains(['(', '\\', ';']);
    if is_import && !continues { lines.next().map_or("", indent) } else { indent(first) }
}
