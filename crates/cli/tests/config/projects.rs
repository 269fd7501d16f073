//! Projects in which status 0 could hide a finding, or a correct config could fail. The expectations are model-labelled.

use super::{CLEAN, Repository, Run, checkout};

/// A directory in `tests/config/cases`, flags, the exit status, and phrases of the report.
const CASES: &[(&str, &str, i32, &[&str])] = &[
    ("app-passed-to-library", "", 0, &["1 undecidable", "Is task_acks_late on?", "task_acks_late=yes"]),
    ("assumption-as-fact", "", 1, &["Assumes that no application declares"]),
    ("broker-url-answer", "", 0, &["--answer celery/countdowns=SECONDS"]),
    ("countdown-equals-timeout", "", 1, &["warning[wait_outlives_lease]"]),
    ("django-local-settings", "", 1, &["warning[run_outlives_lease]", "--> shop/local.py:1"]),
    ("django-local-settings", "--exclude local.py", 0, &["Not read: .local"]),
    ("fixture-hides-unserved", "", 1, &["warning[unserved_queue]", "^ DigestJob"]),
    ("functions-counted-as-queues", "", 0, &["Checked 0 queues and 1 function"]),
    ("holding-queue", "", 0, &["No issues found."]),
    ("if-event-source", "", 0, &["Mapping cannot be fully checked", "depends on the condition IsSandbox"]),
    ("redis-eviction", "", 0, &["Not checked: Redis's eviction policy", "Not followed: indirect changes"]),
    ("spring-amqp-refusal", "", 2, &["declared in code are not read", "rabbitmqctl export_definitions"]),
    ("spring-itest", "--strict", 0, &["Checked 1 queue", "1 clean"]),
    (
        "stale-comment-after-fix",
        "--diff --unsafe-fixes",
        1,
        &["+      MessageRetentionPeriod: 1209600 # 14 days\n"],
    ),
    ("template-literal-name", "", 0, &["note[one_try] ${country}-${kind}: "]),
    ("window-with-batch-of-one", "", 0, &["note[wait_outlives_lease]"]),
    ("yaml-closing-bracket", "", 1, &["error[no_letters]", "^ Orders", "Checked 2 queues"]),
];

const BROKEN_TEMPLATE: &str = "Resources:\n  Orders:\n    Type: AWS::SQS::Queue\n   Properties: [\n";
const SETTINGS: &str =
    "CELERY_BROKER_URL = 'redis://localhost'\nCELERY_TASK_ACKS_LATE = True\nCELERY_TASK_TIME_LIMIT = 60\n";
const LONG_LIMIT: &str = "CELERY_TASK_TIME_LIMIT = 20000\n";

#[test]
fn every_case_gives_its_expected_result() {
    for (name, flags, status, phrases) in CASES {
        Run::new(&checkout("tests/config/cases").join(name), &format!(". {flags}"))
            .assert_prints(*status, phrases);
    }
}

#[test]
fn a_queue_that_cannot_be_parsed_fails_until_it_is_excluded() {
    for (name, text) in [
        ("stacks/orders.yaml", BROKEN_TEMPLATE),
        ("stacks/orders.json", r#"{"Resources": {"Orders": {"Type": "AWS::SQS::Queue",}}"#),
        ("stacks/main.tf", "resource \"aws_sqs_queue\" \"orders\" {\n"),
        ("stacks/queue.ts", "import { Queue } from 'bullmq';\nconst queue = new Queue('orders', {;\n"),
    ] {
        let repository = Repository::new(&[("main.tf", CLEAN), (name, text)]);
        for format in ["text", "json", "sarif", "github"] {
            let run = repository.run(&format!(". --format {format}"));
            run.assert_prints(1, &[&format!("{name} declares a queue")]);
            let flag = run.text.split_once("skip it with ").unwrap().1.lines().next().unwrap();
            repository.run(&format!(". {flag}")).assert_prints(0, &["No issues found"]);
        }
    }
}

#[test]
fn unrendered_templates_fail_only_under_strict() {
    let text =
        "Resources:\n{% for name in names %}\n  {{ name }}:\n    Type: AWS::SQS::Queue\n{% endfor %}\n";
    let repository = Repository::new(&[("main.tf", CLEAN), ("queues.yaml", text)]);
    repository.run(".").assert_prints(0, &["Not checked", "incomplete"]);
    assert_eq!(repository.run(". --strict").status, 1);
}

fn django(settings: &str, others: &[(&str, &str)]) -> Run {
    let app = include_str!("../../../../tests/config/cases/django-local-settings/shop/celery.py");
    let files = [("shop/__init__.py", ""), ("shop/celery.py", app), ("shop/settings.py", settings)];
    Repository::new(&[&files, others].concat()).run(".")
}

#[test]
fn a_star_import_applies_in_order() {
    let local = [("shop/local.py", LONG_LIMIT)];
    for import in ["from .local import *\n", "from shop.local import *\n"] {
        django(&format!("{SETTINGS}{import}"), &local).assert_prints(1, &["run_outlives_lease"]);
        django(&format!("{import}{SETTINGS}"), &local).assert_prints(0, &["No issues found"]);
    }
    let chain = [("shop/local.py", "from .limits import *\n"), ("shop/limits.py", LONG_LIMIT)];
    django(&format!("{SETTINGS}from .local import *\n"), &chain).assert_prints(1, &["--> shop/limits.py:1"]);
}

#[test]
fn a_star_import_that_is_conditional_absent_or_ignored_is_not_clean() {
    let conditional =
        format!("import os\n{SETTINGS}if os.path.exists('local.py'):\n    from .local import *\n");
    django(&conditional, &[("shop/local.py", LONG_LIMIT)]).assert_prints(0, &["1 undecidable"]);
    let settings = format!("{SETTINGS}from .local import *\n");
    for files in [&[][..], &[("shop/local.py", LONG_LIMIT), (".gitignore", "local.py\n")]] {
        django(&settings, files).assert_prints(0, &["Not read: .local", "1 undecidable"]);
    }
}

#[test]
fn only_a_name_that_ends_in_dead_marks_a_dlq() {
    for (name, status) in [("AlertsDead", 0), ("AlertsDeadQueue", 0), ("DeadLinkChecker", 1), ("Undead", 1)] {
        let text = format!(
            "Resources:\n  {name}:\n    Type: AWS::SQS::Queue\n    Properties: {{ MessageRetentionPeriod: 1209600 }}\n"
        );
        assert_eq!(Repository::new(&[("template.yaml", &text)]).run(".").status, status, "{name}");
    }
}

#[test]
fn a_baseline_matches_a_queue_whose_name_was_corrected() {
    for name in ["template-literal-name", "if-event-source"] {
        let directory = checkout("tests/config/cases").join(name);
        let flags = ". --fail-on note --answer handler_answers=yes";
        assert_eq!(Run::new(&directory, flags).status, 1);
        Run::new(&directory, &format!("{flags} --baseline baseline.json"))
            .assert_prints(0, &["in the baseline"]);
    }
}
