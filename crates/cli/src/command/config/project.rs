//! Reads the files to check: those that the user names, and the relevant ones in directories.

use super::config_file::ConfigFile;
use super::options;
use crate::command::context::{MIB, Source};
use crate::command::directory::{self, DirectoryEntry, display_name};
use crate::command::excludes::Excludes;
use crate::command::{Arguments, Context, Error, paths};
use crate::host::FileKind;
use config::{
    Input, MAX_FILE_SIZE, MAX_PLAN_SIZE, is_candidate, is_relevant, names_queue_system, referenced_files,
    size_limit,
};
use report::printable;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, ErrorKind};

/// The limit for the files that stay in memory. Unrelated files are dropped as they are read.
const MAX_PROJECT_BYTES: usize = 128 * MIB;

/// A project with this many files shows progress.
const MANY_FILES: usize = 500;

/// Variable files are often in `.gitignore`, but still decide what is deployed.
const VARIABLE_FILES: [&str; 6] =
    [".tfvars", ".tfvars.json", "terragrunt.hcl", "samconfig.toml", "samconfig.yaml", "samconfig.yml"];

pub(super) struct File {
    pub(super) source: Source,
    /// Its absolute path, or its name if that is unknown.
    pub(super) absolute: String,
}

#[derive(Default)]
pub(super) struct Project {
    /// The files, by their name in reports.
    pub(super) files: BTreeMap<String, File>,
    /// The names of the files that were found in a directory.
    pub(super) discovered: BTreeSet<String>,
    pub(super) working_directory: String,
    pub(super) has_directory: bool,
    /// A warning for each path in a directory that could not be opened, is too large to search, or links to outside it.
    pub(super) unreadable: Vec<config::Error>,
    /// Absolute paths, so that overlapping arguments check each file once.
    seen: BTreeSet<String>,
    /// The absolute paths of the files that mention no queue, by name.
    rejected: BTreeMap<String, String>,
    total_bytes: usize,
}

/// How a directory entry was classified.
enum Entry {
    Relevant(Vec<u8>),
    /// It mentions no queue, but a relevant file may import it.
    Rejected,
    Unrelated,
    /// Skipped with the message that has this key.
    Skipped(&'static str),
}

impl Project {
    pub(super) fn read(
        arguments: &Arguments,
        file: &ConfigFile,
        context: &Context<'_>,
    ) -> Result<Self, Error> {
        let host = context.host;
        let working_directory = host.canonicalize(".").unwrap_or_default();
        let excludes = Excludes::new(arguments, &working_directory, (&file.directory, &file.exclude))?;
        let (directories, files): (Vec<_>, Vec<_>) =
            arguments.files().filter(|it| *it != "-").partition(|it| host.read_dir(it).is_ok());
        let mut project =
            Project { working_directory, has_directory: !directories.is_empty(), ..Project::default() };
        if options::reads_stdin(arguments) {
            project.add(context.read(None, MAX_PROJECT_BYTES, 0)?, String::new())?;
        }
        for path in files {
            let absolute = paths::absolute(path, host);
            if project.seen.insert(absolute.clone()) {
                let bytes = context.read(Some(path), MAX_PROJECT_BYTES, project.total_bytes)?.bytes;
                project.add(Source { name: display_name(path).to_owned(), bytes }, absolute)?;
            }
        }
        for root in directories {
            project.add_directory(root, &excludes, context)?;
        }
        project.add_referenced(context)?;
        if project.files.len() >= MANY_FILES {
            host.progress(Some(&context.message("progress.checking", &[("count", &project.files.len())])));
        }
        Ok(project)
    }

    pub(super) fn inputs(&self) -> Vec<Input<'_>> {
        self.files.values().map(|it| it.source.input()).collect()
    }

    fn add(&mut self, source: Source, absolute: String) -> Result<(), Error> {
        self.total_bytes += source.bytes.len();
        if self.total_bytes > MAX_PROJECT_BYTES {
            return Err(Error::new("too_large", source.name).with("limit", MAX_PROJECT_BYTES / MIB));
        }
        self.files.insert(source.name.clone(), File { source, absolute });
        Ok(())
    }

    fn add_referenced(&mut self, context: &Context<'_>) -> Result<(), Error> {
        loop {
            let rejected: Vec<_> = self.rejected.keys().map(String::as_str).collect();
            let names: Vec<_> =
                referenced_files(&self.inputs(), &rejected).into_iter().map(str::to_owned).collect();
            if names.is_empty() {
                return Ok(());
            }
            for name in names {
                let absolute = self.rejected.remove(&name).unwrap_or_default();
                let bytes = context.read(Some(&name), MAX_PROJECT_BYTES, self.total_bytes)?.bytes;
                self.discovered.insert(name.clone());
                self.add(Source { name, bytes }, absolute)?;
            }
        }
    }

    fn add_directory(&mut self, root: &str, excludes: &Excludes, context: &Context<'_>) -> Result<(), Error> {
        for entry in directory::list(root, excludes, &VARIABLE_FILES, context)? {
            let DirectoryEntry { name, absolute, kind, is_test, links_outside, .. } = entry;
            if self.seen.contains(&absolute) {
                continue;
            }
            let name = name.as_str();
            match kind.and_then(|kind| load(name, kind, context)) {
                Ok(Entry::Unrelated) => continue,
                Ok(Entry::Rejected) => {
                    self.rejected.insert(name.to_owned(), absolute.clone());
                }
                Ok(Entry::Relevant(bytes)) => {
                    self.discovered.insert(name.to_owned());
                    self.add(Source { name: name.to_owned(), bytes }, absolute.clone())?;
                }
                Ok(Entry::Skipped(_)) if links_outside => {
                    self.unreadable.push(config::Error::unread_path(config::ErrorKind::Link, name, is_test));
                }
                Ok(Entry::Skipped(key)) => {
                    context.notify(key, &[("path", &printable(name)), ("limit", &(MAX_FILE_SIZE / MIB))]);
                }
                Err(cause) => {
                    let kind = match cause.kind() {
                        ErrorKind::FileTooLarge => config::ErrorKind::TooLarge,
                        _ => config::ErrorKind::CannotRead,
                    };
                    self.unreadable.push(config::Error::unread_path(kind, name, is_test));
                }
            }
            self.seen.insert(absolute);
        }
        Ok(())
    }
}

/// UTF-16 text has zero bytes too, so this looks at characters.
fn is_binary(bytes: &[u8]) -> bool {
    let decoded = scanner::decode(bytes);
    decoded.text.contains('\0') && !decoded.is_utf16_without_bom()
}

fn load(path: &str, kind: FileKind, context: &Context<'_>) -> io::Result<Entry> {
    let is_file = || context.host.read_dir(path).is_err_and(|it| it.kind() == ErrorKind::NotADirectory);
    Ok(match kind {
        FileKind::Symlink if is_candidate(path) || !is_file() => Entry::Skipped("skipped.link"),
        _ if !is_candidate(path) => Entry::Unrelated,
        FileKind::File => match context.host.read(Some(path), MAX_PLAN_SIZE) {
            Err(cause) => return Err(cause),
            // Keep an oversized queue config, so that the analysis lists it as not checked.
            Ok(bytes)
                if bytes.len() > size_limit(&bytes) && names_queue_system(&Input::new(path, &bytes)) =>
            {
                Entry::Relevant(bytes)
            }
            Ok(bytes) if bytes.len() > size_limit(&bytes) => Entry::Skipped("skipped.large"),
            Ok(bytes) if !is_relevant(&Input::new(path, &bytes)) => Entry::Rejected,
            Ok(bytes) if is_binary(&bytes) => Entry::Skipped("skipped.binary"),
            Ok(bytes) => Entry::Relevant(bytes),
        },
        _ => Entry::Skipped("skipped.special"),
    })
}
