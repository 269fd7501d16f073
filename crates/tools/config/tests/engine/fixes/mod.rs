//! Which fixes are safe, and which DLQ an unsafe fix connects.

mod property;

use super::{check, inputs, only, with_unsafe_fixes};
use config::{Fix, Options, Severity, apply_fixes};

macro_rules! case {
    ($path:literal) => {
        ($path, include_str!(concat!("../../../../../../tests/config/cases/", $path)))
    };
}

const CONSUMER: &str = r#"resource "aws_lambda_function" "f" { timeout = 60 }
resource "aws_lambda_event_source_mapping" "m" {
  event_source_arn = aws_sqs_queue.q.arn
  function_name = aws_lambda_function.f.arn
  batch_size = 1
}
"#;

fn queue(label: &str, body: &str) -> String {
    format!("resource \"aws_sqs_queue\" \"{label}\" {{\n  {body}\n}}\n")
}

fn with_dlq(label: &str, body: &str) -> String {
    let policy = "jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })";
    queue(label, &format!("{body}\n  redrive_policy = {policy}"))
}

fn fix_of((name, text): (&str, &str), rule: &str) -> Fix {
    check(name, text, &only(rule)).diagnostics().find_map(|(_, it)| it.fix.clone()).expect(text)
}

fn fixed(file: (&str, &str), options: &Options) -> String {
    let changed = apply_fixes(&inputs(&[file]), options).unwrap().files.pop();
    changed.map_or_else(|| file.1.to_owned(), |it| String::from_utf8(it.bytes).unwrap())
}

#[test]
fn a_dlq_or_more_headroom_needs_review() {
    for (file, rule, risk) in [
        (case!("fix-adds-dlq/main.tf"), "no_letters", "creates_dlq"),
        (case!("fix-shortens-retries/template.yaml"), "no_letters", "creates_dlq"),
        (case!("fix-ignores-existing-dlq/template.yaml"), "no_letters", "existing_dlq"),
        (case!("headroom/main.tf"), "wait_outlives_lease", "delays_retries"),
    ] {
        let fix = fix_of(file, rule);
        assert_eq!((fix.is_unsafe(), fix.risk), (true, Some(risk)), "{}", file.0);
        assert_eq!(fixed(file, &Options::default()), file.1);
    }
}

#[test]
fn only_a_default_retention_period_is_raised_without_review() {
    let retention = |seconds: u32| format!("message_retention_seconds = {seconds}");
    for (sources, dlq, is_safe) in [
        (with_dlq("q", ""), String::new(), true),
        (with_dlq("q", ""), retention(345_600), true),
        (with_dlq("q", ""), retention(3600), false),
        (with_dlq("q", "") + &with_dlq("codes", &retention(600)), String::new(), false),
    ] {
        let text = sources + &queue("dlq", &dlq);
        assert_eq!(fix_of(("a.tf", &text), "letters_expire").risk, (!is_safe).then_some("overrides_choice"));
        assert_eq!(fixed(("a.tf", &text), &Options::default()).contains("1209600"), is_safe, "{text}");
    }
}

#[test]
fn a_rejected_value_is_raised_unless_that_adds_a_finding() {
    let text = with_dlq("q", "visibility_timeout_seconds = 45") + CONSUMER;
    let ample = text.clone() + &queue("dlq", "message_retention_seconds = 1209600");
    assert_eq!(fixed(("a.tf", &ample), &Options::default()), ample.replace("= 45", "= 360"));

    // Slower retries use up the DLQ's margin, because the time in the source queue counts against its retention period.
    let text = text.replace("= 45", "= 40\n  message_retention_seconds = 1209600");
    let tight = text + &queue("dlq", "message_retention_seconds = 605400");
    let analysis = check("a.tf", &tight, &Options::default());
    let (_, finding) = analysis.diagnostics().find(|(_, it)| it.rule.id == "deploy_refused").unwrap();
    assert_eq!(finding.fix.as_ref().unwrap().risk, Some("adds_finding"));
    assert_eq!(fixed(("a.tf", &tight), &Options::default()), tight);

    // The withheld fix does not block the fixes of other queues.
    let other = ample.replace("\"q\"", "\"r\"").replace(".q.", ".r.").replace("dlq", "r_dlq");
    let other = other.replace("\"f\"", "\"g\"").replace(".f.", ".g.").replace("\"m\"", "\"n\"");
    let both = tight + &other;
    assert_eq!(fixed(("a.tf", &both), &Options::default()), both.replace("= 45", "= 360"));
}

#[test]
fn an_unused_dlq_is_preferred_to_a_new_one() {
    let template = case!("fix-ignores-existing-dlq/template.yaml");
    let options = with_unsafe_fixes(only("no_letters"));
    for name in ["OrdersDeadLetterQueue", "OrdersQueueDLQ", "DeadLetterQueue", "FailuresDlq"] {
        let text = fixed((template.0, &template.1.replace("OrdersDeadLetterQueue", name)), &options);
        assert!(text.contains(&format!("deadLetterTargetArn: !GetAtt {name}.Arn")), "{text}");
        assert_eq!(text.matches("AWS::SQS::Queue").count(), 2);
    }
    let module = |label| format!("module \"{label}\" {{\n  source = \"terraform-aws-modules/sqs/aws\"\n}}\n");
    for (text, target) in [
        (queue("q", "") + &queue("q_dead_letter", ""), "aws_sqs_queue.q_dead_letter.arn"),
        (queue("q", "count = 2") + &queue("q_dlq", "count = 2"), "aws_sqs_queue.q_dlq[count.index].arn"),
        (queue("q", "name = \"a\"") + &queue("b", "name = \"a-dlq\""), "aws_sqs_queue.b.arn"),
        (module("q") + &module("q_dlq"), "module.q_dlq.queue_arn"),
        // A new DLQ is created if the existing one is in use, has the other queue type (FIFO), or is named after another queue.
        (queue("q", "") + &with_dlq("r", "") + &queue("dlq", ""), "aws_sqs_queue.q_dlq.arn"),
        (queue("q", "") + &queue("q_dlq", "fifo_queue = true"), "aws_sqs_queue.q_dlq2.arn"),
        (queue("q", "") + &queue("r", "") + &queue("r_dlq", ""), "aws_sqs_queue.q_dlq.arn"),
    ] {
        let text = fixed(("a.tf", &text), &options);
        assert!(text.contains(&format!("deadLetterTargetArn = {target}")), "{text}");
    }
}

#[test]
fn a_new_dlq_has_the_tags_and_key_of_its_source_queue() {
    let options = with_unsafe_fixes(Options::default());
    let (name, text) = case!("fix-shortens-retries/template.yaml");
    let tags = "      Tags:\n        - { Key: team, Value: billing }\n";
    for property in [tags, &tags.replace("  - ", "- "), "      KmsMasterKeyId: !Ref Key\n"] {
        let text = fixed((name, &text.replace(tags, property)), &options);
        assert_eq!(text.matches(property).count(), 2, "{text}");
    }
    let json = r#"{"Resources": {"Q": {"Type": "AWS::SQS::Queue", "Properties": {"Tags": [{"Key": "a", "Value": "b"}]}}}}"#;
    let template: serde_json::Value = serde_json::from_str(&fixed(("a.json", json), &options)).unwrap();
    assert_eq!(template["Resources"]["QDlq"]["Properties"]["Tags"][0]["Value"], "b");
}

#[test]
fn rabbitmq_queues_are_routed_to_an_existing_dlq_or_a_new_one() {
    let declare = |name: &str| {
        format!(
            r#"{{"name": "{name}", "vhost": "/", "durable": true, "arguments": {{"x-queue-type": "quorum"}}}}"#
        )
    };
    let queues = ["a", "b", "c", "d", "b-dlq"].map(declare).join(", ");
    let text = format!(r#"{{"rabbit_version": "4.0.0", "queues": [{queues}]}}"#);
    let file = ("definitions.json", text.as_str());
    assert_eq!(fixed(file, &Options::default()), text);
    let text = fixed(file, &with_unsafe_fixes(only("no_letters")));
    assert!(text.contains(r#""dead-letter-routing-key": "b-dlq""#) && !text.contains("b.dlq"), "{text}");
    let remaining = check(file.0, &text, &only("no_letters"));
    assert!(remaining.diagnostics().all(|(_, it)| it.severity == Severity::Note), "{text}");
}

#[test]
fn omitting_previews_changes_only_the_applied_fixes() {
    let queues = ["ก", "b", "c"].map(|it| format!(r#"{{"name": "{it}", "vhost": "/", "durable": false}}"#));
    let text = format!(r#"{{"rabbit_version": "4.0.0", "queues": [{}]}}"#, queues.join(", "));
    let files = [("definitions.json", text.as_str()), case!("fix-adds-dlq/main.tf")];
    for mut options in [Options::default(), with_unsafe_fixes(Options::default())] {
        let mut expected = apply_fixes(&inputs(&files), &options).unwrap();
        assert!(!options.unsafe_fixes || expected.applied.len() > 3);
        for change in expected.applied.iter_mut().flat_map(|it| &mut it.changes) {
            change.before.clear();
            change.after.clear();
        }
        options.omit_applied_previews = true;
        assert_eq!(apply_fixes(&inputs(&files), &options).unwrap(), expected);
    }
}
