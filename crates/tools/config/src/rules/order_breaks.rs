//! Rule: the DLQ breaks message order.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "order_breaks",
    severity: Severity::Warning,
    harm: Harm::WronglyDead,
    title: Text {
        en: "the DLQ breaks message order", th: "DLQ ทำให้ลำดับข้อความผิด"
    },
    message: Text {
        en: "When a message moves to the DLQ, later messages of its group overtake it.",
        th: "เมื่อข้อความหนึ่งเข้า DLQ ข้อความถัดไปใน group เดียวกันจะแซงไปก่อน",
    },
    help: Text {
        en: "Make the consumer detect gaps, for example with a sequence number.",
        th: "ให้ consumer ตรวจหาข้อความที่ขาดไป เช่น ใช้ sequence number",
    },
    explanation: Text {
        en: "A DLQ unblocks a FIFO message group by removing the failed message. After a redrive, that \
             message arrives out of order.",
        th: "DLQ ทำให้ message group ของคิว FIFO เดินต่อได้โดยนำข้อความที่ล้มเหลวออก เมื่อ redrive ข้อความนั้นจึงมาผิดลำดับ",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::Reordered, |found| Violation {
        span: queue.span_of(SettingId::MaxAttempts),
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {
  fifo_queue     = true
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "dlq" {
  fifo_queue                = true
  message_retention_seconds = 1209600
}
"#,
    r#"
# A failure blocks its group instead. Alarm on ApproximateAgeOfOldestMessage.
# dlq-lab: ignore[no_letters, poison_blocks]
resource "aws_sqs_queue" "orders" {
  fifo_queue                = true
  message_retention_seconds = 1209600
}
"#,
)
.with_answers(&[("order_matters", 1)]);
