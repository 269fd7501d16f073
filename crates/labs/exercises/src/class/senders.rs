//! Tells whether a poll's sender has answered before, or may have.

use super::ListingReason;
use crate::gradebook::chat::Sender;
use crate::gradebook::excerpt;
use std::collections::{BTreeMap, BTreeSet};

/// The senders who have answered.
#[derive(Default)]
pub(super) struct Senders {
    /// Each sender, exactly as written.
    spellings: BTreeSet<String>,
    /// How each name was first written, by that name in lowercase.
    by_name: BTreeMap<String, String>,
    /// The first sender whose name starts with each word, as written.
    by_first_word: BTreeMap<String, String>,
}

impl Senders {
    /// Records that a sender has answered. Returns why that is or may be a repeat, or `None` for a new sender.
    pub(super) fn add(&mut self, sender: &Sender) -> Option<ListingReason> {
        let (written, (key, name)) = (sender.written(), sender.full_name());
        let is_new_spelling = self.spellings.insert(written.clone());
        if let Some(earlier) = self.by_name.get(&key) {
            if is_new_spelling {
                return Some(ListingReason::SimilarName { earlier: earlier.clone() });
            }
            return Some(ListingReason::SameName { earlier: name });
        }
        self.by_name.insert(key, excerpt(&written));
        let first_word = sender.first_word();
        match self.by_first_word.get(&first_word) {
            None => {
                self.by_first_word.insert(first_word, excerpt(&written));
                None
            }
            Some(_) if sender.is_delimited => None,
            Some(earlier) => Some(ListingReason::SameFirstWord { earlier: earlier.clone() }),
        }
    }
}

/// The name to show for the sender of each counted answer, or an empty one. Senders who share a name are shown as written.
pub(super) fn shown_names(senders: &[Option<&Sender>]) -> Vec<String> {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for sender in senders.iter().flatten() {
        *counts.entry(sender.full_name().0).or_default() += 1;
    }
    let shown = |sender: &Sender| {
        let (key, name) = sender.full_name();
        if counts[&key] > 1 { sender.written() } else { name }
    };
    senders.iter().map(|sender| sender.map_or_default(shown)).collect()
}
