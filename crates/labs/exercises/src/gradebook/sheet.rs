//! Reads a spreadsheet, pasted or saved as CSV, into submissions.

use super::columns::{self, Role};
use super::seat::Seat;
use super::students::Identity;
use super::{Format, Options, SheetColumn, Submission, excerpt, names};
use crate::finder;

/// Only this many leading columns can identify a student. Codes are found in later columns too.
const MAX_COLUMNS: usize = 200;

/// The number of rows sampled to detect the delimiter.
const SAMPLE_ROWS: usize = 50;

const DELIMITERS: [(u8, Format); 3] =
    [(b'\t', Format::Tabs), (b';', Format::Semicolons), (b',', Format::Commas)];

pub(super) struct Cell {
    pub(super) text: String,
    pub(super) has_code: bool,
}

pub(super) struct Record {
    /// The line on which it starts, from 1.
    line: u32,
    pub(super) cells: Vec<Cell>,
}

impl Record {
    pub(super) fn has_code(&self) -> bool {
        self.cells.iter().any(|cell| cell.has_code)
    }

    fn texts(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(|cell| cell.text.as_str())
    }

    /// Whether it is a totals row or a Markdown code fence, which would otherwise become a student.
    fn is_decoration(&self) -> bool {
        let first = self.texts().map(str::trim).find(|text| !text.is_empty()).unwrap_or_default();
        let label = first.trim_end_matches(':');
        !self.has_code()
            && (label.eq_ignore_ascii_case("total") || label == "รวม" || first.starts_with("```"))
    }
}

pub(super) struct Sheet {
    pub(super) format: Format,
    pub(super) has_header: bool,
    pub(super) columns: Vec<SheetColumn>,
    pub(super) submissions: Vec<Submission>,
}

/// The rows that are not empty.
fn records(text: &str, delimiter: u8) -> impl Iterator<Item = Record> {
    let reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(delimiter)
        .from_reader(text.as_bytes());
    let record = |record: csv::ByteRecord| {
        let position = record.position()?;
        // A record's position precedes the blank lines that the reader skips.
        let rest = text.as_bytes().get(usize::try_from(position.byte()).ok()?..)?;
        let blank = rest.iter().take_while(|it| **it == b'\n').count();
        let cell = |bytes| {
            let text = String::from_utf8_lossy(bytes).into_owned();
            Cell { has_code: !finder::find(&text).is_empty(), text }
        };
        let line = u32::try_from(position.line()).ok()? + u32::try_from(blank).ok()?;
        Some(Record { line, cells: record.iter().map(cell).collect() })
    };
    reader
        .into_byte_records()
        .flatten()
        .filter_map(record)
        .filter(|it| it.texts().any(|text| !text.trim().is_empty()))
}

fn width(records: &[Record]) -> usize {
    records.iter().map(|record| record.cells.len()).max().unwrap_or(0).min(MAX_COLUMNS)
}

fn sample(text: &str, delimiter: u8) -> Vec<Record> {
    records(text, delimiter).take(SAMPLE_ROWS).collect()
}

/// The first delimiter that yields a header row with tabular rows below it, and the corresponding format.
pub(super) fn delimiter_by_header(text: &str) -> Option<(u8, Format)> {
    DELIMITERS.into_iter().find(|(delimiter, _)| {
        let sample = sample(text, *delimiter);
        // "Send your name, then your code" above a chat is not a header.
        columns::find_header(&sample).map(|header| &sample[header + 1..]).is_some_and(|rows| {
            is_tabular(rows, 2) && rows.iter().filter(|row| row.cells.len() > 1).count() * 2 >= rows.len()
        })
    })
}

/// Whether the rows with a code also have a cell without one. One such row in every `tolerance` may be an exception.
fn is_tabular(records: &[Record], tolerance: usize) -> bool {
    let coded = records.iter().filter(|record| record.has_code());
    let is_split = |record: &&Record| record.cells.iter().any(|cell| !cell.has_code);
    coded.clone().filter(|record| !is_split(record)).count() * tolerance <= coded.count()
}

/// The first delimiter that yields tabular rows with a column whose values identify students, and the corresponding format.
pub(super) fn delimiter_by_values(text: &str) -> Option<(u8, Format)> {
    DELIMITERS.into_iter().find(|(delimiter, _)| {
        let sample = sample(text, *delimiter);
        // A plain list may have commas in some lines, but rarely tabs.
        let is_list = |record: &Record| {
            record.texts().next().is_some_and(|it| it.contains(": ") && *delimiter != b'\t')
        };
        is_tabular(&sample, if *delimiter == b'\t' { 2 } else { 10 })
            && !sample.iter().any(|record| record.has_code() && is_list(record))
            && width(&sample) > 1
            && columns::roles(None, &sample, width(&sample)).0.iter().any(|role| *role != Role::Other)
    })
}

/// The delimiter that splits the most rows.
pub(super) fn likeliest_delimiter(text: &str) -> (u8, Format) {
    let split = |(delimiter, _): &(u8, Format)| {
        sample(text, *delimiter).iter().filter(|it| it.cells.len() > 1).count()
    };
    DELIMITERS.into_iter().rev().max_by_key(split).unwrap_or(DELIMITERS[0])
}

pub(super) fn read(text: &str, (delimiter, format): (u8, Format), options: &Options) -> Sheet {
    let records: Vec<Record> = records(text, delimiter).collect();
    let header = match options.has_header {
        Some(false) => None,
        Some(true) => {
            columns::find_header(&records).or(records.first().filter(|it| !it.has_code()).map(|_| 0))
        }
        None => columns::find_header(&records),
    };
    let (header, rows) = header.map_or((None, &records[..]), |at| (records.get(at), &records[at + 1..]));
    let width = width(&records);
    let is_chosen = options.roles.len() == width;
    let (roles, is_certain) =
        if is_chosen { (options.roles.clone(), true) } else { columns::roles(header, rows, width) };
    let column = |(index, role): (usize, &Role)| {
        let text = |record: &Record| {
            record.texts().nth(index).map(str::trim).filter(|it| !it.is_empty()).map(excerpt)
        };
        SheetColumn {
            heading: header.and_then(text).unwrap_or_default(),
            example: rows.iter().find_map(text).unwrap_or_default(),
            role: *role,
        }
    };
    let mut submissions = Vec::new();
    let is_header = |row: &Record| header.is_some_and(|header| header.texts().eq(row.texts()));
    for row in rows.iter().filter(|row| !is_header(row) && !row.is_decoration()) {
        let identity = identity(row, &roles, header.is_some() || is_chosen);
        add(row, identity, !is_certain, char::from(delimiter), &mut submissions);
    }
    Sheet {
        format,
        has_header: header.is_some(),
        columns: roles.iter().enumerate().map(column).collect(),
        submissions,
    }
}

/// The student that a row identifies. If `is_marked`, a heading or the teacher chose the name column, so any text in it is a name.
fn identity(row: &Record, roles: &[Role], is_marked: bool) -> Option<Identity> {
    let cells = |role| row.cells.iter().zip(roles).filter(move |(_, it)| **it == role).map(|(cell, _)| cell);
    let text = |role| {
        let parts: Vec<&str> =
            cells(role).filter(|cell| !cell.has_code).map(|cell| cell.text.as_str()).collect();
        // A dash or "n/a" is a way to leave a required field empty.
        let is_empty = |text: &str| {
            text.chars().all(|it| matches!(it, '-' | '–' | '.' | '?' | '0' | ' '))
                || ["n/a", "none", "anonymous", "ไม่มี"].iter().any(|it| it.eq_ignore_ascii_case(text))
                || names::is_title(text)
        };
        names::marked(&parts.join(" ")).filter(|text| !is_empty(text)).unwrap_or_default()
    };
    let (mut id, mut name) = (text(Role::Id), text(Role::Name));
    if !roles.contains(&Role::Id) {
        let (own_id, own_name) = names::split_id(&name);
        (id, name) = (own_id.to_owned(), own_name.to_owned());
    }
    if !is_marked {
        let is_id = id.contains(|it: char| it.is_ascii_digit());
        if !is_id {
            id.clear();
        }
        if !is_id && !names::may_be_name(&name) {
            name.clear();
        }
    }
    let (room, seat) = (text(Role::Room), text(Role::Seat));
    let seat = seat.trim_start_matches('0');
    let place = format!("{room} #{seat}").trim_matches([' ', '#']).to_owned();
    if id.is_empty() && !room.is_empty() && !seat.is_empty() {
        id.clone_from(&place);
    }
    let email = text(Role::Email);
    if [&id, &name, &email].iter().all(|it| it.is_empty()) {
        return None;
    }
    let seat = roles.contains(&Role::Seat).then(|| Seat::new(&room, seat, place.clone(), row.line));
    Some(Identity { id, name, email, place, seat, hand_in_id: String::new() })
}

/// Adds a row's submission. An unclosed quote makes the following rows part of one cell: their codes have no owner.
fn add(
    row: &Record,
    identity: Option<Identity>,
    is_guessed: bool,
    delimiter: char,
    submissions: &mut Vec<Submission>,
) {
    let source = excerpt(&row.texts().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" | "));
    let mut own = Submission { identity, is_guessed, line: row.line, source, ..Submission::default() };
    let mut swallowed = Vec::new();
    let mut number = row.line;
    for cell in row.texts() {
        for (index, line) in cell.split('\n').enumerate() {
            number += u32::from(index > 0);
            let found = finder::find(line);
            let before = &line[..found.first().map_or(0, |it| it.start)];
            let is_row = index > 0 && before.trim_start_matches(delimiter).contains(delimiter);
            let is_row = is_row && (delimiter == '\t' || !before.contains(", ") || row.cells.len() == 2);
            let codes = found.into_iter().map(|found| (number, found));
            if is_row || !swallowed.is_empty() {
                swallowed.push(Submission {
                    line: number,
                    source: excerpt(line),
                    codes: codes.collect(),
                    ..Submission::default()
                });
            } else {
                own.codes.extend(codes);
            }
        }
    }
    submissions.push(own);
    submissions.append(&mut swallowed);
}
