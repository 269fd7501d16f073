//! Rule: a poison message blocks the queue.

use super::{Harm, Queue, Rule, Severity, Text, Violation};
use crate::edit::Remedy;
use crate::fix::Applicability;
use crate::order::Hazard;
use crate::setting::SettingId;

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

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::HeadOfLineBlocked, |found| Violation {
        message: found.measure.after.and(Some(AFTER)),
        help: (queue.system == "kafka-connect").then_some(CONNECT_HELP),
        span: queue.span_of(SettingId::ERROR_TOLERANCE),
        fix: queue.fix(Remedy::DeadLetterPoison, Applicability::NeedsDecision),
        ..found
    })
}
