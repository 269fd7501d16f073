//! Joins the Python modules into one file: their imports first, then each module after those that it imports.
//!
//! It relies on the layout that Ruff enforces, and on a one-line docstring at the top of each module.

#![expect(clippy::disallowed_methods, reason = "a build script reads and writes files")]

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::{env, fs, io};

const PACKAGE: &str = "redrive";

#[derive(Default)]
struct Script {
    modules: BTreeSet<String>,
    imports: BTreeSet<String>,
    imported_names: BTreeMap<String, BTreeSet<String>>,
    sections: Vec<String>,
}

impl Script {
    fn add(&mut self, module: &str) -> io::Result<()> {
        if !self.modules.insert(module.to_owned()) {
            return Ok(());
        }
        let source = read(module)?;
        let mut lines = source.lines().peekable();
        let summary = lines.next().unwrap_or_default().trim_matches('"');
        while let Some(line) =
            lines.next_if(|it| it.is_empty() || it.starts_with("import ") || it.starts_with("from "))
        {
            match line.strip_prefix("from ").and_then(|rest| rest.split_once(" import ")) {
                Some((_, "(")) => {
                    return Err(io::Error::other(format!("{module}.py: keep each import on one line")));
                }
                Some((from, _)) if from.starts_with('.') => self.add(&from[1..])?,
                Some(("__future__", _)) => {}
                Some((from, names)) => {
                    let known = self.imported_names.entry(from.to_owned()).or_default();
                    known.extend(names.split(", ").map(str::to_owned));
                }
                None => self.imports.extend((!line.is_empty()).then(|| line.to_owned())),
            }
        }
        let code = lines.collect::<Vec<_>>().join("\n");
        self.sections.push(format!("# ---- {module}: {summary}\n\n{code}\n"));
        Ok(())
    }

    fn text(self) -> io::Result<String> {
        let named = self
            .imported_names
            .into_iter()
            .map(|(module, names)| format!("from {module} import {}", Vec::from_iter(names).join(", ")));
        let imports: Vec<_> = self.imports.into_iter().chain(named).collect();
        let (header, sections) = (read("__init__")?, self.sections.join("\n\n"));
        Ok(format!("{header}\nfrom __future__ import annotations\n\n{}\n\n{sections}", imports.join("\n")))
    }
}

/// A Windows checkout may have CRLF line ends.
fn read(module: &str) -> io::Result<String> {
    Ok(fs::read_to_string(format!("{PACKAGE}/{module}.py"))?.replace("\r\n", "\n"))
}

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed={PACKAGE}");
    let mut script = Script::default();
    script.add("__main__")?;
    let folder = env::var_os("OUT_DIR").ok_or(io::ErrorKind::NotFound)?;
    fs::write(Path::new(&folder).join("redrive.py"), script.text()?)
}
