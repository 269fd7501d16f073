//! A row of the table `good_jobs`.

use super::{Again, Family, active_job, look_in_column};
use crate::body::{Body, Loss};
use crate::message::Content;
use crate::recognize::{DetectionReason, Item};
use crate::veto::Veto;
use crate::{Console, Found, Meaning, Message, Part, Place, System, Teller, VariantId};

pub(super) const FAMILY: Family = Family {
    system: System::GOOD_JOB,
    name: "GoodJob",
    recognizes,
    read,
    again: Again::Row(Console::Ruby, ["GoodJob::Job.find('", "').retry_job"]),
    pieces: None,
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["serialized_params", "finished_at"]).then(|| DetectionReason::fields("serialized_params"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::GOOD_JOB, VariantId::PLAIN);
    let mut body =
        Body::string_or(object.get("serialized_params")?, Loss::KeptAsData).at("serialized_params");
    body.lose(Loss::KeptAsData);
    record.body = Content::Body(body);
    record.broker_id = object.found("id");
    let mut is_first_run = false;
    look_in_column(object, "serialized_params", &mut |job| {
        active_job::read(job, &mut record);
        is_first_run = active_job::is_first_run(job);
    });
    if object.value("executions_count").is_some() {
        record.attempts.clear();
        record.count(object, "executions_count", Meaning::Runs);
    }
    // A retry sets it anew.
    let created = record.time(object, "created_at", None, None);
    record.clocks.created = created.filter(|_| is_first_run);
    record.clocks.last_attempt = record.time(object, "performed_at", None, None);
    record.origin(Part::Queue, object.found("queue_name"));
    // Only a job that finished with an error is dead, unless an operator discarded it or it was retried as another row.
    record.veto(Veto::NotDead, object.null_path("finished_at"));
    record.not_dead(object.found("finished_at").filter(|_| object.found("error").is_none()));
    record.not_dead(object.found("error").filter(|it| it.value.contains("::DiscardJobError")));
    record.not_dead(object.found("retried_good_job_id"));
    if let Some(error) = object.found("error") {
        // A job that waits for its next try has an error, too, but has not finished.
        let finished = record.time(object, "finished_at", None, None);
        record.put_aside = finished.as_ref().map(|time| time.source.clone());
        record.clocks.dead_lettered = finished;
        let (class, message) = error.value.split_once(": ").unwrap_or((error.value.as_str(), ""));
        let of = |value: &str| Found { value: value.to_owned(), path: error.path.clone() };
        record.failure.class = Some(of(class));
        record.failure.message = (!message.is_empty()).then(|| of(message));
        record.failure.told_by = Some(Teller::Consumer);
    }
    Some(record)
}
