//! Tests every 3D view exercise in `web/levels/walls`: its solution, its wrong answers, its text, and shorter solutions.

use crate::level_files::{
    self, ExpectedText, assert_solutions_pass_at_par, assert_text_is_complete,
    assert_wrong_answers_are_explained, submission,
};
use exercises::walls::{Level, Outside};

fn all() -> Vec<(String, Level)> {
    level_files::all("walls")
}

fn level(wanted: &str) -> Level {
    all().into_iter().find(|(name, _)| name == wanted).unwrap().1
}

#[test]
fn the_set_keeps_its_three_exercises() {
    assert_eq!(all().len(), 3);
}

#[test]
fn each_solution_passes_at_par() {
    assert_solutions_pass_at_par(&all());
}

#[test]
fn each_wrong_answer_fails_with_its_own_explanation() {
    assert_wrong_answers_are_explained(&all());
}

#[test]
fn every_exercise_has_text_in_both_languages_and_no_text_is_unused() {
    assert_text_is_complete("view-3d", &all().iter().map(expected_text).collect::<Vec<_>>());
}

fn expected_text((name, level): &(String, Level)) -> ExpectedText<'_> {
    ExpectedText::new(name, level.hints, &level.distractors, &[])
}

#[test]
fn no_two_step_run_passes_redrive_and_is_held_at_consume() {
    let level = level("yes-then-no");
    let moves = ["d", "k", "t", "u", "v", "x", "y", "i", "j", "s", "s1", "s1-2", "a", "w", "f", "g"];
    for one in moves {
        for other in moves {
            let steps = format!("{one}~{other}");
            assert!(!level.grade(&submission(&steps, "")).passed, "{steps}");
        }
    }
}

#[test]
fn turning_off_one_gate_is_unsafe_only_at_the_last_checkpoint() {
    let level = level("one-gate-out");
    for gate in [3, 4, 5, 6, 7] {
        let grade = level.grade(&submission("", &format!("p3-1-12~r{gate}")));
        assert_eq!((grade.passed, grade.distractor.as_deref()), (false, Some("caught")), "{gate}");
    }
    for gate in 1..=4 {
        assert!(level.grade(&submission("", &format!("p3-1-12~f{gate}"))).passed, "{gate}");
    }
}

#[test]
fn disallowed_and_invalid_submissions_are_rejected() {
    let lead = level("yes-then-no");
    for (steps, said) in [("qhel", ""), ("n5", ""), ("d~u~k", "p3-1-12~f1")] {
        assert_eq!(lead.grade(&submission(steps, said)).outside, Some(Outside::NotAllowed), "{steps} {said}");
    }
    for steps in ["k", "d~v", "~", "d.1"] {
        assert_eq!(lead.grade(&submission(steps, "")).outside, Some(Outside::NotReplayed), "{steps}");
    }
    let switch = level("one-gate-out");
    for said in ["p3-1-12~r2", "p3-1-12~va", "p3-1-2~f1", "p3-1-12~f5"] {
        assert_eq!(switch.grade(&submission("", said)).outside, Some(Outside::NotAllowed), "{said}");
    }
    let paint = level("where-to");
    for said in ["", "3f", "zz", &"3f".repeat(15)] {
        assert_eq!(paint.grade(&submission("", said)).outside, Some(Outside::NotReplayed), "{said}");
    }
}

#[test]
fn a_submission_is_read_from_a_link_up_to_its_position() {
    let lead = level("yes-then-no");
    assert_eq!(lead.done("1.lifecycle.c~t3~s1-2~a~f~d~u~k.9"), Some(submission("d~u", "")));
    assert_eq!(lead.done("1.lifecycle.c~t3"), None);
    let switch = level("one-gate-out");
    assert_eq!(switch.done("1.lifecycle.c~t3...p3-1-12~f1"), Some(submission("", "p3-1-12~f1")));
}
