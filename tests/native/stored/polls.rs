//! The stored links and answer codes of class polls count for the same predictions.

use levels::answer_code;
use levels::class::{Poll, PollPage, Question};
use serde::Deserialize;
use std::collections::BTreeMap;

#[test]
fn version_1_answers_count_for_the_same_prediction() {
    let rows: Vec<_> = include_str!("../../stored/polls/1/answers.tsv").lines().skip(1).collect();
    assert!(!rows.is_empty());
    for row in rows {
        let fields: Vec<_> = row.split('\t').collect();
        let [link, prediction, pasted, is_right] = fields[..] else { panic!("{row}: expected four columns") };
        let tally = link.strip_prefix("ask1.").and_then(Question::read).expect(row).tally(pasted);
        let counted = tally.piles.iter().find(|pile| pile.names.len() == 1).expect(row);
        assert_eq!(answer_code(counted.answer).expect(row), prediction, "{row}");
        assert_eq!(counted.right, is_right == "yes", "{row}");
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
        let poll = Poll::open(address.strip_prefix("class.html#").unwrap(), [0; 4]).expect(&address);
        let view = poll.view();
        assert_eq!((view.page, view.withholds), (page, true), "{address}");
        assert_eq!(view.note, "The call timed out. ทำอย่างไรดี", "{address}");
        for (prediction, code) in &answers {
            let tally = poll.result(code).tally;
            let counted = tally.piles.iter().find(|pile| pile.names.len() == 1).expect(code);
            assert_eq!(answer_code(counted.answer).expect(code), *prediction, "{address}");
            assert_eq!(counted.right, prediction == "HELD:unknown_effect", "{address}");
        }
    }
}
