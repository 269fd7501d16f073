//! The lifecycle check against real JavaScript: the solution, the starter and seeded defects.

mod gates;
mod protocol;

use codecheck::lifecycle::{
    Check, Counterexample, ErrorCode, Invariant, JAVASCRIPT_STARTER, Note, Report, Status, Verdict,
};
use lifecycle::{Lifecycle, Session};
use std::io::{Read, Write};
use std::process::{Command, Stdio};

const SOLUTION: &str = include_str!("../../../../../tests/code/lifecycle.js");

/// Checks `source` in Node.js until the check ends or its report is `enough`.
fn check_until(source: &str, enough: impl Fn(&Report) -> bool) -> Report {
    let mut node = Command::new("node")
        .args([concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lifecycle/host.mjs"), source])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("Node.js is installed");
    let (mut input, mut output) = (node.stdin.take().unwrap(), node.stdout.take().unwrap());
    let mut check = Check::new();
    let mut buffer = vec![0; 1 << 16];
    while !enough(&check.report())
        && let Some(batch) = check.next_batch()
    {
        std::thread::scope(|scope| {
            scope.spawn(|| input.write_all(batch.as_bytes()));
            while check.pending() > 0 {
                let length = output.read(&mut buffer).unwrap();
                assert!(length > 0, "Node.js exited");
                check.receive(&buffer[..length]);
            }
            if check.report().error.is_some() {
                node.kill().unwrap();
            }
        });
    }
    drop(input);
    node.wait().unwrap();
    check.report()
}

fn check(source: &str) -> Report {
    check_until(source, |_| false)
}

fn mutant(from: &str, to: &str) -> String {
    assert!(SOLUTION.contains(from), "the solution has no `{from}`");
    SOLUTION.replacen(from, to, 1)
}

fn breaking(report: &Report, invariant: Invariant) -> Option<&Counterexample> {
    report.invariants.iter().find(|result| result.invariant == invariant)?.counterexample.as_ref()
}

fn with_status(report: &Report, status: Status) -> Vec<&'static str> {
    report
        .invariants
        .iter()
        .filter(|result| result.status == status)
        .map(|result| result.invariant.code())
        .collect()
}

#[test]
fn the_solution_passes() {
    let report = check(SOLUTION);
    assert_eq!(report.verdict, Verdict::Passes, "{report:#?}");
    assert_eq!(with_status(&report, Status::Holds).len(), Invariant::ALL.len());
    assert_eq!(
        (report.progress.states, report.progress.calls, report.progress.percent),
        (4_202, 17_994, 100)
    );
}

#[test]
fn the_starter_breaks_the_invariants_of_its_missing_gates() {
    let report = check(JAVASCRIPT_STARTER);
    assert_eq!(report.verdict, Verdict::BreaksInvariant);
    assert_eq!(
        with_status(&report, Status::Broken),
        [
            "redrive_budget",
            "success_is_approved",
            "success_is_intact",
            "success_is_known",
            "success_is_alive",
            "success_is_supported"
        ]
    );
    assert_eq!(with_status(&report, Status::Holds).len(), 8);
}

#[test]
fn doing_nothing_fails_and_proves_nothing_about_success() {
    let report =
        check("const receiveCycle = (record) => record.state, redrive = receiveCycle, consume = redrive;");
    assert_eq!(with_status(&report, Status::Broken), ["poison_is_quarantined", "makes_progress"]);
    assert!(with_status(&report, Status::Undecided).contains(&"success_is_approved"));
}

#[test]
fn each_invariant_catches_a_defect_with_a_shortest_run() {
    for (invariant, steps, from, to) in [
        (Invariant::ReceiveBudget, 1, "< MAX_RECEIVES", "<= MAX_RECEIVES"),
        (Invariant::ReceiveAfterQuarantine, 2, "record.state !== 'READY'", "false"),
        (
            Invariant::Unchanged,
            4,
            "record.redrives += 1",
            "record.redrives += 1; record.created_at = world.now",
        ),
        (Invariant::RedriveBudget, 5, "record.redrives += 1", ""),
        (Invariant::RefusalIsHeld, 2, "hold(record, 'approval_required')", "'HELD:approval_required'"),
        (Invariant::RedriveFromQuarantine, 2, "record.state !== 'QUARANTINED'", "false"),
        (Invariant::HeldIsFinal, 2, "record.state !== 'READY'", "false"),
        (Invariant::SuccessIsApproved, 2, "record.state !== 'REDRIVEN'", "false"),
        (Invariant::SuccessIsApproved, 4, "!request.approved", "false"),
        (Invariant::SuccessIsIntact, 2, "bodyHash(record.body) !== record.original_hash", "false"),
        (Invariant::SuccessIsKnown, 5, "record.unknown_effect", "false"),
        (Invariant::SuccessIsAlive, 5, ">= TTL_TICKS", "=== TTL_TICKS"),
        (Invariant::SuccessIsSupported, 5, "!world.supported.includes(record.body.schema_version)", "false"),
        (Invariant::PoisonIsQuarantined, 1, "move(record, 'QUARANTINED')", "move(record, 'RETRY')"),
        (Invariant::MakesProgress, 3, "world.now - record.created_at", "world.now"),
        (Invariant::MakesProgress, 3, "const TTL_TICKS", "bodyHash = JSON.stringify; const TTL_TICKS"),
    ] {
        let report = check_until(&mutant(from, to), |report| breaking(report, invariant).is_some());
        assert_eq!(
            breaking(&report, invariant).map(|run| run.steps.len()),
            Some(steps),
            "{invariant:?}: {from}"
        );
    }
}

#[test]
fn a_harmless_difference_breaks_no_invariant() {
    let report = check(&mutant("hold(record, 'not_quarantined')", "'HELD:not_quarantined'"));
    assert_eq!(report.verdict, Verdict::Differs);
    assert_eq!(with_status(&report, Status::Holds).len(), Invariant::ALL.len());
    let difference = &report.difference.unwrap().steps[0].differences[0];
    assert_eq!(
        (difference.field, &*difference.expected, &*difference.actual),
        ("state", r#""HELD""#, r#""READY""#)
    );
}

#[test]
fn the_search_continues_past_a_difference() {
    let source = mutant("MAX_RECEIVES = 3", "MAX_RECEIVES = 2").replace("!request.approved", "false");
    let report = check_until(&source, |report| breaking(report, Invariant::SuccessIsApproved).is_some());
    assert_eq!(with_status(&report, Status::Broken), ["success_is_approved"]);
    assert_eq!(report.difference.unwrap().steps.len(), 1);
}

#[test]
fn the_link_leads_the_lab_to_the_expected_record() {
    for (from, to) in [
        ("world.now - record.created_at", "world.now"),
        ("bodyHash(candidate)", "bodyHash(record.body)"),
        ("record.receives_this_cycle = 0", ""),
    ] {
        let report = check_until(&mutant(from, to), |report| report.shortest().is_some());
        let run = report.shortest().unwrap();
        let mut lab = Session::new(Lifecycle::course());
        lab.open(&run.link).unwrap();
        let (life, expected) = (lab.state().record.life, &run.steps.last().unwrap().expected.record);
        assert_eq!(life.state.name().code(), expected.state);
        assert_eq!(
            [life.created_at, life.total_receives].map(u32::cast_signed),
            [expected.created_at, expected.total_receives]
        );
    }
}

#[test]
fn an_exception_has_its_line_and_run() {
    let error = check(&mutant("record.redrives += 1", "record.no.redrives += 1")).error.unwrap();
    let line = (1..).zip(SOLUTION.lines()).find(|(_, line)| line.contains("record.redrives += 1")).unwrap().0;
    assert_eq!((error.code, error.line), (ErrorCode::Exception, Some(line)));
    let replied: Vec<_> = error.run.unwrap().steps.iter().map(|step| step.actual.is_some()).collect();
    assert_eq!(replied, [true, true, false]);
}

#[test]
fn a_stale_value_breaks_an_invariant_in_a_run_on_one_object() {
    for (invariant, note, from, to) in [
        (Invariant::SuccessIsAlive, Note::EarlierCall, "world.now - record.created_at", "(record.age ??= world.now - record.created_at)"),
        (
            Invariant::SuccessIsIntact,
            Note::EditedInPlace,
            "const TTL_TICKS",
            "const hashes = new WeakMap(), hash = bodyHash;
             bodyHash = (body) => hashes.get(body) ?? hashes.set(body, hash(body)).get(body); const TTL_TICKS",
        ),
    ] {
        let report = check(&mutant(from, to));
        assert_eq!((report.verdict, &report.error), (Verdict::BreaksInvariant, &None), "{to}");
        assert_eq!(breaking(&report, invariant).unwrap().note, Some(note));
        assert!(with_status(&report, Status::Holds).is_empty());
    }
}

#[test]
fn bad_code_cannot_be_checked() {
    for (code, from, to) in [
        (ErrorCode::MissingFunction, "function consume", "function consumer"),
        (ErrorCode::Exception, "function consume", "async function consume"),
        (ErrorCode::MalformedReply, "record.total_receives += 1", "record.total_receives += undefined"),
        (ErrorCode::StrayOutput, "record.redrives += 1", "console.log(record)"),
        (
            ErrorCode::Nondeterministic,
            "record.redrives >= MAX_REDRIVES",
            "(globalThis.count = (globalThis.count ?? 0) + 1) > 1",
        ),
        // Correct in every real run, but a new object lacks the flag that the redrive sets.
        (
            ErrorCode::HiddenState,
            "return move(record, 'REDRIVEN');\n}\n\nfunction consume(record, world) {",
            "record.seen = true; return move(record, 'REDRIVEN'); } function consume(record, world) {
             if (record.state === 'REDRIVEN' && !record.seen) return hold(record, 'approval_required');",
        ),
    ] {
        let report = check(&mutant(from, to));
        assert_eq!(report.error.as_ref().map(|error| error.code), Some(code), "{to}");
        assert_eq!(report.verdict, Verdict::CouldNotCheck);
        assert!(with_status(&report, Status::Holds).is_empty());
    }
}
