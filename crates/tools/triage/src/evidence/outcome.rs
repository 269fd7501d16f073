//! The column of an evidence file that says how each operation ended. It always splits the groups, so that one answer never
//! covers two outcomes.
//!
//! What this module reads from a status is a proposal or a warning. It never changes a gate's result.

use crate::error::{Error, ErrorKind};
use crate::evidence::path::{Path, Target, words_of};
use crate::{Analysis, Join, Options};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The term that names each evidence file's outcome column, or its `has_row` path if being listed is the outcome.
pub const OUTCOME_COLUMN: &str = "outcome-column";

/// How many rows, from the first, a proposal is based on.
const MAX_SAMPLED_ROWS: usize = 200;

/// Statuses that report a finished operation.
const COMPLETED: &str = "captured charged complete completed created credited delivered done fulfilled granted \
    issued paid posted processed refunded sent settled shipped succeeded success successful transferred";

/// Statuses of an operation that may have finished, or still may.
const UNRESOLVED: &str = "in_flight in_progress pending processing timed_out timeout unknown";

/// What a common status says about its operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommonStatus {
    /// The operation finished.
    Completed,
    /// The operation has no final status.
    Unresolved,
}

impl CommonStatus {
    /// Classifies an evidence value. `status: charged` and `charged: true` both match; a partial match like `not_charged` does not.
    pub fn of(path: &str, value: &str) -> Option<Self> {
        let normalize = |text: &str| text.trim().to_ascii_lowercase().replace([' ', '-'], "_");
        let (column, value) = (normalize(path.rsplit('.').next()?), normalize(value));
        let is_set = ["true", "yes", "1"].contains(&value.as_str());
        let status = if is_set { column.trim_start_matches("is_") } else { &value };
        [(COMPLETED, CommonStatus::Completed), (UNRESOLVED, CommonStatus::Unresolved)]
            .into_iter()
            .find_map(|(statuses, kind)| statuses.split(' ').any(|it| it == status).then_some(kind))
    }
}

/// The outcome of each evidence file: the path that the terms name, or else the proposal.
pub(crate) fn paths(options: &Options, joins: &[Join]) -> Result<Vec<Path>, Error> {
    let is_named = |path: &Path| options.terms.lists(OUTCOME_COLUMN, &path.text);
    let named: Vec<_> =
        joins.iter().enumerate().map(|(join, file)| choices(join, file).find(is_named)).collect();
    // In a draft, the UI may have this term before the evidence file is loaded, or after it is replaced.
    let is_used =
        |item: &&str| named.iter().flatten().any(|path| path.text.split(',').any(|it| it.trim() == *item));
    if let Some(unknown) = options.terms.items(OUTCOME_COLUMN).find(|item| !options.draft && !is_used(item)) {
        return Err(Error::new(ErrorKind::IdColumn, unknown).at(options.terms.location(OUTCOME_COLUMN)));
    }
    let or_proposal =
        |(join, named): (usize, Option<Path>)| named.unwrap_or_else(|| proposal(join, &joins[join]));
    Ok(named.into_iter().enumerate().map(or_proposal).collect())
}

/// The `outcomes` that are columns with some sign of a status. In a report of `id,customer`, the outcome is only a guess.
pub(crate) fn status_columns(outcomes: &[Path], joins: &[Join]) -> Vec<Target> {
    let is_status = |path: &&Path| match path.target {
        Target::Column { join, column } => Likelihood::of(&joins[join], column, &path.text).signs > 0,
        _ => false,
    };
    outcomes.iter().filter(is_status).map(|path| path.target).collect()
}

impl Analysis<'_> {
    /// Whether the values at `path` are an evidence file's, and not its status. They can be anything, such as customers' names.
    pub fn is_private_evidence(&self, path: &str) -> bool {
        let Ok(Path { target, .. }) = Path::resolve(path, &self.settings.joins) else { return true };
        match target {
            Target::Column { .. } => !self.settings.status_columns.contains(&target),
            // A rule keeps the values of a file that is no longer joined.
            Target::Record => self.results.unknown_paths.iter().any(|it| it == path),
            _ => false,
        }
    }
}

/// They include the ID column, because which one that is may not be settled yet.
fn choices(join: usize, file: &Join) -> impl Iterator<Item = Path> {
    let columns =
        file.columns().iter().enumerate().map(move |(column, path)| Path::of_column(path, join, column));
    columns.chain([Path::has_row(join, file)])
}

/// The likeliest column. A file that has only IDs, or unreadable text, has no other outcome than a row.
fn proposal(join: usize, file: &Join) -> Path {
    let ranked =
        file.data_columns().map(|(column, path)| (Reverse(Likelihood::of(file, column, path)), column, path));
    match ranked.min() {
        Some((Reverse(best), column, path)) if best.is_intact || best.signs > 0 => {
            Path::of_column(path, join, column)
        }
        _ => Path::has_row(join, file),
    }
}

/// How much a column looks like a status. An earlier field counts for more.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Likelihood {
    /// One for a common status among its values, and one for the word "status" in its heading.
    signs: u8,
    /// Whether a rule can read it. A status in another encoding still ranks first, so that it is refused and not overlooked.
    is_intact: bool,
    /// Whether its values differ, and some are words. Amounts and times are not.
    has_several_words: bool,
    /// The number of its distinct values.
    variety: Reverse<usize>,
}

impl Likelihood {
    fn of(file: &Join, column: usize, path: &str) -> Self {
        let rows = file.table.rows.iter().take(MAX_SAMPLED_ROWS);
        let values: BTreeSet<&str> = rows.map(|row| row.cell(column)).collect();
        let has_common_status = values.iter().any(|value| CommonStatus::of(path, value).is_some());
        let is_named_status = words_of(&file.table.headings[column]).iter().any(|word| word == "status");
        let is_word = |value: &&str| !value.is_empty() && !value.contains(|it: char| it.is_ascii_digit());
        Likelihood {
            signs: u8::from(has_common_status) + u8::from(is_named_status),
            is_intact: !file.is_damaged(column),
            has_several_words: values.len() > 1 && values.iter().any(is_word),
            variety: Reverse(values.len()),
        }
    }
}
