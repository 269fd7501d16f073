//! Converts imports and exports.

use super::expressions::{name, other, string};
use super::patterns::declaration;
use super::{Lowering, span, text_of};
use crate::ast::{Expr, ExprKind, Import, Span, Stmt, StmtKind};
use oxc_ast::ast::{self as js, ModuleDeclaration as Js};

fn import(module: &str, name: Option<&str>, local: Option<&str>) -> StmtKind {
    StmtKind::Import(Import {
        module: module.to_owned(),
        name: name.map(str::to_owned),
        local: local.map(str::to_owned),
    })
}

fn export(name: &str, value: Expr) -> StmtKind {
    StmtKind::Export { name: name.to_owned(), value }
}

/// A re-export binds no name in its file, so its local name is one that no code can spell.
fn reexport(module: &str, imported: Option<&str>, exported: &str, at: Span) -> [StmtKind; 2] {
    let local = format!("export {exported}");
    [import(module, imported, Some(&local)), export(exported, name(&local, at))]
}

pub(super) fn import_equals(node: &js::TSImportEqualsDeclaration) -> StmtKind {
    if let js::TSModuleReference::ExternalModuleReference(it) = &node.module_reference {
        return import(&text_of(it.expression.value), None, Some(&node.id.name));
    }
    StmtKind::Declare(declaration(name(&node.id.name, span(&node.id)), Some(other([], span(node)))))
}

fn imports(node: &js::ImportDeclaration) -> Vec<StmtKind> {
    let module = &text_of(node.source.value);
    let Some(specifiers) = &node.specifiers else { return vec![import(module, None, None)] };
    let specifier = |it: &js::ImportDeclarationSpecifier| match it {
        js::ImportDeclarationSpecifier::ImportSpecifier(it) => {
            import(module, Some(&it.imported.name()), Some(&it.local.name))
        }
        js::ImportDeclarationSpecifier::ImportDefaultSpecifier(it) => {
            import(module, Some("default"), Some(&it.local.name))
        }
        js::ImportDeclarationSpecifier::ImportNamespaceSpecifier(it) => {
            import(module, None, Some(&it.local.name))
        }
    };
    specifiers.iter().map(specifier).collect()
}

/// Collects the names that a target binds.
fn bound_names<'e>(target: &'e Expr, names: &mut Vec<(&'e str, Span)>) {
    match &target.kind {
        ExprKind::Name(name) => names.push((name, target.span)),
        ExprKind::List(items) => items.iter().for_each(|it| bound_names(it, names)),
        ExprKind::Map(entries) => entries.iter().for_each(|it| bound_names(&it.value, names)),
        ExprKind::Spread(inner) | ExprKind::Assign(_, inner, _) => bound_names(inner, names),
        _ => {}
    }
}

fn exports_of(declarations: &[Stmt]) -> Vec<StmtKind> {
    let mut names = Vec::new();
    for declared in declarations {
        match &declared.kind {
            StmtKind::Declare(it) => bound_names(&it.target, &mut names),
            StmtKind::Function(it) => names.push((&it.name, declared.span)),
            StmtKind::Class(it) => names.push((&it.name, declared.span)),
            StmtKind::Import(it) => names.extend(it.local.as_deref().map(|it| (it, declared.span))),
            _ => {}
        }
    }
    names.into_iter().map(|(local, at)| export(local, name(local, at))).collect()
}

impl Lowering<'_> {
    pub(super) fn module_declaration(&self, node: &Js) -> Vec<Stmt> {
        let at = span(node);
        let mut statements = Vec::new();
        let kinds = match node {
            Js::ImportDeclaration(it) => imports(it),
            Js::ExportDeclaration(it) => {
                statements = self.declarations(&it.declaration);
                exports_of(&statements)
            }
            Js::ExportNamedDeclaration(it) => it
                .specifiers
                .iter()
                .map(|it| export(&it.exported.name(), name(&it.local.name(), span(it))))
                .collect(),
            Js::ExportFromDeclaration(from) => {
                let module = &text_of(from.source.value);
                let specifiers = from.specifiers.iter();
                specifiers
                    .flat_map(|it| reexport(module, Some(&it.local.name()), &it.exported.name(), span(it)))
                    .collect()
            }
            Js::ExportAllDeclaration(it) => match &it.exported {
                Some(exported) => reexport(&text_of(it.source.value), None, &exported.name(), at).into(),
                None => vec![export("*", string(&text_of(it.source.value), span(&it.source)))],
            },
            Js::ExportDefaultDeclaration(it) => self.default_export(&it.declaration),
            Js::TSExportAssignment(it) => {
                let exports = Expr {
                    kind: ExprKind::Member(Box::new(name("module", at)), "exports".to_owned()),
                    span: at,
                };
                let kind = ExprKind::Assign("=", Box::new(exports), Box::new(self.child(&it.expression)));
                vec![StmtKind::Expr(Expr { kind, span: at })]
            }
            Js::TSNamespaceExportDeclaration(_) => Vec::new(),
        };
        statements.extend(kinds.into_iter().map(|kind| Stmt { kind, span: at }));
        statements
    }

    fn default_export(&self, node: &js::ExportDefaultDeclarationKind) -> Vec<StmtKind> {
        let at = span(node);
        let value = self.nested(1, at, || match node {
            js::ExportDefaultDeclarationKind::FunctionDeclaration(it) => it
                .body
                .is_some()
                .then(|| Expr { kind: ExprKind::Function(Box::new(self.function(it))), span: at }),
            js::ExportDefaultDeclarationKind::ClassDeclaration(it) => {
                Some(Expr { kind: ExprKind::Class(Box::new(self.class(it))), span: at })
            }
            _ => node.as_expression().map(|it| self.expression(it)),
        });
        let Some(value) = value.flatten() else { return Vec::new() };
        let (local, declared) = match value.kind {
            ExprKind::Function(it) if !it.name.is_empty() => (name(&it.name, at), StmtKind::Function(it)),
            ExprKind::Class(it) if !it.name.is_empty() => (name(&it.name, at), StmtKind::Class(it)),
            _ => return vec![export("default", value)],
        };
        vec![declared, export("default", local)]
    }
}
