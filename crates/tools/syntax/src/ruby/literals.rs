//! Tokenizes Ruby's strings, symbols, regular expressions, percent literals and heredocs.

use super::lexer::{Lexer, invalid};
use super::token::{Kind, Literal, Pattern, method_name};
use crate::ast::Span;
use crate::{Error, ErrorKind, MAX_DEPTH};

/// The decoded text since the last token.
struct Pending {
    start: usize,
    text: String,
}

impl Lexer<'_> {
    /// Reads a literal, and returns whether one starts here.
    pub(super) fn literal(&mut self) -> Result<bool, Error> {
        let rest = self.rest();
        match *rest.as_bytes() {
            [quote @ (b'"' | b'\''), ..] => {
                self.delimited(1, Literal::String, quote == b'"')?;
                if self.ends_key(self.rest()) {
                    self.take(Kind::Fixed("=>"), 1);
                }
            }
            [b'`' | b'/', ..] => self.delimited(1, Literal::Opaque, true)?,
            [b':', quote @ (b'"' | b'\''), ..] => self.delimited(2, Literal::String, quote == b'"')?,
            [b':', ..] => {
                let variable = Pattern::at(&rest[1..]).filter(|it| it.0 == Pattern::Variable).map(|it| it.1);
                let Some(length) = variable.or_else(|| method_name(&rest[1..], true)) else {
                    return Ok(false);
                };
                self.take(Kind::Text(rest[1..=length].to_owned()), length + 1);
            }
            [b'%', delimiter, ..] if delimiter.is_ascii_punctuation() => {
                self.delimited(2, Literal::String, true)?;
            }
            [b'%', letter, delimiter, ..] if delimiter.is_ascii_punctuation() => match letter {
                b'q' | b'Q' | b's' => self.delimited(3, Literal::String, letter == b'Q')?,
                b'w' | b'W' | b'i' | b'I' => {
                    self.delimited(3, Literal::Words, letter.is_ascii_uppercase())?;
                }
                b'r' | b'x' => self.delimited(3, Literal::Opaque, true)?,
                _ => return Ok(false),
            },
            [b'<', b'<', ..] => return self.heredoc(),
            [b'?', ..] => return Ok(self.character()),
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// `?a` or `?\n`.
    fn character(&mut self) -> bool {
        let rest = &self.rest()[1..];
        let (value, length) = match rest.chars().next() {
            Some('\\') => {
                let (value, length) = escape(&rest[1..]);
                (value, length + 1)
            }
            Some(first) if !first.is_whitespace() => (Some(first), first.len_utf8()),
            _ => return false,
        };
        if matches!(Pattern::at(rest), Some((Pattern::Word, word)) if word > length) {
            return false;
        }
        self.take(Kind::Text(value.into_iter().collect()), length + 1);
        true
    }

    /// Reads a literal whose first `prefix` bytes end with its opening delimiter.
    fn delimited(&mut self, prefix: usize, literal: Literal, interpolates: bool) -> Result<(), Error> {
        let (start, open) = (self.at, char::from(self.rest().as_bytes()[prefix - 1]));
        let is_regex = self.rest().starts_with('/') || self.rest().starts_with("%r");
        let close = match open {
            '(' => ')',
            '[' => ']',
            '{' => '}',
            '<' => '>',
            same => same,
        };
        self.take(Kind::Open(literal), prefix);
        let (mut pending, mut nesting) = (Pending { start: self.at, text: String::new() }, 0_usize);
        loop {
            let mut chars = self.rest().chars();
            let next = chars.next().ok_or(invalid(start))?;
            let is_separator = |it: char| literal == Literal::Words && it.is_ascii_whitespace();
            match chars.next() {
                _ if next == close && nesting == 0 => break,
                Some(it) if next == '\\' && (it == open || it == close || it == '\\' || is_separator(it)) => {
                    pending.text.push(it);
                    self.at += 2;
                }
                _ if is_separator(next) => {
                    self.flush(&mut pending);
                    self.take(Kind::Separator, 0);
                    self.advance(next);
                    pending.start = self.at;
                }
                _ => {
                    nesting = if next == close { nesting - 1 } else { nesting + usize::from(next == open) };
                    self.content(next, &mut pending, interpolates)?;
                }
            }
        }
        self.flush(&mut pending);
        let flags = self.rest().bytes().skip(1).take_while(|it| is_regex && b"imxounes".contains(it)).count();
        self.take(Kind::Close, 1 + flags);
        Ok(())
    }

    /// Reads a heredoc's body at once, so that its tokens take the place of `<<NAME`.
    fn heredoc(&mut self) -> Result<bool, Error> {
        let (start, rest) = (self.at, &self.rest()[2..]);
        let marker = rest.strip_prefix(['~', '-']).unwrap_or(rest);
        let (name, length) = match (marker.chars().next(), Pattern::at(marker)) {
            (Some(quote @ ('"' | '\'' | '`')), _) => {
                let length = marker[1..].find([quote, '\n']).filter(|it| marker[it + 1..].starts_with(quote));
                length.map(|it| (&marker[1..=it], it + 2)).ok_or(invalid(start))?
            }
            (_, Some((Pattern::Word, length))) => (&marker[..length], length),
            _ => return Ok(false),
        };
        let may_indent = marker.len() < rest.len();
        let literal = if marker.starts_with('`') { Literal::Opaque } else { Literal::String };
        self.take(Kind::Open(literal), 2 + rest.len() - marker.len() + length);
        let resume = self.at;
        let body = self.after_heredocs.take().unwrap_or_else(|| resume + self.line().len() + 1);
        self.at = body.min(self.text.len());
        let is_end =
            |line: &str| (if may_indent { line.trim_start() } else { line }).trim_end_matches('\r') == name;
        // A nested heredoc keeps its indentation: measuring it again at each level would take quadratic time.
        let margin = if rest.starts_with('~') && self.depth == 0 { margin(self.rest(), is_end) } else { 0 };
        let mut pending = Pending { start: self.at, text: String::new() };
        while self.rest().is_empty() || !is_end(self.line()) {
            self.at += indentation(self.rest()).min(margin);
            loop {
                let next = self.rest().chars().next().ok_or(invalid(start))?;
                self.content(next, &mut pending, !marker.starts_with('\''))?;
                if next == '\n' {
                    break;
                }
            }
        }
        self.flush(&mut pending);
        self.after_heredocs = Some(self.at + self.line().len() + 1);
        self.at = resume;
        self.take(Kind::Close, 0);
        Ok(true)
    }

    /// Reads one character, escape or interpolation of a literal.
    fn content(&mut self, next: char, pending: &mut Pending, interpolates: bool) -> Result<(), Error> {
        let rest = self.rest();
        if interpolates && next == '\\' {
            let (value, length) = escape(&rest[1..]);
            pending.text.extend(value);
            self.at += length + 1;
        } else if interpolates && rest.starts_with("#{") {
            if self.depth == MAX_DEPTH {
                return Err(Error { kind: ErrorKind::TooDeep, at: self.at });
            }
            self.flush(pending);
            self.depth += 1;
            self.interpolation()?;
            self.depth -= 1;
            pending.start = self.at;
        } else if interpolates
            && next == '#'
            && let Some((Pattern::Variable, length)) = Pattern::at(&rest[1..])
            && rest[1..=length].ends_with(|it: char| it.is_alphanumeric() || it == '_')
        {
            self.flush(pending);
            self.take(Kind::Fixed("#{"), 1);
            self.take(Kind::Variable, length);
            self.take(Kind::Fixed("}"), 0);
            pending.start = self.at;
        } else {
            pending.text.push(next);
            self.advance(next);
        }
        Ok(())
    }

    fn advance(&mut self, next: char) {
        if next == '\n' { self.next_line() } else { self.at += next.len_utf8() }
    }

    fn flush(&mut self, pending: &mut Pending) {
        if !pending.text.is_empty() {
            self.push(
                Kind::Text(std::mem::take(&mut pending.text)),
                Span { start: pending.start, end: self.at },
            );
        }
    }
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches([' ', '\t']).len()
}

/// The indentation that `<<~` removes.
fn margin(body: &str, is_end: impl Fn(&str) -> bool) -> usize {
    let lines = body.lines().take_while(|it| !is_end(it));
    lines.filter(|it| !it.trim().is_empty()).map(indentation).min().unwrap_or(0)
}

/// The character for the text after a backslash, and the length of the escape. An escaped line end has no character.
fn escape(text: &str) -> (Option<char>, usize) {
    let code = |skip: usize, radix: u32, max_digits: usize| {
        let digits = text[skip..].chars().take(max_digits).take_while(|it| it.is_digit(radix)).count();
        (u32::from_str_radix(&text[skip..skip + digits], radix).ok().and_then(char::from_u32), skip + digits)
    };
    let value = match text.chars().next() {
        None => return (None, 0),
        Some('\n') => return (None, 1),
        Some('0'..='7') => return code(0, 8, 3),
        Some('x') => return code(1, 16, 2),
        Some('u') if text.starts_with("u{") => {
            let (value, length) = code(2, 16, 6);
            return (value, length + usize::from(text[length..].starts_with('}')));
        }
        Some('u') => return code(1, 16, 4),
        Some('C' | 'M') if matches!(text.as_bytes(), [_, b'-', b'a'..=b'z' | b'A'..=b'Z', ..]) => {
            let letter = text.as_bytes()[2];
            return (Some(char::from(if text.starts_with('C') { letter & 0x1f } else { letter | 0x80 })), 3);
        }
        Some('n') => '\n',
        Some('t') => '\t',
        Some('r') => '\r',
        Some('s') => ' ',
        Some('e') => '\x1b',
        Some('a') => '\x07',
        Some('b') => '\x08',
        Some('f') => '\x0c',
        Some('v') => '\x0b',
        Some(other) => other,
    };
    (Some(value), value.len_utf8())
}
