//! Remembers from what something was made, so that an unchanged second run does nothing.

use crate::failure::{Failure, Outcome};
use crate::files::files;
use crate::{root, target};
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};

/// A thing that was made, and the fingerprint of what it was made from.
pub(crate) struct Stamp {
    file: PathBuf,
    /// `None` where nobody knows from what: it is made anew each time.
    fingerprint: Option<String>,
}

impl Stamp {
    /// The stamp of `name`, made from the contents of `sources`.
    pub(crate) fn of(name: &str, sources: &[&Path]) -> Outcome<Self> {
        let mut hasher = DefaultHasher::new();
        // Checkouts can share a target directory, and some products are in the checkout.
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

    /// The stamp of what is made from the checkout, and from these files besides. Without git nobody knows which files those are.
    pub(crate) fn of_checkout(
        name: &str,
        reads: impl Fn(&str) -> bool,
        besides: &[PathBuf],
    ) -> Outcome<Self> {
        if !root().join(".git").exists() {
            return Ok(Stamp { fingerprint: None, ..Stamp::of(name, &[])? });
        }
        let read = files()?.into_iter().filter(|file| reads(file)).map(|file| root().join(file));
        let sources: Vec<PathBuf> = read.chain(besides.iter().cloned()).collect();
        Stamp::of(name, &sources.iter().map(PathBuf::as_path).collect::<Vec<_>>())
    }

    /// The same, made with these options.
    pub(crate) fn made_with(mut self, options: &[&str]) -> Self {
        self.fingerprint = self.fingerprint.map(|fingerprint| fingerprint + &options.concat());
        self
    }

    /// The same, made with these environment variables; `value_of` reads one.
    pub(crate) fn with_variables(self, names: &[&str], value_of: impl Fn(&str) -> Option<String>) -> Self {
        names.iter().fold(self, |stamp, name| {
            stamp.made_with(&["\n", name, "=", &value_of(name).unwrap_or_default()])
        })
    }

    /// Whether it was made from the same, and `product` is still there.
    pub(crate) fn is_fresh(&self, product: &Path) -> bool {
        product.exists()
            && self.fingerprint.is_some()
            && std::fs::read_to_string(&self.file).ok() == self.fingerprint
    }

    /// Whether this was ever made here, from whatever.
    pub(crate) fn is_there(&self) -> bool {
        self.file.exists()
    }

    /// Forgets that it was made, before something changes a part of it.
    pub(crate) fn forget(name: &str) {
        // Without it there is nothing to forget.
        let _ = std::fs::remove_file(target().join("stamps").join(name));
    }

    /// Remembers that it was made. Not remembering costs only time.
    pub(crate) fn remember(&self) {
        let Some(fingerprint) = &self.fingerprint else { return };
        if let Some(folder) = self.file.parent() {
            let _ = std::fs::create_dir_all(folder);
        }
        let _ = std::fs::write(&self.file, fingerprint);
    }
}
