//! Which files a directory check reads.

use super::{CLEAN, NO_DLQ, Repository, Run};
use serde_json::json;

#[test]
fn ignored_excluded_and_unrelated_files_are_left_out() {
    let repository = Repository::new(&[
        (".gitignore", "build/\n"),
        ("dlq-lab.toml", "exclude = ['infra/legacy']"),
        ("tsconfig.json", "{ // not JSON"),
        ("build/a.tf", NO_DLQ),
        ("node_modules/a/a.tf", NO_DLQ),
        ("infra/legacy/a.tf", NO_DLQ),
        ("infra/main.tf", CLEAN),
    ]);
    assert_eq!(repository.run(". infra/ ./infra/main.tf --json").json()["files"], json!(["infra/main.tf"]));
    let one_file = repository.run("infra/main.tf --json").json();
    assert_eq!(one_file["queues"][0]["system"], "terraform");
    assert_eq!(one_file, repository.run("infra --json").json());
    Run::new(&repository.path("infra"), ".").assert_prints(0, &["No issues found", "Checked 1 queue "]);
    for line in ["build", "infra/legacy/a.tf", ". --isolated"] {
        repository.run(line).assert_prints(1, &["no_letters"]);
    }
    repository.run(". --exclude ./infra").assert_prints(2, &["No queue was found in `.`"]);
}

#[test]
#[cfg(unix)]
fn links_binary_and_oversized_files_are_skipped_with_a_message() {
    let large = " ".repeat(config::MAX_FILE_SIZE + 1);
    let repository = Repository::new(&[("main.tf", CLEAN), ("a.json", "\0\0\0\u{1}"), ("b.yaml", &large)]);
    std::os::unix::fs::symlink(".", repository.path("loop")).unwrap();
    std::os::unix::fs::symlink("self", repository.path("self")).unwrap();
    let messages =
        ["a.json: Skipped a binary", "b.yaml: Skipped a file larger", "loop: Skipped", "self: Skipped"];
    repository.run(".").assert_prints(0, &messages);
}

#[test]
#[cfg(unix)]
fn a_link_to_outside_the_directory_makes_the_check_incomplete() {
    for (target, link) in [("../shared/mail.tf", "infra/mail.tf"), ("../shared", "infra/mail")] {
        let repository = Repository::new(&[("infra/main.tf", CLEAN), ("shared/mail.tf", NO_DLQ)]);
        std::os::unix::fs::symlink(target, repository.path(link)).unwrap();
        repository.run("infra").assert_prints(0, &["The check is incomplete", "symbolic link to outside"]);
        repository.run("infra --strict").assert_prints(1, &[link]);
        repository.run(&format!("{link} infra")).assert_prints(1, &["no_letters"]);
    }
}

#[test]
fn utf16_without_a_byte_order_mark_is_an_error_if_it_may_hide_a_queue() {
    let utf16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    let template = "Resources:\n  Orders:\n    Type: AWS::SQS::Queue\n";
    for (name, text, status) in [
        ("b/main.tf", NO_DLQ, 1),
        ("variables.tf", "variable \"timeout\" {}\n", 0),
        ("stack.yaml", template, 1),
        ("dlq-lab.toml", "exclude = []\n", 2),
    ] {
        let repository = Repository::new(&[("main.tf", CLEAN)]);
        repository.write(name, utf16(text));
        repository.run(".").assert_prints(status, &[name, "Save it as UTF-8"]);
        repository.run(name).assert_prints(2, &[name, "Save it as UTF-8"]);
    }
    for (name, text) in [
        ("handler.py", "def handler(event, context):\n    return {'batchItemFailures': []}\n"),
        ("stack.ts", "import * as sqs from 'aws-cdk-lib/aws-sqs';\nnew sqs.Queue(this, 'a');\n"),
    ] {
        let repository = Repository::new(&[("main.tf", CLEAN)]);
        repository.write(name, utf16(text));
        repository.run(". --strict").assert_prints(1, &[name, "Save it as UTF-8", "The check is incomplete"]);
    }
    let repository = Repository::new(&[("main.tf", CLEAN)]);
    repository.write("labels.json", utf16("{\"save\": \"Save\"}"));
    repository.run(".").assert_prints(0, &["No issues found"]);
}

#[test]
fn a_broken_file_is_never_called_clean() {
    let repository = Repository::new(&[("a/main.tf", CLEAN), ("b/main.tf", &NO_DLQ.replace('}', ""))]);
    repository.run(".").assert_prints(1, &["b/main.tf:", "The check is incomplete"]);
    repository.run(". --csv").assert_prints(1, &["b/main.tf:"]);
    repository.run("a b/main.tf").assert_prints(2, &["ends_too_early"]);
}

#[test]
fn imported_and_included_files_are_read_without_a_queue_keyword() {
    let repository = Repository::new(&[
        (
            "js/a.ts",
            "import { KEEP } from './keep';\nnew Queue('a', { defaultJobOptions: { removeOnFail: KEEP } });",
        ),
        ("js/keep.ts", "import { MINUTE } from './units';\nexport const KEEP = { age: MINUTE };"),
        ("js/units.ts", "export const MINUTE = 60;"),
        ("js/other.ts", "export const MINUTE = 1;"),
        (
            "py/a.py",
            "from .limits import LONG\napp = Celery(broker='redis://')\napp.conf.update(task_acks_late=True, task_time_limit=LONG)",
        ),
        ("py/limits.py", "LONG = 9000"),
        ("rb/a.rb", "class A\n  sidekiq_options retry: JobLimits::RETRY\nend"),
        ("rb/job_limits.rb", "module JobLimits\n  RETRY = false\nend"),
        ("sls/serverless.yml", "service: a\nprovider: { name: aws }\nfunctions: ${file(f.${sls:stage}.yml)}"),
        ("sls/f.dev.yml", "f:\n  events:\n    - iot: a"),
    ]);
    for (path, rule) in
        [("js", "letters_expire"), ("py", "run_outlives_lease"), ("rb", "no_letters"), ("sls", "push_drops")]
    {
        repository.run(&format!("{path} --fail-on note")).assert_prints(1, &[rule]);
    }
    assert_eq!(repository.run("js --json").json()["files"], json!(["js/a.ts", "js/keep.ts", "js/units.ts"]));
}

#[test]
fn a_missing_include_is_never_called_clean() {
    for section in [
        "functions: ${file(gone.yml)}",
        "functions:\n  f:\n    events: ${file(gone.yml):events}",
        "resources:\n  - ${file(gone.yml)}",
        "resources:\n  Resources:\n    Q: ${file(gone.yml):Q}",
    ] {
        let service = format!("service: a\nprovider: {{ name: aws }}\n{section}\n");
        let repository = Repository::new(&[("main.tf", CLEAN), ("serverless.yml", &service)]);
        repository.run(".").assert_prints(0, &["gone.yml", "The check is incomplete"]);
        repository.run(". --strict").assert_prints(1, &["gone.yml"]);
        repository.run("serverless.yml").assert_prints(2, &["gone.yml", "missing_include"]);
    }
}

#[test]
fn a_terraform_plan_may_exceed_the_file_size_limit() {
    let plan = include_str!("../../../../tests/config/terraform/plan.json");
    let large = plan.to_owned() + &" ".repeat(config::MAX_FILE_SIZE);
    let [small, large] =
        [plan, &large].map(|it| Repository::new(&[("plan.json", it)]).run(". --json").json());
    assert!(small["summary"]["queues"].as_u64() > Some(0));
    assert_eq!(small["summary"], large["summary"]);
    assert_eq!(small["queues"][0]["diagnostics"], large["queues"][0]["diagnostics"]);
}

#[test]
fn examples_fail_only_when_they_are_what_is_checked() {
    let repository = Repository::new(&[("app/main.tf", CLEAN), ("examples/a/main.tf", NO_DLQ)]);
    repository.run(". --verbose").assert_prints(0, &["note[no_letters]", "tests and examples"]);
    for line in ["examples", "app examples/a/main.tf"] {
        repository.run(line).assert_prints(1, &["error[no_letters]"]);
    }
    Repository::new(&[("prod/main.tf", CLEAN), ("test/main.tf", NO_DLQ)])
        .run(".")
        .assert_prints(1, &["error[no_letters]"]);
}
