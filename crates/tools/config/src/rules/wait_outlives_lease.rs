//! Rule: a delayed start causes duplicates.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;
use crate::readers::is_aws;
use crate::{Assumption, Bounds};

pub(crate) static RULE: Rule = Rule {
    id: "wait_outlives_lease",
    severity: Severity::Warning,
    harm: Harm::Doubled,
    title: Text {
        en: "a delayed start causes duplicates", th: "การเริ่มงานช้าทำให้ประมวลผลซ้ำ"
    },
    message: Text {
        en: "A received message that waits for the handler can be processed twice.",
        th: "ข้อความที่รับมาแล้วแต่ยังรอ handler อาจถูกประมวลผลซ้ำ",
    },
    help: Text {
        en: "Increase the visibility timeout to cover both the wait and the run.",
        th: "เพิ่ม visibility timeout ให้ครอบคลุมทั้งเวลารอและเวลาทำงาน",
    },
    explanation: Text {
        en: "The visibility timeout starts when a message is received. Batching windows, throttling and \
             Celery countdowns use it up before the handler starts. On Lambda this is a note, unless reserved \
             concurrency can throttle the function or the batching window leaves it less than half of its timeout.",
        th: "visibility timeout เริ่มนับตั้งแต่รับข้อความ batching window, throttling และ countdown ของ Celery จึงกินเวลานี้ไปก่อน handler เริ่มทำงาน บน Lambda จะเป็น note เว้นแต่ reserved concurrency ทำให้ function ถูก throttle ได้ หรือ batching window เหลือเวลาให้ไม่ถึงครึ่งของ timeout",
    },
    references: &[("aws", "https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-configure.html")],
    examples: &[EXAMPLE],
    check,
};

const AFTER: Text = Text {
    en: "If a received message waits more than {after} for the handler, it can be processed twice.",
    th: "ถ้าข้อความที่รับมาแล้วรอ handler นานกว่า {after} อาจถูกประมวลผลซ้ำ",
};

const THROTTLED_BATCH: Assumption = Assumption::new(
    "throttled_batch",
    Text {
        en: "Assumes that a throttled batch can wait for one function timeout, and then run for as long.",
        th: "สมมติว่า batch ที่ถูก throttle อาจรอนานเท่า timeout ของ function แล้วทำงานจนครบ timeout",
    },
);

const HEADROOM: Assumption = Assumption::new(
    "headroom",
    Text {
        en: "Nothing in the config throttles the function or delays it for long, so only headroom is missing.",
        th: "ไม่มีค่าใดใน config ที่ throttle function หรือทำให้ต้องรอนาน จึงขาดเพียงเวลาเผื่อเท่านั้น",
    },
);

/// Whether the config or the user's throttling assumption makes a batch wait, rather than the account's concurrency limit.
fn causes_wait(queue: &Queue) -> bool {
    let value = |id| queue.model.fact(id).known();
    // A negative reserved concurrency means that there is none.
    let is_throttled = value(SettingId::ReservedConcurrency).is_some_and(|reserved| {
        reserved >= 0 && value(SettingId::MaxConcurrency).is_none_or(|limit| limit > reserved)
    });
    // The batching window leaves the handler less than half of its timeout.
    let is_window_long = value(SettingId::VisibilityTimeout)
        .zip(
            value(SettingId::BatchWindow)
                .map(|it| if value(SettingId::BatchSize) == Some(1) { 0 } else { it }),
        )
        .zip(value(SettingId::HandlerTimeout))
        .is_some_and(|((visibility, window), timeout)| visibility.saturating_sub(window) < timeout / 2);
    // A throttling time other than the default comes from the user, who therefore expects throttling.
    is_throttled || is_window_long || queue.bounds.busy != Bounds::default().busy
}

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::RedeliveredWhileWaiting, |found| {
        Violation {
            message: found.measure.after.filter(|it| *it > 0).and(Some(AFTER)),
            span: queue.span_of(SettingId::VisibilityTimeout),
            assumptions: is_aws(queue.system).then_some(THROTTLED_BATCH).into_iter().collect(),
            fix: queue.fix(Remedy::CoverWaitTime, Applicability::Safe),
            adjustable: Some(SettingId::VisibilityTimeout),
            ..found
        }
        .note_if(is_aws(queue.system) && !causes_wait(queue), HEADROOM)
    })
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {
  visibility_timeout_seconds = 30
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_lambda_function" "worker" {
  timeout = 30
}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn                   = aws_sqs_queue.orders.arn
  function_name                      = aws_lambda_function.worker.arn
  maximum_batching_window_in_seconds = 60
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
    r#"
resource "aws_sqs_queue" "orders" {
  visibility_timeout_seconds = 240
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_lambda_function" "worker" {
  timeout = 30
}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn                   = aws_sqs_queue.orders.arn
  function_name                      = aws_lambda_function.worker.arn
  maximum_batching_window_in_seconds = 60
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
);
