//! Tests every exercise in `web/levels/crash`: its solution, its wrong answers, its text, and that par is minimal.

use crate::level_files::{
    self, ExpectedText, assert_solutions_pass_at_par, assert_text_is_complete,
    assert_wrong_answers_are_explained, submission,
};
use delivery::{Action, Delivery, Link, State, strategies};
use exercises::crash::{Goal, Kind, Level};
use exercises::{Code, Verdict, roster};
use machine::Machine as _;

fn all() -> Vec<(String, Level)> {
    level_files::all("crash")
}

#[test]
fn the_set_keeps_its_twelve_exercises() {
    assert_eq!(all().len(), 12);
}

#[test]
fn each_solution_passes_at_par() {
    assert_solutions_pass_at_par(&all());
}

#[test]
fn each_wrong_answer_fails_with_its_own_explanation() {
    assert_wrong_answers_are_explained(&all());
}

fn expected_text((name, level): &(String, Level)) -> ExpectedText<'_> {
    ExpectedText::new(name, level.hints, &level.distractors, &[("reasons", &level.reasons)])
}

#[test]
fn every_exercise_has_text_in_both_languages_and_no_text_is_unused() {
    assert_text_is_complete("crash", &all().iter().map(expected_text).collect::<Vec<_>>());
}

/// Searches breadth-first for a passing run with fewer actions than par, and returns its link.
fn shorter_run(level: &Level) -> Option<String> {
    for name in &level.strategies {
        let lab = Delivery::named(name).unwrap();
        let marks = level.goal.iter().filter(|goal| matches!(goal, Goal::Takes(_) | Goal::Never(_))).count();
        assert!(marks <= 1, "extend the visited-state key to cover several action goals");
        let mut front: Vec<(State, Vec<Action>)> = vec![(lab.initial(), Vec::new())];
        let mut met: Vec<State> = vec![lab.initial()];
        for _ in 1..level.par {
            let mut next = Vec::new();
            for (state, done) in &front {
                for action in lab.actions(state) {
                    let to = lab.apply(state, &action).state;
                    let mut done = done.clone();
                    done.push(action);
                    let link = Link::to(done.clone()).write().unwrap();
                    let steps = link.trim_start_matches("1.delivery.");
                    let grade = level.grade(&submission(steps, name));
                    if grade.passed {
                        return Some(link);
                    }
                    if grade.outside.is_none() && !met.contains(&to) {
                        met.push(to);
                        next.push((to, done));
                    }
                }
            }
            front = next;
        }
    }
    None
}

/// Every step order that starts with `f`, is shorter than par, and uses only the exercise's allowed steps.
fn orders(level: &Level) -> Vec<String> {
    let mut all = vec!["f".to_owned()];
    let mut last = all.clone();
    for _ in 2..level.par {
        let letters = level.order.chars().filter(|letter| *letter != 'f');
        last = last.iter().flat_map(|order| letters.clone().map(move |it| format!("{order}{it}"))).collect();
        all.extend(last.clone());
    }
    all
}

#[test]
fn no_solution_is_shorter_than_par() {
    for (name, level) in all() {
        match level.kind {
            Kind::Run => assert_eq!(shorter_run(&level), None, "{name}"),
            Kind::Fix if level.order.is_empty() => assert_eq!(level.par, 1, "{name}"),
            Kind::Fix => {
                let said = |order: &String| format!("{}_{order}_", level.strategies[0]);
                let grades: Vec<_> = orders(&level)
                    .iter()
                    .map(|order| (said(order), level.grade(&submission("", &said(order)))))
                    .collect();
                // An agent may use most steps only once, so many of the generated orders are invalid.
                let tried = grades.iter().filter(|(_, grade)| grade.outside.is_none()).count();
                assert!(tried > 40, "{name}: {tried}");
                for (said, grade) in grades {
                    assert!(!grade.passed, "{name}: {said}");
                }
            }
        }
    }
}

#[test]
fn each_offered_strategy_passes_or_gets_an_explanation() {
    for (name, level) in all().into_iter().filter(|(_, it)| it.kind == Kind::Fix && it.order.is_empty()) {
        for strategy in &level.strategies {
            for reason in &level.reasons {
                let grade = level.grade(&submission("", &format!("{strategy}~{reason}")));
                assert!(grade.passed || grade.distractor.is_some(), "{name}: {strategy}~{reason}");
            }
        }
    }
}

#[test]
fn disallowed_and_invalid_submissions_are_rejected() {
    let level = all().into_iter().find(|(name, _)| name == "second-time").unwrap().1;
    for (steps, said) in
        [("s2~r0", "at-least-once"), ("s2~x~s2", "at-most-once"), ("", "at-least-once_fa_"), ("", "gone")]
    {
        let grade = level.grade(&submission(steps, said));
        assert_eq!(grade.outside, Some(exercises::crash::Outside::NotAllowed), "{steps} {said}");
    }
    for steps in ["x", "s9", "~", "s.1"] {
        let grade = level.grade(&submission(steps, "at-least-once"));
        assert_eq!(grade.outside, Some(exercises::crash::Outside::NotReplayed), "{steps}");
    }
}

#[test]
fn a_submission_is_read_from_a_link_up_to_its_position() {
    let all = all();
    let level = |wanted: &str| &all.iter().find(|(name, _)| name == wanted).unwrap().1;
    let done = level("second-time").done("1.delivery.s2~x~s2.3..at-least-once");
    assert_eq!(done, Some(submission("s2~x", "at-least-once")));
    // A link without rules uses the lab's first strategy.
    assert_eq!(level("second-time").done("1.delivery.s"), Some(submission("s", strategies()[0].name)));
    // When the task is to fix a consumer, the link's actions are ignored.
    let done = level("two-crashes").done("1.delivery.s2~x...at-least-once_fbrack_");
    assert_eq!(done, Some(submission("", "at-least-once_fbrack_")));
    assert_eq!(level("second-time").done("1.lifecycle.c"), None);
}

#[test]
fn the_roster_verifies_codes_of_crash_exercises() {
    let all = all();
    let find = |wanted: &str| all.iter().find(|(name, _)| name == wanted).map(|(_, level)| level);
    let (name, level) = &all[0];
    let code = Code { level: name.clone(), version: level.version, submission: level.solution.clone() };
    let rows =
        roster(&format!("Malee {}\n{}", code.write(), code.write().replace("s2", "s3")), &find).unwrap();
    assert_eq!((rows[0].verdict, rows[0].used), (Verdict::Right, Some(level.par)));
    assert_eq!(rows[1].verdict, Verdict::Altered);
}
