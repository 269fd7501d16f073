//! The paths that a directory walk leaves out, in addition to those in `.gitignore`.

use super::{Arguments, Error, paths};
use ignore::gitignore::{Gitignore, GitignoreBuilder};

/// Installed dependencies and generated copies of a project's own config.
const DEFAULTS: &[&str] = &[
    ".aws-sam/",
    ".serverless/",
    ".terraform/",
    ".terragrunt-cache/",
    ".tox/",
    ".venv/",
    "node_modules/",
    "site-packages/",
    "venv/",
    "**/cdk.out/asset.*",
    "**/vendor/bundle/",
];

/// Sets of patterns, each with the directory that it is relative to. The first match decides.
pub(super) struct Excludes([(String, Gitignore); 3]);

impl Excludes {
    /// `configured` is the directory of a config file, and its patterns.
    pub(super) fn new(
        arguments: &Arguments,
        working_directory: &str,
        configured: (&str, &[String]),
    ) -> Result<Self, Error> {
        Ok(Excludes([
            (working_directory.to_owned(), compile(arguments.all("exclude"))?),
            (configured.0.to_owned(), compile(configured.1.iter().map(String::as_str))?),
            (String::new(), compile(DEFAULTS.iter().copied())?),
        ]))
    }

    pub(super) fn contains(&self, absolute: &str, is_directory: bool) -> bool {
        let mut matches = self.0.iter().map(|(base, patterns)| {
            patterns.matched(paths::below(base, absolute).unwrap_or(absolute), is_directory)
        });
        matches.find(|it| !it.is_none()).is_some_and(|it| it.is_ignore())
    }
}

/// The value of `--exclude` that skips one file, quoted for a shell.
pub(super) fn pattern_for(absolute: &str, working_directory: &str) -> String {
    let below = paths::below(working_directory, absolute);
    let mut pattern = if below.is_some() { "./" } else { "**/" }.to_owned();
    for character in below.unwrap_or(absolute.trim_start_matches('/')).chars() {
        pattern.extend("*?[]{}\\".contains(character).then_some('\\'));
        pattern.push(character);
    }
    report::shell_word(&pattern).into()
}

fn compile<'a>(patterns: impl Iterator<Item = &'a str>) -> Result<Gitignore, Error> {
    let invalid = |cause| Error::new("bad_pattern", cause);
    let mut builder = GitignoreBuilder::new(".");
    for pattern in patterns {
        // Shells complete `./name`, which Git spells `/name`.
        let pattern = if pattern.starts_with("./") { &pattern[1..] } else { pattern };
        builder.add_line(None, pattern).map_err(invalid)?;
    }
    builder.build().map_err(invalid)
}
