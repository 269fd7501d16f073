//! Rule: a poison message blocks the queue.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "poison_blocks",
    severity: Severity::Warning,
    harm: Harm::Blocked,
    title: Text { en: "a poison message blocks the queue", th: "poison message ขวางคิว" },
    message: Text {
        en: "One poison message blocks all messages behind it.",
        th: "poison message เพียงข้อความเดียวจะขวางทุกข้อความที่ตามมา",
    },
    help: Text {
        en: "Move poison messages to a DLQ, if later messages may overtake them.",
        th: "ย้าย poison message ไป DLQ ถ้ายอมให้ข้อความหลังแซงได้",
    },
    explanation: Text {
        en: "An ordered consumer cannot skip a message that always fails. This head-of-line blocking lasts \
             until the message is removed or expires.",
        th: "consumer ที่รักษาลำดับข้ามข้อความที่ล้มเหลวทุกครั้งไม่ได้ จึงเกิด head-of-line blocking จนกว่าข้อความนั้นจะถูกนำออกหรือหมดอายุ",
    },
    references: &[],
    examples: &[EXAMPLE, SPRING_EXAMPLE],
    check,
};

const AFTER: Text = Text {
    en: "One poison message blocks its message group for {after}.",
    th: "poison message เพียงข้อความเดียวจะขวาง message group นาน {after}",
};

const CONNECT_HELP: Text = Text {
    en: "Only sink connectors have a DLQ. A source that tolerates errors drops records, so alert on its \
         failed tasks instead.",
    th: "DLQ มีเฉพาะใน sink connector ถ้าให้ source ข้าม error record จะถูกทิ้ง จึงควรตั้ง alert เมื่อ task ล้มเหลวแทน",
};

const SINK_HELP: Text = Text {
    en: "To skip bad records and keep them, set both errors.tolerance=all and a DLQ topic. That topic's \
         replication factor defaults to 3.",
    th: "ถ้าต้องการข้าม record ที่เสียและเก็บไว้ ให้ตั้งทั้ง errors.tolerance=all และ DLQ topic โดย replication factor ของ topic นี้มีค่า default เป็น 3",
};

const TASK_STOPS: Text = Text {
    en: "One bad record stops the connector's task.",
    th: "record ที่เสียเพียงรายการเดียวจะทำให้ task ของ connector หยุดทำงาน",
};

const DESPITE_DLQ: Text = Text {
    en: "A DLQ topic is set, but one bad record still stops the connector's task.",
    th: "ตั้ง DLQ topic ไว้แล้ว แต่ record ที่เสียเพียงรายการเดียวยังทำให้ task ของ connector หยุดทำงาน",
};

const DESERIALIZER_FAILS: Text = Text {
    en: "One record that cannot be deserialized blocks its partition. The error handler never receives it.",
    th: "record ที่ deserialize ไม่ได้เพียงรายการเดียวจะขวางทั้ง partition และไปไม่ถึง error handler",
};

const DESERIALIZER_HELP: Text = Text {
    en: "Wrap the deserializer in ErrorHandlingDeserializer, which passes the failure to the error handler.",
    th: "ครอบ deserializer ด้วย ErrorHandlingDeserializer เพื่อส่งความล้มเหลวต่อให้ error handler",
};

fn check(queue: &Queue) -> Vec<Violation> {
    if queue.system == "spring-kafka" {
        return queue.if_reachable(Hazard::HeadOfLineBlocked, |found| Violation {
            message: Some(DESERIALIZER_FAILS),
            help: Some(DESERIALIZER_HELP),
            ..found
        });
    }
    let is_connect = queue.system == "kafka-connect";
    let stops = if queue.model.dlq_span.is_some() { DESPITE_DLQ } else { TASK_STOPS };
    let fix = queue.fix(Remedy::DeadLetterPoison, Applicability::NeedsDecision);
    queue.if_reachable(Hazard::HeadOfLineBlocked, |found| Violation {
        message: found.measure.after.and(Some(AFTER)).or(is_connect.then_some(stops)),
        help: is_connect.then_some(if fix.is_some() { SINK_HELP } else { CONNECT_HELP }),
        span: queue.span_of(SettingId::ErrorTolerance),
        fix,
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "sink.properties",
    r"
name=orders
connector.class=io.confluent.connect.jdbc.JdbcSinkConnector
topics=orders
errors.deadletterqueue.topic.name=orders-dlq
",
    r"
name=orders
connector.class=io.confluent.connect.jdbc.JdbcSinkConnector
topics=orders
errors.deadletterqueue.topic.name=orders-dlq
errors.tolerance=all
",
);

const SPRING_EXAMPLE: Example = Example::new(
    "application.properties",
    r"
spring.kafka.retry.topic.enabled=true
spring.kafka.consumer.value-deserializer=org.springframework.kafka.support.serializer.JsonDeserializer
",
    r"
spring.kafka.retry.topic.enabled=true
spring.kafka.consumer.value-deserializer=org.springframework.kafka.support.serializer.ErrorHandlingDeserializer
spring.kafka.consumer.properties.spring.deserializer.value.delegate.class=\
  org.springframework.kafka.support.serializer.JsonDeserializer
",
);
