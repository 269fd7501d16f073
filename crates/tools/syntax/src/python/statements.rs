//! Parses Python's statements, except definitions and imports.

use super::lexer::Kind;
use super::{MAX_CHAIN, Parser, statement_of};
use crate::Error;
use crate::ast::{Declaration, Expr, ExprKind, Stmt, StmtKind};

const AUGMENTED: [&str; 13] =
    ["+=", "-=", "*=", "/=", "//=", "%=", "**=", "@=", "&=", "|=", "^=", "<<=", ">>="];

fn is_target(expr: &Expr) -> bool {
    match &expr.kind {
        ExprKind::Name(_) | ExprKind::Member(..) | ExprKind::Index(..) => true,
        ExprKind::List(items) => items.iter().all(is_target),
        ExprKind::Spread(inner) => is_target(inner),
        _ => false,
    }
}

impl Parser<'_> {
    /// Parses a compound statement, or one line of simple statements.
    pub(super) fn statement(&mut self, body: &mut Vec<Stmt>) -> Result<(), Error> {
        let start = self.start();
        let parse = match self.word(usize::from(self.is("async"))) {
            "@" | "def" | "class" => Self::definition,
            "if" => Self::branches,
            "for" | "while" => Self::repetition,
            "try" => Self::attempt,
            "with" => Self::with,
            "match" if self.line_opens_block() => Self::cases,
            _ => return self.line(body),
        };
        if self.word(1) != "def" {
            self.eat("async");
        }
        let kind = self.nested(parse)?;
        body.push(self.stmt(start, kind)?);
        Ok(())
    }

    /// Distinguishes the soft keyword `match` from a variable of that name.
    fn line_opens_block(&self) -> bool {
        let length = self.tokens[self.next..].iter().take_while(|it| it.kind != Kind::Newline).count();
        self.word(length - 1) == ":"
    }

    /// Parses a colon and its block, and appends the statements to those of its header.
    pub(super) fn block(&mut self, mut body: Vec<Stmt>) -> Result<Vec<Stmt>, Error> {
        self.expect(":")?;
        if self.kind() != Kind::Newline {
            self.line(&mut body)?;
            return Ok(body);
        }
        self.advance();
        self.expect_kind(Kind::Indent)?;
        while self.kind() != Kind::Dedent {
            self.statement(&mut body)?;
        }
        self.advance();
        Ok(body)
    }

    fn clause(&mut self, keyword: &str) -> Result<Option<Vec<Stmt>>, Error> {
        self.eat(keyword).then(|| self.block(Vec::new())).transpose()
    }

    fn expression_statement(&mut self) -> Result<Stmt, Error> {
        let start = self.start();
        let expr = self.expressions()?;
        self.stmt(start, StmtKind::Expr(expr))
    }

    fn branches(&mut self) -> Result<StmtKind, Error> {
        self.advance();
        let test = self.expression()?;
        let then = self.block(Vec::new())?;
        let mut rest = Vec::new();
        while self.is("elif") {
            let start = self.start();
            self.advance();
            rest.push((start, self.expression()?, self.block(Vec::new())?));
        }
        let mut otherwise = self.clause("else")?.unwrap_or_default();
        if let Some(&(start, ..)) = rest.first().filter(|_| rest.len() > MAX_CHAIN) {
            let blocks = rest.drain(..).flat_map(|(_, test, then)| [vec![statement_of(test)], then]);
            self.finish(start)?;
            otherwise = vec![self.stmt(start, StmtKind::Other(blocks.chain([otherwise]).collect()))?];
        }
        for (start, test, then) in rest.into_iter().rev() {
            otherwise = vec![self.stmt(start, StmtKind::If { test, then, otherwise })?];
        }
        Ok(StmtKind::If { test, then, otherwise })
    }

    fn repetition(&mut self) -> Result<StmtKind, Error> {
        let header = if self.advance() == "for" {
            let start = self.start();
            let target = self.loop_target()?;
            let source = self.expressions()?;
            self.bind(start, target, vec![source])?
        } else {
            self.expression_statement()?
        };
        let mut blocks = vec![self.block(vec![header])?];
        blocks.extend(self.clause("else")?);
        Ok(StmtKind::Other(blocks))
    }

    fn attempt(&mut self) -> Result<StmtKind, Error> {
        self.advance();
        let mut blocks = vec![self.block(Vec::new())?];
        if !self.is("except") && !self.is("finally") {
            return Err(self.error());
        }
        while self.eat("except") {
            self.eat("*");
            let header = if self.is(":") { Vec::new() } else { vec![self.aliased(Self::expressions)?] };
            blocks.push(self.block(header)?);
        }
        blocks.extend(self.clause("else")?);
        blocks.extend(self.clause("finally")?);
        Ok(StmtKind::Other(blocks))
    }

    /// Parses `source` or `source as target`.
    fn aliased(&mut self, parse: fn(&mut Self) -> Result<Expr, Error>) -> Result<Stmt, Error> {
        let start = self.start();
        let source = parse(self)?;
        if !self.eat("as") {
            return self.stmt(start, StmtKind::Expr(source));
        }
        let target = self.target()?;
        self.bind(start, target, vec![source])
    }

    fn with(&mut self) -> Result<StmtKind, Error> {
        self.advance();
        let is_enclosed = self.is("(") && self.word(self.after_brackets(0)) == ":" && self.eat("(");
        let mut header = Vec::new();
        while !self.is(")") {
            header.push(self.aliased(Self::element)?);
            if !self.eat(",") {
                break;
            }
        }
        if is_enclosed {
            self.expect(")")?;
        }
        self.block(header).map(StmtKind::Block)
    }

    fn cases(&mut self) -> Result<StmtKind, Error> {
        self.advance();
        let mut blocks = vec![vec![self.expression_statement()?]];
        self.expect(":")?;
        self.expect_kind(Kind::Newline)?;
        self.expect_kind(Kind::Indent)?;
        while self.eat("case") {
            let mut header = self.pattern()?;
            if self.eat("if") {
                header.push(self.expression_statement()?);
            }
            blocks.push(self.block(header)?);
        }
        self.expect_kind(Kind::Dedent)?;
        Ok(StmtKind::Other(blocks))
    }

    /// The names that a pattern captures. A pattern has no other effect.
    fn pattern(&mut self) -> Result<Vec<Stmt>, Error> {
        let (mut captures, mut brackets_end, mut previous) = (Vec::new(), self.next, "");
        while self.next < brackets_end || !matches!(self.word(0), ":" | "if") {
            if matches!(self.kind(), Kind::Newline | Kind::End) {
                return Err(self.error());
            }
            if self.next >= brackets_end {
                brackets_end = self.next + self.after_brackets(0);
            }
            let (start, is_name) = (self.start(), self.is_name(0) && previous != ".");
            previous = self.advance();
            if is_name && previous != "_" && !matches!(self.word(0), "." | "(" | "=") {
                let target = self.expr(start, ExprKind::Name(previous.to_owned()))?;
                captures.push(self.bind(start, target, Vec::new())?);
            }
        }
        Ok(captures)
    }

    fn line(&mut self, body: &mut Vec<Stmt>) -> Result<(), Error> {
        loop {
            let start = self.start();
            match self.word(0) {
                "pass" | "break" | "continue" => _ = self.advance(),
                "import" | "from" => body.extend(self.imports()?),
                "type" if self.is_name(1) => body.push(self.type_alias()?),
                _ => {
                    let kind = self.simple()?;
                    body.push(self.stmt(start, kind)?);
                }
            }
            if !self.eat(";") || self.kind() == Kind::Newline {
                return self.expect_kind(Kind::Newline).map(drop);
            }
        }
    }

    fn simple(&mut self) -> Result<StmtKind, Error> {
        let start = self.start();
        let is_python_2 = matches!(self.word(0), "print" | "exec")
            && (self.is_name(1) || matches!(self.token(1).kind, Kind::StringStart | Kind::Number));
        if is_python_2 || self.is("assert") {
            self.advance();
            let operands = self.expressions()?;
            return self.other(start, vec![operands]).map(StmtKind::Expr);
        }
        if self.eat("return") {
            return self.optional_expressions().map(StmtKind::Return);
        }
        if self.eat("raise") {
            let start = self.start();
            return Ok(StmtKind::Throw(match self.optional_expressions()? {
                Some(error) if self.eat("from") => {
                    let cause = self.expression()?;
                    Some(self.expr(start, ExprKind::Binary("from", Box::new(error), Box::new(cause)))?)
                }
                error => error,
            }));
        }
        if self.eat("global") || self.eat("nonlocal") {
            let mut names = vec![self.name()?];
            while self.eat(",") {
                names.push(self.name()?);
            }
            return Ok(StmtKind::Outer(names));
        }
        if self.eat("del") {
            let targets = self.expressions()?;
            return self.expr(start, ExprKind::Unary("del", Box::new(targets))).map(StmtKind::Expr);
        }
        self.assignment()
    }

    /// Parses an assignment of any kind, or an expression.
    fn assignment(&mut self) -> Result<StmtKind, Error> {
        let mut start = self.start();
        let mut value = self.expressions()?;
        if is_target(&value) && self.eat(":") {
            return self.annotated(start, value);
        }
        let mut targets = Vec::new();
        while let Some(operator) = ["="].into_iter().chain(AUGMENTED).find(|it| self.is(it)) {
            if !is_target(&value) {
                return Err(self.error());
            }
            self.advance();
            targets.push((start, operator, value));
            start = self.start();
            value = self.expressions()?;
        }
        for (start, operator, target) in targets.into_iter().rev() {
            value = self.expr(start, ExprKind::Assign(operator, Box::new(target), Box::new(value)))?;
        }
        Ok(StmtKind::Expr(value))
    }

    fn annotated(&mut self, start: usize, target: Expr) -> Result<StmtKind, Error> {
        let annotation = Some(self.expression()?.span);
        let value = self.eat("=").then(|| self.expressions()).transpose()?;
        Ok(match (&target.kind, value) {
            (ExprKind::Name(_), value) => StmtKind::Declare(Declaration {
                target,
                value,
                annotation,
                is_block_scoped: false,
                decorators: Vec::new(),
            }),
            (_, Some(value)) => {
                StmtKind::Expr(self.expr(start, ExprKind::Assign("=", Box::new(target), Box::new(value)))?)
            }
            (_, None) => StmtKind::Expr(target),
        })
    }
}
