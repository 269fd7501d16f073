//! Parses the ledger that `redrive.py` writes: a version header, then one JSON event per line.
//!
//! No order of the events hides a send or an open intent, because a spreadsheet may have sorted them.

use crate::ledger::Entry;
use crate::time::read_time;
use serde::Deserialize;
use serde_json::Value;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::num::NonZeroU32;

const FORMAT: &str = "dlq-lab-redrive-ledger";
const VERSION: u32 = 1;

/// What spreadsheets write between cells, and after a short row.
const DELIMITERS: [char; 3] = [',', ';', '\t'];

#[derive(Deserialize)]
struct Header {
    format: String,
    version: Value,
}

#[derive(Deserialize)]
struct Event {
    #[serde(rename = "event")]
    kind: Kind,
    operation_id: String,
    redrive: NonZeroU32,
    at: String,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Kind {
    Intent,
    Sent,
    Failed,
    Deleted,
}

/// The events of one operation.
#[derive(Default)]
pub(crate) struct History {
    redrives: u32,
    last_sent: Option<i64>,
    /// The redrive number and time of each intent that has no result.
    open_intents: Vec<(u32, i64)>,
}

impl History {
    fn record(&mut self, kind: Kind, redrive: NonZeroU32, at: i64) {
        let redrive = redrive.get();
        match kind {
            Kind::Intent => self.open_intents.push((redrive, at)),
            Kind::Failed => {
                self.open_intents.pop_if(|(open, _)| *open == redrive);
                self.redrives = self.redrives.max(redrive - 1);
            }
            Kind::Sent | Kind::Deleted => {
                // The intent dates the send: an operator or a resumed run can record the result much later.
                let intent = self.open_intents.pop_if(|(open, _)| *open == redrive).map(|(_, at)| at);
                self.last_sent = self.last_sent.max(intent.or((self.redrives < redrive).then_some(at)));
                self.redrives = self.redrives.max(redrive);
            }
        }
    }

    pub(crate) fn is_pending(&self) -> bool {
        !self.open_intents.is_empty()
    }

    /// An open intent counts as a redrive, since the message may have been sent.
    pub(crate) fn entry(&self) -> Entry {
        let confirmed = Entry { redrives: self.redrives, last: self.last_sent };
        self.open_intents.iter().fold(confirmed, |entry, &(redrive, at)| Entry {
            redrives: entry.redrives.max(redrive),
            last: entry.last.max(Some(at)),
        })
    }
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

/// The history of each operation. Concatenated ledgers are read as one.
pub(crate) fn parse(text: &str) -> Result<BTreeMap<String, History>, ParseError> {
    let mut operations = BTreeMap::<String, History>::new();
    let mut has_header = false;
    for (number, line) in crate::ledger::numbered_lines(without_interrupted_write(text)) {
        let unreadable = || ParseError { line: number, version: None };
        let line = line.trim_start_matches('\u{feff}').trim().trim_end_matches(DELIMITERS);
        if line.is_empty() || line == "sep=" {
            continue;
        }
        let (json, was_split) = restore_json(line).ok_or_else(unreadable)?;
        if let Ok(event) = serde_json::from_str::<Event>(&json) {
            let (at, _) = read_time(&event.at).ok_or_else(unreadable)?;
            // A spreadsheet rewrites the cells of a split ID, as in `a,007,b`. An altered ID would match no message.
            let id = event.operation_id;
            if !has_header || line.contains('\u{fffd}') || was_split && id.contains(',') {
                return Err(unreadable());
            }
            operations.entry(id).or_default().record(event.kind, event.redrive, at);
        } else {
            let header = serde_json::from_str::<Header>(&json).ok().filter(|it| it.format == FORMAT);
            let version = header.ok_or_else(unreadable)?.version;
            if version != VERSION {
                return Err(ParseError { line: number, version: Some(version.to_string()) });
            }
            has_header = true;
        }
    }
    Ok(operations)
}

/// Drops a partial last line. The script acts only after a line is on disk, so nothing followed from it.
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

/// A CSV reader turns the cell `"redrive":1` into `redrive:1`.
fn quote_key(cell: &str) -> Cow<'_, str> {
    match cell.split_once(':') {
        Some((key, value)) if key.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_') => {
            format!("\"{key}\":{value}").into()
        }
        _ => cell.into(),
    }
}
