//! Schema versions: the one that a body declares, and the set that a consumer supports.

use serde::{Serialize, Serializer};

/// The value of a body's `schema_version` field.
///
/// The course's Python raises an exception if the field is missing or invalid; here that is a schema that no consumer
/// supports. A number equal to an integer (`2.0`) counts as that integer; a boolean is not a number.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(type = "string | null"))]
pub enum BodySchema {
    /// An integer from 0 to 4,294,967,295.
    Version(u32),
    /// The field is present but is not an integer in that range. Holds the value's canonical text.
    Unusable(String),
    /// The field is absent.
    Missing,
}

impl BodySchema {
    /// Parses the canonical text of the field's value.
    pub(crate) fn from_canonical(value: &str) -> Self {
        // In canonical text, a whole-number float below 1e16 ends in ".0", so it can be recognized without parsing a float.
        let integer = value.strip_suffix(".0").unwrap_or(value);
        match integer.parse::<i64>().map(u32::try_from) {
            Ok(Ok(version)) => BodySchema::Version(version),
            _ => BodySchema::Unusable(value.to_owned()),
        }
    }
}

impl Serialize for BodySchema {
    /// Serializes a version or an invalid value as a string, and a missing field as null.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            BodySchema::Version(version) => serializer.collect_str(version),
            BodySchema::Unusable(text) => serializer.serialize_str(text),
            BodySchema::Missing => serializer.serialize_none(),
        }
    }
}

/// The maximum number of schema versions that a user or a link can configure for the consumer.
pub const MAX_SCHEMAS: usize = 64;

/// The schema versions a consumer supports, in ascending order.
///
/// ```
/// use lifecycle::{BodySchema, SchemaSet};
/// let consumer = SchemaSet::from([1, 2]);
/// assert!(consumer.supports(&BodySchema::Version(2)));
/// assert!(!consumer.supports(&BodySchema::Missing));
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SchemaSet(Vec<u32>);

impl SchemaSet {
    /// Iterates over the versions in ascending order.
    pub fn versions(&self) -> impl Iterator<Item = u32> {
        self.0.iter().copied()
    }

    /// Whether a consumer with this set accepts a body with this schema version.
    pub fn supports(&self, schema: &BodySchema) -> bool {
        matches!(schema, BodySchema::Version(version) if self.0.binary_search(version).is_ok())
    }
}

impl<const N: usize> From<[u32; N]> for SchemaSet {
    fn from(versions: [u32; N]) -> Self {
        versions.into_iter().collect()
    }
}

impl FromIterator<u32> for SchemaSet {
    fn from_iter<I: IntoIterator<Item = u32>>(versions: I) -> Self {
        let mut set = SchemaSet::default();
        for version in versions {
            // Sets are small, so a sorted insert per version is fast enough.
            if let Err(place) = set.0.binary_search(&version) {
                set.0.insert(place, version);
            }
        }
        set
    }
}
