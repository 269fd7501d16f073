//! Evidence files: CSV with a column of operation IDs or message IDs.

use crate::Notice;
use crate::error::{Error, ErrorKind, Location};
use crate::evidence::join_header::Layout;
use crate::evidence::similar_id::{SPREADSHEET_DIGITS, is_scientific, spreadsheet_forms};
use crate::sort::SortByIndex as _;
use csv::{ReaderBuilder, StringRecord};
use scanner::Input;
use serde::{Deserialize, Deserializer, Serialize};
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

/// Names of a column that numbers the rows. Its values could equal numeric IDs.
const ROW_COUNTERS: [&str; 7] = ["#", "no", "no.", "row", "line", "index", "ลำดับ"];

/// An evidence file. The column `status` of `provider.csv` becomes the path `provider.status`.
///
/// It deserializes from `{name, text}`. Clones share the rows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Join {
    /// The input's name, for errors.
    input: String,
    file: String,
    name: String,
    /// The path of each named column.
    columns: Vec<String>,
    /// The paths in `columns`, without the ID column's.
    paths: Vec<String>,
    id_column: usize,
    is_id_column_chosen: bool,
    header_line: u32,
    /// The cells of each line above the header.
    skipped: Vec<Vec<String>>,
    /// The data rows, sorted by ID.
    rows: Arc<[JoinRow]>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct JoinRow {
    id: Box<str>,
    /// One cell per named column. The ID column's cell is empty, because its value is moved to `id`.
    cells: Box<[Box<str>]>,
    line: u32,
}

/// The rows for a message's operation ID, and those for its message ID.
pub(crate) type MatchedRows = [Range<usize>; 2];

impl Join {
    /// Reads CSV with a header row, in UTF-8 or UTF-16, separated by commas, semicolons, tabs or pipes. Lines above the header
    /// are skipped. The analysis finds and checks the ID column, since that needs the export.
    ///
    /// # Errors
    /// When the file is not CSV, such as a workbook, or its header or a row is malformed.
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
        let text = scanner::blank_fences(decoded.text).replace("\r\n", "\n").replace('\r', "\n");
        let no_header = |line| error(ErrorKind::JoinHeader, file, line);
        let layout = Layout::of(&text).ok_or_else(|| no_header(None))?;
        let mut records = records(&text, &layout);
        let (header_line, header) = records.next().ok_or_else(|| no_header(None))?;
        let malformed = |line: u32| error(ErrorKind::JoinRow, &line.to_string(), Some(line));
        let header = header.ok_or_else(|| malformed(header_line))?;
        let header: Vec<&str> = header.iter().map(clean).collect();
        let named: Vec<usize> = (0..header.len()).filter(|at| !header[*at].is_empty()).collect();
        let columns: Vec<String> = named.iter().map(|at| format!("{name}.{}", header[*at])).collect();
        // A data frame export, as from pandas, has its index in an unnamed first column.
        let lacks_id = header.first().is_none_or(|it| it.is_empty()) && named.len() < 2;
        if lacks_id || columns.iter().collect::<BTreeSet<_>>().len() < columns.len() {
            return Err(no_header(Some(header_line)));
        }
        let is_counter = ROW_COUNTERS.iter().any(|it| it.eq_ignore_ascii_case(header[0]));
        let id_column = usize::from(is_counter && named.len() > 1);
        let mut rows = Vec::new();
        for (line, record) in records {
            let record = record.ok_or_else(|| malformed(line))?;
            let cell = |at| record.get(at).map_or("", clean);
            let is_stray = |at| !cell(at).is_empty() && header.get(at).is_none_or(|it: &&str| it.is_empty());
            // A row with another separator would otherwise be one long ID that matches nothing.
            let is_unsplit = record.len() == 1 && named.len() > 1 && cell(0).contains([',', ';', '\t']);
            if is_unsplit || (1..record.len()).any(is_stray) {
                return Err(malformed(line));
            }
            let mut cells: Box<[Box<str>]> = named.iter().map(|at| cell(*at).into()).collect();
            rows.push(JoinRow { id: std::mem::take(&mut cells[id_column]), cells, line });
        }
        let join = Join {
            input: input.name.to_owned(),
            file: file.to_owned(),
            name: name.to_owned(),
            columns,
            paths: Vec::new(),
            id_column,
            is_id_column_chosen: false,
            header_line,
            skipped: layout.skipped,
            rows: Arc::default(),
        };
        Ok(join.indexed(rows))
    }

    fn indexed(self, mut rows: Vec<JoinRow>) -> Self {
        rows.sort_by(|a, b| a.id.cmp(&b.id));
        let paths = self.data_columns().map(|(_, path)| path.to_owned()).collect();
        Join { paths, rows: rows.into(), ..self }
    }

    /// The same file, matched by another column.
    pub(crate) fn with_id_column(&self, id_column: usize) -> Self {
        let mut rows = self.rows.to_vec();
        for row in &mut rows {
            row.cells[self.id_column] = std::mem::take(&mut row.id);
            row.id = std::mem::take(&mut row.cells[id_column]);
        }
        Join { id_column, is_id_column_chosen: true, ..self.clone() }.indexed(rows)
    }

    pub(crate) fn id_column(&self) -> usize {
        self.id_column
    }

    pub(crate) fn may_have_other_id_column(&self) -> bool {
        !self.is_id_column_chosen && self.columns.len() > 1 && !self.rows.is_empty()
    }

    /// The fields of the export whose values this file has, those with the most such values first.
    pub fn matching_paths(&self, analysis: &crate::Analysis<'_>) -> Vec<String> {
        use crate::evidence::leaves::{beside_body, of_body};
        let cells = self.rows.iter().flat_map(|row| row.cells.iter().chain([&row.id]));
        let cells: BTreeSet<&str> = cells.map(AsRef::as_ref).filter(|it: &&str| !it.is_empty()).collect();
        let mut found = BTreeMap::<String, BTreeSet<&str>>::new();
        for (message, export) in (0..analysis.rows().len()).filter_map(|at| analysis.reread(at)) {
            let metadata = beside_body(&message, message.place.text_in(export));
            for (path, value) in of_body(&message).into_iter().chain([metadata]).flat_map(|it| it.values) {
                if let Some(cell) = cells.get(value.as_str()) {
                    found.entry(path).or_default().insert(cell);
                }
            }
        }
        // One shared value, such as a currency, is a coincidence if another field has several.
        let has_several = found.values().any(|it| it.len() > 1);
        let mut found: Vec<_> = found.into_iter().filter(|(_, it)| !has_several || it.len() > 1).collect();
        found.sort_by_index(|(_, values)| std::cmp::Reverse(values.len()));
        found.into_iter().map(|(path, _)| path).collect()
    }

    /// The columns in which `is_id` accepts a cell.
    pub(crate) fn columns_with(&self, is_id: impl Fn(&str) -> bool) -> Vec<usize> {
        let is_match = |cell: &str| !cell.is_empty() && is_id(cell);
        let has_id = |column: &usize| (0..self.rows.len()).any(|row| is_match(self.cell(row, *column)));
        (0..self.columns.len()).filter(has_id).collect()
    }

    /// Fails at the first row whose ID is missing, has terminal color codes or is in scientific notation.
    pub(crate) fn check_ids(&self) -> Result<(), Error> {
        let is_unreadable = |row: &JoinRow| row.id.is_empty() || row.id.contains('\u{1b}');
        let faulty = self.rows.iter().filter(|row| is_unreadable(row) || is_scientific(&row.id));
        match faulty.min_by_key(|row| row.line) {
            None => Ok(()),
            Some(row) if is_unreadable(row) => {
                Err(self.error(ErrorKind::JoinRow, &row.line.to_string(), row.line))
            }
            Some(row) => Err(self.error(ErrorKind::MangledId, &row.id, row.line)),
        }
    }

    fn error(&self, kind: ErrorKind, detail: &str, line: u32) -> Error {
        Error::new(kind, detail).at(Location::new(&self.input, Some(line)))
    }

    /// Reports an ID column other than the first, and lines above the header.
    pub(crate) fn notices(&self) -> impl Iterator<Item = Notice> {
        let column = (self.id_column > 0).then(|| ("id_column", self.columns[self.id_column].clone()));
        let header = (!self.skipped.is_empty())
            .then(|| ("skipped_lines", format!("{}:{}", self.file, self.header_line)));
        column.into_iter().chain(header).map(|(code, subject)| Notice { code, subject })
    }

    /// The file name without its directory.
    pub fn file(&self) -> &str {
        &self.file
    }

    /// The first segment of its paths: the file name without its extension.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The path of each column other than the ID column.
    pub fn paths(&self) -> &[String] {
        &self.paths
    }

    pub(crate) fn columns(&self) -> &[String] {
        &self.columns
    }

    /// The index and path of each column other than the ID column.
    pub(crate) fn data_columns(&self) -> impl Iterator<Item = (usize, &str)> + Clone {
        self.columns.iter().map(String::as_str).enumerate().filter(|(at, _)| *at != self.id_column)
    }

    /// The index of the column with this path, or else of the only column that matches it if case is ignored.
    pub(crate) fn column(&self, path: &str) -> Option<usize> {
        let mut similar = (0..self.columns.len()).filter(|at| self.columns[*at].eq_ignore_ascii_case(path));
        self.columns
            .iter()
            .position(|it| it == path)
            .or_else(|| similar.next().filter(|_| similar.next().is_none()))
    }

    pub(crate) fn find(&self, id: &str) -> Range<usize> {
        let start = self.rows.partition_point(|row| *row.id < *id);
        start..start + self.rows[start..].iter().take_while(|row| *row.id == *id).count()
    }

    pub(crate) fn cell(&self, row: usize, column: usize) -> &str {
        let row = &self.rows[row];
        if column == self.id_column { &row.id } else { fold_boolean(&row.cells[column]) }
    }

    /// Finds the row whose ID is `id` as a spreadsheet would rewrite it.
    fn find_mangled(&self, id: &str) -> Option<usize> {
        spreadsheet_forms(id)?.iter().find_map(|it| self.find(it).next())
    }

    /// The columns whose names suggest a failure reason.
    pub(crate) fn error_columns(&self) -> impl Iterator<Item = usize> {
        self.data_columns().filter_map(|(at, path)| {
            let header = path[self.name.len()..].to_ascii_lowercase();
            ["error", "exception", "failure", "reason"].iter().any(|word| header.contains(word)).then_some(at)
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

/// The non-blank records, starting at the header, with their line numbers. A malformed record is `None`.
fn records<'a>(
    text: &'a str,
    layout: &Layout,
) -> impl Iterator<Item = (u32, Option<StringRecord>)> + use<'a> {
    let (above, text) = text.split_at(layout.offset);
    let lines_above = above.matches('\n').count() as u64;
    let mut reader = ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(layout.delimiter)
        .from_reader(text.as_bytes());
    let all = std::iter::from_fn(move || {
        let (start, mut record) = (reader.position().clone(), StringRecord::new());
        let result = reader.read_record(&mut record);
        if matches!(result, Ok(false)) {
            return None;
        }
        let range = usize::try_from(start.byte()).ok()?..usize::try_from(reader.position().byte()).ok()?;
        let raw = text.get(range).unwrap_or_default();
        let line = lines_above + start.line() + raw.bytes().take_while(|it| *it == b'\n').count() as u64;
        // An unclosed quote swallows the rows after it.
        let is_unclosed = raw.matches('"').count() % 2 == 1 && record.as_slice().contains('\n');
        Some((u32::try_from(line).unwrap_or(u32::MAX), (result.is_ok() && !is_unclosed).then_some(record)))
    });
    all.filter(|(_, record)| record.as_ref().is_none_or(|it| !it.as_slice().trim().is_empty()))
}

/// Removes padding, the quotes that follow padding, and the `="007"` that keeps a number as text.
fn clean(cell: &str) -> &str {
    let cell = cell.trim_matches(|it: char| it.is_whitespace() || matches!(it, '\u{feff}' | '\u{200b}'));
    let quoted = cell.strip_prefix('=').unwrap_or(cell).strip_prefix('"').and_then(|it| it.strip_suffix('"'));
    quoted.filter(|it| !it.contains('"')).unwrap_or(cell)
}

/// Lowercases `true` and `false`, which spreadsheets save as `TRUE` and `FALSE`. Other text is unchanged.
pub(crate) fn fold_boolean(text: &str) -> &str {
    ["true", "false"].into_iter().find(|it| it.eq_ignore_ascii_case(text)).unwrap_or(text)
}

/// How well an evidence file matches the export.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct JoinSummary {
    /// The first segment of the file's paths: its name without the extension.
    pub name: String,
    /// The file name.
    pub file: String,
    /// The path of each column other than the ID column.
    pub paths: Vec<String>,
    /// The number of rows below the header.
    pub rows: usize,
    /// How many rows name an exported message.
    pub matched_rows: usize,
    /// How many messages have a row.
    pub matched_messages: usize,
    /// How many messages have no row.
    pub unmatched_messages: usize,
    /// How many messages are held because their rows disagree.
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
        // If a message's ID is in the header or above it, a data row was mistaken for the header or skipped.
        let Join { columns, id_column, name, skipped, .. } = self.join;
        let header = &columns[*id_column][name.len() + 1..];
        self.lacks_header |= ids
            .iter()
            .flatten()
            .any(|id| *id == header || skipped.iter().filter_map(|it| it.get(*id_column)).any(|it| it == id));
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
        let index = || self.join.rows.iter().map(|row| row.id.to_ascii_lowercase()).zip(0..).collect();
        self.by_lowercase_id.get_or_init(index).get(&id.to_ascii_lowercase()).copied()
    }

    /// Finds rewritten IDs among the unmatched rows. Such a row can contradict another row of the same message.
    fn compare_unmatched_rows<'i>(&mut self, ids: impl Iterator<Item = &'i str>) {
        let unmatched = (0..self.is_matched.len()).filter(|at| !self.is_matched[*at]);
        let unmatched: BTreeMap<_, _> =
            unmatched.map(|at| (self.join.rows[at].id.to_ascii_lowercase(), at)).collect();
        if unmatched.is_empty() {
            return;
        }
        let mut lowercase = String::new();
        for id in ids {
            id.trim().clone_into(&mut lowercase);
            lowercase.make_ascii_lowercase();
            self.recased.extend(unmatched.get(&lowercase));
            self.mangled.extend(spreadsheet_forms(id).iter().flatten().filter_map(|it| unmatched.get(it)));
        }
    }

    /// Returns the summary, or an error for a missing header or a rewritten ID. `ids` are the export's operation and message IDs.
    pub(crate) fn finish<'i>(mut self, ids: impl Iterator<Item = &'i str>) -> Result<JoinSummary, Error> {
        self.compare_unmatched_rows(ids);
        if self.lacks_header {
            return Err(self.join.error(ErrorKind::JoinHeader, &self.join.file, 1));
        }
        // A rounded ID is ambiguous even if it equals another message's ID.
        let is_suspect = |row: &&usize| {
            !self.is_matched[**row]
                || self.join.rows[**row].id.len() > SPREADSHEET_DIGITS && self.has_only_rounded_ids()
        };
        if let Some(row) = self.mangled.iter().find(is_suspect).map(|at| &self.join.rows[*at]) {
            return Err(self.join.error(ErrorKind::MangledId, &row.id, row.line));
        }
        if let Some(row) =
            self.recased.iter().find(|at| !self.is_matched[**at]).map(|at| &self.join.rows[*at])
        {
            return Err(self.join.error(ErrorKind::IdCase, &row.id, row.line));
        }
        Ok(JoinSummary { matched_rows: self.is_matched.iter().filter(|it| **it).count(), ..self.summary })
    }

    fn has_only_rounded_ids(&self) -> bool {
        self.join.rows.iter().all(|row| row.id.trim_end_matches('0').len() <= SPREADSHEET_DIGITS)
    }
}
