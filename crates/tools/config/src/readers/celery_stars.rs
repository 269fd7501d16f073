//! Follows star imports and base classes, to list a settings module's assignments in the order in which they run.

use super::celery::is_celery;
use super::celery_config::{Found, Site, unresolved};
use super::celery_module::Module;
use crate::collect::CollectTree as _;
use crate::input::source::{FileId, SourceFile, Sources};
use crate::parse::program::{self, Given, Language, Program, SPREAD, StarImport};
use crate::tree::{Node, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The longest import chain, and the most imports in total, that are followed for one module. Further ones count as not read.
const MAX_DEPTH: usize = 16;
const MAX_IMPORTS: usize = 256;

/// The settings of one module, with those that it imports.
pub(super) struct Expansion<'a> {
    modules: &'a [&'a Module<'a>],
    sources: &'a Sources,
    /// The chain of imports that is being followed.
    importers: Vec<FileId>,
    imports: usize,
    /// The imported files that are only a part of this configuration, and so are not checked by themselves.
    pub(super) parts: BTreeSet<FileId>,
}

impl<'a> Expansion<'a> {
    pub(super) fn new(modules: &'a [&'a Module<'a>], sources: &'a Sources) -> Self {
        Expansion { modules, sources, importers: Vec::new(), imports: 0, parts: BTreeSet::new() }
    }

    pub(super) fn settings(&mut self, file: &SourceFile, own: &[Found]) -> Vec<Found> {
        let program = program::read(file, Language::Python, self.sources);
        self.importers.push(file.id);
        let (mut settings, mut rest) = (Vec::new(), own);
        for base in base_classes(file, &program, self.sources) {
            self.parts.insert(base.id);
            settings.extend(self.import(base).unwrap_or_default());
        }
        for star in &program.stars {
            let (before, after) = rest.split_at(rest.partition_point(|it| it.position < star.span.from));
            settings.extend_from_slice(before);
            rest = after;
            match star.file.and_then(|it| self.sources.get(it)).and_then(|it| self.star_import(it, star)) {
                Some(imported) => settings.extend(imported),
                // An optional module may not exist, and a library defines no settings, so neither overrides one.
                None if star.guard.may_be_interrupted() || program::is_library(&star.module) => {
                    settings.splice(..0, not_read(star));
                }
                None => settings.extend(not_read(star).map(|it| Found { guard: star.guard.clone(), ..it })),
            }
        }
        settings.extend_from_slice(rest);
        self.importers.pop();
        settings
    }

    /// The settings of an imported file; empty for a circular import. `None` if the file cannot be parsed, or a limit is reached.
    fn import(&mut self, file: &SourceFile) -> Option<Vec<Found>> {
        if self.importers.contains(&file.id) {
            return Some(Vec::new());
        }
        self.imports += 1;
        if self.importers.len() > MAX_DEPTH || self.imports > MAX_IMPORTS {
            return None;
        }
        program::parse(file, Language::Python, self.sources).ok()?;
        let own = match self.modules.iter().find(|it| it.file.id == file.id) {
            Some(module) => module.settings.clone(),
            // The file is grouped with another application, so it has not been read for this one.
            None if is_celery(file.text()) => Module::read(file, self.sources).settings,
            None => Vec::new(),
        };
        Some(self.settings(file, &own))
    }

    fn star_import(&mut self, file: &SourceFile, star: &StarImport) -> Option<Vec<Found>> {
        let mut settings = self.import(file)?;
        let program = program::read(file, Language::Python, self.sources);
        // A conditionally imported module that star-imports another input is an environment, so it is also checked by itself.
        if star.guard.is_certain() || program.stars.iter().all(|it| it.file.is_none()) {
            self.parts.insert(file.id);
        }
        let is_variable = |it: &Found| it.site == Site::Module && it.is_global && it.target.is_some();
        match exported_names(&program) {
            Exports::All => {}
            Exports::Only(names) => settings.retain(|it| !is_variable(it) || names.contains(&&*it.written)),
            Exports::Unknown => settings.iter_mut().for_each(|it| it.guard = it.guard.doubted()),
        }
        for setting in &mut settings {
            setting.guard = setting.guard.within(&star.guard);
            setting.is_conditional |= !star.guard.is_certain();
        }
        Some(settings)
    }
}

/// A placeholder for the settings of a module that was not read.
fn not_read(star: &StarImport) -> impl Iterator<Item = Found> {
    let settings = unresolved(star.module.trim_start_matches('.'), star.span, Site::Module);
    let module = (!program::is_library(&star.module)).then(|| star.module.clone());
    settings
        .into_iter()
        .map(move |it| Found { unread_module: module.clone().filter(|_| it.key == SPREAD), ..it })
}

/// The names that `import *` takes from a module, according to its `__all__`.
enum Exports<'a> {
    All,
    Only(Vec<&'a str>),
    Unknown,
}

fn exported_names(program: &Program) -> Exports<'_> {
    let mut changes = program.statements.iter().filter(|it| it.name.starts_with("__all__"));
    let Some(first) = changes.next() else { return Exports::All };
    match &first.given {
        Given::Value(Node { value: Value::List(names), .. })
            if first.guard.is_certain() && changes.next().is_none() =>
        {
            names.iter().map(Node::text).collect::<Option<_>>().map_or(Exports::Unknown, Exports::Only)
        }
        _ => Exports::Unknown,
    }
}

/// The other files that define a base class of this file's classes.
pub(super) fn base_classes<'a>(
    file: &SourceFile,
    program: &Program,
    sources: &'a Sources,
) -> Vec<&'a SourceFile> {
    let bases = program.definitions.iter().filter(|it| it.parent.is_none()).flat_map(|it| &it.bases);
    let mut seen: BTreeSet<_> = std::iter::once(file.id).collect_tree();
    bases.filter_map(|it| sources.get(it.1.definition?.file)).filter(|it| seen.insert(it.id)).collect()
}

/// Whether a module joins several others, as a `settings/__init__.py` that imports `base` and then `local` does.
pub(super) fn is_combining(program: &Program) -> bool {
    program.stars.len() > 1 && program.stars.iter().any(|it| it.guard.is_certain())
}

/// The files that do not mention Celery, but combine one of `files` with other modules through star imports.
pub(super) fn combining_files<'a>(files: &[&SourceFile], sources: &'a Sources) -> Vec<&'a SourceFile> {
    if files.is_empty() {
        return Vec::new();
    }
    let importers = sources.star_importers.get_or_init(|| {
        let mut importers = BTreeMap::<_, Vec<_>>::new();
        let is_python = |it: &&SourceFile| Language::of(&it.name) == Some(Language::Python);
        for file in sources.files().iter().filter(is_python).filter(|it| it.text().contains("import *")) {
            if is_celery(file.text()) || program::peek(file, Language::Python, sources).is_err() {
                continue;
            }
            let program = program::read(file, Language::Python, sources);
            for target in program.stars.iter().filter(|_| is_combining(&program)).filter_map(|it| it.file) {
                importers.entry(target).or_default().push(file.id);
            }
        }
        importers
    });
    let ids: BTreeSet<&FileId> = files.iter().filter_map(|it| importers.get(&it.id)).flatten().collect_tree();
    ids.into_iter().filter_map(|it| sources.get(*it)).collect()
}
