//! Why a gate passes or does not, and where that evidence comes from.

use crate::{Reason, Said};
use serde::Serialize;

/// The attribution of a statement: its author, source and time.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Word {
    /// The author.
    pub who: String,
    /// The author's source, such as a ticket or a query.
    pub source: String,
    /// When the statement was made, in microseconds since the Unix epoch.
    pub when: i64,
}

/// Where a gate's evidence comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Basis {
    /// The export.
    Shown,
    /// The user: a statement or a supplied file.
    Given,
    /// There is no conclusive evidence.
    Unknown,
}

/// The evidence for one gate.
#[derive(Clone, Copy)]
pub(crate) struct Grounds<'a> {
    pub(crate) basis: Basis,
    pub(crate) why: Reason,
    pub(crate) path: Option<&'a str>,
    /// A statement's author, source and time.
    pub(crate) said: Option<(&'a str, &'a str, i64)>,
}

impl<'a> Grounds<'a> {
    /// Evidence from the export, at `path`.
    pub(crate) fn shown(why: Reason, path: &'a str) -> Self {
        Grounds { basis: Basis::Shown, why, path: Some(path), said: None }
    }

    pub(crate) fn unknown(why: Reason) -> Self {
        Grounds { basis: Basis::Unknown, why, path: None, said: None }
    }

    /// A user's statement.
    pub(crate) fn given<T>(why: Reason, said: &'a Said<T>) -> Self {
        Grounds { basis: Basis::Given, why, path: None, said: Some((&said.who, &said.source, said.when)) }
    }

    /// Evidence from the user's files, which has no single author.
    pub(crate) fn supplied(why: Reason, path: Option<&'a str>) -> Self {
        Grounds { basis: Basis::Given, why, path, said: None }
    }

    /// The same reason and source, for a fact that they leave unknown.
    pub(crate) fn of_unknown(self) -> Self {
        Grounds { basis: Basis::Unknown, ..self }
    }
}
