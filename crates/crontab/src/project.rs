//! What the CLI knows about the inputs from their directory and its flags.

use crate::Chart;
use std::collections::{BTreeMap, BTreeSet};

/// The default is for files that the user named or pasted.
#[derive(Clone, Debug, Default)]
pub struct Project {
    /// The names of the inputs that were found in a directory. Only their certain mistakes fail a check.
    pub discovered: BTreeSet<String>,
    /// The names of the unread files that certainly declare a schedule.
    pub unreadable: BTreeSet<String>,
    /// For the inputs that are a Helm chart's values, by name: what reads them.
    pub charts: BTreeMap<String, Vec<ValueUse>>,
    /// Whether a Kustomize overlay sets the schedule of a `CronJob`.
    pub patches_schedule: bool,
    /// Whether impossible dates, and whatever was not checked, fail too.
    pub is_strict: bool,
}

/// A chart's template may read a schedule at or below these keys of its values.
#[derive(Clone, Debug)]
pub struct ValueUse {
    /// The keys, from the top level.
    pub path: Vec<String>,
    /// `None` for a dependency, whose templates are unknown.
    pub reader: Option<Chart>,
}

impl ValueUse {
    /// What reads the value at `path`. The most specific use decides, and among equals the one that says least.
    pub(crate) fn reader_of(uses: &[ValueUse], path: &[&str]) -> Option<Chart> {
        let matching =
            uses.iter().filter(|it| path.get(..it.path.len()).is_some_and(|start| it.path == start));
        matching
            .max_by_key(|it| (it.path.len(), it.reader == Some(Chart::Other), it.reader.is_none()))?
            .reader
    }
}
