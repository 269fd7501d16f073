//! Rule: messages expire before the DLQ.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "dies_before_dlq",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text {
        en: "messages expire before the DLQ", th: "ข้อความหมดอายุก่อนถึง DLQ"
    },
    message: Text {
        en: "A failing message expires before it reaches the DLQ.",
        th: "ข้อความที่ล้มเหลวจะหมดอายุก่อนถึง DLQ",
    },
    help: Text {
        en: "Increase the retention period, or lower maxReceiveCount.",
        th: "เพิ่ม retention period หรือลด maxReceiveCount",
    },
    explanation: Text {
        en: "Each failed attempt takes one visibility timeout. If all attempts together take longer than the \
             retention period, SQS deletes the message instead of moving it.",
        th: "การล้มเหลวแต่ละครั้งกินเวลาหนึ่ง visibility timeout ถ้ารวมทุกครั้งแล้วนานกว่า retention period SQS จะลบข้อความแทนที่จะย้ายไป DLQ",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

const AFTER: Text = Text {
    en: "A failing message expires after {after}, before it reaches the DLQ.",
    th: "ข้อความที่ล้มเหลวจะหมดอายุหลัง {after} ก่อนจะถึง DLQ",
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::ExpiredBeforeDlq, |found| Violation {
        message: found.measure.after.and(Some(AFTER)),
        span: queue.span_of(SettingId::Retention).or(queue.span_of(SettingId::MaxAttempts)),
        fix: queue.fix(Remedy::RetainThroughRetries, Applicability::Safe),
        adjustable: Some(SettingId::Retention),
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {
  visibility_timeout_seconds = 43200
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 10 })
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
    r#"
resource "aws_sqs_queue" "orders" {
  visibility_timeout_seconds = 43200
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
);
