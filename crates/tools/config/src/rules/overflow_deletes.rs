//! Rule: queue limits delete messages.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "overflow_deletes",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text {
        en: "queue limits delete messages", th: "ข้อความถูกลบเมื่อเกินขีดจำกัดของคิว"
    },
    message: Text {
        en: "Messages beyond the queue's length limit or TTL are deleted, not dead-lettered.",
        th: "ข้อความที่เกินความยาวสูงสุดหรือ TTL ของคิวจะถูกลบโดยไม่เข้า DLQ",
    },
    help: Text {
        en: "Add a dead-letter exchange, or remove the limit.",
        th: "เพิ่ม dead-letter exchange หรือเอาขีดจำกัดนี้ออก",
    },
    explanation: Text {
        en: "RabbitMQ drops expired messages and, by default, the oldest messages of a full queue. Only a \
             dead-letter exchange keeps them.",
        th: "RabbitMQ ทิ้งข้อความที่หมดอายุ และโดยปริยายจะทิ้งข้อความเก่าสุดเมื่อคิวเต็ม ต้องมี dead-letter exchange จึงจะเก็บไว้ได้",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::Overflowed, |found| Violation {
        span: queue.span_of(SettingId::Retention),
        fix: queue.fix(Remedy::KeepFailures, Applicability::NeedsDecision),
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "definitions.json",
    r#"
{
  "rabbit_version": "4.0.0",
  "queues": [
    { "name": "orders", "durable": true, "arguments": { "x-max-length": 1000 } }
  ]
}
"#,
    r#"
{
  "rabbit_version": "4.0.0",
  "queues": [
    { "name": "orders", "durable": true, "arguments": {
      "x-max-length": 1000,
      "x-dead-letter-exchange": "", "x-dead-letter-routing-key": "dlq"
    } },
    { "name": "dlq", "durable": true, "arguments": {} }
  ]
}
"#,
)
.with_answers(&[("overflow", 0)]);
