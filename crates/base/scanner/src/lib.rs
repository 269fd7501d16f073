//! A single-pass JSON scanner that returns raw slices of the input, or the position of the first syntax error.
//!
//! ```
//! let mut text = scanner::Scanner::of(r#"{"total": 120.50}"#);
//! assert!(text.take(b'{'));
//! assert_eq!(text.name(), Ok("total"));
//! assert_eq!(text.value(), Ok("120.50"));
//! ```
//!
//! # Decisions
//!
//! - **The scanner builds no tree, copies nothing and does not recurse**, so deep nesting cannot overflow the stack.
//! - **It is a separate crate**, so that it can be optimized for speed. The dead-letter parsers that use it are large and run
//!   once per record, so they are optimized for size.

#![forbid(unsafe_code)]

mod input;

pub use input::{Decoded, Encoding, Input, blank_fences, decode};

use std::borrow::Cow;

/// The ASCII distance from an opening bracket to its closing bracket. It is the same for `{}` and `[]`.
const FROM_OPEN_TO_CLOSE: u8 = b'}' - b'{';

/// A JSON syntax error.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// The number of bytes consumed when the error was found, usually including the offending byte.
    pub at: usize,
    /// The input is truncated: it ends inside the value.
    pub is_cut: bool,
}

/// A visitor for the tokens of a JSON value. Each text is a raw slice of the input, and strings come without their quotes.
pub trait Parts<'a> {
    /// An object or an array begins.
    fn open(&mut self, _is_object: bool) {}
    /// A member's name.
    fn name(&mut self, _raw: &'a str) {}
    /// A string, or a number, `true`, `false` or `null`.
    fn scalar(&mut self, _raw: &'a str, _is_string: bool) {}
    /// Another element or member follows.
    fn next(&mut self) {}
    /// The innermost open object or array ends.
    fn close(&mut self) {}
}

impl Parts<'_> for () {}

/// Returns the first JSON value in `text` and its end offset. More values may follow it.
///
/// ```
/// assert_eq!(scanner::first(r#" {"a": 1.0} [2]"#), Ok((r#"{"a": 1.0}"#, 11)));
/// assert_eq!(scanner::first(r#"{"a" 1}"#), Err(scanner::Mistake { at: 6, is_cut: false }));
/// ```
///
/// # Errors
/// The text does not start with a valid JSON value.
pub fn first(text: &str) -> Result<(&str, usize), Mistake> {
    let mut scanner = Scanner::of(text);
    let value = scanner.value()?;
    let end = scanner.at();
    // A number or a literal must be followed by a delimiter or by the end of the input.
    let follows = text.as_bytes().get(end);
    let is_apart =
        value.ends_with(['"', '}', ']']) || follows.is_none_or(|it| b" \n\r\t\"[]{},:".contains(it));
    if is_apart { Ok((value, end)) } else { Err(Mistake { at: end + 1, is_cut: false }) }
}

/// A cursor over a JSON text.
#[derive(Clone, Debug)]
pub struct Scanner<'a> {
    text: &'a str,
    bytes: &'a [u8],
    at: usize,
    /// The stack of open brackets.
    open: Vec<u8>,
}

impl<'a> Scanner<'a> {
    /// Creates a scanner at the start of `text`.
    pub fn of(text: &'a str) -> Self {
        Scanner { text, bytes: text.as_bytes(), at: 0, open: Vec::new() }
    }

    /// The current byte offset.
    pub fn at(&self) -> usize {
        self.at
    }

    /// Skips whitespace, and returns the next byte without consuming it.
    pub fn peek(&mut self) -> Option<u8> {
        while let Some(byte) = self.bytes.get(self.at) {
            if !matches!(byte, b' ' | b'\n' | b'\r' | b'\t') {
                return Some(*byte);
            }
            self.at += 1;
        }
        None
    }

    /// Skips whitespace, and consumes `byte` if it comes next. Returns whether it did.
    pub fn take(&mut self, byte: u8) -> bool {
        let is_there = self.peek() == Some(byte);
        self.at += usize::from(is_there);
        is_there
    }

    /// Scans one value, and returns its raw text.
    ///
    /// # Errors
    /// The value is invalid or truncated.
    pub fn value(&mut self) -> Result<&'a str, Mistake> {
        self.peek();
        let from = self.at;
        self.parts(&mut ())?;
        Ok(self.since(from))
    }

    /// Scans a member name and the colon after it. Returns the raw name without its quotes.
    ///
    /// # Errors
    /// The name is invalid or truncated, or the colon is missing.
    pub fn name(&mut self) -> Result<&'a str, Mistake> {
        self.expect(b'"')?;
        let name = self.string()?;
        self.expect(b':')?;
        Ok(name)
    }

    /// Scans one value, and reports each of its tokens to `parts`.
    ///
    /// # Errors
    /// The value is invalid or truncated. The caller should discard the tokens reported so far.
    pub fn parts(&mut self, parts: &mut dyn Parts<'a>) -> Result<(), Mistake> {
        let outside = self.open.len();
        loop {
            let Some(first) = self.peek() else { return self.unexpected() };
            let from = self.at;
            match first {
                b'"' => {
                    self.at += 1;
                    let string = self.string()?;
                    parts.scalar(string, true);
                }
                b'{' | b'[' => {
                    self.at += 1;
                    parts.open(first == b'{');
                    if self.take(first + FROM_OPEN_TO_CLOSE) {
                        parts.close();
                    } else {
                        self.open.push(first);
                        if first == b'{' {
                            parts.name(self.name()?);
                        }
                        continue;
                    }
                }
                b'-' | b'0'..=b'9' => {
                    self.number()?;
                    parts.scalar(self.since(from), false);
                }
                b't' | b'f' | b'n' => {
                    self.word(match first {
                        b't' => "true",
                        b'f' => "false",
                        _ => "null",
                    })?;
                    parts.scalar(self.since(from), false);
                }
                _ => return self.unexpected(),
            }
            // A value has ended. Close any containers that end with it.
            loop {
                let Some(&open) = self.open.get(outside..).and_then(<[u8]>::last) else { return Ok(()) };
                match self.peek() {
                    Some(b',') => {
                        self.at += 1;
                        parts.next();
                        if open == b'{' {
                            parts.name(self.name()?);
                        }
                        break;
                    }
                    Some(byte) if byte == open + FROM_OPEN_TO_CLOSE => {
                        self.at += 1;
                        self.open.pop();
                        parts.close();
                    }
                    _ => return self.unexpected(),
                }
            }
        }
    }

    /// The text from the offset `from` to the current offset.
    pub fn since(&self, from: usize) -> &'a str {
        self.text.get(from..self.at).unwrap_or_default()
    }

    /// The error for an unexpected next byte, or for the end of the input.
    fn unexpected<T>(&self) -> Result<T, Mistake> {
        let length = self.bytes.len();
        Err(Mistake { at: length.min(self.at + 1), is_cut: self.at == length })
    }

    /// The error for an invalid token that ends at the current offset.
    fn invalid<T>(&self) -> Result<T, Mistake> {
        Err(Mistake { at: self.at, is_cut: false })
    }

    fn truncated<T>(&self) -> Result<T, Mistake> {
        Err(Mistake { at: self.bytes.len(), is_cut: true })
    }

    /// Skips whitespace, and consumes `byte`.
    ///
    /// # Errors
    /// The next byte is different, or the input has ended.
    pub fn expect(&mut self, byte: u8) -> Result<(), Mistake> {
        if self.take(byte) { Ok(()) } else { self.unexpected() }
    }

    /// Scans the rest of a string, after its opening quote.
    fn string(&mut self) -> Result<&'a str, Mistake> {
        let from = self.at;
        loop {
            self.at += plain(&self.bytes[self.at..]);
            match self.bytes.get(self.at) {
                Some(b'"') => {
                    self.at += 1;
                    return Ok(self.text.get(from..self.at - 1).unwrap_or_default());
                }
                Some(b'\\') => self.escape()?,
                Some(_) => return self.invalid(),
                None => return self.truncated(),
            }
        }
    }

    fn escape(&mut self) -> Result<(), Mistake> {
        let escape = self.bytes.get(self.at + 1);
        self.at += 2;
        match escape {
            Some(b'"' | b'\\' | b'/' | b'b' | b'f' | b'n' | b'r' | b't') => Ok(()),
            Some(b'u') => {
                let Some(digits) = self.bytes.get(self.at..self.at + 4) else { return self.truncated() };
                self.at += 4;
                if digits.iter().all(u8::is_ascii_hexdigit) { Ok(()) } else { self.invalid() }
            }
            Some(_) => self.invalid(),
            None => self.truncated(),
        }
    }

    fn word(&mut self, word: &str) -> Result<(), Mistake> {
        for expected in word.bytes() {
            match self.bytes.get(self.at) {
                None => return self.truncated(),
                Some(byte) => {
                    self.at += 1;
                    if *byte != expected {
                        return self.invalid();
                    }
                }
            }
        }
        Ok(())
    }

    /// Scans a number. A truncated number is reported as invalid, not as truncated.
    fn number(&mut self) -> Result<(), Mistake> {
        let wrong = |it: &Self| Err(Mistake { is_cut: false, at: it.bytes.len().min(it.at + 1) });
        let here = |it: &Self| it.bytes.get(it.at).copied().unwrap_or_default();
        self.at += usize::from(here(self) == b'-');
        if here(self) == b'0' {
            self.at += 1;
            // JSON does not allow leading zeros.
            if here(self).is_ascii_digit() {
                return wrong(self);
            }
        } else if self.digits() == 0 {
            return wrong(self);
        }
        if here(self) == b'.' {
            self.at += 1;
            if self.digits() == 0 {
                return wrong(self);
            }
        }
        if matches!(here(self), b'e' | b'E') {
            self.at += 1;
            self.at += usize::from(matches!(here(self), b'+' | b'-'));
            if self.digits() == 0 {
                return wrong(self);
            }
        }
        Ok(())
    }

    fn digits(&mut self) -> usize {
        let from = self.at;
        while self.bytes.get(self.at).is_some_and(u8::is_ascii_digit) {
            self.at += 1;
        }
        self.at - from
    }
}

/// The number of bytes before the first quote, backslash or control character, or the whole length if there is none.
pub fn plain(bytes: &[u8]) -> usize {
    /// The value 1 in each of the eight bytes.
    const EACH: u64 = u64::MAX / 255;
    // Test eight bytes at a time (SWAR): `below` sets the high bit of each byte that is less than `bound`. A borrow can cause
    // false matches, but only after the first true match.
    let below = |word: u64, bound: u8| word.wrapping_sub(EACH * u64::from(bound)) & !word;
    let is = |word: u64, byte: u8| below(word ^ (EACH * u64::from(byte)), 1);
    let mut before = 0;
    let mut rest = bytes;
    while let Some((word, after)) = rest.split_first_chunk() {
        let word = u64::from_le_bytes(*word);
        let found = (below(word, b' ') | is(word, b'"') | is(word, b'\\')) & (EACH << 7);
        if found != 0 {
            return before + (found.trailing_zeros() >> 3) as usize;
        }
        before += 8;
        rest = after;
    }
    let is_special = |byte: &u8| *byte < b' ' || *byte == b'"' || *byte == b'\\';
    before + rest.iter().position(is_special).unwrap_or(rest.len())
}

/// A decoded string, and whether an unpaired surrogate was replaced by U+FFFD.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Text<'a> {
    /// The unescaped string.
    pub value: Cow<'a, str>,
    /// Whether an unpaired surrogate was replaced.
    pub is_lossy: bool,
}

/// Decodes one level of escapes in the contents of a well-formed JSON string, given without its quotes.
pub fn unescape(raw: &str) -> Text<'_> {
    // Most strings are short, and `plain` is faster on those.
    if plain(raw.as_bytes()) == raw.len() || !raw.contains('\\') {
        return Text { value: Cow::Borrowed(raw), is_lossy: false };
    }
    let mut value = String::with_capacity(raw.len());
    let mut is_lossy = false;
    let mut rest = raw;
    loop {
        // In a well-formed string only a backslash stops `plain`. Most runs are too short for a general search to be faster.
        let at = plain(rest.as_bytes());
        value.push_str(&rest[..at]);
        let Some(&escape) = rest.as_bytes().get(at + 1) else { break };
        rest = rest.get(at + 2..).unwrap_or_default();
        if escape != b'u' {
            value.push(match escape {
                b'b' => '\u{8}',
                b'f' => '\u{c}',
                b'n' => '\n',
                b'r' => '\r',
                b't' => '\t',
                other => char::from(other),
            });
            continue;
        }
        let (unit, after) = code_unit(rest);
        rest = after;
        let low = rest.strip_prefix("\\u").map(code_unit);
        let character = match (unit, low) {
            (0xd800..=0xdbff, Some((low @ 0xdc00..=0xdfff, after))) => {
                rest = after;
                char::from_u32(0x1_0000 + ((unit - 0xd800) << 10) + (low - 0xdc00))
            }
            _ => char::from_u32(unit),
        };
        is_lossy |= character.is_none();
        value.push(character.unwrap_or('\u{fffd}'));
    }
    Text { value: Cow::Owned(value), is_lossy }
}

/// Parses four hexadecimal digits. Returns the UTF-16 code unit and the remaining text.
fn code_unit(text: &str) -> (u32, &str) {
    let unit = text.get(..4).and_then(|digits| u32::from_str_radix(digits, 16).ok());
    (unit.unwrap_or(0xfffd), text.get(4..).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::{Mistake, Scanner, first, plain, unescape};
    use proptest::prelude::{prop, prop_assert_eq, proptest};
    use serde_json::value::RawValue;

    /// The reference result from `serde_json`: the value, or the position of its error.
    fn serde_json_result(text: &str) -> Result<&str, Mistake> {
        serde_json::Deserializer::from_str(text).into_iter::<&RawValue>().next().map_or(
            Err(Mistake { at: text.len(), is_cut: true }),
            |it| {
                it.map(RawValue::get).map_err(|error| {
                    let lines = text.split_inclusive('\n').take(error.line() - 1);
                    Mistake {
                        at: lines.map(str::len).sum::<usize>() + error.column(),
                        is_cut: error.is_eof(),
                    }
                })
            },
        )
    }

    proptest! {
        /// Covers random token sequences, both whole and truncated.
        #[test]
        fn values_and_error_positions_match_serde_json(
            parts in prop::collection::vec(prop::sample::select(PARTS), 0..12),
            cut in 0..40_usize,
        ) {
            let text: String = parts.concat();
            for text in [text.as_str(), text.get(..cut).unwrap_or_default()] {
                prop_assert_eq!(first(text).map(|(value, _)| value), serde_json_result(text), "{}", text);
            }
        }

        #[test]
        fn plain_stops_at_a_quote_backslash_or_control_character(text in "[ -~\0-\u{20}\"\\\\ก-ฮ😀]{0,40}") {
            let end = text.find(|it: char| it < ' ' || it == '"' || it == '\\').unwrap_or(text.len());
            prop_assert_eq!(plain(text.as_bytes()), end);
        }
    }

    const PARTS: &[&str] = &[
        "{", "}", "[", "]", ",", ":", "\"", "\"a\"", "\"a\":", "{\"a\":", "[1,", "1", "0", "-", ".", "e",
        "E+", "12.5e-3", "true", "tru", "false", "null", "nul", " ", "\n", "\t", "\\", "\\n", "\\u00e9",
        "\\u12", "\\x", "\u{1}", "ก", "x",
    ];

    #[test]
    fn an_unpaired_surrogate_is_replaced_and_reported() {
        for (raw, value, is_lossy) in [
            (r"\ud83d\ude00", "😀", false),
            (r"\ud83d", "\u{fffd}", true),
            (r"\ude00\n", "\u{fffd}\n", true),
            (r"\ud83d\u0041", "\u{fffd}A", true),
            (r#"\"\\\/\b\f\n\r\t\u00e9"#, "\"\\/\u{8}\u{c}\n\r\té", false),
            ("plain", "plain", false),
        ] {
            let text = unescape(raw);
            assert_eq!((text.value.as_ref(), text.is_lossy), (value, is_lossy), "{raw}");
        }
    }

    #[test]
    fn nesting_depth_is_unlimited() {
        let deep = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
        assert_eq!(Scanner::of(&deep).value(), Ok(deep.as_str()));
        let open = Mistake { at: 99_999, is_cut: true };
        assert_eq!(Scanner::of(&deep[..99_999]).value(), Err(open));
    }
}
