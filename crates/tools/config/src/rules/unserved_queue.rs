//! Rule: no process serves a job's queue.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};

pub(crate) static RULE: Rule = Rule {
    id: "unserved_queue",
    severity: Severity::Warning,
    harm: Harm::Blocked,
    title: Text {
        en: "no process serves the queue", th: "ไม่มี process ที่ดึงงานจากคิวนี้"
    },
    message: Text {
        en: "No Sidekiq process lists this job's queue, so the job is enqueued but never runs.",
        th: "ไม่มี Sidekiq process ใดระบุคิวของ job นี้ job จึงถูก enqueue แต่จะไม่ถูกรันเลย",
    },
    help: Text {
        en: "Add the queue to :queues: in sidekiq.yml, or to the -q flags if the start command has any.",
        th: "เพิ่มคิวนี้ใน :queues: ของ sidekiq.yml หรือใน flag -q ถ้าคำสั่งที่ใช้รัน Sidekiq มี flag นี้อยู่แล้ว",
    },
    explanation: Text {
        en: "Sidekiq fetches only from the queues that a process lists, and from default only if it is listed or \
             there is no list. -q flags replace the list in sidekiq.yml, and so does an environment's section. \
             Jobs in any other queue stay in Redis without an error. This is a note if a queue list or the \
             job's queue name is not fully known.",
        th: "Sidekiq ดึงงานเฉพาะจากคิวที่ process ระบุไว้ และดึงจาก default ก็ต่อเมื่อระบุไว้หรือไม่ได้ระบุคิวใดเลย flag -q และ section ของแต่ละ environment จะแทนที่รายการคิวใน sidekiq.yml ส่วน job ในคิวอื่นจะค้างอยู่ใน Redis โดยไม่มี error ถ้าทราบรายการคิวหรือชื่อคิวของ job ไม่ครบ จะรายงานเป็น note",
    },
    references: &[("sidekiq", "https://github.com/sidekiq/sidekiq/wiki/Advanced-Options#queues")],
    examples: &[Example::new(
        "config/sidekiq.yml",
        ":concurrency: 5\n:queues:\n  - default",
        ":concurrency: 5\n:queues:\n  - billing\n  - default",
    )
    .with_files(&[(
        "app/jobs/invoice_job.rb",
        "class InvoiceJob\n  include Sidekiq::Job\n  sidekiq_options queue: :billing\nend",
    )])],
    check,
};

const IMPLICIT_DEFAULT: Text = Text {
    en: "This job uses the default queue, which no Sidekiq process lists, so the job is enqueued but never runs.",
    th: "job นี้ใช้คิว default ซึ่งไม่มี Sidekiq process ใดระบุไว้ job จึงถูก enqueue แต่จะไม่ถูกรันเลย",
};

/// How a job selects a queue that no process serves: by name at this span, or by default.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Unserved {
    Named(crate::input::source::Span),
    Default,
}

fn check(queue: &Queue) -> Vec<Violation> {
    let violation = |it| match it {
        Unserved::Named(span) => Violation { span: Some(span), ..Violation::default() },
        Unserved::Default => Violation { message: Some(IMPLICIT_DEFAULT), ..Violation::default() },
    };
    queue.model.unserved.map(violation).into_iter().collect()
}
