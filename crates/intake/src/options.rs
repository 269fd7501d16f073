//! What an analysis needs besides the exports.

use crate::error::{Error, ErrorKind};
use crate::{Ledger, Policy, Statement, System, Terms};
use serde::Deserialize;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The options of [`analyze`](crate::analyze()). Whatever is not set is unknown, and an unknown fact holds a message.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The current time, in microseconds since the Unix epoch. Defaults to `policy.now`.
    pub now: Option<i64>,
    /// The terms file. It takes precedence over `now`, `system`, `policy` and `statement`.
    pub terms: Terms,
    /// The record of earlier redrives. It deserializes from its text.
    pub ledger: Option<Ledger>,
    /// The ID of the system that wrote the exports, to skip detection.
    pub system: Option<String>,
    /// The limits, as typed values.
    pub policy: Policy,
    /// Statements about every message, each with its own author.
    pub statement: Statement,
    /// Statements about one message, by its index from 0. They take precedence over all other statements.
    pub overrides: Vec<(u32, Statement)>,
}

/// Validated options, with the terms applied.
#[derive(Clone, Debug, Default)]
pub(crate) struct Settings {
    pub(crate) policy: Policy,
    pub(crate) ledger: Option<Ledger>,
    pub(crate) system: Option<System>,
    pub(crate) selected: Option<u32>,
    common: Statement,
    overrides: BTreeMap<usize, Statement>,
}

impl Options {
    /// Checks the terms without reading an export.
    ///
    /// # Errors
    /// When a value is invalid, or a statement has no author.
    pub fn validate(&self) -> Result<(), Error> {
        self.resolve().map(drop)
    }

    pub(crate) fn resolve(&self) -> Result<Settings, Error> {
        let terms = &self.terms;
        let policy =
            terms.policy(Policy { now: self.now.unwrap_or(self.policy.now), ..self.policy.clone() })?;
        let system = terms.get("system").or(self.system.as_deref()).map(|id| {
            System::from_id(id)
                .ok_or_else(|| Error::new(ErrorKind::UnknownSystem, id).at(terms.location("system")))
        });
        Ok(Settings {
            common: terms.statement(policy.now)?.or(&self.statement),
            policy,
            ledger: self.ledger.clone(),
            system: system.transpose()?,
            selected: terms.number("message")?,
            // Reversed, so that the first entry for an index wins.
            overrides: self
                .overrides
                .iter()
                .rev()
                .map(|(index, own)| (*index as usize, own.clone()))
                .collect(),
        })
    }
}

impl Settings {
    /// The statements that apply to the message at `index`.
    pub(crate) fn statement(&self, index: usize) -> Cow<'_, Statement> {
        self.overrides
            .get(&index)
            .map_or(Cow::Borrowed(&self.common), |own| Cow::Owned(own.clone().or(&self.common)))
    }
}
