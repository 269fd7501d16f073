//! The development server's three wasm modules, which stand in for the release modules and compile much sooner.

use crate::build::modules;
use crate::failure::{Failure, Outcome};
use crate::progress::step;
use crate::target;
use std::fmt::Write as _;

/// A file of `crates/bindings/modules`, compiled without optimization.
#[derive(PartialEq)]
pub(crate) struct Module {
    pub(crate) name: &'static str,
    pub(crate) title: &'static str,
    /// The features of `bindings` that it needs.
    features: &'static str,
}

pub(crate) const MAIN_LAB: Module = Module { name: "lifecycle", title: "the main lab", features: "" };
const COURSE: Module = Module { name: "course", title: "the course", features: "code,later-labs,view3d" };
const TOOLS: Module = Module { name: "tools", title: "the tools and triage cases", features: "readers" };

/// The modules that compile while the server runs, in the order in which a visitor needs them. They never ship.
pub(crate) const LATER: [Module; 2] = [COURSE, TOOLS];

/// The module that stands in for a release module. No page loads the CLI, so it has none.
fn substitute(release: &str) -> Option<&'static Module> {
    match release {
        modules::CLI_MODULE => None,
        "lifecycle" => Some(&MAIN_LAB),
        "config" | "cron" | "triage" => Some(&TOOLS),
        _ => Some(&COURSE),
    }
}

impl Module {
    pub(crate) fn build(&self) -> Outcome {
        step(&format!("compiling {}", self.title), || modules::unoptimized(self.name, self.features))
    }

    /// Gives editors the types of the release modules that it stands in for.
    pub(crate) fn declare(&self) -> Outcome {
        let declarations = target().join(format!("serve/{}.d.ts", self.name));
        let mut own = modules::names()?.into_iter().filter(|name| substitute(name) == Some(self));
        own.try_for_each(|name| modules::declare(&name, &declarations))
    }
}

/// Tells the server that `pending` are `compiling` or have `failed`, and that the others are ready.
/// `web/build/development-modules.ts` reads the file.
pub(crate) fn write_status(pending: &[Module], status: &str) -> Outcome {
    let table = status_table(pending, status)?;
    let (draft, file) = (target().join("serve/status.draft"), target().join("serve/status.txt"));
    // The server must never read half of it.
    let written = std::fs::write(&draft, table).and_then(|()| std::fs::rename(&draft, &file));
    written.map_err(|error| Failure::io(&file, &error))
}

/// One line for each release module: its name, its substitute and that module's status.
fn status_table(pending: &[Module], status: &str) -> Outcome<String> {
    let mut table = String::new();
    for name in modules::names()? {
        if let Some(module) = substitute(&name) {
            let status = if pending.contains(module) { status } else { "ready" };
            let _ = writeln!(table, "{name} {} {status}", module.name);
        }
    }
    Ok(table)
}

#[cfg(test)]
mod tests {
    use super::{LATER, modules, status_table, substitute};
    use crate::root;

    /// CI does not link the later modules, but the development server relies on them.
    #[test]
    fn a_substitute_has_every_class_of_its_release_modules() {
        let source = |name: &str| {
            std::fs::read_to_string(root().join(format!("crates/bindings/modules/{name}.rs"))).unwrap()
        };
        let mut checked = 0;
        for name in modules::names().unwrap() {
            let Some(module) = substitute(&name) else { continue };
            for class in source(&name).lines().filter(|line| line.starts_with("#[path")) {
                assert!(source(module.name).contains(class), "{}.rs lacks {class}", module.name);
                checked += 1;
            }
        }
        assert!(checked > 30);
    }

    #[test]
    fn only_the_tools_wait_for_the_last_module() {
        let table = status_table(&LATER[1..], "compiling").unwrap();
        let waiting: Vec<_> = table.lines().filter(|line| !line.ends_with(" ready")).collect();
        assert_eq!(waiting, ["config", "cron", "triage"].map(|it| format!("{it} tools compiling")));
    }
}
