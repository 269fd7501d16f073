//! Generates the TypeScript types of the core's output from its Rust types.

use crate::failure::{Failure, Outcome};
use crate::process::{cargo, run};
use crate::{root, say, target};
use std::collections::BTreeMap;
use std::io::Result;
use std::path::Path;

/// The folder of the generated files.
const FOLDER: &str = "web/src/core/types";

/// The `types` feature compiles these crates again. Writing types runs none of their logic, so optimizing them would waste time.
const OPTIMIZED: [&str; 8] =
    ["codecheck", "cron", "flow", "incident", "exercises", "lifecycle", "machine", "schedule"];

/// Regenerates the TypeScript types.
pub(crate) fn write() -> Outcome {
    let texts = generate()?;
    let folder = root().join(FOLDER);
    let put = || -> Result<()> {
        // Start from an empty folder, so that the files of removed types are deleted.
        if folder.exists() {
            std::fs::remove_dir_all(&folder)?;
        }
        std::fs::create_dir_all(&folder)?;
        texts.iter().try_for_each(|(name, text)| std::fs::write(folder.join(name), text))
    };
    put().map_err(|error| failed(&error))
}

/// Checks that the TypeScript types in the checkout are up to date.
pub(crate) fn compare() -> Outcome {
    say("types of the core");
    if generate()? == read(&root().join(FOLDER)).map_err(|error| failed(&error))? {
        return Ok(());
    }
    Err(Failure::new(format!("{FOLDER} differs from the Rust types"), "Run `cargo xtask types`."))
}

/// Generates the types from the current Rust code, and returns each file's contents by name.
fn generate() -> Outcome<BTreeMap<String, String>> {
    let folder = target().join("types");
    // The folder may not exist.
    let _ = std::fs::remove_dir_all(&folder);
    run(
        cargo(&[
            "run",
            "--quiet",
            "--package",
            "bindings",
            "--no-default-features",
            "--features",
            "types",
            "--example",
            "types",
        ])
        .args(OPTIMIZED.map(|name| format!("--config=profile.dev.package.{name}.opt-level=0")))
        .arg("--")
        .arg(&folder),
        "Fix the compiler errors above.",
    )?;
    read(&folder).map_err(|error| failed(&error))
}

/// Reads a folder's files into a map from name to contents.
fn read(folder: &Path) -> Result<BTreeMap<String, String>> {
    let text = |entry: Result<std::fs::DirEntry>| {
        let entry = entry?;
        Ok((entry.file_name().to_string_lossy().into_owned(), std::fs::read_to_string(entry.path())?))
    };
    std::fs::read_dir(folder)?.map(text).collect()
}

fn failed(error: &std::io::Error) -> Failure {
    Failure::new(format!("{FOLDER}: {error}"), "Is the checkout complete, and is there space?")
}
