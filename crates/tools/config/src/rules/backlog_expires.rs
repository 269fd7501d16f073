//! Rule: the backlog expires during an outage.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::Assumption;
use crate::check::bounds::Bounds;
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "backlog_expires",
    severity: Severity::Warning,
    harm: Harm::Lost,
    title: Text {
        en: "the backlog expires during an outage", th: "backlog หมดอายุระหว่างระบบล่ม"
    },
    message: Text {
        en: "Messages expire unread during a consumer outage.",
        th: "ข้อความจะหมดอายุโดยยังไม่ถูกอ่านระหว่างที่ consumer ล่ม",
    },
    help: Text {
        en: "Increase the retention period, unless old messages have no value.",
        th: "เพิ่ม retention period เว้นแต่ข้อความเก่าไม่มีประโยชน์แล้ว",
    },
    explanation: Text {
        en: "SQS deletes messages that are older than the retention period. They do not move to the DLQ, so \
             the period must cover the longest outage.",
        th: "SQS ลบข้อความที่เก่ากว่า retention period โดยไม่ย้ายไป DLQ ค่านี้จึงต้องครอบคลุมช่วงที่ระบบล่มนานที่สุด",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

const AFTER: Text = Text {
    en: "If consumers are down for {after}, messages expire without reaching the DLQ.",
    th: "ถ้า consumer ล่มนาน {after} ข้อความจะหมดอายุโดยไม่เข้า DLQ",
};

/// A retention period of more than a day, in milliseconds, outlasts most outages.
const AMPLE_RETENTION: i64 = 86_400_000;

fn check(queue: &Queue) -> Vec<Violation> {
    // Short retention counts as deliberate only if the user kept the default outage, and it is ample or there is no DLQ.
    let is_deliberate = queue.bounds.unread == Bounds::default().unread
        && queue
            .model
            .fact(SettingId::Retention)
            .known()
            .is_some_and(|it| it > AMPLE_RETENTION || !queue.model.behavior.keeps_failures);
    queue.if_reachable(Hazard::ExpiredUnread, |found| {
        Violation {
            message: found.measure.after.and(Some(AFTER)),
            span: queue.span_of(SettingId::Retention),
            assumptions: vec![queue.outage()],
            fix: queue.fix(Remedy::RetainThroughOutage, Applicability::NeedsDecision),
            adjustable: Some(SettingId::Retention),
            ..found
        }
        .note_if(is_deliberate, Assumption::EXPLICIT_CHOICE)
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {
  message_retention_seconds = 3600
  redrive_policy            = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
    r#"
resource "aws_sqs_queue" "orders" {
  message_retention_seconds = 345600
  redrive_policy            = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
);
