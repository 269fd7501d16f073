//! Converts Python, Ruby, JavaScript and Elixir literals to JSON. Their strings are escaped, so no byte of a body is lost.

use crate::ReadErrorCode;
use crate::read::json::write_string;
use crate::read::look::value;
use crate::read::paste::{self, Piece};
use crate::read::reading::{Flaw, Form};
use std::borrow::Cow;

/// The records in a printed literal; `None` if `text` is not a literal, has elided parts or cannot be converted to JSON.
pub(crate) fn pieces(text: &str) -> Option<(Form, Vec<Piece<'_>>)> {
    let start = text.len() - text.trim_start().len();
    match value(text)? {
        ReadErrorCode::SidekiqEntry => Some((Form::TextLines, entries(text)?)),
        ReadErrorCode::PythonValue
        | ReadErrorCode::RubyValue
        | ReadErrorCode::JavascriptValue
        | ReadErrorCode::ElixirValue => {
            let json = json(&text[start..])?;
            let (form, pieces) = paste::split_json(&json);
            // Offsets in the converted JSON do not map back to the input, so each record gets the location of the whole literal.
            let own = |piece: Piece<'_>| Piece {
                text: Cow::Owned(piece.text.into_owned()),
                offset: start,
                length: text.len() - start,
                ..piece
            };
            Some((form, pieces.into_iter().map(own).collect()))
        }
        _ => None,
    }
}

/// Extracts each job and then its score, the order that redis-cli uses, from Ruby's `inspect` output of Sidekiq entries.
fn entries(text: &str) -> Option<Vec<Piece<'_>>> {
    const VALUE: &str = "@value=\"";
    let mut pieces = Vec::new();
    let mut at = 0;
    while let Some(found) = text[at..].find(VALUE) {
        let from = at + found + VALUE.len();
        let (job, length) = string(&text[from..], '"')?;
        at = from + length;
        pieces.push(Piece { text: Cow::Owned(job), offset: from, length, flaw: None, is_damaged: false });
        let end = text[at..].find(VALUE).map_or(text.len(), |next| at + next);
        if let Some((_, score)) = text[at..end].split_once("@score=") {
            let length = score.find([',', '>', ' ']).unwrap_or(score.len());
            pieces.push(Piece::of(&score[..length], at, Some(Flaw::NotAnObject)));
        }
    }
    (!pieces.is_empty()).then_some(pieces)
}

/// Converts a literal to JSON, token by token. The result is not validated until it is parsed.
fn json(text: &str) -> Option<String> {
    let mut json = String::with_capacity(text.len());
    let mut at = 0;
    while let Some(character) = text[at..].chars().next() {
        at += character.len_utf8();
        let rest = &text[at..];
        match character {
            '"' | '\'' => {
                let (value, length) = string(rest, character)?;
                write_string(&value, &mut json);
                at += length + 1;
            }
            '=' if rest.starts_with('>') => {
                json.push(':');
                at += 1;
            }
            '(' => json.push('['),
            ')' => json.push(']'),
            // Drop a trailing comma, as in a one-element Python tuple or a long JavaScript array.
            ',' if rest.trim_start().starts_with([')', ']', '}']) => {}
            // An Elixir map, or a struct with its module name.
            '%' => {
                let is_name = |end: &usize| rest[..*end].split('.').all(|it| word(it) == it.len());
                at += rest.find('{').filter(is_name)?;
            }
            // An Elixir time sigil, such as `~U[2026-03-14 11:00:00Z]`.
            '~' if rest.get(1..2) == Some("[") => {
                let (value, _) = rest[2..].split_once(']')?;
                write_string(value, &mut json);
                at += value.len() + 3;
            }
            // An Elixir value that has no literal form, such as `#PID<0.1.0>`.
            '#' if rest.starts_with(|it: char| it.is_ascii_uppercase()) => {
                json.push_str("null");
                at += rest.find('>')? + 1;
            }
            // A Ruby symbol or an Elixir atom.
            ':' if rest.starts_with(|it: char| it.is_ascii_alphabetic()) => {
                let length = word(rest);
                quote(&rest[..length], &mut json);
                at += length;
            }
            '{' | '}' | '[' | ']' | ',' | ':' | '-' | '+' | '.' | '0'..='9' => json.push(character),
            _ if character.is_whitespace() => json.push(character),
            _ => {
                let from = at - character.len_utf8();
                let length = word(&text[from..]);
                let (word, after) = text[from..].split_at(length);
                at = from + length;
                match word {
                    // The prefix of a Python bytes literal.
                    "b" if after.starts_with(['"', '\'']) => {}
                    // The exponent of a number.
                    "e" => json.push('e'),
                    _ if after.starts_with(':') => quote(word, &mut json),
                    // An Elixir key can end in a question mark.
                    _ if after.starts_with("?:") => {
                        quote(word, &mut json);
                        at += 1;
                    }
                    "True" | "true" => json.push_str("true"),
                    "False" | "false" => json.push_str("false"),
                    "None" | "nil" | "null" | "undefined" => json.push_str("null"),
                    _ => return None,
                }
            }
        }
    }
    Some(json)
}

/// The length of the identifier at the start of `text`.
fn word(text: &str) -> usize {
    text.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || *byte == b'_').count()
}

fn quote(word: &str, json: &mut String) {
    json.push('"');
    json.push_str(word);
    json.push('"');
}

/// Unescapes a string up to its closing `quote`, and returns it with its length in the source. `None` if it is unterminated, or
/// if an escape is invalid or may be a raw byte.
fn string(text: &str, quote: char) -> Option<(String, usize)> {
    let mut value = String::new();
    let mut at = 0;
    loop {
        let next = at + text[at..].find([quote, '\\'])?;
        value.push_str(&text[at..next]);
        if text[next..].starts_with(quote) {
            return Some((value, next));
        }
        let escape = text[next + 1..].chars().next()?;
        at = next + 1 + escape.len_utf8();
        let digits = match escape {
            'x' => 2,
            'u' if text[at..].starts_with('{') => {
                let (digits, _) = text[at + 1..].split_once('}')?;
                value.push(char::from_u32(u32::from_str_radix(digits, 16).ok()?)?);
                at += digits.len() + 2;
                continue;
            }
            'u' => 4,
            'U' => 8,
            _ => {
                value.push(match escape {
                    'n' => '\n',
                    'r' => '\r',
                    't' => '\t',
                    'a' => '\u{7}',
                    'b' => '\u{8}',
                    'v' => '\u{b}',
                    'f' => '\u{c}',
                    'e' => '\u{1b}',
                    'd' => '\u{7f}',
                    '0' => '\0',
                    other => other,
                });
                continue;
            }
        };
        let code = u32::from_str_radix(text.get(at..at + digits)?, 16).ok()?;
        // Above 127, `\xHH` is a character in Python and JavaScript strings, but a raw byte in Ruby strings and Python bytes.
        if digits == 2 && code > 127 {
            return None;
        }
        value.push(char::from_u32(code)?);
        at += digits;
    }
}
