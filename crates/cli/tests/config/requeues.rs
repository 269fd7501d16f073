//! Since RabbitMQ 4.3, a delivery limit does not stop a consumer that requeues with `basic.nack`.

use super::{Repository, Run};

const DEFINITIONS: &str = include_str!("../../../../tests/config/cases/rabbitmq-nack/definitions.json");
const QUESTION: &str = "--answer orders/requeues_with_nack=yes";

fn run(definitions: &str, flags: &str) -> Run {
    Repository::new(&[("definitions.json", definitions)]).run(&format!("definitions.json {flags}"))
}

#[test]
fn the_method_matters_from_4_3() {
    for version in ["4.3.5", "4.10.0", "5.0.0"] {
        let explicit = DEFINITIONS.replace("4.3.5", version);
        for text in [explicit.replace(r#""x-delivery-limit": 5, "#, ""), explicit] {
            run(&text, "").assert_prints(0, &["The check is incomplete", QUESTION]);
            run(&text, "--strict").assert_prints(1, &[]);
            run(&text, QUESTION).assert_prints(1, &["warning[poison_loops]", "Requeue with basic.reject"]);
            let rejects = run(&text, "--strict --answer requeues_with_nack=no");
            assert!(rejects.status == 0 && !rejects.text.contains("nack"), "{}", rejects.text);
        }
    }
    let earlier = DEFINITIONS.replace("4.3.5", "4.2.5");
    assert!(!run(&earlier, "").text.contains("nack"));
    run(&earlier, QUESTION).assert_prints(0, &["No issues found"]);
}

#[test]
fn without_a_version_a_nack_needs_the_version() {
    let text = DEFINITIONS.replace(r#""rabbit_version": "4.3.5", "#, "");
    run(&text, "").assert_prints(0, &[QUESTION]);
    run(&text, QUESTION).assert_prints(0, &["The check is incomplete", "--answer broker_version="]);
    run(&text, &format!("{QUESTION} --answer broker_version=403")).assert_prints(1, &["poison_loops"]);
    run(&text, &format!("{QUESTION} --answer broker_version=402")).assert_prints(0, &["No issues found"]);
}

#[test]
fn a_nack_does_not_hide_a_missing_dlq() {
    let text = r#"{"rabbit_version": "4.3.5", "queues": [{"name": "orders", "arguments": {"x-queue-type": "quorum"}}]}"#;
    run(text, QUESTION).assert_prints(1, &["no_letters", "poison_loops"]);
}
