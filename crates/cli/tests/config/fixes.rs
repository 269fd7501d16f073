//! `--diff` and `--fix`.

use super::{CLEAN, NO_DLQ, Repository, SLOW_CONSUMER};

#[test]
fn the_patch_and_the_fix_change_only_the_value() {
    let encodings: [fn(&str) -> Vec<u8>; 3] = [
        |text| text.into(),
        |text| format!("\u{feff}{text}\n").replace('\n', "\r\n").into(),
        |text| {
            format!("\u{feff}{text}")
                .replace('\n', "\r\n")
                .encode_utf16()
                .flat_map(u16::to_le_bytes)
                .collect()
        },
    ];
    for encode in encodings {
        let (repository, name) = (Repository::new(&[("a/lambda.tf", SLOW_CONSUMER)]), "a/my คิว.tf");
        let (before, after) = (encode(CLEAN), encode(&CLEAN.replace("= 60", "= 1800")));
        repository.write(name, &before);
        let diff = repository.run(". --diff");
        assert_eq!((diff.status, &repository.read(name)), (1, &before));
        repository.write("fix.patch", diff.stdout);
        repository.git(&["apply", "fix.patch"]);
        assert_eq!(repository.read(name), after);

        repository.write(name, &before);
        repository.run(". --fix").assert_prints(0, &["Fixed a/my คิว.tf", "No issues found"]);
        assert_eq!(repository.read(name), after);
        let again = repository.run(". --diff");
        assert_eq!((again.status, again.stdout.len()), (0, 0));
    }
}

#[test]
fn a_fix_that_needs_review_is_shown_and_not_applied() {
    let text = CLEAN.replace("= 5", "= 1");
    let repository = Repository::new(&[("main.tf", &text)]);
    repository.run(". --fix --fail-on note").assert_prints(1, &["one_try", "Fix ("]);
    assert_eq!(repository.read("main.tf"), text.as_bytes());
}

#[test]
fn an_unsafe_fix_is_counted_and_needs_the_flag_or_the_key() {
    let repository = Repository::new(&[("main.tf", NO_DLQ)]);
    repository.run(". --fix").assert_prints(1, &["Fix (unsafe: creates a DLQ", "Unsafe fixes: 1."]);
    repository.run(". --unsafe-fixes").assert_prints(1, &["Unsafe fixes: 1."]);
    let diff = repository.run(". --diff");
    diff.assert_prints(1, &["Unsafe fixes: 1."]);
    assert!(diff.stdout.is_empty());
    repository.run(". --diff --unsafe-fixes").assert_prints(1, &["+resource \"aws_sqs_queue\" \"mail_dlq\""]);
    assert_eq!(repository.read("main.tf"), NO_DLQ.as_bytes());

    repository.write("dlq-lab.toml", "version = 1\nunsafe-fixes = true\n");
    repository.run(". --fix").assert_prints(0, &["Fixed main.tf", "No issues found"]);
}

#[test]
#[cfg(unix)]
fn a_file_that_two_modules_share_is_fixed_only_if_they_agree() {
    let slower = SLOW_CONSUMER.replace("300", "600");
    let repository = Repository::new(&[("a/q.tf", CLEAN), ("a/f.tf", SLOW_CONSUMER), ("b/f.tf", &slower)]);
    std::os::unix::fs::symlink("../a/q.tf", repository.path("b/q.tf")).unwrap();
    repository.run(". b/q.tf --fix").assert_prints(2, &["are the same file"]);
    assert_eq!(repository.read("a/q.tf"), CLEAN.as_bytes());
    repository.write("b/f.tf", SLOW_CONSUMER);
    repository.run(". b/q.tf --fix").assert_prints(0, &["Checked 2 queues"]);
    assert!(repository.path("b/q.tf").is_symlink());
}
