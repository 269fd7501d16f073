//! The source line under a diagnostic: redacted, shortened and free of control characters.

use crate::{Options, printable};
use annotate_snippets::{AnnotationKind, Group, Level, Renderer, Snippet};
use scanner::{Input, decode};
use std::ops::Range;

/// Characters shown on each side of the position.
const MAX_SHOWN: usize = 60;

/// Characters redacted on each side, so that shortening does not leave half a secret undetected.
const MAX_SCANNED: usize = 4000;

/// A location in an input, with its source line.
#[derive(Debug)]
pub struct Excerpt {
    path: String,
    line: Option<u32>,
    column: Option<u32>,
    /// The part of the line around the position.
    text: String,
    /// The position, as a byte offset in `text`.
    offset: usize,
}

impl Excerpt {
    /// Lines and columns count from 1; columns are in characters.
    pub fn new(input: Input<'_>, line: Option<u32>, column: Option<u32>) -> Self {
        let source = line.map_or_default(|_| decode(input.bytes).text);
        let text = line.and_then(|line| source_lines(&source).nth((line as usize).checked_sub(1)?));
        Self::of_line(input.name, text.unwrap_or_default(), line, column)
    }

    /// Takes one of the [`source_lines`], so that many excerpts of a file need only one pass over it.
    pub(crate) fn of_line(name: &str, text: &str, line: Option<u32>, column: Option<u32>) -> Self {
        let line = line.filter(|line| *line > 0);
        let column = line.and(column).filter(|column| *column > 0);
        let offset = match column {
            Some(column) => byte_offset(text, column as usize - 1),
            None => text.len() - text.trim_start().len(),
        };
        let kept = window(text, offset, MAX_SCANNED);
        let path = if name.is_empty() { "<stdin>".into() } else { printable(name).into_owned() };
        Excerpt { path, line, column, offset: offset - kept.start, text: text[kept].to_owned() }
    }

    /// The location and the underlined line, without a final newline.
    pub fn render(&self, options: Options, color: bool) -> String {
        // annotate-snippets would derive the column from the shortened text, so the location is written here.
        let numbers = [self.line, self.column].into_iter().flatten();
        let location = numbers.fold(self.path.clone(), |location, number| format!("{location}:{number}"));
        let Some(line) = self.line.filter(|_| !self.text.trim().is_empty()) else {
            return format!(" --> {location}");
        };
        let (text, span) = self.visible(options);
        let snippet =
            Snippet::source(&text).line_start(line as usize).annotation(AnnotationKind::Primary.span(span));
        let renderer = if color { Renderer::styled() } else { Renderer::plain() };
        let snippet =
            renderer.term_width(8 * MAX_SHOWN).render(&[Group::with_level(Level::ERROR).element(snippet)]);
        format!("{}--> {location}\n{snippet}", " ".repeat(line.to_string().len()))
    }

    /// The text to show, and the span to underline.
    fn visible(&self, options: Options) -> (String, Range<usize>) {
        let clean = |text: &str| printable(&options.redacted(text).replace('\t', " ")).into_owned();
        // The line is redacted whole, because the position may be inside a secret.
        let (text, prefix) = (clean(&self.text), clean(&self.text[..self.offset]));
        let offset =
            text.chars().zip(prefix.chars()).take_while(|(a, b)| a == b).map(|(a, _)| a.len_utf8()).sum();
        let shown = window(&text, offset, MAX_SHOWN);
        let ellipsis = |is_cut: bool| if is_cut { "…" } else { "" };
        let before = [ellipsis(shown.start > 0), &text[shown.start..offset]].concat();
        let after = &text[offset..shown.end];
        let length = if self.column.is_some() { byte_offset(after, 1) } else { after.trim_end().len() };
        ([&before, after, ellipsis(shown.end < text.len())].concat(), before.len()..before.len() + length)
    }
}

/// The lines of a decoded file. A lone CR ends a line only in a file without LF.
pub(crate) fn source_lines(source: &str) -> impl Iterator<Item = &str> {
    source.split(if source.contains('\n') { '\n' } else { '\r' }).map(|line| line.trim_end_matches('\r'))
}

fn byte_offset(text: &str, characters: usize) -> usize {
    text.char_indices().nth(characters).map_or(text.len(), |(offset, _)| offset)
}

/// The byte range of up to `radius` characters on each side of `offset`.
fn window(text: &str, offset: usize, radius: usize) -> Range<usize> {
    let start = text[..offset].char_indices().nth_back(radius - 1).map_or(0, |(start, _)| start);
    start..offset + byte_offset(&text[offset..], radius)
}

#[cfg(test)]
mod tests {
    use super::{Excerpt, Input, Options};

    fn render(text: &str, line: u32, column: Option<u32>) -> String {
        Excerpt::new(Input::new("a.tf", text.as_bytes()), Some(line), column)
            .render(Options::default(), false)
    }

    #[test]
    fn it_underlines_the_column_or_the_line() {
        assert_eq!(render("a\r\nb = ?\r\n", 2, Some(5)), " --> a.tf:2:5\n  |\n2 | b = ?\n  |     ^");
        assert_eq!(render("a\r  bc\r", 2, None), " --> a.tf:2\n  |\n2 |   bc\n  |   ^^");
        assert_eq!(render("a", 9, None), " --> a.tf:9");
    }

    #[test]
    fn a_huge_line_is_cut_around_the_column() {
        let shown = render(&format!("{0}?{0}", "ก ".repeat(50_000)), 1, Some(100_001));
        let column = |mark| shown.lines().find_map(|line| line.chars().position(|it| it == mark));
        assert!(shown.len() < 500 && shown.starts_with(" --> a.tf:1:100001"), "{shown}");
        assert_eq!(column('^'), column('?'));
    }

    #[test]
    fn no_position_reveals_a_secret_or_a_control_character() {
        for column in 0..50 {
            let shown = render("\tที่\u{1b}[2J\u{9b}\u{202e}🕑 password=hunter2 x", 1, Some(column));
            assert!(shown.contains("password=") && !shown.contains("ter2"), "{shown}");
            assert!(!shown.contains(['\u{1b}', '\u{9b}', '\u{202e}']), "{shown}");
        }
    }
}
