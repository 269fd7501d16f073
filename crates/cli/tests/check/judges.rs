//! The checker agrees with the independent judges of tests/code/judge on every known wrong file and a seeded sample of the rest.

use super::{PYTHON_COMMAND, Project};

const COMPARE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/code/judge/compare.py");
const SAMPLE: &[&str] = &["--solutions=1", "--mutants=4", "--checks=2", "--state-machine-checks=1"];

/// `DLQ_LAB_JUDGE_ALL=1` selects the full run instead of the sample.
#[test]
#[cfg_attr(windows, ignore = "the Python judge stops an endless loop with a Unix signal")]
fn passes_correct_solutions_and_no_mutant_that_a_judge_rejects() {
    let limits = if std::env::var_os("DLQ_LAB_JUDGE_ALL").is_some() { &[] } else { SAMPLE };
    let run = Project::new()
        .run(PYTHON_COMMAND, &[&["-B", COMPARE, env!("CARGO_BIN_EXE_dlq-lab")], limits].concat());
    run.assert_prints(0, &[]);
    println!("{}", run.stdout);

    let mut rows = run.stdout.lines().map(|line| line.split(" | ").collect::<Vec<_>>());
    let checked = rows.next().unwrap().iter().position(|&name| name == "checked").unwrap();
    let has_checked_mutants: Vec<_> = rows.map(|row| row[checked] != "0").collect();
    assert_eq!(has_checked_mutants, [true; 4], "{}", run.stdout);
}
