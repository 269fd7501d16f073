//! Parses one line of a ledger, in the CSV dialects that programs, spreadsheets and people write.
//!
//! Lines are parsed separately: a ledger that several tools append to mixes delimiters, and an unclosed quote must not swallow the
//! entries after it. An ambiguous line counts under each interpretation, because a missed entry allows a second redrive.

use crate::evidence::ledger::Entry;
use crate::evidence::text::is_damaged;
use crate::read::time::read_time;
use csv::{Position, Reader, ReaderBuilder, StringRecord};
use std::io::{Cursor, SeekFrom};

const DELIMITERS: [u8; 5] = *b",;\t| ";

/// The separators of unquoted fields. One line may mix them.
const SEPARATORS: [char; 4] = [',', ';', '\t', ' '];

const QUOTES: [char; 7] = ['"', '\'', '`', '“', '”', '‘', '’'];

/// Header names, lowercase and without punctuation, the most specific first.
const ID_COLUMNS: [&str; 7] = ["operationid", "operation", "opid", "op", "idempotencykey", "id", "key"];
const COUNT_COLUMNS: [&str; 5] = ["redrives", "redrivecount", "redrivessofar", "count", "n"];

/// The column positions that a header row declares.
#[derive(Clone, Copy)]
struct Columns {
    id: usize,
    count: usize,
    time: Option<usize>,
}

impl Columns {
    fn of(cells: &StringRecord) -> Option<Self> {
        if cells.as_slice().contains(|it: char| it.is_ascii_digit()) {
            return None;
        }
        let letters =
            |cell: &str| cell.replace(|it: char| !it.is_ascii_alphabetic(), "").to_ascii_lowercase();
        let names: Vec<String> = cells.iter().map(letters).collect();
        let find = |wanted: &[&str]| wanted.iter().find_map(|it| names.iter().position(|name| name == it));
        let count = find(&COUNT_COLUMNS)?;
        let id = find(&ID_COLUMNS).or_else(|| names.iter().position(|name| name.ends_with("id")))?;
        let time = ["last", "redriven", "time", "date", "when"].iter().find_map(|word| {
            (0..names.len()).find(|at| *at != id && names[*at].contains(word) && !names[*at].ends_with("by"))
        });
        Some(Columns { id, count, time })
    }

    fn entry(self, cells: &StringRecord) -> Option<(&str, Entry)> {
        let mut entry = entry(cells.get(self.count)?, self.time.and_then(|at| cells.get(at)).unwrap_or(""))?;
        if self.time.is_none() {
            let others = cells.iter().enumerate().filter(|(at, _)| ![self.id, self.count].contains(at));
            entry.last = others.filter_map(|(_, cell)| timestamp(unquote(cell))).max();
        }
        Some((cells.get(self.id)?, entry))
    }
}

/// Parses the lines of one ledger in order.
pub(crate) struct LineParser {
    /// One CSV reader per delimiter, reused because building one costs far more than parsing a line.
    readers: [Option<Reader<Cursor<Vec<u8>>>>; DELIMITERS.len()],
    columns: Option<Columns>,
}

impl LineParser {
    pub(crate) fn new() -> Self {
        LineParser { readers: Default::default(), columns: None }
    }

    /// Each way to read a line as an ID and an entry. Empty for a blank line, a header or a prose comment; `None` if unreadable.
    pub(crate) fn parse(&mut self, line: &str) -> Option<Vec<(String, Entry)>> {
        // Below a header, a leading tab is an empty first cell.
        let has_empty_cell = self.columns.is_some_and(|it| it.id > 0) && line.starts_with('\t');
        let line = if has_empty_cell { line } else { trim(line) };
        let is_blank = line.split(SEPARATORS).all(|cell| matches!(cell, "" | "\"\""));
        if is_blank || line.starts_with("sep=") && line.len() <= 5 {
            return Some(Vec::new());
        }
        let is_comment = line.starts_with('#');
        let is_unclosed = line.starts_with('"') && line.matches('"').count() % 2 == 1;
        // An ID with terminal color codes, or in UTF-16 without a byte order mark, would never match.
        if is_unclosed || line.contains(['\0', '\u{1b}']) {
            return is_comment.then(Vec::new);
        }
        let rows = self.split(line);
        if let Some(columns) = rows.iter().find_map(Columns::of).filter(|_| !is_comment) {
            self.columns = Some(columns);
            return Some(Vec::new());
        }
        let mut found = Vec::new();
        for (id, entry) in rows.iter().filter_map(|cells| self.columns?.entry(cells)) {
            add(&mut found, id, entry);
        }
        if self.columns.is_none_or(|it| (it.id, it.count) == (0, 1)) {
            let mut positional = |id: &str, rest: &str| {
                let rest = rest.trim_matches(SEPARATORS);
                let (count, time) = rest.split_once(SEPARATORS).unwrap_or((rest, ""));
                // A `#` line is never an error, so an unreadable time must not hide its count.
                let count_only = || entry(count, "").filter(|it| is_comment && it.redrives > 0);
                if let Some(entry) = entry(count, time.trim_matches(SEPARATORS)).or_else(count_only) {
                    add(&mut found, id, entry);
                }
            };
            for cells in &rows {
                let rest: Vec<&str> = cells.iter().skip(1).collect();
                positional(cells.get(0).unwrap_or(""), &rest.join(" "));
            }
            let unquoted = line.trim_start_matches(SEPARATORS).split_once(SEPARATORS);
            if let Some((id, rest)) = unquoted.filter(|(id, _)| !id.starts_with('"') || id.ends_with('"')) {
                positional(id, rest);
            }
        }
        // Nor would one in another encoding.
        if found.iter().any(|(id, _)| is_damaged(id)) {
            found.clear();
        }
        (is_comment || !found.is_empty()).then_some(found)
    }

    /// The line's cells, split once for each delimiter that it contains.
    fn split(&mut self, line: &str) -> Vec<StringRecord> {
        // In `pay-71,about 1` the space is not a delimiter, so the count is unreadable.
        let splits_on_space =
            !line.contains([',', ';', '\t', '|']) || line.starts_with('"') && line.contains("\" ");
        let readers = DELIMITERS.into_iter().zip(&mut self.readers);
        readers
            .filter(|(delimiter, _)| {
                line.as_bytes().contains(delimiter) && (*delimiter != b' ' || splits_on_space)
            })
            .filter_map(|(delimiter, reader)| {
                let reader = reader.get_or_insert_with(|| {
                    ReaderBuilder::new()
                        .delimiter(delimiter)
                        .has_headers(false)
                        .flexible(true)
                        .from_reader(Cursor::default())
                });
                line.as_bytes().clone_into(reader.get_mut().get_mut());
                reader.seek_raw(SeekFrom::Start(0), Position::new()).ok()?;
                let mut cells = StringRecord::new();
                reader.read_record(&mut cells).ok()?.then_some(cells)
            })
            .collect()
    }
}

/// Adds an entry for the ID as written, and one for the ID without padding, quotes or a spreadsheet's `="007"` wrapper.
fn add(found: &mut Vec<(String, Entry)>, id: &str, entry: Entry) {
    let bare = unquote(id.strip_prefix("=\"").unwrap_or(id));
    for id in [id, bare] {
        if !bare.is_empty() && !found.iter().any(|it| it.0 == id && it.1 == entry) {
            found.push((id.to_owned(), entry));
        }
    }
}

/// Removes white space and invisible marks at both ends.
fn trim(text: &str) -> &str {
    text.trim_matches(|it: char| {
        it.is_whitespace() || matches!(it, '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{1a}')
    })
}

fn unquote(cell: &str) -> &str {
    trim(trim(cell).trim_matches(QUOTES))
}

fn entry(count: &str, time: &str) -> Option<Entry> {
    let count = unquote(count);
    // Spreadsheets and data frames write whole numbers as `2.0` or `2.00E+00`.
    let whole = || canonical::canonical_json(count.as_bytes()).ok()?.strip_suffix(".0")?.parse().ok();
    let redrives = count.parse().ok().or_else(whole)?;
    let last = match unquote(time) {
        "" | "null" | "NULL" | "\\N" => None,
        time => Some(timestamp(time)?),
    };
    Some(Entry { redrives, last })
}

/// Parses a year-first time. Missing parts take their latest value, so a deduplication window never ends early.
fn timestamp(text: &str) -> Option<i64> {
    let mut text = text.to_owned();
    if let Some(separator @ (b'-' | b'/' | b'.')) = text.as_bytes().get(4).copied()
        && text.as_bytes().get(7) == Some(&separator)
        && text.is_ascii()
    {
        text = text.replacen(char::from(separator), "-", 2);
        if text.len() == 10 {
            text.push_str("T23:59:59");
        } else if text.len() >= 16 && !text[16..].starts_with(':') {
            text.insert_str(16, ":59");
        }
    }
    read_time(&text).map(|(micros, _)| micros)
}
