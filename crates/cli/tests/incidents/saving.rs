//! Saves a report as people and their programs do: in some CSV dialect and encoding, and sometimes with damage.

use super::random::Random;
use super::report::Report;

/// A change that can make a row unreadable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Damage {
    RewrittenIds,
    /// Two cells that have only a quote, so that the rows between them are one cell.
    DittoMarks,
    /// The last rows are a second table, with its columns in another order.
    SecondHeader,
    /// One row has its ID and its status in each other's column.
    SwappedCells,
    /// UTF-16 without a byte order mark, or Windows-874 with Thai in the outcome column.
    Encoding,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Encoding {
    Utf8,
    MarkedUtf8,
    MarkedUtf16Le,
    MarkedUtf16Be,
    Utf16Le,
    Windows874,
}

/// The file that the operator has.
pub(super) struct SavedReport {
    pub(super) text: String,
    pub(super) encoding: Encoding,
    pub(super) damage: Option<Damage>,
}

/// What spreadsheets, word processors and file systems do to an ID. Most change only some formats.
const REWRITES: [fn(&str) -> String; 12] = [
    |id| if is_number(id) && id.len() > 3 { with_thousands_separators(id) } else { id.to_owned() },
    |id| if is_number(id) { format!("{id}.00") } else { id.to_owned() },
    |id| if is_number(id) { id.trim_start_matches('0').to_owned() } else { id.to_owned() },
    |id| {
        if is_number(id) && id.len() > 15 {
            format!("{}.{}E+{}", &id[..1], &id[1..6], id.len() - 1)
        } else {
            id.to_owned()
        }
    },
    |id| if is_number(id) && id.len() > 15 { format!("{:0<1$}", &id[..15], id.len()) } else { id.to_owned() },
    |id| if id.len() == 36 { id.to_uppercase() } else { id.to_owned() },
    |id| format!("'{id}"),
    |id| format!("#{id}"),
    |id| id.replace('1', "１"),
    |id| id.replace('-', "\u{2013}"),
    |id| format!("\u{200e}{id}"),
    |id| id.replace('é', "e\u{301}"),
];

fn is_number(id: &str) -> bool {
    id.bytes().all(|it| it.is_ascii_digit())
}

fn with_thousands_separators(digits: &str) -> String {
    let groups = digits.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy);
    groups.collect::<Vec<_>>().join(",")
}

impl SavedReport {
    pub(super) fn new(report: &Report, random: &mut Random) -> Self {
        let mut rows = report.rows.clone();
        let mut damage = match random.below(10) {
            0..=2 => rewrite_ids(&mut rows, report.id_column, random).then_some(Damage::RewrittenIds),
            3 if rows.len() > 2 => Some(Damage::DittoMarks),
            4 if rows.len() > 2 && report.headings.len() > 1 => Some(Damage::SecondHeader),
            5 if !rows.is_empty() => report.status_column.map(|status_column| {
                let row = random.below(rows.len());
                rows[row].swap(report.id_column, status_column);
                Damage::SwappedCells
            }),
            _ => None,
        };
        rows.insert(0, report.headings.clone());
        for cell in rows.iter_mut().flatten().filter(|it| it.contains([',', '"', '\n'])) {
            *cell = format!("\"{}\"", cell.replace('"', "\"\""));
        }
        match damage {
            Some(Damage::DittoMarks) => add_ditto_marks(&mut rows, random),
            Some(Damage::SecondHeader) => add_second_header(&mut rows, random),
            _ => {}
        }
        let (delimiter, line_end) = (random.pick(&[",", ",", ";", "\t"]), random.pick(&["\n", "\r\n"]));
        let text: String = rows.iter().map(|row| row.join(delimiter) + line_end).collect();

        let encoding = pick_encoding(&text, random);
        let is_thai = |column: usize| {
            !report.headings[column].is_ascii() || report.rows.iter().any(|row| !row[column].is_ascii())
        };
        if encoding == Encoding::Utf16Le
            || encoding == Encoding::Windows874 && report.status_column.is_some_and(is_thai)
        {
            damage.get_or_insert(Damage::Encoding);
        }
        SavedReport { text, encoding, damage }
    }

    pub(super) fn bytes(&self) -> Vec<u8> {
        let marked = format!("\u{feff}{}", self.text);
        match self.encoding {
            Encoding::Utf8 => self.text.clone().into_bytes(),
            Encoding::MarkedUtf8 => marked.into_bytes(),
            Encoding::MarkedUtf16Le => marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Encoding::MarkedUtf16Be => marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            Encoding::Utf16Le => self.text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Encoding::Windows874 => windows_874(&self.text).unwrap(),
        }
    }
}

/// Rewrites the IDs of all rows or some, in one way. Returns whether any has changed.
fn rewrite_ids(rows: &mut [Vec<String>], column: usize, random: &mut Random) -> bool {
    let ids: Vec<String> = rows.iter().map(|row| row[column].clone()).collect();
    let rewrites: Vec<_> =
        REWRITES.into_iter().filter(|rewrite| ids.iter().any(|id| rewrite(id) != *id)).collect();
    if rewrites.is_empty() {
        return false;
    }
    let (rewrite, share) = (random.pick(&rewrites), random.pick(&[1, 2, 4]));
    for row in rows.iter_mut().filter(|_| random.one_in(share)) {
        row[column] = rewrite(&row[column]);
    }
    rows.iter().map(|row| &row[column]).ne(&ids)
}

/// Adds a column of remarks. `rows` starts with the header.
fn add_ditto_marks(rows: &mut [Vec<String>], random: &mut Random) {
    let first = 1 + random.below(rows.len() - 2);
    let second = first + 1 + random.below(rows.len() - first - 1);
    for (index, row) in rows.iter_mut().enumerate() {
        let remark = if index == first || index == second { "\"" } else { "checked" };
        row.push(if index == 0 { "remark" } else { remark }.to_owned());
    }
}

/// `rows` starts with the header.
fn add_second_header(rows: &mut Vec<Vec<String>>, random: &mut Random) {
    let start = 2 + random.below(rows.len() - 2);
    rows.insert(start, rows[0].clone());
    rows[start..].iter_mut().for_each(|row| row.reverse());
}

fn pick_encoding(text: &str, random: &mut Random) -> Encoding {
    match random.below(20) {
        0..=4 if windows_874(text).is_some() => Encoding::Windows874,
        5..=8 => Encoding::MarkedUtf8,
        9..=10 => Encoding::MarkedUtf16Le,
        11 => Encoding::MarkedUtf16Be,
        12 => Encoding::Utf16Le,
        _ => Encoding::Utf8,
    }
}

/// `None` if the code page lacks a character.
fn windows_874(text: &str) -> Option<Vec<u8>> {
    let byte = |character: char| match character {
        '\0'..='\u{7f}' => u8::try_from(character).ok(),
        '\u{e01}'..='\u{e5b}' => u8::try_from(u32::from(character) - 0xe00 + 0xa0).ok(),
        '\u{2013}' => Some(0x96),
        _ => None,
    };
    text.chars().map(byte).collect()
}
