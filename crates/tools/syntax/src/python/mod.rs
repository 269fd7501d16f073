//! Parses Python 3, and the `print` statement of Python 2.
//!
//! - `del x` is `Unary("del", x)`, `x := 1` is `Assign(":=", …)`, and `a = b = 1` is an `Assign` inside an `Assign`.
//! - A dictionary key that is a name is a `Name`, because it is a variable. A keyword argument's key is a `String`.
//! - `*x` and `**x` are both a `Spread`, whose span starts at the stars.
//! - A comprehension declares its variables as block-scoped.
//! - Type annotations are checked for syntax, and only their span is kept.
//! - `pass`, `break` and `continue` leave no statement.

mod lexer;
mod statements;
mod definitions;
mod expressions;
mod brackets;
mod literals;

use crate::ast::{Expr, ExprKind, Module, Span, Stmt, StmtKind};
use crate::{Error, ErrorKind, MAX_DEPTH};
use lexer::{Kind, Token};

/// The longest chain of operators, members, calls or `elif` that is nested. A longer one becomes `Other`.
const MAX_CHAIN: usize = 32;

const KEYWORDS: [&str; 35] = [
    "False", "None", "True", "and", "as", "assert", "async", "await", "break", "class", "continue", "def",
    "del", "elif", "else", "except", "finally", "for", "from", "global", "if", "import", "in", "is",
    "lambda", "nonlocal", "not", "or", "pass", "raise", "return", "try", "while", "with", "yield",
];

/// Parses a Python file.
///
/// # Errors
/// If the text is not Python, or is nested too deeply.
pub fn parse(text: &str) -> Result<Module, Error> {
    let (tokens, comments) = lexer::tokenize(text)?;
    let mut parser =
        Parser { text, tokens, next: 0, end: 0, depth: 0, heights: Vec::new(), has_yield: false };
    let mut body = Vec::new();
    while parser.kind() != Kind::End {
        parser.statement(&mut body)?;
    }
    Ok(Module { body, comments })
}

struct Parser<'a> {
    text: &'a str,
    tokens: Vec<Token>,
    next: usize,
    /// Where the last token that has text ends.
    end: usize,
    /// How deeply the parser has recursed.
    depth: u32,
    /// The start and height of each finished node that has no parent yet.
    heights: Vec<(usize, u32)>,
    /// Whether the current function has had a `yield`.
    has_yield: bool,
}

impl<'a> Parser<'a> {
    fn token(&self, ahead: usize) -> Token {
        self.tokens[(self.next + ahead).min(self.tokens.len() - 1)]
    }

    fn kind(&self) -> Kind {
        self.token(0).kind
    }

    fn start(&self) -> usize {
        self.token(0).span.start
    }

    /// The text of a name or operator; empty for other tokens, so that no string is mistaken for one.
    fn word(&self, ahead: usize) -> &'a str {
        match self.token(ahead) {
            Token { kind: Kind::Name | Kind::Operator, span } => &self.text[span.start..span.end],
            _ => "",
        }
    }

    fn is(&self, word: &str) -> bool {
        self.word(0) == word
    }

    fn is_name(&self, ahead: usize) -> bool {
        self.token(ahead).kind == Kind::Name && !KEYWORDS.contains(&self.word(ahead))
    }

    fn advance(&mut self) -> &'a str {
        let Span { start, end } = self.token(0).span;
        self.next += 1;
        if start < end {
            self.end = end;
        }
        &self.text[start..end]
    }

    fn eat(&mut self, word: &str) -> bool {
        let is_next = self.is(word);
        if is_next {
            self.advance();
        }
        is_next
    }

    fn expect(&mut self, word: &str) -> Result<(), Error> {
        if self.eat(word) { Ok(()) } else { Err(self.error()) }
    }

    fn expect_kind(&mut self, kind: Kind) -> Result<&'a str, Error> {
        if self.kind() == kind { Ok(self.advance()) } else { Err(self.error()) }
    }

    fn name(&mut self) -> Result<String, Error> {
        if self.is_name(0) { Ok(self.advance().to_owned()) } else { Err(self.error()) }
    }

    fn error(&self) -> Error {
        Error { kind: ErrorKind::Syntax, at: self.start() }
    }

    /// The distance to the token after the brackets that open at a distance. The lexer has balanced them.
    fn after_brackets(&self, mut ahead: usize) -> usize {
        let mut depth = 0_usize;
        loop {
            match self.word(ahead) {
                "(" | "[" | "{" => depth += 1,
                ")" | "]" | "}" => depth = depth.saturating_sub(1),
                _ => {}
            }
            ahead += 1;
            if depth == 0 {
                return ahead;
            }
        }
    }

    /// Every cycle of calls passes through here, which bounds the stack.
    fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Result<T, Error>) -> Result<T, Error> {
        if self.depth == MAX_DEPTH {
            return Err(Error { kind: ErrorKind::TooDeep, at: self.start() });
        }
        self.depth += 1;
        let result = parse(self);
        self.depth -= 1;
        result
    }

    /// The span of a node that ends here. Its children are the nodes that were finished inside that span.
    fn finish(&mut self, start: usize) -> Result<Span, Error> {
        let mut height = 1;
        while let Some((_, child)) = self.heights.pop_if(|it| it.0 >= start) {
            height = height.max(child + 1);
        }
        if height > MAX_DEPTH {
            return Err(Error { kind: ErrorKind::TooDeep, at: start });
        }
        self.heights.push((start, height));
        Ok(Span { start, end: self.end.max(start) })
    }

    fn expr(&mut self, start: usize, kind: ExprKind) -> Result<Expr, Error> {
        Ok(Expr { kind, span: self.finish(start)? })
    }

    fn stmt(&mut self, start: usize, kind: StmtKind) -> Result<Stmt, Error> {
        Ok(Stmt { kind, span: self.finish(start)? })
    }

    /// An expression whose value is unknown.
    fn other(&mut self, start: usize, children: Vec<Expr>) -> Result<Expr, Error> {
        // The statements around the children are a level of their own.
        self.finish(start)?;
        self.expr(start, ExprKind::Other(children.into_iter().map(statement_of).collect()))
    }

    /// Assigns an unknown value, which is derived from `source`, to a target.
    fn bind(&mut self, start: usize, target: Expr, source: Vec<Expr>) -> Result<Stmt, Error> {
        let value = self.other(start, source)?;
        let assignment = self.expr(start, ExprKind::Assign("=", Box::new(target), Box::new(value)))?;
        self.stmt(start, StmtKind::Expr(assignment))
    }
}

fn statement_of(expr: Expr) -> Stmt {
    Stmt { span: expr.span, kind: StmtKind::Expr(expr) }
}
