//! Parses JSON into a value tree with spans.

use crate::error::{ErrorKind, SyntaxError};
use crate::tree::{DEEPEST, Member, Node, Value, number};
use scanner::{Scanner, unescape};

/// Parses every top-level value. There may be several, as when the output of several commands is pasted.
pub(crate) fn read(text: &str) -> Result<Vec<Node>, SyntaxError> {
    let mut scanner = Scanner::of(text);
    let mut values = Vec::new();
    while scanner.peek().is_some() {
        values.push(value(&mut scanner, 0).map_err(|error| sharpen(error, text))?);
    }
    Ok(values)
}

/// Parses a text that is exactly one JSON value.
pub(crate) fn one(text: &str) -> Option<Node> {
    let mut values = read(text).ok()?;
    (values.len() == 1).then(|| values.remove(0))
}

/// Reports a syntax error at the end of the text as truncated input.
fn sharpen(error: SyntaxError, text: &str) -> SyntaxError {
    let is_cut = error.kind == ErrorKind::InvalidJson && text[..].trim_end().len() <= error.at;
    if is_cut { SyntaxError { kind: ErrorKind::UnexpectedEnd, ..error } } else { error }
}

fn value(scanner: &mut Scanner, depth: u32) -> Result<Node, SyntaxError> {
    let broken = |it: scanner::Mistake| SyntaxError {
        kind: ErrorKind::InvalidJson,
        at: if it.is_cut { it.at } else { it.at.saturating_sub(1) },
    };
    let first = scanner.peek();
    let from = scanner.at();
    if depth == DEEPEST {
        return Err(SyntaxError { kind: ErrorKind::TooDeep, at: from });
    }
    let value = match first {
        Some(b'{') => {
            let mut members = Vec::new();
            scanner.take(b'{');
            let mut is_last = scanner.take(b'}');
            while !is_last {
                scanner.peek();
                let at = scanner.at();
                let name = unescape(scanner.name().map_err(broken)?).value.into_owned();
                members.push(Member { name, at, node: value(scanner, depth + 1)? });
                is_last = scanner.take(b'}');
                if !is_last {
                    scanner.expect(b',').map_err(broken)?;
                }
            }
            Value::Map(members)
        }
        Some(b'[') => {
            let mut items = Vec::new();
            scanner.take(b'[');
            let mut is_last = scanner.take(b']');
            while !is_last {
                items.push(value(scanner, depth + 1)?);
                is_last = scanner.take(b']');
                if !is_last {
                    scanner.expect(b',').map_err(broken)?;
                }
            }
            Value::List(items)
        }
        _ => {
            let raw = scanner.value().map_err(broken)?;
            match raw {
                "null" => Value::Null,
                "true" => Value::Bool(true),
                "false" => Value::Bool(false),
                _ => match raw.strip_prefix('"').and_then(|it| it.strip_suffix('"')) {
                    Some(inside) => Value::Text(unescape(inside).value.into_owned()),
                    // A huge number, or one with an exponent, is not a plausible duration or count, so it stays text.
                    None => number(raw).map_or_else(|| Value::Text(raw.to_owned()), Value::Number),
                },
            }
        }
    };
    Ok(Node::new(value, from, scanner.at()))
}
