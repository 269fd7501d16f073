//! A failing run as a test for `unittest` or `node:test`.

use super::MESSAGES;
use super::syntax::{Syntax, quote};
use crate::{Language, interpolate};
use codecheck::lifecycle::{Counterexample, ErrorCode, Note, Record, Report, Step, StepAction};

/// An ES module that exports `loadFunctions`. The adapter and the generated tests share it, so they load a file alike.
pub const JAVASCRIPT_LOADER: &str = include_str!("../../check/loader.js");

/// A test of the shortest run that fails or throws, if there is one. `source` is relative to the test's directory.
///
/// The test ends at the first step that differs from the course: later steps start from a state that correct code
/// does not reach.
pub fn unit_test(report: &Report, syntax: Syntax, source: &str, language: Language) -> Option<String> {
    let exception = report.error.as_ref().filter(|error| error.code == ErrorCode::Exception);
    let run = report.shortest().or_else(|| exception?.run.as_ref())?;
    let broken = report.invariants.iter().find(|result| result.counterexample.as_ref() == Some(run));
    let last = run.steps.iter().position(|step| step.actual.is_none() || !step.differences.is_empty())?;
    let steps = run.steps[..=last].iter().flat_map(|step| statements(step, syntax));
    let (template, body) = match syntax {
        Syntax::Python => (
            include_str!("../../check/unittest.template"),
            python_setup(run, report.notes.contains(&Note::OwnExample))
                .into_iter()
                .chain(steps)
                .collect::<Vec<_>>()
                .join("\n        "),
        ),
        Syntax::JavaScript => (
            include_str!("../../check/node-test.template"),
            javascript_setup(run).into_iter().chain(steps).collect::<Vec<_>>().join(";\n    ") + ";",
        ),
    };
    Some(interpolate(
        template,
        &[
            ("title", &MESSAGES.get(language, "test_title")),
            ("name", &broken.map_or("matches_the_course", |result| result.invariant.code())),
            ("source", &quote(source)),
            ("body", &body),
            // Without `export`, the test is valid both as CommonJS and as an ES module.
            ("loader", &JAVASCRIPT_LOADER.replacen("\nexport ", "\n", 1).trim_end()),
        ],
    ))
}

fn python_setup(run: &Counterexample, has_own_example: bool) -> Vec<String> {
    let Record { operation_id, body, trace_id, created_at, .. } = &run.start;
    let mut lines = vec!["demo = module.Demo()".to_owned()];
    // Only the course's example, which `Demo()` usually holds, is created at tick 0.
    if *created_at != 0 || has_own_example {
        let (id, body, trace) = (quote(operation_id), Syntax::Python.literal(body), quote(trace_id));
        lines.extend([
            "demo.record = type(demo.record)(".to_owned(),
            format!("    operation_id={id}, body={body}, trace_id={trace}, created_at={created_at}"),
            ")".to_owned(),
            format!("demo.now = {created_at}"),
            Syntax::Python.action(&StepAction::SetSupported { supported: run.supported.clone() }),
        ]);
    }
    lines
}

fn javascript_setup(run: &Counterexample) -> Vec<String> {
    let Record { operation_id, body, trace_id, created_at, .. } = &run.start;
    let (id, trace) = (quote(operation_id), quote(trace_id));
    let fields = [
        format!("operation_id: {id}, body, trace_id: {trace}, created_at: {created_at},"),
        format!("original_operation_id: {id}, original_hash: code.bodyHash(body),"),
        "state: \"READY\", unknown_effect: false, receives_this_cycle: 0, total_receives: 0, redrives: 0,"
            .to_owned(),
    ];
    vec![
        format!("const body = {}", Syntax::JavaScript.literal(body)),
        format!("const record = {{\n      {}\n    }}", fields.join("\n      ")),
        format!("const world = {{ now: {created_at}, supported: {:?} }}", run.supported),
    ]
}

/// A step, with assertions on its return value and on each field that the checked code got wrong.
fn statements(step: &Step, syntax: Syntax) -> Vec<String> {
    let (assert, namespace, declare) = match syntax {
        Syntax::Python => ("self.assertEqual", "", ""),
        Syntax::JavaScript => ("assert.deepEqual", "code.", "const "),
    };
    let code = syntax.step(step);
    let mut lines = match &step.expected.answer {
        Some(answer) => vec![format!("{assert}({namespace}{code}, {})", quote(answer))],
        None if step.action == StepAction::Create => Vec::new(),
        None => vec![code],
    };
    for difference in step.differences.iter().filter(|it| it.field != "answer") {
        let (place, mut expected) = syntax.field(difference.field, &difference.expected);
        // A call must keep the hash, whichever function made it.
        if difference.field == "original_hash" && step.action != StepAction::Create {
            difference.field.clone_into(&mut expected);
            lines.insert(0, format!("{declare}{expected} = {place}"));
        }
        if difference.field == "quarantine_added" {
            let before = if step.action == StepAction::Create { "0" } else { "len(demo.quarantine)" };
            lines.insert(0, format!("entries = {before}"));
        }
        lines.push(format!("{assert}({place}, {expected})"));
    }
    lines
}
