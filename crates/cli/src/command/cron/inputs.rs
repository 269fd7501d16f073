//! Reads the files to analyze: those that the user names, and the schedules that are recognized in directories.

use super::chart::Charts;
use super::content::{Content, Kind, kind_of, load};
use super::kustomize;
use crate::command::context::{MIB, Source};
use crate::command::directory::{self, DirectoryEntry};
use crate::command::excludes::{self, Excludes};
use crate::command::{Arguments, Context, Error, paths};
use cron::Project;
use report::printable;
use std::collections::BTreeSet;

/// The limit for all schedule files together.
const MAX_TOTAL_BYTES: usize = 128 * MIB;

#[derive(Default)]
pub(super) struct Inputs {
    pub(super) sources: Vec<Source>,
    /// The files in a directory that may define a schedule but are not among the sources.
    pub(super) unread: Vec<String>,
    pub(super) project: Project,
    pub(super) charts: Charts,
    /// The size of the sources together.
    total_bytes: usize,
}

impl Inputs {
    pub(super) fn read(arguments: &Arguments, context: &Context<'_>) -> Result<Self, Error> {
        let host = context.host;
        let (directories, files): (Vec<_>, Vec<_>) =
            arguments.files().partition(|it| *it != "-" && host.read_dir(it).is_ok());
        if directories.is_empty() {
            let sources = context.read_inputs(arguments)?;
            return Ok(Inputs { sources, ..Inputs::default() });
        }
        let (mut inputs, mut seen) = (Inputs::default(), BTreeSet::new());
        for path in files.into_iter().filter(|it| seen.insert(paths::absolute(it, host))) {
            inputs.sources.push(context.read((path != "-").then_some(path), MAX_TOTAL_BYTES, 0)?);
        }
        inputs.total_bytes = inputs.sources.iter().map(|it| it.bytes.len()).sum();
        let working_directory = host.canonicalize(".").unwrap_or_default();
        let excludes = Excludes::new(arguments, &working_directory, ("", &[]))?;
        let mut entries = Vec::new();
        for root in &directories {
            entries.extend(directory::list(root, &excludes, &[], context)?);
        }
        // A test is read if its own directory is named too.
        entries.sort_by_key(is_sample);
        for entry in entries.into_iter().filter(|it| seen.insert(it.absolute.clone())) {
            inputs.project.patches_schedule |=
                !is_sample(&entry) && kustomize::patches_schedule(&entry.name, context);
            inputs.add(entry, &working_directory, context)?;
        }
        if inputs.sources.is_empty() && inputs.unread.is_empty() {
            return Err(Error::new("refused", directories.join(", ")).explained_by("no_schedules"));
        }
        Ok(inputs)
    }

    fn add(
        &mut self,
        entry: DirectoryEntry,
        working_directory: &str,
        context: &Context<'_>,
    ) -> Result<(), Error> {
        let is_sample = is_sample(&entry);
        let DirectoryEntry { name, absolute, kind, links_outside, .. } = entry;
        let notify = |key| {
            let pattern = excludes::pattern_for(&absolute, working_directory);
            context.notify(key, &[("path", &printable(&name)), ("pattern", &printable(&pattern))]);
        };
        match kind.and_then(|kind| load(&name, &absolute, kind, &mut self.charts, context)) {
            Ok(Content::Schedule(_)) if is_sample => notify("skipped.test"),
            Ok(Content::Unrelated) => {}
            _ if is_sample => {}
            Ok(Content::Schedule(bytes)) => {
                if self.total_bytes > MAX_TOTAL_BYTES {
                    return Err(Error::new("too_large", name).with("limit", MAX_TOTAL_BYTES / MIB));
                }
                self.total_bytes += bytes.len();
                self.project.discovered.insert(name.clone());
                self.sources.push(Source { name, bytes });
            }
            Ok(Content::Unsupported) => {
                notify("skipped.unsupported");
                self.unread.push(name);
            }
            Ok(Content::Link) => {
                notify("skipped.link");
                self.unread.extend(links_outside.then_some(name));
            }
            Ok(Content::TooLarge { is_certain }) => {
                self.project.unreadable.extend(is_certain.then(|| name.clone()));
                notify("skipped.large");
                self.unread.push(name);
            }
            Err(cause) => {
                if kind_of(&absolute) == Some(Kind::Schedule) {
                    self.project.unreadable.insert(name.clone());
                    context.report(&Error::io("cannot_read", &name, &cause));
                }
                notify("skipped.unreadable");
                self.unread.push(name);
            }
        }
        Ok(())
    }
}

/// The jobs of tests and examples do not run, so they must not add to the load.
fn is_sample(entry: &DirectoryEntry) -> bool {
    let stem = entry.relative.rsplit_once('.').map_or("", |it| it.0);
    let is_test_code = kind_of(&entry.absolute) == Some(Kind::Unread)
        && ["_test", ".test", ".spec"].iter().any(|it| stem.ends_with(it));
    entry.is_test || is_test_code || entry.relative.split('/').any(|it| matches!(it, "examples" | "samples"))
}
