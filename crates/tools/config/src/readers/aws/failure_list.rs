//! Notices a `batchItemFailures` that may not be a list of objects with an `itemIdentifier`.

use super::handlers::{FAILURES, assigned, failures, name_of};
use std::collections::{BTreeMap, BTreeSet};
use syntax::ast::{Entry, Expr, ExprKind, Stmt, StmtKind};
use syntax::walk::{Visit, walk};

/// What a function assigns to, and appends to, each variable or member. Both are listed by its name.
#[derive(Default)]
struct Writes<'a> {
    values: BTreeMap<&'a str, Vec<&'a Expr>>,
    items: BTreeMap<&'a str, Vec<&'a Expr>>,
}

/// Whether a function's own code shows that its failures may have another shape. What it does not show is trusted.
pub(super) fn may_be_malformed(body: &[Stmt]) -> bool {
    let mut writes = Writes::default();
    for node in walk(body) {
        match node {
            Visit::Stmt(statement) => {
                if let Some((name, value)) = assigned(statement) {
                    writes.values.entry(name).or_default().push(value);
                }
            }
            Visit::Expr(Expr { kind: ExprKind::Call { callee, arguments }, .. }) => {
                if let ExprKind::Member(list, method) = &callee.kind
                    && let ("push" | "append", Some(name)) = (method.as_str(), key_of(list))
                {
                    writes.items.entry(name).or_default().extend(arguments.iter().map(|it| &it.value));
                }
            }
            Visit::Expr(Expr { kind: ExprKind::Assign("=", target, value), .. })
                if key_of(target) == Some(FAILURES) =>
            {
                writes.values.entry(FAILURES).or_default().push(value);
            }
            Visit::Expr(expression) => {
                writes.values.entry(FAILURES).or_default().extend(failures(expression));
            }
        }
    }
    let (mut pending, mut seen) = (vec![FAILURES], BTreeSet::new());
    while let Some(name) = pending.pop() {
        let [values, items] =
            [&writes.values, &writes.items].map(|it| it.get(name).map_or(&[][..], Vec::as_slice));
        if seen.insert(name) {
            if values.iter().any(|it| writes.is_bad_list(it)) || items.iter().any(|it| writes.is_bad_item(it))
            {
                return true;
            }
            pending.extend(values.iter().filter_map(|it| name_of(it)));
        }
    }
    false
}

/// The name of a variable or a member, or a literal subscript.
fn key_of(expression: &Expr) -> Option<&str> {
    match &expression.kind {
        ExprKind::Index(_, key) => text_of(key),
        _ => name_of(expression),
    }
}

fn text_of(expression: &Expr) -> Option<&str> {
    if let ExprKind::String(text) = &expression.kind { Some(text) } else { None }
}

/// Whether a value is a string or a number.
fn is_scalar(value: &Expr) -> bool {
    match &value.kind {
        ExprKind::String(_) | ExprKind::Template(_) | ExprKind::Number(_) => true,
        ExprKind::Call { callee, .. } => {
            matches!(
                name_of(callee),
                Some("stringify" | "dumps" | "str" | "String" | "toString" | "join" | "len")
            )
        }
        _ => matches!(key_of(value), Some("length" | "messageId" | "message_id")),
    }
}

/// Whether a value evidently is no object with an `itemIdentifier`.
fn is_no_failure(value: &Expr) -> bool {
    let may_be_identifier = |entry: &Entry| {
        entry.key.as_ref().and_then(text_of).is_none_or(|it| it.eq_ignore_ascii_case("itemIdentifier"))
    };
    match &value.kind {
        ExprKind::Map(entries) => !entries.iter().any(may_be_identifier),
        ExprKind::List(_) => true,
        _ => is_scalar(value),
    }
}

impl Writes<'_> {
    fn values_of(&self, variable: &Expr) -> &[&Expr] {
        name_of(variable).and_then(|it| self.values.get(it)).map_or(&[], Vec::as_slice)
    }

    fn is_bad_item(&self, item: &Expr) -> bool {
        is_no_failure(item) || self.values_of(item).iter().any(|it| is_no_failure(it))
    }

    fn is_bad_list(&self, list: &Expr) -> bool {
        let gives_bad_item = |body: &[Stmt]| matches!(body.last().map(|it| &it.kind), Some(StmtKind::Return(Some(it)) | StmtKind::Expr(it)) if self.is_bad_item(it));
        // In brackets, a variable is more often the whole list than one failure.
        let may_be_list = |item: &Expr| {
            name_of(item).is_some()
                && !self.values_of(item).iter().any(|it| matches!(it.kind, ExprKind::Map(_)))
        };
        match &list.kind {
            ExprKind::List(items) => items.iter().any(|it| self.is_bad_item(it) || may_be_list(it)),
            // A comprehension ends with its item.
            ExprKind::Other(body) => gives_bad_item(body),
            ExprKind::Call { callee, arguments } if name_of(callee) == Some("map") => arguments
                .iter()
                .any(|it| matches!(&it.value.kind, ExprKind::Function(it) if gives_bad_item(&it.body))),
            _ => is_scalar(list),
        }
    }
}
