//! The terms file: limits and statements as one JSON object whose keys are the command's option names.

use crate::error::{Error, ErrorKind, Location};
use crate::evidence::outcome::OUTCOME_COLUMN;
use crate::evidence::path::Path;
use crate::evidence::rule::one_or_list;
use crate::evidence::scope::Scope;
use crate::evidence::text::decoded;
use crate::read::json::Node;
use crate::{BodyEncoding, Effect, Options, Policy, Rule, Said, Selector, Statement, read_time};
use scanner::Input;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The newest file version. All versions up to it are parsed the same way.
const VERSION: u32 = 6;

/// The terms that need a later version than 1. A file gets the lowest version that has its terms, so that earlier releases read it.
const LATER_TERMS: [(&str, u32); 9] = [
    ("independent-queues", 2),
    ("idempotent-consumer", 2),
    (EXPECT_UNMATCHED, 2),
    ("id-column", 2),
    (ONE_PER_PAYLOAD, 3),
    (HOLD_COPIES, 4),
    (NOT_COPIES, 4),
    (OUTCOME_COLUMN, 5),
    (WANTED_AFTER_EXPIRY, 6),
];

/// The term in which `dlq-lab redrive` records that identical payloads are to be sent once.
pub const ONE_PER_PAYLOAD: &str = "one-per-payload";

/// The term that says whether the messages that may be copies are one operation. Unless it is false, one of each set is sent.
pub const HOLD_COPIES: &str = "hold-copies";

/// The term that lists the exceptions to [`HOLD_COPIES`].
pub const NOT_COPIES: &str = "not-copies";

/// The statement that a message is still wanted after its RabbitMQ expiration.
pub const WANTED_AFTER_EXPIRY: &str = "wanted-after-expiry";

/// The term that names the evidence files and paths that are expected to match no message. It needs `who` and `source`.
pub(crate) const EXPECT_UNMATCHED: &str = "expect-unmatched";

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
    "by",
    "id-column",
    EXPECT_UNMATCHED,
    ONE_PER_PAYLOAD,
    HOLD_COPIES,
    NOT_COPIES,
    OUTCOME_COLUMN,
];

/// The terms that are statements. Each needs `who` and `source`, except in a draft or if `created` is a path.
const STATEMENTS: &[&str] = &[
    "dead",
    "approved",
    "fixed",
    "schema-supported",
    "effect-known",
    "effect",
    "unedited",
    "redrives",
    "created",
    "original",
    "encoding",
    "independent-queues",
    "idempotent-consumer",
    WANTED_AFTER_EXPIRY,
];

/// Options that only the command line acts on.
const COMMAND_OPTIONS: &[&str] =
    &["join", "plan", "ledger", "terms", "command", "body", "json", "csv", "markdown", "lang", "help"];

/// Limits and statements as a user writes them: `{"ttl": "10d", "fixed": true, "who": "on-call", "source": "INC-1"}`.
///
/// Values are validated when the analysis uses them, so a later [`Terms::set`] can replace a placeholder.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Terms {
    entries: BTreeMap<&'static str, Term>,
    rules: Vec<Rule>,
    rules_location: Location,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct Term {
    values: Vec<String>,
    location: Location,
}

impl Terms {
    /// Reads a terms file.
    ///
    /// # Errors
    /// When it is not a JSON object of known terms in UTF-8 or UTF-16, its version is unsupported, or a rule is invalid.
    pub fn parse(input: Input<'_>) -> Result<Self, Error> {
        let text = scanner::blank_fences(decoded(input)?);
        let object = serde_json::from_str(&text).map_err(|error| {
            let location = Location::new(input.name, error.line().try_into().ok());
            Error::new(ErrorKind::Terms, error.to_string()).at(location)
        })?;
        let line_breaks: Vec<usize> = text.match_indices('\n').map(|(offset, _)| offset).collect();
        let origin =
            Origin { file: Some(input.name), text: &text, line_breaks: &line_breaks, node: Node::of(&text) };
        Terms::from_object(object, origin)
    }

    fn from_object(mut object: Map<String, Value>, origin: Origin<'_>) -> Result<Self, Error> {
        let locate = |name: &str| origin.member(name).location();
        let is_supported = |version: &Value| {
            matches!(version.to_string().trim_matches('"').trim_end_matches(".0").parse(), Ok(1..=VERSION))
        };
        if let Some(version) = object.remove("version").filter(|version| !is_supported(version)) {
            return Err(Error::new(ErrorKind::TermsVersion, version.to_string()).at(locate("version")));
        }
        let mut terms = Terms::default();
        if let Some(rules) = object.remove("rules").filter(|rules| !rules.is_null()) {
            terms.rules_location = locate("rules");
            let (Value::Array(rules), false) = (rules, origin.repeated().iter().any(|it| it == "rules"))
            else {
                return Err(Error::new(ErrorKind::Rule, "rules").at(locate("rules")));
            };
            let nodes = origin.member("rules").node.and_then(Node::items).unwrap_or_default();
            for (index, rule) in rules.iter().enumerate() {
                terms.rules.push(parse_rule(rule, Origin { node: nodes.get(index).copied(), ..origin })?);
            }
        }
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

    /// Sets or replaces a term. A boolean statement takes `yes` or `no`, and `supports` a comma-separated list.
    ///
    /// # Errors
    /// When the name is unknown.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), Error> {
        self.insert(name, Term { values: vec![value.to_owned()], location: Location::default() })
    }

    /// The last value of a term. `name` is spelled with hyphens, as in `effect-known`.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.entries.get(name)?.values.last().map(String::as_str)
    }

    /// All values of a term. `name` is spelled with hyphens.
    pub fn values(&self, name: &str) -> &[String] {
        self.entries.get(name).map_or(&[], |term| &term.values)
    }

    /// The items of a repeatable term, whose values may be comma-separated lists.
    pub(crate) fn items(&self, name: &str) -> impl Iterator<Item = &str> {
        self.values(name).iter().flat_map(|list| list.split(',')).map(str::trim).filter(|it| !it.is_empty())
    }

    /// Whether a repeatable term has this item, which can itself contain a comma.
    pub(crate) fn lists(&self, name: &str, item: &str) -> bool {
        let list = format!(",{},", self.values(name).join(","));
        list.contains(&format!(",{item},")) || self.items(name).any(|it| it == item)
    }

    /// Removes a term. `name` is spelled with hyphens, and `rules` removes all rules.
    pub fn remove(&mut self, name: &str) {
        if name == "rules" {
            self.rules.clear();
        }
        self.entries.remove(name);
    }

    /// The name and value of each statement about all messages.
    pub fn statements(&self) -> impl Iterator<Item = (&str, &str)> {
        STATEMENTS.iter().filter_map(|name| Some((*name, self.get(name)?)))
    }

    /// The scoped statements, in file order.
    pub fn rules(&self) -> &[Rule] {
        &self.rules
    }

    /// Sets or clears a statement in the rule with exactly this selector. A rule without statements is removed.
    ///
    /// # Errors
    /// When the name is not a statement's.
    pub fn set_for(&mut self, selector: &Selector, name: &str, value: Option<&str>) -> Result<(), Error> {
        if !STATEMENTS.contains(&name) {
            return Err(Error::new(ErrorKind::Rule, name));
        }
        for rule in self.rules.iter_mut().filter(|rule| rule.selector == *selector) {
            rule.terms.remove(name);
            if name == "effect" {
                rule.terms.remove("effect-known");
            }
        }
        if let Some(value) = value {
            // Never add to a rule that has its own author, which would misattribute the statement.
            let is_own =
                |rule: &Rule| rule.selector == *selector && rule.get("who").or(rule.get("source")).is_none();
            let index = self.rules.iter().position(is_own).unwrap_or_else(|| {
                self.rules.push(Rule { selector: selector.clone(), terms: Terms::default() });
                self.rules.len() - 1
            });
            self.rules[index].terms.set(name, value)?;
        }
        self.rules.retain(|rule| rule.statements().next().is_some());
        Ok(())
    }

    /// The text of a terms file, with its version.
    pub fn to_json(&self) -> String {
        format!("{:#}\n", self.to_file())
    }

    fn to_file(&self) -> Value {
        let all = || self.rules.iter().map(|rule| &rule.terms).chain([self]);
        let used = LATER_TERMS.into_iter().filter(|(name, _)| all().any(|terms| terms.get(name).is_some()));
        let mut file =
            self.to_object(("version", used.map(|(_, version)| version).max().unwrap_or(1).into()));
        if !self.rules.is_empty() {
            file["rules"] =
                self.rules.iter().map(|it| it.terms.to_object(("where", it.selector.to_json()))).collect();
        }
        file
    }

    fn to_object(&self, extra: (&str, Value)) -> Value {
        let entries = self.entries.iter().map(|(&name, term)| {
            (name, one_or_list(term.values.iter().map(|text| typed(name, text)).collect()))
        });
        let entries = std::iter::once(extra).chain(entries);
        Value::Object(entries.map(|(name, value)| (name.to_owned(), value)).collect())
    }

    fn insert(&mut self, name: &str, term: Term) -> Result<(), Error> {
        // Stored terms files can have `letter`, and underscores.
        let normalized = if name == "letter" { "message".to_owned() } else { name.replace('_', "-") };
        let mut names = SETTINGS.iter().chain(STATEMENTS).chain(COMMAND_OPTIONS);
        let Some(known) = names.find(|known| **known == normalized) else {
            return Err(Error::new(ErrorKind::UnknownTerm, name).at(term.location));
        };
        self.entries.insert(known, term);
        Ok(())
    }

    pub(crate) fn location(&self, name: &str) -> Location {
        if name == "rules" {
            return self.rules_location.clone();
        }
        self.entries.get(name).map_or_default(|term| term.location.clone())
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
            supported: self.entries.get("supports").map_or(base.supported, list),
            dedupe_seconds: duration("dedupe")?.or(base.dedupe_seconds),
            retention_seconds: duration("retention")?.or(base.retention_seconds),
            operation: self.get("operation").map(str::to_owned).or(base.operation),
        })
    }

    /// The statements of the file or of one rule, made at the time `when`. A rule inherits `who` and `source`.
    pub(crate) fn scope(&self, options: &Options, when: i64) -> Result<Scope, Error> {
        let created_path = self.get("created").filter(|text| is_path(text));
        let [who, source] = ["who", "source"]
            .map(|name| self.get(name).or(options.terms.get(name)).filter(|it| !it.trim().is_empty()));
        let is_signed = who.and(source).is_some();
        // A `created` path refers to evidence in the data, so it needs no author.
        let mut names = self
            .statements()
            .map(|(name, _)| name)
            .chain(self.get(EXPECT_UNMATCHED).map(|_| EXPECT_UNMATCHED));
        if let Some(name) = names.find(|name| *name != "created" || created_path.is_none())
            && !is_signed
            && !options.draft
        {
            return Err(Error::new(ErrorKind::MissingAuthor, name).at(self.location(name)));
        }
        let author = Author { who: who.unwrap_or_default(), source: source.unwrap_or_default(), when };
        let boolean = |name| self.read(name, ErrorKind::Boolean, parse_boolean);
        let effect = self.read("effect", ErrorKind::Effect, parse_effect)?;
        if effect.is_some() && self.get("effect-known").is_some() {
            return Err(
                Error::new(ErrorKind::BlanketEffect, "effect-known").at(self.location("effect-known"))
            );
        }
        let created_path = created_path.map(|text| Path::resolve(text, &options.joins)).transpose();
        let created_path = created_path.map_err(|error| error.at(self.location("created")))?;
        let statement = Statement {
            dead: author.states(boolean("dead")?),
            approved: author.states(boolean("approved")?.filter(|approved| is_signed || !approved)),
            fixed: author.states(boolean("fixed")?),
            schema_supported: author.states(boolean("schema-supported")?),
            effect_known: author.states(boolean("effect-known")?.or(effect.map(|it| it == Effect::None))),
            redrives: author.states(self.number("redrives")?),
            created: author.states(if created_path.is_some() { None } else { self.timestamp("created")? }),
            original_sha256: author.states(self.get("original").map(str::to_owned)),
            body_encoding: author.states(self.read("encoding", ErrorKind::Encoding, parse_encoding)?),
            unedited: author.states(boolean("unedited")?),
            independent_queues: author.states(boolean("independent-queues")?),
            idempotent_consumer: author.states(boolean("idempotent-consumer")?),
            wanted_after_expiry: author.states(boolean(WANTED_AFTER_EXPIRY)?),
            ..Statement::default()
        };
        Ok(Scope {
            statement,
            effect: author.states(effect),
            one_per_payload: boolean(ONE_PER_PAYLOAD)? == Some(true),
            hold_copies_except: (boolean(HOLD_COPIES)? != Some(false))
                .then(|| Arc::new(self.items(NOT_COPIES).map(str::to_owned).collect())),
            confirms_copies: boolean(HOLD_COPIES)? == Some(true),
            created_path: author.states(created_path),
            ..Scope::default()
        })
    }
}

/// A value's position in a terms file. The default is for terms that came from no file.
#[derive(Clone, Copy, Default)]
struct Origin<'a> {
    file: Option<&'a str>,
    text: &'a str,
    /// The offset of each line feed in `text`.
    line_breaks: &'a [usize],
    node: Option<Node<'a>>,
}

impl Origin<'_> {
    fn member(self, name: &str) -> Self {
        Origin { node: self.node.and_then(|node| node.object("")?.raw(name)), ..self }
    }

    /// The keys that occur more than once. A JSON parser would silently keep only the last value.
    fn repeated(self) -> Vec<String> {
        let object = self.node.and_then(|node| node.object(""));
        object.map_or_else(Vec::new, |it| it.repeated().into_iter().map(str::to_owned).collect())
    }

    fn location(self) -> Location {
        match (self.file, self.node) {
            (Some(file), Some(node)) => {
                let offset = node.offset_in(self.text);
                let lines_above = self.line_breaks.partition_point(|at| *at < offset);
                Location::new(file, u32::try_from(lines_above + 1).ok())
            }
            (Some(file), None) => Location::new(file, None),
            (None, _) => Location::default(),
        }
    }
}

fn parse_rule(value: &Value, origin: Origin<'_>) -> Result<Rule, Error> {
    let invalid = || Error::new(ErrorKind::Rule, value.to_string()).at(origin.location());
    let mut object = value.as_object().cloned().ok_or_else(invalid)?;
    let selector = object.remove("where").and_then(Selector::from_json).ok_or_else(invalid)?;
    let terms = Terms::from_object(object, origin)?;
    let is_allowed = |name: &&str| STATEMENTS.contains(name) || ["who", "source"].contains(name);
    let is_valid = terms.rules.is_empty()
        && terms.statements().next().is_some()
        && terms.entries.iter().all(|(name, term)| is_allowed(name) && term.values.len() == 1)
        && [origin, origin.member("where")].iter().all(|it| it.repeated().is_empty());
    if is_valid { Ok(Rule { selector, terms }) } else { Err(invalid()) }
}

/// A term's value with its natural JSON type.
fn typed(name: &str, text: &str) -> Value {
    let value = match name {
        "budget" | "redrives" | "message" => text.parse::<u32>().ok().map(Value::from),
        _ if STATEMENTS.contains(&name) || [ONE_PER_PAYLOAD, HOLD_COPIES].contains(&name) => {
            parse_boolean(text).map(Value::from)
        }
        _ => None,
    };
    value.unwrap_or_else(|| text.into())
}

fn is_path(text: &str) -> bool {
    text.starts_with(|it: char| it.is_alphabetic() || matches!(it, '_' | '@' | '['))
        && read_time(text).is_none()
}

impl Serialize for Terms {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.to_file().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Terms {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Terms::from_object(Map::deserialize(deserializer)?, Origin::default())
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

fn parse_effect(text: &str) -> Option<Effect> {
    match text {
        "none" => Some(Effect::None),
        "happened" => Some(Effect::Happened),
        "unknown" => Some(Effect::Unknown),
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
