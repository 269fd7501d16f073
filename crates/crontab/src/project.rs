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
    /// The last keys of the value that the template prints as a schedule. If there are none, it prints the value at `path` or
    /// one of its items. `None` stands for any key that is named `schedule`.
    pub printed: Option<Vec<String>>,
}

impl ValueUse {
    fn covers(&self, path: &[&str]) -> bool {
        let Some((start, rest)) = path.split_at_checked(self.path.len()) else { return false };
        self.path == start
            && self.printed.as_ref().is_none_or(|keys| match rest.len().checked_sub(keys.len()) {
                Some(above) => *keys == rest[above..] && (above <= 1 || !keys.is_empty()),
                None => false,
            })
    }

    /// Whether a `CronJob` has the value at `path` as its schedule, whatever its key is.
    pub(crate) fn is_printed(uses: &[ValueUse], path: &[&str]) -> bool {
        uses.iter().any(|it| it.printed.is_some() && it.reader == Some(Chart::CronJobs) && it.covers(path))
            && ValueUse::reader_of(uses, path) == Some(Chart::CronJobs)
    }

    /// What reads the value at `path`. The most specific use decides, and among equals the one that says least.
    pub(crate) fn reader_of(uses: &[ValueUse], path: &[&str]) -> Option<Chart> {
        let matching = uses.iter().filter(|it| it.covers(path));
        matching
            .max_by_key(|it| {
                (
                    it.path.len() + it.printed.as_ref().map_or(0, Vec::len),
                    it.reader == Some(Chart::Other),
                    it.reader.is_none(),
                )
            })?
            .reader
    }
}
