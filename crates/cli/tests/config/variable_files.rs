//! A Terraform variable file that is not loaded automatically, and overrides a checked setting, makes the check incomplete.

use super::{CLEAN, NO_DLQ, Repository};

const MAIN: &str = include_str!("../../../../tests/config/cases/other-tfvars/main.tf");
const PROD: &str = include_str!("../../../../tests/config/cases/other-tfvars/prod.tfvars");

#[track_caller]
fn assert_incomplete(files: &[(&str, &str)], phrase: &str) {
    Repository::new(files).assert_incomplete(&[phrase]);
}

#[test]
fn any_such_file_leaves_the_queue_undecidable() {
    for file in [
        ("infra/prod.tfvars", PROD),
        ("infra/prod.tfvars.json", r#"{"visibility": 10}"#),
        ("infra/envs/prod.tfvars", PROD),
        ("infra/envs/prod/terraform.tfvars", PROD),
        ("infra/envs/prod.auto.tfvars", PROD),
        ("envs/prod.tfvars", PROD),
        ("infra/broken.tfvars", "visibility = [10"),
    ] {
        let files = [("infra/main.tf", MAIN), ("infra/dev.tfvars", "visibility = 360"), file];
        assert_incomplete(&files, "--answer value:var.visibility=NUMBER");
    }
}

#[test]
fn a_file_that_git_ignores_still_counts() {
    let ignore = (".gitignore", "*.tfvars\n");
    assert_incomplete(&[ignore, ("main.tf", MAIN), ("envs/prod.tfvars", PROD)], "value:var.visibility");
    let repository = Repository::new(&[ignore, ("main.tf", MAIN), ("terraform.tfvars", PROD)]);
    repository.run(".").assert_prints(1, &["deploy_refused"]);
    repository.run(". --exclude *.tfvars").assert_prints(0, &["No issues found"]);
}

#[test]
fn a_variable_without_a_default_counts_too() {
    let main = CLEAN.replace("= 60", "= 60\n  delay_seconds = var.delay") + "\nvariable \"delay\" {}\n";
    Repository::new(&[("main.tf", &main)]).run(". --strict").assert_prints(0, &["No issues found"]);
    assert_incomplete(&[("main.tf", &main), ("prod.tfvars", "delay = 9999")], "value:var.delay");
    let repository = Repository::new(&[("main.tf", &main), ("prod.tfvars", "delay = 5")]);
    repository.run(". --strict --answer value:var.delay=5").assert_prints(0, &["No issues found"]);
}

#[test]
fn an_answer_settles_it() {
    let repository = Repository::new(&[("main.tf", MAIN), ("prod.tfvars", PROD)]);
    repository.run(". --strict --answer value:var.visibility=400").assert_prints(0, &["No issues found"]);
    repository.run(". --answer value:var.visibility=10").assert_prints(1, &["deploy_refused"]);
}

#[test]
fn the_findings_of_the_default_stay() {
    let main = MAIN.replace("default = 360", "default = 20");
    Repository::new(&[("main.tf", &main), ("prod.tfvars", PROD)])
        .run(".")
        .assert_prints(1, &["deploy_refused"]);
}

#[test]
fn a_file_that_changes_no_checked_setting_is_harmless() {
    let main = MAIN.replace("batch_size = 1", "batch_size = 1\n  tags = { env = var.env }")
        + "variable \"env\" { default = \"dev\" }\n\
           resource \"aws_instance\" \"a\" { count = var.env == \"dev\" ? 0 : 1 }\n\
           resource \"aws_lambda_function\" \"api\" { timeout = var.env == \"dev\" ? 5 : 9 }\n";
    let repository = Repository::new(&[
        ("a/main.tf", &main),
        ("a/prod.tfvars", "visibility = 360\nenv = \"prod\"\n"),
        ("a/prod.tfvars.json", r#"{"visibility": "360"}"#),
        ("b/main.tf", "variable \"visibility\" {}\n"),
        ("b/envs/prod.tfvars", PROD),
    ]);
    repository.run(". --strict").assert_prints(0, &["No issues found"]);
}

#[test]
fn a_variable_is_followed_through_locals_and_modules() {
    let root = "variable \"env\" { default = \"dev\" }\nlocals { seconds = { dev = 360, prod = 10 } }\n\
        module \"m\" {\n  source = \"./m\"\n  visibility = local.seconds[var.env]\n}\n";
    let files = [("main.tf", root), ("m/main.tf", MAIN), ("prod.tfvars", "env = \"prod\"")];
    assert_incomplete(&files, "prod.tfvars:1 may give var.env another value");
}

#[test]
fn a_variable_is_found_among_many() {
    let names: Vec<_> = (0..40).map(|it| format!("v{it}")).collect();
    let variables =
        names.iter().map(|it| format!("variable \"{it}\" {{ default = 0 }}\n")).collect::<Vec<_>>();
    let sum = format!("= var.{} + var.visibility", names.join(" + var."));
    let main = MAIN.replace("= var.visibility", &sum) + &variables.concat();
    assert_incomplete(&[("main.tf", &main), ("prod.tfvars", PROD)], "var.visibility=NUMBER");
}

#[test]
fn a_queue_that_only_the_file_creates_is_not_overlooked() {
    for block in [
        "resource \"aws_sqs_queue\" \"q\" { count = var.on ? 1 : 0 }",
        "module \"q\" {\n  source = \"../m\"\n  count = var.on ? 1 : 0\n}",
        "module \"q\" {\n  source = \"terraform-aws-modules/sqs/aws\"\n  create = var.on\n}",
    ] {
        let main = format!("variable \"on\" {{ default = false }}\n{block}\n");
        let module = if block.contains("../m") { NO_DLQ } else { "" };
        for clean in ["a/clean.tf", "b/clean.tf"] {
            let files = [
                ("a/main.tf", &*main),
                ("a/prod.tfvars", "on = true"),
                ("m/main.tf", module),
                (clean, CLEAN),
            ];
            assert_incomplete(&files, "--answer value:var.on=yes");
            Repository::new(&files).run(". --answer value:var.on=yes").assert_prints(1, &["no_letters"]);
            Repository::new(&files)
                .run(". --strict --answer value:var.on=no")
                .assert_prints(0, &["No issues found"]);
        }
    }
}

#[test]
fn a_variable_file_that_is_too_large_to_read_is_named() {
    let large = format!("{PROD}{}", "# padding\n".repeat(110_000));
    assert_incomplete(&[("main.tf", MAIN), ("terraform.tfvars", &large)], "larger than 1 MB");
}
