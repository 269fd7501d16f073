//! Rule: DLQ retention is too short.

use super::{Harm, Queue, Rule, Severity, Text, Violation};
use crate::edit::Remedy;
use crate::fix::Applicability;
use crate::order::Hazard;
use crate::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "letters_expire",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text {
        en: "DLQ retention is too short", th: "retention ของ DLQ สั้นเกินไป"
    },
    message: Text {
        en: "A message can expire in the DLQ before anyone inspects it.",
        th: "ข้อความอาจหมดอายุใน DLQ ก่อนมีคนมาตรวจ",
    },
    help: Text {
        en: "Give the DLQ a longer retention period than its source queue.",
        th: "ตั้ง retention period ของ DLQ ให้นานกว่าคิวต้นทาง",
    },
    explanation: Text {
        en: "A standard SQS message keeps its original timestamp in the DLQ, so its time in the source queue \
             counts against the DLQ's retention period. A FIFO message's timestamp is reset.",
        th: "ข้อความของ SQS แบบ standard ใช้ timestamp เดิมเมื่อเข้า DLQ เวลาที่อยู่ในคิวต้นทางจึงนับรวมใน retention period ของ DLQ ส่วนแบบ FIFO จะเริ่มนับใหม่",
    },
    references: &[(
        "aws",
        "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/setting-up-dead-letter-queue-retention.html",
    )],
    check,
};

const KEPT: Text = Text {
    en: "A message can expire after only {kept} in the DLQ.",
    th: "ข้อความอาจหมดอายุหลังอยู่ใน DLQ เพียง {kept}",
};

const ON_ARRIVAL: Text = Text {
    en: "After a consumer outage, a message can expire as soon as it reaches the DLQ.",
    th: "หลัง consumer ล่ม ข้อความอาจหมดอายุทันทีที่ถึง DLQ",
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::ExpiredInDlq, |found| {
        let outage = (!queue.model.behavior.is_ordered).then(|| queue.outage());
        Violation {
            message: found.measure.kept.map(|kept| if kept == 0 { ON_ARRIVAL } else { KEPT }),
            span: queue.span_of(SettingId::DLQ_RETENTION).or(queue.model.dlq_span),
            assumptions: outage.into_iter().chain([queue.dlq_review()]).collect(),
            fix: queue.fix(Remedy::ExtendDlqRetention, Applicability::Safe),
            adjustable: Some(SettingId::DLQ_RETENTION),
            ..found
        }
    })
}
