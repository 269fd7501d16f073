//! Every input in `tests/config/findings` gives its expected result. The expectations are model-labelled.

use super::{Repository, Run, checkout};
use serde_json::json;
use std::collections::BTreeSet;

/// Arguments, the rules that are reported at any severity, the exit status, and a phrase of the verbose report.
const CASES: &[(&str, &[&str], i32, &str)] = &[
    ("01-source-connector.json", &["poison_blocks"], 0, "note["),
    ("02-source-connector-after-fix.json", &["no_letters"], 1, "errors.tolerance"),
    ("03-celery-dictionary.py", &["crash_loses"], 0, r#""task_acks_late": True"#),
    (
        "04-celery-old-names.py",
        &["crash_loses"],
        0,
        "+ CELERY_ACKS_LATE = True\n  + CELERY_REJECT_ON_WORKER_LOST",
    ),
    ("05-function-fix.yaml", &["push_drops"], 0, "DeadLetterConfig"),
    ("05-function-fix.yaml", &["push_drops"], 0, "sqs:SendMessage"),
    ("06-split-module", &["deploy_refused"], 1, "--> 06-split-module/variables.tf:2"),
    ("07-celery-project", &[], 0, "No issues found"),
    ("07-celery-project/tasks.py", &[], 0, "cannot be fully checked"),
    ("08-comment-and-heredoc.tf", &["one_try"], 1, "aws_sqs_queue.scans"),
    ("09-team-module.tf", &["backlog_expires", "one_try"], 1, "message_retention_seconds"),
    ("10-serverless.yml", &["deploy_refused", "no_letters"], 1, "VisibilityTimeout"),
    ("11-scheduler-dlq.tf", &[], 0, "No issues found"),
    ("12-rule-dlq-only.yaml", &["letters_expire"], 1, "10 minutes"),
    ("13-nest-module.ts", &["no_letters", "one_try"], 1, "removeOnFail"),
    ("14-bullmq-spread.ts", &["no_letters"], 1, "removeOnFail"),
    ("15-spring-no-dlt.java", &["no_letters"], 1, "after 4 failed attempts"),
    ("16-rabbit-classic-with-dlq.json --answer requeues=no", &[], 0, "No issues found"),
    ("17-long-timeout.tf", &[], 0, "No issues found"),
    ("18-celery-task-leak.py", &["crash_loses"], 0, "charge_card"),
    ("19-sidekiq-hash.rb", &["no_letters", "one_try"], 1, "sidekiq_options"),
    ("20-public-module-dlq.tf", &["letters_expire"], 1, "+   dlq_message_retention_seconds = 1209600"),
];

fn run(line: &str) -> Run {
    Run::new(&checkout("tests/config/findings"), line)
}

#[test]
fn every_case_gives_its_expected_result() {
    let failures = CASES.iter().filter_map(|&(line, rules, status, phrase)| {
        let run = run(&format!("{line} --verbose"));
        let ids = config::Rule::all().iter().map(|it| it.id);
        let found: BTreeSet<_> = ids.filter(|id| run.text.contains(&format!("[{id}]: "))).collect();
        let is_right = found.iter().eq(rules) && run.status == status && run.text.contains(phrase);
        (!is_right).then(|| {
            format!("{line}: expected {rules:?}, status {status} and `{phrase}`, got:\n{}", run.text)
        })
    });
    let failures: Vec<_> = failures.collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(!run("01-source-connector.json --verbose").text.contains("@@"));
    assert_eq!(run("16-rabbit-classic-with-dlq.json").status, 0);
}

#[test]
fn a_dlq_alone_is_clean_with_the_longest_retention() {
    let text =
        include_str!("../../../../tests/config/findings/12-rule-dlq-only.yaml").replace("600", "1209600");
    Repository::new(&[("a.yaml", &text)]).run(".").assert_prints(0, &["No issues found"]);
}

#[test]
fn attributes_keyed_by_queue_name_are_read() {
    let queue = |name| json!({ "Attributes": { "QueueArn": format!("arn:aws:sqs:eu-west-1:000000000000:{name}"), "VisibilityTimeout": "30", "MessageRetentionPeriod": "345600" } });
    let text = json!({ "mail": queue("mail"), "orders": queue("orders") }).to_string();
    Repository::new(&[("a.json", &text)]).run(".").assert_prints(1, &["no_letters", "Checked 2 queues"]);
}
