//! Tests every exercise in `web/levels/schedule`: its solution, its wrong answers, its text, and that par is minimal.

use crate::level_files::{
    self, ExpectedText, assert_solutions_pass_at_par, assert_text_is_complete,
    assert_wrong_answers_are_explained, submission,
};
use exercises::schedule::{ClaimDesign, Goal, Kind, Level, Outside};
use exercises::{Code, Verdict};

const CLAIM: &str = "a-claim-that-holds";
const FINALE: &str = "what-must-be-written";

fn all() -> Vec<(String, Level)> {
    level_files::all("schedule")
}

#[test]
fn there_are_at_least_eight_exercises_and_none_starts_solved() {
    assert!(all().len() >= 8);
    for (name, level) in all() {
        let grade = level.grade(&submission("", &level.variants[0]));
        assert!(!grade.passed, "{name}");
        assert_eq!((grade.outside, grade.used), (None, 0), "{name}");
    }
}

#[test]
fn each_solution_passes_at_par() {
    assert_solutions_pass_at_par(&all());
    for (name, level) in all() {
        assert_eq!(level.grade(&level.solution).broken, [], "{name}");
    }
}

#[test]
fn each_wrong_answer_fails_with_its_own_explanation() {
    assert_wrong_answers_are_explained(&all());
    for (name, level) in all() {
        for distractor in &level.distractors {
            // A wrong choice of variant comes with a counterexample.
            let is_shown = !level.grade(&distractor.example).broken.is_empty();
            assert_eq!(level.kind == Kind::Choose, is_shown, "{name}: {}", distractor.key);
        }
    }
}

#[test]
fn par_is_the_length_of_the_model_checkers_shortest_run() {
    for (name, level) in all().into_iter().filter(|(_, level)| level.kind == Kind::Run) {
        let [Goal::Ends(end), ..] = level.goal.as_slice() else { panic!("{name}: one end") };
        let every =
            Level { kind: Kind::Choose, goal: vec![Goal::Avoids(vec![end.clone()])], ..level.clone() };
        let found = every.grade(&submission("", &level.variants[0])).broken;
        assert_eq!(found.iter().map(|run| run.length).collect::<Vec<_>>(), [level.par], "{name}");
    }
}

#[test]
fn each_offered_variant_passes_or_gets_an_explanation() {
    for (name, level) in all().into_iter().filter(|(_, level)| level.kind == Kind::Choose) {
        for variant in &level.variants {
            let grade = level.grade(&submission("", variant));
            assert!(grade.passed || grade.distractor.is_some(), "{name}: {variant}");
        }
    }
}

fn named(name: &str) -> Level {
    all().into_iter().find(|(it, _)| it == name).unwrap().1
}

#[test]
fn the_finale_needs_every_safeguard_and_explains_each_other_design() {
    let level = named(FINALE);
    let mut safe = Vec::new();
    for claim in ["mark", "reaper", "lease"] {
        for parts in ["plain~no-keys", "plain~keys", "conditional~no-keys", "conditional~keys"] {
            for recovery in ["compensate", "retry", "reconcile"] {
                let design = format!("{claim}~{parts}~{recovery}");
                let grade = level.grade(&submission("", &design));
                assert_eq!(grade.distractor.is_some(), !grade.passed, "{design}");
                assert_eq!(grade.broken.is_empty(), grade.passed, "{design}");
                safe.extend(grade.passed.then_some(design));
            }
        }
    }
    assert_eq!(safe, ["lease~conditional~keys~retry", "lease~conditional~keys~reconcile"]);
    for said in ["durable-workflow", "durable-workflow~retry", "lease~conditional~keys", "lease~keys~retry"] {
        assert_eq!(level.grade(&submission("", said)).outside, Some(Outside::NotAllowed), "{said}");
    }
    assert_eq!(level.start(&level.solution.said), "1.workflow....lease~conditional~keys");
}

#[test]
fn one_of_24_claim_designs_is_safe_and_each_counterexample_matches_its_explanation() {
    use schedule::timers::Verdict::{Doubled, Silent};
    let level = named(CLAIM);
    let mut safe = Vec::new();
    for poll in ["status", "pending", "expired"] {
        for order in ["work-first", "done-first"] {
            for guards in ["plain~unlimited", "plain~capped", "unique~unlimited", "unique~capped"] {
                let design = format!("{poll}~{order}~{guards}");
                let grade = level.grade(&submission("", &design));
                let explained = grade.distractor.map(|key| if key == "too-short" { Doubled } else { Silent });
                let shown = ClaimDesign::read(&design).unwrap().counterexample();
                assert_eq!(shown.map(|screen| screen.view.verdict), explained, "{design}");
                safe.extend(grade.passed.then_some(design));
            }
        }
    }
    assert_eq!(safe, ["expired~work-first~unique~capped"]);
    for said in ["lease", "expired~work-first~unique", "expired~work-first~unique~capped~capped"] {
        assert_eq!(level.grade(&submission("", said)).outside, Some(Outside::NotAllowed), "{said}");
    }
}

#[test]
fn codes_of_version_1_are_graded_by_its_rules() {
    for (name, steps, said, verdict) in [
        ("rings-twice", "p0~s0~t3~s0~x0~r0~p0~s0~t3~s0", "lease-shorter-than-work", Verdict::Right),
        ("paid-by-two", "p~s2~p~s2~p~s~x~p~s", "status-after", Verdict::Right),
        ("paid-by-two", "p~s2", "status-after", Verdict::Wrong),
        (CLAIM, "", "lease", Verdict::Right),
        (CLAIM, "", "attempts-without-cap", Verdict::Wrong),
        (FINALE, "", "durable-workflow", Verdict::Right),
        (FINALE, "", "status-and-key", Verdict::Right),
        (FINALE, "", "status-after", Verdict::Wrong),
    ] {
        let verdict_of = |version| {
            let code = Code { level: name.to_owned(), version, submission: submission(steps, said) };
            code.verdict(Some(&named(name)))
        };
        assert_eq!((verdict_of(1), verdict_of(2)), (verdict, Verdict::Wrong), "{name}: {steps} {said}");
    }
}

#[test]
fn every_scheduler_claim_names_existing_tests() {
    let (_, table) = include_str!("../../../../../tests/CLAIMS.md").split_once("## Schedulers").unwrap();
    let tests = [
        include_str!("../../../schedule/tests/schedule/periodic.rs"),
        include_str!("../../../schedule/tests/schedule/timers.rs"),
        include_str!("../../../schedule/tests/schedule/clocks.rs"),
        include_str!("../../../schedule/tests/schedule/workflow.rs"),
        include_str!("../../../../tools/cron/tests/cron/crontab_week.rs"),
        include_str!("../../../../tools/cron/tests/cron/crontab_spread.rs"),
    ];
    let rows: Vec<&str> = table.lines().filter(|line| line.ends_with("` |")).collect();
    assert!(rows.len() >= 14, "{}", rows.len());
    for row in rows {
        let named: Vec<&str> = row.split('`').skip(1).step_by(2).collect();
        let [_, _, shown, taken] = named[..] else { panic!("a scene, a file and two tests: {row}") };
        for test in [shown, taken] {
            assert!(tests.iter().any(|file| file.contains(&format!("fn {test}()"))), "no test {test}");
        }
    }
}

fn expected_text((name, level): &(String, Level)) -> ExpectedText<'_> {
    ExpectedText::new(name, level.hints, &level.distractors, &[])
}

#[test]
fn every_exercise_has_text_in_both_languages_and_no_text_is_unused() {
    assert_text_is_complete("schedule", &all().iter().map(expected_text).collect::<Vec<_>>());
}

#[test]
fn disallowed_and_invalid_submissions_are_rejected() {
    let level = named("never-rings");
    for (steps, said, why) in [
        ("p0~s0~x0", "lease", Outside::NotAllowed),
        ("p0~s0~x0", "gone", Outside::NotAllowed),
        ("s0", "claimed-without-lease", Outside::NotReplayed),
        ("w0", "claimed-without-lease", Outside::NotReplayed),
        ("p9", "claimed-without-lease", Outside::NotReplayed),
    ] {
        assert_eq!(level.grade(&submission(steps, said)).outside, Some(why), "{steps} {said}");
    }
}

#[test]
fn a_submission_is_read_from_a_link_up_to_its_position() {
    // The parts of an assembled design are chosen outside the lab, so its link does not hold them.
    for (name, level) in all().into_iter().filter(|(name, _)| name != FINALE && name != CLAIM) {
        let start = level.start(&level.variants[0]);
        assert_eq!(level.done(&start), Some(submission("", &level.variants[0])), "{name}: {start}");
        assert_eq!(level.done("1.lifecycle.c"), None);
    }
    let level = all().remove(0).1;
    let done = level.done("1.timers.p0~s0~x0.2..claimed-without-lease");
    assert_eq!(done, Some(submission("p0~s0", "claimed-without-lease")));
}
