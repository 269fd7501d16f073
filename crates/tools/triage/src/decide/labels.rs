//! A message's kind and key, which tell apart messages with equal content. The script's `likeness.py` compares them too.

use crate::decide::resend::part;
use crate::decide::suggestion::is_named_as_key;
use crate::{FoundIn, Message, Part};
use serde::Serialize;
use std::collections::BTreeSet;

/// How many different labels of one content are compared, so that the time stays linear.
pub(crate) const MAX_LABELS: usize = 64;

/// What the producer says about a message, besides its content.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
pub struct Labels {
    /// A line each for its topic, original routing key and types, such as `type=OrderPaid`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub kind: String,
    /// The values of the fields that are named as a key, sorted and separated by spaces.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) key: Option<String>,
}

impl Labels {
    /// `keys` has the values of the keys in the message's payload.
    pub(super) fn new(message: &Message, mut keys: Vec<String>) -> Self {
        for candidate in &message.operations {
            let is_header = candidate.found_in != FoundIn::Body;
            if is_header && is_named_as_key(message.name_at(&candidate.path)) {
                keys.push(candidate.value.clone());
            }
        }
        let key = if keys.is_empty() { None } else { Some(sorted_words(keys)) };
        Labels { kind: kind(message), key }
    }

    /// Whether neither contradicts the other. What one of them lacks is no contradiction.
    pub(crate) fn agree(&self, other: &Labels) -> bool {
        self.has_key_of(other) && self.is_kind_of(other)
    }

    /// Whether all the words of one's key are among the other's. So `k-1` agrees with `k-1 k-2`, but `k-1 k-3` does not.
    fn has_key_of(&self, other: &Labels) -> bool {
        self.has_all_keys_of(other) || other.has_all_keys_of(self)
    }

    fn has_all_keys_of(&self, other: &Labels) -> bool {
        let own: BTreeSet<_> = self.key_words().collect();
        other.key_words().all(|word| own.contains(word))
    }

    /// Whether a message with these labels can join a set of copies that have the labels of `members`.
    pub(super) fn can_join<'a>(&self, mut members: impl Iterator<Item = &'a Labels> + Clone) -> bool {
        // `k-1` and `k-2` do not agree, but both are copies of a message that has the two.
        if members.clone().any(|it| it.has_all_keys_of(self)) {
            return members.all(|it| it.is_kind_of(self));
        }
        members.all(|it| it.agree(self))
    }

    pub(super) fn key_words(&self) -> impl Iterator<Item = &str> {
        self.key.iter().flat_map(|key| key.split(' '))
    }

    /// Whether the two can be of one kind. They cannot if each has a line that the other lacks, and those lines have one
    /// name, as `type=OrderPaid` and `type=OrderRefunded` do.
    pub fn is_kind_of(&self, other: &Labels) -> bool {
        let is_contradicted = |name| other.names_of_lines_missing_from(self).any(|it| it == name);
        !self.names_of_lines_missing_from(other).any(is_contradicted)
    }

    fn names_of_lines_missing_from<'a>(&'a self, other: &'a Labels) -> impl Iterator<Item = &'a str> {
        let missing = self.kind.lines().filter(|line| other.kind.lines().all(|it| it != *line));
        missing.map(|line| line.split_once('=').map_or(line, |(name, _)| name))
    }
}

/// Whether the messages that have a key all have the same.
pub(super) fn are_one_key<K: PartialEq>(keys: impl Iterator<Item = Option<K>>) -> bool {
    let mut present = keys.flatten();
    let Some(first) = present.next() else { return true };
    present.all(|key| key == first)
}

/// The distinct values in order, separated by spaces.
pub(super) fn sorted_words(mut values: Vec<String>) -> String {
    values.sort_unstable();
    values.dedup();
    values.join(" ")
}

/// The lines of [`Labels::kind`]. A type in the body has none, because it is part of the content.
pub(super) fn kind(message: &Message) -> String {
    let mut lines = Vec::new();
    if let Some(topic) = part(message, Part::Topic) {
        lines.push(format!("topic={topic}"));
    }
    // The default exchange's routing key is only the queue's name.
    let is_default_exchange = part(message, Part::Exchange) == Some("");
    if !is_default_exchange && let Some(routing_key) = part(message, Part::RoutingKey) {
        lines.push(format!("routing_key={routing_key}"));
    }
    for schema in message.schemas.iter().filter(|it| it.found_in == FoundIn::Header) {
        // A header such as `schema_version` differs between versions of one kind.
        let is_version = message.name_at(&schema.path).to_ascii_lowercase().contains("schema");
        if !is_version {
            lines.push(format!("type={}", schema.name));
        }
    }
    lines.extend(message.types.iter().map(|name| format!("type={name}")));
    lines.join("\n")
}
