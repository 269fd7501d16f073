//! Exit statuses, the config file, the baseline and annotations.

use super::{CLEAN, NO_DLQ, Repository, Run, SLOW_CONSUMER};

#[test]
fn severity_and_selection_decide_the_exit_status() {
    let repository = Repository::new(&[
        ("slow/queue.tf", CLEAN),
        ("slow/lambda.tf", SLOW_CONSUMER),
        ("unknown.tf", &CLEAN.replace("= 5", "= var.attempts")),
        ("note.py", "from celery import Celery\napp = Celery('a', broker='amqp://')\n"),
        ("ignored.tf", &format!("# dlq-lab: ignore[no_letters]\n{NO_DLQ}")),
    ]);
    for (line, status, phrase) in [
        ("slow --fail-on error", 1, "Found 1 error."),
        ("slow --select run_outlives_lease", 1, "against 1 rule:"),
        ("slow --select run_outlives_lease --fail-on error", 0, "Found 1 warning"),
        ("slow --ignore run_outlives_lease,deploy_refused", 0, "No issues found"),
        ("unknown.tf", 0, "1 undecidable"),
        ("unknown.tf --strict", 1, "var.attempts"),
        ("unknown.tf --strict --answer value:var.attempts=5", 0, "1 clean"),
        ("ignored.tf", 0, "1 ignored by a comment"),
        ("slow --select one_tri", 2, "Did you mean `one_try`?"),
        ("slow --answer longest_rum=5", 2, "`longest_rum`"),
        ("unknown.tf --answer value:var.atempts=5", 2, "bad_answer"),
        ("unknown.tf --answer value:broker_url=5", 0, "1 undecidable"),
        ("slow --fix --diff", 2, "cannot be combined"),
        ("--fix", 2, "needs_path"),
        ("note.py", 0, "note[crash_loses]"),
        ("note.py --fail-on note", 1, "--> note.py:2"),
    ] {
        repository.run(line).assert_prints(status, &[phrase]);
    }
}

#[test]
fn the_config_file_sets_defaults_and_its_mistakes_have_a_position() {
    let repository = Repository::new(&[("a/a.tf", NO_DLQ), ("b/b.tf", &CLEAN.replace("= 5", "= var.n"))]);
    for (config, line, status, phrase) in [
        ("version = 1\nignore = ['no_letters']", "a --ignore one_try", 0, "No issues"),
        ("ignore = ['no_letters']", "a --select no_letters", 1, "no_letters"),
        ("select = ['one_try']", "a/a.tf", 0, "No issues"),
        ("strict = true", "b", 1, "1 undecidable"),
        ("strict = true\n[answers]\n'value:var.n' = 5", "b", 0, "1 clean"),
        ("version = 2\nnew = 1", "a", 2, "has version 2"),
        ("\nselct = []", "a", 2, "dlq-lab.toml:2:1"),
        ("ignore = ['nope']", "a", 2, "dlq-lab.toml:1:11"),
        ("fail-on = 'never'", "a", 2, "dlq-lab.toml:1:11"),
        ("look = '3'", "a", 2, "dlq-lab.toml:1:8"),
    ] {
        repository.write("dlq-lab.toml", config);
        repository.run(line).assert_prints(status, &[phrase]);
    }
}

#[test]
fn a_baseline_hides_only_known_findings_from_any_directory() {
    let repository = Repository::new(&[("main.tf", NO_DLQ), ("dlq-lab.toml", "baseline = 'known.json'")]);
    repository.run(".").assert_prints(2, &["known.json` does not exist"]);
    repository.run(". --write-baseline main.tf").assert_prints(2, &["bad_baseline"]);
    repository.run(". --write-baseline known.json").assert_prints(0, &["known.json: 1."]);
    repository.write("main.tf", format!("\n\n{NO_DLQ}"));
    repository.run(".").assert_prints(0, &["No issues found (1 in the baseline)"]);
    repository.write("new/main.tf", NO_DLQ);
    Run::new(&repository.path("new"), "..").assert_prints(1, &["Found 1 error (1 in the baseline)"]);
    Run::new(&repository.path("new"), ".").assert_prints(1, &["Found 1 error."]);
}

#[test]
#[cfg(unix)]
fn a_file_name_cannot_break_out_of_an_annotation() {
    let run = Repository::new(&[("a,b%\n::c.tf", NO_DLQ)]).run(". --format github");
    run.assert_prints(1, &["::error file=a%2Cb%25%0A%3A%3Ac.tf,line=1,"]);
    assert_eq!(run.text.lines().filter(|it| it.starts_with("::")).count(), 1);
}
