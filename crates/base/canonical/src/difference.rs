//! A character-level diff of two texts, truncated to a readable length.

use crate::part;
use serde::Serialize;

/// The maximum length of a changed region that is diffed by character. A longer one is shown as a truncated replacement.
const MAX_DIFF_CHARS: usize = 256;

/// The maximum number of unchanged context characters shown at each end.
const CONTEXT_CHARS: usize = 64;

/// One segment of a diff.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Piece {
    /// In both texts.
    Same(String),
    /// In the original only.
    Removed(String),
    /// In the new text only.
    Added(String),
    /// This many characters are omitted.
    Cut(u32),
}

/// The diff from `original` to `now`. If the texts are equal, it has no `Removed` or `Added` piece.
///
/// ```
/// use canonical::{Piece, difference};
/// let same = |text: &str| Piece::Same(text.into());
/// assert_eq!(
///     difference("V-17", "V-27"),
///     [same("V-"), Piece::Removed("1".into()), Piece::Added("2".into()), same("7")],
/// );
/// ```
pub fn difference(original: &str, now: &str) -> Vec<Piece> {
    let before = common_prefix(original, now);
    let (same, original, now) = (part(original, ..before), part(original, before..), part(now, before..));
    let after = common_suffix(original, now);
    let (removed, added) = (part(original, ..original.len() - after), part(now, ..now.len() - after));
    let tail = part(original, removed.len()..);

    let mut pieces = Pieces::default();
    let count = same.chars().count();
    pieces.cut(count.saturating_sub(CONTEXT_CHARS));
    pieces.push(Kind::Same, same.chars().skip(count.saturating_sub(CONTEXT_CHARS)));
    let (first_removed, first_added) = (first(removed), first(added));
    if first_removed.len() <= MAX_DIFF_CHARS && first_added.len() <= MAX_DIFF_CHARS {
        diff_by_lcs(&first_removed, &first_added, &mut pieces);
    } else {
        for (kind, part, whole) in
            [(Kind::Removed, first_removed, removed), (Kind::Added, first_added, added)]
        {
            let shown = part.into_iter().take(MAX_DIFF_CHARS);
            let more = whole.chars().count().saturating_sub(MAX_DIFF_CHARS);
            pieces.push(kind, shown);
            pieces.cut(more);
        }
    }
    pieces.push(Kind::Same, tail.chars().take(CONTEXT_CHARS));
    pieces.cut(tail.chars().count().saturating_sub(CONTEXT_CHARS));
    pieces.0
}

/// The length of the common prefix in bytes, counting whole characters only.
fn common_prefix(one: &str, other: &str) -> usize {
    let bytes = one.bytes().zip(other.bytes()).take_while(|(one, other)| one == other).count();
    // Two different characters can share their first bytes.
    (0..=bytes).rev().find(|place| one.is_char_boundary(*place)).unwrap_or_default()
}

/// The length of the common suffix in bytes, counting whole characters only.
fn common_suffix(one: &str, other: &str) -> usize {
    let bytes = one.bytes().rev().zip(other.bytes().rev()).take_while(|(one, other)| one == other).count();
    (0..=bytes).rev().find(|place| one.is_char_boundary(one.len() - place)).unwrap_or_default()
}

fn first(text: &str) -> Vec<char> {
    // Take one extra character, so that the caller can detect a text that is too long.
    text.chars().take(MAX_DIFF_CHARS + 1).collect()
}

/// Diffs by longest common subsequence. Within one change, the removed characters come first.
fn diff_by_lcs(removed: &[char], added: &[char], pieces: &mut Pieces) {
    // kept[i][j] is the length of the longest common subsequence of removed[i..] and added[j..].
    let width = added.len() + 1;
    let mut kept = vec![0_u16; (removed.len() + 1) * width];
    for i in (0..removed.len()).rev() {
        for j in (0..added.len()).rev() {
            kept[i * width + j] = if removed[i] == added[j] {
                kept[(i + 1) * width + j + 1] + 1
            } else {
                kept[(i + 1) * width + j].max(kept[i * width + j + 1])
            };
        }
    }
    let (mut i, mut j) = (0, 0);
    while i < removed.len() || j < added.len() {
        if i < removed.len() && j < added.len() && removed[i] == added[j] {
            pieces.push(Kind::Same, [removed[i]]);
            (i, j) = (i + 1, j + 1);
        } else if j == added.len()
            || (i < removed.len() && kept[(i + 1) * width + j] >= kept[i * width + j + 1])
        {
            pieces.push(Kind::Removed, [removed[i]]);
            i += 1;
        } else {
            pieces.push(Kind::Added, [added[j]]);
            j += 1;
        }
    }
}

#[derive(Clone, Copy)]
enum Kind {
    Same,
    Removed,
    Added,
}

#[derive(Default)]
struct Pieces(Vec<Piece>);

impl Pieces {
    /// Appends characters, merging them into the last piece if it has the same kind.
    fn push(&mut self, kind: Kind, part: impl IntoIterator<Item = char>) {
        for character in part {
            match (self.0.last_mut(), kind) {
                (Some(Piece::Same(text)), Kind::Same)
                | (Some(Piece::Removed(text)), Kind::Removed)
                | (Some(Piece::Added(text)), Kind::Added) => text.push(character),
                (_, Kind::Same) => self.0.push(Piece::Same(character.into())),
                (_, Kind::Removed) => self.0.push(Piece::Removed(character.into())),
                (_, Kind::Added) => self.0.push(Piece::Added(character.into())),
            }
        }
    }

    fn cut(&mut self, characters: usize) {
        if characters > 0 {
            self.0.push(Piece::Cut(u32::try_from(characters).unwrap_or(u32::MAX)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{CONTEXT_CHARS, MAX_DIFF_CHARS, Piece, difference};

    fn same(text: &str) -> Piece {
        Piece::Same(text.into())
    }

    fn removed(text: &str) -> Piece {
        Piece::Removed(text.into())
    }

    fn added(text: &str) -> Piece {
        Piece::Added(text.into())
    }

    #[test]
    fn separate_changes_get_separate_pieces() {
        assert_eq!(
            difference(r#"{"a":1,"b":2}"#, r#"{"a":9,"b":8}"#),
            [
                same(r#"{"a":"#),
                removed("1"),
                added("9"),
                same(r#","b":"#),
                removed("2"),
                added("8"),
                same("}")
            ],
        );
    }

    #[test]
    fn equal_texts_give_one_piece_and_empty_texts_give_none() {
        assert_eq!(difference("วิดีโอ", "วิดีโอ"), [same("วิดีโอ")]);
        assert_eq!(difference("", ""), []);
    }

    #[test]
    fn multibyte_characters_are_never_split() {
        // Both begin with the same bytes in UTF-8.
        assert_eq!(difference("ก😀", "ข😁"), [removed("ก😀"), added("ข😁")]);
    }

    #[test]
    fn an_insertion_or_deletion_is_one_piece() {
        assert_eq!(difference("ac", "abc"), [same("a"), added("b"), same("c")]);
        assert_eq!(difference("abc", "ac"), [same("a"), removed("b"), same("c")]);
    }

    #[test]
    fn long_texts_are_truncated() {
        let long = "x".repeat(1_000);
        let (one, other) = (format!("{long}1{long}"), format!("{long}2{long}"));
        let far = Piece::Cut(1_000 - u32::try_from(CONTEXT_CHARS).unwrap());
        let near = same(&"x".repeat(CONTEXT_CHARS));
        assert_eq!(
            difference(&one, &other),
            [far.clone(), near.clone(), removed("1"), added("2"), near, far]
        );
        let much = difference("", &"y".repeat(1_000));
        assert_eq!(
            much,
            [added(&"y".repeat(MAX_DIFF_CHARS)), Piece::Cut(1_000 - u32::try_from(MAX_DIFF_CHARS).unwrap())]
        );
    }
}
