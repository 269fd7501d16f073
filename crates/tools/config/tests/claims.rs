//! Tests that a safe fix changes only one queue and holds in every deployment, and that a result lists its assumptions and
//! omissions.

use config::{Analysis, Input, Options, QueueStatus, analyze, apply_fixes};

macro_rules! case {
    ($directory:literal, $name:literal) => {
        ($name, include_str!(concat!("../../../../tests/config/cases/", $directory, "/", $name)))
    };
}

const SIBLINGS: (&str, &str) = case!("fix-foreach-sibling", "main.tf");
const STAGES: (&str, &str) = case!("fix-only-default-stage", "template.yaml");

fn inputs<'a>(files: &[(&'a str, &'a str)]) -> Vec<Input<'a>> {
    files.iter().map(|(name, text)| Input::new(name, text.as_bytes())).collect()
}

fn check(files: &[(&str, &str)]) -> Analysis {
    analyze(&inputs(files), &Options::default()).unwrap()
}

/// Returns the risk of the first fix for a rule. Asserts that `--fix` applies the fix if and only if it has no risk.
fn risk(files: &[(&str, &str)], rule: &str) -> Option<&'static str> {
    let analysis = check(files);
    let fix = analysis.diagnostics().find_map(|(_, it)| it.fix.as_ref().filter(|it| it.rule == rule));
    let risk = fix.unwrap_or_else(|| panic!("no fix for {rule} in {files:?}")).risk;
    let applied = apply_fixes(&inputs(files), &Options::default()).unwrap().applied;
    assert_eq!(applied.iter().any(|it| it.rule == rule), risk.is_none(), "{files:?}");
    risk
}

fn caveats(files: &[(&str, &str)]) -> Vec<String> {
    let mut all: Vec<_> = check(files).all_caveats().map(|it| format!("{} {}", it.id, it.subject)).collect();
    all.sort();
    all.dedup();
    all
}

/// The `SIBLINGS` Terraform file with its queue's `for_each` replaced by these arguments.
fn single(arguments: &str) -> String {
    SIBLINGS.1.replace(r#"for_each = toset(["slow", "chat"])"#, arguments).replace(r#"["slow"]"#, "")
}

#[test]
fn a_fix_that_changes_another_instance_is_unsafe() {
    let counted = SIBLINGS.1.replace(r#"for_each = toset(["slow", "chat"])"#, "count = 2");
    for text in [SIBLINGS.1, &counted.replace(r#"["slow"]"#, "[0]")] {
        assert_eq!(risk(&[("main.tf", text)], "deploy_refused"), Some("shared_value"));
    }
    assert_eq!(risk(&[("main.tf", &SIBLINGS.1.replace(", \"chat\"", ""))], "deploy_refused"), None);

    let mut options = Options::default();
    options.unsafe_fixes = true;
    assert!(!apply_fixes(&inputs(&[SIBLINGS]), &options).unwrap().files.is_empty());
}

#[test]
fn a_shared_fix_does_not_hold_back_another_queue() {
    let other = single("").replace("orders", "mail").replace("\"w\"", "\"v\"").replace(".w.", ".v.");
    let text = SIBLINGS.1.to_owned() + &other.replace("\"m\"", "\"n\"").replace("dlq", "mail_dlq");
    let fixed = apply_fixes(&inputs(&[("main.tf", &text)]), &Options::default()).unwrap();
    let result = str::from_utf8(&fixed.files[0].bytes).unwrap();
    assert!(result.starts_with(SIBLINGS.1) && result.contains("5400"), "{result}");
}

#[test]
fn a_fix_in_a_module_is_safe_only_with_one_caller() {
    let module = single("").replace("900", "var.timeout") + "variable \"timeout\" {}\n";
    let call = |name: &str, timeout: u32| {
        format!("module \"{name}\" {{\n  source = \"../queue\"\n  timeout = {timeout}\n}}\n")
    };
    let (slow, fast, both) = (call("a", 900), call("a", 3), call("a", 900) + &call("b", 3));
    for (callers, expected) in [
        (vec![("prod/main.tf", slow.as_str())], None),
        (vec![("prod/main.tf", &both)], Some("shared_value")),
        (vec![("prod/main.tf", &slow), ("dev/main.tf", &fast)], Some("shared_value")),
    ] {
        let files = [&callers[..], &[("queue/main.tf", &module)]].concat();
        assert_eq!(risk(&files, "deploy_refused"), expected, "{callers:?}");
    }
}

#[test]
fn a_terraform_fix_that_depends_on_a_variable_is_unsafe() {
    let variables = "variable \"env\" { default = \"dev\" }\nvariable \"names\" {}\n\
                     locals {\n  timeout = var.env == \"prod\" ? 900 : 60\n}\n";
    let prod_consumer =
        "resource \"aws_lambda_event_source_mapping\" \"p\" {\n  count = var.env == \"prod\" ? 1 : 0\n}\n";
    for (text, expected) in [
        (single("name = \"${var.env}-orders\""), None),
        (single("").replace("900", "local.timeout"), Some("one_stage")),
        (single("visibility_timeout_seconds = var.env == \"prod\" ? 40 : 20"), Some("one_stage")),
        (single("for_each = var.names"), Some("one_stage")),
        (single("") + prod_consumer, Some("one_stage")),
    ] {
        assert_eq!(risk(&[("main.tf", &(text + variables))], "deploy_refused"), expected);
    }
}

#[test]
fn a_template_fix_that_depends_on_a_parameter_is_unsafe() {
    let mappings = "Mappings:\n  Limits:\n    dev: { Seconds: 60 }\n    prod: { Seconds: 900 }\n";
    for (timeout, expected) in [
        ("!If [Prod, 900, 60]", Some("one_stage")),
        ("!FindInMap [Limits, !Ref Stage, Seconds]", Some("one_stage")),
        ("60\n      Description: !Ref Stage", None),
    ] {
        let text = STAGES.1.replace("!If [Prod, 900, 60]", timeout) + mappings;
        let files = [(STAGES.0, text.as_str())];
        assert_eq!(risk(&files, "deploy_refused"), expected);
        assert_eq!(caveats(&files), Vec::from_iter(expected.map(|_| "parameter_default Stage")));
    }
}

#[test]
fn a_service_names_its_stage_and_fallbacks() {
    let service = "service: shop\nprovider:\n  name: aws\n  stage: ${opt:stage, 'dev'}\n\
                   custom:\n  seconds: { dev: 60, prod: 900 }\n\
                   functions:\n  work:\n    name: work-${sls:stage}\n    timeout: TIMEOUT\n    events:\n      - sqs:\n          arn: !GetAtt Orders.Arn\n\
                   resources:\n  Resources:\n    Orders:\n      Type: AWS::SQS::Queue\n      Properties:\n        QueueName: orders-${sls:stage}\n";
    for (timeout, caveat) in [
        ("${self:custom.seconds.${sls:stage}}", Some("stage dev")),
        ("${env:SECONDS, 60}", Some("env_fallback SECONDS")),
        ("${self:custom.seconds.dev}", None),
    ] {
        let text = service.replace("TIMEOUT", timeout);
        let files = [("serverless.yml", text.as_str())];
        assert_eq!(caveats(&files), Vec::from_iter(caveat));
        assert_eq!(risk(&files, "deploy_refused"), caveat.map(|_| "one_stage"));
    }
}

#[test]
fn a_fix_in_code_that_may_not_run_is_not_applied() {
    let (name, text) = case!("fix-dead-branch", "tasks.py");
    for header in ["if DEBUG:", "for _ in []:", "def unused():"] {
        let text = text.replace("if DEBUG:", header);
        let fixed = apply_fixes(&inputs(&[(name, &text)]), &Options::default()).unwrap();
        assert_eq!(fixed.files, [], "{header}");
    }
    assert_eq!(risk(&[(name, &text.replace("if DEBUG:\n    ", ""))], "run_outlives_lease"), None);
}

#[test]
fn a_result_names_variables_and_other_variable_files() {
    let (main, prod) = (case!("tf-prod-tfvars", "main.tf"), case!("tf-prod-tfvars", "prod.tfvars"));
    assert_eq!(
        check(&[main, prod]).queues[0].status,
        QueueStatus::Undecidable { missing: vec!["var.dlq".to_owned()] }
    );
    assert_eq!(caveats(&[main, prod]), ["parameter_default var.dlq", "variable_file prod.tfvars"]);
    assert_eq!(
        caveats(&[main, ("terraform.tfvars", "dlq = true"), ("prod/terraform.tfvars", prod.1)]),
        ["tfvars_value var.dlq", "variable_file prod/terraform.tfvars"]
    );
}

#[test]
fn only_conventional_tests_are_skipped_and_they_are_named() {
    let config = case!("test-word-sidekiq", "config/sidekiq.yml");
    let other = case!("test-word-sidekiq", "app/jobs/ok_job.rb");
    let (name, job) = case!("test-word-sidekiq", "app/jobs/send_test_email_job.rb");
    for (name, is_test) in [
        (name, false),
        ("app/jobs/test_email_job.rb", false),
        ("app/jobs/ab_test.rb", false),
        ("lib/email_job_spec.rb", true),
        ("test/email_job.rb", true),
    ] {
        let files = [config, other, (name, job)];
        assert_eq!(
            check(&files).diagnostics().any(|(_, it)| it.rule.id == "unserved_queue"),
            !is_test,
            "{name}"
        );
        assert_eq!(caveats(&files).contains(&format!("test_file {name}")), is_test, "{name}");
    }
}

#[test]
fn a_redrive_policy_that_may_not_exist_is_unknown() {
    let (name, text) = case!("tf-count-unknown", "main.tf");
    let status = |text: &str| {
        let analysis = check(&[(name, text)]);
        analysis.queues.into_iter().find(|it| it.name == "aws_sqs_queue.orders").unwrap().status
    };
    assert_eq!(status(text), QueueStatus::Undecidable { missing: vec!["var.dlq".to_owned()] });
    for (queue, policy, is_clean) in [
        ("count = var.dlq ? 1 : 0", "count = var.dlq ? 1 : 0", true),
        ("count = var.dlq ? 0 : 1", "count = var.dlq ? 1 : 0", false),
        ("for_each = toset(var.names)", "for_each = aws_sqs_queue.orders", true),
        ("for_each = var.names", "for_each = { for k, v in var.names : k => v if v.dlq }", false),
        ("", "for_each = var.names", false),
    ] {
        let text = text.replace("count = var.dlq ? 1 : 0", policy).replace("{}", &format!("{{ {queue} }}"));
        assert_eq!(status(&text) == QueueStatus::Clean, is_clean, "{text}");
    }
}

#[test]
fn a_queue_with_only_notes_is_clean() {
    let analysis = check(&[case!("json-status", "tasks.py")]);
    assert!(analysis.diagnostics().count() > 0);
    assert!(analysis.queues.iter().all(|it| it.status == QueueStatus::Clean));
}
