//! Rule: DLQ retention is too short.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::Assumption;
use crate::check::bounds::Bounds;
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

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
        en: "Increase the DLQ's retention period. It should be longer than the source queue's.",
        th: "เพิ่ม retention period ของ DLQ โดยควรนานกว่าคิวต้นทาง",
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
    examples: &[EXAMPLE],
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

const DLQ_CONSUMED: Assumption = Assumption::new(
    "dlq_consumed",
    Text {
        en: "A function consumes this DLQ, so messages expire only while it fails too.",
        th: "มี function อ่าน DLQ นี้อยู่ ข้อความจึงหมดอายุเฉพาะเมื่อ function นั้นล้มเหลวด้วย",
    },
);

/// If a message stays in the DLQ for this many milliseconds even after the default outage, the finding is only a note.
const AMPLE_MARGIN: i64 = 2 * 86_400_000;

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::ExpiredInDlq, |found| {
        // Only in SQS does the time in the source queue count against the DLQ's retention period.
        let retention = queue.model.fact(SettingId::DlqRetention).known();
        let outage = (retention > found.measure.kept).then(|| queue.outage());
        let needs_outage = retention.is_some_and(|it| it >= queue.bounds.look);
        // If the user changed the assumed durations, they are requirements, so a near miss is not lowered to a note.
        let is_marginal = queue.bounds == Bounds::default() && found.measure.kept >= Some(AMPLE_MARGIN);
        Violation {
            severity: needs_outage.then_some(if is_marginal { Severity::Note } else { Severity::Warning }),
            message: found.measure.kept.map(|kept| if kept == 0 { ON_ARRIVAL } else { KEPT }),
            span: queue.span_of(SettingId::DlqRetention).or(queue.model.dlq_span),
            assumptions: outage.into_iter().chain([queue.dlq_review()]).collect(),
            fix: queue.fix(Remedy::ExtendDlqRetention, Applicability::Safe),
            adjustable: Some(SettingId::DlqRetention),
            ..found
        }
        .note_if(queue.model.aws.has_dlq_consumer, DLQ_CONSUMED)
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 3600
}
"#,
    r#"
resource "aws_sqs_queue" "orders" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
);
