//! Finds the header row of an evidence file, below any title or `key,value` lines.

use csv::ReaderBuilder;
use std::cmp::Reverse;

/// The maximum number of non-blank lines before the header.
const MAX_PREAMBLE: usize = 30;

/// The words that an ID column's name typically ends with.
const ID_WORDS: [&str; 7] = ["id", "op", "operation", "key", "ref", "reference", "uuid"];

/// Where the table of an evidence file starts.
pub(crate) struct Layout {
    /// The byte offset of the header row.
    pub(crate) offset: usize,
    pub(crate) delimiter: u8,
    /// The cells of each line above the header.
    pub(crate) skipped: Vec<Vec<String>>,
}

struct Line {
    offset: usize,
    delimiter: u8,
    /// The non-empty cells.
    cells: Vec<String>,
    follows_blank: bool,
}

impl Line {
    fn has_digits(&self) -> bool {
        self.cells.iter().any(|cell| cell.contains(is_digit))
    }

    fn names_an_id(&self) -> bool {
        self.cells.iter().any(|cell| names_an_id(cell))
    }
}

/// Whether a cell reads like the heading of an ID column.
pub(super) fn names_an_id(cell: &str) -> bool {
    let word = cell.rsplit([' ', '_', '-', '.']).next().unwrap_or_default();
    let is_camel_case = word.ends_with("Id") || word.ends_with("ID") && word.contains(char::is_lowercase);
    is_camel_case || ID_WORDS.iter().any(|it| it.eq_ignore_ascii_case(word))
}

/// Whether the heading of an ID column is one more of its IDs, as `op-9` is above `op-1`. The file then has no header.
pub(super) fn is_like_an_id<'a>(heading: &str, mut ids: impl Iterator<Item = &'a str>) -> bool {
    heading.contains(is_digit) && ids.any(|id| fixed_words(id).eq(fixed_words(heading)))
}

/// What the IDs of one series have in common: each word without its number, or nothing if digits are mixed into it.
fn fixed_words(id: &str) -> impl Iterator<Item = &str> {
    let words = id.split(|it: char| !it.is_alphanumeric()).map(|word| word.trim_end_matches(is_digit));
    words.map(|word| if word.contains(is_digit) { "" } else { word })
}

fn is_digit(character: char) -> bool {
    character.is_ascii_digit()
}

impl Layout {
    /// Finds the header: the first line, unless a later one is wider or looks more like column names. `None` for a blank file.
    pub(crate) fn of(text: &str) -> Option<Self> {
        let lines = first_lines(text);
        let first = lines.first()?;
        let is_table = lines.iter().any(|it| it.cells.len() > 1);
        let is_candidate = |(at, line): &(usize, &Line)| {
            let is_wider = line.cells.len() > first.cells.len();
            *at == 0
                || line.names_an_id() && (is_wider || !line.has_digits())
                || !line.has_digits() && (is_wider || line.follows_blank && !first.names_an_id())
        };
        let (at, header) = lines.iter().enumerate().filter(is_candidate).max_by_key(|(at, line)| {
            let names_an_id = line.names_an_id() && (line.cells.len() > 1 || !is_table);
            let follows_values = line.follows_blank && lines[..*at].iter().any(Line::has_digits);
            (names_an_id, line.cells.len(), !line.has_digits(), follows_values && !names_an_id, Reverse(*at))
        })?;
        let skipped = lines[..at].iter().map(|line| line.cells.clone()).collect();
        Some(Layout { offset: header.offset, delimiter: header.delimiter, skipped })
    }
}

fn first_lines(text: &str) -> Vec<Line> {
    let (mut lines, mut declared, mut end, mut follows_blank) = (Vec::new(), None, 0, false);
    for line in text.split_inclusive('\n') {
        let offset = end;
        end += line.len();
        if let Some(rest) = line.trim_start_matches('"').strip_prefix("sep=").filter(|_| lines.is_empty()) {
            declared = rest.bytes().next();
            continue;
        }
        let unquoted: String = line.split('"').step_by(2).collect();
        let detected = b"\t;,|".iter().copied().find(|it| unquoted.as_bytes().contains(it));
        let delimiter = declared.or(detected).unwrap_or(b',');
        let mut reader =
            ReaderBuilder::new().has_headers(false).delimiter(delimiter).from_reader(line.as_bytes());
        let record = reader.records().next().and_then(Result::ok).unwrap_or_default();
        let cells: Vec<_> =
            record.iter().map(str::trim).filter(|it| !it.is_empty()).map(str::to_owned).collect();
        let is_blank = cells.is_empty();
        if !is_blank {
            lines.push(Line { offset, delimiter, cells, follows_blank });
        }
        follows_blank = is_blank;
        // Also stop at an unclosed quote: the next line continues that cell and is not a row.
        if lines.len() > MAX_PREAMBLE || lines.len() > 1 && line.matches('"').count() % 2 == 1 {
            break;
        }
    }
    lines
}
