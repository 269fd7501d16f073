//! Which files a directory check reads.

use crate::{CLEAN, NO_DLQ, Repository, Run};
use serde_json::json;

#[test]
fn ignored_excluded_and_unrelated_files_are_left_out() {
    let repository = Repository::new(&[
        (".gitignore", "build/\n"),
        ("dlq-lab.toml", "exclude = ['infra/examples']"),
        ("tsconfig.json", "{ // not JSON"),
        ("build/a.tf", NO_DLQ),
        ("node_modules/a/a.tf", NO_DLQ),
        ("infra/examples/a.tf", NO_DLQ),
        ("infra/main.tf", CLEAN),
    ]);
    assert_eq!(repository.run(". infra/ ./infra/main.tf --json").json()["files"], json!(["infra/main.tf"]));
    assert_eq!(repository.run("infra/main.tf --json").json()["format"], "terraform");
    Run::new(&repository.path("infra"), ".").assert_prints(0, &["No issues found", "Checked 1 queue "]);
    for line in ["build", "infra/examples/a.tf", ". --isolated"] {
        repository.run(line).assert_prints(1, &["no_letters"]);
    }
    repository.run(". --exclude ./infra").assert_prints(2, &["No queue was found in `.`"]);
}

#[test]
#[cfg(unix)]
fn links_binary_and_oversized_files_are_skipped_with_a_message() {
    let large = " ".repeat(settings::MAX_FILE_SIZE + 1);
    let repository = Repository::new(&[("main.tf", CLEAN), ("a.json", "\0\0\0\u{1}"), ("b.yaml", &large)]);
    std::os::unix::fs::symlink(".", repository.path("loop")).unwrap();
    std::os::unix::fs::symlink("self", repository.path("self")).unwrap();
    let messages =
        ["a.json: Skipped a binary", "b.yaml: Skipped a file larger", "loop: Skipped", "self: Skipped"];
    repository.run(".").assert_prints(0, &messages);
}

#[test]
fn a_broken_file_is_never_called_clean() {
    let repository = Repository::new(&[("a/main.tf", CLEAN), ("b/main.tf", &NO_DLQ.replace('}', ""))]);
    repository.run(".").assert_prints(0, &["b/main.tf:", "The check is incomplete"]);
    repository.run(". --csv --strict").assert_prints(1, &["b/main.tf:"]);
    repository.run("a b/main.tf").assert_prints(2, &["ends_too_early"]);
}
