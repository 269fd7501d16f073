//! Mutation testing: each one-line change to the Python solution is caught, or is equivalent for a stated reason.

use super::{ADAPTER, PYTHON, PYTHON_COMMAND, Project};
use dlq_lab::codecheck::lifecycle::{Check, Report, Verdict};
use dlq_lab::host::{Child, NativeHost};
use dlq_lab::report::Language;
use dlq_lab::report::check::{Syntax, unit_test};
use regex_lite::Regex;
use std::time::Duration;

/// Patterns and their replacements. Each is applied to every line that it matches, one line at a time.
const OPERATORS: &[(&str, &str)] = &[
    (r"if (self|not).*:$", "if False:"),
    (r"if (.+) or .+:$", "if $1:"),
    (r"if .+ or (.+):$", "if $1:"),
    (r" != ", " == "),
    (r" >= ", " > "),
    (r" >= TTL", " == TTL"),
    (r" - .*", ""),
    (r"= (\d+)$", "= $1 + 1"),
    (r"= ([1-9]\d*)$", "= $1 - 1"),
    (r"\+= 1", "= 1"),
    (r"=True", "=False"),
    (r"= False", "= True"),
    (r"^( +)self\.(record\.|quarantine\.|_).*", "${1}pass"),
    (r"return self\._enter", "return "),
    (r"(_supports|_differs)\(body\)", "$1(self.record.body)"),
];

/// The changed line, the line after it, and why no run can tell the mutant from the solution.
const EQUIVALENT: &[(&str, &str, &str)] = &[
    ("self.now = 0 + 1", "", "the checker sets the clock itself, and notes that the example differs"),
    (
        "self.record.redrives = 1",
        "self.record.receives_this_cycle = 0",
        "with a budget of 1, the gate above lets only a count of 0 through",
    ),
];

/// Runs each generated test on its mutant and then on the solution, in one interpreter.
pub(crate) const RUN_TESTS: &str = "
import glob, runpy, shutil, unittest
def run(test):
    return unittest.defaultTestLoader.loadTestsFromTestCase(runpy.run_path(test)['LifecycleTest']).run(unittest.TestResult())
tests = glob.glob('test_*.py')
for test in tests:
    assert run(test).failures, 'passes on the mutant: ' + open(test).read()
    shutil.copy('solution.py', test.removeprefix('test_'))
    assert run(test).wasSuccessful(), 'fails on the solution: ' + open(test).read()
print(len(tests), 'tests')
";

struct Mutant {
    source: String,
    changed: String,
    next: &'static str,
}

fn mutants() -> Vec<Mutant> {
    let lines: Vec<_> = PYTHON.split('\n').collect();
    let mut mutants = Vec::new();
    for (pattern, replacement) in OPERATORS {
        let pattern = Regex::new(pattern).unwrap();
        for (index, line) in lines.iter().enumerate().filter(|(_, line)| pattern.is_match(line)) {
            let changed = pattern.replace(line, *replacement);
            let source = [&lines[..index], &[&changed], &lines[index + 1..]].concat().join("\n");
            mutants.push(Mutant {
                source,
                changed: changed.trim().to_owned(),
                next: lines[index + 1].trim(),
            });
        }
    }
    mutants
}

/// Checks a file only up to its first failing run, which takes a fraction of a full check.
pub(crate) fn first_failure(project: &Project, file: &str) -> Report {
    let (host, path) = (NativeHost::default(), project.0.path().join(file));
    let mut child =
        Child::spawn(&host, PYTHON_COMMAND, &["-S", ADAPTER, path.to_str().unwrap(), "120"]).unwrap();
    let mut check = Check::new();
    while check.report().shortest().is_none()
        && let Some(batch) = check.next_batch()
    {
        child.send(&[batch.trim_end()]);
        let replies = child.receive(check.pending(), Duration::from_mins(2)).unwrap();
        check.receive((replies.join("\n") + "\n").as_bytes());
    }
    check.report()
}

#[test]
fn every_mutant_is_equivalent_or_yields_a_test_that_only_the_solution_passes() {
    let (project, mutants) = (Project::new(), mutants());
    let mut survivors = Vec::new();
    for (number, Mutant { source, changed, next }) in mutants.iter().enumerate() {
        let file = format!("mutant_{number}.py");
        let report = first_failure(project.write(&file, source), &file);
        assert_eq!(report.error, None, "{changed}");
        if report.verdict == Verdict::Passes {
            survivors.push((changed.as_str(), *next));
        } else {
            let test = unit_test(&report, Syntax::Python, &file, Language::En).expect(changed);
            project.write(&format!("test_{file}"), &test);
        }
    }
    let caught = mutants.len() - survivors.len();
    println!("{caught} of {} mutants caught", mutants.len());
    project
        .write("solution.py", PYTHON)
        .run(PYTHON_COMMAND, &["-c", RUN_TESTS])
        .assert_prints(0, &[&format!("{caught} tests")]);
    assert_eq!(survivors, EQUIVALENT.iter().map(|&(changed, next, _)| (changed, next)).collect::<Vec<_>>());
    assert!(caught >= 60);
}
