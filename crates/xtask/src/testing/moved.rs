//! Removes the test programs that were compiled before the checkout was moved or renamed.
//!
//! They have the paths of their inputs built in, and Cargo does not compile a program again for a new path alone.

use crate::failure::{Failure, Outcome};
use std::path::Path;

/// The line of rustc's dependency list for a program that has its package's folder built in.
const FOLDER_PREFIX: &str = "# env-dep:CARGO_MANIFEST_DIR=";

/// Removes a program that has another folder than `package_folder` built in. Returns whether it did.
pub(crate) fn remove_if_stale(program: &Path, package_folder: &Path) -> Outcome<bool> {
    let file = program.with_extension("d");
    let rules = std::fs::read_to_string(&file).map_err(|error| Failure::io(&file, &error))?;
    let Some(escaped) = rules.lines().find_map(|line| line.strip_prefix(FOLDER_PREFIX)) else {
        return Ok(false);
    };
    if Path::new(&escaped.replace(r"\\", r"\")) == package_folder {
        return Ok(false);
    }
    std::fs::remove_file(program).map_err(|error| Failure::io(program, &error))?;
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::{Path, remove_if_stale};
    use crate::target;

    #[test]
    fn only_a_program_with_another_folder_built_in_is_removed() {
        let folder = target().join("tmp/moved");
        std::fs::create_dir_all(&folder).unwrap();
        let program = folder.join("cli.exe");
        for (rules, is_stale) in [
            (r"# env-dep:CARGO_MANIFEST_DIR=C:\\old\\cli", true),
            (r"# env-dep:CARGO_MANIFEST_DIR=C:\\งานของฉัน\\cli", false),
            ("# env-dep:CARGO_PKG_VERSION=0.1.0", false),
        ] {
            std::fs::write(&program, "").unwrap();
            std::fs::write(folder.join("cli.d"), format!("main.rs:\n\n{rules}\n")).unwrap();
            let was_removed = remove_if_stale(&program, Path::new(r"C:\งานของฉัน\cli")).unwrap();
            assert_eq!((was_removed, program.exists()), (is_stale, !is_stale), "{rules}");
        }
    }
}
