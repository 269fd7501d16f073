//! Rule: inspecting the DLQ deletes messages.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;

pub(crate) static RULE: Rule = Rule {
    id: "looking_deletes",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text {
        en: "inspecting the DLQ deletes messages", th: "การเปิดดู DLQ ทำให้ข้อความถูกลบ"
    },
    message: Text {
        en: "Inspecting a dead letter can exceed the DLQ's delivery limit and delete it.",
        th: "การเปิดดู dead letter อาจทำให้เกิน delivery limit ของ DLQ และข้อความถูกลบ",
    },
    help: Text {
        en: "Set x-delivery-limit to -1 on the DLQ. An existing queue must be recreated to change an \
             argument.",
        th: "ตั้ง x-delivery-limit ของ DLQ เป็น -1 ถ้าคิวมีอยู่แล้วต้องสร้างใหม่จึงจะเปลี่ยน argument ได้",
    },
    explanation: Text {
        en: "Since RabbitMQ 4.0, a quorum queue has a default delivery limit, even if it is a DLQ. Getting \
             and requeuing a message counts as a delivery.",
        th: "ตั้งแต่ RabbitMQ 4.0 quorum queue มี delivery limit โดยปริยายแม้จะเป็น DLQ และการ get แล้ว requeue นับเป็นการส่งหนึ่งครั้ง",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::DeletedByInspection, |found| Violation {
        fix: queue.fix(Remedy::RemoveDlqDeliveryLimit, Applicability::NeedsDecision),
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
      "x-dead-letter-exchange": "", "x-dead-letter-routing-key": "dlq"
    } },
    { "name": "dlq", "durable": true, "arguments": { "x-queue-type": "quorum" } }
  ]
}
"#,
    r#"
{
  "rabbit_version": "4.0.0",
  "queues": [
    { "name": "orders", "durable": true, "arguments": {
      "x-queue-type": "quorum",
      "x-dead-letter-exchange": "", "x-dead-letter-routing-key": "dlq"
    } },
    { "name": "dlq", "durable": true, "arguments": { "x-queue-type": "quorum", "x-delivery-limit": -1 } }
  ]
}
"#,
);
