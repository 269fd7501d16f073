//! What a JSON body says of itself: names of the operation and of the schema, times, and names that stand twice.
//!
//! One pass over the characters without recursion, so that neither size nor depth of a body costs more than its length.

use crate::decide::body_time::BodyTime;
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Object, duplicates};
use crate::read::local_time::Readings;
use crate::read::message::Content;
use crate::read::message::MIN_PLAUSIBLE_TIME;
use crate::read::recognize::Carried;
use crate::read::time::read_time;
use crate::{Candidate, Doubt, Found, FoundIn, Message, Schema, System, WarningCode};
use scanner::{Parts, Scanner, unescape};
use std::borrow::Cow;

/// Names of an operation, in lower case without `_` and `-`; the likelier first.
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

/// Where the mere `id` stands among them.
const ID: usize = OPERATIONS.len() - 1;

const SCHEMAS: [&str; 5] = ["schema", "schemaversion", "schemaname", "eventtype", "messagetype"];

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

/// The longest name of a member that is looked at.
const LONGEST_NAME: usize = 24;

/// How deep a name may lie to be offered; a person can still choose a deeper one by its path.
const DEEPEST: usize = 4;

/// The most names that are offered, and the most doubled ones that are told.
const MOST: usize = 16;

/// The most objects and lists that lie in one another and are looked through.
const MOST_LEVELS: usize = 128;

/// The longest that all names of a path may be together.
const LONGEST: usize = 512;

/// How deep a mere `id` may lie.
const NEAR: usize = 2;

/// The most of them.
const FEW: usize = 4;

/// A body is sent a little after it is written; more than this is another clock.
const A_MINUTE: i64 = 60_000_000;

/// Adds to a record what its body says. A body that is the `carried` text is not scanned again.
pub(crate) fn look(record: &mut Message, carried: Option<Carried<'_>>) {
    let Content::Body(body) = &record.body else { return };
    let carried = carried.filter(|it| it.text.value.as_bytes() == body.bytes);
    let Some(text) = carried.as_ref().map(|it| &*it.text.value).or_else(|| body.text()) else {
        return record.warn(WarningCode::BODY_IS_NOT_UTF8, "body");
    };
    let has_replacements = text.contains('\u{fffd}');
    let is_half_a_pair = body.loss == Some(Loss::LoneSurrogate);
    let inside = carried.and_then(|it| it.inside).unwrap_or_else(|| Inside::of(text));
    if is_half_a_pair {
        record.warn(WarningCode::LONE_SURROGATE, "body");
    } else if has_replacements {
        record.warn(WarningCode::REPLACEMENT_CHARACTERS, "body");
    }
    for path in inside.doubled {
        record.warn(WarningCode::DUPLICATE_MEMBER, path);
    }
    let likelier = |mut list: Vec<(usize, usize, Found)>| {
        list.sort_by_key(|(first, second, _)| (*first, *second));
        list.into_iter().map(|(.., found)| found)
    };
    let candidates = likelier(inside.operations).map(|found| Candidate {
        value: found.value,
        path: found.path,
        found_in: FoundIn::Body,
        warning: None,
    });
    record.operations.splice(0..0, candidates);
    let schemas = likelier(inside.schemas).map(|found| Schema::of(found, FoundIn::Body));
    record.schemas.splice(0..0, schemas);
    let created = record.clocks.created.as_ref();
    if let Some(created) = created.filter(|_| record.system == System::SQS)
        && let Some(time) = inside
            .times
            .iter()
            .min_by_key(|it| it.earliest)
            .filter(|it| it.earliest + A_MINUTE < created.micros_since_epoch)
    {
        record.warn(WarningCode::SENT_AFTER_A_TIME_IN_THE_BODY, time.path.clone());
    }
    record.body_times = inside.times;
    record.body_times.retain(|it| it.earliest >= MIN_PLAUSIBLE_TIME);
}

/// Whether an object has at its top what a program calls its operation or its schema: an export has that in its body only.
pub(crate) fn is_body(text: &str) -> bool {
    let names = |name: &str| {
        let name = Plain::of(name);
        name.among(&SCHEMAS).is_some() || name.among(&OPERATIONS).is_some_and(|rank| rank != ID)
    };
    let object = Node::first(text).ok().and_then(|(it, _)| it.object(""));
    object.is_some_and(|object| object.members().any(|(name, _)| name.len() <= LONGEST_NAME && names(name)))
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

/// A name of at most 64 bytes in lower case without `_` and `-`, as the tables have it; it is made of each member of each body, so
/// it takes no memory of its own.
struct Plain {
    bytes: [u8; 64],
    length: usize,
}

impl Plain {
    fn of(name: &str) -> Self {
        let mut plain = Plain { bytes: [0; 64], length: 0 };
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

    fn among(&self, names: &[&str]) -> Option<usize> {
        names.iter().position(|name| self.is(name))
    }
}

/// What a header or attribute that a program set says of the operation, the schema and the trace.
pub(crate) fn look_at_header(record: &mut Message, name: &str, found: Found) {
    // RabbitMQ's management interface was seen to print a null as this word.
    if found.value.is_empty() || found.value == "undefined" || name.len() > 64 {
        return;
    }
    let plain = Plain::of(name);
    // `id` is what most brokers call their own.
    let offered = plain.among(&OPERATIONS).filter(|rank| *rank != ID);
    if plain.is("traceparent") || plain.is("diagnosticid") {
        record.trace_id.get_or_insert(found);
    } else if offered.is_some() {
        let doubt = plain.is("correlationid").then_some(Doubt::MayBeShared);
        record.operation(Some(found), FoundIn::Header, doubt);
    } else if plain.among(&SCHEMAS).is_some() {
        record.schema(Some(found), FoundIn::Header);
    }
}

/// What a body says.
#[derive(Clone, Default, Debug)]
pub(crate) struct Inside {
    /// By the likelihood of the name, then by depth.
    operations: Vec<(usize, usize, Found)>,
    /// By depth, then by the likelihood of the name.
    schemas: Vec<(usize, usize, Found)>,
    times: Vec<BodyTime>,
    doubled: Vec<String>,
}

/// The pass over a body, and where in it the reading stands.
#[derive(Default)]
struct Pass<'a> {
    inside: Inside,
    /// The objects and lists that are open.
    levels: Vec<Level>,
    /// The names so far in each object that is open, the outermost first.
    names: Vec<Cow<'a, str>>,
    /// It lay so deep that nothing further is looked at.
    is_over: bool,
}

/// An object or list that is open, and where in it the reading stands.
struct Level {
    is_object: bool,
    /// How many names there were before its own.
    names_before: usize,
    /// Where the name of its present member stands among the names.
    name: usize,
    index: usize,
}

impl<'a> Parts<'a> for Pass<'a> {
    fn open(&mut self, is_object: bool) {
        // So deep lies nothing that a person names, and each level costs memory.
        self.is_over |= self.levels.len() == MOST_LEVELS;
        if !self.is_over {
            let names = self.names.len();
            self.levels.push(Level { is_object, names_before: names, name: names, index: 0 });
        }
    }

    fn name(&mut self, raw: &'a str) {
        if let Some(level) = self.levels.last_mut().filter(|_| !self.is_over) {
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
        let Some(level) = self.levels.last().filter(|it| depth <= DEEPEST && it.is_object && !self.is_over)
        else {
            return;
        };
        let name = &self.names[level.name];
        if name.len() > LONGEST_NAME || (!is_string && raw.starts_with(['t', 'f', 'n'])) {
            return;
        }
        let name = Plain::of(name);
        let value = || if is_string { unescape(raw).value } else { Cow::Borrowed(raw) };
        // A path is only written where it is offered: a long one, asked for again and again, would cost more than the body.
        let found = |it: &Self| {
            let value = value();
            let is_short = !value.is_empty() && value.len() <= 512 && it.is_near();
            is_short.then(|| Found { value: value.into_owned(), path: it.path() })
        };
        if let Some(rank) = name.among(&OPERATIONS)
            && self.has_room(rank, depth)
        {
            let found = found(self);
            self.inside.operations.extend(found.map(|found| (rank, depth, found)));
        }
        if let Some(rank) = name.among(&SCHEMAS)
            && self.inside.schemas.len() < MOST
        {
            let found = found(self);
            self.inside.schemas.extend(found.map(|found| (depth, rank, found)));
        }
        if name.among(&TIMES).is_some()
            && self.inside.times.len() < MOST
            && self.is_near()
            && let Some((earliest, latest)) = read_time(&value())
                .map(|(at, _)| (at, at))
                .or_else(|| Readings::of(&value()).map(|it| (it.earliest, it.latest)))
        {
            self.inside.times.push(BodyTime { earliest, latest, path: self.path() });
        }
    }

    /// Tells the names that stand in an object more than once.
    fn close(&mut self) {
        let Some(level) = self.levels.pop_if(|_| !self.is_over) else { return };
        let names = &self.names[level.names_before..];
        for name in duplicates(names, |name| name) {
            if self.inside.doubled.len() < MOST && self.is_near() && name.len() <= LONGEST {
                let path = format!("{}.{name}", self.path());
                self.inside.doubled.push(path);
            }
        }
        self.names.truncate(level.names_before);
    }
}

impl Inside {
    /// Scans a JSON object once for both its members and its identifying fields.
    pub(crate) fn with_object<'a>(text: &'a str, path: &str) -> Option<(Self, Object<'a>)> {
        let mut pass = Pass::default();
        let object = Object::visiting(text, path.to_owned(), &mut pass)?;
        Some((pass.inside, object))
    }

    /// Nothing, when the text is not JSON.
    fn of(text: &str) -> Self {
        let mut pass = Pass::default();
        let mut scanner = Scanner::of(text);
        let is_json = scanner.parts(&mut pass).is_ok() && scanner.peek().is_none();
        if is_json { pass.inside } else { Inside::default() }
    }
}

impl Pass<'_> {
    /// Whether one more candidate is taken: a mere `id` only near the top, so that many of them leave room for a better name.
    fn has_room(&self, rank: usize, depth: usize) -> bool {
        let ids = self.inside.operations.iter().filter(|(it, ..)| *it == ID).count();
        if rank == ID { depth <= NEAR && ids < FEW } else { self.inside.operations.len() - ids < MOST }
    }

    /// The names that lead here.
    fn way(&self) -> impl Iterator<Item = &str> {
        self.levels.iter().filter(|level| level.is_object).map(|level| self.names[level.name].as_ref())
    }

    fn is_near(&self) -> bool {
        self.way().map(str::len).sum::<usize>() <= LONGEST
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
