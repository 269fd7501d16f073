//! Stored drill runs replay to their recorded results, and their completion codes still count.

use exercises::{Verdict, drills};
use incident::Run;
use serde::Deserialize;
use serde_json::{Map, Value, json};

struct Samples {
    version: u32,
    /// One [`StoredRun`] per line.
    lines: &'static str,
    count: usize,
}

const SAMPLES: [Samples; 2] = [
    Samples { version: 1, lines: include_str!("../../stored/drill-runs/1/runs.jsonl"), count: 36 },
    Samples { version: 2, lines: include_str!("../../stored/drill-runs/2/runs.jsonl"), count: 20 },
];

#[derive(Deserialize)]
struct StoredRun {
    link: String,
    code: Option<String>,
    /// How the run was played, which a replay cannot tell.
    #[serde(rename = "style")]
    _style: Option<String>,
    /// Every other key. Version 2 records more of them.
    #[serde(flatten)]
    result: Map<String, Value>,
}

/// The result of a replay, under the keys of the samples.
fn result_of(run: &Run) -> Value {
    let debrief = run.debrief().expect("the incident is closed");
    json!({
        "variant": run.variant().to_string(),
        "elapsed": run.console().elapsed(),
        "passed": debrief.is_passed,
        "tally": debrief.score.tally,
        "criteria": debrief.criteria,
        "score": debrief.score,
        "stopped_in_time": debrief.stopped_in_time,
        "unsupported": debrief.unsupported,
    })
}

/// Asserts that each recorded field has the same value in `current`, which may have more fields at any depth.
fn assert_fields(current: &Value, recorded: &Map<String, Value>, link: &str) {
    for (name, value) in recorded {
        match value {
            Value::Object(fields) => assert_fields(&current[name], fields, link),
            _ => assert_eq!(current.get(name), Some(value), "{link}: {name}"),
        }
    }
}

#[test]
fn drill_runs_end_with_the_same_result_and_their_codes_count() {
    for Samples { version, lines, count } in SAMPLES {
        assert_eq!(lines.lines().count(), count, "version {version}");
        for line in lines.lines() {
            let StoredRun { link, code, result, .. } = serde_json::from_str(line).unwrap();
            let run = Run::open(&link).expect(&link);
            assert_eq!(run.variant().drill.version(), version, "{link}");
            assert_fields(&result_of(&run), &result, &link);
            assert_eq!(drills::code(&run).is_some(), code.is_some(), "{link}");
            if let Some(code) = code {
                let rows: Vec<_> =
                    drills::verify(&code).unwrap().iter().map(|row| (row.verdict, row.used)).collect();
                assert_eq!(rows, [(Verdict::Right, Some(run.console().elapsed()))], "{code}");
            }
        }
    }
}
