//! Finds an ID that an evidence file has, but not exactly or not in its ID column. Such a row must not be overlooked.

use crate::evidence::join::{Join, fold_boolean};
use crate::evidence::join_file::Table;
use crate::evidence::similar_id::{SimilarIds, is_digits, is_plain, plain_forms};
use std::hash::{DefaultHasher, Hasher as _};

/// What an evidence file has besides its plain IDs.
#[derive(Debug)]
pub(super) struct NearMisses {
    rewritten: SimilarIds,
    /// The sorted hashes of the other columns' cells, and of the words in an ID. A collision can only hold a message.
    other_cells: Vec<u64>,
}

impl NearMisses {
    pub(super) fn new(table: &Table, id_column: usize) -> Self {
        // The columns before the default ID column number the rows.
        let (rows, counters) = (&table.rows, table.default_id_column());
        let mut other_cells = Vec::new();
        for row in rows {
            let id = row.cell(id_column);
            let cells = row.cells().skip(counters).filter(|cell| !cell.is_empty() && *cell != id);
            other_cells.extend(cells.filter(|cell| !is_coincidence(cell, id)).map(hash));
            other_cells.extend(words(id).map(hash));
            // A row whose ID has no digit is likely swapped, and its real ID may be rewritten too.
            if !id.contains(|it: char| it.is_ascii_digit()) {
                other_cells.extend(row.cells().flat_map(plain_forms).map(|form| hash(&form)));
            }
        }
        other_cells.sort_unstable();
        other_cells.dedup();
        let ids = rows.iter().map(|row| row.cell(id_column));
        NearMisses { rewritten: SimilarIds::new(ids.filter(|id| !is_plain(id))), other_cells }
    }

    pub(super) fn contains(&self, id: &str) -> bool {
        self.rewritten.find(id).is_some() || self.other_cells.binary_search(&hash(id)).is_ok()
    }
}

/// Finds a row that names no message, but seems to say something else than a message's own row does in one of `columns`.
///
/// `is_matched` says for each row whether it names a message.
pub(super) fn find_contradiction(join: &Join, is_matched: &[bool], columns: &[usize]) -> Option<usize> {
    let (matched, unmatched): (Vec<usize>, Vec<usize>) =
        (0..join.row_count()).partition(|row| is_matched[*row]);
    let cell = |row: usize, column: usize| fold_boolean(join.row(row).cell(column));
    let may_be_rewritten = !unmatched.is_empty() && (0..join.row_count()).any(|row| !is_plain(join.id(row)));
    let ids = may_be_rewritten.then(|| SimilarIds::new(matched.iter().map(|row| join.id(*row))));
    let is_rewritten = |row: usize| {
        let similar = ids.as_ref().and_then(|ids| ids.find(join.id(row))).map(|at| matched[at]);
        let named =
            words(join.id(row)).filter_map(|word| join.find(word).next()).filter(|own| is_matched[*own]);
        named.chain(similar).any(|own| columns.iter().any(|column| cell(own, *column) != cell(row, *column)))
    };
    // The row has the ID where the message's own row has a status.
    let is_swapped = |row: usize, column: usize| {
        let id = cell(row, column);
        let own = join.find(id).next().filter(|own| is_matched[*own] && !is_coincidence(id, join.id(row)));
        own.map(|own| cell(own, column)).is_some_and(|status| {
            // A numeric status code can equal a short ID. After a swap, the row's ID cell would have such a code.
            let is_code = is_digits(status) && status.len() != join.id(row).len();
            !is_code && !["", id].contains(&status)
        })
    };
    unmatched.into_iter().find(|row| is_rewritten(*row) || columns.iter().any(|it| is_swapped(*row, *it)))
}

/// The IDs that a cell such as `Order 1000` or `shop/1000` may name. It has none if it is one word, as `op-1` and `1,000` are.
fn words(cell: &str) -> impl Iterator<Item = &str> {
    const JOINERS: [char; 3] = ['-', '_', '.'];
    let is_grouped = cell.contains(',') && plain_forms(cell).iter().any(|form| is_digits(form));
    let words = cell.split(|it: char| !it.is_alphanumeric() && !JOINERS.contains(&it));
    words
        .map(|word| word.trim_matches(JOINERS))
        .filter(move |word| !is_grouped && !word.is_empty() && word.len() < cell.len())
}

/// The number of an ID such as `ORD-1000`, which has one number and other text.
pub(super) fn number_in(id: &str) -> Option<&str> {
    Some(id.trim_matches(|it: char| !it.is_ascii_digit()))
        .filter(|number| number.len() < id.len() && is_digits(number))
}

/// Whether a cell is an amount or a count that could equal a numeric ID. The row then has its own ID, of the same length.
fn is_coincidence(cell: &str, row_id: &str) -> bool {
    cell.len() == row_id.len() && is_digits(cell) && is_digits(row_id)
}

/// The length is in the top bits, so a search for a length that no cell has always takes the same, cached path.
fn hash(cell: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    hasher.write(cell.as_bytes());
    ((cell.len() as u64) << 56) | (hasher.finish() >> 8)
}
