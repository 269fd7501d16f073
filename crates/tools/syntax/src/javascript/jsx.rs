//! Skips the tags and text of JSX, leaving its embedded expressions to the scanner.

use super::scanner::{Scanner, is_word};
use std::collections::BTreeSet;

/// A position in an outermost element.
#[derive(Default)]
pub(super) struct Element {
    /// The elements that have been opened and not closed.
    open: usize,
    is_in_tag: bool,
}

fn tag_name(text: &str) -> &str {
    &text[..text.find(|it| !is_word(it) && !matches!(it, '.' | '-' | ':')).unwrap_or(text.len())]
}

pub(super) fn closing_tags(text: &str) -> BTreeSet<&str> {
    text.split("</").skip(1).map(|it| tag_name(it.trim_start())).collect()
}

/// Whether a `<` in the place of an operand starts an element, rather than type parameters or a cast.
pub(super) fn starts_element(text: &str, closing_tags: &BTreeSet<&str>) -> bool {
    let text = text[1..].trim_start();
    let name = tag_name(text);
    let rest = text[name.len()..].trim_start();
    if rest.starts_with('>') {
        return closing_tags.contains(name);
    }
    !name.is_empty()
        && name != "const"
        && !rest.starts_with([',', '=', '[', '|'])
        && tag_name(rest) != "extends"
}

impl Element {
    /// Blanks the text up to the element's end (`true`) or through the next `{` (`false`).
    pub(super) fn advance(&mut self, scanner: &mut Scanner) -> Option<bool> {
        loop {
            if self.is_in_tag {
                scanner.skip_trivia().ok()?;
            } else {
                scanner.blank(scanner.rest().find(['<', '{'])?);
            }
            let rest = scanner.rest();
            let first = rest.chars().next()?;
            let length = match first {
                '"' | '\'' => rest[1..].find(first)? + 2,
                '<' if self.is_in_tag => type_arguments(rest)?,
                '<' if !rest[1..].trim_start().starts_with('/') => {
                    self.open += 1;
                    self.is_in_tag = true;
                    1
                }
                '<' | '/' => {
                    let end = rest.find('>')?;
                    let name = rest[..end].trim_start_matches(['<', '/', ' ']).trim();
                    self.open = self.open.checked_sub(1).filter(|_| name == tag_name(name))?;
                    self.is_in_tag = false;
                    end + 1
                }
                '>' => {
                    self.is_in_tag = false;
                    1
                }
                '{' | '=' => 1,
                _ => Some(tag_name(rest).len()).filter(|it| *it > 0)?,
            };
            scanner.blank(length);
            if first == '{' || self.open == 0 {
                return Some(self.open == 0);
            }
        }
    }
}

/// The length of the type arguments in `<List<Row> />`.
fn type_arguments(text: &str) -> Option<usize> {
    let mut depth = 0_usize;
    let end = text.bytes().enumerate().position(|(at, byte)| {
        match byte {
            b'<' => depth += 1,
            b'>' if !text[..at].ends_with('=') => depth -= 1,
            _ => {}
        }
        depth == 0
    })?;
    Some(end + 1)
}
