//! A command that publishes to a topic, which other consumers also read, fails until the operator names the topic.

use super::Run;
use super::operation_ids::{ALL, triage};
use serde_json::{Value, json};
use std::process::Command;

const ORDERS: &str = "export.jsonl --terms terms.json";

/// Runs a printed command in a shell in which `kcat` and `nats` only print their arguments.
fn in_shell(command: &str, variables: &[(&str, &str)]) -> Run {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("body.bin"), "{}").unwrap();
    let script = format!("kcat() {{ echo \"$@\"; }}\nnats() {{ echo \"$@\"; }}\n{command}");
    let mut shell = Command::new("sh");
    shell
        .args(["-c", &script])
        .current_dir(folder.path())
        .env("BROKERS", "b")
        .envs(variables.iter().copied());
    let output = shell.output().unwrap();
    let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    Run { status: output.status.code().unwrap(), stdout, stderr }
}

#[track_caller]
fn assert_refuses(run: &Run, phrases: &[&str]) {
    assert_eq!(run.stdout, "", "the command sent the message");
    assert_ne!(run.status, 0);
    run.assert_prints(run.status, phrases);
}

fn kafka(topic: &str, group: &str) -> Value {
    let headers = ["kafka_dlt-original-topic", topic, "kafka_dlt-original-consumer-group", group];
    let payload = json!({"operation_id": "o-1"}).to_string();
    json!({"topic": "dlt", "partition": 0, "offset": 1, "headers": headers, "payload": payload})
}

fn command(record: Value) -> Run {
    triage([record], &format!("{ALL} --operation body.operation_id --command"))
}

#[test]
fn every_form_of_the_command_fails_with_the_original_topic_and_the_risk() {
    for (language, risk) in [("en", "Every consumer group"), ("th", "consumer group ทุกกลุ่ม")]
    {
        let plan = tempfile::tempdir().unwrap();
        let line = format!("{ORDERS} --lang {language}");
        let printed = Run::new("holds/kafka-groups", &format!("{line} --command"), &[]).stdout;
        let report = Run::new("holds/kafka-groups", &format!("{line} --json --plan"), &[plan.path()]).json();
        let document = std::fs::read_to_string(plan.path().join("commands.md")).unwrap();
        let in_plan = document.lines().find(|line| line.starts_with("kcat")).unwrap();
        for command in [&printed, report["letters"][0]["command"]["command"].as_str().unwrap(), in_plan] {
            assert_refuses(&in_shell(command, &[]), &["TOPIC_FOR_ORDERS_STOCK", " orders ", risk]);
            in_shell(command, &[("TOPIC_FOR_ORDERS_STOCK", "stock-retry")])
                .assert_prints(0, &["-P -b b -t stock-retry -X"]);
        }
    }
}

#[test]
fn the_topic_that_was_named_for_one_consumer_is_not_used_for_another() {
    let variables = [("TOPIC", "orders-dlt"), ("TOPIC_FOR_ORDERS_STOCK", "stock-retry")];
    for (topic, group) in [("orders", "billing"), ("refunds.v2", "stock")] {
        assert_refuses(&in_shell(&command(kafka(topic, group)).stdout, &variables), &[topic]);
    }
}

#[test]
fn a_name_cannot_run_a_command_from_the_shells_error_message() {
    for name in ["$(echo ran)", "`echo ran`", "a}\"; echo ran #", "a'b", "a\\", "a!"] {
        command(kafka(name, "stock")).assert_prints(2, &["unsafe in a command"]);
        assert_refuses(&in_shell(&command(kafka("orders", name)).stdout, &[]), &[" orders "]);
    }
}

#[test]
fn a_nats_subject_must_be_named_too() {
    // The data is {"operation_id":"o-1"}.
    let data = "eyJvcGVyYXRpb25faWQiOiJvLTEifQ==";
    let record = json!({"subject": "orders.new", "seq": 7, "data": data, "time": "2026-03-14T12:00:00Z"});
    let printed = command(record).stdout;
    assert_refuses(&in_shell(&printed, &[]), &[" orders.new "]);
    in_shell(&printed, &[("TOPIC_FOR_ORDERS_NEW", "orders.new")]).assert_prints(0, &["pub orders.new -J"]);
}
