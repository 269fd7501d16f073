//! A misspelled setting is reported, because its default would make the result a guess.

use super::{CLEAN, Repository};

const TEMPLATE: &str = "Resources:
  Orders:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: 60
      RedrivePolicy: {deadLetterTargetArn: !GetAtt Dlq.Arn, maxReceiveCount: 5}
  Dlq:
    Type: AWS::SQS::Queue
    Properties: {MessageRetentionPeriod: 1209600}
  Worker:
    Type: AWS::Serverless::Function
    Properties:
      Timeout: 5
      Events:
        Batch: {Type: SQS, Properties: {Queue: !GetAtt Orders.Arn, BatchSize: 1}}
";

const CONSUMER: &str = r#"
resource "aws_lambda_function" "worker" {
  timeout = 5
  timeouts { create = "5m" }
}
resource "aws_lambda_event_source_mapping" "invoices" {
  event_source_arn = aws_sqs_queue.invoices.arn
  function_name = aws_lambda_function.worker.arn
  batch_size = 1
}
"#;

#[track_caller]
fn assert_reported(file: &str, config: &str, typos: &[(&str, &str, u32)]) {
    Repository::new(&[(file, config)]).run(".").assert_prints(0, &["No issues found"]);
    for (right, wrong, line) in typos {
        let config = config.replacen(&format!(" {right}"), &format!(" {wrong}"), 1);
        let config = config.replacen(&format!("{{{right}"), &format!("{{{wrong}"), 1);
        let phrases = [
            "error[deploy_refused]",
            "Correct the name",
            &format!("Write {right}."),
            &format!("{file}:{line}:"),
        ];
        Repository::new(&[(file, &config)]).run(".").assert_prints(1, &phrases);
    }
}

#[test]
fn a_misspelled_property_of_a_template_fails() {
    let typos = [
        ("VisibilityTimeout", "VisibilityTimout", 5),
        ("VisibilityTimeout", "visibilityTimeout", 5),
        ("VisibilityTimeout", "VisibilityTimeoutSeconds", 5),
        ("RedrivePolicy", "RedrivePolcy", 6),
        ("MessageRetentionPeriod", "MessageRetention", 9),
        ("Timeout", "TimeOut", 13),
        ("BatchSize", "BatchSzie", 15),
    ];
    assert_reported("template.yaml", TEMPLATE, &typos);
}

#[test]
fn a_misspelled_terraform_argument_fails() {
    let typos = [
        ("visibility_timeout_seconds", "visibility_timeout", 2),
        ("visibility_timeout_seconds", "visibility_timeout_second", 2),
        ("message_retention_seconds", "message_retention_period", 5),
        ("timeout", "timout", 7),
        ("batch_size", "batchsize", 13),
    ];
    assert_reported("main.tf", &format!("{CLEAN}{CONSUMER}"), &typos);
}

#[test]
fn an_unfamiliar_property_and_a_modules_argument_are_not_misspellings() {
    let template = TEMPLATE.replace("VisibilityTimeout", "FifoThroughputLimit");
    let module =
        "module \"q\" {\n  source = \"example/sqs/aws\"\n  visibility_timeout = 60\n  delay_seconds = 1\n}\n";
    let repository = Repository::new(&[("template.yaml", &template), ("main.tf", module)]);
    repository.run(". --select deploy_refused").assert_prints(0, &[]);
}
