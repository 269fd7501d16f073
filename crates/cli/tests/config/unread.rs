//! A file that declares a queue is read, named as not checked, or a test.

use super::{CLEAN, Repository};
use serde_json::Value;
use std::path::Path;
use std::process::Command;

const PROJECTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/config/unread");
const FRAGMENT: &str = "Orders:\n  Type: AWS::SQS::Queue\n";

/// The exit status, and the files that are named as not checked.
fn check(directory: &Path) -> (Option<i32>, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_dlq-lab"))
        .current_dir(directory)
        .args(["config", ".", "--json"])
        .output()
        .unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let unread = report["warnings"].as_array().unwrap().iter().filter(|it| it["code"] == "unread_queue");
    (output.status.code(), unread.filter_map(|it| it["file"].as_str()).collect())
}

#[test]
fn a_queue_that_no_reader_takes_is_named() {
    for (project, file) in
        [("config-resource-fragment", "resources/orders.yml"), ("config-serverless-ts", "serverless.ts")]
    {
        assert_eq!(check(&Path::new(PROJECTS).join(project)), (Some(0), file.to_owned()));
    }
}

#[test]
fn a_queue_in_code_is_named_however_it_is_formatted() {
    let code = "module.exports = { Orders: { Type:\r\n\t`AWS::SQS::Queue` } };\n";
    let repository = Repository::new(&[("main.tf", CLEAN), ("serverless.js", code)]);
    assert_eq!(check(&repository.path("")).1, "serverless.js");
}

#[test]
fn a_fragment_is_named_although_one_of_the_same_name_is_included() {
    let service = "service: s\nprovider: {name: aws}\nresources:\n  Resources: ${file(./a/queue.yml)}\n";
    let repository =
        Repository::new(&[("serverless.yml", service), ("a/queue.yml", FRAGMENT), ("b/queue.yml", FRAGMENT)]);
    assert_eq!(check(&repository.path("")).1, "b/queue.yml");
}

#[test]
fn unittests_holds_tests() {
    assert_eq!(check(&Path::new(PROJECTS).join("config-unittests")), (Some(0), String::new()));
}

#[test]
fn an_included_fragment_a_test_and_a_mere_mention_are_not_named() {
    let repository = Repository::new(&[
        ("main.tf", CLEAN),
        (
            "serverless.yml",
            "service: s\nprovider: {name: aws}\nresources:\n  Resources: ${file(./resources/orders.yml)}\n",
        ),
        ("resources/orders.yml", FRAGMENT),
        ("tests/queue.yml", FRAGMENT),
        ("worker.py", "from app.celery_app import app\nfrom app.tasks import charge\n"),
        ("scan.js", "export const isQueue = (it) => it.Type === 'AWS::SQS::Queue';\n"),
    ]);
    assert_eq!(check(&repository.path("")).1, "");
}

#[test]
fn a_queue_in_any_template_or_infrastructure_code_is_named() {
    let directory = super::checkout("tests/config/cases/jinja-without-format");
    assert_eq!(check(&directory), (Some(0), "stack.j2".to_owned()));
    for file in [
        ("queues.tpl", "resource \"aws_sqs_queue\" \"${name}\" {}\n"),
        ("stack.yaml.in", FRAGMENT),
        ("stack.jsonnet", "{ Orders: { Type: 'AWS::SQS::Queue' } }\n"),
        ("terragrunt.hcl", "terraform {\n  source = \"tfr:///terraform-aws-modules/sqs/aws\"\n}\n"),
        ("celery.py.j2", "app = Celery('{{ name }}')\n"),
        ("index.ts", "import * as aws from '@pulumi/aws';\nnew aws.sqs.Queue('orders');\n"),
        ("stack.py", "from troposphere.sqs import Queue\nQueue('Orders')\n"),
    ] {
        let repository = Repository::new(&[("main.tf", CLEAN), ("motd.j2", "Hello {{ name }}\n"), file]);
        assert_eq!(check(&repository.path("")), (Some(0), file.0.to_owned()));
    }
}

#[test]
fn a_sidekiq_config_that_only_lists_queues_is_read() {
    let directory = super::checkout("tests/config/cases/plain-sidekiq-yml");
    super::Run::new(&directory, ". --strict").assert_prints(0, &["No issues found"]);
    let job = "class Mail\n  include Sidekiq::Job\n  sidekiq_options queue: 'mail'\nend\n";
    for config in [":queues: [default]\n", ":verbose: true\nproduction:\n  :queues: [default]\n"] {
        let repository = Repository::new(&[("config/sidekiq.yml", config), ("app/jobs/mail.rb", job)]);
        assert_eq!(check(&repository.path("")), (Some(1), String::new()));
    }
    let repository = Repository::new(&[("main.tf", CLEAN), ("config/shoryuken.yml", ":queues: [default]\n")]);
    let run = repository.run(".");
    assert!(
        run.text.contains("shoryuken.yml: Not checked") && !run.text.contains("serverless"),
        "{}",
        run.text
    );
}

#[test]
fn a_file_that_is_too_large_to_search_is_never_clean() {
    let large = super::NO_DLQ.to_owned() + &" ".repeat(config::MAX_PLAN_SIZE);
    let repository = Repository::new(&[("main.tf", CLEAN), ("large.tf", &large)]);
    repository.run(".").assert_prints(0, &["incomplete", "large.tf: Not checked", "--exclude"]);
    repository.run(". --strict").assert_prints(1, &[]);
    repository.run(". --strict --exclude large.tf").assert_prints(0, &["No issues found"]);
}

#[test]
fn the_construct_tree_of_a_cdk_app_is_no_queue_at_any_size() {
    let directory = Path::new(PROJECTS).join("not-a-queue");
    super::Run::new(&directory, ". --strict").assert_prints(0, &["No issues found"]);
    let read = |name: &str| std::fs::read_to_string(directory.join(name)).unwrap();
    let others =
        r#""a":{"aws:cdk:cloudformation:type":"AWS::Lambda::EventSourceMapping","queueArn":"q"},"tree":"#;
    let tree = read("cdk.out/tree.json").replace(r#""tree":"#, others);
    let (template, padding) = (read("cdk.out/Shop.template.json"), " ".repeat(config::MAX_FILE_SIZE));
    for tree in [tree.clone(), tree + &padding] {
        let files = [("cdk.out/Shop.template.json", &*template), ("cdk.out/tree.json", &tree)];
        Repository::new(&files).run(". --strict").assert_prints(0, &["No issues found"]);
    }
    let function = r#"{"Resources": {"F": {"Type": "AWS::Lambda::Function"}}}"#;
    for large in [template + &padding, function.to_owned() + &padding] {
        let repository = Repository::new(&[("main.tf", CLEAN), ("cdk.out/Big.template.json", &large)]);
        repository.run(". --strict").assert_prints(1, &["incomplete", "Big.template.json"]);
    }
}

#[test]
fn a_file_that_only_mentions_a_queue_is_not_named() {
    for file in [
        ("types.json", r#"["AWS::SQS::Queue", "AWS::Lambda::EventSourceMapping"]"#),
        ("events.json", r#"{"ResourceType": "AWS::SQS::Queue"}"#),
        ("rule.js", "export const scope = { resourceType: 'AWS::SQS::Queue' };\n"),
        ("rule.json.tpl", r#"{"ComplianceResourceTypes": ["AWS::SQS::Queue"], "Name": "${name}"}"#),
        ("policy.yaml", "Action:\n  - sqs:SendMessage\n"),
        ("check.yaml", "resource_types: [\"aws_sqs_queue\"]\ndirectory: /modules/sqs\n"),
        ("help.json", r#"{"fields": ["connector.class", "spring.kafka.consumer.group-id"]}"#),
        ("panel.json", r#"{"labels": ["queues", "vhost"], "key": "bull:queues:mail"}"#),
        ("versions.json", r#"{"rabbitmq_version": "4.1"}"#),
    ] {
        let run = Repository::new(&[("main.tf", CLEAN), file]).run(". --strict");
        assert!(run.status == 0 && !run.text.contains(file.0), "{}", run.text);
    }
}

#[test]
fn a_queue_in_a_document_that_no_reader_takes_is_named() {
    for file in [
        ("stack.json", r#"{"body": "{\"Orders\":{\"Type\":\"AWS::SQS::Queue\"}}"}"#),
        ("map.yaml", "data:\n  definitions: |\n    {\"queues\": [{\"vhost\": \"/\"}]}\n"),
        ("compose.yaml", "command: |\n  curl -d '{\"connector.class\": \"Sink\"}'\n"),
        ("typo.yaml", "Resources:\n  Orders:\n    type: AWS::SQS::Queue\n"),
        ("worker.yml", "worker:\n  events:\n    - sqs: arn\n"),
        ("stack.jsonnet", "{ Orders: lib.resource('AWS::SQS::Queue') }\n"),
    ] {
        assert_eq!(
            check(&Repository::new(&[("main.tf", CLEAN), file]).path("")),
            (Some(0), file.0.to_owned())
        );
    }
}

#[test]
fn a_file_that_a_service_includes_from_anywhere_is_not_called_unchecked() {
    let directory = super::checkout("tests/config/cases/serverless-deep-include");
    super::Run::new(&directory, ". --strict").assert_prints(0, &["No issues found"]);
    let [service, functions, queues] = ["serverless.yml", "src/a/b/c/functions.yml", "queues.yml"]
        .map(|it| std::fs::read_to_string(directory.join(it)).unwrap());
    for (name, include, path) in [
        ("api/serverless.yml", "../shared/functions.yml", "shared/functions.yml"),
        ("api/serverless.prod.yml", "functions.yml", "api/functions.yml"),
        ("api/serverless.yml", "${sls:stage}/functions.yml", "api/dev/functions.yml"),
        ("api/serverless.yml", "index.yml", "api/functions.yml"),
    ] {
        let service = service.replace("src/a/b/c/functions.yml", include).replace("(queues", "(../a/queues")
            + "custom: { name: '${self:service}' }\n";
        let index = ("api/index.yml", "ship: ${file(functions.yml):ship}\n");
        let repository =
            Repository::new(&[(name, &service), (path, &functions), ("a/queues.yml", &queues), index]);
        repository.run(". --strict").assert_prints(0, &["No issues found"]);
        assert_eq!(repository.run(". --json").json()["queues"].as_array().unwrap().len(), 1, "{include}");
    }
}

#[test]
fn a_stack_from_which_a_service_takes_one_value_is_still_checked() {
    let resources = "Resources:\n  A: { Type: AWS::SQS::Queue }\n";
    let other =
        "service: b\nprovider: { name: aws }\nresources:\n  Resources:\n    A: { Type: AWS::SQS::Queue }\n";
    for (name, text, address) in [
        ("b/stack.yml", resources, ":Description"),
        ("b/stack.yml", resources, ""),
        ("b/serverless.yml", other, ""),
    ] {
        let service = format!(
            "service: a\nprovider: {{ name: aws }}\nfunctions: {{}}\ncustom:\n  b: ${{file(../{name}){address}}}\n"
        );
        Repository::new(&[("a/serverless.yml", &service), (name, text)])
            .run(".")
            .assert_prints(1, &["[no_letters]"]);
    }
}
