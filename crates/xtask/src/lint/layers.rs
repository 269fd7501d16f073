//! The layers of `crates/`, and the check that a crate depends on no later layer.

use crate::failure::{Failure, Outcome};
use crate::files::files;
use crate::{root, say};

/// The folders of `crates/` that hold a layer, in order. The crates outside them are the last layer.
pub(crate) const LAYERS: [&str; 3] = ["base", "labs", "tools"];

/// A package in `crates/`.
pub(crate) struct Crate {
    /// The last part of its folder.
    pub(crate) name: String,
    /// Its folder in the checkout, without a slash at the end.
    pub(crate) folder: String,
    manifest: String,
}

impl Crate {
    fn new(folder: &str, manifest: String) -> Self {
        let name = folder.rsplit('/').next().unwrap_or(folder).to_owned();
        Crate { name, folder: folder.to_owned(), manifest }
    }

    fn layer(&self) -> usize {
        let parent = self.folder.split('/').nth(1);
        LAYERS.iter().position(|layer| parent == Some(layer)).unwrap_or(LAYERS.len())
    }

    /// Whether it has any kind of dependency on `other`, by the workspace's name for it or by its path.
    pub(crate) fn depends_on(&self, other: &Crate) -> bool {
        let package = if other.name == "cli" { "dlq-lab" } else { &other.name };
        let path_end = format!("/{}\"", other.name);
        let mut is_in_dependencies = false;
        self.manifest.lines().any(|line| {
            if line.starts_with('[') {
                is_in_dependencies = line.contains("dependencies");
                return line.ends_with(&format!("dependencies.{package}]"));
            }
            is_in_dependencies && (line.split([' ', '.']).next() == Some(package) || line.contains(&path_end))
        })
    }
}

/// The name of the crate that a path is in.
pub(crate) fn crate_of(path: &str) -> Option<&str> {
    let (first, rest) = path.strip_prefix("crates/")?.split_once('/')?;
    if LAYERS.contains(&first) { Some(rest.split_once('/')?.0) } else { Some(first) }
}

/// Every package in `crates/`.
pub(crate) fn crates() -> Outcome<Vec<Crate>> {
    let mut crates = Vec::new();
    for file in files()?.iter().filter(|file| file.starts_with("crates/")) {
        if let Some(folder) = file.strip_suffix("/Cargo.toml") {
            let path = root().join(file);
            let manifest = std::fs::read_to_string(&path).map_err(|error| Failure::io(&path, &error))?;
            crates.push(Crate::new(folder, manifest));
        }
    }
    Ok(crates)
}

/// Fails if a crate depends on one in a later layer.
pub(crate) fn check() -> Outcome {
    say("layers of the crates");
    match violations(&crates()?).as_slice() {
        [] => Ok(()),
        found => Err(Failure::new(
            found.join("\n  "),
            "Move the shared code to an earlier layer, or pass it as an argument. ARCHITECTURE.md has the layers.",
        )),
    }
}

fn violations(crates: &[Crate]) -> Vec<String> {
    let mut found = Vec::new();
    for user in crates {
        for used in crates.iter().filter(|used| used.layer() > user.layer() && user.depends_on(used)) {
            found.push(format!("{} depends on {}, which is in a later layer", user.folder, used.folder));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::{Crate, crate_of, root, violations};
    use regex_lite::Regex;

    fn is_refused(folder: &str, manifest: &str) -> bool {
        let others = ["crates/base/machine", "crates/labs/flow", "crates/tools/cron", "crates/cli"];
        let mut crates = Vec::from(others.map(|it| Crate::new(it, String::new())));
        crates.push(Crate::new(folder, manifest.to_owned()));
        !violations(&crates).is_empty()
    }

    #[test]
    fn a_dependency_on_a_later_layer_is_refused_in_each_spelling() {
        for (folder, manifest) in [
            ("crates/base/new", "[dependencies]\nflow.workspace = true"),
            ("crates/labs/new", "[dev-dependencies]\ncron = { workspace = true }"),
            ("crates/labs/new", "[dependencies.cron]\nworkspace = true"),
            (
                "crates/labs/new",
                "[dependencies]\nother = { path = \"../../../tools/cron\", package = \"cron\" }",
            ),
            ("crates/tools/new", "[build-dependencies]\ndlq-lab.workspace = true"),
        ] {
            assert!(is_refused(folder, manifest), "{folder}: {manifest}");
        }
    }

    #[test]
    fn its_own_layer_earlier_ones_and_a_feature_of_the_same_name_are_allowed() {
        let manifest =
            "[dependencies]\nflow.workspace = true\nmachine.workspace = true\n[features]\ncron = []";
        assert!(!is_refused("crates/labs/new", manifest));
        assert!(!is_refused("crates/new", "[dependencies]\ncron.workspace = true\ndlq-lab.workspace = true"));
    }

    #[test]
    fn a_path_names_its_crate_in_any_layer() {
        let paths =
            ["crates/labs/flow/src/lib.rs", "crates/cli/src/lib.rs", "crates/labs/notes.md", "web/a/b"];
        assert_eq!(paths.map(crate_of), [Some("flow"), Some("cli"), None, None]);
    }

    /// Cargo only warns of a stale name, and the module then grows.
    #[test]
    fn every_package_in_a_profile_exists() {
        let read = |file: &str| std::fs::read_to_string(root().join(file)).unwrap();
        let (profiles, lock) = (read("Cargo.toml") + &read(".cargo/wasm-fast.toml"), read("Cargo.lock"));
        let names = Regex::new(r"(?m)^([\w-]+)\.opt-level|^\[profile\.\w+\.package\.([\w-]+)\]").unwrap();
        let found: Vec<_> = names.captures_iter(&profiles).filter_map(|it| it.get(1).or(it.get(2))).collect();
        assert!(found.len() > 30);
        for name in found {
            assert!(lock.contains(&format!("name = \"{}\"", name.as_str())), "{}", name.as_str());
        }
    }
}
