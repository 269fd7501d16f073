//! Rule: the DLQ is on the function.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;

pub(crate) static RULE: Rule = Rule {
    id: "wrong_letterbox",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text { en: "the DLQ is on the function", th: "ตั้ง DLQ ไว้ที่ function" },
    message: Text {
        en: "The function's DLQ does not receive failed messages from this queue.",
        th: "DLQ ของ function ไม่รับข้อความที่ล้มเหลวจากคิวนี้",
    },
    help: Text {
        en: "Add a redrive policy to the queue.", th: "เพิ่ม redrive policy ให้คิว"
    },
    explanation: Text {
        en: "A function's DLQ applies only to asynchronous invocations. An SQS event source invokes the \
             function synchronously.",
        th: "DLQ ของ function ใช้กับการเรียกแบบ asynchronous เท่านั้น แต่ event source ของ SQS เรียก function แบบ synchronous",
    },
    references: &[("aws", "https://docs.aws.amazon.com/lambda/latest/dg/with-sqs.html")],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::DlqBypassed, |found| Violation {
        fix: queue.fix(Remedy::KeepFailures, Applicability::NeedsDecision),
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {}
resource "aws_lambda_function" "worker" {
  dead_letter_config { target_arn = aws_sqs_queue.dlq.arn }
}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn = aws_sqs_queue.orders.arn
  function_name    = aws_lambda_function.worker.arn
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
    r#"
resource "aws_sqs_queue" "orders" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_lambda_function" "worker" {}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn = aws_sqs_queue.orders.arn
  function_name    = aws_lambda_function.worker.arn
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
);
