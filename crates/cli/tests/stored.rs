//! The CLI still opens the files that users have stored. The samples are in `tests/stored`.

use serde_json::{Value, json};
use std::process::Command;

/// Runs a command line with `--json` in the repository's `tests` folder. Returns its exit status and report.
fn run(line: &str) -> (i32, Value) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
    command.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests"));
    let output = command.args(line.split_whitespace()).arg("--json").output().unwrap();
    let Ok(report) = serde_json::from_slice(&output.stdout) else {
        panic!("dlq-lab {line}: {}", String::from_utf8_lossy(&output.stderr));
    };
    (output.status.code().unwrap(), report)
}

#[test]
fn a_version_1_baseline_suppresses_its_finding() {
    let (status, report) = run("config stored/baseline/1");
    assert_eq!((status, &report["summary"]["errors"]), (1, &json!(1)));

    let (status, report) = run("config stored/baseline/1 --baseline stored/baseline/1/baseline.json");
    assert_eq!((status, &report["summary"]["baselined"]), (0, &json!(1)));
}

#[test]
fn each_key_of_a_version_1_config_file_acts_like_its_flag() {
    let line = "config config/07-pipeline-one-day.tf config/13-answer-not-asked-for.tf";
    let flags = ["--ignore=batch_repeats", "--fail-on=error", "--unread=48h", "--answer=longest_run=15m"];
    let with_file = run(&format!("{line} --config stored/config-file/1/dlq-lab.toml"));
    assert_eq!(with_file, run(&format!("{line} {}", flags.join(" "))));

    for omitted in flags {
        let others: Vec<_> = flags.into_iter().filter(|flag| *flag != omitted).collect();
        assert_ne!(with_file, run(&format!("{line} {}", others.join(" "))), "{omitted} has no effect here");
    }
}

#[test]
fn terms_with_underscores_equal_those_with_hyphens() {
    let (status, report) = run("triage cli/sqs.json --terms stored/terms/1/underscore-keys.json");
    assert_eq!((status, &report["letters"][0]["decided"]), (0, &json!("REDRIVE")));
    assert_eq!(report, run("triage cli/sqs.json --terms cli/terms.json").1);
}

#[test]
fn a_rule_of_version_1_terms_reads_its_evidence_file() {
    let line = "triage cli/sqs.json --terms stored/terms/1/rule.json --join cli/refunds.csv --id-column refunds.order_id";
    let (status, report) = run(line);
    assert_eq!((status, &report["outcomes"][0]["reason"]), (1, &json!("unmatched_input")));

    let (status, report) = run(&format!("{line} --expect-unmatched refunds.csv"));
    assert_eq!((status, &report["letters"][0]["decided"]), (0, &json!("REDRIVE")));
}

#[test]
fn version_5_terms_name_the_outcome_column() {
    let (_, report) =
        run("triage cli/sqs.json --terms stored/terms/5/outcome-column.json --join cli/refunds.csv");
    assert_eq!(report["joins"][0]["outcome_path"], "refunds.request_id");
}

#[test]
fn version_6_terms_say_that_an_expired_message_is_still_wanted() {
    let (_, report) =
        run("triage triage/exports/rabbitmq-4-expired.json --terms stored/terms/6/wanted-after-expiry.json");
    let age = &report["letters"][0]["decision"]["gates"][4];
    assert_eq!((&age["holds"], &age["why"]), (&json!(true), &json!("wanted_after_expiry")));
}

#[test]
fn the_term_letter_selects_a_message() {
    let line = "triage cli/two-queues.json --now 2026-03-14T12:00:00Z";
    let with_term = run(&format!("{line} --terms stored/terms/1/letter.json"));
    assert_eq!(with_term.1["letters"].as_array().unwrap().len(), 1);
    assert_eq!(with_term, run(&format!("{line} --message 2")));
}

#[test]
fn a_csv_ledger_holds_the_operation_that_it_lists() {
    let (status, report) =
        run("triage cli/sqs.json --terms cli/terms.json --ledger stored/ledger-csv/1/ledger.csv");
    assert_eq!((status, &report["letters"][0]["cause"]), (1, &json!("already_redriven")));
}

#[test]
fn a_code_download_names_its_task_and_passes() {
    let (_, report) = run("check stored/code-download/1/download.py --timeout 60");
    assert_eq!([&report["task"], &report["verdict"]], ["inbox", "passes"]);
}
