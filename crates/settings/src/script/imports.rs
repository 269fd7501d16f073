//! Resolves constants that a program imports from other inputs. An ambiguous name stays unknown.

use super::{Given, Language, SPREAD, Statement, final_value, is_identifier, read_with};
use crate::source::{SourceFile, Sources};
use crate::tree::{Node, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The most imported names that are followed from one file. It also ends import cycles.
const MAX_LOOKUPS: usize = 16;

/// The most unresolved values that are tried in one file.
const MAX_PATHS: usize = 256;

/// Reads a program, with the imports resolved that the wanted statements and options use.
pub(crate) fn read(
    file: &SourceFile,
    language: Language,
    sources: &Sources,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Vec<Statement> {
    Resolver { sources, language, is_wanted, lookups: 0, missing: Vec::new() }.read(file, None)
}

/// The modules in which [`read`] looks for a definition and finds none.
pub(crate) fn missing(
    file: &SourceFile,
    language: Language,
    sources: &Sources,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Vec<String> {
    let mut resolver = Resolver { sources, language, is_wanted, lookups: 0, missing: Vec::new() };
    resolver.read(file, None);
    resolver.missing
}

/// The file that declares all fields of an imported Pydantic settings object.
pub(crate) fn pydantic_source<'a>(
    file: &SourceFile,
    local: &str,
    sources: &'a Sources,
) -> Option<&'a SourceFile> {
    let language = Language::Python;
    let (module, name) = import_of(file.text(), local, language)?;
    let mut resolver = Resolver { sources, language, is_wanted: &|_| false, lookups: 0, missing: Vec::new() };
    let source = resolver.definition(file, &module, name)?;
    let Value::Unknown(class) = final_value(source, language, name)? else { return None };
    source.text().contains(&format!("class {class}(BaseSettings)")).then_some(source)
}

/// The name under which other files can import what a statement assigns.
fn exported_name(statement: &Statement) -> &str {
    if matches!(statement.receiver(), "exports" | "module.exports") {
        statement.method()
    } else {
        &statement.name
    }
}

/// Whether a file is the module at this `/`-separated path, which may omit leading directories.
pub(crate) fn is_module(file: &SourceFile, path: &str) -> bool {
    let stem = file.name.rsplit_once('.').map_or("", |it| it.0);
    ends_with(stem.trim_end_matches("/__init__"), path)
}

fn ends_with(full: &str, path: &str) -> bool {
    let mut parts = full.rsplit(['/', '\\']);
    path.rsplit('/').all(|it| parts.next() == Some(it))
}

/// The candidates that share the most leading directories with a file. Its own directory beats a subdirectory.
pub(crate) fn nearest<'a, T>(
    to: &SourceFile,
    candidates: impl Iterator<Item = (&'a SourceFile, T)>,
) -> Vec<T> {
    let rank = |file: &SourceFile| {
        let pairs = file.directory().split(['/', '\\']).zip(to.directory().split(['/', '\\']));
        (pairs.take_while(|(a, b)| a == b).count(), file.directory() == to.directory(), file.id == to.id)
    };
    let ranked: Vec<_> = candidates.map(|(file, it)| (rank(file), it)).collect();
    let best = ranked.iter().map(|it| it.0).max();
    ranked.into_iter().filter(|it| Some(it.0) == best).map(|it| it.1).collect()
}

struct Resolver<'a> {
    sources: &'a Sources,
    language: Language,
    is_wanted: &'a dyn Fn(&str) -> bool,
    lookups: usize,
    missing: Vec<String>,
}

impl<'a> Resolver<'a> {
    fn read(&mut self, file: &SourceFile, export: Option<&str>) -> Vec<Statement> {
        let (mut names, mut seen) = (BTreeMap::new(), BTreeSet::new());
        loop {
            let statements = read_with(file, self.language, names.clone());
            let mut paths = Vec::new();
            for statement in &statements {
                if export
                    .map_or_else(|| (self.is_wanted)(statement.method()), |it| it == exported_name(statement))
                {
                    statement.nodes().for_each(|it| self.unknowns(it, &mut paths));
                }
            }
            let known = names.len();
            paths.retain(|it| seen.len() < MAX_PATHS && seen.insert(it.clone()));
            names.extend(paths.iter().filter_map(|it| self.resolve(file, it)));
            if names.len() == known {
                return statements;
            }
        }
    }

    fn unknowns(&self, node: &Node, paths: &mut Vec<String>) {
        if let Value::Unknown(path) = &node.value {
            paths.push(path.clone());
        }
        for member in node.members().iter().filter(|it| it.name == SPREAD || (self.is_wanted)(&it.name)) {
            self.unknowns(&member.node, paths);
        }
    }

    /// The imported prefix of a path, and its value.
    fn resolve(&mut self, file: &SourceFile, path: &str) -> Option<(String, Value)> {
        let lookups = self.lookups;
        let mut parts = path.split('.');
        let root = parts.next().filter(|it| is_identifier(it) && self.lookups < MAX_LOOKUPS)?;
        if self.language == Language::Ruby {
            let mut parts = path.rsplit('.');
            let (name, owner) = (parts.next()?, parts.next()?);
            return Some((path.to_owned(), self.export(file, &snake_case(owner), name)?));
        }
        let (module, name) = import_of(file.text(), root, self.language)?;
        if name != "*"
            && let Some(value) = self.export(file, &module, name)
        {
            return Some((root.to_owned(), value));
        }
        let member = parts.next()?;
        if let Some(value) = self
            .definition(file, &module, name)
            .and_then(|it| final_value(it, self.language, &format!("{name}.{member}")))
            && !matches!(value, Value::Unknown(_))
        {
            // All members of an enum must resolve alike, because they name queues across files.
            self.lookups = lookups;
            return Some((format!("{root}.{member}"), value));
        }
        // The imported name is a module itself.
        let module = if name == "*" { &module } else { name };
        Some((format!("{root}.{member}"), self.export(file, module, member)?))
    }

    fn definition(&mut self, importer: &SourceFile, module: &str, name: &str) -> Option<&'a SourceFile> {
        let defines = |text: &str| {
            text.match_indices(name).any(|(at, _)| {
                text[at + name.len()..].trim_start().starts_with(['=', ':'])
                    && (self.language != Language::Braces
                        || ["const ", "exports."].iter().any(|it| text[..at].ends_with(it)))
                    || (["function ", "class ", "enum ", "def "].iter().any(|it| text[..at].ends_with(it))
                        && text[at + name.len()..].starts_with(['(', ' ']))
            })
        };
        // A package commonly re-exports the files of its directory.
        let files = self.sources.modules(importer, module.rsplit('/').next()?).filter(|it| {
            it.id != importer.id
                && (is_module(it, module) || ends_with(it.directory(), module))
                && defines(it.text())
        });
        let [file] = nearest(importer, files.map(|it| (it, it)))[..] else {
            self.missing.push(module.to_owned());
            return None;
        };
        Some(file)
    }

    fn export(&mut self, importer: &SourceFile, module: &str, name: &str) -> Option<Value> {
        self.lookups += 1;
        let file = self.definition(importer, module, name)?;
        let mut values =
            self.read(file, Some(name)).into_iter().filter(|it| exported_name(it) == name).filter_map(|it| {
                match it.given {
                    Given::Value(node) => Some(node.value),
                    Given::Call(..) => None,
                }
            });
        values.next().filter(|it| values.next().is_none() && !matches!(it, Value::Unknown(_)))
    }
}

/// The module path that a local name is imported from, and its name there.
pub(crate) fn import_of<'a>(text: &'a str, local: &str, language: Language) -> Option<(String, &'a str)> {
    let original = |names: &'a str| {
        let mut entries = names.split([',', '{', '}', '(', ')']);
        entries.find(|it| it.split_whitespace().next_back() == Some(local))?.split_whitespace().next()
    };
    if language == Language::Python {
        return text.split("from ").skip(1).find_map(|clause| {
            let (module, names) = clause.split_once(" import ")?;
            let name = original(names.split(if names.starts_with('(') { ')' } else { '\n' }).next()?)?;
            Some((module.trim_start_matches('.').replace('.', "/"), name))
        });
    }
    let imports = text.split("import ").skip(1).filter_map(|it| it.split_once(" from "));
    let requires = text.split("const ").skip(1).filter_map(|it| it.split_once(" = require("));
    imports.chain(requires).find_map(|(names, rest)| {
        let name = original(names)?;
        let path = rest.split(['\'', '"']).nth(1)?.trim_end_matches(".js").trim_end_matches(".ts");
        // The package in `@scope/package/module` is an alias, not a directory.
        let is_aliased = path.starts_with('@') && !path.starts_with("@/") && path.matches('/').count() > 1;
        let parts: Vec<_> = path
            .split('/')
            .skip(if is_aliased { 2 } else { 0 })
            .filter(|it| !it.starts_with(['.', '@', '~', '#']))
            .collect();
        Some((parts.join("/"), name))
    })
}

fn snake_case(name: &str) -> String {
    let mut result = String::new();
    for character in name.chars() {
        if character.is_ascii_uppercase() && !result.is_empty() {
            result.push('_');
        }
        result.push(character.to_ascii_lowercase());
    }
    result
}
