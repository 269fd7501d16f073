//! Rule: dead letters are unroutable.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;

pub(crate) static RULE: Rule = Rule {
    id: "letters_nowhere",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text {
        en: "dead letters are unroutable", th: "dead letter ไม่มีคิวปลายทาง"
    },
    message: Text {
        en: "The dead-letter exchange routes to no queue, so the broker drops dead letters.",
        th: "dead-letter exchange ไม่ได้ route ไปคิวใด broker จึงทิ้ง dead letter",
    },
    help: Text {
        en: "Declare the exchange, and bind a queue to it with a matching routing key.",
        th: "ประกาศ exchange แล้ว bind คิวด้วย routing key ที่ตรงกัน",
    },
    explanation: Text {
        en: "RabbitMQ does not verify that a dead-letter exchange exists or has a binding. A dead letter \
             keeps its routing key unless dead-letter-routing-key is set.",
        th: "RabbitMQ ไม่ตรวจว่า dead-letter exchange มีอยู่จริงหรือมี binding และ dead letter จะใช้ routing key เดิมถ้าไม่ได้ตั้ง dead-letter-routing-key",
    },
    references: &[("rabbitmq", "https://www.rabbitmq.com/docs/dlx")],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::DeadLetterUnroutable, |found| found)
}

const EXAMPLE: Example = Example::new(
    "definitions.json",
    r#"
{
  "rabbit_version": "4.0.0",
  "queues": [
    { "name": "orders", "durable": true, "arguments": { "x-dead-letter-exchange": "dlx" } },
    { "name": "dlq", "durable": true, "arguments": {} }
  ],
  "exchanges": [{ "name": "dlx", "type": "fanout" }],
  "bindings": []
}
"#,
    r#"
{
  "rabbit_version": "4.0.0",
  "queues": [
    { "name": "orders", "durable": true, "arguments": { "x-dead-letter-exchange": "dlx" } },
    { "name": "dlq", "durable": true, "arguments": {} }
  ],
  "exchanges": [{ "name": "dlx", "type": "fanout" }],
  "bindings": [{ "source": "dlx", "destination": "dlq", "destination_type": "queue", "routing_key": "" }]
}
"#,
);
