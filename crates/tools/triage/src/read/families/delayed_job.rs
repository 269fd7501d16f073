//! A row of the table `delayed_jobs`.

use super::{Again, Family};
use crate::read::body::{Body, Loss};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::veto::Veto;
use crate::{Doubt, Found, FoundIn, Meaning, Message, Part, Place, System, Teller, Variant};

pub(super) const FAMILY: Family = Family {
    system: System::DelayedJob,
    name: "delayed_job",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["handler", "run_at", "attempts"]).then(|| DetectionReason::fields("handler"))
}

/// Whether the row is the job's first. An `ActiveJob` retry creates a new row, and counts `executions` in the YAML handler.
fn is_first_row(handler: &str) -> bool {
    let mut lines = handler.lines();
    let is_wrapped = lines.next().is_some_and(|line| line.ends_with("::JobWrapper"));
    !is_wrapped || lines.find_map(|line| line.strip_prefix("  executions: ")).is_none_or(|it| it == "0")
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::DelayedJob, Variant::Plain);
    record.body = Content::Body(Body::string_or(object.get("handler")?, Loss::ParsedByTheTool).at("handler"));
    record.broker_id = object.found("id");
    record.operation(object.found("id"), FoundIn::Broker, Some(Doubt::NamesOneJob));
    let created = record.time(object, "created_at", None, None);
    record.clocks.created = created.filter(|_| record.body().and_then(Body::text).is_none_or(is_first_row));
    record.clocks.dead_lettered = record.time(object, "failed_at", None, None);
    // A job that awaits a retry also has `last_error`, but no `failed_at`.
    record.put_aside = object.found("failed_at").map(|found| found.path);
    record.veto(Veto::NotDead, object.null_path("failed_at"));
    record.count(object, "attempts", Meaning::AttemptsMade);
    record.origin(Part::Queue, object.found("queue"));
    if let Some(error) = object.found("last_error") {
        let first = error.value.lines().next().unwrap_or_default().to_owned();
        record.failure.message = Some(Found { value: first, path: error.path.clone() });
        record.failure.stack = error.value.contains('\n').then_some(error);
        record.failure.told_by = Some(Teller::Consumer);
    }
    Some(record)
}
