//! Gives imported names their values: exports, re-exports, star imports, and the constants of classes in other files.

use super::batch::{MAX_CLASSES, submodule};
use super::evaluator::Evaluator;
use super::heap::Tick;
use super::value::{ObjectId, Unknown, Val, clip, referring, unknown};
use super::{DefinitionKind, Language, Origin, Reference, StarImport, is_module, nearest};
use std::collections::BTreeSet;
use syntax::ast::{self, Expr, ExprKind, Import};

/// The most star imports that are followed to find one name.
const MAX_STARS: usize = 256;

/// Python's `from module import *`, or JavaScript's `export * from`.
#[derive(Clone)]
pub(super) struct Star {
    origin: Origin,
    file: Option<usize>,
    tick: Tick,
    is_conditional: bool,
}

impl<'a> Evaluator<'a> {
    fn origin(&self, module: &str) -> Origin {
        Origin { importer: self.file().id, module: module.into(), name: "".into() }
    }

    pub(super) fn resolve(&self, module: &str) -> Option<usize> {
        let is_imported = matches!(self.language, Language::Python | Language::JavaScript);
        is_imported.then(|| self.modules.resolve(&self.file().name, module))?
    }

    fn module(&self, module: &str, local: &str) -> Unknown {
        let reference = Reference { origin: Some(self.origin(module)), ..Reference::default() };
        Unknown { name: clip(local), reference, module: self.resolve(module), ..Unknown::default() }
    }

    pub(super) fn import(&mut self, Import { module, name, local }: &Import, span: ast::Span) {
        let (value, local) = match (name.as_deref(), local.as_deref()) {
            (Some("*"), None) if self.language == Language::Python => {
                let file = self.resolve(module).map(|it| self.units[it].file.id);
                let star = StarImport {
                    module: module.clone(),
                    file,
                    span: self.span(span),
                    guard: self.frame.guard.clone(),
                };
                self.outputs[self.frame.file].stars.push(star);
                return self.add_star(module);
            }
            (None, None) if self.language == Language::Python => {
                let package = module.split('.').next().unwrap_or_default();
                (self.module(package, package).into(), package)
            }
            (_, None) => return,
            (None | Some("*"), Some(local)) => (self.module(module, local).into(), local),
            (Some("default"), Some(local)) if self.language == Language::JavaScript => {
                let exported = self.resolve(module).and_then(|it| self.own_export(it, "default"));
                (exported.unwrap_or_else(|| self.require(module)), local)
            }
            (Some(name), Some(local)) => (self.unknown_member(&self.module(module, local), name), local),
        };
        self.define(local, value.renamed(local).at(self.span(span)));
    }

    pub(super) fn require(&mut self, module: &str) -> Val {
        let namespace = self.module(module, module);
        let file = namespace.module.filter(|it| self.namespaces[*it].stars.is_empty());
        file.and_then(|it| self.exports(it)).unwrap_or_else(|| namespace.into())
    }

    pub(super) fn export(&mut self, name: &str, value: &'a Expr) {
        if let ("*", ExprKind::String(module)) = (name, &value.kind) {
            return self.add_star(module);
        }
        let item = self.evaluate_named(value, name).at(self.span(value.span));
        let exports = self.heap.read(self.namespaces[self.frame.file].module, "exports");
        if let Some(map) = exports.and_then(|it| self.heap.as_map(&it.item.value)) {
            self.heap.set(map, name, item);
        }
    }

    fn add_star(&mut self, module: &str) {
        let (origin, file, tick) = (self.origin(module), self.resolve(module), self.heap.tick());
        let star = Star { origin, file, tick, is_conditional: !self.frame.guard.is_certain() };
        self.namespaces[self.frame.file].stars.push(star);
    }

    /// The value of a JavaScript file's `module.exports`; `None` if its top level has not been evaluated.
    fn exports(&mut self, file: usize) -> Option<Val> {
        let namespace = Some(&self.namespaces[file]).filter(|it| it.is_done)?;
        Some(self.heap.read(namespace.module, "exports")?.item.value)
    }

    /// The object that holds a module's attributes; `None` if the module has not been evaluated or its exports are not a map.
    pub(super) fn module_scope(&mut self, file: usize) -> Option<ObjectId> {
        if self.language == Language::JavaScript {
            return self.exports(file).and_then(|it| self.heap.as_map(&it));
        }
        Some(&self.namespaces[file]).filter(|it| it.is_done).map(|it| it.scope)
    }

    fn own_export(&mut self, file: usize, name: &str) -> Option<Val> {
        let Val::Object(exports) = self.exports(file)? else { return None };
        Some(self.heap.get(exports, name).ok()??.value)
    }

    /// Looks up a top-level name of a Python module, or an export of a JavaScript module, following star imports.
    pub(super) fn global(&mut self, file: usize, name: &str) -> Option<Val> {
        let mut missing = None;
        self.search(file, name, &mut BTreeSet::new(), &mut missing, 0).or_else(|| {
            // Attribute the name to a star-imported module that could not be read, unless it is a Python builtin.
            let origin =
                missing.filter(|_| !super::builtins::PYTHON_BUILTINS.contains(&name))?.extended(name);
            Some(referring(name, Reference { origin, ..Reference::default() }))
        })
    }

    fn search(
        &mut self,
        file: usize,
        name: &str,
        seen: &mut BTreeSet<(usize, usize)>,
        missing: &mut Option<Origin>,
        depth: u32,
    ) -> Option<Val> {
        let is_python = self.language == Language::Python;
        // In Python the last binding wins. In JavaScript the module's own export wins over `export *`.
        let (own, written) = if is_python {
            let scope = self.namespaces[file].scope;
            let written = self.heap.objects[scope].cells.get(name).map_or(0, |it| it.written);
            (self.heap.read(scope, name).map(|it| it.item.value), written)
        } else {
            self.own_export(file, name).map_or((None, 0), |it| (Some(it), Tick::MAX))
        };
        for index in (0..self.namespaces[file].stars.len()).rev() {
            let star = self.namespaces[file].stars[index].clone();
            if star.tick < written || (is_python && name.starts_with('_')) {
                break;
            }
            if seen.len() >= MAX_STARS || depth > 16 {
                return Some(unknown(name));
            }
            match star.file.filter(|it| self.namespaces[*it].is_done) {
                _ if !seen.insert((file, index)) => {}
                Some(source) if self.is_hidden(source, name) => {}
                Some(source) => match self.search(source, name, seen, missing, depth + 1) {
                    Some(value) if star.is_conditional => return Some(value.forgotten(name)),
                    Some(value) => return Some(value),
                    None => {}
                },
                // A module that could not be read may rebind the name.
                None if own.is_some() => return own.map(|it| it.forgotten(name)),
                None => _ = missing.get_or_insert(star.origin),
            }
        }
        let may_be_rebound = is_python && missing.is_some();
        own.map(|it| if may_be_rebound { it.forgotten(name) } else { it })
    }

    /// Whether a Python module's `__all__` omits a name.
    fn is_hidden(&mut self, file: usize, name: &str) -> bool {
        let Some(all) = self.heap.read(self.namespaces[file].scope, "__all__") else { return false };
        let names = self.heap.items(&all.item.value).filter(|it| it.len() <= super::heap::MAX_ENTRIES);
        names.is_some_and(|all| all.iter().all(|it| it.value.text().is_some_and(|it| it != name)))
    }

    /// Looks up `key` as an attribute or submodule of an imported module, or as a constant of a Ruby or JVM class.
    pub(super) fn imported_member(&mut self, object: &Unknown, key: &str) -> Option<Val> {
        let origin = object.reference.origin.as_ref();
        match self.language {
            Language::Ruby => {
                return self.constant(object.is_unbound.then_some(&*object.name)?, None, key);
            }
            Language::Jvm if object.is_unbound => return self.constant(&object.name, None, key),
            Language::Jvm => {
                let path = origin.map(|it| submodule(&it.module, &it.name))?;
                return self.constant(path.rsplit('.').next()?, Some(&path.replace('.', "/")), key);
            }
            Language::Python | Language::JavaScript => {}
        }
        let attribute =
            object.module.filter(|it| self.namespaces[*it].is_done).and_then(|it| self.global(it, key));
        let is_defined = attribute.as_ref().is_some_and(|it| it.as_unknown().is_none());
        if self.language == Language::Python
            && !is_defined
            && let Some(origin) = origin.filter(|it| it.importer == self.file().id && !it.name.contains('('))
        {
            let module = self.module(&submodule(&submodule(&origin.module, &origin.name), key), key);
            if module.module.is_some() {
                return Some(module.into());
            }
        }
        attribute
    }

    /// Looks up a constant of a Ruby or JVM class; `None` if the class is unknown or ambiguous. `path` is the class's import
    /// path, if it was imported.
    pub(super) fn constant(&mut self, class: &str, path: Option<&str>, key: &str) -> Option<Val> {
        let classes = self.classes.get(class.rsplit('.').next()?).filter(|it| it.len() <= MAX_CLASSES)?;
        let namespace = format!("{}.", self.qualified_name());
        let candidates = classes.iter().map(|(file, name, id)| (self.units[*file].file, name, *id));
        let candidates = candidates.filter(|(file, name, id)| {
            let is_visible = match (self.language, path) {
                (Language::Ruby, _) => name.strip_suffix(class).is_some_and(|it| namespace.starts_with(it)),
                (_, Some(path)) => is_module(file, path),
                (_, None) => file.directory() == self.file().directory(),
            };
            is_visible && self.heap.has(*id, key)
        });
        let [id] = nearest(self.file(), candidates.map(|it| (it.0, it.2)))[..] else { return None };
        self.attribute(id, key)
    }

    /// The names of the enclosing classes, joined by dots.
    pub(super) fn qualified_name(&self) -> String {
        let definitions = self.frame.definition.iter().flat_map(|it| it.ancestors());
        let mut names: Vec<_> =
            definitions.filter(|it| it.kind == DefinitionKind::Class).map(|it| clip(&it.name)).collect();
        names.reverse();
        names.join(".").replace("::", ".")
    }

    /// The module from which Ruby's autoloader would load `Owner::CONSTANT`; `None` unless this is such a constant of an unbound
    /// name.
    pub(super) fn autoloaded(&self, owner: &Unknown, key: &str) -> Option<Origin> {
        let owner =
            owner.name.rsplit('.').next().filter(|_| self.language == Language::Ruby && owner.is_unbound)?;
        let mut module = String::new();
        for character in owner.chars() {
            if character.is_ascii_uppercase() && !module.is_empty() {
                module.push('_');
            }
            module.push(character.to_ascii_lowercase());
        }
        [owner, key]
            .iter()
            .all(|it| it.starts_with(char::is_uppercase))
            .then(|| self.origin(&module).extended(key))?
    }
}
