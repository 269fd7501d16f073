//! Updates a comment that states a duration, when a fix changes that duration: `86400 # one day`.

use crate::fixes::edit::{Edit, Patch};
use crate::input::source::{SourceFile, Sources, Span};

const UNITS: &str =
    "ms s sec secs second seconds m min mins minute minutes h hr hrs hour hours d day days week weeks";
const THAI_UNITS: [&str; 4] = ["นาที", "ชั่วโมง", "วัน", "สัปดาห์"];
const NUMBERS: &str =
    "a an half one two three four five six seven eight nine ten twelve fourteen fifteen twenty thirty sixty";

/// Introduces the new duration when it is appended to a comment that has other text besides the old duration.
const CORRECTION: &str = " (outdated: now ";

/// The edits of a patch, with one more for each comment that they make false.
pub(crate) fn with_updates(patch: &Patch, sources: &Sources) -> Vec<Edit> {
    let mut edits = patch.edits.clone();
    let Some(millis) = patch.duration else { return edits };
    let sets_duration = |edit: &&Edit| {
        let is_equal =
            edit.text.parse().is_ok_and(|it: i64| it == millis || it.saturating_mul(1000) == millis);
        edit.at.from < edit.at.to && (is_equal || patch.edits.len() == 1)
    };
    for edit in patch.edits.iter().filter(sets_duration) {
        let comments = sources.get(edit.at.file).into_iter().flat_map(|it| updates(it, edit.at, millis));
        edits.extend(comments);
    }
    edits.sort_by_key(|it| (it.at.file, it.at.from));
    edits
}

/// The edits that update the duration in the comment after a value, and in a comment above it that is only a duration.
fn updates(file: &SourceFile, value: Span, millis: i64) -> impl Iterator<Item = Edit> {
    let comment = |from: usize, to: usize| {
        let line = file.text().get(from..to)?.trim_end();
        let rest = line.trim_start_matches(|it: char| it.is_whitespace() || ",;)}]\"'".contains(it));
        let text = rest.strip_prefix('#').or(rest.strip_prefix("//"))?.trim_start();
        let span = Span::new(file.id, from + line.len() - text.len(), from + line.len());
        (!text.contains("dlq-lab:")).then_some((span, text))
    };
    let after = comment(value.to, file.line_at(value.to).1.end);
    let previous_line = file.line_at(value.from).1.start.checked_sub(1).map(|it| file.line_at(it).1);
    let above = previous_line.and_then(|it| comment(it.start, it.end)).filter(|it| is_only_duration(it.1));
    let update = move |(at, text): (Span, &str)| {
        let old = text.split(CORRECTION).next().unwrap_or(text);
        let new = describe(millis);
        let text = if is_only_duration(old) { new } else { format!("{old}{CORRECTION}{new})") };
        states_duration(old).then_some(Edit { at, text })
    };
    above.into_iter().chain(after).filter_map(update)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Word {
    Number,
    Unit,
    Other,
}

fn words(text: &str) -> Vec<Word> {
    let is_in = |list: &str, word: &str| list.split(' ').any(|it| it.eq_ignore_ascii_case(word));
    let mut words = Vec::new();
    for word in text.split(|it: char| it.is_whitespace() || "-().,=~".contains(it)) {
        let letters = word.trim_start_matches(|it: char| it.is_ascii_digit());
        words.extend((letters.len() < word.len()).then_some(Word::Number));
        words.extend((!letters.is_empty()).then(|| match letters {
            _ if is_in(NUMBERS, letters) => Word::Number,
            _ if is_in(UNITS, letters) || THAI_UNITS.iter().any(|it| letters.contains(it)) => Word::Unit,
            _ => Word::Other,
        }));
    }
    words
}

fn states_duration(text: &str) -> bool {
    words(text).windows(2).any(|it| it == [Word::Number, Word::Unit])
}

fn is_only_duration(text: &str) -> bool {
    text.is_ascii() && states_duration(text) && !words(text).contains(&Word::Other)
}

/// The duration in the largest unit that divides it.
fn describe(millis: i64) -> String {
    let units = [(86_400_000, "day"), (3_600_000, "hour"), (60_000, "minute"), (1000, "second")];
    let (size, unit) = units.into_iter().find(|it| millis % it.0 == 0).unwrap_or((1, "millisecond"));
    format!("{} {unit}{}", millis / size, if millis == size { "" } else { "s" })
}
