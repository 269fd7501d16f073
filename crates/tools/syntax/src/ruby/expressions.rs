//! Parses Ruby's operators and method calls.

use super::parser::{Parsed, Parser, statement_of, unknown};
use super::token::{Kind, is_assignment};
use crate::ast::{Entry, Expr, ExprKind};

/// The precedence that admits every operator except `and` and `or`.
pub(super) const ANY: u8 = 0;
/// The precedence for the default of a block parameter, which `|` ends.
pub(super) const BLOCK_DEFAULT: u8 = 8;
pub(super) const UNARY: u8 = 12;
/// The precedence for the target of a multiple assignment: only calls and indexes.
pub(super) const TARGET: u8 = 14;

/// The longest chain of operators and calls that is nested. A longer one is a list of such chains.
const MAX_CHAIN: usize = 24;

fn precedence(operator: &str) -> Option<u8> {
    Some(match operator {
        "?" => 1,
        ".." | "..." => 2,
        "||" => 3,
        "&&" => 4,
        "<=>" | "==" | "===" | "!=" | "=~" | "!~" => 5,
        "<" | "<=" | ">" | ">=" => 6,
        "|" | "^" => 7,
        "&" => 8,
        "<<" | ">>" => 9,
        "+" | "-" => 10,
        "*" | "/" | "%" => 11,
        "**" => UNARY,
        // An assignment binds to the operand on its left, as in `a && b = 1`.
        _ if is_assignment(operator) => 13,
        _ => return None,
    })
}

/// What continues an expression.
#[derive(Clone, Copy)]
enum Suffix {
    Member,
    Index,
    Call,
    Operator(u8),
}

impl Parser<'_> {
    /// An expression whose operators have at least this precedence.
    pub(super) fn expression(&mut self, min: u8) -> Parsed<Expr> {
        self.nested(|it| it.chain(min))
    }

    fn chain(&mut self, min: u8) -> Parsed<Expr> {
        let (start, mut is_method) = (self.start(), *self.peek() == Kind::Name);
        let mut left = self.operand(min)?;
        let (mut parts, mut length, mut deepest) = (Vec::new(), 0, 0);
        while let Some(suffix) = self.suffix(is_method, min) {
            length += 1;
            if length % MAX_CHAIN == 0 {
                let rest = unknown(left.span);
                parts.push(statement_of(std::mem::replace(&mut left, rest)));
                deepest = deepest.max(self.restart_depth());
            }
            self.deepen(1)?;
            is_method = matches!(suffix, Suffix::Member);
            let operand = Box::new(left);
            let kind = match suffix {
                Suffix::Member => self.member(operand),
                Suffix::Index => self.index(operand),
                Suffix::Call => self.call(operand),
                Suffix::Operator(level) => self.operator(operand, level),
            }?;
            left = self.expr(start, kind);
        }
        if parts.is_empty() {
            return Ok(left);
        }
        self.deepest = self.deepest.max(deepest);
        self.deepen(2)?;
        parts.push(statement_of(left));
        Ok(self.expr(start, ExprKind::Other(parts)))
    }

    fn suffix(&self, is_method: bool, min: u8) -> Option<Suffix> {
        match self.fixed() {
            _ if is_method && (self.starts_arguments() || self.starts_block()) => Some(Suffix::Call),
            "(" if is_method => Some(Suffix::Call),
            "." | "&." | "::" => Some(Suffix::Member),
            "[" => Some(Suffix::Index),
            operator => precedence(operator).filter(|it| *it >= min).map(Suffix::Operator),
        }
    }

    fn starts_block(&self) -> bool {
        self.fixed() == "{" || (self.fixed() == "do" && !self.is_do_reserved)
    }

    /// Whether the next token can only start an operand.
    pub(super) fn starts_operand(&self) -> bool {
        match self.peek() {
            Kind::Fixed(fixed) => matches!(
                *fixed,
                "nil"
                    | "true"
                    | "false"
                    | "self"
                    | "not"
                    | "def"
                    | "case"
                    | "begin"
                    | "class"
                    | "->"
                    | "!"
                    | "~"
            ),
            Kind::Separator | Kind::Close | Kind::End => false,
            _ => true,
        }
    }

    /// Whether arguments without parentheses follow a method's name.
    fn starts_arguments(&self) -> bool {
        let is_prefix = matches!(self.fixed(), "(" | "[" | "-" | "+" | "*" | "**" | "&" | "::");
        self.starts_operand() || (is_prefix && self.token().starts_argument)
    }

    fn member(&mut self, object: Box<Expr>) -> Parsed<ExprKind> {
        self.bump();
        let name = match self.peek() {
            Kind::Name => self.bump(),
            Kind::Fixed("(") => "call",
            _ => return Err(self.unexpected()),
        };
        Ok(ExprKind::Member(object, name.to_owned()))
    }

    fn index(&mut self, object: Box<Expr>) -> Parsed<ExprKind> {
        let start = self.start();
        let mut entries = self.nested(|it| it.bracketed("]"))?;
        if self.starts_block() {
            entries.push(Entry { key: None, value: self.nested(Self::block)? });
        }
        let index = if let [Entry { key: None, .. }] = entries.as_slice() {
            entries.remove(0).value
        } else {
            self.deepen(1)?;
            self.expr(start, super::operands::list(entries))
        };
        Ok(ExprKind::Index(object, Box::new(index)))
    }

    fn call(&mut self, callee: Box<Expr>) -> Parsed<ExprKind> {
        let mut arguments = match self.fixed() {
            "(" if !self.token().starts_argument => self.bracketed(")")?,
            "{" | "do" => Vec::new(),
            _ => self.reserving_do(true, Self::entries)?,
        };
        if self.starts_block() {
            arguments.push(Entry { key: None, value: self.block()? });
        }
        Ok(ExprKind::Call { callee, arguments })
    }

    fn operator(&mut self, left: Box<Expr>, level: u8) -> Parsed<ExprKind> {
        let (start, operator) = (self.start(), self.fixed());
        self.bump();
        if matches!(operator, ".." | "...")
            && matches!(self.fixed(), ")" | "]" | "}" | "," | ";" | "then" | "=>")
        {
            return Ok(ExprKind::Binary(operator, left, Box::new(self.expr(start, ExprKind::Null))));
        }
        self.skip_lines();
        if operator == "?" {
            let then = self.expression(ANY)?;
            self.skip_lines();
            self.expect(":")?;
            self.skip_lines();
            return Ok(ExprKind::Conditional(left, Box::new(then), Box::new(self.expression(ANY)?)));
        }
        if is_assignment(operator) {
            return Ok(ExprKind::Assign(operator, left, Box::new(self.expression(ANY)?)));
        }
        let right = self.expression(if operator == "**" { level } else { level + 1 })?;
        Ok(ExprKind::Binary(operator, left, Box::new(right)))
    }

    /// The entries between the next bracket and `close`.
    pub(super) fn bracketed(&mut self, close: &str) -> Parsed<Vec<Entry>> {
        self.bump();
        self.skip_lines();
        let entries =
            if self.fixed() == close { Vec::new() } else { self.reserving_do(false, Self::entries)? };
        self.skip_lines();
        self.expect(close)?;
        Ok(entries)
    }

    /// Arguments or hash entries, separated by commas.
    pub(super) fn entries(&mut self) -> Parsed<Vec<Entry>> {
        let mut entries = vec![self.entry()?];
        while self.eat(",") {
            self.skip_lines();
            if matches!(self.fixed(), ")" | "]" | "}") {
                break;
            }
            entries.push(self.entry()?);
        }
        Ok(entries)
    }

    fn entry(&mut self) -> Parsed<Entry> {
        let start = self.start();
        let key = if *self.peek() == Kind::Label {
            let name = self.bump().trim_end_matches(':');
            let mut key = self.expr(start, ExprKind::String(name.to_owned()));
            key.span.end -= 1;
            self.skip_lines();
            // `{ name: }` is short for `{ name: name }`.
            if matches!(self.fixed(), "," | ")" | "]" | "}" | "end" | "do") || *self.peek() == Kind::End {
                let value =
                    self.nested(|_| Ok(Expr { kind: ExprKind::Name(name.to_owned()), span: key.span }))?;
                return Ok(Entry { key: Some(key), value });
            }
            key
        } else {
            let value = self.expression(ANY)?;
            if !self.eat("=>") {
                return Ok(Entry { key: None, value });
            }
            self.skip_lines();
            value
        };
        Ok(Entry { key: Some(key), value: self.expression(ANY)? })
    }
}
