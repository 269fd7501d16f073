//! Lists the files in the checkout, reads each file's header comment, and removes build folders.

use crate::failure::{Failure, Outcome};
use crate::process::{output, program};
use crate::root;
use std::io::ErrorKind;
use std::path::Path;

/// Removes a folder with its contents, if it exists.
pub(crate) fn remove_folder(folder: &Path) -> Outcome {
    match std::fs::remove_dir_all(folder) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(Failure::io(folder, &error)),
        _ => Ok(()),
    }
}

/// The tracked and untracked files in the checkout, sorted, without those that git ignores.
pub(crate) fn files() -> Outcome<Vec<String>> {
    let listing = output(
        &mut program("git", &["-c", "core.quotePath=off", "ls-files", "-co", "--exclude-standard"]),
        "Run it in a git checkout.",
    )?;
    // A file that was deleted and not yet committed is still listed.
    let mut files: Vec<String> =
        listing.lines().filter(|file| root().join(file).is_file()).map(str::to_owned).collect();
    files.sort();
    files.dedup();
    Ok(files)
}

/// The text of a file's header comment: `None` if its file type needs none, and empty if the comment is missing.
pub(crate) fn first_line(file: &str, text: &str) -> Option<String> {
    let name = file.rsplit('/').next().unwrap_or(file);
    let (marker, skip) = match name.rsplit('.').next().unwrap_or(name) {
        "rs" => ("//! ", ""),
        // These folders hold sample config files, which are test data.
        _ if file.starts_with("tests/config/") || file.starts_with("tests/cron/crontabs/") => return None,
        "ts" => ("// ", "#!"),
        "css" => ("/* ", ""),
        "md" | "toml" | "gitignore" => ("# ", ""),
        "run" => ("# ", "#!"),
        "html" => ("<!-- ", "<!doctype html>"),
        _ => return None,
    };
    let line = text.lines().find(|line| skip.is_empty() || !line.starts_with(skip)).unwrap_or_default();
    let header = line.strip_prefix(marker).unwrap_or_default();
    Some(header.trim_end_matches("-->").trim_end_matches("*/").trim().to_owned())
}

#[cfg(test)]
mod tests {
    use super::{output, program};

    #[test]
    fn a_checkout_with_autocrlf_has_the_committed_line_endings() {
        let git = |arguments: &[&str]| output(&mut program("git", arguments), "").unwrap();
        for line in git(&["ls-files", "--eol"]).lines() {
            let has_crlf = line.starts_with("i/crlf") || line.starts_with("i/mixed");
            assert!(line.contains("attr/-text") || (line.contains("eol=lf") && !has_crlf), "{line}");
        }
        let has_crlf =
            |file| git(&["-c", "core.autocrlf=true", "cat-file", "--filters", file]).contains("\r\n");
        assert_eq!(
            [":crates/labs/lifecycle/src/gates.rs", ":tests/cron/crontabs/02-crlf.cron"].map(has_crlf),
            [false, true]
        );
    }
}
