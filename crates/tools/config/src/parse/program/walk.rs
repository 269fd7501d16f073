//! Reads dotted names from a syntax tree.

use syntax::ast::{Expr, ExprKind};
pub(crate) use syntax::walk::{Visit, walk};

/// An expression's dotted name, such as `a.b.c` for `a?.b["c"]`; `None` if the expression is not just a dotted name.
pub(crate) fn path_of(expression: &Expr) -> Option<String> {
    let (path, rest) = trailing_path(expression);
    rest.is_none().then_some(path)
}

/// The dotted name that an expression ends with, and the expression before that name, if any.
pub(super) fn trailing_path(mut expression: &Expr) -> (String, Option<&Expr>) {
    let mut parts: Vec<&str> = Vec::new();
    let rest = loop {
        match &expression.kind {
            ExprKind::Name(name) => {
                parts.push(name);
                break None;
            }
            ExprKind::Member(object, name) => {
                parts.push(name);
                expression = object;
            }
            ExprKind::Index(object, index) => {
                let ExprKind::String(key) = &index.kind else { break Some(expression) };
                parts.push(key);
                expression = object;
            }
            _ => break Some(expression),
        }
    };
    parts.reverse();
    (parts.join("."), rest)
}
