//! The gradebook: turns a class's spreadsheet or chat into a table with one row per student and one column per exercise.
//!
//! [`Gradebook::read`] finds every code and its owner. The caller replays [`Gradebook::codes`], each with the exercise
//! set that it names, and [`Gradebook::grade`] turns the verdicts into a [`Table`].
//!
//! ```
//! use exercises::gradebook::{Catalog, Gradebook, Options};
//! let chat = "10:32\tMalee\tHere it is dlq1.first-contact.1.c..tnD23tc!";
//! let mut book = Gradebook::read(chat.as_bytes(), &Options::default()).unwrap();
//! assert_eq!(book.codes(), ["dlq1.first-contact.1.c..tnD23tc"]);
//! book.record("dlq1.first-contact.1.c..tnD23tc", exercises::Verdict::Right, Some(1));
//! let mut catalog = Catalog::default();
//! catalog.add_set("levels", &["first-contact"], false);
//! let table = book.grade(&catalog);
//! assert_eq!((table.students[0].name.as_str(), table.students[0].total), ("Malee", 1));
//! ```

mod decode;
mod names;
mod headers;
pub(crate) mod chat;
mod columns;
mod seat;
mod sheet;
mod quotations;
mod students;
mod namesakes;
mod shared_seats;
mod id_formats;
mod seating;
mod name_order;
mod pairs;
mod doubts;
mod damaged;
mod hand_ins;
mod table;

pub use columns::Role;
pub use decode::Encoding;
pub use doubts::{Doubt, DoubtKind};
pub use hand_ins::BrokenHandIn;
pub use table::{Catalog, Column, ColumnGroup, Mark, Problem, SharedCode, StudentRow, Table, Unattributed};

use crate::finder::{self, Found, Kind};
use crate::{MAX_BYTES, MAX_LINES, Row, Verdict};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use students::{Identity, Student};

/// The maximum number of students in an input.
pub const MAX_STUDENTS: usize = 5_000;

/// The maximum number of characters shown from a line.
const MAX_EXCERPT: usize = 160;

/// Why an input was not read. No part of it is graded.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// It exceeds [`MAX_BYTES`], [`MAX_LINES`] or [`MAX_STUDENTS`].
    TooLarge,
    /// It is an Excel or `OpenDocument` workbook, or another ZIP archive.
    Workbook,
    /// It is not UTF-8, UTF-16 or Windows-874 text.
    UnknownEncoding,
}

/// The format that was read.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Format {
    /// Cells pasted from a spreadsheet.
    Tabs,
    /// CSV with commas.
    Commas,
    /// CSV with semicolons.
    Semicolons,
    /// LINE's exported chat history, with tabs around the sender.
    LineExport,
    /// LINE for desktop, with spaces around the sender.
    LineDesktop,
    /// A timestamp, then `Name: text`.
    WhatsApp,
    /// Zoom's meeting chat.
    Zoom,
    /// The sender and a time above the message, as in Discord, Slack, Teams and Telegram.
    SenderAbove,
    /// Plain lines with a name and codes.
    List,
    /// Only hand-ins, which name their students whatever surrounds them.
    HandIns,
}

/// The teacher's corrections to what is detected.
#[derive(Clone, Default, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Options {
    /// Whether the input is a spreadsheet; by default it is detected.
    pub is_sheet: Option<bool>,
    /// Whether a spreadsheet has a header row; by default it is detected.
    pub has_header: Option<bool>,
    /// The role of each column. Ignored in favor of detection unless it has exactly one entry per column.
    pub roles: Vec<Role>,
    /// For a chat, the students' names as it shows them, one per line. May be empty.
    pub class_list: String,
    /// The [key](Doubt::key) of each doubt that the teacher has answered, and whether its rows are the same student.
    pub answers: Vec<(String, bool)>,
}

/// How the input was read.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Reading {
    /// The format.
    pub format: Format,
    /// The text encoding.
    pub encoding: Encoding,
    /// Whether a spreadsheet has a header row.
    pub has_header: bool,
    /// A spreadsheet's columns; empty for a chat.
    pub columns: Vec<SheetColumn>,
}

/// A column of the teacher's spreadsheet.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SheetColumn {
    /// Empty without a header row.
    pub heading: String,
    /// The column's first non-empty value.
    pub example: String,
    /// The column's detected or chosen role.
    pub role: Role,
}

/// A spreadsheet's row, a chat's line or a hand-in.
#[derive(Default, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
struct Submission {
    identity: Option<Identity>,
    /// The sender of a chat's line.
    sender: Option<chat::Sender>,
    /// Whether the owner was inferred from the layout.
    is_guessed: bool,
    /// Whether this is a hand-in, or contained one that was extracted.
    has_hand_in: bool,
    is_hand_in: bool,
    /// Whether it is a hand-in that lacks some of its lines.
    is_incomplete: bool,
    /// The name in a hand-in or a chat's line, if it may differ from the name in `identity`.
    other_name: Option<String>,
    line: u32,
    /// An excerpt of the submission's text or, for a hand-in, the student's ID and name.
    source: String,
    /// The codes, each with its own line number, since a cell can span several lines.
    codes: Vec<(u32, Found)>,
}

/// A class's submissions, and the verdicts recorded so far.
#[derive(Debug)]
pub struct Gradebook {
    reading: Reading,
    submissions: Vec<Submission>,
    students: Vec<Student>,
    /// The index of each submission's student.
    owners: Vec<Option<usize>>,
    doubts: Vec<Doubt>,
    broken_hand_ins: Vec<BrokenHandIn>,
    /// The verdict and the actions used, for each distinct intact code.
    verdicts: BTreeMap<String, (Verdict, Option<u32>)>,
}

impl Gradebook {
    /// Reads a spreadsheet, a CSV file, a chat or a list.
    ///
    /// # Errors
    /// See [`Refusal`].
    pub fn read(bytes: &[u8], options: &Options) -> Result<Self, Refusal> {
        if bytes.len() > MAX_BYTES {
            return Err(Refusal::TooLarge);
        }
        let (text, encoding) = decode::decode(bytes)?;
        if text.lines().count() > MAX_LINES {
            return Err(Refusal::TooLarge);
        }
        let (mut reading, mut submissions) = submissions(&finder::unwrapped(&text), encoding, options);
        let is_sheet = !reading.columns.is_empty();
        let has_bare_codes = submissions.iter().flat_map(|it| &it.codes).any(|(_, it)| !it.kind.is_hand_in());
        if !is_sheet && !has_bare_codes && submissions.iter().any(|it| !it.codes.is_empty()) {
            reading.format = Format::HandIns;
        }
        let hand_ins::Extracted { lines, incomplete, disagreements } =
            hand_ins::extract(&mut submissions, is_sheet);
        let answers: doubts::Answers = gather(options.answers.iter().map(|(key, is_one)| (&**key, *is_one)));
        let namesakes = namesakes::separate(&mut submissions, &reading.columns, &answers);
        let (mut students, mut owners) = students::group(&submissions);
        let doubts =
            doubts::resolve(&submissions, &disagreements, namesakes, &answers, &mut students, &mut owners);
        if students.len() > MAX_STUDENTS {
            return Err(Refusal::TooLarge);
        }
        let class = damaged::Class { lines: &lines, submissions: &submissions, owners: &owners };
        let mut broken_hand_ins = [class.flag_damaged(&mut students), incomplete].concat();
        broken_hand_ins.sort_by_key(|it| it.line);
        let mut verdicts = BTreeMap::new();
        for (_, found) in submissions.iter().flat_map(|it| &it.codes).filter(|(_, it)| it.kind == Kind::Code)
        {
            verdicts.insert(found.text.clone(), (Verdict::UnknownLevel, None));
        }
        Ok(Gradebook { reading, submissions, students, owners, doubts, broken_hand_ins, verdicts })
    }

    /// How the input was read.
    pub fn reading(&self) -> &Reading {
        &self.reading
    }

    /// Each distinct code whose checksum matches. Until its verdict is recorded, its exercise counts as unknown.
    pub fn codes(&self) -> Vec<&str> {
        self.verdicts.keys().map(String::as_str).collect()
    }

    /// Records the result of replaying one of [`Gradebook::codes`]. Any other code is ignored.
    pub fn record(&mut self, code: &str, verdict: Verdict, used: Option<u32>) {
        if let Some(known) = self.verdicts.get_mut(code) {
            *known = (verdict, used);
        }
    }

    /// A row for every completion code, including repeats, and for each spreadsheet row without a code, coding pass or hand-in.
    pub fn details(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        for (submission, owner) in self.submissions.iter().zip(&self.owners) {
            let identity = owner.map(|owner| &self.students[owner].identity);
            let name = identity.map_or_default(Identity::label);
            let row = |line, level: &str, (verdict, used), code: &str| Row {
                line,
                name: name.clone(),
                level: level.to_owned(),
                verdict,
                used,
                code: code.to_owned(),
            };
            let codes =
                submission.codes.iter().filter(|(_, it)| !matches!(it.kind, Kind::Pass | Kind::DamagedPass));
            rows.extend(codes.map(|(line, it)| row(*line, it.exercise(), self.verdict(it), &it.text)));
            if submission.codes.is_empty() && submission.line > 0 && !submission.has_hand_in {
                rows.push(row(submission.line, "", (Verdict::NoCode, None), ""));
            }
        }
        rows
    }

    fn verdict(&self, found: &Found) -> (Verdict, Option<u32>) {
        self.verdicts.get(&found.text).copied().unwrap_or((Verdict::Altered, None))
    }
}

/// Like `collect`, which for each type of B-tree would add a sorting routine to the wasm.
pub(crate) fn gather<T, C: Default + Extend<T>>(items: impl Iterator<Item = T>) -> C {
    let mut collection = C::default();
    collection.extend(items);
    collection
}

pub(crate) fn excerpt(text: &str) -> String {
    let text = text.trim();
    text.char_indices()
        .nth(MAX_EXCERPT)
        .map_or_else(|| text.to_owned(), |(end, _)| [&text[..end], "…"].concat())
}

fn submissions(text: &str, encoding: Encoding, options: &Options) -> (Reading, Vec<Submission>) {
    let as_sheet = |delimiter| {
        let sheet::Sheet { format, has_header, columns, submissions } = sheet::read(text, delimiter, options);
        (Reading { format, encoding, has_header, columns }, submissions)
    };
    let may_be_sheet = options.is_sheet != Some(false);
    if let Some(delimiter) = sheet::delimiter_by_header(text).filter(|_| may_be_sheet) {
        return as_sheet(delimiter);
    }
    if options.is_sheet == Some(true) {
        return as_sheet(
            sheet::delimiter_by_values(text).unwrap_or_else(|| sheet::likeliest_delimiter(text)),
        );
    }
    let class_list: Vec<&str> = options.class_list.lines().filter(|name| !name.trim().is_empty()).collect();
    let span = |line: &str| {
        let found = finder::find(line);
        Some((found.first()?.start, found.last()?.end))
    };
    let chat::Chat { format, lines } = chat::read(text, &span, &class_list);
    if let Some(delimiter) =
        sheet::delimiter_by_values(text).filter(|_| may_be_sheet && format == Format::List)
    {
        return as_sheet(delimiter);
    }
    let identity = |sender: &str| {
        let (id, name) = names::split_id(sender);
        // A phone number is a WhatsApp sender's whole name.
        let (id, name) = if sender.starts_with('+') { ("", sender) } else { (id, name) };
        Identity { id: id.to_owned(), name: names::tidy(name), ..Identity::default() }
    };
    let listed = class_list
        .iter()
        .map(|name| Submission { identity: Some(identity(&names::tidy(name))), ..Submission::default() });
    let sent = lines.into_iter().map(|line| Submission {
        identity: line.sender.as_ref().filter(|_| !line.may_be_quotation).map(|it| identity(&it.name)),
        sender: line.sender,
        is_guessed: true,
        line: line.number,
        source: excerpt(line.text),
        codes: finder::find(line.text).into_iter().map(|found| (line.number, found)).collect(),
        ..Submission::default()
    });
    (Reading { format, encoding, has_header: false, columns: Vec::new() }, listed.chain(sent).collect())
}
