//! Counts the kinds of one field: its values without their IDs, times and counters.

use super::differences::CountedValue;
use super::mask::Mask;
use super::tokens::MAX_BYTES;
use crate::sort::SortByIndex as _;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};

/// Up to this many kinds are always listed.
const FEW_KINDS: usize = 20;

/// Up to this many are listed if they repeat, or are names as job classes are.
const MAX_LISTED: usize = 200;

/// Counting stops above this many. It exceeds [`MAX_LISTED`] because kinds merge when a counter is recognized.
const MAX_COUNTED: usize = 500;

struct Kind {
    /// The start of its first value.
    example: String,
    /// Whether `example` is the whole value.
    is_whole: bool,
    has_other_values: bool,
    count: usize,
    sample: usize,
}

pub(super) struct KindCounter {
    mask: Mask,
    /// Each kind by the hash of its masked value.
    kinds: BTreeMap<u64, Kind>,
    /// How many messages have a value.
    present: usize,
    /// The number of messages before the first one that has no value.
    leading: usize,
}

fn hash(text: &str) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(text)
}

impl KindCounter {
    pub(super) fn new(mask: Mask) -> Self {
        KindCounter { mask, kinds: BTreeMap::new(), present: 0, leading: 0 }
    }

    /// Counts the value of the message at `position` in its group, and at `index` among all rows.
    pub(super) fn add(&mut self, value: &str, position: usize, index: usize) {
        self.present += 1;
        self.leading += usize::from(self.leading == position);
        if self.kinds.len() > MAX_COUNTED {
            return;
        }
        // Most fields repeat a few values, which need no masking again.
        if let Some(kind) =
            self.kinds.values_mut().take(FEW_KINDS).find(|it| it.is_whole && it.example == value)
        {
            kind.count += 1;
            return;
        }
        if self.mask.observe(value) {
            for (key, kind) in std::mem::take(&mut self.kinds) {
                self.insert(if kind.is_whole { hash(&self.mask.apply(&kind.example)) } else { key }, kind);
            }
        }
        let example = value[..value.floor_char_boundary(MAX_BYTES)].to_owned();
        let is_whole = example.len() == value.len();
        let kind = Kind { example, is_whole, has_other_values: false, count: 1, sample: index };
        self.insert(hash(&self.mask.apply(value)), kind);
    }

    fn insert(&mut self, key: u64, kind: Kind) {
        match self.kinds.entry(key) {
            Entry::Vacant(entry) => {
                entry.insert(kind);
            }
            Entry::Occupied(entry) => {
                let known = entry.into_mut();
                known.has_other_values |= kind.has_other_values || known.example != kind.example;
                known.count += kind.count;
                known.sample = known.sample.min(kind.sample);
            }
        }
    }

    /// The kinds, the most common first; `None` if there are too many to list.
    pub(super) fn finish(self, members: &[usize]) -> Option<Vec<CountedValue>> {
        let counted = |kind: Kind| CountedValue {
            pattern: kind.has_other_values.then(|| self.mask.apply(&kind.example)),
            value: Some(kind.example),
            count: kind.count,
            sample: kind.sample,
        };
        let is_name = |it: &&Kind| !it.example.contains(|it: char| it.is_ascii_digit() || " @".contains(it));
        let (kinds, names) = (self.kinds.len(), self.kinds.values().filter(is_name).count());
        if kinds > MAX_LISTED || kinds > FEW_KINDS && kinds * 2 > self.present && names * 2 < kinds {
            return None;
        }
        let mut values: Vec<_> = self.kinds.into_values().map(counted).collect();
        if let Some(&sample) = members.get(self.leading) {
            values.push(CountedValue {
                value: None,
                pattern: None,
                count: members.len() - self.present,
                sample,
            });
        }
        values.sort_by_index(|it| (Reverse(it.count), it.value.is_none(), it.sample));
        Some(values)
    }
}
