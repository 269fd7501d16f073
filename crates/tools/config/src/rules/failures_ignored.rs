//! Rule: failed batch items are deleted.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::Assumption;
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "failures_ignored",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text {
        en: "failed batch items are deleted", th: "ข้อความที่ล้มเหลวใน batch ถูกลบ"
    },
    message: Text {
        en: "The handler and the event source mapping disagree on partial batch responses, so failed \
             messages are deleted.",
        th: "handler กับ event source mapping ใช้ partial batch response ไม่ตรงกัน ข้อความที่ล้มเหลวจึงถูกลบ",
    },
    help: Text {
        en: "Enable ReportBatchItemFailures and return batchItemFailures at the top level of the handler's response.",
        th: "เปิด ReportBatchItemFailures และให้ handler คืนค่า batchItemFailures ที่ระดับบนสุดของ response",
    },
    explanation: Text {
        en: "Lambda reads batchItemFailures only if ReportBatchItemFailures is enabled, and treats an empty \
             response as success. A handler that catches errors needs both.",
        th: "Lambda อ่าน batchItemFailures ก็ต่อเมื่อเปิด ReportBatchItemFailures และถือว่า response ว่างคือสำเร็จทั้งหมด handler ที่ catch error เองจึงต้องมีทั้งสองอย่าง",
    },
    references: &[("aws", "https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-errorhandling.html")],
    examples: &[EXAMPLE],
    check,
};

pub(crate) const NESTED: Assumption = Assumption::new(
    "nested_failures",
    Text {
        en: "The handler returns batchItemFailures inside another value, where Lambda does not look.",
        th: "handler คืนค่า batchItemFailures ซ้อนอยู่ในค่าอื่น ซึ่ง Lambda ไม่อ่าน",
    },
);

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::FailureAcknowledged, |found| Violation {
        span: queue.span_of(SettingId::PartialBatchResponse).or(queue.model.consumer_span),
        fix: queue.fix(Remedy::ReportBatchFailures, Applicability::NeedsHandlerChange),
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn = var.queue_arn
  function_name    = "worker"
}
"#,
    r#"
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn        = var.queue_arn
  function_name           = "worker"
  function_response_types = ["ReportBatchItemFailures"]
}
"#,
)
.with_answers(&[("handler_answers", 1)]);
