//! Field values paired with the path where they were found.

use crate::read::json::{Object, Scalar};
use serde::Serialize;

/// A field's value and its path.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Found {
    /// The field's text.
    pub value: String,
    /// The path of the field in the record. Paths inside the message body start with `body`.
    pub path: String,
}

/// The part of a message that contains a field.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FoundIn {
    /// In the body.
    Body,
    /// In a header, an attribute or a property that the producer sets.
    Header,
    /// In a field that the broker sets.
    Broker,
}

impl Object<'_> {
    /// The value and path of the scalar member `name`; `None` if it is missing or empty.
    pub(crate) fn found(&self, name: &str) -> Option<Found> {
        self.scalar(name).filter(|scalar| !scalar.value.is_empty()).map(Found::from)
    }

    /// The path of a member that is present and null.
    pub(crate) fn null_path(&self, name: &str) -> Option<String> {
        self.raw(name).filter(|node| node.is_null()).map(|_| self.path_of(name))
    }

    /// Like [`Object::found`], but also returns an empty string.
    pub(crate) fn found_even_empty(&self, name: &str) -> Option<Found> {
        self.scalar(name).map(Found::from)
    }
}

impl From<Scalar<'_>> for Found {
    fn from(scalar: Scalar<'_>) -> Self {
        Found { value: scalar.value.into_owned(), path: scalar.path }
    }
}
