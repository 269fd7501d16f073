//! Visits the nodes of a syntax tree.

use crate::ast::{Class, Declaration, Entry, Expr, ExprKind, Function, Stmt, StmtKind};

/// A node of a syntax tree.
#[derive(Clone, Copy)]
pub enum Visit<'a> {
    /// A statement.
    Stmt(&'a Stmt),
    /// An expression.
    Expr(&'a Expr),
}

/// Every statement and expression, each before its children.
pub fn walk(body: &[Stmt]) -> impl Iterator<Item = Visit<'_>> {
    let mut pending = Pending(body.iter().rev().map(Visit::Stmt).collect());
    std::iter::from_fn(move || {
        let next = pending.0.pop()?;
        let start = pending.0.len();
        match next {
            Visit::Stmt(it) => pending.statement(it),
            Visit::Expr(it) => pending.expression(it),
        }
        pending.0[start..].reverse();
        Some(next)
    })
}

struct Pending<'a>(Vec<Visit<'a>>);

impl<'a> Pending<'a> {
    fn block(&mut self, body: &'a [Stmt]) {
        self.0.extend(body.iter().map(Visit::Stmt));
    }

    fn all(&mut self, expressions: impl IntoIterator<Item = &'a Expr>) {
        self.0.extend(expressions.into_iter().map(Visit::Expr));
    }

    fn entries(&mut self, entries: &'a [Entry]) {
        self.all(entries.iter().flat_map(|it| it.key.iter().chain([&it.value])));
    }

    fn declaration(&mut self, it: &'a Declaration) {
        self.all(it.decorators.iter().chain([&it.target]).chain(&it.value));
    }

    fn function(&mut self, it: &'a Function) {
        self.all(&it.decorators);
        for parameter in &it.parameters {
            self.declaration(parameter);
        }
        self.block(&it.body);
    }

    fn class(&mut self, it: &'a Class) {
        self.all(it.decorators.iter().chain(&it.bases));
        self.block(&it.body);
    }

    fn statement(&mut self, statement: &'a Stmt) {
        match &statement.kind {
            StmtKind::Expr(value) | StmtKind::Export { value, .. } => self.all([value]),
            StmtKind::Declare(it) => self.declaration(it),
            StmtKind::Function(it) => self.function(it),
            StmtKind::Class(it) => self.class(it),
            StmtKind::Return(value) | StmtKind::Throw(value) => self.all(value),
            StmtKind::If { test, then, otherwise } => {
                self.all([test]);
                self.block(then);
                self.block(otherwise);
            }
            StmtKind::Block(body) => self.block(body),
            StmtKind::Other(blocks) => self.0.extend(blocks.iter().flatten().map(Visit::Stmt)),
            StmtKind::Import(_) | StmtKind::Outer(_) => {}
        }
    }

    fn expression(&mut self, expression: &'a Expr) {
        match &expression.kind {
            ExprKind::Template(items) | ExprKind::List(items) => self.all(items),
            ExprKind::Member(it, _) | ExprKind::Spread(it) | ExprKind::Unary(_, it) => self.all([&**it]),
            ExprKind::Index(a, b) | ExprKind::Binary(_, a, b) | ExprKind::Assign(_, a, b) => {
                self.all([&**a, &**b]);
            }
            ExprKind::Conditional(a, b, c) => self.all([&**a, &**b, &**c]),
            ExprKind::Call { callee, arguments } => {
                self.all([&**callee]);
                self.entries(arguments);
            }
            ExprKind::Map(entries) => self.entries(entries),
            ExprKind::Function(it) => self.function(it),
            ExprKind::Class(it) => self.class(it),
            ExprKind::Other(body) => self.block(body),
            ExprKind::Null
            | ExprKind::Bool(_)
            | ExprKind::Number(_)
            | ExprKind::String(_)
            | ExprKind::Name(_) => {}
        }
    }
}
