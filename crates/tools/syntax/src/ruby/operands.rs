//! Parses Ruby's literals, names, prefix operators and parentheses.

use super::expressions::{ANY, TARGET, UNARY};
use super::parser::{Parsed, Parser, statement_of};
use super::statements::starts_statement;
use super::token::{Kind, Literal};
use crate::ast::{Entry, Expr, ExprKind, Span, Stmt, StmtKind};

impl Parser<'_> {
    pub(super) fn operand(&mut self, min: u8) -> Parsed<Expr> {
        let start = self.start();
        let kind = match self.peek() {
            Kind::Fixed("(") => return self.group(")"),
            Kind::Fixed("[") => self.nested(|it| it.bracketed("]")).map(list),
            Kind::Fixed("{") => self.bracketed("}").map(ExprKind::Map),
            Kind::Fixed(keyword) if starts_statement(keyword) => {
                self.nested(Self::keyword_statement).map(|it| ExprKind::Other(vec![it]))
            }
            Kind::Fixed(fixed) => self.prefixed(fixed, min),
            Kind::Open(literal) => self.quoted(*literal),
            _ => self.atom(),
        }?;
        Ok(self.expr(start, kind))
    }

    fn atom(&mut self) -> Parsed<ExprKind> {
        Ok(match self.peek() {
            Kind::Name | Kind::Variable => ExprKind::Name(self.bump().to_owned()),
            Kind::Number => number(self.bump()).map_or(ExprKind::Other(Vec::new()), ExprKind::Number),
            Kind::Text(text) => {
                self.bump();
                ExprKind::String(text.clone())
            }
            _ => return Err(self.unexpected()),
        })
    }

    fn prefixed(&mut self, fixed: &'static str, min: u8) -> Parsed<ExprKind> {
        let error = self.unexpected();
        self.bump();
        Ok(match fixed {
            "nil" => ExprKind::Null,
            "true" | "false" => ExprKind::Bool(fixed == "true"),
            "self" => ExprKind::Name(fixed.to_owned()),
            "::" => self.atom()?,
            "->" => self.lambda()?,
            // Anonymous arguments, as in `f(*, &)`.
            "*" | "**" | "&" | "..." if matches!(self.fixed(), "," | ")" | "]" | "}" | "=" | ";") => {
                ExprKind::Other(Vec::new())
            }
            "*" | "**" => ExprKind::Spread(Box::new(self.expression(if min == TARGET { min } else { 1 })?)),
            "&" | "not" | ".." | "..." | "-" | "+" | "!" | "~" => {
                self.skip_lines();
                let min = if matches!(fixed, "-" | "+" | "!" | "~") { UNARY } else { ANY };
                ExprKind::Unary(fixed, Box::new(self.expression(min)?))
            }
            _ => return Err(error),
        })
    }

    /// The statements in parentheses or in an interpolation.
    fn group(&mut self, close: &str) -> Parsed<Expr> {
        let start = self.start();
        self.bump();
        let mut body = self.statements()?;
        self.expect(close)?;
        match body.pop() {
            Some(Stmt { kind: StmtKind::Expr(only), .. }) if body.is_empty() => Ok(only),
            last => {
                body.extend(last);
                Ok(self.expr(start, ExprKind::Other(body)))
            }
        }
    }

    fn quoted(&mut self, literal: Literal) -> Parsed<ExprKind> {
        let (mut words, mut parts) = (Vec::new(), Vec::new());
        self.bump();
        loop {
            match self.peek() {
                Kind::Text(_) => parts.push(self.operand(ANY)?),
                Kind::Fixed("#{") => parts.push(self.nested(|it| it.group("}"))?),
                Kind::Separator | Kind::Close => {
                    let is_last = *self.peek() == Kind::Close;
                    self.bump();
                    if literal == Literal::Words
                        && let (Some(first), Some(last)) = (parts.first(), parts.last())
                    {
                        let span = Span { start: first.span.start, end: last.span.end };
                        words.push(Expr { kind: string(std::mem::take(&mut parts)), span });
                    }
                    // Adjacent strings are one string.
                    if is_last && literal == Literal::String && *self.peek() == Kind::Open(literal) {
                        self.bump();
                    } else if is_last {
                        break;
                    }
                }
                _ => return Err(self.unexpected()),
            }
        }
        self.deepen(1)?;
        Ok(match literal {
            Literal::String => string(parts),
            Literal::Words => ExprKind::List(words),
            Literal::Opaque => {
                ExprKind::Other(parts.into_iter().filter(|it| text(it).is_none()).map(statement_of).collect())
            }
        })
    }
}

fn text(part: &Expr) -> Option<&str> {
    if let ExprKind::String(text) = &part.kind { Some(text) } else { None }
}

fn string(parts: Vec<Expr>) -> ExprKind {
    parts.iter().map(text).collect::<Option<String>>().map_or(ExprKind::Template(parts), ExprKind::String)
}

/// An array. Its entries with keys form a hash at its end, which is one level deeper.
pub(super) fn list(entries: Vec<Entry>) -> ExprKind {
    let (pairs, items): (Vec<_>, Vec<_>) = entries.into_iter().partition(|it| it.key.is_some());
    let mut items: Vec<_> = items.into_iter().map(|it| it.value).collect();
    if let (Some(Entry { key: Some(first), .. }), Some(last)) = (pairs.first(), pairs.last()) {
        let span = Span { start: first.span.start, end: last.value.span.end };
        items.push(Expr { kind: ExprKind::Map(pairs), span });
    }
    ExprKind::List(items)
}

/// A number in decimal notation, unless it is rational, imaginary or too large.
fn number(text: &str) -> Option<String> {
    let digits = text.replace('_', "").to_ascii_lowercase();
    let (radix, prefix) = match digits.as_bytes() {
        [.., b'r' | b'i'] => return None,
        [b'0', b'x', ..] => (16, 2),
        [b'0', b'b', ..] => (2, 2),
        [b'0', b'o', ..] => (8, 2),
        [b'0', b'd', ..] => (10, 2),
        [b'0', b'0'..=b'9', ..] => (8, 1),
        _ => return Some(digits),
    };
    u64::from_str_radix(&digits[prefix..], radix).ok().map(|it| it.to_string())
}
