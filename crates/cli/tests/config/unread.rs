//! A file that declares a queue is read, named as not checked, or a test.

use super::{CLEAN, Repository};
use serde_json::Value;
use std::path::Path;
use std::process::Command;

const PROJECTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/settings/unread");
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
