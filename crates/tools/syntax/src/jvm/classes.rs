//! Parses the classes, records and enums of Java and Kotlin.

use super::declarations::variable;
use super::parser::{Parser, statement_of};
use crate::ast::{Class, Declaration, Expr, ExprKind, Stmt, StmtKind};

impl Parser<'_> {
    /// A class, from its keyword on.
    pub(super) fn class(&mut self, is_enum: bool) -> Class {
        self.advance();
        let name = if self.is_after_line_break() { String::new() } else { self.name() };
        self.skip_type_arguments();
        let (mut bases, mut body, mut decorators) = (Vec::new(), Vec::new(), Vec::new());
        if !self.is_after_line_break() {
            decorators = self.modifiers();
        }
        self.eat("constructor");
        if self.peek() == "(" {
            body = self.group(|it| it.items(Self::component));
        }
        body.extend(decorators.into_iter().map(statement_of));
        while matches!(self.peek(), ":" | "," | "extends" | "implements" | "permits" | "where" | "by") {
            if self.advance() == "by" {
                // The class body is not a trailing lambda of the delegate.
                let end = self.find(|it| it.starts_line || matches!(it.text, "{" | ","));
                body.extend(self.until(end, Self::statements));
            } else {
                bases.push(self.nested(Self::constructor_call));
            }
        }
        if self.peek() == "{" {
            body.extend(self.group(if is_enum { Self::enum_body } else { Self::statements }));
        }
        self.deepen(1);
        Class { name, bases, body, decorators: Vec::new() }
    }

    /// A field that a constructor's caller sets, so its default is not its value.
    fn component(&mut self) -> Stmt {
        let (from, mut field) = (self.at, self.parameter());
        field.value = Some(self.other(from, field.value.take().into_iter().collect()));
        Stmt { kind: StmtKind::Declare(field), span: self.span(from) }
    }

    fn enum_body(&mut self) -> Vec<Stmt> {
        let mut body = self.until(self.find(|it| it.text == ";"), |it| it.items(Self::enum_constant));
        body.extend(self.statements());
        body
    }

    fn enum_constant(&mut self) -> Stmt {
        let from = self.at;
        let (decorators, target) = (self.modifiers(), self.target());
        let mut children = Vec::new();
        if self.peek() == "(" {
            children.extend(self.arguments().into_iter().map(|it| it.value));
        }
        if self.peek() == "{" {
            children.push(self.nested(|it| it.anonymous_class(from, Vec::new())));
        }
        let value = Some(self.other(from, children));
        let kind = StmtKind::Declare(Declaration { value, decorators, ..variable(target) });
        Stmt { kind, span: self.span(from) }
    }

    pub(super) fn anonymous_class(&mut self, from: usize, bases: Vec<Expr>) -> Expr {
        self.deepen(1);
        let class = Class { name: String::new(), bases, body: self.body(), decorators: Vec::new() };
        self.expr(from, ExprKind::Class(Box::new(class)))
    }
}
