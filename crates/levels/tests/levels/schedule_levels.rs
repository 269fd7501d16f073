//! Every level of timers, clocks and workflows in `web/levels/schedule`: its solution, its wrong ways, its words, and that no shorter way exists.

use crate::level_files::{
    self, Worded, solutions_solve_at_par, submission, words_are_whole, wrong_ways_are_explained,
};
use levels::schedule::{ClaimDesign, Goal, Kind, Level, Outside};
use levels::{Code, Verdict};

const CLAIM: &str = "a-claim-that-holds";
const FINALE: &str = "what-must-be-written";

fn all() -> Vec<(String, Level)> {
    level_files::all("schedule")
}

#[test]
fn there_are_eight_levels_or_more_and_none_is_solved_before_it_begins() {
    assert!(all().len() >= 8);
    for (name, level) in all() {
        let grade = level.grade(&submission("", &level.variants[0]));
        assert!(!grade.passed, "{name}");
        assert_eq!((grade.outside, grade.used), (None, 0), "{name}");
    }
}

#[test]
fn each_solution_solves_its_level_at_par() {
    solutions_solve_at_par(&all());
    for (name, level) in all() {
        assert_eq!(level.grade(&level.solution).broken, [], "{name}");
    }
}

#[test]
fn each_wrong_way_fails_and_hears_its_own_explanation() {
    wrong_ways_are_explained(&all());
    for (name, level) in all() {
        for distractor in &level.distractors {
            // Who chose wrongly is shown a run that says so.
            let is_shown = !level.grade(&distractor.example).broken.is_empty();
            assert_eq!(level.kind == Kind::Choose, is_shown, "{name}: {}", distractor.key);
        }
    }
}

#[test]
fn par_is_the_length_of_the_shortest_run_that_the_lab_knows() {
    for (name, level) in all().into_iter().filter(|(_, level)| level.kind == Kind::Run) {
        let [Goal::Ends(end), ..] = level.goal.as_slice() else { panic!("{name}: one end") };
        let every =
            Level { kind: Kind::Choose, goal: vec![Goal::Avoids(vec![end.clone()])], ..level.clone() };
        let found = every.grade(&submission("", &level.variants[0])).broken;
        assert_eq!(found.iter().map(|run| run.length).collect::<Vec<_>>(), [level.par], "{name}");
    }
}

#[test]
fn each_variant_of_a_choice_is_right_or_hears_why_it_is_not() {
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
fn one_claim_of_24_is_safe_and_each_other_shows_the_failure_that_it_is_told() {
    use schedule::timers::Verdict::{Doubled, Silent};
    let level = named(CLAIM);
    let mut safe = Vec::new();
    for poll in ["status", "pending", "expired"] {
        for order in ["work-first", "done-first"] {
            for guards in ["plain~unlimited", "plain~capped", "unique~unlimited", "unique~capped"] {
                let design = format!("{poll}~{order}~{guards}");
                let grade = level.grade(&submission("", &design));
                let told = grade.distractor.map(|key| if key == "too-short" { Doubled } else { Silent });
                let shown = ClaimDesign::read(&design).unwrap().counterexample();
                assert_eq!(shown.map(|screen| screen.view.verdict), told, "{design}");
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
fn every_claim_of_the_course_names_tests_that_are_there() {
    let (_, table) = include_str!("../../../../tests/CLAIMS.md").split_once("## Schedulers").unwrap();
    let tests = [
        include_str!("../../../schedule/tests/schedule/periodic.rs"),
        include_str!("../../../schedule/tests/schedule/timers.rs"),
        include_str!("../../../schedule/tests/schedule/clocks.rs"),
        include_str!("../../../schedule/tests/schedule/workflow.rs"),
        include_str!("../../../crontab/tests/crontab/crontab_week.rs"),
        include_str!("../../../crontab/tests/crontab/crontab_spread.rs"),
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

fn worded((name, level): &(String, Level)) -> Worded<'_> {
    Worded::new(name, level.hints, &level.distractors, &[])
}

#[test]
fn every_level_has_its_words_in_both_languages_and_none_is_left_over() {
    words_are_whole("schedule", &all().iter().map(worded).collect::<Vec<_>>());
}

#[test]
fn only_what_can_be_done_in_the_levels_own_lab_counts() {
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
fn what_was_done_is_read_from_the_moment_that_a_link_names() {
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
