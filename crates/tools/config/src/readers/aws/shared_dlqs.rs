//! The queues that a Terraform module uses as a DLQ without declaring them.
//!
//! A queue of the same name elsewhere may be that DLQ, or may be in another account. So a match is only a doubt.

use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(crate) struct SharedDlqs {
    /// The physical names that are fully known.
    names: BTreeSet<String>,
    /// The known start and end of each other name, such as `${var.env}-morgue`.
    partial_names: BTreeSet<(String, String)>,
    /// The names of the outputs that are read from a remote state.
    outputs: BTreeSet<String>,
}

/// The text before a name's first unknown part and after its last. `None` if it has no unknown part.
fn known_ends(name: &str) -> Option<(&str, &str)> {
    Some((name.split_once("${")?.0, name.rsplit_once('}')?.1))
}

impl SharedDlqs {
    pub(crate) fn add_name(&mut self, name: &str) {
        match known_ends(name) {
            // It could be any queue.
            Some(("", "")) => {}
            Some((start, end)) => drop(self.partial_names.insert((start.to_owned(), end.to_owned()))),
            None => drop(self.names.insert(name.to_owned())),
        }
    }

    pub(crate) fn add_output(&mut self, name: &str) {
        self.outputs.insert(name.to_owned());
    }

    pub(crate) fn has_output(&self, name: &str) -> bool {
        self.outputs.contains(name)
    }

    /// Whether a queue's physical name may be that of one of the DLQs.
    pub(super) fn may_include(&self, name: &str) -> bool {
        let has_ends = |name: &str, start: &str, end: &str| name.starts_with(start) && name.ends_with(end);
        let is_partial_match = self.partial_names.iter().any(|(start, end)| has_ends(name, start, end));
        let is_match = match known_ends(name) {
            Some(("", "")) => false,
            Some((start, end)) => self.names.iter().any(|it| has_ends(it, start, end)),
            None => self.names.contains(name),
        };
        is_match || is_partial_match
    }
}
