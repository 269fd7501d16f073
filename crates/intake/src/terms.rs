//! The terms file: limits and statements as one JSON object whose keys are the command's option names.

use crate::error::{Error, ErrorKind, Location};
use crate::{BodyEncoding, Policy, Said, Statement, read_time};
use scanner::Input;
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value};
use std::collections::BTreeMap;

const SETTINGS: &[&str] = &[
    "operation",
    "ttl",
    "budget",
    "supports",
    "retention",
    "dedupe",
    "now",
    "who",
    "source",
    "system",
    "message",
];

/// Each of these needs `who` and `source`.
const STATEMENTS: &[&str] = &[
    "dead",
    "approved",
    "fixed",
    "schema-supported",
    "effect-known",
    "redrives",
    "created",
    "original",
    "encoding",
];

/// Options that only the command line acts on.
const COMMAND_OPTIONS: &[&str] =
    &["ledger", "terms", "command", "body", "json", "csv", "markdown", "lang", "help"];

/// Limits and statements as a user writes them: `{"ttl": "10d", "fixed": true, "who": "on-call", "source": "INC-1"}`.
///
/// Values are validated when the analysis uses them, so a later [`Terms::set`] can replace a placeholder.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Terms(BTreeMap<&'static str, Term>);

#[derive(Clone, PartialEq, Eq, Debug)]
struct Term {
    values: Vec<String>,
    location: Location,
}

impl Terms {
    /// Reads a terms file.
    ///
    /// # Errors
    /// When it is not a JSON object of known names.
    pub fn parse(input: Input<'_>) -> Result<Self, Error> {
        let text = scanner::blank_fences(scanner::decode(input.bytes).text);
        let object = serde_json::from_str(&text).map_err(|error| {
            let location = Location::new(input.name, error.line().try_into().ok());
            Error::new(ErrorKind::Terms, error.to_string()).at(location)
        })?;
        Terms::from_object(object, &|name| {
            let key = format!("\"{name}\"");
            let mut ends = text.rmatch_indices(&key).map(|(start, _)| start + key.len());
            match ends.find(|end| text[*end..].trim_start().starts_with(':')) {
                Some(end) => Location::at_offset(input.name, &text, end),
                None => Location::new(input.name, None),
            }
        })
    }

    fn from_object(object: Map<String, Value>, locate: &dyn Fn(&str) -> Location) -> Result<Self, Error> {
        let mut terms = Terms::default();
        for (name, value) in object {
            let mut values = Vec::new();
            for value in if let Value::Array(items) = value { items } else { vec![value] } {
                values.push(match value {
                    Value::Null => continue,
                    Value::Bool(true) => "yes".to_owned(),
                    Value::Bool(false) => "no".to_owned(),
                    Value::String(text) => text,
                    Value::Number(number) => number.to_string(),
                    nested => {
                        return Err(
                            Error::new(ErrorKind::Terms, format!("{name}: {nested}")).at(locate(&name))
                        );
                    }
                });
            }
            if !values.is_empty() {
                terms.insert(&name, Term { values, location: locate(&name) })?;
            }
        }
        Ok(terms)
    }

    /// Sets or replaces a term. A statement takes `yes` or `no`, and `supports` a comma-separated list.
    ///
    /// # Errors
    /// When the name is unknown.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), Error> {
        self.insert(name, Term { values: vec![value.to_owned()], location: Location::default() })
    }

    /// The last value of a term, by its name with hyphens.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name)?.values.last().map(String::as_str)
    }

    fn insert(&mut self, name: &str, term: Term) -> Result<(), Error> {
        let normalized = if name == "letter" { "message".to_owned() } else { name.replace('_', "-") };
        let mut names = SETTINGS.iter().chain(STATEMENTS).chain(COMMAND_OPTIONS);
        let Some(known) = names.find(|known| **known == normalized) else {
            return Err(Error::new(ErrorKind::UnknownTerm, name).at(term.location));
        };
        self.0.insert(known, term);
        Ok(())
    }

    pub(crate) fn location(&self, name: &str) -> Location {
        self.0.get(name).map(|term| term.location.clone()).unwrap_or_default()
    }

    fn read<T>(&self, name: &str, kind: ErrorKind, parse: fn(&str) -> Option<T>) -> Result<Option<T>, Error> {
        let invalid = |value| Error::new(kind, format!("{name}={value}")).at(self.location(name));
        self.get(name).map(|value| parse(value).ok_or_else(|| invalid(value))).transpose()
    }

    pub(crate) fn number(&self, name: &str) -> Result<Option<u32>, Error> {
        self.read(name, ErrorKind::Number, |text| text.parse().ok())
    }

    fn timestamp(&self, name: &str) -> Result<Option<i64>, Error> {
        self.read(name, ErrorKind::Timestamp, |text| read_time(text).map(|(micros, _)| micros))
    }

    /// `base` with the limits that these terms set.
    pub(crate) fn policy(&self, base: Policy) -> Result<Policy, Error> {
        let duration = |name| self.read(name, ErrorKind::Duration, parse_seconds);
        let list = |term: &Term| term.values.join(",").split(',').map(|it| it.trim().to_owned()).collect();
        Ok(Policy {
            now: self.timestamp("now")?.unwrap_or(base.now),
            ttl_seconds: duration("ttl")?.or(base.ttl_seconds),
            redrive_budget: self.number("budget")?.or(base.redrive_budget),
            supported: self.0.get("supports").map_or(base.supported, list),
            dedupe_seconds: duration("dedupe")?.or(base.dedupe_seconds),
            retention_seconds: duration("retention")?.or(base.retention_seconds),
            operation: self.get("operation").map(str::to_owned).or(base.operation),
        })
    }

    /// The statements, attributed to `who` and `source` at the time `when`.
    pub(crate) fn statement(&self, when: i64) -> Result<Statement, Error> {
        let Some(first) = STATEMENTS.iter().find(|name| self.get(name).is_some()) else {
            return Ok(Statement::default());
        };
        let required = |name| {
            let value = self.get(name).filter(|value| !value.trim().is_empty());
            value.ok_or_else(|| Error::new(ErrorKind::MissingAuthor, *first).at(self.location(first)))
        };
        let author = Author { who: required("who")?, source: required("source")?, when };
        let boolean = |name| self.read(name, ErrorKind::Boolean, parse_boolean);
        Ok(Statement {
            dead: author.states(boolean("dead")?),
            approved: author.states(boolean("approved")?),
            fixed: author.states(boolean("fixed")?),
            schema_supported: author.states(boolean("schema-supported")?),
            effect_known: author.states(boolean("effect-known")?),
            redrives: author.states(self.number("redrives")?),
            created: author.states(self.timestamp("created")?),
            original_sha256: author.states(self.get("original").map(str::to_owned)),
            body_encoding: author.states(self.read("encoding", ErrorKind::Encoding, parse_encoding)?),
            ..Statement::default()
        })
    }
}

impl<'de> Deserialize<'de> for Terms {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Terms::from_object(Map::deserialize(deserializer)?, &|_| Location::default())
            .map_err(serde::de::Error::custom)
    }
}

struct Author<'a> {
    who: &'a str,
    source: &'a str,
    when: i64,
}

impl Author<'_> {
    fn states<T>(&self, value: Option<T>) -> Option<Said<T>> {
        Some(Said {
            value: value?,
            who: self.who.to_owned(),
            source: self.source.to_owned(),
            when: self.when,
        })
    }
}

fn parse_boolean(text: &str) -> Option<bool> {
    match text {
        "yes" => Some(true),
        "no" => Some(false),
        _ => None,
    }
}

fn parse_encoding(text: &str) -> Option<BodyEncoding> {
    match text {
        "text" => Some(BodyEncoding::Text),
        "base64" => Some(BodyEncoding::Base64),
        _ => None,
    }
}

/// Parses `30s`, `15m`, `12h` or `10d`.
fn parse_seconds(text: &str) -> Option<u32> {
    [('s', 1), ('m', 60), ('h', 3_600), ('d', 86_400)]
        .into_iter()
        .find_map(|(unit, seconds)| text.strip_suffix(unit)?.parse::<u32>().ok()?.checked_mul(seconds))
}
