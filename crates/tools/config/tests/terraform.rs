//! Terraform: evaluation, modules, plans and fixes. `hcl-edit` parses every fixed file.

use config::{Analysis, Applicability, Input, Options, QueueStatus, SettingId, analyze, apply_fixes};

macro_rules! fixture {
    ($name:literal) => {
        ($name, include_str!(concat!("../../../../tests/config/", $name)))
    };
}

const PROJECT: [(&str, &str); 3] = [
    fixture!("terraform/project/main.tf"),
    fixture!("terraform/project/terraform.tfvars"),
    fixture!("terraform/project/queue/main.tf"),
];

const CONSUMER: &str = r#"
resource "aws_lambda_function" "f" { timeout = var.timeout }
resource "aws_lambda_event_source_mapping" "m" {
  event_source_arn = aws_sqs_queue.q.arn
  function_name    = aws_lambda_function.f.function_name
}
variable "timeout" { default = 60 }
"#;

fn inputs<'a>(files: &[(&'a str, &'a str)]) -> Vec<Input<'a>> {
    files.iter().map(|(name, text)| Input::new(name, text.as_bytes())).collect()
}

fn check(files: &[(&str, &str)]) -> Analysis {
    analyze(&inputs(files), &Options::default()).unwrap()
}

fn findings(files: &[(&str, &str)]) -> Vec<String> {
    let mut all: Vec<_> =
        check(files).diagnostics().map(|(queue, it)| format!("{} {}", queue.name, it.rule.id)).collect();
    all.sort();
    all
}

fn queue(body: &str) -> String {
    format!("resource \"aws_sqs_queue\" \"q\" {{\n  {body}\n}}\n")
}

fn visibility(files: &[(&str, &str)]) -> Option<i64> {
    let analysis = check(files);
    analysis.queues[0]
        .settings
        .iter()
        .find(|it| it.id == SettingId::VisibilityTimeout)
        .unwrap()
        .value
        .map(|it| it / 1000)
}

/// Applies a rule's fix, which must remove the finding and leave valid HCL. Returns the fixed text and the fix's applicability.
fn fix(text: &str, rule: &str) -> (String, Applicability) {
    let files = [("main.tf", text)];
    let fix = check(&files)
        .diagnostics()
        .find(|(_, it)| it.rule.id == rule)
        .and_then(|(_, it)| it.fix.clone())
        .expect(text);
    let fixed = String::from_utf8(fix.apply(&inputs(&files)).unwrap().remove(0).bytes).unwrap();
    hcl_edit::parser::parse_body(&fixed).expect(&fixed);
    assert!(!findings(&[("main.tf", &fixed)]).iter().any(|it| it.ends_with(rule)), "{fixed}");
    (fixed, fix.applicability)
}

#[test]
fn expressions_have_terraforms_value_or_none() {
    for (expression, expected) in [
        ("2 + 3 * 4 - -1", Some(15)),
        ("sum([for n in range(5) : n * 2 if n % 2 == 0])", Some(12)),
        ("{ for k, v in { a = 7 } : upper(k) => v }[\"A\"]", Some(7)),
        ("max([{ t = 4 }, { t = 9 }][*].t...)", Some(9)),
        ("try({ a = 1 }.b, 8)", Some(8)),
        ("try(coalesce(null, null), 6)", Some(6)),
        ("lookup(merge({ a = 1 }, { a = 2 }), \"a\", 3)", Some(2)),
        ("length(toset([\"a\", \"a\"]))", Some(1)),
        ("!true && var.x ? 1 : 2", Some(2)),
        ("aws_sqs_queue.q.arn != null ? 1 : 2", Some(1)),
        ("lookup(merge({ a = 1 }, var.x), \"a\", 3)", None),
        ("try({ a = 1 }[var.x], 8)", None),
        ("\"a-${var.x}\" == \"a-b\" ? 1 : 2", None),
        ("aws_sqs_queue.q.visibility_timeout_seconds", None),
        ("optional()", None),
        ("5 minutes", None),
    ] {
        let text = queue(&format!("visibility_timeout_seconds = {expression}"));
        assert_eq!(visibility(&[("main.tf", &text)]), expected, "{expression}");
    }
}

#[test]
fn later_variable_and_override_files_take_precedence() {
    let main = queue("visibility_timeout_seconds = var.v") + "variable \"v\" { default = 1 }";
    let replacement = queue("visibility_timeout_seconds = 5");
    let mut files = vec![("main.tf", main.as_str())];
    for (file, expected) in [
        (("prod.tfvars", "v = 9"), 1),
        (("terraform.tfvars", "v = 2"), 2),
        (("a.auto.tfvars", "v = 3"), 3),
        (("b.auto.tfvars.json", r#"{"v": 4}"#), 4),
        (("a_override.tf", &replacement), 5),
    ] {
        files.insert(0, file);
        assert_eq!(visibility(&files), Some(expected), "{file:?}");
    }
}

#[test]
fn a_plan_and_a_state_agree_with_their_configuration() {
    let orders = |files: &[_]| -> Vec<_> {
        findings(files)
            .iter()
            .filter_map(|it| it.strip_prefix("module.orders.aws_sqs_queue.this "))
            .map(str::to_owned)
            .collect()
    };
    assert_eq!(orders(&PROJECT), ["deploy_refused", "letters_expire"]);
    assert_eq!(orders(&[fixture!("terraform/plan.json")]), orders(&PROJECT));
    assert_eq!(orders(&[fixture!("terraform/state.json")]), ["letters_expire"]);
    let plan = check(&[fixture!("terraform/plan.json")]);
    assert_eq!(plan.diagnostics().filter(|(_, it)| it.rule.id == "no_letters").count(), 2);
    assert!(plan.diagnostics().all(|(_, it)| it.fix.is_none()));
}

#[test]
fn fixes_change_the_caller_and_its_variables() {
    let mut options = Options::default();
    options.unsafe_fixes = true;
    let fixed = apply_fixes(&inputs(&PROJECT), &options).unwrap();
    let texts: Vec<_> = fixed.files.iter().map(|it| str::from_utf8(&it.bytes).unwrap()).collect();
    assert_eq!(texts[1..], ["visibility = 360 # seconds\n"]);
    let main = hcl_edit::parser::parse_body(texts[0]).unwrap();
    let call = &main.get_blocks("module").next().unwrap().body;
    assert_eq!(call.get_attribute("failure_retention").unwrap().value.to_string().trim(), "1209600");
    assert!(fixed.analysis.diagnostics().all(|(queue, _)| !queue.name.starts_with("module")));
}

#[test]
fn a_shared_variable_is_not_changed() {
    for value in ["var.timeout", "var.timeout + 5"] {
        let (fixed, applicability) =
            fix(&(queue(&format!("visibility_timeout_seconds = {value}")) + CONSUMER), "wait_outlives_lease");
        assert!(fixed.ends_with(CONSUMER));
        assert_eq!(applicability, Applicability::NeedsDecision);
    }
}

#[test]
fn each_kind_of_fix_is_valid_and_effective() {
    let policy = |count| {
        queue(&format!(
            "redrive_policy = <<E\n{{\"deadLetterTargetArn\": \"${{var.d}}\", \"maxReceiveCount\": {count}}}\nE"
        ))
    };
    let reserved = CONSUMER.replace("timeout = var.timeout", "reserved_concurrent_executions = 3");
    let lambda =
        |body| format!("module \"f\" {{\n  source = \"terraform-aws-modules/lambda/aws\"\n  {body}\n}}\n");
    let mapping = lambda(
        "reserved_concurrent_executions = 3\n  event_source_mapping = { a = { event_source_arn = aws_sqs_queue.q.arn, batch_size = 5 } }",
    );
    let permission = "resource \"aws_lambda_permission\" \"p\" {\n  principal = \"s3.amazonaws.com\"\n  function_name = aws_lambda_function.f.arn\n}";
    let sqs = "module \"q\" {\n  source = \"terraform-aws-modules/sqs/aws\"\n}";
    for (text, rule, expected) in [
        ("resource \"aws_sqs_queue\" \"q\" {}".to_owned(), "no_letters", "q_dlq.arn"),
        (queue("count = 2"), "no_letters", "q_dlq[count.index].arn"),
        (queue("for_each = var.names"), "no_letters", "q_dlq[each.key].arn"),
        (queue("name = \"a.fifo\"\n  fifo_queue = true"), "no_letters", "\"a-dlq.fifo\""),
        (sqs.to_owned(), "no_letters", "create_dlq"),
        (
            sqs.replace('}', "  create_dlq = true\n}"),
            "letters_expire",
            "dlq_message_retention_seconds = 1209600",
        ),
        (fixture!("findings/20-public-module-dlq.tf").1.to_owned(), "letters_expire", "= 345600"),
        (policy(1), "one_try", "\"maxReceiveCount\": 5}"),
        (policy(5) + &reserved, "dead_untried", "scaling_config {"),
        (policy(5) + &mapping, "dead_untried", "scaling_config = {"),
        (policy(5) + &mapping, "batch_repeats", "function_response_types"),
        (CONSUMER.to_owned() + permission, "push_drops", "dead_letter_config {"),
        (
            lambda("allowed_triggers = { a = { service = \"sns\" } }"),
            "push_drops",
            "attach_dead_letter_policy",
        ),
    ] {
        let (fixed, _) = fix(&text, rule);
        assert!(fixed.contains(expected), "{fixed}");
    }
}

#[test]
fn json_syntax_is_read_and_fixed() {
    let files = [fixture!("terraform/queues.tf.json")];
    assert_eq!(findings(&files), ["aws_sqs_queue.jobs letters_expire", "aws_sqs_queue.jobs one_try"]);
    assert_eq!(findings(&[("", files[0].1)]), findings(&files));
    for (_, diagnostic) in check(&files).diagnostics() {
        let fixed = diagnostic.fix.as_ref().unwrap().apply(&inputs(&files)).unwrap();
        assert_eq!(findings(&[(files[0].0, str::from_utf8(&fixed[0].bytes).unwrap())]).len(), 1);
    }
}

#[test]
fn a_module_is_reported_once_and_cycles_end() {
    let call = "module \"m\" { source = \"../shared\" }\n";
    let shared = queue("") + call;
    assert_eq!(
        findings(&[("dev/a.tf", call), ("prod/a.tf", call), ("shared/a.tf", &shared)]),
        ["module.m.aws_sqs_queue.q no_letters"]
    );
    assert_eq!(findings(&[("shared/a.tf", &shared)]), ["aws_sqs_queue.q no_letters"]);
}

#[test]
fn a_long_chain_is_unknown_and_an_exponential_one_is_refused() {
    let chain = |length, link: &str| {
        let locals: Vec<_> = (0..length)
            .map(|it| format!("v{it} = {}", link.replace("NEXT", &format!("v{}", it + 1))))
            .collect();
        format!("{}locals {{\n{}\n}}", queue("visibility_timeout_seconds = local.v0 + 1"), locals.join("\n"))
    };
    assert_eq!(visibility(&[("main.tf", &chain(500, "local.NEXT"))]), None);
    let text = chain(25, "[local.NEXT, local.NEXT]");
    assert_eq!(
        analyze(&inputs(&[("main.tf", &text)]), &Options::default()).unwrap_err().code(),
        "expansion_limit"
    );
}

#[test]
fn absent_arguments_of_a_remote_module_are_unknown() {
    let short = "module \"q\" {\nsource = \"example/sqs/aws\"\nmessage_retention_seconds = 600\n}";
    assert_eq!(findings(&[("main.tf", short)]), ["module.q backlog_expires"]);
    let function = r#"module "f" { source = "example/lambda/aws" }
        resource "aws_cloudwatch_event_target" "t" { arn = module.f.arn }"#;
    assert!(matches!(check(&[("main.tf", function)]).queues[0].status, QueueStatus::Undecidable { .. }));
    assert_eq!(
        findings(&[fixture!("findings/09-team-module.tf")]),
        ["module.bookings backlog_expires", "module.bookings one_try"]
    );
    let analysis = check(&[("main.tf", "module \"q\" { source = \"example/sqs/aws\" }")]);
    assert!(
        matches!(&analysis.queues[0].status, QueueStatus::Undecidable { missing } if missing.iter().any(|it| it.contains("module.q.")))
    );
}

#[test]
fn a_dlq_is_recognized_however_it_is_wired() {
    for (kind, body) in [
        ("aws_scheduler_schedule", "target { dead_letter_config { arn = ARN } }"),
        (
            "aws_lambda_function_event_invoke_config",
            "destination_config { on_failure { destination = ARN } }",
        ),
        (
            "aws_sns_topic_subscription",
            "redrive_policy = var.on ? jsonencode({ deadLetterTargetArn = ARN }) : null",
        ),
        ("aws_sns_topic_subscription", "redrive_policy = templatefile(\"policy.json\", { arn = ARN })"),
        (
            "aws_lambda_function",
            "dynamic \"dead_letter_config\" {\nfor_each = var.on\ncontent { target_arn = ARN } }",
        ),
    ] {
        let wiring =
            format!("resource \"{kind}\" \"a\" {{ {} }}", body.replace("ARN", "aws_sqs_queue.q.arn"));
        assert_eq!(
            findings(&[("a.tf", &queue("message_retention_seconds = 1209600")), ("b.tf", &wiring)]),
            [""; 0],
            "{body}"
        );
    }
}

#[test]
fn each_instance_has_its_own_values() {
    assert_eq!(
        findings(&[fixture!("terraform/instances.tf")]),
        ["aws_lambda_function.audit push_drops", "aws_sqs_queue.work.eu/mail one_try"]
    );
}

#[test]
fn a_module_that_has_no_queues_by_default_is_still_checked() {
    let text = queue("for_each = var.queues") + "variable \"queues\" { default = {} }";
    assert_eq!(findings(&[("main.tf", &text)]), ["aws_sqs_queue.q no_letters"]);
}

#[test]
fn an_argument_whose_changes_are_ignored_gets_no_fix() {
    for (ignored, has_fix) in [("[redrive_policy]", false), ("all", false), ("[tags]", true)] {
        let analysis = check(&[("a.tf", &queue(&format!("lifecycle {{ ignore_changes = {ignored} }}")))]);
        assert_eq!(analysis.queues[0].diagnostics[0].fix.is_some(), has_fix, "{ignored}");
    }
}
