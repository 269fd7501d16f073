//! Evaluates all files of one language: each module after those that it imports, and then the bodies of all functions.

use super::evaluator::{Evaluator, Unit};
use super::heap::Volatile;
use super::modules::Modules;
use super::{Given, Import, Language, Program, Statement, Visit, walk};
use crate::collect::CollectTree as _;
use crate::input::source::{SourceFile, Span};
use crate::tree::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use syntax::ast::{Expr, ExprKind, Module, StmtKind};

/// The most classes of one name that are searched for a constant. If there are more, the name is treated as ambiguous.
pub(super) const MAX_CLASSES: usize = 32;

/// Evaluates the files and returns their programs in the same order. A `None` tree is a parse failure, whose names are unknown.
pub(super) fn evaluate(
    files: &[(&SourceFile, Option<Rc<Module>>)],
    modules: &Modules,
    language: Language,
) -> Vec<Program> {
    let units: Vec<_> = files
        .iter()
        .map(|(file, module)| Unit { file, body: module.as_ref().map(|it| &it.body[..]) })
        .collect();
    let imports: Vec<_> = units.iter().map(|it| imports(it, &units, modules, language)).collect();
    let order = postorder(&dependencies(&units, &imports, modules, language));

    let mut first = Evaluator::new(language, &units, modules, Volatile::new(), None);
    first.run(&order);
    let (volatile, called) = (std::mem::take(&mut first.heap.found), first.called_functions());
    drop(first);
    let mut second = Evaluator::new(language, &units, modules, volatile, Some(called));
    second.run(&order);

    let parts = second.outputs.into_iter().zip(imports).zip(files);
    let programs = parts.map(|((mut program, imports), (_, module))| {
        program.statements.sort_by_key(|it| it.span.from);
        program.definitions.sort_by_key(|it| it.whole.from);
        doubt_overrides(&mut program.statements);
        Program { module: module.clone().unwrap_or_default(), imports, ..program }
    });
    programs.collect()
}

fn imports(unit: &Unit, units: &[Unit], modules: &Modules, language: Language) -> Vec<Import> {
    let found = walk(unit.body.unwrap_or_default()).filter_map(|node| {
        let (module, name, local) = match node {
            Visit::Stmt(it) => match &it.kind {
                StmtKind::Import(import) => (&import.module, import.name.clone(), import.local.clone()),
                StmtKind::Export { name, value: Expr { kind: ExprKind::String(module), .. } }
                    if name == "*" =>
                {
                    (module, Some(name.clone()), None)
                }
                _ => return None,
            },
            Visit::Expr(Expr { kind: ExprKind::Call { callee, arguments }, .. }) => {
                match (&callee.kind, &arguments.first()?.value.kind) {
                    (ExprKind::Name(name), ExprKind::String(module)) if is_loader(name, language) => {
                        (module, None, None)
                    }
                    _ => return None,
                }
            }
            Visit::Expr(_) => return None,
        };
        let file = modules.resolve(&unit.file.name, module).map(|it| units[it].file.id);
        Some(Import { module: module.clone(), name, local, file })
    });
    found.collect()
}

pub(super) fn is_loader(name: &str, language: Language) -> bool {
    language == Language::JavaScript && matches!(name, "require" | "import")
}

/// Joins a Python package name and a submodule name into a dotted module name.
pub(super) fn submodule(package: &str, name: &str) -> String {
    let dot = if package.ends_with('.') || package.is_empty() || name.is_empty() { "" } else { "." };
    [package, dot, name].concat()
}

/// For each file, the indexes of the files whose values it may use.
fn dependencies(
    units: &[Unit],
    imports: &[Vec<Import>],
    modules: &Modules,
    language: Language,
) -> Vec<Vec<usize>> {
    if matches!(language, Language::Ruby | Language::Jvm) {
        return class_dependencies(units, imports);
    }
    let of_file = |(unit, imports): (&Unit, &Vec<Import>)| {
        let mut names = BTreeSet::new();
        for Import { module, name, .. } in imports {
            names.insert(module.clone());
            if language == Language::Python {
                names.extend(name.iter().map(|it| submodule(module, it)));
                names.extend(module.match_indices('.').take(8).map(|(at, _)| module[..at].to_owned()));
            }
        }
        names.iter().filter_map(|it| modules.resolve(&unit.file.name, it)).collect()
    };
    units.iter().zip(imports).map(of_file).collect()
}

/// For each Ruby or JVM file, the indexes of the files that define a class that it names. These languages need no import for
/// that.
fn class_dependencies(units: &[Unit], imports: &[Vec<Import>]) -> Vec<Vec<usize>> {
    let mut files: BTreeMap<&str, BTreeSet<usize>> = BTreeMap::new();
    for (index, unit) in units.iter().enumerate() {
        for node in walk(unit.body.unwrap_or_default()) {
            if let Visit::Stmt(statement) = node
                && let StmtKind::Class(class) = &statement.kind
            {
                files.entry(class.name.rsplit(':').next().unwrap_or_default()).or_default().insert(index);
            }
        }
    }
    files.retain(|_, it| it.len() <= MAX_CLASSES);
    let of_file = |(unit, imports): (&Unit, &Vec<Import>)| {
        let used = walk(unit.body.unwrap_or_default()).filter_map(|node| match node {
            Visit::Expr(Expr { kind: ExprKind::Name(name) | ExprKind::Member(_, name), .. }) => Some(&**name),
            _ => None,
        });
        let names: BTreeSet<_> =
            used.chain(imports.iter().filter_map(|it| it.module.rsplit('.').next())).collect_tree();
        names.into_iter().filter_map(|it| files.get(it)).flatten().copied().collect()
    };
    units.iter().zip(imports).map(of_file).collect()
}

/// Orders the file indexes so that dependencies come first. In a cycle, one file precedes a dependency and cannot see its values.
fn postorder(dependencies: &[Vec<usize>]) -> Vec<usize> {
    let (mut order, mut seen) = (Vec::new(), vec![false; dependencies.len()]);
    let mut pending: Vec<_> = (0..dependencies.len()).rev().map(|it| (it, false)).collect();
    while let Some((file, is_ready)) = pending.pop() {
        if is_ready {
            order.push(file);
        } else if !std::mem::replace(&mut seen[file], true) {
            pending.push((file, true));
            pending.extend(dependencies[file].iter().map(|it| (*it, false)));
        }
    }
    order
}

/// Makes an attribute's assigned value unknown if the top level and a function assign different values and either may run last.
/// Readers would otherwise take the last assignment in source order.
fn doubt_overrides(statements: &mut [Statement]) {
    let attribute = |it: &Statement| match &it.given {
        Given::Value(node) if it.name.contains('.') => {
            Some(((it.name.clone(), it.target.created_by), node.value.clone()))
        }
        _ => None,
    };
    let mut outer: BTreeMap<(String, Option<Span>), (usize, Value)> = BTreeMap::new();
    for (index, statement) in statements.iter().enumerate().filter(|it| it.1.function().is_none()) {
        outer.extend(attribute(statement).map(|(key, value)| (key, (index, value))));
    }
    for index in 0..statements.len() {
        let statement = &statements[index];
        let Some((key, value)) = statement.function().and_then(|_| attribute(statement)) else { continue };
        let doubtful = match outer.get(&key) {
            Some((_, other)) if *other == value => continue,
            Some(_) if statement.may_not_run => index,
            Some((later, _)) if *later > index => *later,
            _ => continue,
        };
        let name = statements[doubtful].method().to_owned();
        if let Given::Value(node) = &mut statements[doubtful].given {
            node.value = Value::Unknown(name);
        }
    }
}
