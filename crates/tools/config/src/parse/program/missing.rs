//! Finds the files that are not among the inputs, but may define a value that a reader needs.

use super::batch::submodule;
use super::modules::Modules;
use super::{Language, Origin, SPREAD, Statement, read};
use crate::collect::CollectTree as _;
use crate::input::source::{FileId, SourceFile, Sources};
use std::collections::BTreeSet;

/// The most parts of `package.module.NAME` that are tried as a module.
const MAX_SUBMODULES: usize = 8;

/// Returns the paths in `others` from which `files` may import a needed value. `is_wanted` selects the needed calls, variables
/// and options by name.
pub(crate) fn needed_files<'a>(
    files: &[&SourceFile],
    language: Language,
    sources: &Sources,
    is_wanted: &dyn Fn(&str) -> bool,
    others: &[&'a str],
) -> Vec<&'a str> {
    let mut imports: BTreeSet<(FileId, String)> = BTreeSet::new();
    for file in files {
        let program = read(file, language, sources);
        let statements =
            program.statements.iter().flat_map(|it| [Some(it), it.forwards_to.as_deref()]).flatten();
        for Origin { importer, module, name } in statements.flat_map(|it| wanted_origins(it, is_wanted)) {
            let path = name.split('(').next().unwrap_or_default();
            let ends = path.match_indices('.').map(|it| it.0).chain([path.len()]).take(MAX_SUBMODULES);
            imports.insert((*importer, module.to_string()));
            imports.extend(
                ends.filter(|_| language == Language::Python)
                    .map(|end| (*importer, submodule(module, &path[..end]))),
            );
        }
        // An import that resolves to an input may resolve differently once all files are considered.
        imports.extend(
            program.imports.iter().filter(|it| it.file.is_some()).map(|it| (file.id, it.module.clone())),
        );
    }
    // Also follow star imports: a needed name may come from any of them, and in Python one may override any setting.
    let mut pending: Vec<_> = imports.iter().map(|it| it.0).collect();
    pending.extend(files.iter().map(|it| it.id).filter(|_| language == Language::Python));
    let mut seen = BTreeSet::new();
    while let Some(id) = pending.pop() {
        let Some(file) = sources.get(id).filter(|_| seen.insert(id)) else { continue };
        let program = read(file, language, sources);
        let stars = program.imports.iter().filter(|it| it.name.as_deref() == Some("*") && it.local.is_none());
        imports.extend(stars.map(|it| (file.id, it.module.clone())));
        pending.extend(program.stars.iter().filter_map(|it| it.file));
    }
    let names = others.iter().copied().chain(sources.files().iter().map(|it| &*it.name));
    let modules = Modules::new(language, names);
    let found: BTreeSet<_> = imports
        .iter()
        .filter_map(|(importer, module)| Some(modules.candidates(&sources.get(*importer)?.name, module)))
        .flatten()
        .collect_tree();
    found.into_iter().filter_map(|it| others.get(it).copied()).collect()
}

fn wanted_origins<'a>(statement: &'a Statement, is_wanted: &dyn Fn(&str) -> bool) -> Vec<&'a Origin> {
    if !is_wanted(statement.original_method()) {
        return Vec::new();
    }
    let values = statement
        .references
        .iter()
        .filter(|it| it.1.as_deref().is_none_or(|it| it == SPREAD || is_wanted(it)));
    // The project may re-export a library's class from a module of its own.
    let callee = statement.receiver().is_empty().then_some(&statement.target);
    values.map(|it| &it.2).chain(callee).filter_map(|it| it.origin.as_ref()).collect()
}
