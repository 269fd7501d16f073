//! Recognizes an ID that a spreadsheet, word processor, database or file system has rewritten.
//!
//! A match can only hold a message, never release one, so the comparison errs toward matching and needs no Unicode tables.

use std::collections::BTreeMap;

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

/// A list of IDs, normalized to the parts that survive a rewrite.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct SimilarIds {
    /// The position of an ID with each [`skeleton`].
    skeletons: BTreeMap<(String, Spelling), usize>,
    /// The same for the forms that are not ASCII, which a skeleton does not keep.
    non_ascii: BTreeMap<String, usize>,
}

impl SimilarIds {
    pub(crate) fn new<'a>(ids: impl Iterator<Item = &'a str>) -> Self {
        let mut similar = SimilarIds::default();
        for (position, id) in ids.enumerate() {
            for form in plain_forms(id).iter().map(String::as_str).chain([id]) {
                similar.skeletons.entry(skeleton(form)).or_insert(position);
                if !form.is_ascii() {
                    similar.non_ascii.entry(form.to_owned()).or_insert(position);
                }
            }
        }
        similar
    }

    /// The position of an ID that is `id`, or may be a rewritten form of it.
    pub(crate) fn find(&self, id: &str) -> Option<usize> {
        if self.skeletons.is_empty() {
            return None;
        }
        plain_forms(id).iter().map(String::as_str).chain([id]).find_map(|form| self.find_form(form))
    }

    fn find_form(&self, form: &str) -> Option<usize> {
        let position = |key: String, spelling: Spelling| self.skeletons.get(&(key, spelling)).copied();
        match skeleton(form) {
            (key, Spelling::Ascii) => {
                let mut keys = spreadsheet_forms(form).into_iter().flatten().chain([key]);
                keys.find_map(|key| position(key, Spelling::Ascii))
            }
            // With the same `Spelling` and another text, the two IDs really have different characters.
            (key, own) => [Spelling::Composed, Spelling::Decomposed, Spelling::Damaged]
                .into_iter()
                .filter(|other| *other != own)
                .find_map(|other| position(key.clone(), other))
                .or_else(|| self.non_ascii.get(form).copied()),
        }
    }
}

/// Whether an ID has none of the characters that a rewrite adds.
pub(crate) fn is_plain(id: &str) -> bool {
    id.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_:/#@".contains(&byte))
        && without_affixes(id).len() == id.len()
}

/// What an ID may have been before it got typographic marks or a number format. It has none if it [is plain](is_plain).
pub(crate) fn plain_forms(id: &str) -> Vec<String> {
    if is_plain(id) {
        return Vec::new();
    }
    let typed: String = id.chars().filter_map(as_typed).collect();
    let typed = without_affixes(&typed);
    let mut forms = vec![typed.to_owned()];
    // `1.000` can be a thousand or one.
    forms.extend(without_grouping(typed));
    if let Some(shorter) = without_zero_decimals(typed) {
        forms.extend(without_grouping(shorter));
        forms.push(shorter.to_owned());
    }
    forms
}

/// An ID without the marks around it: the apostrophe that keeps a number as text, `#`, brackets, a footnote's `*` or a currency.
fn without_affixes(id: &str) -> &str {
    id.trim_matches([' ', '\'', '"', '`', '#', '*', '(', ')', '[', ']', '{', '}', '.', ',', ';', '$', '฿'])
}

/// The character that was typed in place of a typographic one; `None` for an invisible mark.
fn as_typed(character: char) -> Option<char> {
    match character {
        '\u{ad}'
        | '\u{61c}'
        | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{2069}'
        | '\u{feff}' => None,
        '\u{2010}'..='\u{2015}' | '\u{2212}' => Some('-'),
        '\u{2018}' | '\u{2019}' => Some('\''),
        // A spreadsheet can format a number with Thai digits.
        '๐'..='๙' => char::from_digit(u32::from(character) - u32::from('๐'), 10),
        // Full-width forms, as East Asian input methods type them.
        '！'..='～' => char::from_u32(u32::from(character) - u32::from('！') + u32::from('!')),
        _ if character.is_whitespace() => Some(' '),
        _ => Some(character),
    }
}

const THOUSANDS_SEPARATORS: [char; 4] = [',', '.', ' ', '\''];

/// The digits of a number such as `1,234,567`, or India's `12,34,567`.
fn without_grouping(number: &str) -> Option<String> {
    let groups: Vec<&str> = number.split(THOUSANDS_SEPARATORS).collect();
    let is_group = |group: &&str| group.len() <= 3 && is_digits(group);
    let is_grouped = groups.len() > 1 && groups.iter().all(is_group) && groups.last()?.len() == 3;
    is_grouped.then(|| groups.concat())
}

/// A number such as `1001.00` or `1,50` without the zeros that end its fraction.
fn without_zero_decimals(number: &str) -> Option<&str> {
    let (whole, fraction) = number.rsplit_once(['.', ','])?;
    let is_number = is_digits(fraction) && whole.split(THOUSANDS_SEPARATORS).all(is_digits);
    is_number.then(|| number.trim_end_matches('0').trim_end_matches(['.', ',']))
}

pub(super) fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit())
}

/// The ID without padding and with one `?` per run of non-ASCII characters, and its spelling. A long hex ID is lowercased.
fn skeleton(id: &str) -> (String, Spelling) {
    let (mut key, mut spelling, mut previous) = (String::new(), Spelling::Ascii, ' ');
    for character in id.trim().chars() {
        let own = match (previous, character) {
            (_, '?' | '\u{fffd}') | ('\u{c2}'..='\u{f4}', '\u{80}'..='\u{bf}') => Spelling::Damaged,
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
    id.split_once(['E', 'e']).is_some_and(|(mantissa, exponent)| {
        id.contains(['.', ',', '+'])
            && mantissa.splitn(2, ['.', ',']).all(is_digits)
            && is_digits(exponent.strip_prefix(['+', '-']).unwrap_or(exponent))
    })
}
