//! A share link opens with the findings that its sender saw.

use crate::jobs::bullmq::Random;
use config::{Input, Measure, Options, QueueReport, QueueStatus, Severity, analyze};

const DLQ: &str = "resource \"aws_sqs_queue\" \"dlq\" { message_retention_seconds = 1209600 }\n";
const REDRIVE: &str =
    "redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })";

type Findings = Vec<(&'static str, Option<&'static str>, Severity, Measure)>;

fn check(text: &str, options: &Options) -> Vec<QueueReport> {
    analyze(&[Input::new("main.tf", text.as_bytes())], options).expect(text).queues
}

fn findings(queue: &QueueReport) -> Findings {
    queue.diagnostics.iter().map(|it| (it.rule.id, it.reason, it.severity, it.measure)).collect()
}

/// The text that a link opens, and its only queue.
fn open(link: &str) -> (String, QueueReport) {
    let shared = config::open_link(link).expect(link);
    let mut queues = check(&shared.text, &shared.options());
    assert_eq!(queues.len(), 1, "{link}");
    (shared.text, queues.remove(0))
}

impl Random {
    /// A line that sets an argument to one of the values, or nothing.
    fn argument(&mut self, name: &str, values: &[&str]) -> String {
        let value = self.pick(values);
        if self.pick(&[true, true, false]) { format!("  {name} = {value}\n") } else { String::new() }
    }
}

/// A queue that may have a DLQ, an event source mapping and its function, with only what a link can carry.
fn generate_config(random: &mut Random) -> String {
    let fifo = random.pick(&["", "", "  fifo_queue = true\n"]);
    let mut text = format!("resource \"aws_sqs_queue\" \"orders\" {{\n{fifo}");
    text += &random.argument("visibility_timeout_seconds", &["10", "60", "360", "43200"]);
    text += &random.argument("message_retention_seconds", &["3600", "345600", "1209600"]);
    if random.pick(&[true, true, false]) {
        text += &REDRIVE.replace('5', random.pick(&["1", "5", "100"]));
        let retention = random.argument("message_retention_seconds", &["3600", "604800", "1209600"]);
        text.extend(["\n}\nresource \"aws_sqs_queue\" \"dlq\" {\n", fifo, &retention]);
    }
    text += "}\n";
    if random.pick(&[true, true, false]) {
        text += "resource \"aws_lambda_event_source_mapping\" \"m\" {\n";
        text +=
            "  event_source_arn = aws_sqs_queue.orders.arn\n  function_name = aws_lambda_function.f.arn\n";
        text += &random.argument("batch_size", &["1", "5", "10", "100"]);
        text += &random.argument("maximum_batching_window_in_seconds", &["0", "20"]);
        text += &random.argument("function_response_types", &["[\"ReportBatchItemFailures\"]", "[]"]);
        text += random.pick(&["}\n", "  scaling_config { maximum_concurrency = 2 }\n}\n"]);
        if random.pick(&[true, true, false]) {
            text += "resource \"aws_lambda_function\" \"f\" {\n";
            text += &random.argument("timeout", &["10", "60", "900"]);
            text += &random.argument("reserved_concurrent_executions", &["-1", "0", "2", "50"]);
            text += "}\n";
        }
    }
    text
}

fn generate_options(random: &mut Random) -> Options {
    let mut options = Options::default();
    for (id, answers) in [
        ("longest_run", [Some(5), Some(90), None]),
        ("handler_answers", [Some(0), Some(1), None]),
        ("order_matters", [Some(0), Some(1), None]),
        ("lease:aws_sqs_queue.orders", [Some(45), None, None]),
    ] {
        if let Some(answer) = random.pick(&answers) {
            options.answers.insert(id.to_owned(), answer);
        }
    }
    options.outage_seconds = random.pick(&[None, None, Some(1800), Some(1_000_000)]);
    options.dlq_review_seconds = random.pick(&[None, None, Some(600)]);
    options.throttling_seconds = random.pick(&[None, None, Some(60)]);
    options
}

#[test]
fn a_run_time_that_was_answered_invents_no_function() {
    let mut options = Options::default();
    options.answers.insert("longest_run".to_owned(), 90);
    let text =
        format!("resource \"aws_sqs_queue\" \"a\" {{\nvisibility_timeout_seconds = 60\n{REDRIVE}\n}}\n{DLQ}");
    let (text, opened) = open(check(&text, &options)[0].link.as_ref().unwrap());
    let rules: Vec<_> = opened.diagnostics.iter().map(|it| it.rule.id).collect();
    assert_eq!(rules, ["run_outlives_lease"]);
    assert!(!text.contains("lambda"), "{text}");
}

#[test]
fn every_generated_queue_that_is_decided_has_a_link_with_its_findings() {
    let mut linked = 0;
    for seed in 0..300 {
        let mut random = Random(seed * 1000);
        let (text, options) = (generate_config(&mut random), generate_options(&mut random));
        let sent = check(&text, &options).remove(0);
        let is_decided = sent.questions.iter().all(|it| it.missing.is_none());
        assert_eq!(sent.link.is_some(), is_decided, "{text}{options:?}");
        if let Some(link) = &sent.link {
            let (_, opened) = open(link);
            assert_eq!(findings(&opened), findings(&sent), "{link}\n{text}{options:?}");
            assert_eq!((&opened.status, &opened.link), (&sent.status, &sent.link), "{text}{options:?}");
            linked += 1;
        }
    }
    assert!(linked > 250, "only {linked} links were opened");
}

#[test]
fn a_queue_has_no_link_if_that_would_show_other_findings() {
    let subscription = "resource \"aws_sns_topic_subscription\" \"s\" {\nprotocol = \"sqs\"\nendpoint = aws_sqs_queue.a.arn\n}\n";
    for text in [
        "# dlq-lab: ignore[no_letters]\nresource \"aws_sqs_queue\" \"a\" {}".to_owned(),
        "resource \"aws_sqs_queue\" \"failed_orders\" {}".to_owned(),
        "resource \"aws_sqs_queue\" \"payment_failed_events\" {}".to_owned(),
        format!("resource \"aws_sqs_queue\" \"a\" {{\nfifo_queue = true\n{REDRIVE}\n}}\n{DLQ}"),
        format!("resource \"aws_sqs_queue\" \"a\" {{\ndelay_seconds = 901\n{REDRIVE}\n}}\n{DLQ}"),
        format!(
            "resource \"aws_sqs_queue\" \"a\" {{\nkms_master_key_id = \"alias/aws/sqs\"\n{REDRIVE}\n}}\n{DLQ}{subscription}"
        ),
        DLQ.to_owned(),
    ] {
        let queue = check(&text, &Options::default()).remove(0);
        assert_eq!(queue.link, None, "{text}");
    }
}

#[test]
fn a_queue_whose_setting_a_variable_file_overrides_has_no_link() {
    let main = include_str!("../../../../tests/config/cases/other-tfvars/main.tf");
    let inputs = [Input::new("main.tf", main.as_bytes()), Input::new("prod.tfvars", b"visibility = 10")];
    let queue = analyze(&inputs, &Options::default()).unwrap().queues.remove(0);
    assert!(matches!(queue.status, QueueStatus::Undecidable { .. }) && queue.link.is_none(), "{queue:?}");
}
