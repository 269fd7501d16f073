//! Finds the answer codes in a chat and counts each sender's first answer.

use super::{MAX_LINES, Pile, PollResult, SimilarSender, Tally};
use crate::gradebook::chat::{self, ChatLine};
use lifecycle::ProspectView;
use std::collections::{BTreeMap, BTreeSet};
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

/// The first answer under a name.
struct FirstAnswer {
    /// The words that may be the sender's name.
    written: String,
    /// The index of its pile, and its index among that pile's names.
    place: (usize, usize),
}

/// The answers so far, and who gave them.
struct Answers<'a> {
    piles: Vec<Pile>,
    /// By the sender's name in lowercase.
    by_name: BTreeMap<String, FirstAnswer>,
    /// Each sender, exactly as written.
    seen: BTreeSet<String>,
    similar: Vec<SimilarSender>,
    /// The similar senders who are other students.
    counted: &'a [String],
}

impl Answers<'_> {
    /// Counts a line's answer, unless its sender has answered or may have. Returns whether it counts.
    fn add(&mut self, line: &ChatLine, choice: usize) -> bool {
        let Some(sender) = &line.sender else {
            self.piles[choice].names.push(String::new());
            return true;
        };
        let ((key, name), written) = (sender.full_name(), sender.words.join(" "));
        let is_new_spelling = self.seen.insert(written.clone());
        let Some(FirstAnswer { written: earlier, place: (pile, index) }) = self.by_name.get(&key) else {
            self.by_name
                .insert(key, FirstAnswer { written, place: (choice, self.piles[choice].names.len()) });
            self.piles[choice].names.push(name);
            return true;
        };
        if !is_new_spelling {
            return false;
        }
        let counts = self.counted.contains(&written);
        if counts {
            self.piles[*pile].names[*index].clone_from(earlier);
            self.piles[choice].names.push(written.clone());
        }
        self.similar.push(SimilarSender { line: line.number, sender: written, earlier: earlier.clone() });
        counts
    }
}

/// Returns the result, without other polls. `read` gets each code in lowercase.
pub(super) fn count(
    choices: &[(ProspectView, String)],
    pasted: &str,
    counted: &[String],
    mut read: impl FnMut(&str) -> Match,
) -> PollResult {
    let (text, rest) =
        pasted.split_at(pasted.split_inclusive('\n').take(MAX_LINES).map(str::len).sum::<usize>());
    let pile = |(choice, _): &(ProspectView, String)| Pile {
        answer: choice.answer,
        right: choice.right,
        names: Vec::new(),
    };
    let mut answers = Answers {
        piles: choices.iter().map(pile).collect(),
        by_name: BTreeMap::new(),
        seen: BTreeSet::new(),
        similar: Vec::new(),
        counted,
    };
    let (mut strange, mut ignored) = (Vec::new(), 0);
    let span = |line: &str| Some((find_codes(line).next()?.start, find_codes(line).last()?.end));
    for line in chat::read(text, &span, &[]).lines.into_iter().filter(|line| !line.is_quotation) {
        let mut line_has_answer = false;
        for range in find_codes(line.text) {
            match read(&line.text[range].to_ascii_lowercase()) {
                Match::Choice(choice) => {
                    if line_has_answer || !answers.add(&line, choice) {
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
    let Answers { piles, similar, .. } = answers;
    PollResult { tally: Tally { piles, strange, left_out }, ignored, similar, other_polls: Vec::new() }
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
