//! The drill runs and hand-ins of release 49357560 still give the same results.

use crate::released_171afe9c::{DrillRun, assert_fields};
use incident::v2::Run;
use levels::{Verdict, drills, find_codes};
use serde::Deserialize;
use serde_json::{Map, Value};

#[derive(Deserialize)]
struct ScoredRun {
    #[serde(flatten)]
    result: DrillRun,
    criteria: Map<String, Value>,
    score: Map<String, Value>,
    stopped_in_time: Option<bool>,
    unsupported: u32,
}

#[test]
fn drill_runs_end_with_the_same_result() {
    let lines = include_str!("../released/49357560/drill-runs.jsonl").lines();
    let runs: Vec<ScoredRun> = lines.map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(runs.len(), 20);
    for ScoredRun { result, criteria, score, stopped_in_time, unsupported } in runs {
        let link = &result.link;
        let run = Run::open(link).expect(link);
        let debrief = run.debrief().expect(link);
        let code = drills::code(&run);
        result.assert_same(run.console().elapsed(), debrief.is_passed, debrief.score.tally, code.as_deref());
        assert_fields(debrief.criteria, &criteria, link);
        assert_fields(debrief.score, &score, link);
        assert_eq!((debrief.stopped_in_time, debrief.unsupported), (stopped_in_time, unsupported), "{link}");
    }
}

#[derive(Deserialize)]
struct HandIn {
    name: String,
    id: String,
    lines: Vec<String>,
    /// The student's progress file.
    codes: Vec<String>,
}

fn hand_ins() -> [HandIn; 2] {
    serde_json::from_str(include_str!("../released/49357560/hand-ins.json")).unwrap()
}

#[test]
fn hand_ins_carry_the_same_codes() {
    for HandIn { name, lines, codes, .. } in hand_ins() {
        assert_eq!(find_codes(&lines.join("\n")), codes, "{name}");
    }
}

#[test]
fn hand_ins_credit_their_drills_to_the_same_student() {
    for (HandIn { name, id, lines, .. }, solved) in hand_ins().into_iter().zip([1, 5]) {
        let rows = drills::verify(&lines.join("\n"));
        let passed = rows.iter().filter(|row| row.verdict == Verdict::Right);
        let students: Vec<_> = passed.map(|row| row.name.as_str()).collect();
        assert_eq!(students, vec![format!("{id} {name}").trim(); solved]);
    }
}
