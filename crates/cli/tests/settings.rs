//! The fixes of `dlq-lab config` are valid, effective and lose no data, and what was not read is not clean.

use serde_json::{Value, json};
use std::io::Write as _;
use std::process::{Command, Stdio};

macro_rules! sample {
    ($name:literal) => {
        include_str!(concat!("../../../tests/config/advice/", $name))
    };
}

/// The exit status and the standard output.
fn run(text: &str, flags: &[&str]) -> (i32, String) {
    let mut program = Command::new(env!("CARGO_BIN_EXE_dlq-lab"))
        .arg("config")
        .args(flags)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    program.stdin.take().unwrap().write_all(text.as_bytes()).unwrap();
    let output = program.wait_with_output().unwrap();
    (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
}

fn findings(text: &str) -> Vec<Value> {
    let report: Value = serde_json::from_str(&run(text, &["--json"]).1).expect(text);
    report["queues"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(|it| it["diagnostics"].as_array().unwrap().clone())
        .collect()
}

fn codes(text: &str) -> Vec<String> {
    findings(text).iter().map(|it| it["rule"].as_str().unwrap().to_owned()).collect()
}

/// Applies the fix of the first finding with this code, which must remove that finding.
fn fixed(text: &str, code: &str) -> String {
    let finding = findings(text).into_iter().find(|it| it["rule"] == code).expect(text);
    let part = |name: &str| finding["fix"]["changes"][0][name].as_str().expect(text);
    let result = text.replacen(part("before"), part("after"), 1);
    let count = |text| codes(text).iter().filter(|it| *it == code).count();
    assert!(count(&result) < count(text), "{result}");
    result
}

#[test]
fn a_source_connector_is_never_told_to_skip_records() {
    for text in [
        sample!("source-connector.json"),
        "connector.class=FileStreamSource\ntopic=lines\n",
        "connector.class=org.apache.kafka.connect.mirror.MirrorSourceConnector\ntopics=.*\n",
        "connector.class=org.apache.kafka.connect.mirror.MirrorCheckpointConnector\ntopics=.*\n",
        "kind: KafkaConnector\nspec:\n  class: example.Poller\n  config:\n    topic: a\n",
        "errors.tolerance=none\n",
    ] {
        assert_eq!(codes(text), ["poison_blocks"], "{text}");
        assert_eq!(findings(text)[0]["fix"], Value::Null, "{text}");
    }
    let text = fixed(sample!("source-connector-after-fix.json"), "no_letters");
    assert!(text.contains(r#""errors.tolerance": "none""#));
    for class in ["example.Writer", "io.debezium.connector.jdbc.JdbcSinkConnector"] {
        let sink = fixed(&format!("connector.class={class}\ntopics.regex=a.*\n"), "poison_blocks");
        assert_eq!(run(&sink, &[]).0, 0);
    }
}

#[test]
fn celery_fixes_use_the_syntax_and_names_of_their_place() {
    for (text, expected) in [
        (sample!("celery-dictionary.py"), "600,\n        \"task_acks_late\": True,\n"),
        (sample!("celery-old-names.py"), "\nCELERY_ACKS_LATE = True\nCELERY_REJECT_ON_WORKER_LOST = True\n"),
        ("BROKER_URL = 'redis://'\nTASK_ACKS_LATE = True\n", "\nCELERY_ACKS_LATE = True"),
        ("BROKER_URL = 'redis://'\nCELERY_TASK_ACKS_LATE = True\n", "\nCELERY_ACKS_LATE = True"),
        ("CELERY_BROKER_URL = 'redis://'\nCELERY_TIMEZONE = 'UTC'\n", "\nCELERY_TASK_ACKS_LATE = True"),
        (
            "if True:\n    CELERY_BROKER_URL = 'redis://'\nelse:\n    CELERY_BROKER_URL = 'sqs://'\n",
            "\nCELERY_TASK_ACKS_LATE = True",
        ),
        ("app.conf.update(\n    task_time_limit=60  # seconds\n)\n", "(\n    task_acks_late=True,\n"),
        ("app.conf.update(task_acks_late=False)\n", "(task_reject_on_worker_lost=True, task_acks_late=True)"),
        (
            "app.conf.update({'BROKER_URL': 'redis://'}, CELERYD_CONCURRENCY=2)\n",
            "{'CELERY_ACKS_LATE': True, ",
        ),
        ("app.conf['task_acks_late'] = False\n", "'] = True\napp.conf['task_reject_on_worker_lost'] = True"),
        ("BROKER_URL = 'redis://'\napp = Celery('a', broker=BROKER_URL)\n", "('a', task_acks_late=True, "),
        (
            "class Config:\n    broker_url = 'redis://'\napp.config_from_object(Config)\n",
            "\n    task_acks_late = True",
        ),
        (
            "app = Celery(task_acks_late=True)\n@shared_task(\n    acks_late=False,\n)\ndef work(): pass\n",
            "\n    acks_late=True,\n    reject_on_worker_lost=True,\n",
        ),
        ("app = Celery()\n@shared_task(task_acks_late=True)\ndef work(): pass\n", "(acks_late=True, "),
    ] {
        let result = fixed(text, "crash_loses");
        assert!(result.contains(expected), "{result}");
    }
}

#[test]
fn a_celery_visibility_timeout_joins_the_transport_options_of_the_app() {
    let text = "app = Celery('a', broker='redis://')\napp.conf.broker_transport_options = {'max_retries': 3}\n\
        @app.task(acks_late=True, time_limit=5000)\ndef work(): pass\n";
    assert_eq!(fixed(text, "run_outlives_lease"), text.replace("{'max", "{'visibility_timeout': 6000, 'max"));
}

#[test]
fn each_kind_of_function_gets_its_own_dlq_property() {
    let yaml = sample!("function-fix.yaml");
    let json = json!({"Resources": {
        "F": {"Type": "AWS::Lambda::Function", "Properties": {"Timeout": 5}},
        "S": {"Type": "AWS::SNS::Subscription", "Properties": {"Protocol": "lambda", "Endpoint": {"Ref": "F"}}},
    }}).to_string();
    let sam = |text: &str| text.replace("Lambda::Function", "Serverless::Function");
    let module = "module \"f\" {\n  source = \"terraform-aws-modules/lambda/aws\"\n}\n\
        resource \"aws_cloudwatch_event_target\" \"t\" {\n  arn = module.f.lambda_function_arn\n}\n";
    for (text, property) in [
        (yaml, "DeadLetterConfig"),
        (&json, "DeadLetterConfig"),
        (&sam(yaml), "DeadLetterQueue"),
        (&sam(&json), "DeadLetterQueue"),
        (module, "dead_letter_target_arn"),
        (&yaml.replace("Alerts", "NotifierDlq"), "NotifierDlq2.Arn"),
    ] {
        let result = fixed(text, "push_drops");
        assert!(result.contains(property) && result.contains("sqs:SendMessage"), "{result}");
        assert_eq!(run(&result, &["--fail-on", "note"]).0, 0, "{result}");
    }
    assert_eq!(codes(&yaml.replace("Timeout: 20", "DeadLetterQueue: { TargetArn: a }")), ["push_drops"]);
}

#[test]
fn the_retention_fix_of_the_sqs_module_changes_the_dlq() {
    let text = sample!("public-module-dlq.tf");
    assert_eq!(fixed(text, "letters_expire"), text.replace("= 3600", "= 1209600"));
}

#[test]
fn nestjs_queues_are_read() {
    let queue = "import { BullModule } from '@nestjs/bullmq';\nBullModule.registerQueue({ name: 'a' });\n";
    let with_root =
        format!("{queue}BullModule.forRoot({{ defaultJobOptions: {{ removeOnFail: true }} }});\n");
    for text in [sample!("nest-module.ts"), &with_root] {
        assert_eq!(codes(text), ["no_letters", "one_try"]);
    }
    assert!(codes(queue).is_empty());
    assert!(run(queue, &[]).1.contains("value:defaultJobOptions.attempts"));
}

#[test]
fn a_file_without_a_queue_is_an_error() {
    for text in [
        "import { Job } from 'bullmq';\n",
        "stats = Sidekiq::Stats.new\n",
        "import org.springframework.kafka.core.KafkaTemplate;\n",
        "spring.kafka.producer.acks=all\n",
        r#"{"queues": [], "policies": [{"pattern": ".*", "definition": {"ha-mode": "all"}}]}"#,
    ] {
        assert_eq!(run(text, &[]).0, 2, "{text}");
    }
}

fn definitions(pattern: &str) -> String {
    json!({
        "rabbitmq_version": "4.1.0",
        "queues": [{"name": "orders", "arguments": {"x-queue-type": "quorum"}}],
        "policies": [{"name": "dlx", "pattern": pattern, "definition": {"dead-letter-exchange": "dlx"}}],
    })
    .to_string()
}

#[test]
fn a_policy_applies_only_if_its_pattern_matches() {
    for (pattern, is_match) in [
        (r"^billing(\.retry)?$", false),
        ("^(?!orders).*", false),
        ("^[a-z]{2,3}$", false),
        (".*(?<!ers)$", false),
        (r"^orders(\.retry)?$", true),
        (r"^(?!amq\.).*", true),
        ("(?i)^ORDERS$", true),
        (r"\A[[:alpha:]]+\z", true),
        ("^((?!dlq|retry).)*$", true),
        (r"^(\w+\.)*orders$", true),
    ] {
        let (_, output) = run(&definitions(pattern), &[]);
        assert_eq!(output.contains("no_letters"), !is_match, "{pattern}");
        assert!(!output.contains("policy:"), "{pattern}");
    }
}

#[test]
fn an_unsupported_pattern_is_a_question_and_no_pass() {
    for pattern in ["^(orders", r"^\Qorders\E$", "^(?>orders)$", "^[a-z]++s$"] {
        let text = definitions(pattern);
        let (status, output) = run(&text, &[]);
        assert!(status == 1 && output.contains("policy:dlx/orders=yes"), "{pattern}: {output}");
        assert_eq!(findings(&text)[0]["fix"], Value::Null);
        assert_eq!(run(&text, &["--answer", "policy:dlx/orders=yes"]).0, 0);
    }
}
