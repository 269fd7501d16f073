//! Finds the fields that differ within a group, so that the user sees each kind of message before answering for the group.

use crate::Analysis;
use crate::evidence::leaves::{self, Leaves};
use crate::evidence::path::{BODY_SHAPE, Field, ORIGINAL_ROUTING_KEY, Path};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};

/// A field with more distinct values than this is listed without its values.
const MAX_VALUES: usize = 20;

/// The maximum number of paths to count. An object keyed by IDs adds new paths with every message.
const MAX_PATHS: usize = 500;

/// The maximum number of fields to list with their values.
const MAX_FIELDS: usize = 40;

/// The maximum number of bytes to keep of each value. Comparisons use the whole value.
const MAX_VALUE_BYTES: usize = 4_000;

/// The fields whose values differ within a set of messages.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct Differences {
    /// The fields with a few distinct values, those with the fewest first.
    pub fields: Vec<DifferingField>,
    /// The paths of the other fields that differ.
    pub omitted: Vec<String>,
    /// How many bodies are not JSON.
    pub unparsed: usize,
    /// Whether a message has more fields, items or levels than are compared.
    pub is_incomplete: bool,
}

/// A path, and each of its values, the most common first.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct DifferingField {
    pub path: String,
    pub values: Vec<CountedValue>,
}

#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct CountedValue {
    /// `None` if the field is missing, null or empty.
    pub value: Option<String>,
    pub count: usize,
    /// The row index of the first message that has it.
    pub sample: usize,
}

impl DifferingField {
    /// Whether each value is a list of the body's field names, separated by `, `.
    pub fn is_shape(&self) -> bool {
        self.path == BODY_SHAPE
    }
}

/// The counts for one path. `values` has each distinct value with its hash, or is `None` once there are too many.
struct Tally {
    values: Option<Vec<(u64, CountedValue)>>,
    /// How many messages have a value.
    present: usize,
    /// The number of messages before the first one that has no value.
    leading: usize,
}

impl Tally {
    /// Counts the value of the message at `position` in its group, and at `index` among all rows.
    fn add(&mut self, value: &str, position: usize, index: usize) {
        self.present += 1;
        self.leading += usize::from(self.leading == position);
        let Some(values) = &mut self.values else { return };
        let hash = BuildHasherDefault::<DefaultHasher>::default().hash_one(value);
        if let Some((_, known)) = values.iter_mut().find(|(it, _)| *it == hash) {
            known.count += 1;
        } else if values.len() < MAX_VALUES {
            let value = Some(value[..value.floor_char_boundary(MAX_VALUE_BYTES)].to_owned());
            values.push((hash, CountedValue { value, count: 1, sample: index }));
        } else {
            self.values = None;
        }
    }

    fn finish(self, members: &[usize]) -> Option<Vec<CountedValue>> {
        let mut values: Vec<_> = self.values?.into_iter().map(|(_, it)| it).collect();
        if let Some(&sample) = members.get(self.leading) {
            values.push(CountedValue { value: None, count: members.len() - self.present, sample });
        }
        values.sort_by_key(|it| Reverse(it.count));
        Some(values)
    }
}

impl Analysis<'_> {
    /// Compares the original routing key, headers, attributes and body of the messages at these row indexes, in one pass.
    #[doc(hidden)]
    pub fn differences(&self, members: &[usize]) -> Differences {
        let (mut differences, mut tallies) = (Differences::default(), BTreeMap::<String, Tally>::new());
        let own_id = self.policy().operation.as_deref();
        let routing_key = Path::of_message(ORIGINAL_ROUTING_KEY);
        for (position, &index) in members.iter().enumerate() {
            let Some((message, export)) = self.reread(index) else { continue };
            let fields = self.settings.fields(&message, export);
            let mut count = |path: &str, value: &str| {
                if !tallies.contains_key(path) && tallies.len() < MAX_PATHS {
                    tallies
                        .insert(path.to_owned(), Tally { values: Some(Vec::new()), present: 0, leading: 0 });
                }
                match tallies.get_mut(path) {
                    Some(tally) => tally.add(value, position, index),
                    None => differences.is_incomplete = true,
                }
            };
            if let Field::Text(key) = fields.get(&routing_key) {
                count(ORIGINAL_ROUTING_KEY, &key);
            }
            let (metadata, body) = (leaves::of_metadata(fields.record_text()), leaves::of_body(&message));
            count(BODY_SHAPE, &body.as_ref().map_or_else(|| leaves::NOT_JSON.to_owned(), Leaves::shape));
            // Skip the message ID and creation time, which normally differ between messages.
            let broker_fields = [
                message.broker_id.as_ref().map(|it| &*it.path),
                message.clocks.created.as_ref().map(|it| &*it.source),
            ];
            let is_broker_field =
                |path: &str| !path.starts_with("body") && broker_fields.contains(&Some(path));
            let parts = [Some(&metadata), body.as_ref()];
            for (path, value) in parts.iter().flatten().flat_map(|it| &it.values) {
                if !value.is_empty() && !is_broker_field(path) && own_id != Some(path) {
                    count(path, value);
                }
            }
            differences.is_incomplete |= parts.iter().flatten().any(|it| it.is_incomplete);
            differences.unparsed += usize::from(body.is_none() && message.body().is_some());
        }
        for (path, tally) in tallies {
            match tally.finish(members) {
                Some(values) if values.len() == 1 => {}
                Some(values) => differences.fields.push(DifferingField { path, values }),
                None => differences.omitted.push(path),
            }
        }
        differences.fields.sort_by_key(|it| it.values.len());
        let excess = differences.fields.split_off(differences.fields.len().min(MAX_FIELDS));
        differences.omitted.extend(excess.into_iter().map(|it| it.path));
        differences
    }

    /// The value that a rule would compare at `path`, for the message at this row index.
    #[doc(hidden)]
    pub fn value_at(&self, index: usize, path: &str) -> Option<String> {
        let (message, export) = self.reread(index)?;
        match self.settings.fields(&message, export).get(&Path::of_message(path)) {
            Field::Text(value) => Some(value.into_owned()),
            _ => None,
        }
    }
}
