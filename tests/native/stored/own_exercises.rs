//! An own exercise whose links have a hold, or a side effect that happened, keeps its ID, its par and its completion codes.

use super::link_summaries::decisions_in;
use exercises::custom::CustomExercise;
use exercises::{Code, Submission};
use lifecycle::{Lifecycle, Session};
use serde::Deserialize;
use serde_json::Value;

#[derive(Deserialize)]
struct Sample {
    exercise: Value,
    id: String,
    par: u32,
    /// What a student sees first.
    start: String,
    attempts: Vec<Attempt>,
}

#[derive(Deserialize)]
struct Attempt {
    link: String,
    steps: String,
    /// `None` if the attempt does not solve the exercise.
    code: Option<String>,
}

fn opened(link: &str) -> Session {
    let mut session = Session::new(Lifecycle::course());
    session.open(link).expect(link);
    session
}

/// Checks every sample after `rewrite` has replaced each of its links.
fn assert_samples_unchanged(rewrite: fn(&str) -> String) {
    let samples = include_str!("../../stored/exercise-file/1/operator-decisions.json");
    let samples: Vec<Sample> = serde_json::from_str(samples).unwrap();
    assert_eq!(samples.len(), 7);
    for Sample { exercise: mut file, id, par, start, attempts } in samples {
        for field in ["/scenario", "/solution/steps"] {
            let url = file.pointer_mut(field).unwrap();
            *url = rewrite(url.as_str().unwrap().split_once('#').unwrap().1).into();
        }
        let exercise = CustomExercise::load(file.to_string().as_bytes()).expect(&id);
        assert_eq!((exercise.id(), exercise.par()), (id.as_str(), par));
        assert_eq!(decisions_in(&opened(exercise.home())), start, "{id}");
        for Attempt { link, steps, code } in attempts {
            assert_eq!(exercise.steps_of(&rewrite(&link)).as_ref(), Some(&steps), "{id}: {link}");
            let submission = Submission { steps, said: String::new() };
            let is_solved = exercise.grade(&submission, None).passed;
            let earned = is_solved.then(|| Code { level: id.clone(), version: 1, submission }.write());
            assert_eq!(earned, code, "{id}: {link}");
        }
    }
}

#[test]
fn stored_links_give_the_same_id_par_and_codes() {
    assert_samples_unchanged(str::to_owned);
}

#[test]
fn the_same_runs_shared_again_give_the_same_id_par_and_codes() {
    assert_samples_unchanged(|link| opened(link).link("").unwrap());
}
