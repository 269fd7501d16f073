//! The exit statuses, error codes, JSON keys and CSV columns that the manual teaches. Scripts depend on them.
//!
//! When the manual starts to teach one, add it here. Flags are in `docs/reference/cli.md`, which `reference.rs` checks.

#![expect(clippy::disallowed_methods, reason = "it runs the program on files")]

use Expected::{Csv, Error, Json, Plan, Status};
use serde_json::Value;
use std::fs;
use std::net::TcpListener;
use std::process::Command;
use tempfile::TempDir;

/// What a command line must return. The number is the exit status.
enum Expected {
    Status(i32),
    /// Status 2, and this code in `dlq-lab: CODE: MESSAGE`.
    Error(&'static str),
    /// Key paths, separated by spaces. `a[].b` means that an item of the array `a` has the key `b`.
    Json(i32, &'static str),
    /// The first columns. More can follow them.
    Csv(i32, &'static str),
    /// Key paths of the `plan.json` that the command writes when `--plan` is added.
    Plan(i32, &'static str),
}

/// Command lines, which run in the repository's `tests` folder.
const TABLE: &[(&str, Expected)] = &[
    ("--help", Status(0)),
    ("--version", Status(0)),
    ("no-such-command", Error("no_such_command")),
    ("redrive", Error("no_queue")),
    // docs/reference/triage.md
    ("triage cli/sqs.json --terms cli/terms.json", Status(0)),
    ("triage cli/sqs.json --terms cli/terms.json --fixed=no", Status(1)),
    ("triage cli/sqs.json --terms cli/terms.json --message 1 --command", Status(0)),
    ("triage cli/sqs.json --message 1 --body", Status(1)),
    ("triage cli/sqs.json --message 1 --command", Status(2)),
    ("triage --no-such-flag", Error("no_such_option")),
    ("triage no-such-file", Error("cannot_read")),
    ("triage -", Error("refused")),
    ("triage cli/sqs.json --terms cli/terms.json --plan cli", Error("plan_exists")),
    (
        "triage triage/holds/pay.json --terms triage/holds/case.terms.json --join triage/holds/case.csv --effect-known",
        Error("blanket_effect"),
    ),
    (
        "triage cli/sqs.json --terms cli/terms.json --csv",
        Csv(0, "number line format operation_id decision gate why sha256 redrives reason warnings file message_id cause"),
    ),
    (
        "triage cli/sqs.json --terms cli/terms.json --json",
        Json(
            0,
            "version broken notices groups outcomes questions joins tool_calls
             letters[].group letters[].cause letters[].decision.gates letters[].command letters[].record.warnings",
        ),
    ),
    (
        "triage cli/fifo.json --terms cli/terms.json --supports payment.v2 --created dead_letter_time --retention 14d --json",
        Json(1, "first_deletion blocked_groups"),
    ),
    // docs/reference/redrive-files.md
    (
        "triage cli/sqs.json --terms cli/terms.json",
        Plan(
            0,
            "format version messages[].number messages[].message_id messages[].operation_id messages[].source
             messages[].sha256 messages[].broker messages[].body messages[].deadline messages[].redrives",
        ),
    ),
    (
        "triage cli/two-queues.json --terms cli/terms.json",
        Plan(1, "held[].number held[].message_id held[].operation_id held[].source held[].sha256 held[].cause"),
    ),
    // docs/config.md and docs/reference/config.md
    ("config config/01-orders-well-made.tf", Status(0)),
    ("config config/02-runner-deregister.tf", Status(1)),
    ("config config/02-runner-deregister.tf --diff --unsafe-fixes", Status(1)),
    ("config config/01-orders-well-made.tf cli/unparsable", Status(1)),
    ("config config/01-orders-well-made.tf cli/unparsable --exclude main.tf", Status(0)),
    ("config no-such-file", Error("cannot_read")),
    ("config -", Error("refused")),
    ("config config/02-runner-deregister.tf --write-baseline cli", Error("cannot_write")),
    (
        "config config/02-runner-deregister.tf --csv",
        Csv(1, "queue harm code what from line new fix_file severity file finding_line"),
    ),
    (
        "config config/16-retried-for-fourteen-days.tf config/cases/if-event-source --json",
        Json(
            1,
            "version files errors warnings summary queues[].diagnostics[].fix.risk
             queues[].questions[].id queues[].questions[].answer_id queues[].caveats[].id queues[].caveats[].subject",
        ),
    ),
    ("config config/cases/redis-eviction --json", Json(0, "caveats[].id caveats[].subject")),
    // docs/reference/cron.md
    ("cron cli/jobs.cron --zone UTC --week 2026-03-09", Status(0)),
    ("cron cli/jobs.cron --zone UTC --week 2026-03-09 --bound 1", Status(1)),
    ("cron cli/faulty.cron --zone UTC --week 2026-03-09", Status(1)),
    ("cron no-such-file", Error("cannot_read")),
    ("cron cli/unparsable --zone UTC --week 2026-03-09", Error("refused")),
    (
        "cron cli/jobs.cron --zone UTC --week 2026-03-09 --csv",
        Csv(0, "line schedule starts command file system description next_run proposed_schedule"),
    ),
    (
        "cron cli/jobs.cron --zone UTC --week 2026-03-09 --spread --json",
        Json(
            0,
            "version files jobs[].key jobs[].zone jobs[].concurrency
             week.starts[].line week.peak.jobs[].line spread.moves[].line",
        ),
    ),
    // docs/reference/check.md and docs/reference/grading.md
    ("check no-such-file.py", Error("cannot_read")),
    ("check cli/refunds.csv", Error("unknown_language")),
    ("check cli/code/idle.py cli/code/idle.py", Error("too_many_programs")),
    ("check --init python cli/code/idle.py", Error("file_exists")),
    ("check --init javascript cli/code/idle.py", Error("wrong_extension")),
    (
        "check code/handlers/inbox.message-id.js --timeout 60 --csv",
        Csv(1, "file task language verdict reason line explanation"),
    ),
    (
        "check --trust code/handlers/inbox.message-id.js code/handlers/inbox.hold-repeats.js --timeout 60 --json",
        Json(1, "files[].version files[].source files[].task files[].language files[].verdict files[].error"),
    ),
    (
        "check cli/code/state-machine.unit-test.py --timeout 60 --json",
        Json(
            1,
            "version source task language verdict error
             shortest replay_url invariants gates difference notes progress bounds
             unit_tests.demo_module unit_tests.demo_file
             unit_tests.cases[].name unit_tests.cases[].result unit_tests.cases[].message unit_tests.cases[].line",
        ),
    ),
    (
        "check cli/code/state-machine.throws.py --timeout 60 --json",
        Json(2, "error.code error.detail error.line error.run"),
    ),
    (
        "check code/handlers/inbox-sql.quoted-placeholder.py --timeout 60 --json",
        Json(2, "error.message steps"),
    ),
    (
        "check code/handlers/ack-order.deadline.js --timeout 60 --json",
        Json(
            1,
            "counterexamples[].violation counterexamples[].faults counterexamples[].variant counterexamples[].money
             counterexamples[].keyed_by_broker_id
             counterexamples[].steps[].repeated.steps counterexamples[].steps[].repeated.times",
        ),
    ),
    (
        "check code/handlers/ack-order.export-default.mjs --timeout 60 --json",
        Json(0, "bounds.situation bounds.endless_outage_calls"),
    ),
    (
        "check cli/code/ack-order.unawaited.js --timeout 60 --json",
        Json(1, "counterexamples[].unawaited_line"),
    ),
    (
        "check grades/inbox.db-in-transaction.py --timeout 60 --json",
        Json(1, "counterexamples[].outside_transaction"),
    ),
    (
        "check code/judge/wrong/agent-tool.new-wording.js --timeout 60 --json",
        Json(1, "counterexamples[].steps[].reason counterexamples[].steps[].refused"),
    ),
    (
        "check databases/handlers/wrong/never-credits.py --timeout 60 --json",
        Json(1, "counterexamples[].cause counterexamples[].line counterexamples[].steps[].event.result"),
    ),
    (
        "check cli/code/inbox-sql.rollback.py --timeout 60 --json",
        Json(1, "counterexamples[].steps[].rolled_back"),
    ),
    (
        "check databases/handlers/correct/no-rollback.py --timeout 60 --json",
        Json(0, "bounds.left_transaction.aborted bounds.left_transaction.line"),
    ),
];

fn command(line: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
    command.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests")).args(line.split_whitespace());
    command
}

/// Runs the command, checks its exit status, and returns its standard output and standard error.
fn run(command: &mut Command, status: i32) -> (String, String) {
    let output = command.output().unwrap();
    let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert_eq!(output.status.code(), Some(status), "{command:?}\n{stdout}{stderr}");
    (stdout, stderr)
}

/// Whether the key at `path` exists. Its value may be `null`.
fn has_key(value: &Value, path: &str) -> bool {
    let Some((parent, rest)) = path.split_once('.') else {
        return value.get(path).is_some();
    };
    match parent.strip_suffix("[]") {
        Some(array) => value[array].as_array().is_some_and(|items| items.iter().any(|it| has_key(it, rest))),
        None => has_key(&value[parent], rest),
    }
}

fn assert_has_keys(line: &str, json: &str, paths: &str) {
    let value = serde_json::from_str(json).unwrap_or_else(|error| panic!("dlq-lab {line}: {error}"));
    let missing: Vec<_> = paths.split_whitespace().filter(|path| !has_key(&value, path)).collect();
    assert!(missing.is_empty(), "dlq-lab {line}: the JSON lacks {missing:?}");
}

#[test]
fn every_command_returns_what_the_manual_teaches() {
    for (line, expected) in TABLE {
        let mut command = command(line);
        match *expected {
            Status(status) => {
                run(&mut command, status);
            }
            Error(code) => {
                let (_, stderr) = run(&mut command, 2);
                assert!(stderr.contains(&format!("dlq-lab: {code}: ")), "dlq-lab {line}: {stderr}");
            }
            Json(status, paths) => {
                let (stdout, _) = run(&mut command, status);
                assert_has_keys(line, &stdout, paths);
            }
            Csv(status, columns) => {
                let (stdout, _) = run(&mut command, status);
                let header = stdout.lines().next().unwrap_or_default();
                let actual: Vec<_> = header.split(',').map(|cell| cell.trim_matches('"')).collect();
                let columns: Vec<_> = columns.split_whitespace().collect();
                assert!(actual.starts_with(&columns), "dlq-lab {line}: the columns are {header}");
            }
            Plan(status, paths) => {
                let folder = TempDir::new().unwrap();
                run(command.arg("--plan").arg(folder.path()), status);
                assert_has_keys(line, &fs::read_to_string(folder.path().join("plan.json")).unwrap(), paths);
            }
        }
    }
}

#[test]
fn redrive_without_a_terminal_is_refused_before_it_connects() {
    let broker = TcpListener::bind("127.0.0.1:0").unwrap();
    broker.set_nonblocking(true).unwrap();
    let address = broker.local_addr().unwrap();
    let line = format!("redrive orders.dead --amqp-url amqp://{address}/ --management-url http://{address}");
    let (_, stderr) = run(&mut command(&line), 2);
    assert!(stderr.starts_with("dlq-lab: no_terminal: "), "{stderr}");
    assert!(broker.accept().is_err(), "it connected to the broker");
}
