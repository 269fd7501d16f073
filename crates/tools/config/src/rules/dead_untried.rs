//! Rule: throttled messages move to the DLQ.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "dead_untried",
    severity: Severity::Warning,
    harm: Harm::WronglyDead,
    title: Text {
        en: "throttled messages move to the DLQ", th: "ข้อความที่ถูก throttle เข้า DLQ"
    },
    message: Text {
        en: "While the function is throttled, messages move to the DLQ unprocessed.",
        th: "ระหว่างที่ function ถูก throttle ข้อความจะเข้า DLQ โดยยังไม่ได้ประมวลผล",
    },
    help: Text {
        en: "Keep the maximum concurrency within the reserved concurrency, or increase maxReceiveCount.",
        th: "ตั้ง maximum concurrency ไม่ให้เกิน reserved concurrency หรือเพิ่ม maxReceiveCount",
    },
    explanation: Text {
        en: "Reserved concurrency limits the function but not its pollers. Each throttled delivery increases \
             the receive count although the handler never ran.",
        th: "reserved concurrency จำกัด function แต่ไม่จำกัด poller การส่งที่ถูก throttle แต่ละครั้งจึงเพิ่ม receive count ทั้งที่ handler ยังไม่ได้รัน",
    },
    references: &[("aws", "https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-scaling.html")],
    examples: &[EXAMPLE],
    check,
};

const AFTER: Text = Text {
    en: "If the function is throttled for {after}, messages move to the DLQ unprocessed.",
    th: "ถ้า function ถูก throttle นาน {after} ข้อความจะเข้า DLQ โดยยังไม่ได้ประมวลผล",
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::DeadLetteredUnprocessed, |found| Violation {
        message: found.measure.after.and(Some(AFTER)),
        span: queue.span_of(SettingId::ReservedConcurrency),
        assumptions: vec![queue.throttling()],
        fix: queue.fix(Remedy::SurviveThrottling, Applicability::NeedsDecision),
        adjustable: Some(SettingId::MaxAttempts),
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_lambda_function" "worker" {
  reserved_concurrent_executions = 2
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
resource "aws_lambda_function" "worker" {
  reserved_concurrent_executions = 2
}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn = aws_sqs_queue.orders.arn
  function_name    = aws_lambda_function.worker.arn
  scaling_config { maximum_concurrency = 2 }
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
);
