//! Parses the CSV of an evidence file, and refuses one whose rows could be misread.

use crate::error::{Error, ErrorKind, Location};
use crate::evidence::join_header::{Layout, names_an_id};
use crate::evidence::text::{is_damaged, partly_decoded};
use csv::{ReaderBuilder, StringRecord};
use scanner::Input;
use std::collections::BTreeSet;

/// The maximum number of named columns.
const MAX_COLUMNS: usize = 1_000;

/// Names of a column that numbers the rows. Its values could equal numeric IDs.
const ROW_COUNTERS: [&str; 7] = ["#", "no", "no.", "row", "line", "index", "ลำดับ"];

/// The contents of an evidence file. A column is one that the header names.
#[derive(PartialEq, Eq, Debug)]
pub(super) struct Table {
    pub(super) headings: Vec<String>,
    pub(super) header_line: u32,
    /// The first later line that could be a header too, although it has no known heading.
    pub(super) possible_header_line: Option<u32>,
    /// The cells of each line above the header.
    pub(super) skipped: Vec<Vec<String>>,
    /// The data rows, in file order.
    pub(super) rows: Vec<TableRow>,
    /// The cells that the lines inside multi-line cells would have as rows. They are rows if the quotes are stray.
    pub(super) quoted_cells: Vec<QuotedCell>,
    /// For each column, the first line on which it has text in another encoding than UTF-8.
    pub(super) damaged_at: Vec<Option<u32>>,
}

#[derive(PartialEq, Eq, Debug)]
pub(super) struct TableRow {
    /// It ends at the row's last cell, so that a wide header does not make short rows large.
    cells: Box<[Box<str>]>,
    pub(super) line: u32,
}

impl TableRow {
    pub(super) fn cell(&self, column: usize) -> &str {
        #[cfg(test)]
        super::growth::count_step();
        self.cells.get(column).map_or("", |cell| cell)
    }

    pub(super) fn cells(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(AsRef::as_ref)
    }

    pub(super) fn width(&self) -> usize {
        self.cells.len()
    }
}

#[derive(PartialEq, Eq, Debug)]
pub(super) struct QuotedCell {
    pub(super) column: usize,
    pub(super) text: String,
    /// The line on which the row with the opening quote starts.
    pub(super) line: u32,
}

impl Table {
    /// `file` is the input's name without its directory.
    pub(super) fn parse(input: Input<'_>, file: &str) -> Result<Self, Error> {
        let error = |kind, detail: &str, line| Error::new(kind, detail).at(Location::new(input.name, line));
        let error_at = |kind, line: u32| error(kind, &line.to_string(), Some(line));
        let (text, has_other_encoding) = partly_decoded(input.bytes);
        let is_workbook = input.bytes.starts_with(b"PK\x03\x04");
        if !is_workbook && text.contains('\0') && scanner::decode(input.bytes).is_utf16_without_bom() {
            return Err(error_at(ErrorKind::NotUtf8, 1));
        }
        if is_workbook || text.contains('\0') || text.trim_start().starts_with(['{', '[', '<']) {
            return Err(error(ErrorKind::JoinFormat, file, None));
        }
        let text = scanner::blank_fences(text).replace("\r\n", "\n").replace('\r', "\n");
        let no_header = |line| error(ErrorKind::JoinHeader, file, line);
        let layout = Layout::of(&text).ok_or_else(|| no_header(None))?;
        let mut records = records(&text, &layout);
        let (header_line, header) = records.next().ok_or_else(|| no_header(None))?;
        let header = header.ok_or_else(|| error_at(ErrorKind::JoinRow, header_line))?;
        let header = Header::new(&header);
        if header.named.len() > MAX_COLUMNS {
            return Err(error(ErrorKind::JoinColumns, &MAX_COLUMNS.to_string(), Some(header_line)));
        }
        if !header.is_valid() {
            return Err(no_header(Some(header_line)));
        }

        let headings: Vec<String> = header.named.iter().map(|at| header.cells[*at].to_owned()).collect();
        let damage = |text: &str, line: u32| (has_other_encoding && is_damaged(text)).then_some(line);
        let mut damaged_at: Vec<_> = headings.iter().map(|it| damage(it, header_line)).collect();
        let (mut rows, mut quoted_cells) =
            (Vec::new(), header.quoted_cells(header.record, header_line, &layout));
        let (mut follows_digits, mut possible_header_line) = (false, None);
        for (line, record) in records {
            let record =
                record.filter(|it| header.fits(it)).ok_or_else(|| error_at(ErrorKind::JoinRow, line))?;
            if header.is_other_header(&record, follows_digits) {
                return Err(error_at(ErrorKind::SecondHeader, line));
            }
            if follows_digits && header.could_be_other_header(&record) {
                possible_header_line.get_or_insert(line);
            }
            follows_digits = has_digits(record.as_slice());
            quoted_cells.extend(header.quoted_cells(&record, line, &layout));
            let cells: Box<[Box<str>]> =
                header.named.iter().map_while(|at| record.get(*at)).map(|cell| clean(cell).into()).collect();
            for (first, cell) in damaged_at.iter_mut().zip(&cells) {
                *first = first.or_else(|| damage(cell, line));
            }
            rows.push(TableRow { cells, line });
        }
        Ok(Table {
            headings,
            header_line,
            possible_header_line,
            skipped: layout.skipped,
            rows,
            quoted_cells,
            damaged_at,
        })
    }

    /// The first column, unless that numbers the rows.
    pub(super) fn default_id_column(&self) -> usize {
        let is_counter = ROW_COUNTERS.iter().any(|it| it.eq_ignore_ascii_case(&self.headings[0]));
        usize::from(is_counter && self.headings.len() > 1)
    }
}

/// The header row, with its unnamed cells.
struct Header<'a> {
    record: &'a StringRecord,
    cells: Vec<&'a str>,
    /// The positions of the cells that are not empty.
    named: Vec<usize>,
    headings: BTreeSet<&'a str>,
}

impl<'a> Header<'a> {
    fn new(record: &'a StringRecord) -> Self {
        let cells: Vec<&str> = record.iter().map(clean).collect();
        let named: Vec<usize> = (0..cells.len()).filter(|at| !cells[*at].is_empty()).collect();
        let headings = named.iter().map(|at| cells[*at]).collect();
        Header { record, cells, named, headings }
    }

    fn is_valid(&self) -> bool {
        // A data frame export, as from pandas, has its index in an unnamed first column.
        let lacks_id = self.cells.first().is_none_or(|it| it.is_empty()) && self.named.len() < 2;
        // Two headings in another encoding can look the same, but no rule can read either.
        let mut seen = BTreeSet::new();
        let mut intact = self.named.iter().map(|at| self.cells[*at]).filter(|it| !is_damaged(it));
        !lacks_id && intact.all(|heading| seen.insert(heading))
    }

    /// Whether each of a record's values is below a heading.
    fn fits(&self, record: &StringRecord) -> bool {
        let is_stray = |(at, cell): (usize, &str)| {
            !clean(cell).is_empty() && self.cells.get(at).is_none_or(|it| it.is_empty())
        };
        // A row with another separator would otherwise be one long ID that matches nothing.
        let is_unsplit =
            record.len() == 1 && self.named.len() > 1 && clean(&record[0]).contains([',', ';', '\t']);
        !is_unsplit && !record.iter().enumerate().skip(1).any(is_stray)
    }

    /// Whether a record starts a table with other columns. The same header again, as on each page of a report, is harmless.
    fn is_other_header(&self, record: &StringRecord, follows_digits: bool) -> bool {
        let cells = || record.iter().map(clean);
        let is_heading = |cell: &&str| self.headings.contains(cell) && !is_damaged(cell);
        let repeats_headings = cells().filter(is_heading).nth(1).is_some();
        let looks_like_header = follows_digits && !has_digits(record.as_slice()) && cells().any(names_an_id);
        (repeats_headings || looks_like_header) && !self.is_repeated_by(record)
    }

    /// Whether a record has several words and no number, as a header in any language does.
    fn could_be_other_header(&self, record: &StringRecord) -> bool {
        let has_several_cells = || record.iter().filter(|cell| !clean(cell).is_empty()).nth(1).is_some();
        !has_digits(record.as_slice()) && has_several_cells() && !self.is_repeated_by(record)
    }

    fn is_repeated_by(&self, record: &StringRecord) -> bool {
        record.iter().zip(&self.cells).all(|(cell, heading)| clean(cell) == *heading)
    }

    fn quoted_cells(&self, record: &StringRecord, line: u32, layout: &Layout) -> Vec<QuotedCell> {
        let mut found = Vec::new();
        for (position, cell) in record.iter().enumerate().filter(|(_, cell)| cell.contains('\n')) {
            // The first line continues the row that has the opening quote.
            let starts = std::iter::once(position).chain(std::iter::repeat(0));
            for (start, text) in starts.zip(cell.split('\n')) {
                for (at, text) in (start..).zip(text.split(char::from(layout.delimiter))) {
                    if let Ok(column) = self.named.binary_search(&at) {
                        found.push(QuotedCell { column, text: clean(text).to_owned(), line });
                    }
                }
            }
        }
        found
    }
}

fn has_digits(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_digit())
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
