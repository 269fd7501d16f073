//! Parses the ledger that `redrive.py` writes: a version header, then one JSON event per line.
//!
//! Events may be in any order, since a spreadsheet may have sorted them, but the header must come first.
//!
//! Every event has `event`, `operation_id`, `redrive` and `at`. Further keys identify the copy that was sent:
//!
//! | Event | Key | Meaning |
//! |---|---|---|
//! | `intent` | `message_id`, `fingerprint`, `copies` | The message in the DLQ, and how many DLQ messages had that fingerprint |
//! | | `entry` | The plan's hash and the message's number in it |
//! | | `sha256` | The hash of the bytes to send |
//! | | `payload_sha256` | The hash of their payload, with JSON in canonical form, if the plan has it |
//! | | `content_sha256`, `untraced_sha256`, `kind`, `key` | What the rule for copies compares, if the plan has it |
//! | | `origin`, `destination` | The source queue, which may be `null`, and the queue sent to. They differ after a reroute. |
//! | | `redrive_id` | The copy's `x-dlq-lab-redrive-id`. If absent, it is the SHA-256 of Python's `json.dumps([queue, fingerprint, redrive])`, with the header's `queue`. |
//! | | `connection` | The name of the RabbitMQ connection that sends it |
//! | | `job` | A Celery or Dramatiq job's ID and retry count. A message with that ID and more retries came back from this send. |
//! | `sent` | `sent_id` | The copy's SQS `MessageId` |

use crate::decide::labels::Labels;
use crate::evidence::ledger::Entry;
use crate::read::time::read_time;
use serde::Deserialize;
use serde_json::Value;
use sha2::{Digest as _, Sha256};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::num::NonZeroU32;

const FORMAT: &str = "dlq-lab-redrive-ledger";
const VERSION: u32 = 1;

/// The delimiters that spreadsheets write between cells, and as padding after a short row.
const DELIMITERS: [char; 3] = [',', ';', '\t'];

#[derive(Deserialize)]
struct Header {
    format: String,
    version: Value,
    queue: Option<String>,
}

#[derive(Deserialize)]
struct Event {
    #[serde(rename = "event")]
    kind: Kind,
    operation_id: String,
    redrive: NonZeroU32,
    at: String,
    message_id: Option<String>,
    sha256: Option<String>,
    payload_sha256: Option<String>,
    content_sha256: Option<String>,
    untraced_sha256: Option<String>,
    #[serde(rename = "kind")]
    message_kind: Option<String>,
    key: Option<String>,
    fingerprint: Option<String>,
    origin: Option<String>,
    destination: Option<String>,
    redrive_id: Option<String>,
    sent_id: Option<String>,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Kind {
    Intent,
    Sent,
    Failed,
    Deleted,
}

/// How an attempt ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum State {
    /// The attempt has no recorded result, so the message may have been sent.
    Open,
    Sent,
    Failed,
}

/// One send of one message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Attempt {
    pub(crate) operation: String,
    pub(crate) redrive: u32,
    /// The time of the intent, not of the result, which an operator or a resumed run can record much later.
    pub(crate) at: i64,
    pub(crate) state: State,
    /// Whether the original is recorded to have left the DLQ.
    pub(crate) is_deleted: bool,
    pub(crate) sha256: Option<String>,
    payload_sha256: Option<String>,
    content_sha256: Option<String>,
    untraced_sha256: Option<String>,
    pub(crate) labels: Labels,
    pub(crate) origin: Option<String>,
    pub(crate) destination: Option<String>,
    /// The message ID and fingerprint of the message in the DLQ.
    original_ids: [Option<String>; 2],
    /// The redrive ID and SQS message ID of the copy that was sent.
    copy_ids: [Option<String>; 2],
}

impl Attempt {
    /// The operation's redrive count after this attempt. An open attempt counts, and a failed one does not.
    pub(crate) fn redrives(&self) -> u32 {
        self.redrive - u32::from(self.state == State::Failed)
    }

    pub(crate) fn total<'a>(attempts: impl Iterator<Item = &'a Attempt>) -> Entry {
        attempts.fold(Entry { redrives: 0, last: None }, |entry, it| Entry {
            redrives: entry.redrives.max(it.redrives()),
            last: entry.last.max((it.state != State::Failed).then_some(it.at)),
        })
    }
}

/// The attempts in a ledger, by operation and by the IDs of their messages.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Attempts {
    /// Every attempt, sorted by operation, then in file order.
    all: Vec<Attempt>,
    by_original: BTreeMap<String, Vec<usize>>,
    by_copy: BTreeMap<String, usize>,
    by_body: BTreeMap<String, Vec<usize>>,
    by_payload: BTreeMap<String, Vec<usize>>,
    by_content: BTreeMap<String, Vec<usize>>,
}

impl Attempts {
    fn new(all: Vec<Attempt>) -> Self {
        let mut attempts = Attempts::default();
        for (index, attempt) in all.iter().enumerate().filter(|(_, it)| it.state != State::Failed) {
            for id in attempt.original_ids.iter().flatten() {
                attempts.by_original.entry(id.clone()).or_default().push(index);
            }
            let add = |by_hash: &mut BTreeMap<String, Vec<usize>>, sha256: &Option<String>| {
                if let Some(sha256) = sha256 {
                    by_hash.entry(sha256.to_ascii_lowercase()).or_default().push(index);
                }
            };
            add(&mut attempts.by_body, &attempt.sha256);
            add(&mut attempts.by_payload, &attempt.payload_sha256);
            add(&mut attempts.by_content, &attempt.content_sha256);
            add(&mut attempts.by_content, &attempt.untraced_sha256);
            attempts.by_copy.extend(attempt.copy_ids.iter().flatten().map(|id| (id.clone(), index)));
        }
        Attempts { all, ..attempts }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    pub(crate) fn by_operation(&self) -> impl Iterator<Item = &[Attempt]> {
        self.all.chunk_by(|a, b| a.operation == b.operation)
    }

    pub(crate) fn of(&self, operation: &str) -> &[Attempt] {
        let rest = &self.all[self.all.partition_point(|it| *it.operation < *operation)..];
        &rest[..rest.iter().take_while(|it| it.operation == operation).count()]
    }

    /// The attempts that sent, or may have sent, the message with this ID or fingerprint.
    pub(crate) fn that_sent(&self, id: &str) -> impl Iterator<Item = &Attempt> + use<'_> {
        self.by_original.get(id).into_iter().flatten().map(|index| &self.all[*index])
    }

    /// The attempts that sent, or may have sent, a body with this SHA-256.
    pub(crate) fn with_body(&self, sha256: &str) -> impl Iterator<Item = &Attempt> + use<'_> {
        self.by_body.get(sha256).into_iter().flatten().map(|index| &self.all[*index])
    }

    /// The attempts that sent, or may have sent, a payload with this SHA-256, in an envelope or as the body.
    pub(crate) fn with_payload(&self, sha256: &str) -> impl Iterator<Item = &Attempt> + use<'_> {
        let enveloped = self.by_payload.get(sha256).into_iter().flatten().map(|index| &self.all[*index]);
        enveloped.chain(self.with_body(sha256))
    }

    /// The attempts that sent, or may have sent, content with this SHA-256, with or without its trace context.
    pub(crate) fn with_content(&self, sha256: &str) -> impl Iterator<Item = &Attempt> + use<'_> {
        self.by_content.get(sha256).into_iter().flatten().map(|index| &self.all[*index])
    }

    /// The attempt whose copy has this redrive ID or SQS message ID.
    pub(crate) fn that_produced(&self, id: &str) -> Option<&Attempt> {
        self.by_copy.get(id).map(|index| &self.all[*index])
    }
}

/// Applies an event to the attempts of its operation. A result belongs to the latest open intent.
fn record(attempts: &mut Vec<Attempt>, event: Event, at: i64, dlq: Option<&str>) {
    let redrive = event.redrive.get();
    let state = match event.kind {
        Kind::Intent => State::Open,
        Kind::Sent | Kind::Deleted => State::Sent,
        Kind::Failed => State::Failed,
    };
    let is_deleted = matches!(event.kind, Kind::Deleted);
    if state != State::Open {
        let mut open: Vec<_> = attempts.iter_mut().filter(|it| it.state == State::Open).collect();
        // Several open intents mean that events were reordered. The result could belong to any, so forget their destinations.
        if open.len() > 1 {
            for attempt in &mut open {
                attempt.destination = None;
            }
        }
        if let Some(attempt) = open.pop().filter(|it| it.redrive == redrive) {
            (attempt.state, attempt.is_deleted, attempt.copy_ids[1]) = (state, is_deleted, event.sent_id);
            return;
        }
        if let Some(sent) = attempts.iter_mut().rfind(|it| it.state == State::Sent && it.redrive >= redrive) {
            sent.is_deleted |= is_deleted && sent.redrive == redrive;
            return;
        }
    }
    let derived = || Some(derive_redrive_id(dlq?, event.fingerprint.as_deref()?, redrive));
    let redrive_id = event.redrive_id.or_else(derived);
    attempts.push(Attempt {
        operation: event.operation_id,
        redrive,
        at,
        state,
        is_deleted,
        sha256: event.sha256,
        payload_sha256: event.payload_sha256,
        content_sha256: event.content_sha256,
        untraced_sha256: event.untraced_sha256,
        labels: Labels { kind: event.message_kind.unwrap_or_default(), key: event.key },
        origin: event.origin.filter(|it| !it.is_empty()),
        destination: event.destination.filter(|it| !it.is_empty()),
        original_ids: [event.message_id, event.fingerprint],
        copy_ids: [redrive_id, event.sent_id],
    });
}

/// The redrive ID of an intent that does not record it: the SHA-256 of Python's `json.dumps([dlq, fingerprint, redrive])`.
fn derive_redrive_id(dlq: &str, fingerprint: &str, redrive: u32) -> String {
    let mut hasher = Sha256::new();
    for unit in format!("[{}, {}, {redrive}]", Value::from(dlq), Value::from(fingerprint)).encode_utf16() {
        match u8::try_from(unit) {
            Ok(byte @ ..0x7f) => hasher.update([byte]),
            _ => hasher.update(format!("\\u{unit:04x}")),
        }
    }
    base16ct::lower::encode_string(&hasher.finalize())
}

/// Why the ledger cannot be used.
pub(crate) struct ParseError {
    pub(crate) line: u32,
    /// The header's version, if it is unsupported.
    pub(crate) version: Option<String>,
}

/// Whether the text has a header or an event, even a damaged one.
pub(crate) fn detect(text: &str) -> bool {
    text.split(['\n', '\r']).any(|line| {
        let Some(members) = line.trim_start_matches(['\u{feff}', '"']).strip_prefix('{') else {
            return false;
        };
        let is_event = members.trim_start_matches('"').starts_with("event\"") && line.contains("redrive\"");
        is_event || line.contains(FORMAT)
    })
}

/// The attempts of all operations. Concatenated ledgers are read as one.
pub(crate) fn parse(text: &str) -> Result<Attempts, ParseError> {
    let mut operations = BTreeMap::<String, Vec<Attempt>>::new();
    let (mut has_header, mut dlq) = (false, None);
    for (number, line) in crate::evidence::ledger::numbered_lines(without_interrupted_write(text)) {
        let unreadable = || ParseError { line: number, version: None };
        let line = line.trim_start_matches('\u{feff}').trim().trim_end_matches(DELIMITERS);
        if line.is_empty() || line == "sep=" {
            continue;
        }
        let (json, was_split) = restore_json(line).ok_or_else(unreadable)?;
        if let Ok(event) = serde_json::from_str::<Event>(&json) {
            let (at, _) = read_time(&event.at).ok_or_else(unreadable)?;
            // A spreadsheet rewrites the cells of a split ID, as in `a,007,b`. An altered ID would match no message.
            let id = event.operation_id.clone();
            if !has_header || line.contains('\u{fffd}') || was_split && id.contains(',') {
                return Err(unreadable());
            }
            record(operations.entry(id).or_default(), event, at, dlq.as_deref());
        } else {
            let header = serde_json::from_str::<Header>(&json).ok().filter(|it| it.format == FORMAT);
            let Header { version, queue, .. } = header.ok_or_else(unreadable)?;
            if version != VERSION {
                return Err(ParseError { line: number, version: Some(version.to_string()) });
            }
            (has_header, dlq) = (true, queue);
        }
    }
    Ok(Attempts::new(operations.into_values().flatten().collect()))
}

/// Drops a partial last line. That is safe, because `redrive.py` acts only after a line is fully on disk.
fn without_interrupted_write(text: &str) -> &str {
    let Some((complete, last)) = text.rsplit_once('\n') else { return text };
    let last = last.trim_end_matches(['\0', '\u{fffd}']);
    let is_partial =
        !last.starts_with('"') && serde_json::from_str::<Value>(last).is_err_and(|error| error.is_eof());
    if is_partial { complete } else { text }
}

/// Undoes a spreadsheet's CSV quoting. Also returns whether the line was split into several cells.
fn restore_json(line: &str) -> Option<(Cow<'_, str>, bool)> {
    if !line.starts_with('"') {
        return Some((line.into(), false));
    }
    let mut outside_quotes = line.split('"').step_by(2).flat_map(str::bytes);
    let delimiter = outside_quotes.find(|byte| DELIMITERS.contains(&char::from(*byte))).unwrap_or(b',');
    let mut reader =
        csv::ReaderBuilder::new().delimiter(delimiter).has_headers(false).from_reader(line.as_bytes());
    let row = reader.records().next()?.ok()?;
    let cells: Vec<_> = row.iter().filter(|cell| !cell.is_empty()).map(quote_key).collect();
    Some((cells.join(",").into(), cells.len() > 1))
}

/// Restores the quotes around a JSON key: a CSV reader turns the cell `"redrive":1` into `redrive:1`.
fn quote_key(cell: &str) -> Cow<'_, str> {
    match cell.split_once(':') {
        Some((key, value)) if key.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_') => {
            format!("\"{key}\":{value}").into()
        }
        _ => cell.into(),
    }
}
