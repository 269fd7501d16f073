//! Lists the files below a directory. Every host runs this code, so all give the same result.

use super::{FileKind, Host};
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use std::io;

const MAX_GITIGNORE_BYTES: usize = 1 << 20;

/// A file, a link, or a path that could not be read.
#[derive(Debug)]
#[non_exhaustive]
pub struct WalkEntry {
    /// The root as given, followed by `/`-separated names.
    pub path: String,
    /// What it is, or why this directory or `.gitignore` could not be read.
    pub kind: io::Result<FileKind>,
}

/// Lists everything below `root` except directories, depth first and sorted by name.
///
/// Skips `.git` and whatever a `.gitignore` excludes, including those between `root` and the top of its repository.
/// Global and per-clone excludes do not apply, so every checkout gives the same list. Links are listed, not followed.
///
/// # Errors
/// If `root` cannot be listed: [`io::ErrorKind::NotADirectory`] for a file.
pub fn walk(host: &dyn Host, root: &str) -> io::Result<Vec<WalkEntry>> {
    walk_excluding(host, root, &|_, _| false, &[])
}

/// Like [`walk`], but also skips what `is_excluded` selects, given an absolute path and whether it is a directory.
/// A `.gitignore` does not exclude a file that has one of the `kept_endings`.
pub(crate) fn walk_excluding(
    host: &dyn Host,
    root: &str,
    is_excluded: &dyn Fn(&str, bool) -> bool,
    kept_endings: &[&str],
) -> io::Result<Vec<WalkEntry>> {
    let absolute = host.canonicalize(root)?;
    let mut walker = Walker { host, is_excluded, kept_endings, rules: Vec::new(), entries: Vec::new() };
    let absolute = with_slash(&absolute);
    let ancestors: Vec<&str> = absolute.match_indices('/').map(|(at, _)| &absolute[..=at]).collect();
    if let Some(top) = ancestors.iter().rposition(|it| host.canonicalize(&format!("{it}.git")).is_ok()) {
        for ancestor in &ancestors[top..ancestors.len() - 1] {
            walker.load_rules(ancestor, ancestor.len());
        }
    }
    walker.visit(&with_slash(root), &absolute)?;
    Ok(walker.entries)
}

fn with_slash(directory: &str) -> String {
    format!("{}/", directory.trim_end_matches('/'))
}

/// Its methods take directory paths that end in a slash.
struct Walker<'a> {
    host: &'a dyn Host,
    is_excluded: &'a dyn Fn(&str, bool) -> bool,
    kept_endings: &'a [&'a str],
    /// The rules in effect, outermost first, each with the length of its directory's absolute path.
    rules: Vec<(usize, Gitignore)>,
    entries: Vec<WalkEntry>,
}

impl Walker<'_> {
    fn visit(&mut self, directory: &str, absolute: &str) -> io::Result<()> {
        let mut children = self.host.read_dir(directory)?;
        children.sort_by(|a, b| a.0.cmp(&b.0));
        let inherited = self.rules.len();
        if children.iter().any(|(name, kind)| name == ".gitignore" && *kind == FileKind::File) {
            self.load_rules(directory, absolute.len());
        }
        for (name, kind) in children {
            let (path, absolute) = (format!("{directory}{name}"), format!("{absolute}{name}"));
            if name == ".git" || self.is_ignored(&absolute, kind == FileKind::Directory) {
                continue;
            }
            if kind != FileKind::Directory {
                self.entries.push(WalkEntry { path, kind: Ok(kind) });
            } else if let Err(error) = self.visit(&with_slash(&path), &with_slash(&absolute)) {
                self.entries.push(WalkEntry { path, kind: Err(error) });
            }
        }
        self.rules.truncate(inherited);
        Ok(())
    }

    fn load_rules(&mut self, directory: &str, base: usize) {
        let path = format!("{directory}.gitignore");
        match self.host.read(Some(&path), MAX_GITIGNORE_BYTES).and_then(|bytes| parse_rules(&bytes)) {
            Ok(rules) => self.rules.push((base, rules)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => self.entries.push(WalkEntry { path, kind: Err(error) }),
        }
    }

    fn is_ignored(&self, absolute: &str, is_directory: bool) -> bool {
        let mut matches =
            self.rules.iter().map(|(base, rules)| rules.matched(&absolute[*base..], is_directory));
        let is_kept = !is_directory && self.kept_endings.iter().any(|it| absolute.ends_with(it));
        (!is_kept && matches.rfind(|it| !it.is_none()).is_some_and(|it| it.is_ignore()))
            || (self.is_excluded)(absolute, is_directory)
    }
}

fn parse_rules(bytes: &[u8]) -> io::Result<Gitignore> {
    let mut builder = GitignoreBuilder::new(".");
    for line in scanner::decode(bytes).text.lines() {
        // As in Git, an invalid pattern matches nothing.
        let _ = builder.add_line(None, line);
    }
    builder.build().map_err(io::Error::other)
}
