//! A tool's input, and the decoder that turns its bytes into text.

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

/// A character encoding that [`decode`] detects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Encoding {
    /// UTF-8, and the fallback for everything else.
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
    /// The detected encoding.
    pub encoding: Encoding,
    /// Whether the input began with a byte order mark.
    pub has_bom: bool,
    /// The byte offset in the input of the first invalid sequence, if any. Every invalid sequence becomes U+FFFD in `text`.
    pub invalid_at: Option<usize>,
}

/// Decodes UTF-8 or UTF-16, with or without a byte order mark.
pub fn decode(bytes: &[u8]) -> Decoded<'_> {
    let (encoding, bom) = match bytes {
        [0xef, 0xbb, 0xbf, ..] => (Encoding::Utf8, 3),
        [0xff, 0xfe, ..] => (Encoding::Utf16Le, 2),
        [0xfe, 0xff, ..] => (Encoding::Utf16Be, 2),
        _ => (sniff(bytes), 0),
    };
    let bytes = &bytes[bom..];
    let (text, invalid_at) = match encoding {
        Encoding::Utf8 => match str::from_utf8(bytes) {
            Ok(text) => (text.into(), None),
            Err(error) => (String::from_utf8_lossy(bytes), Some(error.valid_up_to())),
        },
        Encoding::Utf16Le => utf16(bytes, u16::from_le_bytes),
        Encoding::Utf16Be => utf16(bytes, u16::from_be_bytes),
    };
    Decoded { text, encoding, has_bom: bom > 0, invalid_at: invalid_at.map(|at| bom + at) }
}

/// Detects UTF-16 without a byte order mark. Every supported format starts with ASCII, whose high byte is zero in UTF-16.
/// It takes at least six zero bytes, as many as `@daily` has in UTF-16; fewer are treated as stray bytes in UTF-8.
fn sniff(bytes: &[u8]) -> Encoding {
    let (pairs, _) = bytes[..bytes.len().min(4096)].as_chunks::<2>();
    let zeros = |side: usize| pairs.iter().filter(|pair| pair[side] == 0).count();
    let is_high =
        |side: usize| pairs[0][side] == 0 && zeros(side) > (8 * zeros(1 - side)).max(pairs.len() / 8).max(5);
    match pairs {
        [_, _, ..] if is_high(1) => Encoding::Utf16Le,
        [_, _, ..] if is_high(0) => Encoding::Utf16Be,
        _ => Encoding::Utf8,
    }
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> (Cow<'static, str>, Option<usize>) {
    let (pairs, odd_byte) = bytes.as_chunks::<2>();
    let characters = char::decode_utf16(pairs.iter().copied().map(unit)).map(Result::ok);
    let (mut text, mut offset, mut invalid_at) = (String::with_capacity(pairs.len()), 0, None);
    for character in characters.chain(odd_byte.iter().map(|_| None)) {
        if character.is_none() {
            invalid_at.get_or_insert(offset);
        }
        let character = character.unwrap_or(char::REPLACEMENT_CHARACTER);
        offset += 2 * character.len_utf16();
        text.push(character);
    }
    (text.into(), invalid_at)
}

impl Decoded<'_> {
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

    #[test]
    fn stray_zero_bytes_are_not_utf16() {
        for text in ["\0\n59", "0\0 2 * * * a\n"] {
            assert_eq!(decode(text.as_bytes()).text, text);
        }
        assert_eq!(decode(b"@\0d\0a\0i\0l\0y\0").text, "@daily");
    }

    #[test]
    fn every_encoding_round_trips() {
        let text = "#งานรายวัน 🕑\r\n0 2 * * * backup\n";
        for saved in [text.to_owned(), format!("\u{feff}{text}")] {
            let wide = |unit: fn(u16) -> [u8; 2]| saved.encode_utf16().flat_map(unit).collect::<Vec<_>>();
            for bytes in [saved.clone().into_bytes(), wide(u16::to_le_bytes), wide(u16::to_be_bytes)] {
                let decoded = decode(&bytes);
                assert_eq!(decoded.text, text);
                assert_eq!(decoded.encode(text).unwrap(), bytes);
            }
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
