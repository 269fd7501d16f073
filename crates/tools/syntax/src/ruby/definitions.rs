//! Parses Ruby's classes, modules, methods, blocks and lambdas.

use super::expressions::{ANY, BLOCK_DEFAULT};
use super::parser::{Parsed, Parser, statement_of};
use super::token::Kind;
use crate::ast::{Class, Declaration, Expr, ExprKind, Function, Stmt, StmtKind};

impl Parser<'_> {
    /// A class or module, after its keyword. Its name is the path as it is written, and `class << self` has none.
    pub(super) fn class(&mut self) -> Parsed<StmtKind> {
        let mut name = String::new();
        while *self.peek() == Kind::Name || matches!(self.fixed(), "::" | "self") {
            name.push_str(self.bump());
            if !name.ends_with("::") && self.fixed() != "::" {
                break;
            }
        }
        let has_base = self.eat(if name.is_empty() { "<<" } else { "<" });
        if name.is_empty() && !has_base {
            return Err(self.unexpected());
        }
        let mut bases = Vec::new();
        if has_base {
            self.skip_lines();
            bases.push(self.expression(ANY)?);
        }
        Ok(StmtKind::Class(Box::new(Class { name, bases, body: self.body()?, decorators: Vec::new() })))
    }

    /// A method, after `def`. Its name has no receiver.
    pub(super) fn method(&mut self) -> Parsed<StmtKind> {
        let mut name = "";
        while name.is_empty() || self.eat(".") || self.eat("::") {
            if !matches!(self.peek(), Kind::Name | Kind::Variable) {
                return Err(self.unexpected());
            }
            name = self.bump();
        }
        let parameters = self.signature()?;
        let mut body = if self.eat("=") {
            self.skip_lines();
            vec![statement_of(self.nested(|it| it.expression(ANY))?)]
        } else {
            self.body()?
        };
        if let Some(last) = body.pop() {
            let kind = match last.kind {
                StmtKind::Expr(value) => StmtKind::Return(Some(value)),
                other => other,
            };
            body.push(Stmt { kind, span: last.span });
        }
        Ok(StmtKind::Function(function(name, parameters, body).into()))
    }

    /// A lambda, after `->`.
    pub(super) fn lambda(&mut self) -> Parsed<ExprKind> {
        let parameters = self.signature()?;
        self.block_body(parameters)
    }

    /// A block, at its `{` or `do`.
    pub(super) fn block(&mut self) -> Parsed<Expr> {
        let start = self.start();
        let kind = self.nested(|it| it.block_body(Vec::new()))?;
        Ok(self.expr(start, kind))
    }

    fn block_body(&mut self, mut parameters: Vec<Declaration>) -> Parsed<ExprKind> {
        let has_braces = self.eat("{");
        if !has_braces {
            self.expect("do")?;
        }
        self.skip_lines();
        if !self.eat("||") && self.eat("|") {
            parameters = self.parameters("|")?;
        }
        let body = if has_braces { self.statements()? } else { self.body()? };
        if has_braces {
            self.expect("}")?;
        }
        Ok(ExprKind::Function(function("", parameters, body).into()))
    }

    /// The parameters of a method or lambda, with or without parentheses.
    fn signature(&mut self) -> Parsed<Vec<Declaration>> {
        if self.eat("(") {
            return self.parameters(")");
        }
        let mut parameters = Vec::new();
        while !matches!(self.fixed(), ";" | "=" | "{" | "do") {
            parameters.push(self.nested(|it| it.parameter(ANY))?);
            if !self.eat(",") {
                break;
            }
            self.skip_lines();
        }
        Ok(parameters)
    }

    fn parameters(&mut self, close: &str) -> Parsed<Vec<Declaration>> {
        let mut parameters = Vec::new();
        loop {
            self.skip_lines();
            if self.eat(close) {
                return Ok(parameters);
            }
            parameters.push(self.nested(|it| it.parameter(if close == "|" { BLOCK_DEFAULT } else { ANY }))?);
            self.eat(",");
        }
    }

    fn parameter(&mut self, precedence: u8) -> Parsed<Declaration> {
        let (start, is_keyword) = (self.start(), *self.peek() == Kind::Label);
        let kind = if self.eat("(") {
            ExprKind::List(self.parameters(")")?.into_iter().map(|it| it.target).collect())
        } else if matches!(self.fixed(), "*" | "**" | "&" | "...") {
            self.bump();
            let name = if *self.peek() == Kind::Name || self.fixed() == "nil" { self.bump() } else { "" };
            self.deepen(1)?;
            ExprKind::Spread(Box::new(self.expr(start, ExprKind::Name(name.to_owned()))))
        } else if is_keyword || *self.peek() == Kind::Name {
            ExprKind::Name(self.bump().trim_end_matches(':').to_owned())
        } else {
            return Err(self.unexpected());
        };
        let target = self.expr(start, kind);
        let has_default =
            if is_keyword { !matches!(self.fixed(), "," | ")" | "|" | ";") } else { self.eat("=") };
        let mut value = None;
        if has_default {
            self.skip_lines();
            value = Some(self.expression(precedence)?);
        }
        Ok(Declaration { target, value, annotation: None, is_block_scoped: false, decorators: Vec::new() })
    }
}

fn function(name: &str, parameters: Vec<Declaration>, body: Vec<Stmt>) -> Function {
    Function {
        name: name.to_owned(),
        parameters,
        body,
        decorators: Vec::new(),
        returns: None,
        is_lazy: false,
    }
}
