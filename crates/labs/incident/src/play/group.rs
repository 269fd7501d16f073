//! Groups of messages: a key is a filter on the fields that the learner can see.

use crate::play::world::{Place, World};
use serde::{Deserialize, Serialize};

/// The fields that divide groups, besides state, type and last error.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields, default)]
#[expect(clippy::struct_excessive_bools, reason = "one independent switch per field")]
pub struct Split {
    /// The provider's answer, once there is one.
    pub provider: bool,
    /// The status in our database, once it was read.
    pub database: bool,
    /// The currency, or an agent's language.
    pub segment: bool,
    /// Whether an earlier message has the same operation ID.
    pub repeat: bool,
}

impl Default for Split {
    fn default() -> Self {
        Split { provider: true, database: true, segment: false, repeat: false }
    }
}

/// The position of an optional field in a key. State, type and last error come first.
#[derive(Clone, Copy)]
pub(crate) enum Field {
    Provider = 3,
    Database,
    Segment,
    Repeat,
}

const FIELDS: usize = 7;

/// A filter on the messages in QUARANTINED and HELD. It has one digit per field, and 0 matches every value.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(type = "string"))]
#[serde(try_from = "String", into = "String")]
pub struct GroupKey([u8; FIELDS]);

impl GroupKey {
    /// Every message.
    pub const ALL: GroupKey = GroupKey([0; FIELDS]);

    /// Reads a key. Trailing zeros are omitted.
    pub fn parse(text: &str) -> Option<Self> {
        if text.is_empty() || text.len() > FIELDS || !text.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        let mut key = Self::ALL;
        key.0.iter_mut().zip(text.bytes()).for_each(|(digit, byte)| *digit = byte - b'0');
        Some(key)
    }

    /// Whether every message of `other` also matches this key.
    pub fn covers(self, other: GroupKey) -> bool {
        self.0.iter().zip(other.0).all(|(digit, theirs)| *digit == 0 || *digit == theirs)
    }

    pub(crate) fn has(self, field: Field) -> bool {
        self.0[field as usize] != 0
    }

    /// The key of all messages with this state, type and error.
    pub(crate) fn cause(mut self) -> Self {
        self.0[Field::Provider as usize..].fill(0);
        self
    }

    /// The key of the group that contains this one.
    pub(crate) fn within(mut self, split: Split) -> Self {
        let optional = [split.provider, split.database, split.segment, split.repeat];
        for (digit, is_used) in self.0[Field::Provider as usize..].iter_mut().zip(optional) {
            *digit *= u8::from(is_used);
        }
        self
    }
}

impl TryFrom<String> for GroupKey {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        GroupKey::parse(&text).ok_or("a group key is one to seven digits")
    }
}

impl From<GroupKey> for String {
    fn from(key: GroupKey) -> String {
        let length = key.0.iter().rposition(|digit| *digit != 0).unwrap_or(0) + 1;
        key.0[..length].iter().map(|digit| char::from(b'0' + digit)).collect()
    }
}

impl World {
    /// The key with every visible field of a message, if it is in QUARANTINED or HELD.
    pub(crate) fn key(&self, message: usize) -> Option<GroupKey> {
        let record = &self.records[message];
        let state = [Place::Quarantined, Place::Held].iter().position(|place| *place == record.place)?;
        let facts = &self.scenario.messages[message];
        let values = [
            Some(state),
            Some(self.scenario.cohort(message).kind),
            Some(record.error),
            self.provider_answer(message).map(|answer| answer as usize),
            self.status(message).map(|status| status as usize),
            Some(facts.segment),
            Some(usize::from(facts.operation != message)),
        ];
        Some(GroupKey(values.map(|value| value.and_then(|value| u8::try_from(value + 1).ok()).unwrap_or(0))))
    }

    /// The messages that match any of the keys, oldest first.
    pub(crate) fn matching(&self, groups: &[GroupKey]) -> Vec<usize> {
        let matches = |key: GroupKey| groups.iter().any(|group| group.covers(key));
        (0..self.records.len()).filter(|message| self.key(*message).is_some_and(matches)).collect()
    }

    /// The matching messages that can still be acted on.
    pub(crate) fn quarantined(&self, groups: &[GroupKey]) -> Vec<usize> {
        let mut messages = self.matching(groups);
        messages.retain(|message| self.records[*message].place == Place::Quarantined);
        messages
    }
}
