//! Lists the files in the checkout, and reads each file's header comment.

use crate::failure::Outcome;
use crate::process::{output, program};
use crate::root;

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
        _ if file.starts_with("tests/settings/") || file.starts_with("tests/crontabs/") => return None,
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
