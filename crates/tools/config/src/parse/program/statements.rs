//! Evaluates statements and control flow.

use super::Language;
use super::branches::Changes;
use super::evaluator::Evaluator;
use super::guard::Condition;
use super::heap::{Kind, ScopeKind};
use super::optional_imports::suppresses;
use super::value::Val;
use syntax::ast::{Expr, ExprKind, Stmt, StmtKind};

/// Whether every path through a block is known to end in a `return` or a `throw`.
pub(super) fn exits(body: &[Stmt]) -> bool {
    body.last().is_some_and(|last| match &last.kind {
        StmtKind::Return(_) | StmtKind::Throw(_) => true,
        StmtKind::If { then, otherwise, .. } => exits(then) && exits(otherwise),
        StmtKind::Block(body) => exits(body),
        // For example, a `try` exits if its body and all of its handlers do.
        StmtKind::Other(blocks) => blocks.len() > 1 && blocks.iter().all(|it| exits(it)),
        _ => false,
    })
}

impl<'a> Evaluator<'a> {
    /// Evaluates statements in the current scope.
    pub(super) fn block(&mut self, body: &'a [Stmt]) {
        let language = self.language;
        let is_member_list = language == Language::Jvm
            && matches!(
                self.heap.objects[self.frame.scope].kind,
                Kind::Class { .. } | Kind::Scope(ScopeKind::Module)
            );
        // The order in which a language makes its declarations available.
        let phase = |statement: &Stmt| match &statement.kind {
            StmtKind::Import(_) if language == Language::JavaScript || is_member_list => 0,
            StmtKind::Declare(_) if is_member_list => 0,
            StmtKind::Class(_) if is_member_list => 1,
            _ => 2,
        };
        if matches!(language, Language::JavaScript | Language::Jvm) {
            for statement in body {
                if let StmtKind::Function(function) = &statement.kind {
                    self.bind_function(function, statement.span);
                }
            }
        }
        self.depth += 1;
        for current in 0..3 {
            for statement in body.iter().filter(|it| phase(it) == current) {
                let returns = self.frame.returns.len();
                self.statement(statement);
                if self.frame.returns.len() > returns {
                    self.frame.guard = self.frame.guard.and(Condition::NotReturned(self.heap.tick()));
                }
            }
        }
        self.depth -= 1;
    }

    /// Evaluates a block that has its own scope, in the languages that give it one.
    fn nested_block(&mut self, body: &'a [Stmt]) {
        let outer = self.frame.scope;
        let has_scope = matches!(self.language, Language::JavaScript | Language::Jvm)
            || body.iter().any(|it| matches!(&it.kind, StmtKind::Declare(it) if it.is_block_scoped));
        if let Some(first) = body.first().filter(|_| has_scope) {
            self.frame.scope =
                self.heap.create(Kind::Scope(ScopeKind::Block), Some(outer), self.span(first.span));
        }
        self.block(body);
        self.frame.scope = outer;
    }

    fn statement(&mut self, statement: &'a Stmt) {
        match &statement.kind {
            StmtKind::Expr(expression) => self.expression_statement(expression),
            StmtKind::Declare(declaration) => self.declaration(declaration, statement.span),
            StmtKind::Import(import) => self.import(import, statement.span),
            StmtKind::Export { value: Expr { kind: ExprKind::Name(_), .. }, .. } => {}
            StmtKind::Export { name, value } => self.export(name, value),
            StmtKind::Function(function) => self.function_statement(function, statement.span),
            StmtKind::Class(class) => self.class_statement(class, statement.span),
            StmtKind::Return(value) => {
                let value = value.as_ref().map_or(Val::Null, |it| self.evaluate_statement_value(it));
                self.frame.returns.push(value);
                if !self.active.is_empty() {
                    self.heap.region.returned = self.heap.tick();
                }
            }
            StmtKind::Throw(value) => _ = value.as_ref().map(|it| self.evaluate(it)),
            StmtKind::If { test, then, otherwise } => self.condition(test, then, otherwise),
            StmtKind::Block(body) if suppresses(body) => self.suppressing_block(body),
            StmtKind::Block(body) => self.nested_block(body),
            StmtKind::Other(blocks) => self.other_blocks(blocks),
            StmtKind::Outer(names) => {
                self.frame.outer_names.extend(names.iter().map(|it| it.as_str().into()));
            }
        }
    }

    fn condition(&mut self, test: &'a Expr, then: &'a [Stmt], otherwise: &'a [Stmt]) {
        self.evaluate(test);
        if let Some(tested) = self.tested_variable(test, then).filter(|_| otherwise.is_empty()) {
            self.assume_fallback(&tested, self.span(then[0].span));
            return self.nested_block(then);
        }
        let id = self.heap.tick();
        let (first, ()) = self.branch(Condition::Side(id, true), |this| this.nested_block(then));
        let (second, ()) = self.branch(Condition::Side(id, false), |this| this.nested_block(otherwise));
        self.merge(&first, &second);
    }

    /// The environment variable that `name` holds, if this is `if not name: name = …`.
    fn tested_variable(&mut self, test: &Expr, then: &[Stmt]) -> Option<Val> {
        let tested = match &test.kind {
            ExprKind::Unary("!" | "not", it) => it,
            ExprKind::Binary("is" | "==" | "===", it, null) if null.kind == ExprKind::Null => it,
            _ => return None,
        };
        let ExprKind::Name(name) = &tested.kind else { return None };
        matches!(then, [Stmt { kind: StmtKind::Expr(Expr { kind: ExprKind::Assign("=", target, _), .. }), .. }]
            if target.kind == tested.kind)
        .then(|| self.variable(name))
        .filter(Val::is_env)
    }

    /// Evaluates blocks that may each run any number of times, or in part.
    pub(super) fn repeated(&mut self, blocks: impl IntoIterator<Item = &'a [Stmt]>) {
        let start = self.heap.tick();
        self.heap.region.loops.push(start);
        for body in blocks {
            let (changes, ()) = self.branch(Condition::Interrupted, |this| this.nested_block(body));
            self.merge(&changes, &Changes::new());
        }
        self.heap.region.loops.pop();
    }

    /// Evaluates code that may run in part, later or never.
    pub(super) fn interrupted<T>(&mut self, evaluate: impl FnOnce(&mut Self) -> T) -> T {
        let start = self.heap.tick();
        self.heap.region.loops.push(start);
        let (changes, result) = self.branch(Condition::Interrupted, evaluate);
        self.merge(&changes, &Changes::new());
        self.heap.region.loops.pop();
        result
    }

    /// Evaluates an expression that may be skipped.
    pub(super) fn optional(&mut self, expression: &'a Expr) -> Val {
        let condition = Condition::Maybe(self.heap.tick());
        let (changes, value) = self.branch(condition, |this| this.evaluate(expression));
        self.merge(&changes, &Changes::new());
        value
    }

    pub(super) fn branch<T>(
        &mut self,
        condition: Condition,
        evaluate: impl FnOnce(&mut Self) -> T,
    ) -> (Changes, T) {
        let inner = self.frame.guard.and(condition);
        let outer = std::mem::replace(&mut self.frame.guard, inner);
        let branch = self.heap.open_branch();
        let result = evaluate(self);
        self.frame.guard = outer;
        (self.heap.close_branch(branch, condition == Condition::Interrupted), result)
    }

    pub(super) fn merge(&mut self, first: &Changes, second: &Changes) {
        // In Python, reading an unassigned name is an error, unless a star import may have bound it.
        let must_be_bound =
            self.language == Language::Python && self.namespaces[self.frame.file].stars.is_empty();
        self.heap.merge(first, second, must_be_bound);
    }
}
