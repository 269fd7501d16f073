//! Rule: AWS rejects the configuration.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::Diagnostic;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;
use crate::readers::aws::Limit;

pub(crate) static RULE: Rule = Rule {
    id: "deploy_refused",
    severity: Severity::Error,
    harm: Harm::Refused,
    title: Text {
        en: "AWS rejects the configuration", th: "AWS ไม่ยอมรับ config นี้"
    },
    message: Text {
        en: "AWS rejects this configuration.", th: "AWS ไม่ยอมรับ config นี้"
    },
    help: Text {
        en: "Correct the value before you deploy.", th: "แก้ค่านี้ก่อน deploy"
    },
    explanation: Text {
        en: "AWS validates these settings when the queue or event source mapping is created or updated. A \
             function timeout that is raised later is not validated again, and causes duplicates instead.",
        th: "AWS ตรวจค่าเหล่านี้ตอนสร้างหรือแก้คิวและ event source mapping ถ้าเพิ่ม timeout ของ function ภายหลังจะไม่มีการตรวจซ้ำ และทำให้ประมวลผลซ้ำแทน",
    },
    references: &[("aws", "https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-configure.html")],
    examples: &[EXAMPLE],
    check,
};

const TIMEOUT_OVER_VISIBILITY: Text = Text {
    en: "AWS rejects a function timeout that exceeds the queue's visibility timeout.",
    th: "AWS ไม่ยอมรับ timeout ของ function ที่นานกว่า visibility timeout ของคิว",
};

const CONCURRENCY: Text = Text {
    en: "AWS rejects a maximum concurrency outside 2 to 1,000.",
    th: "AWS ไม่ยอมรับ maximum concurrency ที่อยู่นอกช่วง 2 ถึง 1,000",
};

const BATCH_WITHOUT_WINDOW: Text = Text {
    en: "AWS rejects a batch size above 10 without a batching window of at least 1 second.",
    th: "AWS ไม่ยอมรับ batch size ที่เกิน 10 ถ้าไม่มี batching window อย่างน้อย 1 วินาที",
};

const BATCH_TOO_LARGE: Text = Text {
    en: "AWS rejects a batch size above 10,000, or above 10 for a FIFO queue.",
    th: "AWS ไม่ยอมรับ batch size ที่เกิน 10,000 หรือเกิน 10 สำหรับคิว FIFO",
};

const WINDOW_ON_FIFO: Text = Text {
    en: "AWS rejects a batching window on a FIFO queue.",
    th: "AWS ไม่ยอมรับ batching window บนคิว FIFO",
};

const DLQ_OF_OTHER_TYPE: Text = Text {
    en: "AWS rejects a DLQ of another type: both queues must be FIFO, or both standard.",
    th: "AWS ไม่ยอมรับ DLQ ต่างชนิด ทั้งสองคิวต้องเป็น FIFO หรือ standard เหมือนกัน",
};

fn out_of_range(limit: Limit) -> Text {
    match limit {
        Limit::VisibilityTimeout => Text {
            en: "AWS rejects a visibility timeout outside 0 to 43,200 seconds.",
            th: "AWS ไม่ยอมรับ visibility timeout ที่อยู่นอกช่วง 0 ถึง 43,200 วินาที",
        },
        Limit::Retention => Text {
            en: "AWS rejects a retention period outside 60 to 1,209,600 seconds.",
            th: "AWS ไม่ยอมรับ retention period ที่อยู่นอกช่วง 60 ถึง 1,209,600 วินาที",
        },
        Limit::Delay => Text {
            en: "AWS rejects a delivery delay outside 0 to 900 seconds.",
            th: "AWS ไม่ยอมรับ delivery delay ที่อยู่นอกช่วง 0 ถึง 900 วินาที",
        },
        Limit::ReceiveCount => Text {
            en: "AWS rejects a maxReceiveCount outside 1 to 1,000.",
            th: "AWS ไม่ยอมรับ maxReceiveCount ที่อยู่นอกช่วง 1 ถึง 1,000",
        },
        Limit::FunctionTimeout { is_managed: false } => Text {
            en: "AWS rejects a function timeout outside 1 to 1,800 seconds.",
            th: "AWS ไม่ยอมรับ function timeout ที่อยู่นอกช่วง 1 ถึง 1,800 วินาที",
        },
        Limit::FunctionTimeout { is_managed: true } => Text {
            en: "AWS rejects a function timeout outside 1 to 5,400 seconds.",
            th: "AWS ไม่ยอมรับ function timeout ที่อยู่นอกช่วง 1 ถึง 5,400 วินาที",
        },
        Limit::BatchWindow => Text {
            en: "AWS rejects a batching window outside 0 to 300 seconds.",
            th: "AWS ไม่ยอมรับ batching window ที่อยู่นอกช่วง 0 ถึง 300 วินาที",
        },
    }
}

const NOT_ALLOWED: Text = Text {
    en: "AWS rejects a DLQ whose redrive allow policy excludes this queue.",
    th: "AWS ไม่ยอมรับ DLQ ที่ redrive allow policy ไม่อนุญาตคิวนี้",
};

const REDRIVE_POLICY_KEYS: Text = Text {
    en: "AWS rejects a redrive policy that lacks deadLetterTargetArn, or has a key other than that and maxReceiveCount.",
    th: "AWS ไม่ยอมรับ redrive policy ที่ไม่มี deadLetterTargetArn หรือมีคีย์อื่นนอกจากคีย์นี้และ maxReceiveCount",
};

const SPELLING_HELP: Text = Text {
    en: "Correct the name before you deploy.", th: "แก้ชื่อนี้ก่อน deploy"
};

/// A constraint that AWS enforces at deployment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Constraint {
    TimeoutOverVisibility,
    Concurrency,
    BatchWithoutWindow,
    BatchTooLarge,
    WindowOnFifo,
    DlqOfOtherType,
    OutOfRange,
    NotAllowed,
    RedrivePolicyKeys,
    Misspelled,
}

const TIMEOUT_REASON: &str = "timeout_over_lease";

/// Whether AWS rejects a function timeout because it exceeds the visibility timeout.
pub(super) fn is_timeout_too_long(finding: &Diagnostic) -> bool {
    *finding.rule == RULE && finding.reason == Some(TIMEOUT_REASON)
}

fn check(queue: &Queue) -> Vec<Violation> {
    let violations = queue.model.violated.iter().map(|(constraint, patch)| {
        let (reason, message, span) = match constraint {
            Constraint::TimeoutOverVisibility => {
                (TIMEOUT_REASON, TIMEOUT_OVER_VISIBILITY, queue.span_of(SettingId::VisibilityTimeout))
            }
            Constraint::Concurrency => ("concurrency", CONCURRENCY, queue.span_of(SettingId::MaxConcurrency)),
            Constraint::BatchWithoutWindow => {
                ("batch_without_window", BATCH_WITHOUT_WINDOW, queue.span_of(SettingId::BatchSize))
            }
            Constraint::BatchTooLarge => {
                ("batch_too_large", BATCH_TOO_LARGE, queue.span_of(SettingId::BatchSize))
            }
            Constraint::WindowOnFifo => {
                ("window_on_fifo", WINDOW_ON_FIFO, queue.span_of(SettingId::BatchWindow))
            }
            Constraint::DlqOfOtherType => {
                ("dlq_of_other_type", DLQ_OF_OTHER_TYPE, queue.span_of(SettingId::Fifo))
            }
            Constraint::OutOfRange => {
                let (limit, span) = queue.model.aws.out_of_range.unzip();
                ("out_of_range", limit.map_or(RULE.message, out_of_range), span.flatten())
            }
            Constraint::Misspelled => {
                let (message, span) = queue.model.aws.misspelling.unzip();
                ("misspelled", message.unwrap_or(RULE.message), span)
            }
            Constraint::NotAllowed => ("not_allowed", NOT_ALLOWED, None),
            Constraint::RedrivePolicyKeys => {
                ("redrive_policy_keys", REDRIVE_POLICY_KEYS, queue.model.aws.rejected_policy)
            }
        };
        let applicability = if *constraint == Constraint::Concurrency {
            Applicability::NeedsDecision
        } else {
            Applicability::Safe
        };
        Violation {
            reason: Some(reason),
            message: Some(message),
            help: (*constraint == Constraint::Misspelled).then_some(SPELLING_HELP),
            span,
            fix: patch.clone().map(|it| (it, applicability)),
            ..Violation::default()
        }
    });
    violations.collect()
}

const EXAMPLE: Example = Example::new(
    "main.tf",
    r#"
resource "aws_sqs_queue" "orders" {
  visibility_timeout_seconds = 30
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_lambda_function" "worker" {
  timeout = 60
}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn = aws_sqs_queue.orders.arn
  function_name    = aws_lambda_function.worker.arn
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
    r#"
resource "aws_sqs_queue" "orders" {
  visibility_timeout_seconds = 360
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_lambda_function" "worker" {
  timeout = 60
}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn = aws_sqs_queue.orders.arn
  function_name    = aws_lambda_function.worker.arn
}
resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
"#,
);
