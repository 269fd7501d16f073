//! A finding that rests on a stated assumption fails, and one that rests on a guess about another module is a doubt.

use super::Repository;

const MORGUE: &str = r#"resource "aws_sqs_queue" "morgue" {
  name                      = "prod-morgue"
  message_retention_seconds = 1209600
}
output "address" { value = aws_sqs_queue.morgue.arn }
"#;

const FROM_DATA_SOURCE: &str = "data.aws_sqs_queue.shared.arn";

fn data_source(name: &str) -> String {
    format!("variable \"stage\" {{}}\ndata \"aws_sqs_queue\" \"shared\" {{ name = {name} }}\n")
}

fn queue_with_dlq(arn: &str) -> String {
    let policy = format!("jsonencode({{ deadLetterTargetArn = {arn}, maxReceiveCount = 5 }})");
    format!("resource \"aws_sqs_queue\" \"jobs\" {{\n  redrive_policy = {policy}\n}}\n")
}

fn with_morgue(application: &str) -> Repository {
    Repository::new(&[("shared/main.tf", MORGUE), ("app/main.tf", application)])
}

#[test]
fn a_queue_that_another_module_uses_as_its_dlq_is_a_doubt() {
    let function = format!(
        "resource \"aws_lambda_function\" \"mail\" {{\n  dead_letter_config {{ target_arn = {FROM_DATA_SOURCE} }}\n}}\n"
    );
    for application in [
        data_source("\"prod-morgue\"") + &queue_with_dlq(FROM_DATA_SOURCE),
        data_source("\"${var.stage}-morgue\"") + &queue_with_dlq(FROM_DATA_SOURCE),
        data_source("\"prod-morgue\"") + &function,
        queue_with_dlq("\"arn:aws:sqs:ap-southeast-1:123456789012:prod-morgue\""),
        queue_with_dlq("data.terraform_remote_state.shared.outputs.address"),
    ] {
        let repository = with_morgue(&application);
        let question = "--answer aws_sqs_queue.morgue/holds_failures=yes";
        repository.run(".").assert_prints(0, &["The check is incomplete", question]);
        repository.run(". --strict").assert_prints(1, &[]);
        repository.run(&format!(". {question}")).assert_prints(0, &["note[no_letters]", "You answered"]);
        repository.run(". --answer holds_failures=no").assert_prints(1, &["error[no_letters]"]);

        repository.run(". --fix --unsafe-fixes").assert_prints(0, &[]);
        assert_eq!(repository.read("shared/main.tf"), MORGUE.as_bytes());
    }
}

#[test]
fn a_queue_that_another_module_uses_otherwise_still_needs_a_dlq() {
    let reads_url = "output \"url\" { value = data.aws_sqs_queue.shared.url }\n";
    for application in [
        data_source("\"prod-morgue\"") + reads_url + &queue_with_dlq("var.stage"),
        data_source("\"morgue\"") + &queue_with_dlq(FROM_DATA_SOURCE),
        data_source("\"${var.stage}-graveyard\"") + &queue_with_dlq(FROM_DATA_SOURCE),
        data_source("var.stage") + &queue_with_dlq(FROM_DATA_SOURCE),
        queue_with_dlq("data.terraform_remote_state.shared.outputs.other"),
    ] {
        with_morgue(&application).run(".").assert_prints(1, &["error[no_letters]", "--> shared/main.tf:1"]);
    }
}

#[test]
fn a_finding_that_assumes_a_time_names_its_flag() {
    let queues = |retention, dlq_retention| {
        let source = queue_with_dlq("aws_sqs_queue.dlq.arn")
            .replace("{\n", &format!("{{\n  message_retention_seconds = {retention}\n"));
        let dlq =
            format!("resource \"aws_sqs_queue\" \"dlq\" {{ message_retention_seconds = {dlq_retention} }}\n");
        Repository::new(&[("main.tf", &(source + &dlq))])
    };
    let short_backlog = queues(86_400, 1_209_600);
    for flags in ["", "--lang th", "--format github", "--format sarif"] {
        short_backlog.run(&format!(". {flags}")).assert_prints(1, &["backlog_expires", " --unread"]);
    }
    short_backlog.run(". --unread 12h").assert_prints(0, &[]);
    queues(345_600, 345_600).run(".").assert_prints(1, &["letters_expire", " --look"]);
}
