//! Which of its tests each stage runs in this command.

use crate::ci::rerun::Failed;
use std::sync::OnceLock;

/// By default, a stage runs all of its tests.
#[derive(Default)]
pub(crate) struct Scope {
    /// Of the page and broker tests, runs only those that are marked for [the short suite](crate::ci::gate).
    pub(crate) is_gate: bool,
    /// A regular expression for the file or title of the page tests to run.
    pub(crate) pages: Option<String>,
    /// The folders whose native tests run. It is set only if every changed crate is a teaching crate.
    pub(crate) crates: Option<Vec<&'static str>>,
    /// Whether every stage runs, so that none needs to repeat a part of another.
    pub(crate) has_every_stage: bool,
    /// What `--failed` runs again.
    pub(crate) failed: Vec<Failed>,
}

static SCOPE: OnceLock<Scope> = OnceLock::new();

/// Only `cargo xtask ci` calls this, before its first stage.
pub(crate) fn set(scope: Scope) {
    SCOPE.get_or_init(|| scope);
}

pub(crate) fn get() -> &'static Scope {
    SCOPE.get_or_init(Scope::default)
}

/// The only tests of this stage that run, in a rerun. If it is empty, they all do.
pub(crate) fn failed_tests(stage: &str) -> &'static [String] {
    get().failed.iter().find(|it| it.stage == stage).map_or(&[], |it| &it.tests)
}

/// Whether the native suite `FOLDER/TARGET` runs.
pub(crate) fn has_suite(name: &str) -> bool {
    get()
        .crates
        .as_ref()
        .is_none_or(|crates| name.split_once('/').is_none_or(|(folder, _)| crates.contains(&folder)))
}
