//! Rule: failed messages are not kept.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "no_letters",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text {
        en: "failed messages are not kept", th: "ไม่เก็บข้อความที่ล้มเหลว"
    },
    message: Text {
        en: "A message that keeps failing is deleted, and no DLQ keeps it.",
        th: "ข้อความที่ล้มเหลวซ้ำจะถูกลบโดยไม่มี DLQ เก็บไว้",
    },
    help: Text {
        en: "Keep failed messages in a DLQ, and monitor it.",
        th: "เก็บข้อความที่ล้มเหลวไว้ใน DLQ และคอย monitor",
    },
    explanation: Text {
        en: "Without a dead-letter queue (DLQ), a message is deleted when its attempts or its retention \
             period run out. Nothing is left to inspect or to redrive after the cause is fixed.",
        th: "เมื่อไม่มี dead-letter queue (DLQ) ข้อความจะถูกลบเมื่อ retry ครบหรือหมด retention period จึงไม่เหลืออะไรให้ตรวจสอบหรือ redrive หลังแก้สาเหตุแล้ว",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

const AFTER: Text = Text {
    en: "A message that keeps failing is deleted after {after}, and no DLQ keeps it.",
    th: "ข้อความที่ล้มเหลวซ้ำจะถูกลบหลัง {after} โดยไม่มี DLQ เก็บไว้",
};

const ATTEMPTS: Text = Text {
    en: "A message is deleted after {attempts} failed attempts, and no DLQ keeps it.",
    th: "ข้อความจะถูกลบหลังล้มเหลว {attempts} ครั้งโดยไม่มี DLQ เก็บไว้",
};

const CONNECT_HELP: Text = Text {
    en: "Only sink connectors have a DLQ. Set a DLQ topic on a sink, or errors.tolerance=none on a \
         source.",
    th: "DLQ มีเฉพาะใน sink connector ถ้าเป็น sink ให้ตั้ง DLQ topic ถ้าเป็น source ให้ตั้ง errors.tolerance=none",
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::FailureDiscarded, |found| {
        let applicability = match queue.system {
            "spring-kafka" | "sidekiq" => Applicability::NeedsHandlerChange,
            "kafka-connect" | "rabbitmq" => Applicability::NeedsDecision,
            // A DLQ lets later messages of a FIFO group overtake the failed one.
            _ if queue.model.behavior.is_ordered => Applicability::NeedsDecision,
            _ => Applicability::Safe,
        };
        Violation {
            message: found.measure.after.and(Some(AFTER)).or(found
                .measure
                .attempts
                .filter(|it| *it > 1)
                .and(Some(ATTEMPTS))),
            help: (queue.system == "kafka-connect").then_some(CONNECT_HELP),
            span: queue.span_of(SettingId::RemoveOnFail).or(queue.span_of(SettingId::ErrorTolerance)),
            fix: queue.fix(Remedy::KeepFailures, applicability),
            ..found
        }
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {}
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
