//! Single-pass JSON canonicalization. The output equals Python's `json.dumps(json.loads(text))` with the course's options.
//!
//! `json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)`: keys are sorted by code point, the last
//! duplicate key wins, whitespace is dropped, and only `"`, `\` and control characters are escaped. [`crate::number`] formats
//! numbers. No tree is built: members are written as they are parsed, and sorted when their object ends.

use crate::fault::{BodyError, BodyFault};
use crate::number::{self, Form};
use crate::{MAX_BODY_BYTES, MAX_DEPTH, part};
use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// The canonical form of any JSON value, of any size.
///
/// ```
/// let text = br#"{"b": 1e16, "a": [1.0, 12345678901234567890123], "b": 1e-5}"#;
/// assert_eq!(canonical::canonical_json(text)?, r#"{"a":[1.0,12345678901234567890123],"b":1e-05}"#);
/// # Ok::<(), canonical::BodyError>(())
/// ```
///
/// # Errors
/// The same as [`object`], except that there is no size limit and the value need not be an object.
pub fn canonical_json(text: &[u8]) -> Result<String, BodyError> {
    Ok(Parser::read(text, None, None)?.out)
}

/// Decides on an object member, given its name and its canonical value.
type Keep<'a> = &'a mut dyn FnMut(&str, &str) -> bool;

/// Like [`canonical_json`], with only the object members, at any depth, for which `keep` is true.
///
/// # Errors
/// The same as [`canonical_json`].
pub fn canonical_json_keeping<'a>(text: &'a [u8], keep: Keep<'a>) -> Result<String, BodyError> {
    Ok(Parser::read(text, None, Some(keep))?.out)
}

/// Returns the canonical form of an object of at most [`MAX_BODY_BYTES`], and of the value of its top-level member `wanted`.
///
/// Pass `wanted` in canonical form, with any quote, backslash or control character escaped.
///
/// ```
/// let (text, schema) = canonical::object(br#"{ "video_id": "V-17", "schema_version": 2.0 }"#, "schema_version")?;
/// assert_eq!(text, r#"{"schema_version":2.0,"video_id":"V-17"}"#);
/// assert_eq!(schema.as_deref(), Some("2.0"));
/// # Ok::<(), canonical::BodyError>(())
/// ```
///
/// # Errors
/// Too large, not UTF-8, not JSON, not an object, nested deeper than [`MAX_DEPTH`], a lone surrogate, or a number that is
/// not finite. The error includes the position, if it has one.
pub fn object(text: &[u8], wanted: &str) -> Result<(String, Option<String>), BodyError> {
    if text.len() > MAX_BODY_BYTES {
        return Err(BodyError::without_position(BodyFault::TooLarge));
    }
    let parser = Parser::read(text, Some(wanted), None)?;
    if !parser.out.starts_with('{') {
        return Err(BodyError::without_position(BodyFault::NotObject));
    }
    Ok((parser.out, parser.found))
}

struct Parser<'a> {
    text: &'a str,
    bytes: &'a [u8],
    at: usize,
    depth: u32,
    out: String,
    /// A stack of the members of all open objects. The innermost object's members are at the end.
    members: Vec<Member>,
    scratch: String,
    /// The name of the top-level member to extract.
    wanted: Option<&'a str>,
    /// The canonical value of the member `wanted`.
    found: Option<String>,
    keep: Option<Keep<'a>>,
}

/// The byte offsets of one object member in the output.
#[derive(Clone, Copy)]
struct Member {
    start: usize,
    key_end: usize,
    end: usize,
    /// The key contained an escape sequence.
    escaped: bool,
}

/// The result of a parsing step. An error's position is the parser's current offset.
type Read<T = ()> = Result<T, BodyFault>;

impl<'a> Parser<'a> {
    fn read(text: &'a [u8], wanted: Option<&'a str>, keep: Option<Keep<'a>>) -> Result<Self, BodyError> {
        let text = std::str::from_utf8(text)
            .map_err(|error| BodyError::at(BodyFault::NotUtf8, &text[..error.valid_up_to()]))?;
        let mut parser = Parser {
            text,
            bytes: text.as_bytes(),
            at: 0,
            depth: 0,
            out: String::with_capacity(text.len()),
            members: Vec::with_capacity(16),
            scratch: String::new(),
            wanted,
            found: None,
            keep,
        };
        match parser.document() {
            Ok(()) => Ok(parser),
            Err(fault) => Err(BodyError::at(fault, &parser.bytes[..parser.at])),
        }
    }

    /// Reports an error at the earlier offset `at`.
    fn fault_at<T>(&mut self, at: usize, fault: BodyFault) -> Read<T> {
        self.at = at;
        Err(fault)
    }

    fn peek(&self) -> Option<u8> {
        self.bytes.get(self.at).copied()
    }

    fn peek_after_space(&mut self) -> Option<u8> {
        while let Some(b' ' | b'\t' | b'\n' | b'\r') = self.peek() {
            self.at += 1;
        }
        self.peek()
    }

    fn document(&mut self) -> Read {
        self.value()?;
        match self.peek_after_space() {
            None => Ok(()),
            Some(_) => Err(BodyFault::NotJson),
        }
    }

    fn value(&mut self) -> Read {
        match self.peek_after_space() {
            Some(b'{') => self.nested(Self::object),
            Some(b'[') => self.nested(Self::array),
            Some(b'"') => self.string().map(drop),
            Some(b'-' | b'0'..=b'9') => self.number(),
            Some(b't') => self.keyword("true"),
            Some(b'f') => self.keyword("false"),
            Some(b'n') => self.keyword("null"),
            Some(b'N') if self.rest().starts_with("NaN") => Err(BodyFault::NotFinite),
            Some(b'I') if self.rest().starts_with("Infinity") => Err(BodyFault::NotFinite),
            _ => Err(BodyFault::NotJson),
        }
    }

    fn rest(&self) -> &'a str {
        // Only called between tokens, so this is a character boundary.
        part(self.text, self.at..)
    }

    fn keyword(&mut self, word: &str) -> Read {
        if !self.rest().starts_with(word) {
            return Err(BodyFault::NotJson);
        }
        self.at += word.len();
        self.out.push_str(word);
        Ok(())
    }

    fn nested(&mut self, read: fn(&mut Self) -> Read) -> Read {
        if self.depth == MAX_DEPTH {
            return Err(BodyFault::TooDeep);
        }
        self.depth += 1;
        self.at += 1;
        read(self)?;
        self.depth -= 1;
        Ok(())
    }

    fn array(&mut self) -> Read {
        self.out.push('[');
        if self.peek_after_space() == Some(b']') {
            self.at += 1;
        } else {
            loop {
                self.value()?;
                if self.separator(b']')? {
                    break;
                }
                self.out.push(',');
            }
        }
        self.out.push(']');
        Ok(())
    }

    /// Consumes `,` or `end`. Returns whether it was `end`.
    fn separator(&mut self, end: u8) -> Read<bool> {
        match self.peek_after_space() {
            Some(byte) if byte == b',' || byte == end => {
                self.at += 1;
                Ok(byte == end)
            }
            _ => Err(BodyFault::NotJson),
        }
    }

    fn object(&mut self) -> Read {
        self.out.push('{');
        let start = self.out.len();
        let first = self.members.len();
        let mut in_order = true;
        if self.peek_after_space() == Some(b'}') {
            self.at += 1;
        } else {
            loop {
                let before = self.out.len();
                if before > start {
                    self.out.push(',');
                }
                if !self.member()? {
                    self.out.truncate(before);
                } else if let [.., previous, last] = self.members[first..] {
                    in_order &= compare_keys(&self.out, previous, last) == Ordering::Less;
                }
                if self.separator(b'}')? {
                    break;
                }
            }
        }
        if !in_order {
            self.sort_members(first, start);
        }
        self.members.truncate(first);
        self.out.push('}');
        Ok(())
    }

    /// Returns whether the member is kept.
    fn member(&mut self) -> Read<bool> {
        if self.peek_after_space() != Some(b'"') {
            return Err(BodyFault::NotJson);
        }
        let start = self.out.len();
        let escaped = self.string()?;
        let key_end = self.out.len();
        if self.peek_after_space() != Some(b':') {
            return Err(BodyFault::NotJson);
        }
        self.at += 1;
        self.out.push(':');
        self.value()?;
        let (name, value) = (|| part(&self.out, start + 1..key_end - 1), || part(&self.out, key_end + 1..));
        if self.depth == 1 && self.wanted == Some(name()) {
            self.found = Some(value().to_owned());
        }
        if self.keep.as_mut().is_some_and(|keep| !keep(name(), value())) {
            return Ok(false);
        }
        self.members.push(Member { start, key_end, end: self.out.len(), escaped });
        Ok(true)
    }

    /// Rewrites the output from `start` with `members[first..]` sorted by key, keeping only the last of duplicate keys.
    fn sort_members(&mut self, first: usize, start: usize) {
        let out = &self.out;
        let members = &mut self.members[first..];
        sort(members, out);
        self.scratch.clear();
        self.scratch.reserve(out.len() - start);
        for (index, member) in members.iter().enumerate() {
            let next = members.get(index + 1);
            if next.is_some_and(|next| compare_keys(out, *member, *next) == Ordering::Equal) {
                continue;
            }
            if !self.scratch.is_empty() {
                self.scratch.push(',');
            }
            self.scratch.push_str(part(out, member.start..member.end));
        }
        self.out.truncate(start);
        self.out.push_str(&self.scratch);
    }

    /// Parses a string. Returns whether the input contained an escape sequence.
    fn string(&mut self) -> Read<bool> {
        self.at += 1;
        self.out.push('"');
        let mut escaped = false;
        loop {
            let run = self.at;
            self.at += plain_bytes(&self.bytes[run..]);
            self.out.push_str(part(self.text, run..self.at));
            match self.peek() {
                Some(b'"') => {
                    self.at += 1;
                    self.out.push('"');
                    return Ok(escaped);
                }
                Some(b'\\') => {
                    escaped = true;
                    self.escape()?;
                }
                _ => return Err(BodyFault::NotJson),
            }
        }
    }

    fn escape(&mut self) -> Read {
        let start = self.at;
        self.at += 1;
        let named = match self.peek() {
            Some(byte @ (b'"' | b'\\' | b'/')) => char::from(byte),
            Some(b'b') => '\u{8}',
            Some(b'f') => '\u{c}',
            Some(b'n') => '\n',
            Some(b'r') => '\r',
            Some(b't') => '\t',
            Some(b'u') => {
                self.at += 1;
                let character = self.code_point(start)?;
                push_escaped(character, &mut self.out);
                return Ok(());
            }
            _ => return Err(BodyFault::NotJson),
        };
        self.at += 1;
        push_escaped(named, &mut self.out);
        Ok(())
    }

    /// Parses the character of a `\uXXXX` escape or of a surrogate pair. `start` is the offset of the backslash.
    fn code_point(&mut self, start: usize) -> Read<char> {
        let unit = self.code_unit()?;
        let code = match unit {
            0xD800..0xDC00 if self.rest().starts_with("\\u") => {
                self.at += 2;
                let low = self.code_unit()?;
                match low {
                    0xDC00..0xE000 => 0x1_0000 + ((unit - 0xD800) << 10) + (low - 0xDC00),
                    _ => unit,
                }
            }
            _ => unit,
        };
        // An unpaired surrogate is not a valid `char`.
        match char::from_u32(code) {
            Some(character) => Ok(character),
            None => self.fault_at(start, BodyFault::LoneSurrogate),
        }
    }

    fn code_unit(&mut self) -> Read<u32> {
        let mut unit = 0;
        for _ in 0..4 {
            let digit = self.peek().and_then(|byte| char::from(byte).to_digit(16));
            unit = unit * 16 + digit.ok_or(BodyFault::NotJson)?;
            self.at += 1;
        }
        Ok(unit)
    }

    fn number(&mut self) -> Read {
        let start = self.at;
        if self.peek() == Some(b'-') {
            self.at += 1;
        }
        match self.peek() {
            Some(b'0') => self.at += 1,
            Some(b'1'..=b'9') => self.digits()?,
            Some(b'I') if self.rest().starts_with("Infinity") => {
                return self.fault_at(start, BodyFault::NotFinite);
            }
            _ => return Err(BodyFault::NotJson),
        }
        let mut form = Form::Integer;
        if self.peek() == Some(b'.') {
            form = Form::Fraction;
            self.at += 1;
            self.digits()?;
        }
        if let Some(b'e' | b'E') = self.peek() {
            form = Form::Exponent;
            self.at += 1;
            if let Some(b'+' | b'-') = self.peek() {
                self.at += 1;
            }
            self.digits()?;
        }
        let token = part(self.text, start..self.at);
        match number::push_canonical(token, form, &mut self.out) {
            Some(()) => Ok(()),
            None => self.fault_at(start, BodyFault::NotFinite),
        }
    }

    /// Consumes one or more digits.
    fn digits(&mut self) -> Read {
        let start = self.at;
        while let Some(b'0'..=b'9') = self.peek() {
            self.at += 1;
        }
        if self.at == start { Err(BodyFault::NotJson) } else { Ok(()) }
    }
}

/// Stably sorts members by key. It avoids the standard library's sorts, because each would add about 1% to the page's
/// download.
fn sort(members: &mut [Member], out: &str) {
    /// Objects with at most this many members, which is nearly all of them, use insertion sort. Larger ones use heapsort.
    const MAX_INSERTION_SORT: usize = 20;
    if members.len() > MAX_INSERTION_SORT {
        let heap: BinaryHeap<_> = members.iter().map(|member| Keyed { out, member: *member }).collect();
        for (place, keyed) in members.iter_mut().zip(heap.into_sorted_vec()) {
            *place = keyed.member;
        }
        return;
    }
    for sorted in 1..members.len() {
        let mut at = sorted;
        while at > 0 && compare_keys(out, members[at], members[at - 1]) == Ordering::Less {
            members.swap(at, at - 1);
            at -= 1;
        }
    }
}

/// A member that is ordered by key, then by input order.
struct Keyed<'a> {
    out: &'a str,
    member: Member,
}

impl Ord for Keyed<'_> {
    fn cmp(&self, other: &Self) -> Ordering {
        compare_keys(self.out, self.member, other.member).then(self.member.start.cmp(&other.member.start))
    }
}

impl PartialOrd for Keyed<'_> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Keyed<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl Eq for Keyed<'_> {}

/// Compares two keys by their unescaped code points.
fn compare_keys(out: &str, a: Member, b: Member) -> Ordering {
    // Drop the closing quote, or the key `a` would sort after `a!`. The opening quote is the same in both keys.
    let key = |member: Member| part(out, member.start..member.key_end - 1);
    if a.escaped || b.escaped {
        unescaped(key(a)).cmp(unescaped(key(b)))
    } else {
        // UTF-8 byte order equals code point order.
        key(a).cmp(key(b))
    }
}

/// The number of bytes before the first quote, backslash or control character, or the whole length if there is none.
fn plain_bytes(text: &[u8]) -> usize {
    let special = |&byte: &u8| byte == b'"' || byte == b'\\' || byte < 0x20;
    text.iter().position(special).unwrap_or(text.len())
}

fn push_escaped(character: char, out: &mut String) {
    match character {
        '"' => out.push_str("\\\""),
        '\\' => out.push_str("\\\\"),
        '\u{8}' => out.push_str("\\b"),
        '\u{c}' => out.push_str("\\f"),
        '\n' => out.push_str("\\n"),
        '\r' => out.push_str("\\r"),
        '\t' => out.push_str("\\t"),
        control if control < ' ' => {
            out.push_str("\\u00");
            for shift in [4, 0] {
                out.extend(char::from_digit(u32::from(control) >> shift & 0xF, 16));
            }
        }
        other => out.push(other),
    }
}

/// Decodes the escapes in a canonical string.
fn unescaped(canonical: &str) -> impl Iterator<Item = char> {
    let mut characters = canonical.chars();
    std::iter::from_fn(move || {
        Some(match characters.next()? {
            '\\' => match characters.next()? {
                'b' => '\u{8}',
                'f' => '\u{c}',
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                'u' => {
                    let code = (0..4).filter_map(|_| characters.next()?.to_digit(16));
                    char::from_u32(code.fold(0, |code, digit| code * 16 + digit))?
                }
                itself => itself,
            },
            plain => plain,
        })
    })
}

#[cfg(test)]
mod tests {
    use super::{BodyFault, MAX_BODY_BYTES, MAX_DEPTH, canonical_json, object};

    fn canonical(text: &str) -> String {
        canonical_json(text.as_bytes()).unwrap()
    }

    fn fault(text: &[u8]) -> (BodyFault, u32, u32) {
        let error = canonical_json(text).unwrap_err();
        (error.fault, error.line, error.column)
    }

    #[test]
    fn keys_sort_by_unescaped_code_points() {
        // An escaped line feed begins with a backslash and still sorts before "!".
        assert_eq!(canonical(r#"{"!":1,"\n":2}"#), r#"{"\n":2,"!":1}"#);
        assert_eq!(canonical(r#"{"\u0002":1,"\u0001":2}"#), r#"{"\u0001":2,"\u0002":1}"#);
        assert_eq!(canonical(r#"{"\u0010":1,"\u0001":2}"#), r#"{"\u0001":2,"\u0010":1}"#);
        assert_eq!(canonical(r#"{"a!":1,"a":2}"#), r#"{"a":2,"a!":1}"#);
        assert_eq!(canonical(r#"{"\"":1,"!":2,"\\":3,"[":4}"#), r#"{"!":2,"\"":1,"[":4,"\\":3}"#);
        let controls = r#"{"\r":1,"\f":2,"\n":3,"\t":4,"\b":5,"\u000b":6}"#;
        assert_eq!(canonical(controls), r#"{"\b":5,"\t":4,"\n":3,"\u000b":6,"\f":2,"\r":1}"#);
        // UTF-16 order would put the emoji first.
        assert_eq!(canonical("{\"～\":1,\"😀\":2,\"z\":3}"), "{\"z\":3,\"～\":1,\"😀\":2}");
    }

    #[test]
    fn the_last_duplicate_key_wins_even_when_one_is_escaped() {
        assert_eq!(canonical(r#"{"a":1,"\u0061":2,"a":3}"#), r#"{"a":3}"#);
        assert_eq!(
            canonical(r#"{"b":{"y":1,"x":2},"a":0,"b":{"d":4,"c":3}}"#),
            r#"{"a":0,"b":{"c":3,"d":4}}"#
        );
    }

    #[test]
    fn only_quotes_backslashes_and_controls_are_escaped() {
        assert_eq!(
            canonical("\"\\u0e02\\/\\u007f\\u2028\\\"\\\\\\b\\f\\n\\r\\t\\u0000\\u001F\\ud83d\\ude00\""),
            "\"ข/\u{7f}\u{2028}\\\"\\\\\\b\\f\\n\\r\\t\\u0000\\u001f😀\""
        );
    }

    #[test]
    fn white_space_between_tokens_is_dropped_and_inside_strings_kept() {
        assert_eq!(
            canonical(" [ 1 ,\t{ \"a b\" : null }\r\n, [ ] , { } , true,false ] "),
            "[1,{\"a b\":null},[],{},true,false]"
        );
    }

    #[test]
    fn reports_the_position_of_a_syntax_error() {
        for (text, line, column) in [
            ("", 1, 1),
            ("  ", 1, 3),
            ("{", 1, 2),
            ("{\"a\"}", 1, 5),
            ("{\"a\":1,}", 1, 8),
            ("{\"a\":1 \"b\":2}", 1, 8),
            ("{a:1}", 1, 2),
            ("[1,]", 1, 4),
            ("[1 2]", 1, 4),
            ("[1", 1, 3),
            ("01", 1, 2),
            ("-", 1, 2),
            ("-a", 1, 2),
            ("1.", 1, 3),
            ("1e", 1, 3),
            ("1e+", 1, 4),
            (".5", 1, 1),
            ("+1", 1, 1),
            ("tru", 1, 1),
            ("fals", 1, 1),
            ("nul", 1, 1),
            ("Nan", 1, 1),
            ("Inf", 1, 1),
            ("-Inf", 1, 2),
            ("{} x", 1, 4),
            ("\"a", 1, 3),
            ("\"a\nb\"", 1, 3),
            ("\"\\x\"", 1, 3),
            ("\"\\u12G4\"", 1, 6),
            ("\"\\", 1, 3),
            ("\"\\ud83d\\u12\"", 1, 12),
            ("\u{feff}{}", 1, 1),
            ("{\n\"กข\" 1}", 2, 6),
        ] {
            assert_eq!(fault(text.as_bytes()), (BodyFault::NotJson, line, column), "{text:?}");
        }
    }

    #[test]
    fn reports_the_first_invalid_utf8_byte() {
        assert_eq!(fault(b"{\"\xff\":1}"), (BodyFault::NotUtf8, 1, 3));
    }

    #[test]
    fn a_body_must_be_an_object() {
        for text in ["[]", "1", "\"{}\"", "null"] {
            assert_eq!(object(text.as_bytes(), "").unwrap_err().fault, BodyFault::NotObject);
        }
    }

    #[test]
    fn extracts_the_last_matching_top_level_member() {
        let found = |text: &str| object(text.as_bytes(), "it").unwrap().1;
        assert_eq!(found(r#"{"it":1,"\u0069t":[2, 3]}"#).as_deref(), Some("[2,3]"));
        assert_eq!(found(r#"{"a":{"it":1},"b":[{"it":1}]}"#), None);
        assert_eq!(object(br#"{"\n\"":1}"#, r#"\n\""#).unwrap().1.as_deref(), Some("1"));
    }

    #[test]
    fn accepts_the_maximum_size_and_rejects_one_byte_more() {
        let largest = format!(r#"{{"a":"{}"}}"#, "x".repeat(MAX_BODY_BYTES - 8));
        assert_eq!(largest.len(), MAX_BODY_BYTES);
        assert!(object(largest.as_bytes(), "").is_ok());
        let fault = object(format!("{largest} ").as_bytes(), "").unwrap_err().fault;
        assert_eq!(fault, BodyFault::TooLarge);
    }

    #[test]
    fn depth_counts_only_open_containers() {
        let deep = |levels: u32| {
            let levels = levels as usize;
            format!("{}{}", "[".repeat(levels), "]".repeat(levels))
        };
        assert_eq!(canonical(&deep(MAX_DEPTH)), deep(MAX_DEPTH));
        assert_eq!(fault(deep(MAX_DEPTH + 1).as_bytes()), (BodyFault::TooDeep, 1, MAX_DEPTH + 1));
        let wide = format!("[{}[]]", "[],{},".repeat(200));
        assert_eq!(canonical(&wide), wide);
    }
}
