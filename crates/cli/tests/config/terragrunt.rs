//! A Terragrunt input that overrides a checked setting makes the check incomplete.

use super::Repository;

const MODULE: &str = include_str!("../../../../tests/config/cases/terragrunt-inputs/modules/queue/main.tf");
const UNIT: &str =
    include_str!("../../../../tests/config/cases/terragrunt-inputs/live/prod/queue/terragrunt.hcl");
const UNIT_PATH: &str = "live/prod/queue/terragrunt.hcl";
const SOURCE: &str = "../../../modules/queue";

fn with_module(files: &[(&str, &str)]) -> Repository {
    Repository::new(&[&[("modules/queue/main.tf", MODULE)], files].concat())
}

#[test]
fn an_input_leaves_the_queue_undecidable_until_it_is_answered() {
    let repository = with_module(&[(UNIT_PATH, UNIT)]);
    repository.assert_incomplete(&[
        "live/prod/queue/terragrunt.hcl:5",
        "--answer value:var.visibility=NUMBER",
        "--answer value:var.dlq_retention=NUMBER",
    ]);
    let sound = "--strict --answer value:var.visibility=400 --answer value:var.dlq_retention=1209600";
    for paths in [".", "modules/queue/main.tf live/prod/queue/terragrunt.hcl"] {
        repository.run(&format!("{paths} {sound}")).assert_prints(0, &["No issues found"]);
    }
    repository
        .run(". --answer value:var.visibility=30 --answer value:var.dlq_retention=3600")
        .assert_prints(1, &["deploy_refused", "letters_expire"]);
}

#[test]
fn inputs_count_wherever_and_however_they_are_written() {
    let remote = UNIT.replace(SOURCE, "git::https://example.invalid/infra.git//modules/queue?ref=v1");
    for file in [
        (UNIT_PATH, &*remote),
        (UNIT_PATH, &UNIT.replace(SOURCE, "../../../modules//queue")),
        (UNIT_PATH, &UNIT.replace(SOURCE, "../../../modules/${local.name}")),
        (UNIT_PATH, "inputs = { name = \"a\", \"visibility\" : local.seconds }"),
        (UNIT_PATH, "inputs = merge(local.common, { name = \"a\" })"),
        (UNIT_PATH, "inputs = { (local.key) = 30 }"),
        (UNIT_PATH, "inputs = { visibility = [30"),
        (UNIT_PATH, "terraform {\n extra_arguments \"a\" { arguments = [\"-var=visibility=30\"] }\n}"),
        (UNIT_PATH, "terraform {\n extra_arguments \"a\" { arguments = [\"-var\", local.pair] }\n}"),
        ("live/root.hcl", "terraform {\n extra_arguments \"a\" { env_vars = { TF_VAR_visibility = 30 } }\n}"),
        ("live/prod/queue/terragrunt.hcl.json", r#"{"inputs": {"visibility": 30}}"#),
        ("live/root.hcl", "inputs = { visibility = 30 }"),
        ("live/_envcommon/queue.hcl", UNIT),
    ] {
        with_module(&[file]).assert_incomplete(&[file.0, "--answer value:var.visibility=NUMBER"]);
    }
}

#[test]
fn inputs_count_for_a_module_that_an_example_also_calls() {
    let example = ("examples/basic/main.tf", "module \"q\" { source = \"../../modules/queue\" }");
    let repository = with_module(&[example, (UNIT_PATH, "inputs = { visibility = 30 }")]);
    repository.assert_incomplete(&[UNIT_PATH, "--answer value:module.q.var.visibility=NUMBER"]);
    repository.run(". --answer value:module.q.var.visibility=30").assert_prints(1, &["deploy_refused"]);
}

#[test]
fn inputs_that_change_no_checked_setting_are_harmless() {
    for file in [
        (UNIT_PATH, "inputs = {\n  # visibility = 30\n  visibility = \"360\"\n  name = local.name\n}"),
        (UNIT_PATH, &*UNIT.replace(SOURCE, "../../../modules/network")),
        (UNIT_PATH, "include \"root\" { path = find_in_parent_folders() }"),
        (UNIT_PATH, "terraform {\n extra_arguments \"a\" { arguments = [\"-var-file=a.tfvars\"] }\n}"),
        ("tests/fixtures/terragrunt.hcl", "inputs = { visibility = 30 }"),
        ("image.pkr.hcl", "locals { visibility = 30 }"),
    ] {
        with_module(&[file, ("modules/network/main.tf", "variable \"visibility\" {}")])
            .run(". --strict")
            .assert_prints(0, &["No issues found"]);
    }
}
