//! Tests every exercise in `web/levels/flow`: its solution, its wrong answers, its text, and that its solution is minimal.

use crate::level_files::{
    self, ExpectedText, assert_solutions_pass_at_par, assert_text_is_complete,
    assert_wrong_answers_are_explained, submission,
};
use exercises::flow::{Goal, Kind, Level, Outside};
use exercises::{Code, Submission, Verdict};

fn all() -> Vec<(String, Level)> {
    level_files::all("flow")
}

#[test]
fn there_are_at_least_eight_exercises_and_none_starts_solved() {
    assert!(all().len() >= 8);
    for (name, level) in all() {
        let nothing = submission("", &"o".repeat(level.jobs.len()));
        let grade = level.grade(&nothing);
        assert!(!grade.passed, "{name}");
        assert_eq!(grade.outside, None, "{name}");
    }
}

#[test]
fn each_solution_passes_at_par_with_other_seeds_too() {
    let mut all = all();
    assert_solutions_pass_at_par(&all);
    for (name, level) in &mut all {
        assert!(level.kind == Kind::Choose || level.seeds.len() >= 3, "{name}");
        // The solution must also pass with other seeds, so it does not depend on luck.
        level.seeds = (21..=25).collect();
    }
    assert_solutions_pass_at_par(&all);
}

#[test]
fn each_wrong_answer_fails_with_its_own_explanation() {
    assert_wrong_answers_are_explained(&all());
}

#[test]
fn every_step_and_setting_of_a_solution_is_needed() {
    for (name, level) in all().into_iter().filter(|(_, level)| level.kind == Kind::Run) {
        let Submission { steps, said } = &level.solution;
        let without = |text: &str, place: usize| {
            let parts = text.split('~').enumerate().filter(|(at, _)| *at != place);
            parts.map(|(_, part)| part).collect::<Vec<_>>().join("~")
        };
        for place in 0..steps.split('~').count() {
            let grade = level.grade(&submission(&without(steps, place), said));
            assert!(steps.is_empty() || !grade.passed, "{name}: step {place}");
        }
        for place in 0..said.split('~').count() {
            let grade = level.grade(&submission(steps, &without(said, place)));
            assert!(said.is_empty() || !grade.passed, "{name}: setting {place}");
        }
    }
}

/// The jobs or conditions that the goals name.
fn subjects(level: &Level) -> Vec<String> {
    let subject = |goal: &Goal| if let Goal::Says(name, _) = goal { Some(name.clone()) } else { None };
    level.goal.iter().filter_map(subject).collect()
}

#[test]
fn every_exercise_has_text_in_both_languages_and_no_text_is_unused() {
    let all: Vec<_> = all().into_iter().map(|(name, level)| (name, subjects(&level), level)).collect();
    let expected_text = all.iter().map(|(name, subjects, level)| {
        ExpectedText::new(name, level.hints, &level.distractors, &[("jobs", subjects)])
    });
    assert_text_is_complete("flow", &expected_text.collect::<Vec<_>>());
}

#[test]
fn disallowed_and_invalid_submissions_are_rejected() {
    let level = all().into_iter().find(|(name, _)| name == "drain-in-an-hour").unwrap().1;
    for (steps, said, why) in [
        ("w7200000-17", "", Outside::NotAllowed),
        ("w7199999-4", "", Outside::NotAllowed),
        ("b7200000", "", Outside::NotAllowed),
        ("w7200000-4", "q16", Outside::NotAllowed),
        ("w7200000-4", "ac3600001", Outside::NotAllowed),
        ("w7200000-4", "zz1", Outside::NotReplayed),
        ("w7200000-4", "am1", Outside::NotReplayed),
        ("w7200000-513", "", Outside::NotReplayed),
        ("w", "", Outside::NotReplayed),
    ] {
        assert_eq!(level.grade(&submission(steps, said)).outside, Some(why), "{steps} {said}");
    }
    let choice = all().into_iter().find(|(_, level)| level.kind == Kind::Choose).unwrap().1;
    for said in ["", "nnbnb", "nnbnbx"] {
        assert_eq!(choice.grade(&submission("", said)).outside, Some(Outside::NotReplayed), "{said}");
    }
}

#[test]
fn a_submission_is_read_from_a_link_up_to_its_position() {
    for (name, level) in all().into_iter().filter(|(_, level)| level.kind == Kind::Run) {
        let start = level.start().unwrap();
        assert_eq!(level.done(&start), Some(submission("", "")), "{name}: {start}");
    }
    let level = all().into_iter().find(|(name, _)| name == "read-it-again").unwrap().1;
    let link = level.start().unwrap().replace("1.flow.", "1.flow.y90000-60000") + "~id1";
    assert_eq!(level.done(&link), Some(submission("y90000-60000", "id1")));
    assert_eq!(level.done("1.lifecycle.c"), None);
}

#[test]
fn a_code_whose_interventions_fail_the_goals_is_wrong() {
    let (name, level) = all().remove(7);
    let wrong = Code { level: name, version: level.version, submission: submission("a60000", "") };
    assert_eq!(wrong.verdict(Some(&level)), Verdict::Wrong);
}

fn named(name: &str) -> Level {
    all().into_iter().find(|(it, _)| it == name).unwrap().1
}

#[test]
fn an_answer_calculated_from_the_story_passes() {
    let failed: Vec<_> = [
        ("drain-in-an-hour", "w7200000-4", "ac120000~an3600000"),
        ("read-it-again", "y90000-60000", "id1"),
        // The night takes 15 of the 24 hours allowed, which leaves a response time of 9 hours.
        ("somebody-looks", "", "x0~xr32400000"),
        // Redrive rates per minute: from 10,000 messages in 15 minutes up to the spare capacity of 60 per second.
        ("ten-thousand-letters", "r0-667", ""),
        ("ten-thousand-letters", "r0-800", ""),
        ("ten-thousand-letters", "r0-3600", ""),
        ("is-it-mended", "c0-20-15000-1200-100000", ""),
        ("is-it-mended", "c0-100-15000-600-0", ""),
    ]
    .into_iter()
    .filter(|(name, steps, said)| !named(name).grade(&submission(steps, said)).passed)
    .collect();
    assert_eq!(failed, []);
}

#[test]
fn a_shortcut_that_version_1_accepted_counts_only_in_a_code_of_version_1() {
    for (name, steps, said) in [
        ("poison-in-the-way", "", "n1"),
        ("poison-in-the-way", "", "id1~n6~p1"),
        ("somebody-looks", "", "x10~xr4"),
        ("the-storm", "", "w0"),
        ("drain-in-an-hour", "w7200000-4", "ac1~an1"),
        ("read-it-again", "y55000-55000", "id1"),
        ("is-it-mended", "r0-2", ""),
    ] {
        let verdict = |version, submission| {
            Code { level: name.to_owned(), version, submission }.verdict(Some(&named(name)))
        };
        assert_eq!(verdict(1, submission(steps, said)), Verdict::Right, "{name}");
        assert_eq!(verdict(2, submission(steps, said)), Verdict::Wrong, "{name}");
        assert_eq!(verdict(1, submission("", "")), Verdict::Wrong, "{name}");
    }
}

#[test]
fn a_hot_partition_is_fixed_by_six_consumers_or_more_and_never_by_five() {
    let level = named("room-to-read");
    let passes = |consumers, partitions| {
        level.grade(&submission("", &format!("ks0~w{consumers}~q{partitions}"))).passed
    };
    assert_eq!((6..=16).filter(|count| !passes(*count, *count)).collect::<Vec<_>>(), [0; 0]);
    assert_eq!((5..=16).filter(|count| passes(5, *count)).collect::<Vec<_>>(), [0; 0]);
}

/// Whether these settings pass. Also asserts that failing settings get an explanation.
fn passes(level: &Level, settings: &str) -> bool {
    let grade = level.grade(&submission("", settings));
    assert_eq!(grade.distractor.is_none(), grade.passed, "{settings}: {grade:?}");
    grade.passed
}

#[test]
fn poison_needs_a_retry_queue_and_enough_attempts_for_transient_failures() {
    let level = named("poison-in-the-way");
    let attempts =
        |place| (0..=20).filter(|count| passes(&level, &format!("n{count}~p{place}"))).collect::<Vec<_>>();
    assert_eq!([0, 1].map(attempts), [vec![], (3..=15).collect()]);
}

#[test]
fn a_single_dead_letter_needs_a_zero_threshold_and_a_realistic_response_time() {
    const MINUTE: u32 = 60_000;
    const HOUR: u32 = 60 * MINUTE;
    let level = named("somebody-looks");
    for threshold in [0, 1, 10, 1_000] {
        for response in [0, 4, 4_000, 5 * MINUTE - 1, 5 * MINUTE, 4 * HOUR, 9 * HOUR, 10 * HOUR, 24 * HOUR] {
            let settings = format!("x{threshold}~xr{response}");
            let is_sensible = threshold == 0 && (5 * MINUTE..=9 * HOUR).contains(&response);
            assert_eq!(passes(&level, &settings), is_sensible, "{settings}");
        }
    }
}
