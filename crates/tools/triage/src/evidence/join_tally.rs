//! Counts how well an evidence file matches the export, and finds the faults that only the export's IDs reveal.

use crate::error::{Error, ErrorKind};
use crate::evidence::join::{Join, MatchedRows};
use crate::evidence::join_file::{QuotedCell, TableRow};
use crate::evidence::join_header::is_like_an_id;
use crate::evidence::near_miss::find_contradiction;
use crate::evidence::options::Settings;
use crate::evidence::path::{Target, has_row_path};
use crate::evidence::similar_id::{SPREADSHEET_DIGITS, SimilarIds, spreadsheet_forms};
use serde::Serialize;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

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
    /// The column that says how each operation ended, or the file's `has_row` path. It always splits the groups.
    pub outcome_path: String,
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

impl JoinSummary {
    /// The path that says whether the file has a row for a message, such as `has_row.provider`.
    pub fn has_row_path(&self) -> String {
        has_row_path(&self.name)
    }
}

pub(crate) struct JoinTally<'a> {
    join: &'a Join,
    /// The outcome column, and those that rules read.
    read_columns: Vec<usize>,
    summary: JoinSummary,
    is_matched: Vec<bool>,
    mangled: BTreeSet<usize>,
    /// The rows whose ID equals that of an unmatched message if case is ignored.
    recased: BTreeSet<usize>,
    /// The index of a row for each lowercase ID. Built for the first unmatched message.
    by_lowercase_id: OnceCell<BTreeMap<String, usize>>,
    lacks_header: bool,
    /// What would be IDs if the lines inside multi-line cells were rows.
    quoted: Vec<&'a QuotedCell>,
    quoted_ids: SimilarIds,
    /// The first line whose quote hides the row of a message.
    stray_quote: Option<u32>,
    /// The line of a header below which an unmatched row has a message's ID in another column.
    second_header: Option<u32>,
}

impl<'a> JoinTally<'a> {
    /// `file` is an index into the settings' evidence files.
    pub(crate) fn new(settings: &'a Settings, file: usize) -> Self {
        let (join, outcome) = (&settings.joins[file], &settings.outcomes[file]);
        let read = settings.rules.paths.iter().chain([outcome]).filter_map(|path| match path.target {
            Target::Column { join, column } if join == file => Some(column),
            _ => None,
        });
        let read_columns = read.filter(|column| *column != join.id_column()).collect();
        let summary = JoinSummary {
            name: join.name().to_owned(),
            file: join.file().to_owned(),
            paths: join.paths().to_vec(),
            outcome_path: outcome.text.clone(),
            rows: join.row_count(),
            ..JoinSummary::default()
        };
        let quoted: Vec<_> =
            join.table.quoted_cells.iter().filter(|it| it.column == join.id_column()).collect();
        JoinTally {
            join,
            read_columns,
            summary,
            is_matched: vec![false; join.row_count()],
            mangled: BTreeSet::new(),
            recased: BTreeSet::new(),
            by_lowercase_id: OnceCell::new(),
            lacks_header: false,
            quoted_ids: SimilarIds::new(quoted.iter().map(|it| it.text.as_str())),
            quoted,
            stray_quote: None,
            second_header: None,
        }
    }

    pub(crate) fn add(&mut self, ids: [Option<&str>; 2], rows: &MatchedRows, is_conflict: bool) {
        for id in ids.into_iter().flatten() {
            self.look_for_hidden_row(id);
        }
        self.summary.conflicts += usize::from(is_conflict);
        if rows.iter().all(Range::is_empty) {
            self.summary.unmatched_messages += 1;
            for id in ids.into_iter().flatten() {
                self.look_for_rewritten_row(id);
            }
        } else {
            self.summary.matched_messages += 1;
        }
        for range in rows {
            // Many messages can share many rows.
            if !range.is_empty() && !self.is_matched[range.start] {
                self.is_matched[range.clone()].fill(true);
            }
        }
    }

    /// Checks that the row of another item of a message is not lost. Such a row does not count as matched.
    pub(crate) fn add_other_item(&mut self, id: &str) {
        self.look_for_hidden_row(id);
        if self.join.find(id).is_empty() {
            self.look_for_rewritten_row(id);
        }
    }

    fn look_for_hidden_row(&mut self, id: &str) {
        let (table, id_column) = (&self.join.table, self.join.id_column());
        // If a message's ID is in the header or above it, a data row was mistaken for the header or skipped.
        let mut above = table.skipped.iter().filter_map(|it| it.get(id_column));
        self.lacks_header |= id == table.headings[id_column] || above.any(|it| it == id);
        let hidden = self.quoted_ids.find(id).map(|at| self.quoted[at].line);
        self.stray_quote = self.stray_quote.into_iter().chain(hidden).min();
    }

    fn look_for_rewritten_row(&mut self, id: &str) {
        self.mangled.extend(self.find_mangled(id));
        self.recased.extend(self.find_ignoring_case(id));
    }

    /// Finds the row whose ID is `id` as a spreadsheet would rewrite it.
    fn find_mangled(&self, id: &str) -> Option<usize> {
        spreadsheet_forms(id)?.iter().find_map(|it| self.join.find(it).next())
    }

    fn find_ignoring_case(&self, id: &str) -> Option<usize> {
        let index =
            || (0..self.join.row_count()).map(|row| (self.join.id(row).to_ascii_lowercase(), row)).collect();
        self.by_lowercase_id.get_or_init(index).get(&id.to_ascii_lowercase()).copied()
    }

    /// Finds rewritten IDs among the unmatched rows. Such a row can contradict another row of the same message.
    fn compare_unmatched_rows<'i>(&mut self, ids: impl Iterator<Item = &'i str>) {
        let unmatched = (0..self.is_matched.len()).filter(|at| !self.is_matched[*at]);
        let unmatched: BTreeMap<_, _> =
            unmatched.map(|at| (self.join.id(at).to_ascii_lowercase(), at)).collect();
        if unmatched.is_empty() {
            return;
        }
        let join = self.join;
        let header_line = join.table.possible_header_line;
        let rows = (0..join.row_count()).filter(|at| !self.is_matched[*at]).map(|at| join.row(at));
        let below_header = rows.filter(|row| header_line.is_some_and(|line| row.line > line));
        let other_cells: BTreeSet<&str> = below_header.flat_map(TableRow::cells).collect();
        let mut lowercase = String::new();
        for id in ids {
            if other_cells.contains(id) {
                self.second_header = header_line;
            }
            id.trim().clone_into(&mut lowercase);
            lowercase.make_ascii_lowercase();
            self.recased.extend(unmatched.get(&lowercase));
            self.mangled.extend(spreadsheet_forms(id).iter().flatten().filter_map(|it| unmatched.get(it)));
        }
    }

    /// Returns the summary, or an error for a row that was lost or has a rewritten ID. `ids` are the export's operation and message IDs.
    pub(crate) fn finish<'i>(mut self, ids: impl Iterator<Item = &'i str>) -> Result<JoinSummary, Error> {
        self.compare_unmatched_rows(ids);
        let join = self.join;
        let row_ids = (0..join.row_count()).map(|row| join.id(row));
        if self.lacks_header || is_like_an_id(&join.table.headings[join.id_column()], row_ids) {
            return Err(join.error(ErrorKind::JoinHeader, join.file(), 1));
        }
        if let Some(line) = self.stray_quote {
            return Err(join.error(ErrorKind::StrayQuote, &line.to_string(), line));
        }
        if let Some(line) = self.second_header {
            return Err(join.error(ErrorKind::SecondHeader, &line.to_string(), line));
        }
        // A rounded ID is ambiguous even if it equals another message's ID.
        let is_rounded = |row: usize| join.id(row).trim_end_matches('0').len() <= SPREADSHEET_DIGITS;
        let has_only_rounded_ids = !self.mangled.is_empty() && (0..join.row_count()).all(is_rounded);
        let is_suspect = |row: &&usize| {
            !self.is_matched[**row] || join.id(**row).len() > SPREADSHEET_DIGITS && has_only_rounded_ids
        };
        let error = |kind, row: usize| join.error(kind, join.id(row), join.row(row).line);
        if let Some(row) = self.mangled.iter().find(is_suspect) {
            return Err(error(ErrorKind::MangledId, *row));
        }
        if let Some(row) = self.recased.iter().find(|at| !self.is_matched[**at]) {
            return Err(error(ErrorKind::IdCase, *row));
        }
        if let Some(row) = find_contradiction(join, &self.is_matched, &self.read_columns) {
            let line = join.row(row).line;
            return Err(join.error(ErrorKind::ContradictingRow, &line.to_string(), line));
        }
        Ok(JoinSummary { matched_rows: self.is_matched.iter().filter(|it| **it).count(), ..self.summary })
    }
}
