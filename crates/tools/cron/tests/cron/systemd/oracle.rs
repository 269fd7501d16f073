//! Compares the next runs of 1,000 expressions with those of the real `systemd-analyze calendar`.

use super::generator::Generator;
use super::{analyze_at, codes, errors, next_runs, seconds};
use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

const SEED: u64 = 1;
const EXPRESSIONS: usize = 1_000;
const RUNS: usize = 5;

/// Pairs of a UTC time and the suffix of the expressions that are evaluated from it. All are evaluated from an ordinary day,
/// the end of a year and the eve of a leap day; those in a zone also from shortly before its clock changes.
const BASE_TIMES: [(&str, &str); 9] = [
    ("2026-06-03 11:17:43", ""),
    ("2026-12-31 23:41:10", ""),
    ("2028-02-28 12:00:30", ""),
    ("2026-03-29 00:51:30", "Berlin"),
    ("2026-10-24 23:58:30", "Berlin"),
    ("2026-03-08 06:51:30", "New_York"),
    ("2026-11-01 05:51:30", "New_York"),
    ("2026-04-04 14:58:30", "Sydney"),
    ("2026-10-03 15:51:30", "Sydney"),
];

#[derive(Clone, PartialEq, Debug)]
enum Answer {
    Invalid,
    Runs(Vec<i64>),
    /// systemd accepts the expression, but its search gives up at a clock change.
    Failed,
}

/// Evaluates all expressions with one run of `systemd-analyze`.
fn systemd(expressions: &[String], base: &str) -> Vec<Answer> {
    let output = Command::new("systemd-analyze")
        .args(["calendar", &format!("--iterations={RUNS}"), &format!("--base-time={base}.999999"), "--"])
        .args(expressions)
        .envs([("TZ", "UTC"), ("LC_ALL", "C"), ("SYSTEMD_COLORS", "0"), ("SYSTEMD_LOG_TARGET", "console")])
        .output()
        .expect("systemd-analyze runs");
    let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    let mut blocks = stdout.split("Normalized form:").skip(1);
    let run = |line: &str| {
        let (label, value) = line.trim().split_once(": ")?;
        let is_run = label == "Next elapse" || label.starts_with("Iter");
        Some(seconds(value.strip_suffix(" UTC").filter(|_| is_run)?.split_once(' ')?.1))
    };
    let answer = |expression| {
        if stderr.contains(&format!("parse calendar specification '{expression}'")) {
            Answer::Invalid
        } else if stderr.contains(&format!("next elapse for '{expression}'")) {
            Answer::Failed
        } else {
            Answer::Runs(blocks.next().expect(&stderr).lines().filter_map(run).collect())
        }
    };
    let answers = expressions.iter().map(answer).collect();
    assert_eq!(blocks.next(), None);
    answers
}

/// The result of comparing with systemd, from best to worst. An expression counts by its worst outcome over all base times.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Outcome {
    BothReject,
    Agrees,
    ReportedUnsupported,
    ReportedMissedStart,
    SystemdFailed,
    Wrong,
}

#[test]
#[cfg_attr(not(feature = "systemd-oracle"), ignore = "needs systemd-analyze: run `cargo xtask ci judges`")]
fn seeded_expressions_agree_with_systemd_analyze() {
    let (mut generator, mut expressions) = (Generator(SEED << 32), BTreeSet::new());
    while expressions.len() < EXPRESSIONS {
        expressions.insert(generator.expression());
    }
    let expressions = Vec::from_iter(expressions);
    let mut outcomes = [Outcome::BothReject; EXPRESSIONS];
    let mut fixes = BTreeSet::new();
    for (base, zone) in BASE_TIMES {
        let (batch, outcomes): (Vec<_>, Vec<_>) =
            expressions.iter().cloned().zip(&mut outcomes).filter(|(it, _)| it.ends_with(zone)).unzip();
        for ((expression, expected), worst) in batch.iter().zip(systemd(&batch, base)).zip(outcomes) {
            let analysis = analyze_at(&format!("[Timer]\nOnCalendar={expression}\n"), base);
            let (codes, errors) = (codes(&analysis), errors(&analysis));
            fixes.extend(
                errors
                    .iter()
                    .filter_map(|error| error.arguments.get("fix").cloned())
                    .filter(|fix| !fix.contains("Mars")),
            );
            let actual = if errors.is_empty() { Answer::Runs(next_runs(&analysis)) } else { Answer::Invalid };
            let outcome = match (&expected, &actual) {
                (Answer::Invalid, Answer::Invalid) => Outcome::BothReject,
                _ if codes.contains(&"systemd_subsecond") => Outcome::ReportedUnsupported,
                _ if expected == actual => Outcome::Agrees,
                (Answer::Invalid, _) if codes.contains(&"systemd_timestamp_zone") => {
                    Outcome::ReportedUnsupported
                }
                (Answer::Failed, Answer::Runs(_)) => Outcome::SystemdFailed,
                (Answer::Runs(theirs), Answer::Runs(ours))
                    if codes.contains(&"systemd_uneven_step")
                        && theirs.iter().all(|run| {
                            ours.contains(run) || ours.get(RUNS - 1).is_some_and(|last| run > last)
                        }) =>
                {
                    Outcome::ReportedMissedStart
                }
                _ => Outcome::Wrong,
            };
            if outcome >= Outcome::SystemdFailed && outcome > *worst {
                println!("`{expression}` from {base}: systemd {expected:?}, here {actual:?} {codes:?}");
            }
            *worst = outcome.max(*worst);
        }
    }
    let mut counts = BTreeMap::<_, usize>::new();
    for outcome in outcomes {
        *counts.entry(outcome).or_default() += 1;
    }
    println!("{counts:?}, {} suggested fixes", fixes.len());
    let valid = EXPRESSIONS - counts[&Outcome::BothReject];
    assert_eq!(counts.get(&Outcome::Wrong), None);
    assert!((600..900).contains(&valid), "the sample needs both valid and invalid expressions");
    assert!(counts[&Outcome::Agrees] * 100 >= valid * 95);

    let fixes = Vec::from_iter(fixes);
    assert!(fixes.len() > 20);
    for (fix, answer) in fixes.iter().zip(systemd(&fixes, BASE_TIMES[0].0)) {
        assert_ne!(answer, Answer::Invalid, "{fix}");
    }
}
