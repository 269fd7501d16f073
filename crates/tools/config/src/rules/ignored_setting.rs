//! Rule: a setting has no effect.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::fixes::edit::Patch;
use crate::fixes::fix::Applicability;
use crate::input::source::Span;

pub(crate) static RULE: Rule = Rule {
    id: "ignored_setting",
    severity: Severity::Warning,
    harm: Harm::Lost,
    title: Text { en: "a setting has no effect", th: "การตั้งค่าไม่มีผล" },
    message: Text {
        en: "This setting has no effect, so the default behavior applies.",
        th: "การตั้งค่านี้ไม่มีผล ระบบจึงทำงานตามค่าเริ่มต้น",
    },
    help: Text {
        en: "Use the name that the library reads in this place, or remove the setting.",
        th: "ใช้ชื่อที่ library อ่านในตำแหน่งนี้ หรือลบการตั้งค่านี้ออก",
    },
    explanation: Text {
        en: "Celery, BullMQ, Sidekiq, Kafka Connect and RabbitMQ's queues accept unknown options silently. For example, CELERY_TASK_ACKS_LATE \
             needs namespace=\"CELERY\", a task decorator takes acks_late, and Sidekiq reads retry, not retries.",
        th: "Celery, BullMQ, Sidekiq, Kafka Connect และคิวของ RabbitMQ รับ option ที่ไม่รู้จักโดยไม่เตือน เช่น CELERY_TASK_ACKS_LATE ต้องใช้กับ namespace=\"CELERY\" ส่วน decorator ของ task ใช้ acks_late และ Sidekiq อ่าน retry ไม่ใช่ retries",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

/// Why a setting has no effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Cause {
    Name,
    TransportOption,
    NeedsAcksLate,
    NeedsAttempts,
    JobOption,
    QueueArgument,
    DeadLetterRoute,
    /// With the message that gives the right name.
    Misspelled(Text),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct IgnoredSetting {
    pub(crate) cause: Cause,
    pub(crate) span: Span,
    pub(crate) patch: Option<Patch>,
}

fn help(cause: Cause) -> Text {
    match cause {
        Cause::Name | Cause::Misspelled(_) => RULE.help,
        Cause::QueueArgument => Text {
            en: "This is a queue argument. Move it inside arguments.",
            th: "ค่านี้เป็น argument ของคิว ให้ย้ายไปไว้ใน arguments",
        },
        Cause::DeadLetterRoute => Text {
            en: "RabbitMQ has no such argument. Set x-dead-letter-exchange, and bind the DLQ to that exchange.",
            th: "RabbitMQ ไม่มี argument นี้ ให้ตั้ง x-dead-letter-exchange แล้วผูก DLQ เข้ากับ exchange นั้น",
        },
        Cause::TransportOption => Text {
            en: "Set visibility_timeout inside broker_transport_options.",
            th: "ตั้ง visibility_timeout ไว้ใน broker_transport_options",
        },
        Cause::NeedsAcksLate => Text {
            en: "reject_on_worker_lost needs acks_late. Enable it if the task is idempotent.",
            th: "reject_on_worker_lost ต้องใช้คู่กับ acks_late ให้เปิดถ้างานเป็น idempotent",
        },
        Cause::JobOption => Text {
            en: "This is a job option. Move it to the queue's defaultJobOptions, or pass it to add().",
            th: "option นี้เป็นของ job ให้ย้ายไปไว้ใน defaultJobOptions ของคิว หรือส่งให้ add()",
        },
        Cause::NeedsAttempts => Text {
            en: "backoff applies only to retries. Set attempts to 2 or more.",
            th: "backoff มีผลเฉพาะตอน retry ให้ตั้ง attempts ตั้งแต่ 2 ขึ้นไป",
        },
    }
}

fn check(queue: &Queue) -> Vec<Violation> {
    let violation = |setting: &IgnoredSetting| Violation {
        span: Some(setting.span),
        message: if let Cause::Misspelled(message) = setting.cause { Some(message) } else { None },
        help: Some(help(setting.cause)),
        // The fix needs review, because the application has never run with the setting in effect.
        fix: setting.patch.clone().map(|it| (it, Applicability::NeedsDecision)),
        ..Violation::default()
    };
    queue.model.ignored.iter().map(violation).collect()
}

const EXAMPLE: Example = Example::new(
    "tasks.py",
    r#"
from celery import Celery

app = Celery("shop", broker="redis://localhost")
app.conf.visibility_timeout = 7200
"#,
    r#"
from celery import Celery

app = Celery("shop", broker="redis://localhost")
app.conf.broker_transport_options = {"visibility_timeout": 7200}
"#,
);
