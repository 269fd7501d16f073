//! Rule: one failure retries the batch.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::Assumption;
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "batch_repeats",
    severity: Severity::Warning,
    harm: Harm::Doubled,
    title: Text {
        en: "one failure retries the batch", th: "ล้มเหลวข้อความเดียวแต่ retry ทั้ง batch"
    },
    message: Text {
        en: "One failure also redelivers messages of the same batch that did not fail.",
        th: "เมื่อข้อความหนึ่งล้มเหลว ข้อความอื่นใน batch ที่ไม่ได้ล้มเหลวจะถูกส่งซ้ำด้วย",
    },
    help: Text {
        en: "Return partial batch responses from the handler. On a FIFO queue, use a batch size of 1.",
        th: "ให้ handler คืน partial batch response ถ้าเป็นคิว FIFO ให้ใช้ batch size เป็น 1",
    },
    explanation: Text {
        en: "By default a batch fails as a whole, so successful messages are processed again. On a FIFO \
             queue, the messages behind a failure are returned too, and their receive count increases.",
        th: "โดยปริยาย batch จะล้มเหลวทั้งชุด ข้อความที่สำเร็จแล้วจึงถูกประมวลผลอีก ในคิว FIFO ข้อความที่อยู่ถัดไปจะถูกคืนด้วยและ receive count เพิ่มขึ้น",
    },
    references: &[("aws", "https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-errorhandling.html")],
    examples: &[EXAMPLE],
    check,
};

const NOT_IDEMPOTENT: Assumption = Assumption::new(
    "not_idempotent",
    Text {
        en: "Assumes that the handler throws on a failure and is not idempotent.",
        th: "สมมติว่า handler throw error เมื่อล้มเหลว และไม่เป็น idempotent",
    },
);

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::RedeliveredWithBatch, |found| {
        let applicability = if queue.model.behavior.is_ordered {
            Applicability::NeedsDecision
        } else {
            Applicability::NeedsHandlerChange
        };
        let is_partial = queue.model.fact(SettingId::PartialBatchResponse).known() == Some(1);
        // An explicit batch size that equals the default counts as the default.
        let is_default =
            !is_partial && queue.model.fact(SettingId::BatchSize).known() == Some(crate::readers::aws::BATCH);
        Violation {
            assumptions: if is_partial { Vec::new() } else { vec![NOT_IDEMPOTENT] },
            span: queue.span_of(SettingId::BatchSize).or(queue.model.consumer_span),
            fix: queue.fix(Remedy::IsolateFailures, applicability),
            ..found
        }
        .note_if(is_default && !queue.model.aws.throws_in_batch, Assumption::DEFAULT_INSTALLATION)
        .note_if(is_partial, Assumption::EXPLICIT_CHOICE)
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn = var.queue_arn
  function_name    = "worker"
  batch_size       = 10
}
"#,
    r#"
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn        = var.queue_arn
  function_name           = "worker"
  batch_size              = 10
  function_response_types = ["ReportBatchItemFailures"]
}
"#,
);
