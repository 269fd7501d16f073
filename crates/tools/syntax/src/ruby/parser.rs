//! The Ruby parser's position in the tokens, and its limit on the depth of the tree.

use super::token::{Kind, Token};
use crate::ast::{Expr, ExprKind, Span, Stmt, StmtKind};
use crate::{Error, ErrorKind, MAX_DEPTH};

pub(super) type Parsed<T> = Result<T, Error>;

pub(super) struct Parser<'a> {
    text: &'a str,
    /// Never empty, because `End` is not consumed.
    tokens: &'a [Token],
    /// The end of the last token that was not a line end.
    end: usize,
    depth: u32,
    /// An upper bound on the depth of the nodes below the one being parsed.
    pub(super) deepest: u32,
    /// Whether `do` belongs to an enclosing loop or call without parentheses.
    pub(super) is_do_reserved: bool,
}

impl<'a> Parser<'a> {
    pub(super) fn new(text: &'a str, tokens: &'a [Token]) -> Self {
        Parser { text, tokens, end: 0, depth: 0, deepest: 0, is_do_reserved: false }
    }

    pub(super) fn token(&self) -> &'a Token {
        &self.tokens[0]
    }

    pub(super) fn peek(&self) -> &'a Kind {
        &self.token().kind
    }

    /// The next keyword or punctuation, or an empty string.
    pub(super) fn fixed(&self) -> &'static str {
        if let Kind::Fixed(fixed) = self.peek() { fixed } else { "" }
    }

    pub(super) fn start(&self) -> usize {
        self.token().span.start
    }

    /// Consumes a token, and returns its text.
    pub(super) fn bump(&mut self) -> &'a str {
        let span = self.token().span;
        if self.fixed() != ";" {
            self.end = span.end;
        }
        if self.tokens.len() > 1 {
            self.tokens = &self.tokens[1..];
        }
        &self.text[span.start..span.end]
    }

    pub(super) fn eat(&mut self, fixed: &str) -> bool {
        let is_next = self.fixed() == fixed;
        if is_next {
            self.bump();
        }
        is_next
    }

    pub(super) fn expect(&mut self, fixed: &str) -> Parsed<()> {
        if self.eat(fixed) { Ok(()) } else { Err(self.unexpected()) }
    }

    pub(super) fn skip_lines(&mut self) {
        while self.eat(";") {}
    }

    pub(super) fn unexpected(&self) -> Error {
        Error { kind: ErrorKind::Syntax, at: self.start().min(self.text.trim_end().len()) }
    }

    pub(super) fn span(&self, start: usize) -> Span {
        Span { start, end: self.end.max(start) }
    }

    pub(super) fn expr(&self, start: usize, kind: ExprKind) -> Expr {
        Expr { kind, span: self.span(start) }
    }

    pub(super) fn stmt(&self, start: usize, kind: StmtKind) -> Stmt {
        Stmt { kind, span: self.span(start) }
    }

    /// Parses one level deeper.
    pub(super) fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        let outside = std::mem::replace(&mut self.deepest, self.depth);
        self.depth += 1;
        self.deepen(1)?;
        let result = parse(self);
        self.depth -= 1;
        self.deepest = self.deepest.max(outside);
        result
    }

    /// Records that what was parsed at this level gets more ancestors.
    pub(super) fn deepen(&mut self, levels: u32) -> Parsed<()> {
        self.deepest += levels;
        if self.deepest > MAX_DEPTH {
            Err(Error { kind: ErrorKind::TooDeep, ..self.unexpected() })
        } else {
            Ok(())
        }
    }

    /// Starts measuring a sibling of what was parsed at this level, and returns the bound so far.
    pub(super) fn restart_depth(&mut self) -> u32 {
        std::mem::replace(&mut self.deepest, self.depth)
    }

    pub(super) fn reserving_do<T>(&mut self, is_reserved: bool, parse: impl FnOnce(&mut Self) -> T) -> T {
        let outside = std::mem::replace(&mut self.is_do_reserved, is_reserved);
        let result = parse(self);
        self.is_do_reserved = outside;
        result
    }
}

pub(super) fn statement_of(expr: Expr) -> Stmt {
    Stmt { span: expr.span, kind: StmtKind::Expr(expr) }
}

pub(super) fn unknown(span: Span) -> Expr {
    Expr { kind: ExprKind::Other(Vec::new()), span }
}

/// An assignment of an unknown value. It is two levels deeper than its target.
pub(super) fn binding(target: Expr) -> Stmt {
    let span = target.span;
    statement_of(Expr { kind: ExprKind::Assign("=", Box::new(target), Box::new(unknown(span))), span })
}
