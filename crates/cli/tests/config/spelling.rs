//! A misspelled setting is reported, because its default would make the result a guess.

use super::{CLEAN, Repository, Run, checkout};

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

const DEFINITIONS: &str = include_str!("../../../../tests/config/cases/ignored-key-clean/definitions.json");

const BULLMQ: &str = "import { Queue } from 'bullmq';
new Queue('a', { defaultJobOptions: { atempts: 5, backoff: 1000 } });
";

const CELERY: &str = "from celery import Celery
app = Celery('a', broker='redis://localhost')
app.conf.task_acks_late = True
app.conf.task_time_limit = 7200
app.conf.broker_transport_options = {'visibility_timout': 9000}
";

const SERVICE: &str = "service: s
provider: {name: aws}
functions:
  worker:
    timeout: 5
    events:
      - sqs:
          arn: arn:aws:sqs:eu-west-1:111122223333:orders
          batchSize: 1
          functionResponseType: ReportBatchItemFailures
";

#[test]
fn a_misspelled_setting_of_a_serverless_function_fails() {
    for (right, wrong) in
        [("timeout", "timout"), ("batchSize", "batchsize"), ("functionResponseType", "functionResponseTypes")]
    {
        let repository = Repository::new(&[("serverless.yml", &SERVICE.replace(right, wrong))]);
        repository.run(".").assert_prints(1, &["error[deploy_refused]", &format!("Write {right}.")]);
    }
    Repository::new(&[("serverless.yml", SERVICE)]).run(".").assert_prints(0, &[]);
}

#[test]
fn a_key_that_a_broker_ignores_is_not_clean() {
    let phrases = ["warning[ignored_setting]", "definitions.json:16:", "Write x-dead-letter-exchange."];
    Run::new(&checkout("tests/config/cases/ignored-key-clean"), ".").assert_prints(1, &phrases);
    let right = DEFINITIONS.replace("dead-letter-exchange", "x-dead-letter-exchange");
    let run = |text: &str| Repository::new(&[("config.json", text)]).run(".");
    let policy =
        r#"{"name": "p", "pattern": "parcels", "apply-to": "queues", "definition": {"x-message-ttl": 5}}"#;
    for (text, phrase) in [
        (right.replace("x-dead-letter-exchange", "x-dead-leter-exchange"), "Write x-dead-letter-exchange."),
        (right.replace("x-dead-letter-exchange", "deadLetterExchange"), "Write x-dead-letter-exchange."),
        (right.replace(r#""dlx""#, r#""dlx", "x_delivery_limit": 3"#), "Write x-delivery-limit."),
        (right.replacen(r#""arguments": {}"#, r#""arguments": {"max-length": 9}"#, 1), "Write x-max-length."),
        (right.replacen("arguments", "argument", 1), "Write arguments."),
        (right.replacen(r#""durable""#, r#""x-message-ttl": 5, "durable""#, 1), "inside arguments"),
        (right.replace(r#""policies": []"#, &format!(r#""policies": [{policy}]"#)), "Write message-ttl."),
        (policy.to_owned(), "Write message-ttl."),
        (r#"{"connector.class": "Sink", "errors.tolerence": "all"}"#.to_owned(), "Write errors.tolerance."),
    ] {
        run(&text).assert_prints(1, &["warning[ignored_setting]", phrase]);
    }
    for others in
        [r#""x-queue-mode": "lazy", "x-max-priority": 5, "team": "a""#, r#""dead-letter-exchange": "dlx""#]
    {
        let text = right.replacen(r#""x-dead-letter"#, &format!(r#"{others}, "x-dead-letter"#), 1);
        run(&text).assert_prints(0, &["No issues found"]);
    }
}

#[test]
fn an_invented_dead_letter_argument_is_not_clean_unless_the_queue_has_a_route() {
    let run = |key: &str| {
        Repository::new(&[("config.json", &DEFINITIONS.replace("dead-letter-exchange", key))]).run(".")
    };
    for key in ["x-dlx", "DLQ", "x-dlq-name", "x-dead-letter-queue", "x-dead-letter", "deadLetterQueueName"] {
        run(key)
            .assert_prints(1, &["warning[ignored_setting]", "config.json:16:", "Set x-dead-letter-exchange"]);
        run(&format!(r#"{key}": "a", "x-dead-letter-exchange"#)).assert_prints(0, &["No issues found"]);
    }
    let labelled_dlq = DEFINITIONS.replace("dead-letter-exchange", "x-dead-letter-exchange").replacen(
        r#""arguments": {}"#,
        r#""arguments": {"x-dlq": true}"#,
        1,
    );
    Repository::new(&[("config.json", &labelled_dlq)]).run(".").assert_prints(0, &["No issues found"]);
    run("x-deadline").assert_prints(0, &["No issues found"]);
}

#[test]
fn a_misspelled_option_of_a_job_library_is_not_clean() {
    for (file, phrase) in [
        (("queue.ts", BULLMQ), "Write attempts."),
        (("app.py", CELERY), "Write visibility_timeout."),
        (("job.rb", "class A\n  include Sidekiq::Job\n  sidekiq_options rerty: 3\nend\n"), "retry: 3"),
        (
            ("app.py", "from celery import Celery\napp = Celery('a')\napp.conf.task_ack_late = True\n"),
            "+ app.conf.task_acks_late = True",
        ),
    ] {
        Repository::new(&[file]).run(".").assert_prints(1, &["warning[ignored_setting]", phrase]);
    }
    let job = "class A\n  include Sidekiq::Job\n  sidekiq_options retry_seconds: 30, sentry: false\nend\n";
    Repository::new(&[("job.rb", job)]).run(".").assert_prints(0, &["No issues found"]);
}

#[test]
fn no_fix_is_offered_beside_a_misspelled_key() {
    let template = include_str!("../../../../tests/config/cases/fix-beside-typo/template.yaml");
    let terraform = format!("{CLEAN}{CONSUMER}").replace("timeout = 5", "timeout = 90");
    let function = "Resources:\n  F:\n    Type: AWS::Serverless::Function\n    Properties:\n      \
                    DeadLeterQueue: {Type: SQS}\n      Events: {E: {Type: SNS}}\n";
    let throttled = TEMPLATE
        .replace("Timeout: 5", "Timeout: 5\n      ReservedConcurrentExecutions: 2")
        .replace("BatchSize: 1", "BatchSize: 1, ScalingConfig: {MaximumConcurency: 2}");
    let module = "module \"q\" {\n  source = \"terraform-aws-modules/sqs/aws\"\n  create_dlq = true\n  \
                  dlq_message_retention_second = 1209600\n  message_retention_second = 1209600\n}\n";
    let connector = "connector.class=Sink\nerrors.tolerance=all\nerrors.deadletterqueue.topic.nam=dlq\n";
    let quorum = DEFINITIONS.replace(r#""dead-letter"#, r#""x-queue-type": "quorum", "dead-letter"#);
    let limited_dlq = quorum.replace("dead-letter-exchange", "x-dead-letter-exchange").replacen(
        r#""arguments": {}"#,
        r#""arguments": {"x-queue-type": "quorum", "x-delivery-limt": -1}"#,
        1,
    );
    for file in [
        ("template.yaml", template),
        ("template.yaml", &TEMPLATE.replace("RedrivePolicy", "RedrivePolcy")),
        ("template.yaml", &TEMPLATE.replace("MessageRetentionPeriod", "MessageRetention")),
        ("template.yaml", function),
        ("template.yaml", &throttled),
        ("main.tf", &terraform.replace("visibility_timeout_seconds", "visibility_timeout")),
        ("main.tf", module),
        ("sink.properties", connector),
        ("queue.ts", BULLMQ),
        ("app.py", CELERY),
        ("app.py", &format!("{CELERY}@app.task(time_limit=9000)\ndef export(): pass\n")),
        ("definitions.json", &quorum),
        ("definitions.json", &limited_dlq),
    ] {
        let repository = Repository::new(&[file]);
        let run = repository.run(". --verbose");
        assert!(run.status == 1 && !run.text.contains("@@"), "{}", run.text);
        repository.run(". --fix --unsafe-fixes").assert_prints(1, &[]);
        assert_eq!(repository.read(file.0), file.1.as_bytes());
    }
}
