//! Rule: the queue expires when unused.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::{Measure, SettingId};

pub(crate) static RULE: Rule = Rule {
    id: "expiring_queue",
    severity: Severity::Warning,
    harm: Harm::Lost,
    title: Text {
        en: "the queue expires when unused", th: "คิวหมดอายุเมื่อไม่มีการใช้งาน"
    },
    message: Text {
        en: "Without a consumer, this queue expires and its messages are deleted.",
        th: "เมื่อไม่มี consumer คิวนี้จะหมดอายุและข้อความจะถูกลบ",
    },
    help: Text {
        en: "Remove x-expires, or the policy's expires. To limit the age of messages, use message-ttl.",
        th: "ลบ x-expires หรือ expires ใน policy ถ้าต้องการจำกัดอายุข้อความให้ใช้ message-ttl",
    },
    explanation: Text {
        en: "Publishing does not keep a queue from expiring, and its messages are not dead-lettered. \
             This is an error for a DLQ, which rarely has a consumer. Otherwise it is a note if the \
             queue is temporary or lasts at least a day.",
        th: "การ publish ไม่ช่วยต่ออายุคิว และข้อความจะไม่ถูกย้ายไป DLQ ถ้าเป็น DLQ ซึ่งมักไม่มี consumer จะรายงานเป็น error ส่วนคิวอื่นที่เป็นคิวชั่วคราวหรือมีอายุตั้งแต่หนึ่งวันจะเป็น note",
    },
    references: &[("rabbitmq", "https://www.rabbitmq.com/docs/ttl#queue-ttl")],
    examples: &[EXAMPLE],
    check,
};

const AFTER: Text = Text {
    en: "After {after} without a consumer, this queue is deleted with its messages.",
    th: "ถ้าไม่มี consumer นาน {after} คิวนี้จะถูกลบพร้อมข้อความทั้งหมด",
};

fn check(queue: &Queue) -> Vec<Violation> {
    let Some(expiry) = queue.model.fact(SettingId::QueueExpiry).known() else { return Vec::new() };
    vec![Violation {
        message: Some(AFTER),
        measure: Measure::after(Some(expiry)),
        span: queue.span_of(SettingId::QueueExpiry),
        ..Violation::default()
    }]
}

const EXAMPLE: Example = Example::new(
    "definitions.json",
    r#"
{ "queues": [{ "name": "orders", "vhost": "/", "arguments": { "x-expires": 60000 } }] }
"#,
    r#"
{ "queues": [{ "name": "orders", "vhost": "/", "arguments": {} }] }
"#,
);
