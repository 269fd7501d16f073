//! Rule: dead-lettering is at-most-once.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;

pub(crate) static RULE: Rule = Rule {
    id: "letters_at_most_once",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text {
        en: "dead-lettering is at-most-once", th: "dead-lettering เป็นแบบ at-most-once"
    },
    message: Text {
        en: "At-least-once dead-lettering is configured but not in effect, so a dead letter can be lost.",
        th: "ตั้ง dead-lettering แบบ at-least-once ไว้แต่ไม่มีผล dead letter จึงอาจหายได้",
    },
    help: Text {
        en: "Use a quorum queue with overflow set to reject-publish. Publishers must then handle rejections.",
        th: "ใช้ quorum queue และตั้ง overflow เป็น reject-publish โดย publisher ต้องรองรับการถูกปฏิเสธ",
    },
    explanation: Text {
        en: "The at-least-once strategy needs a quorum queue that rejects publishes when full. Otherwise \
             RabbitMQ falls back to at-most-once.",
        th: "strategy แบบ at-least-once ต้องใช้ quorum queue ที่ปฏิเสธการ publish เมื่อเต็ม มิฉะนั้น RabbitMQ จะกลับไปใช้ at-most-once",
    },
    references: &[("rabbitmq", "https://www.rabbitmq.com/docs/dlx")],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::DeadLetterDropped, |found| Violation {
        fix: queue.fix(Remedy::RejectPublish, Applicability::NeedsDecision),
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "definitions.json",
    r#"
{
  "rabbit_version": "4.0.0",
  "queues": [
    { "name": "orders", "durable": true, "arguments": {
      "x-queue-type": "quorum",
      "x-dead-letter-exchange": "", "x-dead-letter-routing-key": "dlq",
      "x-dead-letter-strategy": "at-least-once"
    } },
    { "name": "dlq", "durable": true, "arguments": {} }
  ]
}
"#,
    r#"
{
  "rabbit_version": "4.0.0",
  "queues": [
    { "name": "orders", "durable": true, "arguments": {
      "x-queue-type": "quorum",
      "x-dead-letter-exchange": "", "x-dead-letter-routing-key": "dlq",
      "x-dead-letter-strategy": "at-least-once",
      "x-overflow": "reject-publish"
    } },
    { "name": "dlq", "durable": true, "arguments": {} }
  ]
}
"#,
);
