//! The paths that rules, grouping, `operation` and `created` use, and their values in a message and its evidence rows.

use crate::decide::identity::operation_of;
use crate::decide::resend::part;
use crate::error::{Error, ErrorKind};
use crate::evidence::join::{Join, MatchedRows};
use crate::evidence::leaves::{self, embedded_json, is_metadata};
use crate::read::body::Body;
use crate::read::json::{Node, Object};
use crate::{Candidate, Message, Part, Policy, System};
use jiff::Timestamp;
use std::borrow::Cow;
use std::cell::OnceCell;
use std::ops::Range;

/// The path prefix that tests for an evidence row: `has_row.provider` is `yes` if `provider.csv` has a row, else `no`.
pub(crate) const HAS_ROW: &str = "has_row";

/// The [`HAS_ROW`] path of the evidence file with this name.
pub(crate) fn has_row_path(name: &str) -> String {
    format!("{HAS_ROW}.{name}")
}

/// The path of the routing key that the producer used, which dead-lettering can replace.
pub(crate) const ORIGINAL_ROUTING_KEY: &str = "original_routing_key";

/// The path whose value is the list of a body's field names.
pub(crate) const BODY_SHAPE: &str = "body_shape";

/// The body fields that name a message's type, the likeliest first.
const TYPE_FIELDS: [&str; 12] = [
    "type",
    "event_type",
    "eventType",
    "message_type",
    "messageType",
    "detail-type",
    "Type",
    "kind",
    "action",
    "event",
    "command",
    "task",
];

/// The maximum number of bytes of an error message that `error` includes.
const MAX_ERROR_LENGTH: usize = 200;

/// A path as written, and what it refers to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Path {
    pub(crate) text: String,
    pub(crate) target: Target,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Target {
    Error,
    ErrorPattern,
    ErrorClass,
    Type,
    Schema,
    Queue,
    OperationId,
    MessageId,
    DeadLetterTime,
    OriginalRoutingKey,
    BodyShape,
    BodyHash,
    HasRow { join: usize },
    Column { join: usize, column: usize },
    Body,
    Record,
}

impl Path {
    /// A path in the message itself.
    pub(crate) fn of_message(text: &str) -> Self {
        let target = match text {
            "error" => Target::Error,
            "error_pattern" => Target::ErrorPattern,
            "error_class" => Target::ErrorClass,
            "type" => Target::Type,
            "schema" => Target::Schema,
            "queue" => Target::Queue,
            "operation_id" => Target::OperationId,
            "message_id" => Target::MessageId,
            "dead_letter_time" => Target::DeadLetterTime,
            ORIGINAL_ROUTING_KEY => Target::OriginalRoutingKey,
            BODY_SHAPE => Target::BodyShape,
            "body_sha256" => Target::BodyHash,
            _ if text.starts_with("body.") || text.starts_with("body[") => Target::Body,
            _ => Target::Record,
        };
        Path { text: text.to_owned(), target }
    }

    pub(crate) fn of_column(text: &str, join: usize, column: usize) -> Self {
        Path { text: text.to_owned(), target: Target::Column { join, column } }
    }

    pub(crate) fn has_row(join: usize, file: &Join) -> Self {
        Path { text: has_row_path(file.name()), target: Target::HasRow { join } }
    }

    /// The index of the evidence file that the path reads, if it reads one.
    pub(crate) fn join(&self) -> Option<usize> {
        match self.target {
            Target::HasRow { join } | Target::Column { join, .. } => Some(join),
            _ => None,
        }
    }

    /// A path in the message or an evidence file. A column that its file lacks, or that is in another encoding, is an error.
    pub(crate) fn resolve(text: &str, joins: &[Join]) -> Result<Self, Error> {
        let below = |root: &str| text.strip_prefix(root)?.strip_prefix('.');
        let joined = joins.iter().enumerate().find_map(|(join, file)| {
            if below(HAS_ROW) == Some(file.name()) {
                return Some(Target::HasRow { join });
            }
            Some(Target::Column { join, column: file.column(text)? })
        });
        match (joined, joins.iter().find(|file| below(file.name()).is_some())) {
            (Some(target), _) => {
                if let Target::Column { join, column } = target {
                    joins[join].check_encoding(Some(column))?;
                }
                Ok(Path { text: text.to_owned(), target })
            }
            (None, Some(file)) => {
                file.check_encoding(None)?;
                let columns = file.columns().join(", ");
                Err(Error::new(ErrorKind::UnknownColumn, format!("{text} ({}: {columns})", file.file())))
            }
            (None, None) => Ok(Path::of_message(text)),
        }
    }
}

/// The result of looking up a path in a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Field<'a> {
    Text(Cow<'a, str>),
    /// Missing, null or empty.
    Absent,
    /// The evidence file has no row for the message, or is not joined. No rule matches this.
    NoRow,
    /// The message's rows disagree. No rule matches this.
    Conflict,
}

impl Field<'_> {
    /// The text that a rule compares, which is empty for a missing value. `None` if no rule can match.
    pub(crate) fn compared_text(&self) -> Option<&str> {
        match self {
            Field::Text(text) => Some(text),
            Field::Absent => Some(""),
            Field::NoRow | Field::Conflict => None,
        }
    }
}

/// A message with its evidence rows. Its JSON is parsed at most once, and only if a path needs it.
pub(crate) struct Fields<'a> {
    pub(crate) message: &'a Message,
    text: &'a str,
    pub(super) joins: &'a [Join],
    pub(crate) policy: &'a Policy,
    /// The matching rows in each evidence file.
    pub(crate) rows: Vec<MatchedRows>,
    operation: OnceCell<Option<Cow<'a, Candidate>>>,
    body: OnceCell<Option<Object<'a>>>,
    record: OnceCell<Option<Object<'a>>>,
}

impl<'a> Fields<'a> {
    /// Looks up the message's evidence rows. `export` is the text that the message was read from.
    pub(crate) fn new(message: &'a Message, export: &'a str, policy: &'a Policy, joins: &'a [Join]) -> Self {
        let text = message.place.text_in(export);
        let (rows, operation, body, record) = Default::default();
        let mut fields = Fields { message, text, joins, policy, rows, operation, body, record };
        fields.rows = joins
            .iter()
            .map(|join| fields.ids().map(|id| id.map_or(0..0, |id| join.find(id.trim()))))
            .collect();
        fields
    }

    /// The operation ID. Until a path is chosen, which gate 6 requires, the likeliest candidate is used.
    pub(super) fn operation(&self) -> Option<&Candidate> {
        match self.policy.operation {
            Some(_) => self.operation.get_or_init(|| operation_of(self.message, self.policy)).as_deref(),
            None => self.message.operations.first(),
        }
    }

    /// The operation ID and the message ID.
    pub(crate) fn ids(&self) -> [Option<&str>; 2] {
        [self.operation().map(|it| &*it.value), self.message.broker_id.as_ref().map(|it| &*it.value)]
    }

    pub(crate) fn get(&self, path: &Path) -> Field<'_> {
        let message = self.message;
        let value = match path.target {
            Target::Error => self.error(),
            Target::ErrorPattern => self.error().map(|error| mask_numbers(&error).into()),
            Target::ErrorClass => self.error_class().map(Cow::from),
            Target::Type => self.message_type(),
            Target::Schema => message.schemas.first().map(|it| Cow::from(&it.value)),
            Target::Queue => queue(message).map(Cow::from),
            Target::OperationId => self.ids()[0].map(Cow::from),
            Target::MessageId => self.ids()[1].map(Cow::from),
            Target::DeadLetterTime => match self.in_record(&path.text) {
                Field::Absent => {
                    let time = message.clocks.dead_lettered.as_ref().or(message.clocks.last_attempt.as_ref());
                    // A standard SQS queue has no dead-letter time, so fall back to the send time, which is earlier.
                    let time = time.or(message.kept_since.as_ref());
                    time.and_then(|it| Timestamp::from_microsecond(it.micros_since_epoch).ok())
                        .map(|it| it.to_string().into())
                }
                field => return field,
            },
            Target::OriginalRoutingKey => part(message, Part::RoutingKey).map(Cow::from),
            Target::BodyShape => {
                Some(leaves::of_body(message).map_or(leaves::NOT_JSON.into(), |it| it.shape().into()))
            }
            Target::BodyHash => message.body().and_then(Body::digest).map(Cow::from),
            Target::HasRow { join } => Some(if self.has_row(join) { "yes" } else { "no" }.into()),
            Target::Column { join, column } => return self.cell(join, column),
            Target::Body => self.in_body(&path.text["body".len()..]),
            Target::Record => return self.in_record(&path.text),
        };
        Field::from(value)
    }

    /// The message as it was exported.
    pub(crate) fn record_text(&self) -> &'a str {
        self.text
    }

    pub(crate) fn cell(&self, join: usize, column: usize) -> Field<'a> {
        let matched = self.rows[join].iter().filter(|rows| !rows.is_empty());
        let mut values = matched.map(|rows| self.joins[join].value(rows, column));
        match values.next() {
            None => Field::NoRow,
            Some(Some(first)) if values.all(|value| value == Some(first)) => Some(Cow::from(first)).into(),
            Some(_) => Field::Conflict,
        }
    }

    pub(crate) fn has_row(&self, join: usize) -> bool {
        !self.rows[join].iter().all(Range::is_empty)
    }

    /// Whether an evidence file has no row for the message, but one whose ID may be a rewritten form of the message's.
    pub(crate) fn has_only_similar_row(&self, join: usize) -> bool {
        if self.has_row(join) {
            return false;
        }
        // A numeric message ID is a broker's counter, which equals an order's number only by chance.
        let (file, ids @ [operation, _]) = (&self.joins[join], self.ids());
        ids.into_iter().flatten().any(|id| file.has_similar(id))
            || operation.is_some_and(|id| file.has_same_number(id))
    }

    pub(crate) fn body(&self) -> Option<&Object<'a>> {
        self.body.get_or_init(|| Object::of(self.message.body()?.text()?, "")).as_ref()
    }

    fn in_body(&self, path: &str) -> Option<Cow<'a, str>> {
        let (node, rest) = match self.body() {
            Some(body) => member(body, path)?,
            None => (Node::of(self.message.body()?.text()?)?, path),
        };
        descend(node, rest)
    }

    fn in_record(&self, path: &str) -> Field<'a> {
        // Check the parsed values first: parsers also decode fields that are not plain JSON members, such as Kafka headers.
        let Message { operations, schemas, source, failure, ordering_key, .. } = self.message;
        let found =
            [&failure.class, &failure.condition, &failure.message, ordering_key].into_iter().flatten();
        let mut decoded = found
            .map(|it| (&it.path, &it.value))
            .chain(operations.iter().map(|it| (&it.path, &it.value)))
            .chain(schemas.iter().map(|it| (&it.path, &it.value)))
            .chain(source.iter().map(|it| (&it.path, &it.value)));
        if let Some((_, value)) = decoded.find(|(known, _)| *known == path) {
            return Some(Cow::from(value)).into();
        }
        let record = self.record.get_or_init(|| Object::of(self.text, ""));
        match record.as_ref().and_then(|record| member(record, path)) {
            Some((node, rest)) => descend(node, rest).into(),
            // The first segment may name an evidence file that was not joined.
            None if path.split_once('.').is_some_and(|(first, _)| !is_metadata(first)) => Field::NoRow,
            None => Field::Absent,
        }
    }

    fn message_type(&self) -> Option<Cow<'a, str>> {
        let tool = part(self.message, Part::Function)
            .filter(|_| self.message.system != System::Lambda)
            .map(Cow::from);
        tool.or_else(|| self.body().and_then(|body| TYPE_FIELDS.iter().find_map(|name| body.value(name))))
    }

    fn error_class(&self) -> Option<&'a str> {
        let failure = &self.message.failure;
        failure.class.as_ref().or(failure.condition.as_ref()).map(|it| first_line(&it.value))
    }

    fn error(&self) -> Option<Cow<'a, str>> {
        let failure = &self.message.failure;
        let [class, text] =
            [&failure.class, &failure.message].map(|it| it.as_ref().map(|it| first_line(&it.value)));
        match (class, text.filter(|text| !text.is_empty())) {
            (Some(class), Some(text)) if !text.contains(class) => Some(format!("{class}: {text}").into()),
            (_, text) => text.or_else(|| self.error_class()).map(Cow::from),
        }
    }
}

impl<'a> From<Option<Cow<'a, str>>> for Field<'a> {
    fn from(value: Option<Cow<'a, str>>) -> Self {
        value.filter(|it| !it.is_empty()).map_or(Field::Absent, Field::Text)
    }
}

/// The words of a path in lowercase, so that `body.userId` has `body`, `user` and `id`.
pub(crate) fn words_of(path: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut follows_lowercase = false;
    for letter in path.chars() {
        if letter.is_ascii_uppercase() && follows_lowercase {
            spaced.push(' ');
        }
        follows_lowercase = letter.is_ascii_lowercase();
        spaced.push(letter.to_ascii_lowercase());
    }
    spaced.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).map(str::to_owned).collect()
}

/// The queue, topic or stream that the message came from.
pub(crate) fn queue(message: &Message) -> Option<&str> {
    [Part::Queue, Part::Topic, Part::Subscription, Part::Stream].into_iter().find_map(|it| part(message, it))
}

/// The paths of the scalars in the top two levels of a JSON body.
pub(crate) fn body_paths(message: &Message) -> Vec<String> {
    let Some(body) = message.body().and_then(|body| Object::of(body.text()?, "body")) else {
        return Vec::new();
    };
    let nested: Vec<_> = body.members().filter_map(|(name, node)| node.object(body.path_of(name))).collect();
    std::iter::once(&body)
        .chain(&nested)
        .flat_map(|object| {
            object.members().filter_map(|(name, node)| node.scalar().map(|_| object.path_of(name)))
        })
        .collect()
}

/// The value at a path inside a JSON text, such as `.order['a.b']`.
pub(crate) fn in_json<'a>(text: &'a str, path: &str) -> Option<Cow<'a, str>> {
    descend(Node::of(text)?, path)
}

/// The member named by the first segment of `path`, as `.name` or `['name']`, and the rest of the path.
pub(super) fn member<'a, 'p>(object: &Object<'a>, path: &'p str) -> Option<(Node<'a>, &'p str)> {
    let path = path.strip_prefix('.').unwrap_or(path);
    let (name, rest) = match path.strip_prefix("['") {
        Some(quoted) => quoted.split_once("']")?,
        None => path.split_at(path.find(['.', '[']).unwrap_or(path.len())),
    };
    object.raw(name).map(|node| (node, rest)).or_else(|| Some((object.raw(path)?, "")))
}

fn descend<'a>(mut node: Node<'a>, mut path: &str) -> Option<Cow<'a, str>> {
    while !path.is_empty() {
        if node.is_string() {
            return Some(descend(embedded_json(&node.scalar()?)?, path)?.into_owned().into());
        }
        (node, path) = if let Some(object) = node.object("") {
            member(&object, path).or_else(|| Some((object.get("StringValue")?, path)))?
        } else {
            let (index, rest) = path.strip_prefix('[')?.split_once(']')?;
            (*node.items()?.get(index.parse::<usize>().ok()?)?, rest)
        };
    }
    if node.is_null() {
        return None;
    }
    // SQS wraps each message attribute in an object. Any other container compares as its JSON text.
    node.scalar().or_else(|| node.object("")?.ignoring_case().value("StringValue")).or_else(|| {
        let mut text = String::new();
        node.write(&mut text);
        Some(text.into())
    })
}

fn first_line(text: &str) -> &str {
    let line = text.trim_start().lines().next().unwrap_or_default();
    line[..line.floor_char_boundary(MAX_ERROR_LENGTH)].trim_end()
}

/// Replaces each word that has a digit with `*`, so that errors differing only in an ID are equal.
fn mask_numbers(text: &str) -> String {
    let is_word = |it: char| it.is_ascii_alphanumeric() || matches!(it, '-' | '_');
    let mut masked = String::with_capacity(text.len());
    for piece in text.split_inclusive(|it| !is_word(it)) {
        if piece.bytes().any(|it| it.is_ascii_digit()) {
            masked.push('*');
            masked.push_str(piece.trim_start_matches(is_word));
        } else {
            masked.push_str(piece);
        }
    }
    masked
}
