//! Finds the answer codes in a chat, counts each sender's first answer, and lists the answers for the teacher to review.

use super::senders::{Senders, shown_names};
use super::{ListedAnswer, ListingReason, MAX_LINES, OtherPoll, Pile, PollResult, Review, Tally};
use crate::gradebook::chat::{self, ChatLine, Sender};
use crate::gradebook::{excerpt, gather};
use lifecycle::ProspectView;
use std::collections::BTreeMap;
use std::ops::Range;

/// What a code means in the poll that is being counted.
pub(super) enum Match {
    /// The choice at this index.
    Choice(usize),
    /// An answer to the poll with this ID, which is another one on the same question.
    OtherPoll(String),
    /// A typing error, or an answer to another question.
    Invalid,
}

impl Match {
    pub(super) fn among(choices: &[(ProspectView, String)], code: &str) -> Self {
        choices.iter().position(|(_, known)| known == code).map_or(Match::Invalid, Match::Choice)
    }
}

/// The answers so far.
struct Answers<'a> {
    senders: Senders,
    /// The choice of each counted answer, and its sender.
    counted: Vec<(usize, Option<&'a Sender>)>,
    review: Review,
    /// How many listed answers have had each sender, text and choice.
    occurrences: BTreeMap<String, usize>,
    /// Whether each answer that the teacher has decided on counts, by its key.
    decisions: BTreeMap<&'a str, bool>,
}

impl<'a> Answers<'a> {
    /// Adds an answer. `is_first` says whether it is the first of its line.
    fn add(&mut self, line: &'a ChatLine, choice: usize, is_first: bool) {
        let reason = if line.is_quotation {
            Some(ListingReason::Quotation)
        } else if !is_first {
            Some(ListingReason::SameLine)
        } else if let Some(sender) = &line.sender {
            self.senders.add(sender)
        } else {
            Some(ListingReason::NoName)
        };
        if let Some(reason) = reason
            && !self.list(line, choice, reason)
        {
            return;
        }
        self.counted.push((choice, line.sender.as_ref()));
    }

    /// Lists an answer for the teacher. Returns whether it counts.
    fn list(&mut self, line: &ChatLine, choice: usize, reason: ListingReason) -> bool {
        let text = excerpt(line.text);
        let sender = line.sender.as_ref().map_or_default(|it| excerpt(&it.name));
        let content = format!("{choice}\t{sender}\t{text}");
        let occurrence = self.occurrences.entry(content.clone()).or_default();
        *occurrence += 1;
        let key = format!("{occurrence}\t{content}");
        let counts_by_default = matches!(reason, ListingReason::NoName | ListingReason::SameFirstWord { .. });
        let is_counted = self.decisions.get(&*key).copied().unwrap_or(counts_by_default);
        let review = &mut self.review;
        match reason {
            _ if !is_counted => review.not_counted += 1,
            ListingReason::NoName => review.counted_without_name += 1,
            ListingReason::SameFirstWord { .. } => review.counted_with_similar_name += 1,
            _ => {}
        }
        let list = if counts_by_default { &mut review.possible_repeats } else { &mut review.left_out };
        list.push(ListedAnswer { line: line.number, text, reason, is_counted, key });
        is_counted
    }
}

/// `read` gets each code in lowercase. `decisions` are those of [`Poll::result`](super::Poll::result).
pub(super) fn count(
    choices: &[(ProspectView, String)],
    pasted: &str,
    decisions: &[(String, bool)],
    read: impl Fn(&str) -> Match,
) -> PollResult {
    let (text, rest) =
        pasted.split_at(pasted.split_inclusive('\n').take(MAX_LINES).map(str::len).sum::<usize>());
    let mut answers = Answers {
        senders: Senders::default(),
        counted: Vec::new(),
        review: Review::default(),
        occurrences: BTreeMap::new(),
        decisions: gather(decisions.iter().map(|(key, counts)| (&**key, *counts))),
    };
    let (mut strange, mut other_poll_ids) = (Vec::new(), Vec::new());
    let span = |line: &str| Some((find_codes(line).next()?.start, find_codes(line).last()?.end));
    let lines = chat::read(text, &span, &[]).lines;
    for line in &lines {
        let mut is_first = true;
        for range in find_codes(line.text) {
            match read(&line.text[range].to_ascii_lowercase()) {
                Match::Choice(choice) => {
                    answers.add(line, choice, is_first);
                    is_first = false;
                }
                // The quoted message has already been reported.
                _ if line.is_quotation => {}
                Match::OtherPoll(id) => other_poll_ids.push(id),
                Match::Invalid if strange.last() != Some(&line.number) => strange.push(line.number),
                Match::Invalid => {}
            }
        }
    }
    let empty_pile = |(choice, _): &(ProspectView, String)| Pile {
        answer: choice.answer,
        right: choice.right,
        names: Vec::new(),
    };
    let mut piles: Vec<Pile> = choices.iter().map(empty_pile).collect();
    let senders: Vec<_> = answers.counted.iter().map(|(_, sender)| *sender).collect();
    for ((choice, _), name) in answers.counted.iter().zip(shown_names(&senders)) {
        piles[*choice].names.push(name);
    }
    let left_out = u32::try_from(rest.lines().count()).unwrap_or(u32::MAX);
    let tally = Tally { piles, strange, left_out };
    PollResult { tally, review: answers.review, other_polls: other_polls(other_poll_ids) }
}

/// The polls that these codes' IDs name, latest first.
fn other_polls(ids: Vec<String>) -> Vec<OtherPoll> {
    let mut polls: Vec<OtherPoll> = Vec::new();
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    for id in ids.into_iter().rev() {
        let place = *places.entry(id.clone()).or_insert(polls.len());
        if place == polls.len() {
            polls.push(OtherPoll { id, codes: 0 });
        }
        polls[place].codes += 1;
    }
    polls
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
