//! The stored links and answer codes of class polls count for the same predictions.

use exercises::class::{Poll, PollPage};
use serde::Deserialize;
use std::collections::BTreeMap;

/// Asserts that the poll at `link` counts `code` as one answer with this prediction.
fn assert_counts(link: &str, code: &str, prediction: &str, is_right: bool) {
    let tally = open(link).result(code, &[]).tally;
    let counted = tally.piles.iter().find(|pile| pile.names.len() == 1).expect(code);
    assert_eq!(counted.answer.code().expect(code), prediction, "{link}");
    assert_eq!(counted.right, is_right, "{link}: {code}");
}

fn open(link: &str) -> Poll {
    Poll::open(link, [0; 4]).expect(link)
}

#[test]
fn version_1_answers_count_for_the_same_prediction() {
    assert_each_row_counts(include_str!("../../stored/polls/1/answers.tsv"));
}

#[test]
fn answers_count_for_the_same_prediction_after_a_hold_or_a_side_effect_that_happened() {
    assert_each_row_counts(include_str!("../../stored/polls/2/operator-decisions.tsv"));
}

fn assert_each_row_counts(table: &str) {
    let rows: Vec<_> = table.lines().skip(1).collect();
    assert!(!rows.is_empty());
    for row in rows {
        let fields: Vec<_> = row.split('\t').collect();
        let [link, prediction, code, is_right] = fields[..] else { panic!("{row}: expected four columns") };
        assert_counts(link, code, prediction, is_right == "yes");
    }
}

#[derive(Deserialize)]
struct PollSample {
    count: String,
    ask: String,
    reveal: String,
    /// The code of each prediction.
    answers: BTreeMap<String, String>,
}

#[test]
fn each_version_2_link_counts_the_same_answers() {
    let sample = include_str!("../../stored/polls/2/poll.json");
    let PollSample { count, ask, reveal, answers } = serde_json::from_str(sample).unwrap();
    assert_eq!(answers.len(), 2);
    for (address, page) in [(count, PollPage::Count), (ask, PollPage::Ask), (reveal, PollPage::Reveal)] {
        let link = address.strip_prefix("class.html#").unwrap();
        let view = open(link).view();
        assert_eq!((view.page, view.withholds), (page, true), "{link}");
        assert_eq!(view.note, "The call timed out. ทำอย่างไรดี", "{link}");
        for (prediction, code) in &answers {
            assert_counts(link, code, prediction, prediction == "HELD:unknown_effect");
        }
    }
}
