//! A ledger of earlier redrives, as CSV with one operation per line, or as the events that `redrive.py` records.
//!
//! The ledger counts redrives, not delivery attempts.

use crate::error::{Error, ErrorKind, Location};
use crate::evidence::ledger_events::{self, Attempt, Attempts, ParseError, State};
use crate::evidence::ledger_line::LineParser;
use crate::evidence::similar_id::{SimilarIds, is_scientific};
use crate::evidence::text::{is_damaged, not_utf8, partly_decoded};
use crate::read::message::Message;
use scanner::Input;
use serde::{Deserialize, Deserializer, Serialize};

/// The redrive history of one operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Entry {
    /// The number of earlier redrives.
    pub redrives: u32,
    /// The time of the latest redrive, in microseconds since the Unix epoch.
    pub last: Option<i64>,
}

/// A ledger line that could not be parsed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct BadLine {
    /// The line number, from 1.
    pub line: u32,
}

/// How many entries of a ledger name an operation in an export.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LedgerMatches {
    /// The number of entries: one per CSV entry line, or one per operation in a ledger from `redrive.py`.
    pub entries: u32,
    /// How many entries have an operation ID that is in the export.
    pub matched: u32,
}

/// A record of earlier redrives, by operation ID.
///
/// ```
/// let (ledger, bad) = triage::Ledger::read("pay-7f31, 2, 2026-03-14T11:56:00Z\npay-8 0\nnonsense");
/// assert_eq!(ledger.of("pay-7f31").unwrap().redrives, 2);
/// assert_eq!(ledger.of("pay-8").unwrap().last, None);
/// assert_eq!(bad[0].line, 3);
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ledger {
    /// Each operation's entry, sorted by operation ID, without duplicates.
    operations: Vec<(String, Entry)>,
    lines: Vec<Line>,
    /// The sends in a ledger from `redrive.py`. A CSV ledger has none.
    pub(crate) attempts: Attempts,
    /// The redriven operation IDs of a CSV ledger, for fuzzy matching. `redrive.py` writes exact IDs, so its ledger needs none.
    redriven: SimilarIds,
    /// The first ID in scientific notation, and its line.
    mangled: Option<(String, u32)>,
    /// Whether a line was unreadable. It could name any operation, so no redrive count is known.
    pub(crate) is_incomplete: bool,
}

/// A line that parses as an entry.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Line {
    /// The operation IDs of the line's possible interpretations.
    ids: Vec<String>,
    /// Whether it starts with `#` and a space. Such a line is reported as an entry only if it matches.
    is_prose: bool,
}

impl Ledger {
    /// Reads CSV rows of an operation ID, a count and an optional time, separated by commas, semicolons, tabs, pipes or spaces.
    ///
    /// A header row is optional and may reorder the columns. The highest count of a repeated ID wins. A line that starts with `#` is
    /// a comment, but if it reads as an entry it also counts for that exact ID, `#` included. While any line is unreadable, no
    /// message passes the redrive budget gate.
    ///
    /// The ledger that `redrive.py` writes is detected and read too. Only its first unreadable line is reported.
    pub fn read(text: &str) -> (Self, Vec<BadLine>) {
        if !ledger_events::detect(text) {
            return Ledger::from_csv(text);
        }
        match Ledger::from_events(text) {
            Ok(ledger) => (ledger, Vec::new()),
            Err(ParseError { line, .. }) => {
                (Ledger { is_incomplete: true, ..Ledger::default() }, vec![BadLine { line }])
            }
        }
    }

    /// Whether a file is a ledger rather than an export or evidence: `redrive.py` wrote it, its header names a redrive count,
    /// or it starts with an entry.
    pub fn detect(bytes: &[u8]) -> bool {
        const HEAD: usize = 4096;
        let text = scanner::decode(&bytes[..bytes.len().min(HEAD)]).text;
        if ledger_events::detect(&text) {
            return true;
        }
        let mut lines = numbered_lines(&text).map(|(_, line)| line.trim());
        let first = lines.find(|it| !it.is_empty() && !it.starts_with("# ") && !it.starts_with("sep="));
        first.filter(|line| !line.starts_with(['{', '['])).is_some_and(|line| {
            let names_redrives = line.to_ascii_lowercase().contains("redrive");
            LineParser::new().parse(line).is_some_and(|entries| names_redrives || !entries.is_empty())
        })
    }

    fn from_events(text: &str) -> Result<Self, ParseError> {
        let mut ledger = Ledger::default();
        let attempts = ledger_events::parse(text)?;
        for group in attempts.by_operation() {
            let id = &group[0].operation;
            ledger.lines.push(Line { ids: vec![id.clone()], is_prose: false });
            ledger.operations.push((id.clone(), Attempt::total(group.iter())));
        }
        Ok(Ledger { attempts, ..ledger })
    }

    fn from_csv(text: &str) -> (Self, Vec<BadLine>) {
        let mut entries = Vec::new();
        let mut lines = Vec::new();
        let mut bad = Vec::new();
        let mut mangled = None;
        let mut parser = LineParser::new();
        for (number, line) in numbered_lines(text) {
            match parser.parse(line) {
                Some(found) if found.is_empty() => {}
                Some(found) => {
                    if let Some((id, _)) = found.iter().find(|(id, _)| is_scientific(id)) {
                        mangled.get_or_insert_with(|| (id.clone(), number));
                        bad.push(BadLine { line: number });
                    }
                    let ids = found.iter().map(|(id, _)| id.clone()).collect();
                    lines.push(Line { ids, is_prose: line.trim_start().starts_with("# ") });
                    entries.extend(found);
                }
                None => bad.push(BadLine { line: number }),
            }
        }
        entries.sort_unstable_by(|a, b| a.0.cmp(&b.0));
        let operations = entries.chunk_by(|a, b| a.0 == b.0).map(|group| {
            let (operation, first) = &group[0];
            let known = group.iter().fold(*first, |known, (_, entry)| Entry {
                redrives: known.redrives.max(entry.redrives),
                last: known.last.max(entry.last),
            });
            (operation.clone(), known)
        });
        (
            Ledger {
                operations: operations.collect(),
                lines,
                attempts: Attempts::default(),
                redriven: SimilarIds::new(entries.iter().filter(|it| it.1.redrives > 0).map(|it| &*it.0)),
                mangled,
                is_incomplete: !bad.is_empty(),
            },
            bad,
        )
    }

    /// Decodes and reads a ledger file, in the format of [`Ledger::read`]. The unused columns of a CSV may be in another encoding.
    ///
    /// # Errors
    /// At the first unreadable line, or when the version is unsupported.
    pub fn parse(input: Input<'_>) -> Result<Self, Error> {
        let text = scanner::decode(input.bytes).text;
        if ledger_events::detect(&text) {
            return Ledger::from_events(&text).map_err(|ParseError { line, version }| {
                let error = match version {
                    Some(version) => Error::new(ErrorKind::LedgerVersion, version),
                    None => Error::new(ErrorKind::LedgerEvent, line.to_string()),
                };
                error.at(Location::new(input.name, Some(line)))
            });
        }
        let (text, _) = partly_decoded(input.bytes);
        let (ledger, bad) = Ledger::from_csv(&text);
        if let Some((id, line)) = &ledger.mangled {
            return Err(Error::new(ErrorKind::MangledId, id).at(Location::new(input.name, Some(*line))));
        }
        let Some(&BadLine { line }) = bad.first() else { return Ok(ledger) };
        if numbered_lines(&text)
            .any(|(number, text)| number == line && (is_damaged(text) || text.contains('\0')))
        {
            return Err(not_utf8(input.name, line));
        }
        Err(Error::new(ErrorKind::Ledger, line.to_string()).at(Location::new(input.name, Some(line))))
    }

    /// The entry for an operation ID, if there is one.
    pub fn of(&self, operation: &str) -> Option<Entry> {
        self.operations.get(self.position(operation)?).map(|(_, entry)| *entry)
    }

    /// Whether a send of this operation started and has no recorded result, so that its effect is unknown.
    pub fn is_pending(&self, operation: &str) -> bool {
        self.attempts.of(operation).iter().any(|it| it.state == State::Open)
    }

    /// Whether an operation that has no entry may be listed under a rewritten ID, or under its message ID.
    pub(crate) fn has_similar(&self, operation: &str, message: &Message) -> bool {
        let message_id = message.broker_id.as_ref().map(|it| it.value.as_str());
        // A row number can equal an unrelated operation ID.
        let by_message = message_id.filter(|id| id.parse::<u64>().is_err()).and_then(|id| self.of(id));
        by_message.is_some_and(|entry| entry.redrives > 0) || self.redriven.find(operation).is_some()
    }

    /// Counts the entries that name one of these operations.
    pub(crate) fn count_matches(&self, operations: impl Iterator<Item = impl AsRef<str>>) -> LedgerMatches {
        let mut is_exported = vec![false; self.operations.len()];
        for at in operations.filter_map(|operation| self.position(operation.as_ref())) {
            is_exported[at] = true;
        }
        let mut counts = LedgerMatches { entries: 0, matched: 0 };
        for line in &self.lines {
            let is_match = line.ids.iter().filter_map(|id| self.position(id)).any(|at| is_exported[at]);
            counts.entries += u32::from(is_match || !line.is_prose);
            counts.matched += u32::from(is_match);
        }
        counts
    }

    fn position(&self, operation: &str) -> Option<usize> {
        self.operations.binary_search_by(|(known, _)| known.as_str().cmp(operation)).ok()
    }
}

/// The lines, numbered from 1, whether they end in LF, CRLF or CR.
pub(crate) fn numbered_lines(text: &str) -> impl Iterator<Item = (u32, &str)> {
    (1..).zip(text.lines().flat_map(|it| it.trim_end_matches('\r').split('\r')))
}

impl<'de> Deserialize<'de> for Ledger {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ledger::parse(Input::new("", String::deserialize(deserializer)?.as_bytes()))
            .map_err(serde::de::Error::custom)
    }
}
