//! Rule: a slow handler causes duplicates.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "run_outlives_lease",
    severity: Severity::Warning,
    harm: Harm::Doubled,
    title: Text {
        en: "a slow handler causes duplicates", th: "handler ที่ช้าทำให้ประมวลผลซ้ำ"
    },
    message: Text {
        en: "A message can be redelivered while its handler is running, and is then processed twice.",
        th: "ข้อความอาจถูกส่งใหม่ขณะที่ handler ยังทำงานอยู่ และถูกประมวลผลซ้ำ",
    },
    help: Text {
        en: "Make the redelivery timeout longer than the longest run. A longer timeout also delays retries \
             after a crash.",
        th: "ตั้ง timeout ของการส่งซ้ำให้นานกว่าเวลาทำงานสูงสุด แต่การ retry หลัง crash จะช้าลงด้วย",
    },
    explanation: Text {
        en: "When the visibility timeout, lock or poll interval expires, another consumer receives the \
             message although the first is still working. For Lambda, AWS recommends six times the function \
             timeout.",
        th: "เมื่อ visibility timeout, lock หรือ poll interval หมดลง consumer อื่นจะได้รับข้อความแม้ตัวแรกยังทำงานอยู่ สำหรับ Lambda AWS แนะนำให้ตั้งเป็นหกเท่าของ timeout ของ function",
    },
    references: &[
        (
            "aws",
            "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-visibility-timeout.html",
        ),
        ("rabbitmq", "https://www.rabbitmq.com/docs/consumers"),
    ],
    examples: &[EXAMPLE],
    check,
};

const AFTER: Text = Text {
    en: "If the handler runs longer than {after}, the message is processed twice.",
    th: "ถ้า handler ทำงานนานกว่า {after} ข้อความจะถูกประมวลผลซ้ำ",
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::RedeliveredWhileRunning, |found| {
        // Without a time limit the fix adds one, which stops long tasks.
        let has_limit = queue.model.fact(SettingId::HandlerTimeout).known().is_some();
        let applicability = if has_limit { Applicability::Safe } else { Applicability::NeedsDecision };
        Violation {
            message: found.measure.after.and(Some(AFTER)),
            span: queue.span_of(SettingId::VisibilityTimeout),
            fix: queue.fix(Remedy::CoverRunTime, applicability),
            adjustable: Some(SettingId::VisibilityTimeout),
            ..found
        }
    })
}

const EXAMPLE: Example = Example::new(
    "tasks.py",
    r#"
from celery import Celery

app = Celery("shop", broker="redis://localhost")
app.conf.task_acks_late = True
app.conf.task_time_limit = 7200
app.conf.broker_transport_options = {"visibility_timeout": 3600}
"#,
    r#"
from celery import Celery

app = Celery("shop", broker="redis://localhost")
app.conf.task_acks_late = True
app.conf.task_time_limit = 7200
app.conf.broker_transport_options = {"visibility_timeout": 10800}
"#,
);
