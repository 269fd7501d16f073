//! Groups messages by their values at some paths, with two bytes per message and path and a bounded number of groups.

use super::mask::Mask;
use crate::evidence::options::Settings;
use crate::evidence::path::{Field, Fields, Path, Target, has_row_path};
use crate::sort::SortByIndex as _;
use crate::{Join, Selector};
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// An optional column with more distinct values than this is dropped.
const FEW_VALUES: usize = 12;
/// The maximum number of distinct values per column, and of groups when `by` is set.
const MAX_VALUES: usize = 1_000;
/// The maximum number of distinct errors that are merged into kinds.
const MAX_ERRORS: usize = 50_000;
const MAX_DEFAULT_GROUPS: usize = 50;
/// The maximum number of values of an outcome column that get groups, unless `by` names it.
const MAX_OUTCOMES: usize = 50;
/// How many columns of each evidence file the default grouping considers.
const MAX_JOINED_COLUMNS: usize = 16;

// Sentinel codes, above the range that a column's values use.
const ABSENT: u16 = u16::MAX - 3;
const NO_ROW: u16 = u16::MAX - 2;
const CONFLICT: u16 = u16::MAX - 1;
const OVERFLOW: u16 = u16::MAX;

/// The value that a group's messages share at one path.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct GroupValue {
    /// The path.
    pub path: String,
    /// The value, if there is exactly one.
    pub value: Option<String>,
    /// The evidence file that has no row for these messages.
    pub no_row_in: Option<String>,
    /// Whether these messages each have evidence rows that disagree at this path.
    pub is_conflict: bool,
    /// Whether the path is an evidence file's outcome column, so that even an empty value must be shown.
    pub is_outcome: bool,
}

impl GroupValue {
    /// Whether the path says if an evidence file has a row, as `yes` or `no`.
    pub fn is_has_row(&self) -> bool {
        self.path.starts_with(&has_row_path(""))
    }

    /// Whether the value is from an evidence file that has no row for these messages.
    pub fn lacks_row(&self) -> bool {
        self.no_row_in.is_some() || self.is_has_row() && self.value.as_deref() == Some("no")
    }
}

/// The values and selector that define a group. The default is the catch-all group of the remaining messages.
#[derive(Clone, Debug, Default)]
pub(crate) struct GroupKey {
    pub(crate) values: Vec<GroupValue>,
    pub(crate) selector: Option<Selector>,
}

#[derive(Debug, Default)]
pub(crate) struct Grouping {
    pub(crate) by: Vec<String>,
    /// The paths at which no message has a value.
    pub(crate) unknown_paths: Vec<String>,
    /// Each group's key, the largest group first and the catch-all group last.
    pub(crate) keys: Vec<GroupKey>,
}

/// Every message's value at one path, dictionary-encoded.
struct Column {
    path: Path,
    /// Whether the column is dropped when it has more than [`FEW_VALUES`] distinct values.
    is_optional: bool,
    /// Whether values that differ only in IDs, times and counters are merged at the end.
    is_masked: bool,
    is_outcome: bool,
    values: BTreeMap<Box<str>, u16>,
    codes: Vec<u16>,
}

impl Column {
    fn new(path: Path, is_optional: bool) -> Self {
        Column {
            path,
            is_optional,
            is_masked: false,
            is_outcome: false,
            values: BTreeMap::new(),
            codes: Vec::new(),
        }
    }

    fn push(&mut self, field: Field<'_>) {
        let limit = if self.is_masked { MAX_ERRORS } else { MAX_VALUES };
        let code = match field {
            Field::Absent => ABSENT,
            Field::NoRow => NO_ROW,
            Field::Conflict => CONFLICT,
            Field::Text(text) => match (self.values.get(&*text), u16::try_from(self.values.len())) {
                (Some(code), _) => *code,
                (None, Ok(code)) if self.values.len() < limit => {
                    *self.values.entry(text.into()).or_insert(code)
                }
                (None, _) => OVERFLOW,
            },
        };
        self.codes.push(code);
    }

    /// The same column with one value for each kind.
    fn masked(&self) -> Column {
        let mask = Mask::new(&self.path.text, self.values.keys().map(|it| &**it));
        let mut kinds = Column { is_masked: true, ..Column::new(self.path.clone(), self.is_optional) };
        for value in self.values_by_code() {
            kinds.push(Field::Text(mask.apply(value).into()));
        }
        kinds.codes = self.codes.iter().map(|it| *kinds.codes.get(usize::from(*it)).unwrap_or(it)).collect();
        kinds
    }

    fn values_by_code(&self) -> Vec<&str> {
        let mut values = vec![""; self.values.len()];
        for (value, code) in &self.values {
            values[usize::from(*code)] = value;
        }
        values
    }

    /// Makes each group's selector list its exact values in this column, in place of their kind.
    fn list_exact_values(&self, keys: &mut [GroupKey], groups: &[usize]) {
        let (values, mut lists) = (self.values_by_code(), vec![BTreeSet::new(); keys.len()]);
        for (code, group) in self.codes.iter().zip(groups) {
            lists[*group].extend(values.get(usize::from(*code)).copied());
        }
        for (key, list) in keys.iter_mut().zip(lists).filter(|(_, list)| !list.is_empty()) {
            for shown in key.values.iter_mut().filter(|it| it.path == self.path.text && list.len() == 1) {
                shown.value = list.first().copied().map(str::to_owned);
            }
            if let Some(selector) = &mut key.selector {
                selector.0.insert(self.path.text.clone(), list.into_iter().map(str::to_owned).collect());
            }
        }
    }

    /// Leaves all but the most common values to the catch-all group.
    fn keep_most_common(&mut self, limit: usize) {
        let mut counts = vec![0_usize; self.values.len()];
        for code in self.codes.iter().filter(|code| **code < ABSENT) {
            counts[usize::from(*code)] += 1;
        }
        let mut ranked: Vec<usize> = (0..counts.len()).collect();
        ranked.sort_by_index(|code| Reverse(counts[*code]));
        let rare: BTreeSet<usize> = ranked.into_iter().skip(limit).collect();
        for code in self.codes.iter_mut().filter(|code| rare.contains(&usize::from(**code))) {
            *code = OVERFLOW;
        }
    }

    /// Whether it is an outcome column, and its file has a row for some message.
    fn has_outcomes(&self) -> bool {
        self.is_outcome && self.codes.iter().any(|code| *code != NO_ROW)
    }

    fn is_error(&self) -> bool {
        matches!(self.path.target, Target::Error | Target::ErrorPattern | Target::ErrorClass)
    }

    /// Whether values repeat, as statuses do and timestamps do not. Up to three distinct values always count as categorical.
    fn is_categorical(&self) -> bool {
        self.values.len() <= 3 || self.values.len() < self.codes.iter().filter(|code| **code < ABSENT).count()
    }

    /// A message's value in this column, and the rule condition (path and value) that selects it, if there is one.
    fn describe(&self, message: usize, joins: &[Join]) -> (GroupValue, Option<(String, String)>) {
        let (path, code) = (self.path.text.clone(), self.codes[message]);
        let value = self.values.iter().find(|(_, it)| **it == code).map(|(text, _)| text.to_string());
        let (no_row_in, condition) = match (code, self.path.target) {
            (NO_ROW, Target::Column { join, .. }) => (
                Some(joins[join].file().to_owned()),
                Some((has_row_path(joins[join].name()), "no".to_owned())),
            ),
            (NO_ROW | CONFLICT, _) => (None, None),
            _ => (None, Some((path.clone(), value.clone().unwrap_or_default()))),
        };
        (
            GroupValue { path, value, no_row_in, is_conflict: code == CONFLICT, is_outcome: self.is_outcome },
            condition,
        )
    }
}

/// Collects values while messages are read. The default paths are chosen at the end, when their cardinality is known.
pub(crate) struct Grouper<'a> {
    columns: Vec<Column>,
    joins: &'a [Join],
    /// The number of leading columns that the term `by` names.
    chosen: usize,
    is_default: bool,
    messages: usize,
}

impl<'a> Grouper<'a> {
    pub(crate) fn new(settings: &'a Settings) -> Self {
        let Settings { by, joins, outcomes, masks_errors, .. } = settings;
        let mut columns = match by.as_slice() {
            [] => default_columns(joins),
            by => by.iter().map(|path| Column::new(path.clone(), false)).collect(),
        };
        for path in outcomes {
            let outcome = Column { is_outcome: true, ..Column::new(path.clone(), false) };
            match columns.iter_mut().find(|it| it.path.target == path.target) {
                Some(column) => (column.is_outcome, column.is_optional) = (true, false),
                None => columns.push(outcome),
            }
        }
        if let Some(errors) = columns.iter_mut().find(|it| it.path.target == Target::Error) {
            errors.is_masked = *masks_errors || by.is_empty();
        }
        Grouper { columns, joins, chosen: by.len(), is_default: by.is_empty(), messages: 0 }
    }

    pub(crate) fn push(&mut self, fields: &Fields<'_>) {
        self.messages += 1;
        self.columns.retain_mut(|column| {
            column.push(fields.get(&column.path));
            let limit = if column.is_masked { MAX_ERRORS - 1 } else { FEW_VALUES };
            !column.is_optional || column.values.len() <= limit
        });
    }

    /// The groups, and each message's index among them.
    pub(crate) fn finish(mut self) -> (Grouping, Vec<usize>) {
        // The outcomes split first, so that an optional column cannot use up the groups that they need.
        let mut leaders = vec![0; self.messages];
        for (position, column) in self.columns.iter_mut().enumerate().filter(|(_, it)| it.has_outcomes()) {
            if position >= self.chosen {
                column.keep_most_common(MAX_OUTCOMES);
            }
            leaders = split(&leaders, &column.codes).0;
        }
        let errors = self.columns.iter().find(|it| it.is_masked);
        let kinds = errors.and_then(|it| self.error_kinds(it));
        let mut used: Vec<&Column> = Vec::new();
        let columns =
            self.columns.iter().filter_map(|it| if it.is_masked { kinds.as_ref() } else { Some(it) });
        for (position, column) in columns.enumerate() {
            let is_redundant = column.is_error() && used.iter().any(|it| it.is_error());
            let is_empty = column.values.is_empty() && !column.has_outcomes();
            if position >= self.chosen && (is_empty || is_redundant) {
                continue;
            }
            let (split, groups) = split(&leaders, &column.codes);
            let is_useful = column.is_categorical() || column.is_error();
            if !column.is_optional || is_useful && groups <= MAX_DEFAULT_GROUPS {
                leaders = split;
                used.push(column);
            }
        }
        let mut sizes = vec![0_usize; self.messages];
        for leader in &leaders {
            sizes[*leader] += 1;
        }
        let is_listed = |at: &usize| sizes[*at] > 0 && used.iter().all(|it| it.codes[*at] != OVERFLOW);
        let mut largest: Vec<usize> = (0..self.messages).filter(is_listed).collect();
        largest.sort_by_index(|at| Reverse(sizes[*at]));
        largest.truncate(if self.is_default { MAX_DEFAULT_GROUPS } else { MAX_VALUES });
        let mut keys: Vec<_> = largest.iter().map(|leader| self.key(&used, *leader)).collect();
        let ranks: BTreeMap<usize, usize> = largest.into_iter().zip(0..).collect();
        let groups: Vec<_> =
            leaders.into_iter().map(|it| ranks.get(&it).copied().unwrap_or(keys.len())).collect();
        if groups.contains(&keys.len()) {
            keys.push(GroupKey::default());
        }
        if let Some(errors) = errors.filter(|_| used.iter().any(|it| it.is_masked)) {
            errors.list_exact_values(&mut keys, &groups);
        }
        let text = |column: &&Column| column.path.text.clone();
        let unknown_paths = used.iter().filter(|it| it.values.is_empty()).map(text).collect();
        (Grouping { by: used.iter().map(text).collect(), unknown_paths, keys }, groups)
    }

    /// The errors by kind; `None` if there are too many, or `error_pattern` gives the same groups with shorter rules.
    fn error_kinds(&self, errors: &Column) -> Option<Column> {
        let kinds = errors.masked();
        let count = kinds.values.len();
        if !self.is_default || errors.values.len() <= FEW_VALUES && errors.is_categorical() {
            return Some(kinds);
        }
        let Some(patterns) = self.columns.iter().find(|it| it.path.target == Target::ErrorPattern) else {
            return (count <= FEW_VALUES).then_some(kinds);
        };
        let pairs: BTreeSet<_> =
            kinds.codes.iter().zip(&patterns.codes).filter(|it| *it.0 < ABSENT).collect();
        let is_same = pairs.len() == count && patterns.values.len() == count;
        (!is_same && (count <= FEW_VALUES || count * 2 <= self.messages)).then_some(kinds)
    }

    fn key(&self, columns: &[&Column], message: usize) -> GroupKey {
        let (values, conditions): (_, Vec<_>) =
            columns.iter().map(|it| it.describe(message, self.joins)).unzip();
        let conditions = conditions.into_iter().map(|it| it.map(|(path, value)| (path, [value].into())));
        GroupKey { values, selector: conditions.collect::<Option<_>>().map(Selector) }
    }
}

/// The default grouping candidates: type, the error at three levels of detail, schema, and the evidence files' columns.
fn default_columns(joins: &[Join]) -> Vec<Column> {
    let own = [
        ("type", false),
        ("error", true),
        ("error_pattern", true),
        ("error_class", false),
        ("schema", false),
    ];
    let mut columns =
        Vec::from(own.map(|(path, is_optional)| Column::new(Path::of_message(path), is_optional)));
    for (join, file) in joins.iter().enumerate() {
        let intact =
            file.data_columns().take(MAX_JOINED_COLUMNS).filter(|(column, _)| !file.is_damaged(*column));
        columns.extend(intact.map(|(column, path)| Column::new(Path::of_column(path, join, column), true)));
    }
    columns
}

/// Splits the groups by one more column. Returns each message's new leader (its group's first message) and the group count.
fn split(leaders: &[usize], codes: &[u16]) -> (Vec<usize>, usize) {
    let mut groups = BTreeMap::new();
    let split =
        leaders.iter().zip(codes).enumerate().map(|(at, key)| *groups.entry(key).or_insert(at)).collect();
    (split, groups.len())
}

impl crate::Analysis<'_> {
    /// The outcome of the row at `index` in each evidence file, also if its group is the catch-all one.
    pub fn evidence_outcomes(&self, index: usize) -> Vec<GroupValue> {
        let Some((message, text)) = self.reread(index) else { return Vec::new() };
        let fields = self.settings.fields(&message, text);
        let value = |path: &Path| {
            let mut column = Column { is_outcome: true, ..Column::new(path.clone(), false) };
            column.push(fields.get(path));
            column.describe(0, &self.settings.joins).0
        };
        self.settings.outcomes.iter().map(value).collect()
    }
}
