//! Finds when the functions of a Python file run, and which of Celery's setting names the file reads.

use super::celery_config::intended;
use crate::collect::CollectTree as _;
use crate::input::source::Span;
use crate::parse::program::{Given, Guard, Program, Reference, Role, Statement, Visit, is_framework, walk};
use std::collections::{BTreeMap, BTreeSet};
use syntax::ast::{Expr, ExprKind, Stmt, StmtKind};

pub(super) fn creates_app(statement: &Statement) -> bool {
    let name = statement.original_method();
    matches!(statement.given, Given::Call(..))
        && name.ends_with("Celery")
        && name.starts_with(char::is_uppercase)
}

/// When the statements of a file take effect. A function is identified by its start offset.
pub(super) struct Schedule {
    /// The calls that create an app.
    apps: BTreeSet<Span>,
    /// The functions that create an app. Whenever that app exists, they have run.
    factories: BTreeSet<usize>,
    /// The offset of the last call of each function that is referred to only by unconditional top-level calls.
    called_at: BTreeMap<usize, usize>,
    /// The conditions under which the file's only app is created.
    creation: Guard,
    /// Whether the file has several apps at once, whose settings cannot be distinguished.
    is_ambiguous: bool,
}

impl Schedule {
    pub(super) fn of(program: &Program) -> Self {
        let apps: Vec<_> = program.statements.iter().filter(|it| creates_app(it)).collect();
        let factories = apps.iter().filter_map(|it| Some(it.function()?.whole.from)).collect_tree();
        let variable =
            |it: &Statement| if let Role::AssignedTo(name) = &it.role { Some(name.clone()) } else { None };
        let is_ambiguous = apps.len() > 1
            && apps.iter().any(|it| it.guard.is_certain() || variable(it) != variable(apps[0]));
        let creation = if let [only] = apps[..] { only.guard.clone() } else { Guard::default() };

        let mut calls: BTreeMap<usize, Vec<&Statement>> = BTreeMap::new();
        for call in program.statements.iter().filter(|it| it.function().is_none() && !it.is_conditional) {
            if let Some(callee) = call.target.definition.filter(|it| it.file == call.span.file) {
                calls.entry(callee.from).or_default().push(call);
            }
        }
        let mut mentions: BTreeMap<&str, usize> = BTreeMap::new();
        for node in walk(&program.module.body) {
            if let Visit::Expr(Expr { kind: ExprKind::Name(name) | ExprKind::Member(_, name), .. }) = node {
                *mentions.entry(name).or_default() += 1;
            }
        }
        calls.retain(|_, calls| mentions.get(calls[0].method()) == Some(&calls.len()));
        let called_at = calls.into_iter().map(|(start, calls)| (start, calls[calls.len() - 1].span.from));
        let apps = apps.iter().map(|it| it.span).collect_tree();
        Schedule { apps, factories, called_at: called_at.collect_tree(), creation, is_ambiguous }
    }

    /// The offset of the top-level call that certainly runs a statement inside a function, if there is one.
    fn call(&self, statement: &Statement) -> Option<usize> {
        self.called_at.get(&statement.function()?.whole.from).copied().filter(|_| !statement.may_not_run)
    }

    /// The position at which a statement takes effect.
    pub(super) fn position(&self, statement: &Statement) -> usize {
        self.call(statement).unwrap_or(statement.span.from)
    }

    /// The function around a statement, if it may run at any time.
    pub(super) fn deferred(&self, statement: &Statement) -> Option<Span> {
        let whole = statement.function()?.whole;
        (!self.factories.contains(&whole.from) && self.call(statement).is_none()).then_some(whole)
    }

    /// Whether an object may belong to an app other than the file's own.
    fn may_be_foreign(&self, object: &Reference) -> bool {
        let is_imported = object.origin.as_ref().is_some_and(|it| !is_framework(&it.module));
        match object.created_by.or(object.passed) {
            Some(app) => !self.apps.is_empty() && !self.apps.contains(&app),
            None => object.parameter.is_some() || (is_imported && !self.apps.is_empty()),
        }
    }

    /// The conditions under which a statement applies to the file's app.
    pub(super) fn guard(&self, statement: &Statement) -> Guard {
        let is_on_app = statement.name.split('.').any(|it| matches!(it, "conf" | "config_from_object"));
        if self.is_ambiguous || (is_on_app && self.may_be_foreign(&statement.target)) {
            statement.guard.doubted()
        } else {
            statement.guard.given(&self.creation)
        }
    }
}

/// How a file uses names.
#[derive(Default)]
pub(super) struct Names {
    /// The imported names, and the variables, attributes and strings that resemble a setting. Assigning a variable is not a use.
    pub(super) used: BTreeSet<String>,
    /// What a function declares as `global`.
    pub(super) global: BTreeSet<String>,
}

impl Names {
    pub(super) fn of(body: &[Stmt]) -> Self {
        let (mut names, mut target) = (Names::default(), None);
        for node in walk(body) {
            match node {
                Visit::Stmt(statement) => match &statement.kind {
                    StmtKind::Declare(it) => target = Some(it.target.span),
                    StmtKind::Import(it) => names.used.extend(it.name.clone()),
                    StmtKind::Outer(outer) => names.global.extend(outer.iter().cloned()),
                    _ => {}
                },
                Visit::Expr(expr) => match &expr.kind {
                    ExprKind::Assign(_, assigned, _) => target = Some(assigned.span),
                    ExprKind::Name(_) if target == Some(expr.span) => {}
                    ExprKind::Name(name) | ExprKind::Member(_, name) | ExprKind::String(name) => {
                        names.used.extend(intended(name).map(|_| name.clone()));
                    }
                    _ => {}
                },
            }
        }
        names
    }
}
