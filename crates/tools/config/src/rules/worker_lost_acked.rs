//! Rule: a crashed task is acknowledged.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::Assumption;
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::model::setting::SettingId;

pub(crate) static RULE: Rule = Rule {
    id: "worker_lost_acked",
    severity: Severity::Note,
    harm: Harm::Lost,
    title: Text {
        en: "a crashed task is acknowledged", th: "งานที่ crash ถูก acknowledge"
    },
    message: Text {
        en: "If a worker process is killed, its task is acknowledged and not retried.",
        th: "ถ้า process ของ worker ถูก kill งานจะถูก acknowledge และไม่มีการ retry",
    },
    help: Text {
        en: "Enable task_reject_on_worker_lost. A task that always crashes its worker is then redelivered \
             indefinitely.",
        th: "เปิด task_reject_on_worker_lost แต่งานที่ทำให้ worker crash ทุกครั้งจะถูกส่งซ้ำไม่สิ้นสุด",
    },
    explanation: Text {
        en: "Even with acks_late, Celery acknowledges a task whose child process exits abruptly, for example \
             when it runs out of memory.",
        th: "แม้เปิด acks_late แล้ว Celery ก็ยัง acknowledge งานที่ child process จบกะทันหัน เช่น เมื่อหน่วยความจำหมด",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::CrashAcknowledged, |found| Violation {
        span: queue.span_of(SettingId::RejectOnWorkerLost).or(queue.span_of(SettingId::AcksLate)),
        fix: queue.fix(Remedy::RequeueOnWorkerLost, Applicability::NeedsDecision),
        assumptions: vec![
            queue
                .span_of(SettingId::RejectOnWorkerLost)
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
app.conf.task_acks_late = True
"#,
    r#"
from celery import Celery

app = Celery("shop", broker="redis://localhost")
app.conf.task_acks_late = True
app.conf.task_reject_on_worker_lost = True
"#,
);
