//! Parses Ruby's statements, modifiers and control flow.

use super::expressions::{ANY, TARGET};
use super::parser::{Parsed, Parser, binding, statement_of};
use super::token::Kind;
use crate::ast::{Expr, ExprKind, Stmt, StmtKind};

/// The longest chain of `elsif` that is nested. A longer one is a list of blocks.
const MAX_BRANCHES: usize = 8;

impl Parser<'_> {
    /// Statements up to the token that closes their block.
    pub(super) fn statements(&mut self) -> Parsed<Vec<Stmt>> {
        let mut body = Vec::new();
        loop {
            self.skip_lines();
            if self.is_block_end() {
                return Ok(body);
            }
            body.push(self.reserving_do(false, |it| it.nested(Self::statement))?);
            if self.fixed() != ";" && !self.is_block_end() {
                return Err(self.unexpected());
            }
        }
    }

    fn is_block_end(&self) -> bool {
        matches!(self.fixed(), "end" | "else" | "elsif" | "when" | "in" | "rescue" | "ensure" | "}" | ")")
            || *self.peek() == Kind::End
    }

    fn statement(&mut self) -> Parsed<Stmt> {
        let (start, is_keyword) = (self.start(), starts_statement(self.fixed()));
        let mut expr = self.condition()?;
        if self.fixed() == "," {
            expr = self.multiple_assignment(expr)?;
        }
        let mut statement = match &mut expr.kind {
            ExprKind::Other(body) if is_keyword && body.len() == 1 && body[0].span == expr.span => {
                body.remove(0)
            }
            ExprKind::Call { callee, .. } if is_raise(callee) => {
                self.stmt(start, StmtKind::Throw(Some(expr)))
            }
            ExprKind::Name(name) if name == "raise" => self.stmt(start, StmtKind::Throw(None)),
            _ => statement_of(expr),
        };
        while let modifier @ ("if" | "unless" | "while" | "until" | "rescue") = self.fixed() {
            self.bump();
            self.skip_lines();
            let test = self.condition()?;
            self.deepen(1)?;
            let kind = match modifier {
                "if" => StmtKind::If { test, then: vec![statement], otherwise: Vec::new() },
                "unless" => StmtKind::If { test, then: Vec::new(), otherwise: vec![statement] },
                _ => StmtKind::Other(vec![vec![statement], vec![statement_of(test)]]),
            };
            statement = self.stmt(start, kind);
        }
        Ok(statement)
    }

    /// The rest of `a, b = 1, 2` or `a = 1, 2`, at the first comma.
    fn multiple_assignment(&mut self, first: Expr) -> Parsed<Expr> {
        let start = first.span.start;
        let (target, value) = if let ExprKind::Assign("=", target, value) = first.kind {
            (target, *value)
        } else {
            let targets = self.comma_list(first, TARGET)?;
            if self.fixed() == ")" {
                return Ok(targets);
            }
            self.expect("=")?;
            self.skip_lines();
            (Box::new(targets), self.expression(ANY)?)
        };
        let value = self.comma_list(value, ANY)?;
        self.deepen(1)?;
        Ok(self.expr(start, ExprKind::Assign("=", target, Box::new(value))))
    }

    /// `first`, or a list if a comma follows it.
    fn comma_list(&mut self, first: Expr, precedence: u8) -> Parsed<Expr> {
        if self.fixed() != "," {
            return Ok(first);
        }
        let (start, mut items) = (first.span.start, vec![first]);
        while self.eat(",") && !matches!(self.fixed(), "=" | ")" | "in") {
            self.skip_lines();
            items.push(self.expression(precedence)?);
        }
        self.deepen(1)?;
        Ok(self.expr(start, ExprKind::List(items)))
    }

    /// An expression with `and`, `or` and pattern matching.
    fn condition(&mut self) -> Parsed<Expr> {
        let start = self.start();
        let mut left = self.expression(ANY)?;
        while let operator @ ("and" | "or" | "in" | "=>") = self.fixed() {
            self.bump();
            self.skip_lines();
            let kind = if matches!(operator, "and" | "or") {
                ExprKind::Binary(operator, Box::new(left), Box::new(self.expression(ANY)?))
            } else {
                ExprKind::Other(
                    std::iter::once(statement_of(left)).chain(self.nested(Self::pattern)?).collect(),
                )
            };
            self.deepen(2)?;
            left = self.expr(start, kind);
        }
        Ok(left)
    }

    /// The variables that a pattern may bind, and the code in it.
    fn pattern(&mut self) -> Parsed<Vec<Stmt>> {
        let (mut body, mut brackets, mut continues) = (Vec::new(), 0_usize, false);
        loop {
            let (start, fixed) = (self.start(), self.fixed());
            match (self.peek(), fixed) {
                (Kind::End, _) if brackets > 0 => return Err(self.unexpected()),
                (Kind::End, _) => break,
                (_, ";") if continues => {}
                (_, ";" | "then" | "if" | "unless" | "and" | "or" | "do" | "end" | ")" | "]" | "}")
                    if brackets == 0 =>
                {
                    break;
                }
                (_, "(" | "[" | "{") => brackets += 1,
                (_, ")" | "]" | "}") => brackets -= 1,
                (Kind::Open(_), _) | (_, "^" | "->") => {
                    self.eat("^");
                    body.push(statement_of(self.expression(TARGET)?));
                    continues = false;
                    continue;
                }
                _ => {}
            }
            continues = matches!(fixed, "," | "|");
            let is_name = matches!(self.peek(), Kind::Name | Kind::Label);
            let name = self.bump().trim_end_matches(':');
            if is_name && !name.starts_with(char::is_uppercase) {
                body.push(binding(self.expr(start, ExprKind::Name(name.to_owned()))));
            }
        }
        self.deepen(2)?;
        Ok(body)
    }

    /// A construct that starts with a keyword. Ruby allows each as an expression.
    pub(super) fn keyword_statement(&mut self) -> Parsed<Stmt> {
        let (start, keyword) = (self.start(), self.fixed());
        self.bump();
        let kind = match keyword {
            "def" => self.method(),
            "class" | "module" => self.class(),
            "if" | "unless" => self.branches(keyword == "unless"),
            "while" | "until" | "for" => self.repetition(keyword == "for"),
            "case" => self.case(),
            "begin" => self.body().map(StmtKind::Block),
            "alias" | "undef" => Ok(self.method_names()),
            _ => self.jump(keyword == "return"),
        }?;
        Ok(self.stmt(start, kind))
    }

    fn method_names(&mut self) -> StmtKind {
        while !self.is_block_end() && !matches!(self.fixed(), ";" | "if" | "unless") {
            self.bump();
        }
        StmtKind::Block(Vec::new())
    }

    fn jump(&mut self, is_return: bool) -> Parsed<StmtKind> {
        let start = self.start();
        let has_value =
            self.starts_operand() || matches!(self.fixed(), "(" | "[" | "{" | "-" | "+" | "*" | "::");
        let mut values = if has_value { self.entries()? } else { Vec::new() };
        self.deepen(2)?;
        let value = match values.as_slice() {
            [] => None,
            [only] if only.key.is_none() => values.pop().map(|it| it.value),
            _ => Some(self.expr(start, super::operands::list(values))),
        };
        Ok(if is_return {
            StmtKind::Return(value)
        } else {
            StmtKind::Other(vec![value.into_iter().map(statement_of).collect()])
        })
    }

    /// The statements after an optional `then`.
    fn consequent(&mut self) -> Parsed<Vec<Stmt>> {
        self.skip_lines();
        self.eat("then");
        self.statements()
    }

    fn branches(&mut self, is_negated: bool) -> Parsed<StmtKind> {
        let mut branches = Vec::new();
        while branches.is_empty() || self.eat("elsif") {
            self.skip_lines();
            branches.push((self.reserving_do(false, |it| it.nested(Self::condition))?, self.consequent()?));
        }
        let mut otherwise = if self.eat("else") { self.statements()? } else { Vec::new() };
        self.expect("end")?;
        if branches.len() > MAX_BRANCHES {
            let blocks = branches.into_iter().flat_map(|(test, then)| [vec![statement_of(test)], then]);
            return Ok(StmtKind::Other(blocks.chain([otherwise]).collect()));
        }
        while let Some((test, mut then)) = branches.pop() {
            if is_negated {
                std::mem::swap(&mut then, &mut otherwise);
            }
            let (start, kind) = (test.span.start, StmtKind::If { test, then, otherwise });
            if branches.is_empty() {
                return Ok(kind);
            }
            self.deepen(1)?;
            otherwise = vec![self.stmt(start, kind)];
        }
        Ok(StmtKind::Block(otherwise))
    }

    fn repetition(&mut self, has_variables: bool) -> Parsed<StmtKind> {
        let mut body = Vec::new();
        if has_variables {
            let first = self.expression(TARGET)?;
            body.push(binding(self.comma_list(first, TARGET)?));
            self.deepen(2)?;
            self.expect("in")?;
        }
        self.skip_lines();
        let test = self.reserving_do(true, |it| it.nested(Self::condition))?;
        self.eat("do");
        body.extend(self.statements()?);
        self.expect("end")?;
        Ok(StmtKind::Other(vec![vec![statement_of(test)], body]))
    }

    fn case(&mut self) -> Parsed<StmtKind> {
        self.skip_lines();
        let mut blocks = Vec::new();
        if self.fixed() != "when" {
            blocks.push(self.expression_list()?);
            self.skip_lines();
        }
        while let keyword @ ("when" | "in" | "else") = self.fixed() {
            self.bump();
            let mut block = match keyword {
                "when" => self.expression_list()?,
                "in" => self.nested(Self::pattern)?,
                _ => Vec::new(),
            };
            if keyword == "in" && (self.eat("if") || self.eat("unless")) {
                block.push(statement_of(self.nested(Self::condition)?));
            }
            block.extend(self.consequent()?);
            blocks.push(block);
        }
        self.expect("end")?;
        Ok(StmtKind::Other(blocks))
    }

    fn expression_list(&mut self) -> Parsed<Vec<Stmt>> {
        let mut items = Vec::new();
        while items.is_empty() || self.eat(",") {
            self.skip_lines();
            items.push(statement_of(self.nested(|it| it.expression(ANY))?));
        }
        Ok(items)
    }

    /// The statements of `begin`, `def`, `class` or `do`, with their `rescue` clauses and `end`.
    pub(super) fn body(&mut self) -> Parsed<Vec<Stmt>> {
        let start = self.start();
        let mut blocks = vec![self.statements()?];
        while let keyword @ ("rescue" | "else" | "ensure") = self.fixed() {
            self.bump();
            let has_classes = keyword == "rescue" && !matches!(self.fixed(), ";" | "then" | "=>");
            let mut block = if has_classes { self.expression_list()? } else { Vec::new() };
            if self.eat("=>") {
                block.push(binding(self.nested(|it| it.nested(|it| it.expression(TARGET)))?));
            }
            block.extend(self.consequent()?);
            blocks.push(block);
        }
        self.expect("end")?;
        if blocks.len() == 1 {
            return Ok(blocks.remove(0));
        }
        self.deepen(1)?;
        Ok(vec![self.stmt(start, StmtKind::Other(blocks))])
    }
}

pub(super) fn starts_statement(keyword: &str) -> bool {
    matches!(
        keyword,
        "def" | "class" | "module" | "if" | "unless" | "while" | "until" | "for" | "case" | "begin"
    ) || matches!(keyword, "alias" | "undef" | "return" | "break" | "next" | "redo" | "retry")
}

fn is_raise(callee: &Expr) -> bool {
    matches!(&callee.kind, ExprKind::Name(name) if name == "raise")
}
