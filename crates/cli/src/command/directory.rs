//! Lists the files of a project's directory, for the config checker and the cron analyzer.

use super::excludes::Excludes;
use super::{Context, Error, paths};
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
    /// Whether it is a link to something outside the directory, which is therefore not read under another name.
    pub(super) links_outside: bool,
}

/// Lists what neither `.gitignore` nor `excludes` leaves out, sorted by path. An ignored file is listed if it has one of
/// the `kept_endings`.
pub(super) fn list(
    root: &str,
    excludes: &Excludes,
    kept_endings: &[&str],
    context: &Context<'_>,
) -> Result<Vec<DirectoryEntry>, Error> {
    let unreadable = |cause| Error::io("cannot_read", root, &cause);
    let absolute_root = context.host.canonicalize(root).map_err(unreadable)?;
    let is_excluded = |path: &str, is_directory| excludes.contains(path, is_directory);
    let entries = walk_excluding(context.host, root, &is_excluded, kept_endings).map_err(unreadable)?;
    let is_outside = |target: String| paths::below(&absolute_root, &(target + "/")).is_none();
    let entries = entries.into_iter().map(|entry| {
        let rest = entry.path.strip_prefix(root.trim_end_matches('/')).unwrap_or(&entry.path);
        let relative = rest.trim_start_matches('/').to_owned();
        DirectoryEntry {
            name: display_name(&entry.path).to_owned(),
            absolute: [absolute_root.trim_end_matches('/'), rest].concat(),
            // An entry that could not be listed is a directory.
            is_test: config::is_test_path(&if entry.kind.is_ok() {
                relative.clone()
            } else {
                format!("{relative}/")
            }),
            links_outside: matches!(entry.kind, Ok(FileKind::Symlink))
                && context.host.canonicalize(&entry.path).is_ok_and(is_outside),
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
