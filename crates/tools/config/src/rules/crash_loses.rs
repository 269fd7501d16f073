//! Rule: a worker crash loses the task.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::Assumption;
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "crash_loses",
    severity: Severity::Note,
    harm: Harm::Lost,
    title: Text { en: "a worker crash loses the task", th: "งานหายเมื่อ worker crash" },
    message: Text {
        en: "If a worker crashes, the task that it was running is lost.",
        th: "ถ้า worker crash งานที่กำลังทำอยู่จะหายไป",
    },
    help: Text {
        en: "Acknowledge tasks after they run. They can then run twice, so they must be idempotent.",
        th: "ให้ acknowledge หลังทำงานเสร็จ งานจึงอาจรันซ้ำและต้องเป็น idempotent",
    },
    explanation: Text {
        en: "The broker removes the task before it runs, which is at-most-once delivery. Use acks_late in \
             Celery, or super_fetch in Sidekiq Pro, for at-least-once delivery.",
        th: "broker ลบงานออกก่อนเริ่มรัน ซึ่งเป็น at-most-once delivery ถ้าต้องการ at-least-once ให้ใช้ acks_late ใน Celery หรือ super_fetch ใน Sidekiq Pro",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::LostInCrash, |found| Violation {
        span: queue.span_of(SettingId::AcksLate),
        fix: queue.fix(Remedy::AcknowledgeLate, Applicability::NeedsHandlerChange),
        assumptions: vec![
            queue
                .span_of(SettingId::AcksLate)
                .map_or(Assumption::DEFAULT_INSTALLATION, |_| Assumption::EXPLICIT_CHOICE),
        ],
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "tasks.py",
    r#"
from celery import Celery

app = Celery("shop", broker="redis://localhost")
app.conf.task_acks_late = False
"#,
    r#"
from celery import Celery

app = Celery("shop", broker="redis://localhost")
app.conf.task_acks_late = True
"#,
);
