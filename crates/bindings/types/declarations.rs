//! Collects the TypeScript declarations of Rust types and their dependencies, grouped by output file.

use crate::layout;
use std::any::type_name;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use ts_rs::{Config, TS, TypeVisitor};

/// Maps a Rust module prefix to the TypeScript file for its types. The first match wins.
const FILES: &[(&str, &str)] = &[
    ("canonical::", "lifecycle"),
    ("codecheck::handler::", "code-handler"),
    ("codecheck::", "code"),
    ("delivery::", "delivery"),
    ("report::config::", "config"),
    ("types::config::", "config"),
    ("flow::", "flow"),
    ("bindings::drill::", "incident"),
    ("incident::", "incident"),
    ("triage::", "triage"),
    ("types::triage::", "triage"),
    ("types::triage_page::", "triage"),
    ("bindings::named_levels::", "exercises"),
    ("exercises::scenes::", "lesson-scenes"),
    ("exercises::outside::", "outside"),
    ("exercises::crash::", "crash-exercises"),
    ("exercises::flow::", "flow-exercises"),
    ("exercises::gradebook::", "gradebook"),
    ("exercises::patterns::", "pattern-exercises"),
    ("exercises::schedule::", "schedule-exercises"),
    ("exercises::walls::", "walls-exercises"),
    ("exercises::", "exercises"),
    ("lifecycle::check::walls::", "walls"),
    ("lifecycle::check::", "check"),
    ("lifecycle::", "lifecycle"),
    ("machine::", "machine"),
    ("patterns::", "patterns"),
    ("schedule::bulk::", "bulk"),
    ("schedule::clocks::", "clocks"),
    ("cron::", "cron"),
    ("types::cron::", "cron"),
    ("report::", "report"),
    ("schedule::periodic::", "periodic"),
    ("schedule::timers::", "timers"),
    ("schedule::workflow::", "workflow"),
    ("schedule::", "schedule"),
    ("config::", "config"),
];

/// The declarations of all output files.
pub(crate) struct Declarations {
    config: Config,
    files: BTreeMap<&'static str, File>,
}

#[derive(Default)]
struct File {
    /// The declared types, by name.
    types: BTreeMap<String, Declared>,
    /// The imported names, by source file.
    imports: BTreeMap<&'static str, BTreeSet<String>>,
    /// Arrays that the page iterates over: each array's name, and the string union type whose members it lists.
    lists: BTreeMap<&'static str, &'static str>,
}

struct Declared {
    /// The Rust type's path, used to detect two types with the same name in one file.
    path: String,
    documentation: String,
    /// The declaration from ts-rs: `type Name = …;`.
    text: String,
}

impl Declared {
    fn has_parameter(&self, name: &str) -> bool {
        self.text.split(" = ").next().is_some_and(|head| head.ends_with(&format!("<{name}>")))
    }
}

impl Declarations {
    /// Creates an empty set. Large integers are declared as `number`, because all values sent to JavaScript are below 2^53.
    pub(crate) fn new() -> Self {
        Declarations { config: Config::new().with_large_int("number"), files: BTreeMap::new() }
    }

    /// Adds a type and every type that it depends on.
    pub(crate) fn add<T: TS + 'static>(&mut self) {
        Visitor { declarations: self, user: None }.visit::<T>();
    }

    /// Declares a string union type from names that are runtime data in Rust. Duplicates are dropped.
    pub(crate) fn names(
        &mut self,
        file: &'static str,
        name: &str,
        names: impl IntoIterator<Item = impl Display>,
    ) {
        let mut once: Vec<String> = Vec::new();
        for name in names.into_iter().map(|name| format!("\"{name}\"")) {
            if !once.contains(&name) {
                once.push(name);
            }
        }
        let text = format!("type {name} = {};", once.join(" | "));
        self.declare(file, name, Declared { path: String::new(), documentation: String::new(), text });
    }

    /// Returns the string literals in a type's definition.
    pub(crate) fn names_of<T: TS>(&self) -> Vec<String> {
        T::inline(&self.config).split('"').skip(1).step_by(2).map(str::to_owned).collect()
    }

    /// Also exports the members of the string union `of` as the array `list`.
    pub(crate) fn list(&mut self, file: &'static str, list: &'static str, of: &'static str) {
        self.files.entry(file).or_default().lists.insert(list, of);
    }

    /// Imports names from another file. Needed for names in `ts(type = …)`, which ts-rs does not track.
    pub(crate) fn take<const N: usize>(&mut self, file: &'static str, from: &'static str, names: [&str; N]) {
        let imports = &mut self.files.entry(file).or_default().imports;
        imports.entry(from).or_default().extend(names.map(str::to_owned));
    }

    fn declare(&mut self, file: &'static str, name: &str, declared: Declared) {
        let types = &mut self.files.entry(file).or_default().types;
        if let Some(other) = types.get(name) {
            panic!("{file}.ts would have two types `{name}`: `{}` and `{}`", other.path, declared.path);
        }
        types.insert(name.to_owned(), declared);
    }

    /// Returns each output file's name and contents.
    pub(crate) fn files(&self) -> impl Iterator<Item = (String, String)> {
        self.files.iter().map(|(name, file)| (format!("{name}.ts"), file.text(name)))
    }
}

impl File {
    fn text(&self, name: &str) -> String {
        let mut text = format!(
            "// What the core sends of `{name}`. `cargo xtask types` writes this file from the Rust types.\n"
        );
        for (from, names) in &self.imports {
            // Skip names that are type parameters of a generic type declared in this file; they need no import.
            let is_parameter = |name: &&str| self.types.values().any(|it| it.has_parameter(name));
            let names: Vec<&str> =
                names.iter().map(String::as_str).filter(|name| !is_parameter(name)).collect();
            if !names.is_empty() {
                text.extend(["import type { ", &names.join(", "), " } from './", from, ".ts';\n"]);
            }
        }
        for (name, Declared { documentation, text: declaration, .. }) in &self.types {
            text.push('\n');
            let list = self.lists.iter().find(|(_, of)| *of == name);
            text.push_str(&match list {
                Some((list, _)) => layout::list(documentation, list, name, declaration),
                None => layout::declaration(documentation, declaration),
            });
        }
        text
    }
}

/// Declares a type and, recursively, its dependencies.
struct Visitor<'a> {
    declarations: &'a mut Declarations,
    /// The file that refers to the visited type, and so may need to import it.
    user: Option<&'static str>,
}

impl TypeVisitor for Visitor<'_> {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        let path = type_name::<T>().split('<').next().unwrap_or_default();
        // Built-in types such as numbers and lists need no declaration.
        if T::output_path().is_none() {
            return;
        }
        let Some((_, file)) = FILES.iter().find(|(module, _)| path.starts_with(module)) else {
            panic!("`{path}` has no TypeScript file. Add its module to `FILES` in {}.", file!());
        };
        let Visitor { declarations, user } = self;
        let name = T::ident(&declarations.config);
        if let Some(user) = user.filter(|user| user != file) {
            let imports = &mut declarations.files.entry(user).or_default().imports;
            imports.entry(file).or_default().insert(name.clone());
        }
        let known = declarations.files.get(file).and_then(|file| file.types.get(&name));
        if known.is_some_and(|known| known.path == path) {
            return;
        }
        let text = T::decl(&declarations.config);
        let documentation = T::docs().unwrap_or_default();
        declarations.declare(file, &name, Declared { path: path.to_owned(), documentation, text });
        T::visit_dependencies(&mut Visitor { declarations, user: Some(file) });
    }
}
