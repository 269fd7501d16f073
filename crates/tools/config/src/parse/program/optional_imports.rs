//! Evaluates Python's `try: from .local import *` with `except ImportError`. The import runs if its module is an input.

use super::evaluator::Evaluator;
use super::{Language, Visit, path_of, walk};
use syntax::ast::{Expr, ExprKind, Stmt, StmtKind};

/// Whether the first statement of a block, which represents its `except` or `with` clause, names `ImportError`.
fn catches_import_error(block: &[Stmt]) -> bool {
    let header = block.get(..1).filter(|it| matches!(it[0].kind, StmtKind::Expr(_))).unwrap_or_default();
    walk(header).any(|node| {
        matches!(node, Visit::Expr(Expr { kind: ExprKind::Name(name), .. })
            if matches!(name.as_str(), "ImportError" | "ModuleNotFoundError"))
    })
}

/// Whether a block is `with suppress(…):`, which is evaluated like a `try`.
pub(super) fn suppresses(body: &[Stmt]) -> bool {
    let Some(StmtKind::Expr(Expr { kind: ExprKind::Call { callee, .. }, .. })) =
        body.first().map(|it| &it.kind)
    else {
        return false;
    };
    path_of(callee).is_some_and(|it| matches!(&*it, "suppress" | "contextlib.suppress"))
}

impl<'a> Evaluator<'a> {
    /// Evaluates the blocks of a loop, a `switch` or a `try`.
    pub(super) fn other_blocks(&mut self, blocks: &'a [Vec<Stmt>]) {
        let [body, others @ ..] = blocks else { return };
        let is_optional =
            self.language == Language::Python && others.iter().any(|it| catches_import_error(it));
        let rest = if is_optional { self.run_star_imports(body) } else { body };
        // If the body had only imports that succeed, the `ImportError` handler cannot run, so skip it.
        let others = others.iter().filter(|it| !(is_optional && rest.is_empty() && catches_import_error(it)));
        self.repeated(std::iter::once(rest).chain(others.map(Vec::as_slice)));
    }

    /// Evaluates `with suppress(…):`.
    pub(super) fn suppressing_block(&mut self, block: &'a [Stmt]) {
        if catches_import_error(block) {
            let rest = self.run_star_imports(&block[1..]);
            self.repeated([rest]);
        } else {
            self.repeated([block]);
        }
    }

    /// Runs the leading star imports whose modules are inputs, and returns the other statements.
    fn run_star_imports(&mut self, body: &'a [Stmt]) -> &'a [Stmt] {
        let is_present = |statement: &&Stmt| {
            matches!(&statement.kind, StmtKind::Import(it)
                if it.name.as_deref() == Some("*") && self.resolve(&it.module).is_some())
        };
        let (imports, rest) = body.split_at(body.iter().take_while(is_present).count());
        self.block(imports);
        rest
    }
}
