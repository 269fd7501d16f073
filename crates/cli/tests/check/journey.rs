//! From a starter to a pass, and the mistakes in a command line on the way.

use super::{ADAPTER, JAVASCRIPT, PYTHON, PYTHON_COMMAND, Project, insert_after};
use std::fs;

#[test]
fn a_starter_fails_its_generated_test_and_the_solution_passes_it() {
    let python = insert_after(PYTHON, "def consume", "        import sibling; print('consuming')").0;
    let javascript = insert_after(JAVASCRIPT, "function consume", "console.log('consuming');").0;
    for (language, file, test, interpreter, solution) in [
        ("python", "lifecycle.py", "tests/test_run.py", PYTHON_COMMAND, python),
        (
            "javascript",
            "lifecycle.js",
            "tests/run.test.js",
            "node",
            javascript.replace("\nfunction", "\nexport function"),
        ),
    ] {
        let project = Project::new();
        fs::create_dir(project.0.path().join("tests")).unwrap();
        project.write("sibling.py", "").check(&["--init", language]).assert_prints(0, &[file]);
        project.check(&[file, "--write-test", test, "--site", "https://example.com/lab/"]).assert_prints(
            1,
            &[
                "Breaks a rule:",
                "Differs from the DLQ chapter:",
                "Expected",
                "https://example.com/lab/#1.lifecycle.",
            ],
        );
        project.run(interpreter, &[test]).assert_prints(1, &["AssertionError"]);

        project.write(file, &solution).check(&["--init", language]).assert_prints(2, &["file_exists"]);
        project.check(&[file, "--write-test", file]).assert_prints(2, &["file_exists"]);
        project.run(interpreter, &[test]).assert_prints(0, &[]);
        let run = project.check(&[file]);
        run.assert_prints(0, &["0 broken, 0 undecided", "TTL of 12 ticks"]);
        assert!(run.stderr.contains("consuming") && !run.stdout.contains("consuming"), "{run:?}");
        assert!(!project.0.path().join("__pycache__").exists());
    }
}

#[test]
fn a_command_that_only_differs_breaks_no_invariant() {
    let project = Project::new();
    project.write("a.py", &PYTHON.replace("approval_required", "denied"));
    let report = project.check(&["--json", "--", PYTHON_COMMAND, ADAPTER, "a.py", "120"]).json(1);
    assert_eq!(report["version"], 1);
    assert_eq!(report["verdict"], "differs");
    assert_eq!(report["shortest"]["steps"][1]["expected"]["answer"], "HELD:approval_required");
    assert_eq!(report["shortest"]["steps"][1]["actual"]["answer"], "HELD:denied");
    assert_eq!(
        report["replay_url"],
        format!("index.html#{}", report["difference"]["link"].as_str().unwrap())
    );
}

#[test]
fn the_help_warns_that_there_is_no_sandbox() {
    Project::new().check(&["--help"]).assert_prints(0, &["without a sandbox"]);
    Project::new().check(&["--help", "--lang=th"]).assert_prints(0, &["ไม่มี sandbox"]);
}

#[test]
fn usage_errors_have_a_code() {
    let project = Project::new();
    project.write("a.py", PYTHON);
    for (line, code) in [
        ("", "no_program"),
        ("python3 a.py", "too_many_programs"),
        ("a.py -- python3", "too_many_programs"),
        ("a.rb", "unknown_language"),
        ("b.py", "cannot_read"),
        ("-- ./missing", "cannot_run"),
        ("a.py --interpreter ./missing", "cannot_run"),
        ("--init ruby", "bad_value"),
        ("--init python a.js", "wrong_extension"),
        ("a.py --write-test missing/test.py", "cannot_write"),
        ("--write-test test.py -- python3", "test_needs_file"),
    ] {
        project
            .check(&line.split_whitespace().collect::<Vec<_>>())
            .assert_prints(2, &[&format!("dlq-lab: {code}: ")]);
    }
}
