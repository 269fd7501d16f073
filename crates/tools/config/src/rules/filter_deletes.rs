//! Rule: an event filter deletes messages.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;

pub(crate) static RULE: Rule = Rule {
    id: "filter_deletes",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text { en: "an event filter deletes messages", th: "event filter ลบข้อความ" },
    message: Text {
        en: "Consumers share this queue, and one consumer's filter deletes messages meant for another.",
        th: "มีหลาย consumer ใช้คิวนี้ และ filter ของตัวหนึ่งจะลบข้อความของอีกตัว",
    },
    help: Text {
        en: "Give each consumer its own queue, and filter before the queues.",
        th: "แยกคิวให้แต่ละ consumer และกรองข้อความก่อนเข้าคิว",
    },
    explanation: Text {
        en: "Lambda deletes SQS messages that do not match the filter of the event source mapping that \
             received them. Other consumers never see them.",
        th: "Lambda ลบข้อความ SQS ที่ไม่ตรงกับ filter ของ event source mapping ที่รับไป consumer อื่นจึงไม่ได้รับข้อความนั้น",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::FilteredOut, |found| Violation { span: queue.model.consumer_span, ..found })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "events" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn = aws_sqs_queue.events.arn
  function_name    = "orders"
  batch_size       = 1
  filter_criteria {
    filter { pattern = jsonencode({ body = { type = ["orders"] } }) }
  }
}
resource "aws_lambda_event_source_mapping" "audit" {
  event_source_arn = aws_sqs_queue.events.arn
  function_name    = "audit"
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
    r#"
resource "aws_sqs_queue" "orders" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "audit" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn = aws_sqs_queue.orders.arn
  function_name    = "orders"
  batch_size       = 1
  filter_criteria {
    filter { pattern = jsonencode({ body = { type = ["orders"] } }) }
  }
}
resource "aws_lambda_event_source_mapping" "audit" {
  event_source_arn = aws_sqs_queue.audit.arn
  function_name    = "audit"
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
);
