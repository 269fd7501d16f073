//! Lists the files of a project's directory, for the config checker and the cron analyzer.

use super::excludes::Excludes;
use super::{Context, Error};
use crate::host::{FileKind, walk_excluding};
use std::io;

/// A file, a link, or a path that could not be read.
pub(super) struct DirectoryEntry {
    /// Its name in reports.
    pub(super) name: String,
    pub(super) absolute: String,
    /// Its path below the directory.
    pub(super) relative: String,
    pub(super) kind: io::Result<FileKind>,
    /// Whether it is a test or a fixture, which never fails a run by being unreadable.
    pub(super) is_test: bool,
}

/// Lists what neither `.gitignore` nor `excludes` leaves out, sorted by path.
pub(super) fn list(
    root: &str,
    excludes: &Excludes,
    context: &Context<'_>,
) -> Result<Vec<DirectoryEntry>, Error> {
    let unreadable = |cause| Error::io("cannot_read", root, &cause);
    let absolute_root = context.host.canonicalize(root).map_err(unreadable)?;
    let is_excluded = |path: &str, is_directory| excludes.contains(path, is_directory);
    let entries = walk_excluding(context.host, root, &is_excluded).map_err(unreadable)?;
    let entries = entries.into_iter().map(|entry| {
        let rest = entry.path.strip_prefix(root.trim_end_matches('/')).unwrap_or(&entry.path);
        let relative = rest.trim_start_matches('/').to_owned();
        DirectoryEntry {
            name: display_name(&entry.path).to_owned(),
            absolute: [absolute_root.trim_end_matches('/'), rest].concat(),
            // An entry that could not be listed is a directory.
            is_test: settings::is_test_path(&if entry.kind.is_ok() {
                relative.clone()
            } else {
                format!("{relative}/")
            }),
            relative,
            kind: entry.kind,
        }
    });
    Ok(entries.collect())
}

/// A path without a leading `./`.
pub(super) fn display_name(path: &str) -> &str {
    path.strip_prefix("./").map_or(path, |rest| rest.trim_start_matches('/'))
}
