//! Scans a JSON body for operation IDs, schema names, timestamps and duplicate keys.
//!
//! The scan is a single pass without recursion, so its cost is linear in the body's length at any nesting depth.

use crate::decide::body_time::BodyTime;
use crate::decide::suggestion::is_named_as_key;
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Object, duplicates};
use crate::read::local_time::Readings;
use crate::read::message::Content;
use crate::read::message::MIN_PLAUSIBLE_TIME;
use crate::read::recognize::SqsBody;
use crate::read::time::read_time;
use crate::sort::SortByIndex as _;
use crate::{Candidate, Doubt, Found, FoundIn, Message, Schema, System, WarningCode};
use scanner::{Parts, Scanner, unescape};
use std::borrow::Cow;

/// Keys that may hold an operation ID, most likely first. They are in lowercase, without `_` and `-`.
const OPERATIONS: [&str; 9] = [
    "operationid",
    "idempotencykey",
    "idempotencytoken",
    "commandid",
    "transactionid",
    "requestid",
    "eventid",
    "correlationid",
    "id",
];

/// The index of `idempotencykey` in [`OPERATIONS`]. That name counts with any prefix.
const KEY: usize = 1;

/// The index of the generic `id` key in [`OPERATIONS`].
const ID: usize = OPERATIONS.len() - 1;

const SCHEMAS: [&str; 5] = ["schema", "schemaversion", "schemaname", "eventtype", "messagetype"];

/// The other headers that name a message's kind. `typeid` is Spring's `__TypeId__`.
const TYPES: [&str; 9] =
    ["type", "kind", "topic", "event", "eventname", "xeventtype", "xmessagetype", "cetype", "typeid"];

const TIMES: [&str; 9] = [
    "createdat",
    "created",
    "timestamp",
    "occurredat",
    "issuedat",
    "senttime",
    "sentat",
    "eventtime",
    "time",
];

/// The maximum length of a key that is matched against the lists above.
const MAX_KEY_BYTES: usize = 24;

/// The maximum nesting depth of a suggested field. The user can still select a deeper field by its path.
const MAX_FIELD_DEPTH: usize = 4;

/// The maximum number of findings of each kind: operation IDs, schemas, timestamps and duplicate keys.
const MAX_FINDINGS: usize = 16;

/// The scan stops at this nesting depth.
const MAX_SCAN_DEPTH: usize = 128;

/// The maximum total length of the keys in a reported path, in bytes.
const MAX_PATH_BYTES: usize = 512;

/// The maximum nesting depth at which a generic `id` is suggested.
const MAX_ID_DEPTH: usize = 2;

/// The maximum number of generic `id` fields to suggest.
const MAX_IDS: usize = 4;

/// One minute in microseconds: the normal gap allowed between a timestamp in the body and the time the message was sent.
const ONE_MINUTE: i64 = 60_000_000;

/// Adds the body's operation IDs, schemas, timestamps and warnings to `record`. Reuses the scan of `carried` if it is the body.
pub(crate) fn scan_body(record: &mut Message, carried: Option<SqsBody<'_>>) {
    let Content::Body(body) = &record.body else { return };
    let carried = carried.filter(|it| it.text.value.as_bytes() == body.bytes);
    let Some(text) = carried.as_ref().map(|it| &*it.text.value).or_else(|| body.text()) else {
        return record.warn(WarningCode::BodyIsNotUtf8, "body");
    };
    let has_replacements = text.contains('\u{fffd}');
    let has_lone_surrogate = body.loss == Some(Loss::LoneSurrogate);
    let inside = carried.and_then(|it| it.inside).unwrap_or_else(|| BodyScan::of(text));
    if has_lone_surrogate {
        record.warn(WarningCode::LoneSurrogate, "body");
    } else if has_replacements {
        record.warn(WarningCode::ReplacementCharacters, "body");
    }
    for path in inside.duplicate_paths {
        record.warn(WarningCode::DuplicateMember, path);
    }
    let ranked = |mut list: Vec<(usize, usize, Found)>| {
        list.sort_by_index(|(first, second, _)| (*first, *second));
        list.into_iter().map(|(.., found)| found)
    };
    let candidates = ranked(inside.operations).map(|found| Candidate {
        value: found.value,
        path: found.path,
        found_in: FoundIn::Body,
        warning: None,
    });
    record.operations.splice(0..0, candidates);
    let schemas = ranked(inside.schemas).map(|found| Schema::of(found, FoundIn::Body));
    record.schemas.splice(0..0, schemas);
    let created = record.clocks.created.as_ref();
    if let Some(created) = created.filter(|_| record.system == System::Sqs)
        && let Some(time) = inside
            .times
            .iter()
            .min_by_key(|it| it.earliest)
            .filter(|it| it.earliest + ONE_MINUTE < created.micros_since_epoch)
    {
        record.warn(WarningCode::SentAfterATimeInTheBody, time.path.clone());
    }
    record.body_times = inside.times;
    record.body_times.retain(|it| it.earliest >= MIN_PLAUSIBLE_TIME);
}

/// Whether `text` looks like a bare message body: it has a top-level schema key, or an operation ID key other than `id`.
pub(crate) fn is_body(text: &str) -> bool {
    let names = |name: &str| {
        let name = NormalizedKey::of(name);
        name.among(&SCHEMAS).is_some() || name.among(&OPERATIONS).is_some_and(|rank| rank != ID)
    };
    let object = Node::first(text).ok().and_then(|(it, _)| it.object(""));
    object.is_some_and(|object| object.members().any(|(name, _)| name.len() <= MAX_KEY_BYTES && names(name)))
}

/// The scalar at a path inside a JSON body, such as `detail.operation_id` or `[1].id`.
pub(crate) fn scalar_at(body: &Body, path: &str) -> Option<String> {
    let mut node = Node::of(body.text()?)?;
    let mut rest = path;
    while !rest.is_empty() {
        if let Some(after) = rest.strip_prefix('[') {
            let (index, after) = after.split_once(']')?;
            node = *node.items()?.get(index.parse::<usize>().ok()?)?;
            rest = after.strip_prefix('.').unwrap_or(after);
        } else {
            let end = rest.find(['.', '[']).unwrap_or(rest.len());
            node = node.object("")?.get(&rest[..end])?;
            rest = &rest[end..];
            rest = rest.strip_prefix('.').unwrap_or(rest);
        }
    }
    node.scalar().map(Cow::into_owned)
}

/// A key in lowercase without `_` and `-`, cut to 64 bytes. One is built for every key in every body, so it avoids allocating.
pub(crate) struct NormalizedKey {
    bytes: [u8; 64],
    length: usize,
}

impl NormalizedKey {
    pub(crate) fn of(name: &str) -> Self {
        let mut plain = NormalizedKey { bytes: [0; 64], length: 0 };
        let letters = name.bytes().filter(|it| !matches!(it, b'_' | b'-'));
        for (place, letter) in plain.bytes.iter_mut().zip(letters) {
            *place = letter.to_ascii_lowercase();
            plain.length += 1;
        }
        plain
    }

    fn is(&self, name: &str) -> bool {
        self.bytes[..self.length] == *name.as_bytes()
    }

    pub(crate) fn ends_with(&self, name: &str) -> bool {
        self.bytes[..self.length].ends_with(name.as_bytes())
    }

    pub(crate) fn among(&self, names: &[&str]) -> Option<usize> {
        names.iter().position(|name| self.is(name))
    }
}

/// Records a producer's header or attribute if it holds an operation ID, a schema name or a trace ID.
pub(crate) fn read_producer_header(record: &mut Message, name: &str, found: Found) {
    // RabbitMQ's management API can print null as "undefined".
    if found.value.is_empty() || found.value == "undefined" || name.len() > 64 {
        return;
    }
    if !found.path.contains(name) {
        record.header_names.push((found.path.clone(), name.to_owned()));
    }
    let plain = NormalizedKey::of(name);
    // Skip `id`: most brokers use that name for their own message ID.
    let offered = plain.among(&OPERATIONS).filter(|rank| *rank != ID);
    if plain.is("traceparent") || plain.is("diagnosticid") {
        record.trace_id.get_or_insert(found);
    } else if offered.is_some() || is_named_as_key(name) {
        let doubt = plain.is("correlationid").then_some(Doubt::MayBeShared);
        record.operation(Some(found), FoundIn::Header, doubt);
    } else if plain.among(&SCHEMAS).is_some() {
        record.schema(Some(found), FoundIn::Header);
    } else if plain.among(&TYPES).is_some() {
        record.types.push(found.value);
    }
}

/// The results of scanning a body.
#[derive(Clone, Default, Debug)]
pub(crate) struct BodyScan {
    /// Operation ID candidates, each after its sort key: rank in [`OPERATIONS`], then depth.
    operations: Vec<(usize, usize, Found)>,
    /// Schema names, each after its sort key: depth, then rank in [`SCHEMAS`].
    schemas: Vec<(usize, usize, Found)>,
    times: Vec<BodyTime>,
    duplicate_paths: Vec<String>,
}

/// The visitor that scans a body, with its current position.
#[derive(Default)]
struct BodyVisitor<'a> {
    inside: BodyScan,
    /// The stack of open objects and arrays.
    levels: Vec<Level>,
    /// The keys seen so far in all open objects, outermost first.
    names: Vec<Cow<'a, str>>,
    /// Whether the depth limit was reached. The rest of the body is then ignored.
    is_too_deep: bool,
}

/// An open object or array, and the current position in it.
struct Level {
    is_object: bool,
    /// The index in `names` at which this level's keys start.
    names_before: usize,
    /// The index in `names` of the current member's key.
    name: usize,
    index: usize,
}

impl<'a> Parts<'a> for BodyVisitor<'a> {
    fn open(&mut self, is_object: bool) {
        // Each level costs memory, and no useful field is nested this deep.
        self.is_too_deep |= self.levels.len() == MAX_SCAN_DEPTH;
        if !self.is_too_deep {
            let names = self.names.len();
            self.levels.push(Level { is_object, names_before: names, name: names, index: 0 });
        }
    }

    fn name(&mut self, raw: &'a str) {
        if let Some(level) = self.levels.last_mut().filter(|_| !self.is_too_deep) {
            level.name = self.names.len();
            self.names.push(unescape(raw).value);
        }
    }

    fn next(&mut self) {
        if let Some(level) = self.levels.last_mut() {
            level.index += 1;
        }
    }

    fn scalar(&mut self, raw: &'a str, is_string: bool) {
        let depth = self.levels.len();
        let Some(level) =
            self.levels.last().filter(|it| depth <= MAX_FIELD_DEPTH && it.is_object && !self.is_too_deep)
        else {
            return;
        };
        let name = &self.names[level.name];
        if name.len() > MAX_KEY_BYTES || (!is_string && raw.starts_with(['t', 'f', 'n'])) {
            return;
        }
        let name = NormalizedKey::of(name);
        let value = || if is_string { unescape(raw).value } else { Cow::Borrowed(raw) };
        // Build the path only for a field that is kept. Building a long path for every field would make the scan quadratic.
        let found = |it: &Self| {
            let value = value();
            let is_short = !value.is_empty() && value.len() <= 512 && it.has_short_path();
            is_short.then(|| Found { value: value.into_owned(), path: it.path() })
        };
        let has_prefix = name.ends_with(OPERATIONS[KEY]);
        if let Some(rank) = name.among(&OPERATIONS).or(has_prefix.then_some(KEY))
            && self.has_room(rank, depth)
        {
            let found = found(self);
            self.inside.operations.extend(found.map(|found| (rank, depth, found)));
        }
        if let Some(rank) = name.among(&SCHEMAS)
            && self.inside.schemas.len() < MAX_FINDINGS
        {
            let found = found(self);
            self.inside.schemas.extend(found.map(|found| (depth, rank, found)));
        }
        if name.among(&TIMES).is_some()
            && self.inside.times.len() < MAX_FINDINGS
            && self.has_short_path()
            && let Some((earliest, latest)) = read_time(&value())
                .map(|(at, _)| (at, at))
                .or_else(|| Readings::of(&value()).map(|it| (it.earliest, it.latest)))
        {
            self.inside.times.push(BodyTime { earliest, latest, path: self.path() });
        }
    }

    /// Records the duplicate keys of the object that ends here.
    fn close(&mut self) {
        let Some(level) = self.levels.pop_if(|_| !self.is_too_deep) else { return };
        let names = &self.names[level.names_before..];
        for name in duplicates(names, |name| name) {
            if self.inside.duplicate_paths.len() < MAX_FINDINGS
                && self.has_short_path()
                && name.len() <= MAX_PATH_BYTES
            {
                let path = format!("{}.{name}", self.path());
                self.inside.duplicate_paths.push(path);
            }
        }
        self.names.truncate(level.names_before);
    }
}

impl BodyScan {
    /// Scans a JSON object once for both its members and its identifying fields.
    pub(crate) fn with_object<'a>(text: &'a str, path: &str) -> Option<(Self, Object<'a>)> {
        let mut pass = BodyVisitor::default();
        let object = Object::visiting(text, path.to_owned(), &mut pass)?;
        Some((pass.inside, object))
    }

    /// Scans `text`. The result is empty if `text` is not JSON.
    fn of(text: &str) -> Self {
        let mut pass = BodyVisitor::default();
        let mut scanner = Scanner::of(text);
        let is_json = scanner.parts(&mut pass).is_ok() && scanner.peek().is_none();
        if is_json { pass.inside } else { BodyScan::default() }
    }
}

impl BodyVisitor<'_> {
    /// Whether to keep another candidate. Generic `id` keys have their own limits, so they cannot crowd out a better key.
    fn has_room(&self, rank: usize, depth: usize) -> bool {
        let ids = self.inside.operations.iter().filter(|(it, ..)| *it == ID).count();
        if rank == ID {
            depth <= MAX_ID_DEPTH && ids < MAX_IDS
        } else {
            self.inside.operations.len() - ids < MAX_FINDINGS
        }
    }

    /// The keys on the path to the current value.
    fn path_keys(&self) -> impl Iterator<Item = &str> {
        self.levels.iter().filter(|level| level.is_object).map(|level| self.names[level.name].as_ref())
    }

    fn has_short_path(&self) -> bool {
        self.path_keys().map(str::len).sum::<usize>() <= MAX_PATH_BYTES
    }

    fn path(&self) -> String {
        let mut path = String::with_capacity(24);
        path.push_str("body");
        for level in &self.levels {
            if level.is_object {
                path.push('.');
                path.push_str(&self.names[level.name]);
            } else {
                path.push('[');
                path.push_str(&level.index.to_string());
                path.push(']');
            }
        }
        path
    }
}
