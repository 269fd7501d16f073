//! Tests that every exercise rejects its untouched start and its known shortcuts.
//!
//! The untouched start must fail. So must each answer in `tests/shortcuts/SET.json`, which lists by exercise the answers
//! that ignore a stated condition: `{ "NAME": [{ "ignores": "the condition", "steps": "…", "said": "…" }] }`.
#![expect(
    clippy::disallowed_methods,
    reason = "the folders are listed, so that a new set cannot be left out"
)]

use crate::level_files::{all, submission, web};
use exercises::patterns::PatternExercise;
use exercises::{Exercise, Submission, crash, flow, schedule, walls};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::path::Path;

/// The set whose files are directly in `web/levels`. Every other set has a folder of its name.
const LIFECYCLE: &str = "lifecycle";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Shortcut {
    /// The stated condition that the answer ignores, or `defaults` if it submits the values that the page prefills.
    ignores: String,
    #[serde(default)]
    steps: String,
    #[serde(default)]
    said: String,
}

#[derive(Default)]
struct Audit {
    sets: Vec<&'static str>,
    problems: Vec<String>,
}

impl Audit {
    /// `untouched` is what the page submits before the learner changes anything.
    fn check<Level: Exercise + DeserializeOwned>(
        &mut self,
        set: &'static str,
        untouched: fn(&Level) -> Submission,
    ) {
        self.sets.push(set);
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/shortcuts/{set}.json"));
        let Ok(text) = std::fs::read_to_string(&path) else {
            return self.problems.push(format!("{} is missing", path.display()));
        };
        let mut shortcuts: BTreeMap<String, Vec<Shortcut>> =
            serde_json::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        for (name, exercise) in all::<Level>(if set == LIFECYCLE { "" } else { set }) {
            let listed = shortcuts.remove(&name).unwrap_or_default();
            if listed.iter().all(|shortcut| shortcut.ignores == "defaults") {
                self.problems.push(format!("{set}/{name}: list an answer that ignores a stated condition"));
            }
            self.expect_failure(
                &exercise,
                &untouched(&exercise),
                &format!("{set}/{name}: the untouched start"),
            );
            for Shortcut { ignores, steps, said } in listed {
                let label = format!("{set}/{name}: the answer that ignores \"{ignores}\"");
                self.expect_failure(&exercise, &Submission { steps, said }, &label);
            }
        }
        self.problems.extend(shortcuts.keys().map(|name| format!("{set}/{name}: no such exercise")));
    }

    /// Records a problem if the answer passes, or is rejected without grading, which would prove nothing about the goals.
    fn expect_failure(&mut self, exercise: &impl Exercise, answer: &Submission, label: &str) {
        let assessment = exercise.assess(answer);
        if assessment.passed {
            self.problems.push(format!("{label} solves it"));
        } else if assessment.outside.is_some() {
            self.problems.push(format!("{label} cannot be replayed"));
        }
    }

    fn expect_every_folder(&mut self) {
        for entry in std::fs::read_dir(web("levels")).unwrap().map(Result::unwrap) {
            if entry.path().is_dir() && !self.sets.iter().any(|set| entry.file_name() == *set) {
                self.problems.push(format!("{} is not checked", entry.path().display()));
            }
        }
    }
}

fn untouched_lifecycle(exercise: &exercises::Level) -> Submission {
    let rules = exercise.start.rules.as_deref().filter(|_| exercise.kind == exercises::Kind::Rules);
    submission("", rules.unwrap_or_default())
}

fn untouched_walls(exercise: &walls::Level) -> Submission {
    match exercise.kind {
        walls::Kind::Lead => Submission::default(),
        // Every gate is on.
        walls::Kind::Switch => submission("", "p3-1-12"),
        walls::Kind::Paint => submission("", &"0".repeat(exercise.solution.said.len())),
    }
}

fn untouched_flow(exercise: &flow::Level) -> Submission {
    match exercise.kind {
        flow::Kind::Run => exercise.done(&exercise.start().unwrap()).unwrap(),
        // No job has either of its two checkboxes selected.
        flow::Kind::Choose => submission("", &"n".repeat(exercise.jobs.len())),
    }
}

#[test]
fn every_exercise_fails_untouched_and_when_a_stated_condition_is_ignored() {
    let mut audit = Audit::default();
    audit.check(LIFECYCLE, untouched_lifecycle);
    audit.check("walls", untouched_walls);
    audit.check("crash", |exercise: &crash::Level| submission("", &exercise.strategies[0]));
    audit.check("flow", untouched_flow);
    audit.check("schedule", |exercise: &schedule::Level| submission("", &exercise.variants[0]));
    audit.check("patterns", |exercise: &PatternExercise| submission("", &exercise.design));
    audit.expect_every_folder();
    assert!(audit.problems.is_empty(), "{}", audit.problems.join("\n"));
}
