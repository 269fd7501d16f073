//! A project's tests and fixtures never affect the findings in its other files.

use super::{CLEAN, NO_DLQ, Repository, Run, test_inputs};
use serde_json::Value;
use std::fs;
use std::path::Path;

/// Files that would change a finding or fail the run, if they were read as part of the project.
const TEST_FILES: [(&str, &str); 14] = [
    ("test/fixtures/gems.json", r#"[{"name":"sidekiq"}]"#),
    ("test/Procfile", "worker: bundle exec sidekiq -q low -q invoices -q mailers\n"),
    ("spec/config/sidekiq.yml", ":queues:\n  - low\n  - invoices\n"),
    ("spec/support/sidekiq.rb", "Sidekiq.default_job_options = { 'retry' => false }\n"),
    ("lib/sidekiq_spec.rb", "Sidekiq.configure_server { |config| config.super_fetch! }\n"),
    ("tests/settings.py", "CELERY_TASK_ACKS_LATE = True\nCELERY_TASK_TIME_LIMIT = 99999\n"),
    ("conftest.py", "from celery import current_app\ncurrent_app.conf.task_acks_late = True\n"),
    ("test_broken.py", "import celery\napp = celery.Celery(\n"),
    ("tests/worker.py", "def handler(event, context):\n    return {'batchItemFailures': failed}\n"),
    (
        "__mocks__/config.ts",
        "import 'bullmq';\nexport const options = { attempts: 1, removeOnFail: true };\n",
    ),
    (
        "queue.test.ts",
        "import { Queue } from 'bullmq';\nnew Queue('mail', { defaultJobOptions: { removeOnFail: true } });\n",
    ),
    ("src/itest/resources/application.yml", "spring.kafka.consumer.max-poll-records: 100000\n"),
    (
        "src/test/java/Handlers.java",
        "import org.springframework.kafka.listener.*;\nclass H { Object h = new DefaultErrorHandler(); }\n",
    ),
    ("testdata/broken.yaml", "Resources:\n  Orders:\n    Type: AWS::SQS::Queue\n   Properties: [\n"),
];

fn copy(from: &Path, to: &Path) {
    if from.is_dir() {
        fs::create_dir_all(to).unwrap();
        for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
            copy(&entry.path(), &to.join(entry.file_name()));
        }
    } else {
        fs::copy(from, to).unwrap();
    }
}

fn production_queues(run: &Run) -> Vec<Value> {
    let is_added = |queue: &&Value| TEST_FILES.iter().any(|it| queue["location"]["file"] == it.0);
    run.json()["queues"].as_array().unwrap().iter().filter(|it| !is_added(it)).cloned().collect()
}

#[test]
fn adding_tests_and_fixtures_changes_no_finding_and_no_status() {
    let mut count = 0;
    for input in test_inputs() {
        let repository = Repository::new(&[]);
        let name = if input.is_dir() { "" } else { input.file_name().unwrap().to_str().unwrap() };
        copy(&input, &repository.path(name));
        let before = repository.run(". --json --strict");
        if before.status == 2 {
            continue;
        }
        for (name, text) in TEST_FILES.iter().filter(|it| !repository.path(it.0).exists()) {
            repository.write(name, text);
        }
        let after = repository.run(". --json --strict");
        assert_eq!(production_queues(&after), production_queues(&before), "{}", input.display());
        assert_eq!(after.status, before.status, "{}", input.display());
        count += 1;
    }
    assert!(count > 100, "only {count} projects were checked");
}

#[test]
fn a_test_that_is_named_is_read() {
    let job = "class Mail\n  sidekiq_options retry: false\nend\n";
    let repository = Repository::new(&[("main.tf", CLEAN), ("spec/mail.rb", job)]);
    repository.run(".").assert_prints(0, &["Files skipped as tests (1): spec/mail.rb"]);
    for paths in ["spec", "spec/mail.rb", ". spec", ". spec/mail.rb"] {
        repository.run(paths).assert_prints(1, &["warning[no_letters]"]);
    }
}

#[test]
fn an_environment_named_test_is_checked() {
    for name in ["envs/test/main.tf", "test/main.tf"] {
        Repository::new(&[("main.tf", CLEAN), (name, NO_DLQ)]).run(".").assert_prints(1, &[name]);
    }
}
