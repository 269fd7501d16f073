//! What a result assumed or left out. A reader attaches a caveat with `QueueModel::caveat`.

use crate::readers::is_application;
use crate::{Analysis, Text};
use serde::Serialize;

/// Something that a result assumed or did not check. It does not change the status.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Caveat {
    /// Its kind, such as `env_fallback`. The set is open.
    pub id: &'static str,
    /// The variable, profile or file that it is about; empty if its kind has none.
    pub subject: String,
    /// The sentence that states it. `{subjects}` stands for the subjects of all caveats of this kind.
    #[serde(skip)]
    pub text: Text,
}

impl Caveat {
    const fn new(id: &'static str, en: &'static str, th: &'static str) -> Self {
        Caveat { id, subject: String::new(), text: Text { en, th } }
    }

    pub(crate) fn about(self, subject: impl Into<String>) -> Self {
        Caveat { subject: subject.into(), ..self }
    }
}

/// Sorts caveats by kind and subject, and removes the duplicates.
pub(crate) fn normalize(mut caveats: Vec<Caveat>) -> Vec<Caveat> {
    caveats.sort_by(|a, b| (a.id, &a.subject).cmp(&(b.id, &b.subject)));
    caveats.dedup();
    caveats
}

/// Adds the caveats about application code that apply to the whole result, once each, and sorts the result's caveats.
pub(crate) fn add_limits(analysis: &mut Analysis, has_code: bool) {
    for queue in &mut analysis.queues {
        analysis.caveats.extend(queue.caveats.extract_if(.., |it| *it == REDIS_EVICTION));
    }
    if analysis.queues.iter().any(|it| matches!(it.system, "sidekiq" | "bullmq")) {
        analysis.caveats.push(REDIS_EVICTION);
    }
    if has_code && analysis.queues.iter().any(|it| is_application(it.system)) {
        analysis.caveats.push(INDIRECT_CHANGES);
    }
    analysis.caveats = normalize(std::mem::take(&mut analysis.caveats));
}

const INDIRECT_CHANGES: Caveat = Caveat::new(
    "indirect_changes",
    "Not followed: indirect changes in source code, through getters, setters, constructors or metaprogramming.",
    "ไม่ได้ติดตามการเปลี่ยนค่าทางอ้อมใน source code ผ่าน getter, setter, constructor หรือ metaprogramming",
);

pub(crate) const REDIS_EVICTION: Caveat = Caveat::new(
    "redis_eviction",
    "Not checked: Redis's eviction policy. Unless maxmemory-policy is noeviction, Redis can delete jobs when it is full.",
    "ไม่ได้ตรวจ eviction policy ของ Redis หาก maxmemory-policy ไม่ใช่ noeviction Redis อาจลบงานทิ้งเมื่อหน่วยความจำเต็ม",
);

pub(crate) const UNREAD_MODULE: Caveat = Caveat::new(
    "unread_module",
    "Not read: {subjects}. The settings import * from there, which can change any of them, but the file is absent, ignored or unreadable.",
    "ไม่ได้อ่าน {subjects} ซึ่ง settings ใช้ import * จึงอาจเปลี่ยนค่าใดก็ได้ แต่ไฟล์นี้ไม่มีอยู่ ถูก ignore หรืออ่านไม่ได้",
);

pub(crate) const CONDITIONAL_SOURCE: Caveat = Caveat::new(
    "conditional_source",
    "Not checked: the queue of an event source that depends on the condition {subjects}.",
    "ไม่ได้ตรวจคิวของ event source ที่ขึ้นกับเงื่อนไข {subjects}",
);

pub(crate) const ENV_FALLBACK: Caveat = Caveat::new(
    "env_fallback",
    "Assumed: the fallback value of each of these environment variables: {subjects}.",
    "สมมติว่าใช้ค่า fallback ของ environment variable ต่อไปนี้: {subjects}",
);

pub(crate) const CELERY_ROUTING: Caveat = Caveat::new(
    "celery_routing",
    "Not checked: Celery's routing, including whether a worker consumes each task's queue.",
    "ไม่ได้ตรวจ routing ของ Celery รวมถึงไม่ได้ตรวจว่าคิวของแต่ละ task มี worker รับงานหรือไม่",
);

pub(crate) const PLACEHOLDER_DEFAULT: Caveat = Caveat::new(
    "placeholder_default",
    "Assumed: the default of each of these Spring placeholders, which no checked file sets: {subjects}.",
    "สมมติว่าใช้ค่า default ของ Spring placeholder ต่อไปนี้ ซึ่งไม่มีไฟล์ที่ตรวจกำหนดค่าไว้: {subjects}",
);

pub(crate) const HANDLER_SCOPE: Caveat = Caveat::new(
    "spring_handler_scope",
    "Assumed: every Kafka listener uses one of the checked error handlers, in every Spring profile.",
    "สมมติว่า Kafka listener ทุกตัวใช้ error handler ที่ตรวจแล้ว ในทุก Spring profile",
);

pub(crate) const SIDEKIQ_ENVIRONMENT: Caveat = Caveat::new(
    "sidekiq_environment",
    "Assumed: Sidekiq runs in the {subjects} environment.",
    "สมมติว่า Sidekiq รันใน environment {subjects}",
);

pub(crate) const PARAMETER_DEFAULT: Caveat = Caveat::new(
    "parameter_default",
    "Assumed: the default value of {subjects}.",
    "สมมติว่าใช้ค่า default ของ {subjects}",
);

pub(crate) const TFVARS_VALUE: Caveat = Caveat::new(
    "tfvars_value",
    "Assumed: the value of {subjects} in terraform.tfvars or *.auto.tfvars.",
    "สมมติว่าใช้ค่าของ {subjects} จาก terraform.tfvars หรือ *.auto.tfvars",
);

/// Tracks a variable to which a variable file or a stage gives another value. It becomes a question, and so has no text.
pub(crate) const OVERRIDDEN_VARIABLE: Caveat = Caveat::new("overridden_variable", "", "");

pub(crate) const STAGE: Caveat =
    Caveat::new("stage", "Assumed: the stage is {subjects}.", "สมมติว่า stage คือ {subjects}");

pub(crate) const VARIABLE_FILE: Caveat = Caveat::new(
    "variable_file",
    "Not checked: the values in {subjects}. To check them, pass a plan that was made with -var-file.",
    "ไม่ได้ตรวจค่าใน {subjects} หากต้องการตรวจ ให้ใช้ plan ที่สร้างด้วย -var-file",
);

pub(crate) const TEST_FILE: Caveat = Caveat::new(
    "test_file",
    "Files skipped as tests ({count}): {subjects}.",
    "ข้ามไฟล์ test {count} ไฟล์: {subjects}",
);
