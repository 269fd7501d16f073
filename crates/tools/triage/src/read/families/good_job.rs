//! A row of the table `good_jobs`, or a job as the GoodJob dashboard shows it.

use super::{Again, Family, active_job, read_json_column};
use crate::read::body::{Body, Loss};
use crate::read::json::{Object, write_string};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::veto::Veto;
use crate::{Console, Found, Meaning, Message, Part, Place, System, Teller, Variant, WarningCode};

pub(super) const FAMILY: Family = Family {
    system: System::GoodJob,
    name: "GoodJob",
    recognizes,
    read,
    again: Again::Row(Console::Ruby, ["GoodJob::Job.find('", "').retry_job"]),
    pieces: None,
};

/// The dashboard shows the serialized parameters, with the rest of the row under this key.
const DASHBOARD_ROW: &str = "_good_job";

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let shapes = [["serialized_params", "finished_at"], [DASHBOARD_ROW, "job_class"]];
    shapes.iter().find(|names| item.has_all(*names)).map(|names| DetectionReason::fields(names[0]))
}

/// The `serialized_params` column, rebuilt from the dashboard's JSON.
fn dashboard_params(job: &Object<'_>) -> Body {
    let mut json = String::from("{");
    for (index, (name, value)) in job.members().filter(|(name, _)| *name != DASHBOARD_ROW).enumerate() {
        if index > 0 {
            json.push(',');
        }
        write_string(name, &mut json);
        json.push(':');
        value.write(&mut json);
    }
    json.push('}');
    Body::exact(json.into_bytes(), Vec::new()).at("body")
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let root = item.json()?;
    let dashboard_row = root.object(DASHBOARD_ROW);
    let object = dashboard_row.as_ref().unwrap_or(root);
    let variant = if dashboard_row.is_some() { Variant::Monitor } else { Variant::Plain };
    let mut record = Message::new(place, System::GoodJob, variant);
    let mut is_first_run = false;
    let mut read_params = |job: &Object<'_>| {
        active_job::read(job, &mut record);
        is_first_run = active_job::is_first_run(job);
    };
    let mut body = if dashboard_row.is_some() {
        read_params(root);
        dashboard_params(root)
    } else {
        read_json_column(object, "serialized_params", &mut read_params);
        Body::string_or(object.get("serialized_params")?, Loss::KeptAsData).at("serialized_params")
    };
    body.lose(Loss::KeptAsData);
    record.body = Content::Body(body);
    record.broker_id = object.found("id");
    // The database stores this enum as a number.
    if let Some(event) = object.found("error_event").filter(|it| matches!(&*it.value, "0" | "interrupted")) {
        record.warn(WarningCode::ConsumerMayHaveRun, event.path);
    }
    if object.value("executions_count").is_some() {
        record.attempts.clear();
        record.count(object, "executions_count", Meaning::Runs);
    }
    // A retry resets `created_at`, so it is the creation time only on the first run.
    let created = record.time(object, "created_at", None, None);
    record.clocks.created = created.filter(|_| is_first_run);
    record.clocks.last_attempt = record.time(object, "performed_at", None, None);
    record.origin(Part::Queue, object.found("queue_name"));
    // Only a job that finished with an error is dead, unless an operator discarded it or it was retried as another row.
    record.veto(Veto::NotDead, object.null_path("finished_at"));
    record.not_dead(object.found("finished_at").filter(|_| object.found("error").is_none()));
    record.cancelled(object.found("error").filter(|it| it.value.contains("::DiscardJobError")));
    record.not_dead(object.found("retried_good_job_id"));
    if let Some(error) = object.found("error") {
        // A job that awaits a retry also has an error, but no `finished_at`.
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
