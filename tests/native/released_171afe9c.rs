//! The drill runs, codes, polls and exercise file of release 171afe9c still give the same results.

use crate::level_files::all;
use incident::{Run, Tally};
use levels::cases::AnswerKey;
use levels::class::{Poll, PollPage};
use levels::custom::CustomExercise;
use levels::patterns::PatternExercise;
use levels::{Graded, Row, Verdict, answer_code, drills, roster};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::collections::BTreeMap;

macro_rules! sample {
    ($file:literal) => {
        include_str!(concat!("../released/171afe9c/", $file))
    };
}

#[derive(Deserialize)]
pub(crate) struct DrillRun {
    pub(crate) link: String,
    elapsed: u32,
    passed: bool,
    tally: Map<String, Value>,
    code: Option<String>,
}

impl DrillRun {
    /// Compares the recorded result with that of a replay, which gave `code`.
    pub(crate) fn assert_same(&self, elapsed: u32, passed: bool, tally: Tally, code: Option<&str>) {
        let link = &self.link;
        assert_eq!((elapsed, passed), (self.elapsed, self.passed), "{link}");
        assert_fields(tally, &self.tally, link);
        assert_eq!(code.is_some(), self.code.is_some(), "{link}");
        if let Some(code) = &self.code {
            let rows: Vec<_> = drills::verify(code).iter().map(|row| (row.verdict, row.used)).collect();
            assert_eq!(rows, [(Verdict::Right, Some(elapsed))], "{code}");
        }
    }
}

/// Asserts that each recorded field has the same value in `current`, which may have more fields.
pub(crate) fn assert_fields(current: impl Serialize, recorded: &Map<String, Value>, link: &str) {
    let current = serde_json::to_value(current).unwrap();
    for (name, value) in recorded {
        assert_eq!(current.get(name), Some(value), "{link}: {name}");
    }
}

#[test]
fn drill_runs_end_the_same_and_their_codes_count() {
    let runs: Vec<DrillRun> =
        sample!("drill-runs.jsonl").lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(runs.len(), 36);
    for recorded in runs {
        let run = Run::open(&recorded.link).expect(&recorded.link);
        let (criteria, tally) = run.result().expect(&recorded.link);
        let code = drills::completion_code(&run);
        recorded.assert_same(run.console().elapsed(), criteria.are_met(), tally, code.as_deref());
    }
}

#[derive(Deserialize)]
struct Case {
    key: AnswerKey,
}

fn verify<L: Graded>(codes: &str, exercises: impl IntoIterator<Item = (String, L)>) -> Vec<Row> {
    let exercises: BTreeMap<_, _> = exercises.into_iter().collect();
    roster(codes, &|name| exercises.get(name))
}

/// The sorted names of the exercises that the codes in a text solve. The custom exercise is listed as `custom`, without its digest.
fn solved(codes: &str) -> Vec<String> {
    let custom = CustomExercise::load(sample!("exercise.json").as_bytes()).unwrap();
    let id = custom.id().to_owned();
    let rows = [
        verify(codes, all::<Case>("../cases").into_iter().map(|(name, case)| (name, case.key))),
        verify(codes, all::<PatternExercise>("patterns")),
        verify(codes, [(id.clone(), custom)]),
        drills::verify(codes),
    ];
    let right = rows.into_iter().flatten().filter(|row| row.verdict == Verdict::Right);
    let mut names: Vec<_> = right.map(|row| row.level.replace(&id, "custom")).collect();
    names.sort();
    names
}

#[test]
fn the_codes_in_storage_and_in_the_progress_file_count() {
    let expected = ["charge-timeout", "consumer-upgrade", "custom", "first-incident", "rebalance-batch"];
    assert_eq!(solved(sample!("dlq-lab-progress.txt")), expected);
    let storage: BTreeMap<String, BTreeMap<String, String>> =
        serde_json::from_str(sample!("storage.json")).unwrap();
    let values: Vec<_> = storage["localStorage"].values().map(String::as_str).collect();
    assert_eq!(solved(&values.join("\n")), expected);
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
fn each_poll_link_counts_the_same_answers() {
    let PollSample { count, ask, reveal, answers } = serde_json::from_str(sample!("poll.json")).unwrap();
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
