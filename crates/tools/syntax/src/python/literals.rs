//! Decodes Python's numbers, strings and f-strings.

use super::Parser;
use super::lexer::{Kind, Quoting};
use crate::Error;
use crate::ast::{Expr, ExprKind, Span};

/// A number in decimal notation. `None` for an imaginary number, Python 2's octal, or more than 128 bits in another base.
fn decimal(written: &str) -> Option<String> {
    let digits = written.trim_end_matches('L').replace('_', "").to_ascii_lowercase();
    let radix = match digits.as_bytes() {
        [b'0', b'x', ..] => 16,
        [b'0', b'o', ..] => 8,
        [b'0', b'b', ..] => 2,
        [.., b'j'] => return None,
        [b'0', ..] if !digits.contains(['.', 'e']) => {
            return digits.bytes().all(|it| it == b'0').then(|| "0".to_owned());
        }
        [b'.', ..] => return Some(format!("0{digits}")),
        [.., b'.'] => return Some(format!("{digits}0")),
        _ => return Some(digits.replace(".e", ".0e")),
    };
    u128::from_str_radix(&digits[2..], radix).ok().map(|it| it.to_string())
}

/// The value of literal text. `None` if it has a named character or a surrogate.
fn decode(written: &str, quoting: Quoting) -> Option<String> {
    let mut value = String::with_capacity(written.len());
    let written = written.replace("\r\n", "\n").replace('\r', "\n");
    let mut rest = written.chars().peekable();
    while let Some(next) = rest.next() {
        if quoting.has_fields && matches!(next, '{' | '}') {
            rest.next();
        }
        let is_escape = next == '\\' && !quoting.is_raw;
        let Some(escape) = rest.next_if(|it| is_escape && "\n\\'\"abfnrtvxuUN01234567".contains(*it)) else {
            value.push(next);
            continue;
        };
        let mut hex =
            |length| (0..length).try_fold(0, |code, _| Some(code * 16 + rest.next()?.to_digit(16)?));
        value.push(match escape {
            '\n' => continue,
            'N' => return None,
            'a' => '\x07',
            'b' => '\x08',
            'f' => '\x0C',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'v' => '\x0B',
            'x' => char::from_u32(hex(2)?)?,
            'u' => char::from_u32(hex(4)?)?,
            'U' => char::from_u32(hex(8)?)?,
            '0'..='7' => {
                let more = (0..2).map_while(|_| rest.next_if(|it| it.is_digit(8))?.to_digit(8));
                char::from_u32(more.fold(escape.to_digit(8)?, |code, digit| code * 8 + digit))?
            }
            quote => quote,
        });
    }
    Some(value)
}

/// Adds literal text to the parts of a string.
fn append(parts: &mut Vec<Expr>, text: Option<String>, span: Span) {
    match (parts.last_mut(), text) {
        (_, Some(text)) if text.is_empty() => {}
        (Some(Expr { kind: ExprKind::String(last), span: joined }), Some(text)) => {
            last.push_str(&text);
            joined.end = span.end;
        }
        (_, text) => {
            parts.push(Expr { kind: text.map_or(ExprKind::Other(Vec::new()), ExprKind::String), span });
        }
    }
}

impl Parser<'_> {
    pub(super) fn number(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        let kind = decimal(self.advance()).map_or(ExprKind::Other(Vec::new()), ExprKind::Number);
        self.expr(start, kind)
    }

    /// Parses adjacent strings, which are one value.
    pub(super) fn strings(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        let (mut parts, mut is_text) = (Vec::new(), true);
        while self.kind() == Kind::StringStart {
            let quoting = Quoting::of(self.advance());
            is_text &= quoting.is_text;
            loop {
                let span = self.token(0).span;
                append(&mut parts, decode(self.expect_kind(Kind::Text)?, quoting), span);
                if self.kind() != Kind::FieldStart {
                    break;
                }
                parts.push(self.field()?);
            }
            self.expect_kind(Kind::StringEnd)?;
        }
        let kind = match &mut parts[..] {
            _ if !is_text => return self.other(start, parts),
            [] => ExprKind::String(String::new()),
            [Expr { kind: ExprKind::String(text), .. }] => ExprKind::String(std::mem::take(text)),
            _ => {
                // The literal parts are a level of their own.
                self.finish(start)?;
                ExprKind::Template(parts)
            }
        };
        self.expr(start, kind)
    }

    /// Parses a field of an f-string. Its value is unknown if it has `=`, a conversion or a format specifier.
    fn field(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        self.advance();
        let value = self.expressions()?;
        if self.kind() == Kind::FieldEnd {
            self.advance();
            return Ok(value);
        }
        let mut children = vec![value];
        self.eat("=");
        if self.eat("!") {
            self.name()?;
        }
        if self.kind() == Kind::Format {
            self.advance();
            self.expect_kind(Kind::Text)?;
            while self.kind() == Kind::FieldStart {
                children.push(self.nested(Self::field)?);
                self.expect_kind(Kind::Text)?;
            }
        }
        self.expect_kind(Kind::FieldEnd)?;
        self.other(start, children)
    }
}
