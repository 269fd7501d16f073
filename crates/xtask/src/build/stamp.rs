//! Build stamps: each records a hash of a step's inputs, so that the step is skipped while they are unchanged.

use crate::failure::{Failure, Outcome};
use crate::files::files;
use crate::{root, target};
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};

/// The stamp file of one build step, and the current fingerprint of that step's inputs.
pub(crate) struct Stamp {
    file: PathBuf,
    /// `None` if the inputs are unknown, in which case the step always runs.
    fingerprint: Option<String>,
}

impl Stamp {
    /// The stamp of the step `name`, with a fingerprint of the paths and contents of `sources`.
    pub(crate) fn of(name: &str, sources: &[&Path]) -> Outcome<Self> {
        let mut hasher = DefaultHasher::new();
        // Include the checkout's path: checkouts can share a target directory, and some outputs are inside the checkout.
        hasher.write(root().as_os_str().as_encoded_bytes());
        for source in sources {
            let content = std::fs::read(source).map_err(|error| {
                Failure::new(
                    format!("{}: {error}", source.display()),
                    "Is the checkout complete? `git status`",
                )
            })?;
            // A file that was moved counts as changed.
            hasher.write(source.as_os_str().as_encoded_bytes());
            hasher.write(&content);
        }
        let file = target().join("stamps").join(name);
        Ok(Stamp { file, fingerprint: Some(format!("{:016x}", hasher.finish())) })
    }

    /// The stamp of a step whose inputs are the checkout's files that `reads` accepts, plus `extra`. Without git, they are unknown.
    pub(crate) fn of_checkout(name: &str, reads: impl Fn(&str) -> bool, extra: &[PathBuf]) -> Outcome<Self> {
        if !root().join(".git").exists() {
            return Ok(Stamp { fingerprint: None, ..Stamp::of(name, &[])? });
        }
        let read = files()?.into_iter().filter(|file| reads(file)).map(|file| root().join(file));
        let sources: Vec<PathBuf> = read.chain(extra.iter().cloned()).collect();
        Stamp::of(name, &sources.iter().map(PathBuf::as_path).collect::<Vec<_>>())
    }

    /// Adds these options to the fingerprint.
    pub(crate) fn with_options(mut self, options: &[&str]) -> Self {
        self.fingerprint = self.fingerprint.map(|fingerprint| fingerprint + &options.concat());
        self
    }

    /// Adds these environment variables to the fingerprint. `value_of` reads a variable.
    pub(crate) fn with_variables(self, names: &[&str], value_of: impl Fn(&str) -> Option<String>) -> Self {
        names.iter().fold(self, |stamp, name| {
            stamp.with_options(&["\n", name, "=", &value_of(name).unwrap_or_default()])
        })
    }

    /// Whether the saved fingerprint matches and the output `product` still exists.
    pub(crate) fn is_fresh(&self, product: &Path) -> bool {
        product.exists()
            && self.fingerprint.is_some()
            && std::fs::read_to_string(&self.file).ok() == self.fingerprint
    }

    /// Whether the stamp file exists, with any fingerprint.
    pub(crate) fn exists(&self) -> bool {
        self.file.exists()
    }

    /// Deletes a stamp. Call it before changing any of the step's outputs.
    pub(crate) fn forget(name: &str) {
        // The file may not exist.
        let _ = std::fs::remove_file(target().join("stamps").join(name));
    }

    /// Saves the fingerprint. Errors are ignored, because a missing stamp only causes a rebuild.
    pub(crate) fn remember(&self) {
        let Some(fingerprint) = &self.fingerprint else { return };
        if let Some(folder) = self.file.parent() {
            let _ = std::fs::create_dir_all(folder);
        }
        let _ = std::fs::write(&self.file, fingerprint);
    }
}
