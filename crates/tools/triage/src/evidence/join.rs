//! Evidence files: CSV with a column of operation IDs or message IDs, indexed by that column.

use crate::error::{Error, ErrorKind, Location};
use crate::evidence::join_file::{Table, TableRow};
use crate::evidence::join_header::names_an_id;
use crate::evidence::leaves::{beside_body, of_body};
use crate::evidence::list_items::is_item_path;
use crate::evidence::near_miss::{NearMisses, number_in};
use crate::evidence::similar_id::{is_digits, is_scientific, plain_forms};
use crate::evidence::text::not_utf8;
use crate::sort::SortByIndex as _;
use crate::{Analysis, Notice};
use scanner::Input;
use serde::{Deserialize, Deserializer};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::{Arc, OnceLock};

/// An evidence file. The column `status` of `provider.csv` becomes the path `provider.status`.
///
/// It deserializes from `{name, text}`. Clones share the rows.
#[derive(Clone, Debug)]
pub struct Join {
    /// The input's name, for errors.
    input: String,
    file: String,
    name: String,
    /// The path of each named column.
    columns: Vec<String>,
    /// The paths in `columns`, without the ID column's.
    paths: Vec<String>,
    is_id_column_chosen: bool,
    pub(super) table: Arc<Table>,
    index: Arc<Index>,
}

/// The rows by their ID. Outside [`Table`], a row is a position in `order`.
#[derive(Debug)]
struct Index {
    id_column: usize,
    /// The table's rows, sorted by ID.
    order: Vec<usize>,
    /// Their IDs in one string, so that a search reads little memory.
    ids: String,
    /// Where each row's ID is in `ids`.
    spans: Vec<Range<usize>>,
    /// The first row of each ID whose rows disagree, with each column in which they do.
    disagreements: BTreeSet<(usize, usize)>,
    /// Built for the first message that has no row.
    near_misses: OnceLock<NearMisses>,
    /// The numbers in IDs such as `ORD-1000`. Built for the first numeric operation ID that has no row.
    numbers: OnceLock<BTreeSet<String>>,
}

impl Index {
    fn new(table: &Table, id_column: usize) -> Self {
        let id = |at: &usize| table.rows[*at].cell(id_column);
        let mut order: Vec<usize> = (0..table.rows.len()).collect();
        order.sort_by(|a, b| id(a).cmp(id(b)));
        let (mut disagreements, mut start) = (BTreeSet::new(), 0);
        for same_id in order.chunk_by(|a, b| id(a) == id(b)) {
            for pair in same_id.windows(2) {
                let [a, b] = [&table.rows[pair[0]], &table.rows[pair[1]]];
                let differs = |column: &usize| fold_boolean(a.cell(*column)) != fold_boolean(b.cell(*column));
                disagreements
                    .extend((0..a.width().max(b.width())).filter(differs).map(|column| (start, column)));
            }
            start += same_id.len();
        }
        let (mut ids, mut spans) = (String::new(), Vec::with_capacity(order.len()));
        for id in order.iter().map(id) {
            spans.push(ids.len()..ids.len() + id.len());
            ids.push_str(id);
        }
        Index {
            id_column,
            order,
            ids,
            spans,
            disagreements,
            near_misses: OnceLock::new(),
            numbers: OnceLock::new(),
        }
    }
}

/// The rows for a message's operation ID, and those for its message ID.
pub(crate) type MatchedRows = [Range<usize>; 2];

impl Join {
    /// Reads CSV with a header row, separated by commas, semicolons, tabs or pipes. Lines above the header are skipped.
    ///
    /// The text is UTF-8, or UTF-16 with a byte order mark. Columns that nothing reads may be in another encoding. The analysis
    /// finds and checks the ID column, since that needs the export.
    ///
    /// # Errors
    /// When the file is not CSV, such as a workbook, its header or a row is malformed, or it has over 1,000 columns.
    pub fn parse(input: Input<'_>) -> Result<Self, Error> {
        let file = input.name.rsplit(['/', '\\']).next().unwrap_or_default();
        let name = file.rsplit_once('.').map_or(file, |(stem, _)| stem);
        let table = Table::parse(input, file)?;
        let index = Index::new(&table, table.default_id_column());
        let columns: Vec<_> = table.headings.iter().map(|heading| format!("{name}.{heading}")).collect();
        Ok(Join {
            input: input.name.to_owned(),
            file: file.to_owned(),
            name: name.to_owned(),
            paths: without(&columns, index.id_column),
            columns,
            is_id_column_chosen: false,
            table: Arc::new(table),
            index: Arc::new(index),
        })
    }

    /// The same file, matched by another column.
    pub(crate) fn with_id_column(&self, id_column: usize) -> Self {
        let index = Arc::new(Index::new(&self.table, id_column));
        Join { index, paths: without(&self.columns, id_column), is_id_column_chosen: true, ..self.clone() }
    }

    pub(crate) fn id_column(&self) -> usize {
        self.index.id_column
    }

    pub(crate) fn may_have_other_id_column(&self) -> bool {
        !self.is_id_column_chosen && self.columns.len() > 1 && self.row_count() > 0
    }

    /// The fields of the export whose values this file has, those with the most such values first.
    ///
    /// A field of one of several items is left out, because it cannot identify a message.
    pub fn matching_paths(&self, analysis: &Analysis<'_>) -> Vec<String> {
        let cells = self.table.rows.iter().flat_map(TableRow::cells);
        let cells: BTreeSet<&str> = cells.filter(|it| !it.is_empty()).collect();
        let mut found = BTreeMap::<String, BTreeSet<&str>>::new();
        for (message, export) in (0..analysis.rows().len()).filter_map(|at| analysis.reread(at)) {
            let metadata = beside_body(&message, message.place.text_in(export));
            for (path, value) in of_body(&message).into_iter().chain([metadata]).flat_map(|it| it.values) {
                if let Some(cell) = cells.get(value.as_str()) {
                    found.entry(path).or_default().insert(cell);
                }
            }
        }
        found.retain(|path, _| !is_item_path(analysis, path));
        // One shared value, such as a currency, is a coincidence if another field has several.
        let has_several = found.values().any(|it| it.len() > 1);
        let mut found: Vec<_> = found.into_iter().filter(|(_, it)| !has_several || it.len() > 1).collect();
        // A report can have each message's amount as well as its ID.
        found.sort_by_index(|(path, values)| (std::cmp::Reverse(values.len()), !names_an_id(path)));
        found.into_iter().map(|(path, _)| path).collect()
    }

    /// The columns in which `is_id` accepts a cell, also one that a stray quote may hide.
    pub(crate) fn columns_with(&self, is_id: impl Fn(&str) -> bool) -> Vec<usize> {
        let plain = self.table.rows.iter().flat_map(|row| row.cells().enumerate());
        let quoted = self.table.quoted_cells.iter().map(|it| (it.column, it.text.as_str()));
        let mut columns = BTreeSet::new();
        for (column, cell) in plain.chain(quoted) {
            if !cell.is_empty() && !columns.contains(&column) && is_id(cell) {
                columns.insert(column);
            }
        }
        columns.into_iter().collect()
    }

    /// Fails at the first row whose ID is missing, is in another encoding, has terminal color codes or is in scientific notation.
    pub(crate) fn check_ids(&self) -> Result<(), Error> {
        for row in &self.table.rows {
            let id = row.cell(self.id_column());
            if self.is_damaged(self.id_column()) && !id.is_ascii() {
                return Err(not_utf8(&self.input, row.line));
            }
            if id.is_empty() || id.contains('\u{1b}') {
                return Err(self.error(ErrorKind::JoinRow, &row.line.to_string(), row.line));
            }
            if is_scientific(id) {
                return Err(self.error(ErrorKind::MangledId, id, row.line));
            }
        }
        Ok(())
    }

    /// Whether a column's heading or one of its cells is in another encoding than UTF-8.
    pub(crate) fn is_damaged(&self, column: usize) -> bool {
        self.table.damaged_at[column].is_some()
    }

    /// Fails if this column cannot be read. `None` is a column that the file seems to lack, as it does if its heading is damaged.
    pub(crate) fn check_encoding(&self, column: Option<usize>) -> Result<(), Error> {
        let Table { damaged_at, header_line, .. } = &*self.table;
        let line = match column {
            Some(column) => damaged_at[column],
            None => damaged_at.iter().flatten().copied().find(|line| line == header_line),
        };
        line.map_or(Ok(()), |line| Err(not_utf8(&self.input, line)))
    }

    pub(super) fn error(&self, kind: ErrorKind, detail: &str, line: u32) -> Error {
        Error::new(kind, detail).at(Location::new(&self.input, Some(line)))
    }

    /// Reports an ID column other than the first, and lines above the header.
    pub(crate) fn notices(&self) -> impl Iterator<Item = Notice> {
        let column = (self.id_column() > 0).then(|| ("id_column", self.columns[self.id_column()].clone()));
        let header = (!self.table.skipped.is_empty())
            .then(|| ("skipped_lines", format!("{}:{}", self.file, self.table.header_line)));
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
        self.columns.iter().map(String::as_str).enumerate().filter(|(at, _)| *at != self.id_column())
    }

    /// The index of the column with this path, or else of the only column that matches it if case is ignored.
    pub(crate) fn column(&self, path: &str) -> Option<usize> {
        let mut similar = (0..self.columns.len()).filter(|at| self.columns[*at].eq_ignore_ascii_case(path));
        self.columns
            .iter()
            .position(|it| it == path)
            .or_else(|| similar.next().filter(|_| similar.next().is_none()))
    }

    pub(crate) fn row_count(&self) -> usize {
        self.index.order.len()
    }

    pub(super) fn row(&self, row: usize) -> &TableRow {
        &self.table.rows[self.index.order[row]]
    }

    pub(super) fn id(&self, row: usize) -> &str {
        &self.index.ids[self.index.spans[row].clone()]
    }

    /// The rows that have exactly this ID.
    pub(crate) fn find(&self, id: &str) -> Range<usize> {
        let id_at = |span: &Range<usize>| {
            #[cfg(test)]
            super::growth::count_step();
            &self.index.ids.as_bytes()[span.clone()]
        };
        let id = id.as_bytes();
        let start = self.index.spans.partition_point(|at| id_at(at) < id);
        let rest = &self.index.spans[start..];
        // Most IDs have no second row, which saves a search.
        let count = match rest.iter().take(2).take_while(|at| id_at(at) == id).count() {
            2 => rest.partition_point(|at| id_at(at) == id),
            count => count,
        };
        start..start + count
    }

    /// Whether a row may be about this ID: it has a rewritten form of it, or has it in another column.
    pub(crate) fn has_similar(&self, id: &str) -> bool {
        let index = || NearMisses::new(&self.table, self.id_column());
        self.index.near_misses.get_or_init(index).contains(id)
            || plain_forms(id).iter().any(|form| !self.find(form).is_empty())
    }

    /// Whether a row has `ORD-1000` for the ID `1000`, or `1000` for the ID `ORD-1000`.
    pub(crate) fn has_same_number(&self, id: &str) -> bool {
        if is_digits(id) {
            let numbers = || {
                (0..self.row_count()).filter_map(|row| number_in(self.id(row))).map(str::to_owned).collect()
            };
            return self.index.numbers.get_or_init(numbers).contains(id);
        }
        number_in(id).is_some_and(|number| !self.find(number).is_empty())
    }

    /// The value that the rows of one ID have in a column; `None` if they disagree. `rows` is from [`Join::find`], and not empty.
    pub(crate) fn value(&self, rows: &Range<usize>, column: usize) -> Option<&str> {
        if self.index.disagreements.contains(&(rows.start, column)) {
            return None;
        }
        let cell = self.row(rows.start).cell(column);
        Some(if column == self.id_column() { cell } else { fold_boolean(cell) })
    }

    /// The columns whose names suggest a failure reason.
    pub(crate) fn error_columns(&self) -> impl Iterator<Item = usize> {
        self.data_columns().filter_map(|(at, path)| {
            let header = path[self.name.len()..].to_ascii_lowercase();
            ["error", "exception", "failure", "reason"].iter().any(|word| header.contains(word)).then_some(at)
        })
    }
}

/// The index follows from the table and the ID column.
impl PartialEq for Join {
    fn eq(&self, other: &Self) -> bool {
        (&self.input, &self.table, self.id_column()) == (&other.input, &other.table, other.id_column())
    }
}

impl Eq for Join {}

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

fn without(paths: &[String], column: usize) -> Vec<String> {
    [&paths[..column], &paths[column + 1..]].concat()
}

/// Lowercases `true` and `false`, which spreadsheets save as `TRUE` and `FALSE`. Other text is unchanged.
pub(crate) fn fold_boolean(text: &str) -> &str {
    ["true", "false"].into_iter().find(|it| it.eq_ignore_ascii_case(text)).unwrap_or(text)
}
