//! The messaging pattern exercises: their solutions, their explanations and their text.

use crate::level_files::{
    ExpectedText, all, assert_solutions_pass_at_par, assert_text_is_complete,
    assert_wrong_answers_are_explained, submission,
};
use exercises::patterns::PatternExercise;
use patterns::Design;

fn exercises() -> Vec<(String, PatternExercise)> {
    all("patterns")
}

#[test]
fn each_exercise_has_a_solution_explanations_and_text() {
    let exercises = exercises();
    assert_solutions_pass_at_par(&exercises);
    assert_wrong_answers_are_explained(&exercises);
    let text: Vec<_> =
        exercises.iter().map(|(name, it)| ExpectedText::new(name, it.hints, &it.distractors, &[])).collect();
    assert_text_is_complete("patterns", &text);
}

#[test]
fn only_the_safe_designs_solve_it_and_every_other_is_explained() {
    let mut solutions = Vec::new();
    for (name, exercise) in exercises() {
        for design in Design::all() {
            let grade = exercise.grade(&submission(&exercise.solution.steps, &design.to_string()));
            if grade.passed {
                solutions.push(design.to_string());
            } else if exercise.design.starts_with(design.pattern_name()) {
                assert!(grade.distractor.is_some(), "{name}: {design}");
            } else {
                assert!(grade.outside.is_some(), "{name}: {design}");
            }
        }
    }
    assert_eq!(
        solutions,
        [
            "outbox_relay-publishes-first_stable-id_dedup",
            "upsert_version-guard_no-table_stable-key",
            "upsert_version-guard_pruned_stable-key",
            "exactly-once_transaction_read-committed_stable-key",
            "rebalance_after-batch_idempotent-handler",
        ]
    );
}
