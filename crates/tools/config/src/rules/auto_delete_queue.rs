//! Rule: the queue is deleted with its last consumer.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::fixes::edit::Remedy;
use crate::{Applicability, SettingId};

pub(crate) static RULE: Rule = Rule {
    id: "auto_delete_queue",
    severity: Severity::Warning,
    harm: Harm::Lost,
    title: Text {
        en: "the queue is deleted with its last consumer", th: "คิวถูกลบเมื่อไม่เหลือ consumer"
    },
    message: Text {
        en: "When its last consumer disconnects, this queue is deleted with its messages.",
        th: "เมื่อ consumer ตัวสุดท้ายตัดการเชื่อมต่อ คิวนี้จะถูกลบพร้อมข้อความทั้งหมด",
    },
    help: Text {
        en: "Set auto_delete to false here and in clients that declare the queue, then recreate it.",
        th: "ตั้ง auto_delete เป็น false ทั้งที่นี่และใน client ที่ประกาศคิวนี้ แล้วสร้างคิวใหม่",
    },
    explanation: Text {
        en: "A deployment or a crash can disconnect every consumer. The backlog is not dead-lettered. \
             This is an error for a DLQ, and a note for a temporary queue.",
        th: "การ deploy หรือ crash อาจทำให้ consumer หลุดพร้อมกันทุกตัว และ backlog จะไม่ถูกย้ายไป DLQ ถ้าเป็น DLQ จะรายงานเป็น error ถ้าเป็นคิวชั่วคราวจะเป็น note",
    },
    references: &[("rabbitmq", "https://www.rabbitmq.com/docs/queues#temporary-queues")],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    if queue.model.fact(SettingId::AutoDelete).known() != Some(1) {
        return Vec::new();
    }
    vec![Violation {
        span: queue.span_of(SettingId::AutoDelete),
        fix: queue.fix(Remedy::DisableAutoDelete, Applicability::NeedsDecision),
        ..Violation::default()
    }]
}

const EXAMPLE: Example = Example::new(
    "definitions.json",
    r#"
{ "queues": [{ "name": "orders", "vhost": "/", "durable": true, "auto_delete": true }] }
"#,
    r#"
{ "queues": [{ "name": "orders", "vhost": "/", "durable": true, "auto_delete": false }] }
"#,
);
