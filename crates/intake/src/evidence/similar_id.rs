//! Recognizes an ID that a spreadsheet, database or file system has rewritten.
//!
//! A match can only hold a message, never release one, so the comparison errs toward matching and needs no Unicode tables.

use std::collections::BTreeSet;

/// How many significant digits of a number a spreadsheet keeps.
pub(crate) const SPREADSHEET_DIGITS: usize = 15;

/// The minimum length at which a hexadecimal ID is compared case-insensitively.
const MIN_HEX_LENGTH: usize = 16;

/// How an ID's non-ASCII characters are written.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Spelling {
    Ascii,
    Composed,
    Decomposed,
    /// Replaced with `?`, or decoded with the wrong character set.
    Damaged,
}

/// A set of IDs, each normalized to the parts that survive a rewrite.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct SimilarIds(BTreeSet<(String, Spelling)>);

impl SimilarIds {
    pub(crate) fn new<'a>(ids: impl Iterator<Item = &'a str>) -> Self {
        SimilarIds(ids.map(skeleton).collect())
    }

    /// Whether one of the IDs may be a rewritten form of `id`.
    pub(crate) fn resembles(&self, id: &str) -> bool {
        match skeleton(id) {
            (key, Spelling::Ascii) => spreadsheet_forms(id)
                .into_iter()
                .flatten()
                .chain([key])
                .any(|key| self.0.contains(&(key, Spelling::Ascii))),
            // Require a different `Spelling`: with the same one, the two IDs really have different characters.
            (key, own) => [Spelling::Composed, Spelling::Decomposed, Spelling::Damaged]
                .into_iter()
                .any(|other| other != own && self.0.contains(&(key.clone(), other))),
        }
    }
}

/// The ID without padding and with one `?` per run of non-ASCII characters, and its spelling. A long hex ID is lowercased.
fn skeleton(id: &str) -> (String, Spelling) {
    let (mut key, mut spelling, mut previous) = (String::new(), Spelling::Ascii, ' ');
    for character in id.trim().chars() {
        let own = match (previous, character) {
            (_, '?') | ('\u{c2}'..='\u{f4}', '\u{80}'..='\u{bf}') => Spelling::Damaged,
            // Combining accents, Thai nikhahit, Hangul jamo and kana voicing marks.
            (_, '\u{300}'..='\u{36f}' | '\u{e4d}' | '\u{1160}'..='\u{11ff}' | '\u{3099}' | '\u{309a}') => {
                key.pop();
                Spelling::Decomposed
            }
            (_, '\0'..='\u{7f}') => Spelling::Ascii,
            _ => Spelling::Composed,
        };
        if own == Spelling::Ascii {
            key.push(character);
        } else if !key.ends_with('?') {
            key.push('?');
        }
        (spelling, previous) = (spelling.max(own), character);
    }
    if key.len() >= MIN_HEX_LENGTH && key.bytes().all(|it| it.is_ascii_hexdigit() || it == b'-') {
        key.make_ascii_lowercase();
    }
    (key, spelling)
}

/// The two ways a spreadsheet may save a numeric ID: cut or rounded to 15 digits, without leading zeros. `None` for other IDs.
pub(crate) fn spreadsheet_forms(id: &str) -> Option<[String; 2]> {
    let number: u128 = id.parse().ok()?;
    let lost_digits = number.to_string().len().saturating_sub(SPREADSHEET_DIGITS);
    let unit = 10_u128.pow(lost_digits.try_into().ok()?);
    Some([number, number.saturating_add(unit / 2)].map(|it| (it / unit * unit).to_string()))
}

/// Whether an ID is in scientific notation: `1.23457E+17`, `1,2E17` or `1E+17`, but not the hexadecimal `12e45`.
pub(crate) fn is_scientific(id: &str) -> bool {
    let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    id.split_once(['E', 'e']).is_some_and(|(mantissa, exponent)| {
        id.contains(['.', ',', '+'])
            && mantissa.splitn(2, ['.', ',']).all(is_digits)
            && is_digits(exponent.strip_prefix(['+', '-']).unwrap_or(exponent))
    })
}
