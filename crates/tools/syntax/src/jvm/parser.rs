//! The parser's position among the tokens, and its limit on nesting.

use super::tokens::{self, Dialect, Kind, Token};
use crate::ast::{Expr, ExprKind, Module, Span, Stmt, StmtKind};
use crate::{Error, ErrorKind, MAX_DEPTH};
use std::mem::replace;

/// Leaves room for the leaves that are built without [`Parser::nested`], such as a declared name.
const DEPTH_LIMIT: u32 = MAX_DEPTH - 4;

/// The most nodes of one chain of operators or calls that are nested in each other.
const MAX_LINKS: u32 = 40;

pub(super) struct Parser<'a> {
    pub(super) source: &'a str,
    pub(super) is_kotlin: bool,
    tokens: Vec<Token<'a>>,
    /// The index of the next token.
    pub(super) at: usize,
    /// The index at which the innermost group ends. No token is visible from there on.
    end: usize,
    /// Line breaks end nothing inside round and square brackets.
    is_in_brackets: bool,
    pub(super) is_in_annotation: bool,
    depth: u32,
    /// The depth of the deepest node that the innermost [`Parser::nested`] has built.
    deepest: u32,
    error: Option<Error>,
}

/// A left-associative chain, which is cut into pieces if it is long.
#[derive(Default)]
pub(super) struct Chain {
    links: u32,
    pieces: Vec<Expr>,
    deepest: u32,
}

pub(super) fn parse(source: &str, dialect: Dialect) -> Result<Module, Error> {
    let (tokens, comments) = tokens::tokenize(source, dialect)?;
    let mut parser = Parser {
        source,
        is_kotlin: dialect.is_kotlin,
        at: 0,
        end: tokens.len(),
        tokens,
        is_in_brackets: false,
        is_in_annotation: false,
        depth: 0,
        deepest: 0,
        error: None,
    };
    let body = parser.statements();
    parser.error.map_or(Ok(Module { body, comments }), Err)
}

pub(super) fn statement_of(expr: Expr) -> Stmt {
    Stmt { span: expr.span, kind: StmtKind::Expr(expr) }
}

impl<'a> Parser<'a> {
    /// After an error there are no tokens, which ends every loop.
    pub(super) fn token(&self, index: usize) -> Option<&Token<'a>> {
        self.tokens[..self.end].get(index).filter(|_| self.error.is_none())
    }

    pub(super) fn text(&self, index: usize) -> &'a str {
        self.token(index).map_or("", |it| it.text)
    }

    pub(super) fn peek(&self) -> &'a str {
        self.text(self.at)
    }

    pub(super) fn is_word(&self, index: usize) -> bool {
        self.token(index).is_some_and(|it| it.kind == Kind::Word)
    }

    pub(super) fn is_done(&self) -> bool {
        self.token(self.at).is_none()
    }

    /// Whether a line break that may end a Kotlin statement precedes the next token.
    pub(super) fn is_after_line_break(&self) -> bool {
        self.is_kotlin && !self.is_in_brackets && self.token(self.at).is_some_and(|it| it.starts_line)
    }

    /// The index after a token, or after the group or type arguments that it opens.
    pub(super) fn after(&self, index: usize) -> usize {
        self.token(index).map_or(index, |it| it.close.unwrap_or(index) + 1).min(self.end)
    }

    /// The index of the first token outside nested groups for which `is_end` holds, or else the group's end.
    pub(super) fn find(&self, is_end: impl Fn(&Token) -> bool) -> usize {
        let mut index = self.at;
        while self.token(index).is_some_and(|it| !is_end(it)) {
            index = self.after(index);
        }
        index
    }

    pub(super) fn advance(&mut self) -> &'a str {
        let text = self.peek();
        self.at += usize::from(!self.is_done());
        text
    }

    pub(super) fn eat(&mut self, text: &str) -> bool {
        let is_next = self.peek() == text;
        self.at += usize::from(is_next);
        is_next
    }

    /// The next word without backticks, or nothing.
    pub(super) fn name(&mut self) -> String {
        if self.is_word(self.at) { self.advance().trim_matches('`').to_owned() } else { String::new() }
    }

    /// The span of the tokens from an index up to the current position.
    pub(super) fn span(&self, from: usize) -> Span {
        let start = self.tokens.get(from).map_or(self.source.len(), |it| it.span.start);
        let last = self.at.checked_sub(1).and_then(|it| self.tokens.get(it));
        Span { start, end: last.map_or(start, |it| it.span.end.max(start)) }
    }

    pub(super) fn expr(&self, from: usize, kind: ExprKind) -> Expr {
        Expr { kind, span: self.span(from) }
    }

    pub(super) fn other(&mut self, from: usize, children: Vec<Expr>) -> Expr {
        self.deepen(if children.is_empty() { 0 } else { 2 });
        self.expr(from, ExprKind::Other(children.into_iter().map(statement_of).collect()))
    }

    /// Parses the tokens before an index. `parse` must consume all of them.
    pub(super) fn until<T>(&mut self, end: usize, parse: impl FnOnce(&mut Self) -> T) -> T {
        let outer = replace(&mut self.end, end);
        let result = parse(self);
        (self.at, self.end) = (end, outer);
        result
    }

    /// Parses the content of the group that the next token opens.
    pub(super) fn group<T>(&mut self, parse: impl FnOnce(&mut Self) -> T) -> T {
        let after = self.after(self.at);
        let is_in_brackets = self.advance() != "{";
        let outer = replace(&mut self.is_in_brackets, is_in_brackets);
        let result = self.until(after.saturating_sub(1).max(self.at), parse);
        (self.at, self.is_in_brackets) = (after, outer);
        result
    }

    /// Parses the remaining tokens as items, which commas may separate.
    pub(super) fn items<T>(&mut self, item: fn(&mut Self) -> T) -> Vec<T> {
        let mut items = Vec::new();
        while !self.is_done() {
            if !self.eat(",") {
                items.push(self.nested(item));
            }
        }
        items
    }

    /// Parses a child node. Every recursion passes through here.
    pub(super) fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> T) -> T {
        let outer = replace(&mut self.deepest, self.depth);
        self.depth += 1;
        self.deepen(1);
        let result = parse(self);
        self.depth -= 1;
        self.deepest = self.deepest.max(outer);
        result
    }

    /// Records that the nodes built so far get more parents.
    pub(super) fn deepen(&mut self, levels: u32) {
        self.deepest += levels;
        if self.deepest > DEPTH_LIMIT && self.error.is_none() {
            self.error = Some(Error { kind: ErrorKind::TooDeep, at: self.span(self.at).start });
        }
    }

    /// Prepares `left` to be the first child of a chain's next node.
    #[allow(clippy::unnecessary_box_returns, reason = "every caller stores the box in a node")]
    pub(super) fn link(&mut self, chain: &mut Chain, mut left: Expr) -> Box<Expr> {
        chain.links += 1;
        if chain.links.is_multiple_of(MAX_LINKS) {
            let unknown = Expr { kind: ExprKind::Other(Vec::new()), span: left.span };
            chain.pieces.push(replace(&mut left, unknown));
            chain.deepest = chain.deepest.max(replace(&mut self.deepest, self.depth));
        }
        self.deepen(1);
        Box::new(left)
    }

    pub(super) fn finish(&mut self, from: usize, mut chain: Chain, last: Expr) -> Expr {
        if chain.pieces.is_empty() {
            return last;
        }
        chain.pieces.push(last);
        self.deepest = self.deepest.max(chain.deepest);
        self.other(from, chain.pieces)
    }
}
