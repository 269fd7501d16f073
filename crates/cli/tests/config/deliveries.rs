//! Configs under which no message arrives at all, and a queue that only collects failures.

use super::{Repository, Run, checkout};

const EVENT_RULE: &str = include_str!("../../../../tests/config/cases/eventbridge-managed-key/main.tf");
const TYPO: &str = include_str!("../../../../tests/config/cases/redrive-key-typo/template.yaml");
const PARKING: &str = include_str!("../../../../tests/config/cases/error-parking-queue/template.yaml");

fn case(line: &str) -> Run {
    Run::new(&checkout("tests/config/cases"), line)
}

#[track_caller]
fn assert_reports(rule: &str, file: (&str, &str), is_reported: bool) {
    let run = Repository::new(&[file]).run(&format!(". --select {rule}"));
    assert_eq!(run.status, i32::from(is_reported), "{}\n{}", file.1, run.text);
}

#[test]
fn a_service_without_a_role_cannot_deliver_under_the_aws_managed_key() {
    case("eventbridge-managed-key")
        .assert_prints(1, &["error[sns_managed_key]", "EventBridge", "main.tf:8:"]);
    let queues = EVENT_RULE.split("resource \"aws_cloudwatch_event_rule\"").next().unwrap();
    let beside = |kind: &str, body: &str| format!("{queues}resource \"{kind}\" \"x\" {{\n  {body}\n}}\n");
    for (config, is_reported) in [
        (EVENT_RULE.replace("alias/aws/sqs", "alias/work"), false),
        (EVENT_RULE.replace("  arn  =", "  role_arn = var.role\n  arn ="), false),
        (EVENT_RULE.replace("  event_pattern", "  role_arn = var.role\n  event_pattern"), false),
        (EVENT_RULE.replace("  arn  =", "  role_arn = null\n  arn ="), true),
        (beside("aws_scheduler_schedule", "target { arn = aws_sqs_queue.work.arn }"), false),
        (beside("aws_pipes_pipe", "target = aws_sqs_queue.work.arn"), false),
        (beside("aws_s3_bucket_notification", "queue { queue_arn = aws_sqs_queue.work.arn }"), true),
    ] {
        assert_reports("sns_managed_key", ("main.tf", &config), is_reported);
    }
    for (kind, properties, is_reported) in [
        ("Events::Rule", "Targets: [{Arn: !GetAtt Work.Arn}]", true),
        ("Events::Rule", "ScheduleExpression: rate(1 day), Targets: [{Arn: !GetAtt Work.Arn}]", true),
        ("Events::Rule", "Targets: [{Arn: !GetAtt Work.Arn, RoleArn: !GetAtt Role.Arn}]", false),
        ("Events::Rule", "RoleArn: !GetAtt Role.Arn, Targets: [{Arn: !GetAtt Work.Arn}]", false),
        ("Scheduler::Schedule", "Target: {Arn: !GetAtt Work.Arn}", false),
        ("Pipes::Pipe", "Target: !GetAtt Work.Arn", false),
        ("S3::Bucket", "NotificationConfiguration: {QueueConfigurations: [{Queue: !GetAtt Work.Arn}]}", true),
    ] {
        let queue = "Work:\n    Type: AWS::SQS::Queue\n    Properties: {KmsMasterKeyId: alias/aws/sqs}";
        let template = format!(
            "Resources:\n  {queue}\n  Sender:\n    Type: AWS::{kind}\n    Properties: {{{properties}}}\n"
        );
        assert_reports("sns_managed_key", ("template.yaml", &template), is_reported);
    }
}

#[test]
fn a_redrive_policy_with_a_wrong_or_missing_key_is_refused() {
    case("redrive-key-typo")
        .assert_prints(1, &["error[deploy_refused]", "template.yaml:9:", "0 undecidable"]);
    let correct = TYPO.replace("deadLetterQueueArn", "deadLetterTargetArn");
    for (template, is_reported) in [
        (correct.clone(), false),
        (correct.replace("maxReceiveCount: 5", "<<: {maxReceiveCount: 5}"), false),
        (correct.replace("maxReceiveCount", "maxRecieveCount"), true),
        (correct.replace("deadLetterT", "DeadLetterT"), true),
        (correct.replace("deadLetterTargetArn: !GetAtt Dlq.Arn", ""), true),
        (correct.replace("deadLetterTargetArn: !GetAtt Dlq.Arn", "Fn::Transform: {Name: Dlq}"), false),
    ] {
        assert_reports("deploy_refused", ("template.yaml", &template), is_reported);
    }
    let queue =
        |policy: &str| format!("resource \"aws_sqs_queue\" \"q\" {{\n  redrive_policy = {policy}\n}}\n");
    let module = |source: &str| {
        format!(
            "module \"q\" {{\n  source = \"{source}\"\n  create_dlq = true\n  redrive_policy = {{ maxReceiveCount = 5 }}\n}}\n"
        )
    };
    for (config, is_reported) in [
        (queue("jsonencode({ deadLetterTargetArn = var.dlq, max_receive_count = 5 })"), true),
        (queue(r#""{\"deadLetterArn\": \"${var.dlq}\", \"maxReceiveCount\": 5}""#), true),
        (queue("jsonencode(merge(var.policy, { maxReceiveCount = 5 }))"), false),
        (queue("jsonencode({ (var.key) = var.dlq, maxReceiveCount = 5 })"), false),
        (queue("jsonencode({ deadLetterTargetArn = null, maxReceiveCount = 5 })"), false),
        (module("terraform-aws-modules/sqs/aws"), false),
        (module("example/sqs/aws"), false),
    ] {
        assert_reports("deploy_refused", ("main.tf", &config), is_reported);
    }
    let lift = "service: s\nprovider: {name: aws}\nplugins: [serverless-lift]\nconstructs:\n  jobs:\n    type: queue\n    \
                worker: {handler: a.b}\n    extensions: {queue: {Properties: {RedrivePolicy: {maxReceiveCount: 5}}}}\n";
    assert_reports("deploy_refused", ("serverless.yml", lift), false);
}

#[test]
fn a_queue_of_failures_without_a_dlq_is_a_note() {
    case("error-parking-queue").assert_prints(0, &["note[no_letters]"]);
    for (name, is_reported) in [
        ("OrderFailures", false),
        ("FailedOrdersQueue", false),
        ("ParkingLotQueue", false),
        ("PoisonMessages", false),
        ("SQSErrorQueue", false),
        ("ErrorReportsQueue", true),
        ("FailedPaymentEmails", true),
        ("MirrorsQueue", true),
        ("TerrorQueue", true),
    ] {
        assert_reports(
            "no_letters",
            ("template.yaml", &PARKING.replace("TerminalErrorsQueue", name)),
            is_reported,
        );
    }
    let fifo = "resource \"aws_sqs_queue\" \"this\" {\n  name = \"orders-errors-${var.stage}.fifo\"\n  fifo_queue = true\n}\n";
    Repository::new(&[("main.tf", fifo)]).run(".").assert_prints(0, &["note["]);
    let consumer = "  Mapping:\n    Type: AWS::Lambda::EventSourceMapping\n    \
                    Properties: {EventSourceArn: !GetAtt TerminalErrorsQueue.Arn, FunctionName: f}\n";
    assert_reports("no_letters", ("template.yaml", &format!("{PARKING}{consumer}")), true);
}

/// Checks that a queue is undecidable until the user says what it is for.
#[track_caller]
fn assert_asks_for_its_purpose(file: (&str, &str)) {
    let repository = Repository::new(&[file]);
    repository.run(".").assert_prints(0, &["incomplete", "1 undecidable", "holds_failures=yes"]);
    repository.run(". --strict").assert_prints(1, &[]);
    repository.run(". --strict --answer holds_failures=yes").assert_prints(0, &["note[no_letters]"]);
    repository.run(". --answer holds_failures=no").assert_prints(1, &["error[no_letters]"]);
    repository.run(". --strict --select deploy_refused").assert_prints(0, &["No issues found"]);
}

#[test]
fn a_name_that_can_mean_failures_or_work_is_undecidable() {
    let queue =
        |label: &str, name: &str| format!("resource \"aws_sqs_queue\" \"{label}\" {{ name = \"{name}\" }}\n");
    for name in [
        "payment-failed-events",
        "parking-events",
        "parking-lot-events",
        "failed-login-events",
        "order_error_messages_prod",
        "quarantine-jobs",
    ] {
        assert_asks_for_its_purpose(("main.tf", &queue("payment_failed", name)));
    }
    let template = PARKING.replace("TerminalErrorsQueue", "PaymentFailedEventsQueue");
    assert_asks_for_its_purpose(("template.yaml", &template));
    for name in ["failed-events", "error-events", "poison-events", "orders-failed", "orders-poison-messages"]
    {
        let repository = Repository::new(&[("main.tf", &queue("this", name))]);
        repository.run(". --strict").assert_prints(0, &["note[no_letters]", "1 clean"]);
    }
}

#[test]
fn parking_alone_does_not_make_a_rabbitmq_queue_a_dlq() {
    let definitions = |name: &str| {
        let queue =
            format!(r#"{{"name": "{name}", "vhost": "/", "arguments": {{"x-queue-type": "quorum"}}}}"#);
        format!(r#"{{"rabbit_version": "4.1.0", "queues": [{queue}]}}"#)
    };
    for name in ["parking-events", "parking.tickets"] {
        assert_asks_for_its_purpose(("definitions.json", &definitions(name)));
    }
    for name in ["orders.parking-lot", "orders.parking", "parking-events.dlq"] {
        let repository = Repository::new(&[("definitions.json", &definitions(name))]);
        repository.run(". --strict").assert_prints(0, &["No issues found"]);
    }
}
