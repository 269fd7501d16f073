//! A rule of the terms file: statements about the messages that its `where` selects.

use crate::Terms;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// Whether an earlier attempt had its side effect.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "StatedEffect"))]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    /// The side effect did not happen. Only this value passes the Known effect gate.
    None,
    /// The side effect happened, so a redrive would repeat it.
    Happened,
    /// It is unknown whether the side effect happened.
    Unknown,
}

/// A rule's `where`. Every path must match: a list matches any of its values, and `null` a missing or empty field.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[cfg_attr(
    feature = "types",
    derive(ts_rs::TS),
    ts(type = "{ [path: string]: string | null | (string | null)[] }")
)]
pub struct Selector(
    /// The accepted values of each path. `null` is the empty string.
    pub(crate) BTreeMap<String, BTreeSet<String>>,
);

impl Selector {
    /// One of the values that it accepts at `path`.
    pub fn example(&self, path: &str) -> Option<&str> {
        self.0.get(path)?.first().map(String::as_str)
    }

    pub(crate) fn from_json(value: Value) -> Option<Self> {
        let Value::Object(paths) = value else { return None };
        let text = |value| match value {
            Value::Null => Some(String::new()),
            Value::String(text) => Some(text),
            Value::Array(_) | Value::Object(_) => None,
            scalar => Some(scalar.to_string()),
        };
        let condition = |(path, value)| {
            let values = if let Value::Array(items) = value { items } else { vec![value] };
            Some((path, values.into_iter().map(text).collect::<Option<_>>()?))
        };
        paths.into_iter().map(condition).collect::<Option<_>>().map(Selector)
    }

    pub(crate) fn to_json(&self) -> Value {
        let value = |text: &String| if text.is_empty() { Value::Null } else { text.as_str().into() };
        let paths = self
            .0
            .iter()
            .map(|(path, values)| (path.clone(), one_or_list(values.iter().map(value).collect())));
        Value::Object(paths.collect())
    }
}

pub(crate) fn one_or_list(values: Vec<Value>) -> Value {
    <[Value; 1]>::try_from(values).map_or_else(Value::Array, |[only]| only)
}

impl fmt::Display for Selector {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_json().fmt(formatter)
    }
}

impl Serialize for Selector {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.to_json().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Selector {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Selector::from_json(Value::deserialize(deserializer)?)
            .ok_or_else(|| serde::de::Error::custom("expected an object of paths and values"))
    }
}

/// Scoped statements: `{"where": {"provider.status": "not_charged"}, "effect": "none"}`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Rule {
    pub(crate) selector: Selector,
    pub(crate) terms: Terms,
}

impl Rule {
    /// The `where` that selects the rule's messages.
    pub fn selector(&self) -> &Selector {
        &self.selector
    }

    /// The value of the statement `name`, or the rule's own `who` or `source`.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.terms.get(name)
    }

    /// The name and value of each statement.
    pub fn statements(&self) -> impl Iterator<Item = (&str, &str)> {
        self.terms.statements()
    }
}
