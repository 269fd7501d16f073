//! Rule: the queue is not durable.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::fixes::edit::Remedy;
use crate::{Applicability, SettingId};

pub(crate) static RULE: Rule = Rule {
    id: "non_durable_queue",
    severity: Severity::Warning,
    harm: Harm::Lost,
    title: Text { en: "the queue is not durable", th: "คิวไม่เป็น durable" },
    message: Text {
        en: "A broker restart deletes this queue and its messages.",
        th: "เมื่อ broker restart คิวนี้จะถูกลบพร้อมข้อความทั้งหมด",
    },
    help: Text {
        en: "Set durable to true here and in clients that declare the queue, then recreate it.",
        th: "ตั้ง durable เป็น true ทั้งที่นี่และใน client ที่ประกาศคิวนี้ แล้วสร้างคิวใหม่",
    },
    explanation: Text {
        en: "RabbitMQ recovers only durable queues at startup, even if the messages are persistent. \
             This is an error for a DLQ, and a note for a temporary queue.",
        th: "RabbitMQ กู้คืนเฉพาะคิวที่เป็น durable ตอนเริ่มทำงาน แม้ข้อความจะเป็น persistent ก็ตาม ถ้าเป็น DLQ จะรายงานเป็น error ถ้าเป็นคิวชั่วคราวจะเป็น note",
    },
    references: &[("rabbitmq", "https://www.rabbitmq.com/docs/queues#durability")],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    if queue.model.fact(SettingId::Durable).known() != Some(0) {
        return Vec::new();
    }
    vec![Violation {
        span: queue.span_of(SettingId::Durable),
        fix: queue.fix(Remedy::MakeDurable, Applicability::NeedsDecision),
        ..Violation::default()
    }]
}

const EXAMPLE: Example = Example::new(
    "definitions.json",
    r#"
{ "queues": [{ "name": "orders", "vhost": "/", "durable": false }] }
"#,
    r#"
{ "queues": [{ "name": "orders", "vhost": "/", "durable": true }] }
"#,
);
