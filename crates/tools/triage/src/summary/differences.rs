//! Finds the fields that differ within a group, so that the user sees each kind of message before answering for the group.

use super::kinds::KindCounter;
use super::mask::Mask;
use crate::Analysis;
use crate::evidence::leaves::{self, Leaves};
use crate::evidence::path::{BODY_SHAPE, Field, ORIGINAL_ROUTING_KEY, Path};
use crate::sort::SortByIndex as _;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of paths to count. An object keyed by IDs adds new paths with every message.
const MAX_PATHS: usize = 500;

/// The maximum number of fields to list with their values.
const MAX_FIELDS: usize = 40;

/// The fields whose values differ within a set of messages.
#[derive(Clone, Debug, Default)]
pub struct Differences {
    /// The fields with several kinds of value, those with the fewest first.
    pub fields: Vec<DifferingField>,
    /// The paths of the fields that differ only in IDs, times and counters.
    pub masked: Vec<String>,
    /// The paths of the other fields that differ.
    pub omitted: Vec<String>,
    /// How many bodies are not JSON.
    pub unparsed: usize,
    /// Whether a message has more fields, items or levels than are compared.
    pub is_incomplete: bool,
}

/// A field that has several kinds of value.
#[derive(Clone, Debug)]
pub struct DifferingField {
    /// Its path, as a rule would name it.
    pub path: String,
    /// Each kind, the most common first.
    pub values: Vec<CountedValue>,
}

/// One kind of value of a field.
#[derive(Clone, Debug)]
pub struct CountedValue {
    /// An example of the kind; `None` if the field is missing, null or empty.
    pub value: Option<String>,
    /// What the kind's values have in common, if there are several.
    pub pattern: Option<String>,
    /// How many messages have it.
    pub count: usize,
    /// The row index of the first message that has it.
    pub sample: usize,
}

/// The messages that have one kind of value at a path.
#[derive(Clone, Debug, Default)]
pub struct Subgroup {
    /// Their exact values, by which a rule selects them.
    pub values: BTreeSet<Option<String>>,
    /// What the values have in common, if there are several.
    pub pattern: Option<String>,
    /// Row indexes.
    pub members: Vec<usize>,
}

impl DifferingField {
    /// Whether each value is a list of the body's field names, separated by `, `.
    pub fn is_shape(&self) -> bool {
        self.path == BODY_SHAPE
    }
}

impl Analysis<'_> {
    /// Compares the error, original routing key, headers, attributes and body of the messages at these row indexes, in one pass.
    pub fn compare(&self, members: &[usize]) -> Differences {
        let (mut differences, mut tallies) = (Differences::default(), BTreeMap::<String, KindCounter>::new());
        let own_id = self.policy().operation.as_deref();
        let derived = ["error", ORIGINAL_ROUTING_KEY].map(Path::of_message);
        for (position, &index) in members.iter().enumerate() {
            let Some((message, export)) = self.reread(index) else { continue };
            let fields = self.settings.fields(&message, export);
            let mut count = |path: &str, value: &str| {
                if !tallies.contains_key(path) && tallies.len() < MAX_PATHS {
                    tallies.insert(path.to_owned(), KindCounter::new(Mask::new(path, [])));
                }
                match tallies.get_mut(path) {
                    Some(tally) => tally.add(value, position, index),
                    None => differences.is_incomplete = true,
                }
            };
            for path in &derived {
                if let Field::Text(value) = fields.get(path) {
                    count(&path.text, &value);
                }
            }
            let (metadata, body) =
                (leaves::beside_body(&message, fields.record_text()), leaves::of_body(&message));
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
                Some(values) if values.len() > 1 => differences.fields.push(DifferingField { path, values }),
                Some(values) if values.iter().any(|it| it.pattern.is_some()) => differences.masked.push(path),
                Some(_) => {}
                None => differences.omitted.push(path),
            }
        }
        differences.fields.sort_by_index(|it| it.values.len());
        let excess = differences.fields.split_off(differences.fields.len().min(MAX_FIELDS));
        differences.omitted.extend(excess.into_iter().map(|it| it.path));
        differences
    }

    /// Splits the messages at these row indexes by their kind at `path`, or else by their exact value.
    pub fn split(&self, members: &[usize], path: &str, by_kind: bool) -> Vec<Subgroup> {
        let values: Vec<_> = members.iter().map(|index| self.value_at(*index, path)).collect();
        let mask = by_kind.then(|| Mask::new(path, values.iter().flatten().map(String::as_str)));
        let mut subgroups = BTreeMap::<Option<String>, Subgroup>::new();
        for (&index, value) in members.iter().zip(values) {
            let kind =
                value.as_ref().map(|it| mask.as_ref().map_or_else(|| it.clone(), |mask| mask.apply(it)));
            let subgroup = subgroups.entry(kind.clone()).or_default();
            subgroup.members.push(index);
            subgroup.values.insert(value);
            subgroup.pattern = kind.filter(|_| subgroup.values.len() > 1);
        }
        subgroups.into_values().collect()
    }

    /// The value that a rule would compare at `path`, for the message at this row index.
    pub fn value_at(&self, index: usize, path: &str) -> Option<String> {
        let (message, export) = self.reread(index)?;
        match self.settings.fields(&message, export).get(&Path::of_message(path)) {
            Field::Text(value) => Some(value.into_owned()),
            _ => None,
        }
    }
}
