//! A tool's input, and the decoder that turns its bytes into text.

use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE};
use std::borrow::Cow;
use std::ops::Range;

/// A file or pasted text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Input<'a> {
    /// The path shown in reports; empty for pasted text and standard input.
    pub name: &'a str,
    /// The contents, as saved.
    pub bytes: &'a [u8],
}

impl<'a> Input<'a> {
    /// Borrows a name and its contents.
    pub fn new(name: &'a str, bytes: &'a [u8]) -> Self {
        Input { name, bytes }
    }
}

/// A character encoding that [`decode`] reads.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Encoding {
    /// UTF-8, the encoding of any input without a byte order mark.
    Utf8,
    /// UTF-16 little-endian, as Windows PowerShell writes it.
    Utf16Le,
    /// UTF-16 big-endian.
    Utf16Be,
}

/// Decoded text, and how it was saved.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Decoded<'a> {
    /// The text without its byte order mark. Line ends are unchanged, and valid UTF-8 is not copied.
    pub text: Cow<'a, str>,
    /// The encoding that was read.
    pub encoding: Encoding,
    /// Whether the input began with a byte order mark.
    pub has_bom: bool,
    /// The byte offset in the input of the first invalid sequence, if any. Every invalid sequence becomes U+FFFD in `text`.
    pub invalid_at: Option<usize>,
}

/// Decodes the encoding that a byte order mark names, and otherwise UTF-8.
pub fn decode(bytes: &[u8]) -> Decoded<'_> {
    let (text, encoding, has_errors) = UTF_8.decode(bytes);
    let encoding = match encoding {
        it if it == UTF_16LE => Encoding::Utf16Le,
        it if it == UTF_16BE => Encoding::Utf16Be,
        _ => Encoding::Utf8,
    };
    let invalid_at = has_errors.then(|| match encoding {
        Encoding::Utf8 => encoding_rs::Encoding::utf8_valid_up_to(bytes),
        _ => 2 + 2 * text.encode_utf16().take_while(|unit| *unit != 0xfffd).count(),
    });
    Decoded { text, encoding, has_bom: encoding_rs::Encoding::for_bom(bytes).is_some(), invalid_at }
}

impl Decoded<'_> {
    /// Whether to refuse the input as UTF-16 without a byte order mark, rather than skip it as a binary file.
    ///
    /// Read as UTF-8, such text has a NUL beside each ASCII character, but never the runs of NULs that binary files have.
    pub fn is_utf16_without_bom(&self) -> bool {
        self.text.contains('\0')
            && !self.text.contains("\0\0\0")
            && self.text.as_bytes().windows(5).any(|it| matches!(it, [0, 1..=255, 0, 1..=255, 0]))
    }

    /// Encodes `text` as the input was encoded. Returns `None` if the input had invalid bytes, which would be lost.
    pub fn encode(&self, text: &str) -> Option<Vec<u8>> {
        let text = [if self.has_bom { "\u{feff}" } else { "" }, text].concat();
        self.invalid_at.is_none().then(|| match self.encoding {
            Encoding::Utf8 => text.into_bytes(),
            Encoding::Utf16Le => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Encoding::Utf16Be => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        })
    }
}

/// If `text` starts with a Markdown code fence, replaces the fences and the prose around its code blocks with spaces.
///
/// Anything else outside a block is kept, so that the caller reads it or reports it.
/// Offsets and line numbers stay the same, so locations still refer to the text that the user sees.
pub fn blank_fences(text: Cow<'_, str>) -> Cow<'_, str> {
    let Some(fence) = ["```", "~~~"].into_iter().find(|fence| text.trim_start().starts_with(fence)) else {
        return text;
    };
    let (mut result, mut is_inside) = (String::with_capacity(text.len()), false);
    let mut outside = Vec::new();
    for line in text.split_inclusive(['\n', '\r']) {
        if is_inside || line.trim_start().starts_with(fence) {
            push_outside(&std::mem::take(&mut outside), &mut result);
            push_only(line, code_in(line.trim_end_matches(['\n', '\r']), fence, &mut is_inside), &mut result);
        } else {
            outside.push(line);
        }
    }
    push_outside(&outside, &mut result);
    result.into()
}

/// Appends a line with spaces in place of everything but `code` and the line end.
fn push_only(line: &str, code: Range<usize>, result: &mut String) {
    let end = line.trim_end_matches(['\n', '\r']).len();
    let padding = end - code.end;
    result.extend(std::iter::repeat_n(' ', code.start));
    result.push_str(&line[code]);
    result.extend(std::iter::repeat_n(' ', padding));
    result.push_str(&line[end..]);
}

/// Appends the lines that follow a code block, with prose blanked. Plain words and labels are kept only next to other code.
fn push_outside(lines: &[&str], result: &mut String) {
    let is_words =
        |line: &str| line.chars().all(|it| !it.is_ascii() || it.is_alphabetic() || " ,'-".contains(it));
    let is_label = |line: &str| line.ends_with(':') || line.starts_with("**") || line.starts_with('#');
    let has_code = lines.iter().any(|it| !is_sentence(it) && !is_words(it.trim()) && !is_label(it.trim()));
    for line in lines {
        if has_code && !is_sentence(line) {
            result.push_str(line);
        } else {
            push_only(line, 0..0, result);
        }
    }
}

fn is_sentence(line: &str) -> bool {
    let line = line.strip_prefix("- ").unwrap_or(line).trim_end();
    line.starts_with(char::is_alphabetic)
        && line.split(' ').take(2).all(|word| word != "=")
        && line.split(' ').next().is_some_and(|word| !word.contains('='))
        && line.strip_suffix(['.', '?', '!']).is_some_and(|rest| !rest.ends_with(' '))
}

/// Returns the byte range of the code in a line that opens a block or is inside one, and updates `is_inside`. Chat clients allow
/// code on the same line as a fence.
fn code_in(line: &str, fence: &str, is_inside: &mut bool) -> Range<usize> {
    let is_fence = |character| fence.starts_with(character);
    let mut rest = line;
    if !*is_inside {
        *is_inside = true;
        rest = line.trim_start().trim_start_matches(is_fence);
        let is_language = rest.trim().chars().all(|it| it.is_ascii_alphanumeric() || it == '-');
        if is_language {
            return 0..0;
        }
    }
    let start = line.len() - rest.len();
    if rest.trim_end().ends_with(fence) {
        *is_inside = false;
        rest = rest.trim_end().trim_end_matches(is_fence);
    }
    start..start + rest.len()
}

#[cfg(test)]
mod tests {
    use super::{blank_fences, decode};

    fn utf16(text: &str) -> [Vec<u8>; 2] {
        [u16::to_le_bytes, u16::to_be_bytes].map(|unit| text.encode_utf16().flat_map(unit).collect())
    }

    #[test]
    fn utf16_without_a_bom_is_reported_and_not_decoded() {
        for bytes in ["@daily", "งาน,a\r\n", "#งาน\n0 2 * * * a"].into_iter().flat_map(utf16) {
            let decoded = decode(&bytes);
            assert!(decoded.is_utf16_without_bom() && decoded.text.as_bytes() == bytes, "{bytes:?}");
        }
        for text in ["@daily", "\0\n59", "0\0 2 * * * a\n", "\0asm\u{1}\0\0\0a\0b\0c\0"] {
            assert!(!decode(text.as_bytes()).is_utf16_without_bom(), "{text:?}");
        }
    }

    #[test]
    fn every_encoding_round_trips() {
        let text = "#งานรายวัน 🕑\r\n0 2 * * * backup\n";
        let marked = format!("\u{feff}{text}");
        for bytes in utf16(&marked).into_iter().chain([text.into(), marked.into_bytes()]) {
            let decoded = decode(&bytes);
            assert_eq!(decoded.text, text);
            assert_eq!(decoded.encode(text).unwrap(), bytes);
        }
    }

    #[test]
    fn invalid_bytes_are_located_and_never_written_back() {
        for (bytes, offset) in [(&b"a\xe9"[..], 1), (b"\xff\xfea\0\0\xd8", 4), (b"\xff\xfea\0b", 4)] {
            let decoded = decode(bytes);
            assert_eq!((&*decoded.text, decoded.invalid_at), ("a\u{fffd}", Some(offset)));
            assert_eq!(decoded.encode("a"), None);
        }
    }

    #[test]
    fn only_prose_is_dropped_after_a_fence() {
        let after = |text| blank_fences(format!("```\n```\n{text}").into()).trim().to_owned();
        for code in ["0 3 * * * ls ..", "spec:\n  suspend: true", "import celery\nx = 1", "Mon 09:30", "[]"] {
            assert_eq!(after(code), code);
        }
        for prose in ["Is retries=3 right?", "- It runs at 2.\nthanks", "main.tf:\n\n```", "ถูกไหม"]
        {
            assert_eq!(after(prose), "");
        }
        assert_eq!(after("And this one.\n@daily b"), "@daily b");
    }

    #[test]
    fn fences_are_blanked_in_place() {
        for (text, code) in [
            ("```json\r\n{}\r\n```\r\nand\n```\n[]", "       \r\n{}\r\n   \r\n   \n   \n[]"),
            ("```{\"a\":1}```", "   {\"a\":1}   "),
            ("a\n```\nb", "a\n```\nb"),
        ] {
            assert_eq!(blank_fences(text.into()), code);
        }
    }
}
