//! Losses that need more than one resource or file to see, and checks that are incomplete.

use super::{CLEAN, Repository, Run, checkout};

const TEMPLATE: &str = include_str!("../../../../tests/config/cases/handler-partial/template.yaml");
const HANDLER: &str = include_str!("../../../../tests/config/cases/handler-partial/src/worker.py");
const TERRAFORM: &str = include_str!("../../../../tests/config/cases/handler-deletes/main.tf");
const SUBSCRIBED: &str = include_str!("../../../../tests/config/cases/sns-managed-key/main.tf");

fn case(line: &str) -> Run {
    Run::new(&checkout("tests/config/cases"), line)
}

fn reports(rule: &str, files: &[(&str, &str)]) -> bool {
    let run = Repository::new(files).run(&format!(". --select {rule}"));
    assert!(run.status < 2, "{}", run.text);
    run.status == 1
}

#[test]
fn a_handler_that_returns_failures_needs_a_mapping_that_reads_them() {
    case("handler-partial").assert_prints(1, &["error[failures_ignored]"]);
    case("handler-partial --answer handler_answers=no").assert_prints(0, &["note[batch_repeats]"]);
    let enabled = format!("{TEMPLATE}            FunctionResponseTypes: [ReportBatchItemFailures]\n");
    assert!(!reports("failures_ignored", &[("template.yaml", &enabled), ("src/worker.py", HANDLER)]));

    let filled =
        "export const handler = async (e) => { const r = { batchItemFailures: [] }; fill(r); return r; };";
    for (file, code, is_reported) in [
        ("src/worker.ts", filled, true),
        (
            "src/worker.js",
            "exports.handler = async (e) => { try { return { batchItemFailures }; } finally {} };",
            true,
        ),
        (
            "src/worker.py",
            "def handler(e, c):\n    return process_partial_response(e, one, processor, c)\n",
            true,
        ),
        ("other/worker.py", HANDLER, false),
        ("src/worker.py", "def handler(e, c):\n    return {'batchItemFailures': []}\n", false),
        (
            "src/worker.py",
            "def handler(e, c):\n    # return {'batchItemFailures': failed}\n    pass\n",
            false,
        ),
        ("src/worker.py", &HANDLER.replace("def handler", "def another"), false),
        ("src/worker.py", &format!("{HANDLER}handler = wrap(handler)\n"), false),
    ] {
        assert_eq!(
            reports("failures_ignored", &[("template.yaml", TEMPLATE), (file, code)]),
            is_reported,
            "{code}"
        );
    }
}

#[test]
fn failures_that_are_nested_in_the_response_are_ignored() {
    const ASKS: &str = "batchItemFailures at the top level of its response?";
    case("nested-batch-failures").assert_prints(1, &["error[failures_ignored]", "inside another value"]);
    case("nested-batch-failures --answer handler_answers=yes").assert_prints(0, &["No issues found"]);
    let enabled = format!("{TEMPLATE}            FunctionResponseTypes: [ReportBatchItemFailures]\n");
    let run = |template: &str, body: &str| {
        let file = match body.strip_prefix("py ") {
            Some(body) => ("src/worker.py", format!("def handler(e, c):\n    {body}\n")),
            None => ("src/worker.js", format!("exports.handler = async (e) => {{ {body} }};")),
        };
        Repository::new(&[("template.yaml", template), (file.0, &file.1)]).run(".")
    };
    for body in [
        "py return {'statusCode': 200, 'body': json.dumps({'batchItemFailures': failed})}",
        "py return {'result': process_partial_response(e, one, processor, c)}",
        "return { body: { batchItemFailures } };",
        "const result = { batchItemFailures: [] }; fill(result); return { result };",
        "const body = JSON.stringify({ batchItemFailures }); const response = { body }; return response;",
        "if (!e.Records) return { batchItemFailures: [] }; return { body: { batchItemFailures } };",
    ] {
        run(TEMPLATE, body).assert_prints(1, &["error[failures_ignored]"]);
        let run = run(&enabled, body);
        run.assert_prints(1, &["error[failures_ignored]"]);
        assert!(!run.text.contains("@@"), "{}", run.text);
    }
    let mixed = "if (e.Records) return { batchItemFailures }; return { body: { batchItemFailures } };";
    run(TEMPLATE, mixed).assert_prints(1, &["error[failures_ignored]"]);
    for body in [
        mixed,
        "return { ...rest, body: { batchItemFailures } };",
        "return wrap({ batchItemFailures });",
        "let result = { batchItemFailures }; result = { body: result }; return result;",
        "py result = {'batchItemFailures': failed}; result = json.dumps(result); return result",
        "const result = { batchItemFailures: failed }; return { batchItemFailures: result };",
        "return { batchItemFailures: { batchItemFailures } };",
        "py return {'batchItemFailures': process_partial_response(e, one, processor, c)}",
        "return JSON.stringify({ batchItemFailures });",
        "if (e.Records) return work(e); return { body: { batchItemFailures } };",
        "if (batchItemFailures.length) throw new Error(); return { body: { batchItemFailures } };",
        "const response = { body: { batchItemFailures } }; fill(response); return response;",
    ] {
        run(&enabled, body).assert_prints(0, &[ASKS]);
    }
    for body in [
        "return { batchItemFailures, body: JSON.stringify({ batchItemFailures }) };",
        "const all = { batchItemFailures: [] }; fill(all); return { batchItemFailures: all.batchItemFailures };",
        "let result = null; result = { batchItemFailures }; return result;",
    ] {
        let run = run(&enabled, body);
        assert!(run.status == 0 && !run.text.contains(ASKS), "{}", run.text);
    }
}

#[test]
fn failures_that_may_not_be_a_list_of_identifiers_are_asked_about() {
    let enabled = format!("{TEMPLATE}            FunctionResponseTypes: [ReportBatchItemFailures]\n");
    for (body, is_asked) in [
        ("return { batchItemFailures: JSON.stringify(list) };", true),
        ("return { batchItemFailures: [list] };", true),
        ("const text = JSON.stringify(list); return { batchItemFailures: text };", true),
        ("const r = { batchItemFailures: list.join() }; return r;", true),
        ("const r = { batchItemFailures: [] }; r.batchItemFailures = `${list}`; return r;", true),
        ("return { batchItemFailures: list.length };", true),
        ("return { batchItemFailures: list.map((r) => r.messageId) };", true),
        ("return { batchItemFailures: list.map((id) => ({ id })) };", true),
        ("const all = []; all.push(r.messageId); return { batchItemFailures: all };", true),
        ("py return {'batchItemFailures': json.dumps(failed)}", true),
        ("py return {'batchItemFailures': [failed]}", true),
        ("py return {'batchItemFailures': [r['messageId'] for r in failed]}", true),
        ("py a = []; a.append({'itemId': i}); return {'batchItemFailures': a}", true),
        ("return { batchItemFailures: [...list, { itemIdentifier: id }] };", false),
        ("const one = { itemIdentifier: id }; return { batchItemFailures: [one] };", false),
        (
            "ids.push(r.messageId); return { batchItemFailures: ids.map((id) => ({ itemIdentifier: id })) };",
            false,
        ),
        ("const all = []; all.push(await run(r), failure); return { batchItemFailures: all };", false),
        ("py return {'batchItemFailures': [{'itemIdentifier': r['messageId']} for r in failed]}", false),
    ] {
        let file = match body.strip_prefix("py ") {
            Some(body) => ("src/worker.py", format!("def handler(e, c):\n    {body}\n")),
            None => ("src/worker.js", format!("exports.handler = async (e) => {{ {body} }};")),
        };
        let run = |template| Repository::new(&[("template.yaml", template), (file.0, &file.1)]).run(".");
        assert_eq!(run(&enabled).text.contains("handler_answers"), is_asked, "{body}");
        run(TEMPLATE).assert_prints(1, &["error[failures_ignored]"]);
    }
}

#[test]
fn a_terraform_handler_is_matched_only_where_one_file_can_be_meant() {
    let check = |module: &str, files: &[&str]| {
        let config = TERRAFORM.replace("worker.handler", &format!("{module}.handler"));
        let handlers = files.iter().map(|file| (*file, HANDLER));
        reports("failures_ignored", &handlers.chain([("infra/main.tf", &*config)]).collect::<Vec<_>>())
    };
    assert!(check("worker", &["src/worker.py"]));
    assert!(check("index", &["infra/code/index.py"]));
    assert!(!check("index", &["billing/index.py"]));
    assert!(!check("worker", &["a/worker.py", "b/worker.py"]));
}

#[test]
fn writing_the_default_batch_size_changes_no_severity() {
    case("handler-deletes").assert_prints(0, &["note[batch_repeats]"]);
}

#[test]
fn a_handler_that_throws_within_a_batch_repeats_it_unless_it_deletes_its_successes() {
    let throws = "def handler(e, c):\n    for r in e['Records']:\n        if not store(r):\n            raise Failed()\n";
    let deletes = format!("{throws}        sqs.delete_message(r)\n");
    assert!(reports("batch_repeats", &[("main.tf", TERRAFORM), ("worker.py", throws)]));
    assert!(!reports("batch_repeats", &[("main.tf", TERRAFORM), ("worker.py", &deletes)]));
}

#[test]
fn sns_cannot_deliver_to_a_queue_under_the_aws_managed_key() {
    case("sns-managed-key").assert_prints(1, &["error[sns_managed_key]", "main.tf:4:"]);
    for (from, to, is_reported) in [
        ("alias/aws/sqs", "arn:aws:kms:${var.region}:${var.account}:alias/aws/sqs", true),
        ("alias/aws/sqs", "alias/orders", false),
        ("endpoint = aws_sqs_queue.orders.arn", "endpoint = aws_sqs_queue.orders_dlq.arn", false),
    ] {
        assert_eq!(
            reports("sns_managed_key", &[("main.tf", &SUBSCRIBED.replace(from, to))]),
            is_reported,
            "{to}"
        );
    }
}

#[test]
fn an_oversized_file_with_queues_is_listed_in_every_format_and_fails() {
    let comments = "// padding\n".repeat(config::MAX_FILE_SIZE / 10);
    let large = [include_str!("../../../../tests/config/cases/oversized/q.ts"), &comments].concat();
    let repository = Repository::new(&[("main.tf", CLEAN), ("large.ts", &large)]);
    repository.run(".").assert_prints(1, &["The check is incomplete", "--exclude ./large.ts"]);
    for format in ["text", "json", "csv", "markdown", "sarif", "github"] {
        let run = repository.run(&format!(". --format {format}"));
        assert_eq!(run.status, 1, "{format}");
        assert!(String::from_utf8_lossy(&run.stdout).contains("large.ts"), "{}", run.text);
    }
    repository.run(". --strict --exclude large.ts").assert_prints(0, &["No issues found"]);
    repository.write("large.ts", comments + "let attempts = 0;");
    repository.run(". --strict").assert_prints(0, &["large.ts: Skipped", "No issues found"]);
}

#[test]
fn a_template_broken_code_or_a_queue_without_a_name_makes_the_check_incomplete() {
    case("sidekiq-erb --strict").assert_prints(1, &["sidekiq.yml", "The check is incomplete"]);
    case("unterminated --strict").assert_prints(1, &["q.ts:3", "The check is incomplete"]);
    case("unnamed-queue --strict").assert_prints(1, &["queues[0].name", "The check is incomplete"]);
}
