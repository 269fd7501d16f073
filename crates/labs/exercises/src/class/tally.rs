//! Finds the answer codes in a chat and counts each sender's first answer.

use super::{MAX_LINES, Pile, Tally};
use crate::gradebook::chat;
use lifecycle::ProspectView;
use std::collections::BTreeSet;
use std::ops::Range;

/// What a code means in the poll that is being counted.
pub(super) enum Match {
    /// The choice at this index.
    Choice(usize),
    /// An answer to another poll on the same question.
    OtherPoll,
    /// A typing error, or an answer to another question.
    Invalid,
}

impl Match {
    pub(super) fn among(choices: &[(ProspectView, String)], code: &str) -> Self {
        choices.iter().position(|(_, known)| known == code).map_or(Match::Invalid, Match::Choice)
    }
}

/// Returns the tally and the number of later answers that it ignores. `read` gets each code in lowercase.
pub(super) fn count(
    choices: &[(ProspectView, String)],
    pasted: &str,
    mut read: impl FnMut(&str) -> Match,
) -> (Tally, u32) {
    let (text, rest) =
        pasted.split_at(pasted.split_inclusive('\n').take(MAX_LINES).map(str::len).sum::<usize>());
    let pile = |(choice, _): &(ProspectView, String)| Pile {
        answer: choice.answer,
        right: choice.right,
        names: Vec::new(),
    };
    let mut piles: Vec<Pile> = choices.iter().map(pile).collect();
    let (mut strange, mut ignored) = (Vec::new(), 0);
    let mut answered = BTreeSet::new();
    let span = |line: &str| Some((find_codes(line).next()?.start, find_codes(line).last()?.end));
    for line in chat::read(text, &span, &[]).lines.into_iter().filter(|line| !line.is_quotation) {
        let mut line_has_answer = false;
        for range in find_codes(line.text) {
            match read(&line.text[range].to_ascii_lowercase()) {
                Match::Choice(choice) => {
                    let is_new_sender =
                        line.sender.as_ref().is_none_or(|sender| answered.insert(sender.to_lowercase()));
                    if is_new_sender && !line_has_answer {
                        piles[choice].names.push(line.sender.clone().unwrap_or_default());
                    } else {
                        ignored += 1;
                    }
                    line_has_answer = true;
                }
                Match::Invalid if strange.last() != Some(&line.number) => strange.push(line.number),
                Match::Invalid | Match::OtherPoll => {}
            }
        }
    }
    let left_out = u32::try_from(rest.lines().count()).unwrap_or(u32::MAX);
    (Tally { piles, strange, left_out }, ignored)
}

/// The byte range of each code: `dlqa`, a version digit, a dot, then alphanumerics. Ignores case, since phones capitalize.
fn find_codes(line: &str) -> impl Iterator<Item = Range<usize>> {
    const PREFIX_LENGTH: usize = "dlqa1.".len();
    let bytes = line.as_bytes();
    let is_prefix =
        |it: &[u8]| it[..4].eq_ignore_ascii_case(b"dlqa") && it[4].is_ascii_digit() && it[5] == b'.';
    bytes.windows(PREFIX_LENGTH).enumerate().filter(move |(_, it)| is_prefix(it)).map(|(start, _)| {
        let body = start + PREFIX_LENGTH;
        start..body + bytes[body..].iter().take_while(|byte| byte.is_ascii_alphanumeric()).count()
    })
}
