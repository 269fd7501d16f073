//! Tests that each triage case's answer key matches the analysis, and that only a correct first answer earns a completion code.

use crate::level_files::{all, submission};
use exercises::cases::{Answer, AnswerKey};
use exercises::{Code, Verdict};
use lifecycle::{Gate, REDRIVE_GATES};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use triage::{Input, Join, Ledger, Options, Terms, analyze};

#[derive(Deserialize)]
struct Case {
    export: Vec<String>,
    key: AnswerKey,
    message: u32,
    terms: serde_json::Value,
    ledger: Option<Vec<String>>,
    #[serde(default)]
    joins: BTreeMap<String, Vec<String>>,
}

fn cases() -> Vec<(String, Case)> {
    all("../cases")
}

fn answers() -> impl Iterator<Item = Answer> {
    REDRIVE_GATES.into_iter().map(Answer::Hold).chain([Answer::Redrive])
}

/// The gates that do not pass, in the analysis that the page shows after an answer.
fn failing_gates(name: &str, case: &Case) -> Vec<Gate> {
    let mut options = Options::default();
    options.terms = Terms::parse(Input::new("terms", case.terms.to_string().as_bytes())).unwrap();
    options.ledger = case
        .ledger
        .as_ref()
        .map(|lines| Ledger::parse(Input::new("ledger", lines.join("\n").as_bytes())).unwrap());
    for (file, lines) in &case.joins {
        options.joins.push(Join::parse(Input::new(file, lines.join("\n").as_bytes())).unwrap());
    }
    let export = case.export.join("\n");
    let analysis = analyze(&[Input::new(name, export.as_bytes())], &options).unwrap();
    let index = analysis.rows().iter().position(|row| row.place().number == case.message).unwrap();
    let detail = analysis.message(index).unwrap();
    detail.verdict.gates.iter().filter(|it| it.passes != Some(true)).map(|it| it.gate).collect()
}

#[test]
fn every_answer_key_equals_the_analysis() {
    for (name, case) in cases() {
        let failing = failing_gates(&name, &case);
        for gate in REDRIVE_GATES {
            assert_eq!(case.key.is_correct(Answer::Hold(gate)), failing.contains(&gate), "{name}: {gate:?}");
        }
        assert_eq!(case.key.is_correct(Answer::Redrive), failing.is_empty(), "{name}");
    }
}

#[test]
fn giving_every_case_the_same_answer_earns_few_codes() {
    let cases = cases();
    let earned = |answer| {
        cases.iter().filter(|(name, case)| case.key.completion_code(name, answer, answer).is_some()).count()
    };
    assert_eq!(answers().map(earned).collect::<Vec<_>>(), [2, 1, 2, 3, 2, 2, 3, 1, 6]);
}

#[test]
fn a_code_needs_a_correct_first_answer_and_verifies() {
    for (name, Case { key, .. }) in cases() {
        let correct = answers().find(|&answer| key.is_correct(answer)).unwrap();
        for wrong in answers().filter(|&answer| !key.is_correct(answer)) {
            assert_eq!(key.completion_code(&name, wrong, correct), None, "{name}: {wrong:?} first");
            assert_eq!(key.completion_code(&name, correct, wrong), None, "{name}: {wrong:?} later");
        }
        let code = Code::read(&key.completion_code(&name, correct, correct).unwrap()).unwrap();
        assert_eq!((&code.level, code.verdict(Some(&key))), (&name, Verdict::Right));
    }
}

#[test]
fn a_code_verifies_only_if_it_names_one_failing_gate() {
    let key: AnswerKey =
        serde_json::from_str(r#"{ "version": 1, "fails": ["known_effect", "age"] }"#).unwrap();
    let verdict = |version, steps, said| {
        Code { level: "case".into(), version, submission: submission(steps, said) }.verdict(Some(&key))
    };
    assert_eq!([verdict(1, "h", "4"), verdict(1, "h", "5")], [Verdict::Right; 2]);
    assert_eq!(verdict(2, "h", "4"), Verdict::OtherVersion);
    for (steps, said) in [("h", ""), ("h", "3"), ("h", "04"), ("h", "4~5"), ("r", ""), ("r", "4"), ("", "")] {
        assert_eq!(verdict(1, steps, said), Verdict::Wrong, "{steps}.{said}");
    }
}

#[test]
fn no_case_has_the_name_of_another_exercise() {
    let folders = ["", "walls", "crash", "patterns", "flow", "schedule"];
    let mut taken: BTreeSet<String> =
        folders.into_iter().flat_map(all::<serde_json::Value>).map(|(name, _)| name).collect();
    taken.extend(incident::DrillId::all().map(|drill| drill.name().to_owned()));
    for (name, _) in cases() {
        assert!(!name.starts_with("custom-") && taken.insert(name.clone()), "{name}");
    }
}
