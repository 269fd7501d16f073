//! Evidence files: CSV whose first column is an operation ID or a message ID.

use crate::compact;
use crate::error::{Error, ErrorKind, Location};
use crate::similar_id::{SPREADSHEET_DIGITS, is_scientific, spreadsheet_forms};
use csv::{ReaderBuilder, StringRecord};
use scanner::Input;
use serde::{Deserialize, Deserializer, Serialize};
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

/// An evidence file. The column `status` of `provider.csv` becomes the path `provider.status`.
///
/// It deserializes from `{name, text}`. Clones share the rows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Join {
    file: String,
    name: String,
    id_header: String,
    /// The path of each named column after the first.
    paths: Vec<String>,
    /// Sorted by ID.
    rows: Arc<[JoinRow]>,
}

#[derive(PartialEq, Eq, Debug)]
struct JoinRow {
    id: Box<str>,
    cells: Box<[Box<str>]>,
    line: u32,
}

/// The rows for a message's operation ID, and those for its message ID.
pub(crate) type MatchedRows = [Range<usize>; 2];

impl Join {
    /// Reads CSV with a header row, in UTF-8 or UTF-16, separated by commas, semicolons, tabs or pipes.
    ///
    /// # Errors
    /// When it is a workbook or malformed, or a spreadsheet has turned an ID into scientific notation.
    pub fn parse(input: Input<'_>) -> Result<Self, Error> {
        let error = |kind, detail: &str, line| Error::new(kind, detail).at(Location::new(input.name, line));
        let file = input.name.rsplit(['/', '\\']).next().unwrap_or_default();
        let name = file.rsplit_once('.').map_or(file, |(stem, _)| stem);
        let decoded = scanner::decode(input.bytes);
        if input.bytes.starts_with(b"PK\x03\x04")
            || decoded.invalid_at.is_some()
            || decoded.text.contains('\0')
            || decoded.text.trim_start().starts_with(['{', '[', '<'])
        {
            return Err(error(ErrorKind::JoinFormat, file, None));
        }
        let text = decoded.text.replace("\r\n", "\n").replace('\r', "\n");
        let mut records = records(&text);
        let Some((header_line, header)) = records.next() else {
            return Err(error(ErrorKind::JoinHeader, file, None));
        };
        let malformed = |line: u32| error(ErrorKind::JoinRow, &line.to_string(), Some(line));
        let header = header.ok_or_else(|| malformed(header_line))?;
        let header: Vec<&str> = header.iter().map(clean).collect();
        let columns: Vec<usize> = (1..header.len()).filter(|at| !header[*at].is_empty()).collect();
        let paths: Vec<String> = columns.iter().map(|at| format!("{name}.{}", header[*at])).collect();
        if header[0].is_empty()
            || compact::collect::<_, BTreeSet<_>>(paths.iter().map(String::as_str)).len() < paths.len()
        {
            return Err(error(ErrorKind::JoinHeader, file, Some(header_line)));
        }
        let mut rows = Vec::new();
        for (line, record) in records {
            let record = record.ok_or_else(|| malformed(line))?;
            let cell = |at| record.get(at).map_or("", clean);
            let is_stray = |at| !cell(at).is_empty() && header.get(at).is_none_or(|it: &&str| it.is_empty());
            // A row with another separator would otherwise be one long ID that matches nothing.
            let is_unsplit = record.len() == 1 && !columns.is_empty() && cell(0).contains([',', ';', '\t']);
            if cell(0).is_empty() || is_unsplit || (0..record.len()).any(is_stray) {
                return Err(malformed(line));
            }
            if is_scientific(cell(0)) {
                return Err(error(ErrorKind::MangledId, cell(0), Some(line)));
            }
            let present = columns.iter().take_while(|at| **at < record.len());
            let cells = present.map(|at| fold_boolean(cell(*at)).into()).collect();
            rows.push(JoinRow { id: cell(0).into(), cells, line });
        }
        rows.sort_by(|a, b| a.id.cmp(&b.id));
        let id_header = header[0].to_owned();
        Ok(Join { file: file.to_owned(), name: name.to_owned(), id_header, paths, rows: rows.into() })
    }

    /// The file name without its directory.
    pub fn file(&self) -> &str {
        &self.file
    }

    /// The first segment of its paths: the file name without its extension.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The path of each column after the first.
    pub fn paths(&self) -> &[String] {
        &self.paths
    }

    pub(crate) fn find(&self, id: &str) -> Range<usize> {
        let start = self.rows.partition_point(|row| *row.id < *id);
        start..start + self.rows[start..].iter().take_while(|row| *row.id == *id).count()
    }

    pub(crate) fn cell(&self, row: usize, column: usize) -> &str {
        self.rows[row].cells.get(column).map_or("", |cell| cell)
    }

    /// The row that has `id` as a spreadsheet saves it.
    fn find_mangled(&self, id: &str) -> Option<usize> {
        spreadsheet_forms(id)?.iter().find_map(|it| self.find(it).next())
    }

    /// The columns whose names suggest a failure reason.
    pub(crate) fn error_columns(&self) -> impl Iterator<Item = usize> {
        (0..self.paths.len()).filter(|at| {
            let header = self.paths[*at][self.name.len()..].to_ascii_lowercase();
            ["error", "exception", "failure", "reason"].iter().any(|word| header.contains(word))
        })
    }
}

impl<'de> Deserialize<'de> for Join {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        struct File {
            name: String,
            text: String,
        }
        let File { name, text } = File::deserialize(deserializer)?;
        Join::parse(Input::new(&name, text.as_bytes())).map_err(serde::de::Error::custom)
    }
}

/// The records that are not blank, each with its line. A malformed record is `None`.
fn records(text: &str) -> impl Iterator<Item = (u32, Option<StringRecord>)> {
    let first = text.lines().find(|line| !line.trim().is_empty()).unwrap_or_default();
    let declared = first.trim_start_matches('"').strip_prefix("sep=").and_then(|rest| rest.bytes().next());
    let unquoted: String = first.split('"').step_by(2).collect();
    let detected = b"\t;,|".iter().copied().find(|it| unquoted.as_bytes().contains(it));
    let mut reader = ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(declared.or(detected).unwrap_or(b','))
        .from_reader(text.as_bytes());
    let all = std::iter::from_fn(move || {
        let (start, mut record) = (reader.position().clone(), StringRecord::new());
        let result = reader.read_record(&mut record);
        if matches!(result, Ok(false)) {
            return None;
        }
        let range = usize::try_from(start.byte()).ok()?..usize::try_from(reader.position().byte()).ok()?;
        let raw = text.get(range).unwrap_or_default();
        let line = start.line() + raw.bytes().take_while(|it| *it == b'\n').count() as u64;
        // An unclosed quote swallows the rows after it.
        let is_unclosed = raw.matches('"').count() % 2 == 1 && record.as_slice().contains('\n');
        Some((u32::try_from(line).unwrap_or(u32::MAX), (result.is_ok() && !is_unclosed).then_some(record)))
    });
    all.filter(|(_, record)| record.as_ref().is_none_or(|it| !it.as_slice().trim().is_empty()))
        .skip(usize::from(declared.is_some()))
}

/// Removes padding, the quotes that follow padding, and the `="007"` that keeps a number as text.
fn clean(cell: &str) -> &str {
    let cell = cell.trim_matches(|it: char| it.is_whitespace() || matches!(it, '\u{feff}' | '\u{200b}'));
    let quoted = cell.strip_prefix('=').unwrap_or(cell).strip_prefix('"').and_then(|it| it.strip_suffix('"'));
    quoted.filter(|it| !it.contains('"')).unwrap_or(cell)
}

/// Spreadsheets save `true` as `TRUE`.
pub(crate) fn fold_boolean(text: &str) -> &str {
    ["true", "false"].into_iter().find(|it| it.eq_ignore_ascii_case(text)).unwrap_or(text)
}

/// How well an evidence file matches the export.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct JoinSummary {
    /// The first segment of its paths.
    pub name: String,
    /// The file name.
    pub file: String,
    /// The path of each column after the first.
    pub paths: Vec<String>,
    /// The rows below the header.
    pub rows: usize,
    /// The rows that name an exported message.
    pub matched_rows: usize,
    /// The messages that have a row.
    pub matched_messages: usize,
    /// The messages that have none.
    pub unmatched_messages: usize,
    /// The messages that are held because their rows disagree.
    pub conflicts: usize,
}

/// Counts a file's matches, and finds the faults that only the export's IDs reveal.
pub(crate) struct JoinTally<'a> {
    join: &'a Join,
    summary: JoinSummary,
    is_matched: Vec<bool>,
    mangled: BTreeSet<usize>,
    /// The rows whose ID equals that of an unmatched message if case is ignored.
    recased: BTreeSet<usize>,
    /// The index of a row for each lowercase ID. Built for the first unmatched message.
    by_lowercase_id: OnceCell<BTreeMap<String, usize>>,
    lacks_header: bool,
}

impl<'a> JoinTally<'a> {
    pub(crate) fn new(join: &'a Join) -> Self {
        let Join { file, name, paths, rows, .. } = join.clone();
        JoinTally {
            join,
            summary: JoinSummary { name, file, paths, rows: rows.len(), ..JoinSummary::default() },
            is_matched: vec![false; rows.len()],
            mangled: BTreeSet::new(),
            recased: BTreeSet::new(),
            by_lowercase_id: OnceCell::new(),
            lacks_header: false,
        }
    }

    pub(crate) fn add(&mut self, ids: [Option<&str>; 2], rows: &MatchedRows, is_conflict: bool) {
        self.lacks_header |= ids.contains(&Some(&self.join.id_header));
        self.summary.conflicts += usize::from(is_conflict);
        if rows.iter().all(Range::is_empty) {
            self.summary.unmatched_messages += 1;
            for id in ids.into_iter().flatten() {
                self.mangled.extend(self.join.find_mangled(id));
                self.recased.extend(self.find_ignoring_case(id));
            }
        } else {
            self.summary.matched_messages += 1;
        }
        for range in rows {
            self.is_matched[range.clone()].fill(true);
        }
    }

    fn find_ignoring_case(&self, id: &str) -> Option<usize> {
        let index =
            || compact::collect(self.join.rows.iter().map(|row| row.id.to_ascii_lowercase()).zip(0..));
        self.by_lowercase_id.get_or_init(index).get(&id.to_ascii_lowercase()).copied()
    }

    pub(crate) fn finish(self) -> Result<JoinSummary, Error> {
        let at = |line| Location::new(&self.join.file, Some(line));
        if self.lacks_header {
            return Err(Error::new(ErrorKind::JoinHeader, &self.join.file).at(at(1)));
        }
        // A rounded ID is ambiguous even if it equals another message's ID.
        let is_suspect = |row: &&usize| {
            !self.is_matched[**row]
                || self.join.rows[**row].id.len() > SPREADSHEET_DIGITS && self.has_only_rounded_ids()
        };
        if let Some(row) = self.mangled.iter().find(is_suspect).map(|at| &self.join.rows[*at]) {
            return Err(Error::new(ErrorKind::MangledId, &*row.id).at(at(row.line)));
        }
        if let Some(row) =
            self.recased.iter().find(|at| !self.is_matched[**at]).map(|at| &self.join.rows[*at])
        {
            return Err(Error::new(ErrorKind::IdCase, &*row.id).at(at(row.line)));
        }
        Ok(JoinSummary { matched_rows: self.is_matched.iter().filter(|it| **it).count(), ..self.summary })
    }

    fn has_only_rounded_ids(&self) -> bool {
        self.join.rows.iter().all(|row| row.id.trim_end_matches('0').len() <= SPREADSHEET_DIGITS)
    }
}
