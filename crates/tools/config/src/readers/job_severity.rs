//! Rates the findings of job libraries, where many risks are documented defaults or deliberate choices.

use crate::model::QueueModel;
use crate::model::fact::Fact;
use crate::rules::{letters_expire, no_letters, one_try, run_outlives_lease, wait_outlives_lease};
use crate::{Assumption, SettingId, Severity, Text};

/// One day, in milliseconds. Failed jobs that are kept for less can be gone by the next morning.
const DAY: i64 = 86_400_000;

const HANDLED: Assumption = Assumption::new(
    "discard_intended",
    Text {
        en: "The job has a failure handler, a fixed ID or a schedule, so deleting it is assumed to be intended.",
        th: "job นี้มี failure handler, ID คงที่ หรือรันตามตารางเวลา จึงถือว่าตั้งใจให้ลบ",
    },
);

const UNRECORDED: Assumption = Assumption::new(
    "failure_unrecorded",
    Text {
        en: "Assumes that nothing else stores the failed job or enqueues it again.",
        th: "สมมติว่าไม่มีส่วนอื่นเก็บ job ที่ล้มเหลวไว้หรือ enqueue ใหม่",
    },
);

const NO_TIME_LIMIT: Assumption = Assumption::new(
    "no_time_limit",
    Text {
        en: "No time limit is set. This matters only if a task runs that long.",
        th: "ไม่ได้ตั้ง time limit ข้อนี้มีผลเฉพาะเมื่อมีงานที่รันนานขนาดนั้น",
    },
);

const BROKER_DEFAULT: Assumption = Assumption::new(
    "broker_default",
    Text {
        en: "Assumes the broker's default: a visibility_timeout of 1 hour on Redis or 30 minutes on SQS, or a \
         consumer_timeout of 30 minutes on RabbitMQ.",
        th: "สมมติว่า broker ใช้ค่า default คือ visibility_timeout 1 ชั่วโมงบน Redis หรือ 30 นาทีบน SQS หรือ consumer_timeout 30 นาทีบน RabbitMQ",
    },
);

/// Rates what happens to a failed BullMQ or Sidekiq job.
pub(super) fn rate_failures(model: &mut QueueModel, is_discard_intended: bool) {
    let is_default = model.fact(SettingId::MaxAttempts).is_default();
    model.note(
        &one_try::RULE,
        if is_default { Assumption::DEFAULT_INSTALLATION } else { Assumption::EXPLICIT_CHOICE },
    );
    for rule in [&no_letters::RULE, &letters_expire::RULE] {
        if is_discard_intended {
            model.note(rule, HANDLED);
        } else if model.fact(SettingId::DlqRetention).known() >= Some(DAY) {
            model.note(rule, Assumption::EXPLICIT_CHOICE);
        } else {
            model.rate(rule, Severity::Warning);
            model.assume(rule, UNRECORDED);
        }
    }
}

/// Lowers findings about deleted failures to notes if an application has several: that is a convention, not an oversight.
///
/// Two such jobs without retries are enough to lower theirs. A retried job matters more, so it takes three of any kind.
pub(super) fn rate_convention(models: &mut [QueueModel]) {
    let discarding = || models.iter().filter(|it| !it.behavior.keeps_failures);
    let is_general = discarding().count() >= 3;
    let is_fire_and_forget = discarding().filter(|it| it.behavior.tries == 1).count() >= 2;
    for model in models.iter_mut().filter(|it| !it.behavior.keeps_failures) {
        if is_general || (is_fire_and_forget && model.behavior.tries == 1) {
            model.note(&no_letters::RULE, Assumption::EXPLICIT_CHOICE);
        }
    }
}

/// Rates the redelivery of a Celery task. Without a time limit, only a timeout below `usual` milliseconds is a warning.
pub(super) fn rate_redelivery(model: &mut QueueModel, usual: i64) {
    let timeout = model.fact(SettingId::VisibilityTimeout).clone();
    let run = &run_outlives_lease::RULE;
    if !matches!(timeout, Fact::Known { place: Some(_), .. }) {
        model.assume(run, BROKER_DEFAULT);
        model.assume(&wait_outlives_lease::RULE, BROKER_DEFAULT);
    }
    match *model.fact(SettingId::HandlerTimeout) {
        Fact::Known { place: Some(limit), .. } => model.point(run, limit),
        _ if timeout.known().is_some_and(|it| it < usual) => model.assume(run, NO_TIME_LIMIT),
        _ => model.note(run, NO_TIME_LIMIT),
    }
}
