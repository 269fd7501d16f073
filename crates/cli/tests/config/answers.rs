//! Every question in a report can be answered as printed, for one queue or for all.

use super::{CLEAN, Repository, Run, checkout, test_inputs};

#[test]
fn every_printed_answer_is_accepted_and_closes_its_question() {
    let (mut count, mut failures) = (0, Vec::new());
    for input in test_inputs() {
        let (directory, name) = (input.parent().unwrap(), input.file_name().unwrap().to_str().unwrap());
        let report = Run::with_arguments(directory, &[name, "--verbose", "--no-redact"]).text;
        for printed in report.lines().filter_map(|it| it.strip_prefix("    --answer ")) {
            let unquoted = printed.replace('\'', "");
            let (id, kind) = unquoted.rsplit_once('=').unwrap();
            let values: &[&str] = match kind {
                "yes" => &["yes", "no"],
                "SECONDS" => &["60"],
                "NUMBER" => &["5"],
                _ => panic!("{name} prints an unknown kind: {printed}"),
            };
            for value in values {
                let answer = format!("{id}={value}");
                let run =
                    Run::with_arguments(directory, &[name, "--verbose", "--no-redact", "--answer", &answer]);
                let is_open = run.text.contains(&format!("--answer {printed}\n"));
                if run.status == 2 || is_open || run.text.contains("No checked file uses this answer") {
                    failures.push(format!("{name} --answer {answer}\n{}", run.text));
                }
                count += 1;
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(count > 200, "only {count} answers were tried");
}

#[test]
fn an_answer_applies_to_the_queue_that_it_names() {
    let run =
        |flags: &str| Run::new(&checkout("tests/config/cases/answers-are-global"), &format!(". {flags}"));
    let answers = |orders, audit| {
        run(&format!(
            "--answer aws_sqs_queue.orders/handler_answers={orders} --answer aws_sqs_queue.audit/handler_answers={audit}"
        ))
    };
    run("").assert_prints(
        0,
        &["aws_sqs_queue.audit: Does the handler return batchItemFailures at the top level"],
    );
    assert_eq!(answers("yes", "no").status, 0);
    answers("no", "yes").assert_prints(1, &["Found 2 errors"]);

    // An answer without a queue applies to the queues that have none of their own.
    run("--answer handler_answers=yes")
        .assert_prints(1, &["error[failures_ignored]", "^ aws_sqs_queue.audit"]);
    assert_eq!(run("--answer handler_answers=yes --answer aws_sqs_queue.audit/handler_answers=no").status, 0);
    run("--answer aws_sqs_queue.audot/handler_answers=no")
        .assert_prints(2, &["No checked file uses this answer"]);
}

#[test]
fn a_question_about_an_external_queue_states_its_unit() {
    let text = r#"resource "aws_lambda_event_source_mapping" "mail" {
      event_source_arn = "arn:aws:sqs:eu-west-1:000000000000:mail"
      function_name = "send"
    }"#;
    Repository::new(&[("main.tf", text)]).run(". --verbose").assert_prints(0, &[".retention, in seconds?"]);
}

#[test]
fn queues_of_one_name_are_answered_by_file() {
    let repository = Repository::new(&[("a/main.tf", CLEAN), ("b/main.tf", CLEAN)]);
    let answer = "--answer b/main.tf:aws_sqs_queue.invoices/longest_run";
    repository.run(".").assert_prints(0, &[answer]);
    repository
        .run(&format!(". {answer}=900"))
        .assert_prints(1, &["--> b/main.tf:2", "1 with findings, 1 clean"]);
    repository
        .write("dlq-lab.toml", "[answers]\n\"a/main.tf:aws_sqs_queue.invoices/longest_run\" = \"15m\"\n");
    repository.run(".").assert_prints(1, &["--> a/main.tf:2", "1 with findings, 1 clean"]);
}
