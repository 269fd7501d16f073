//! Rule: failures are not retried.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "one_try",
    severity: Severity::Warning,
    harm: Harm::WronglyDead,
    title: Text { en: "failures are not retried", th: "ไม่มีการ retry" },
    message: Text {
        en: "A message gets only one attempt, so a transient failure is final.",
        th: "ข้อความถูกประมวลผลได้ครั้งเดียว แม้ล้มเหลวชั่วคราวก็ไม่มีการ retry",
    },
    help: Text {
        en: "Allow several attempts, if the handler is idempotent.",
        th: "อนุญาตให้ retry หลายครั้ง ถ้า handler เป็น idempotent",
    },
    explanation: Text {
        en: "Timeouts, deployments and throttling make valid messages fail occasionally. Without retries, \
             each of them is lost or needs a manual redrive.",
        th: "timeout, การ deploy และ throttling ทำให้ข้อความปกติล้มเหลวได้เป็นครั้งคราว ถ้าไม่มี retry ข้อความเหล่านั้นจะหายหรือต้อง redrive เอง",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::NeverRetried, |found| Violation {
        span: queue.span_of(SettingId::MaxAttempts),
        fix: queue.fix(Remedy::AllowRetries, Applicability::NeedsDecision),
        adjustable: Some(SettingId::MaxAttempts),
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 1 })
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
    r#"
resource "aws_sqs_queue" "orders" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
);
