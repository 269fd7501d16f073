//! Parses Hangfire jobs: a row of the `Job` table, optionally with the data of its latest state.

use super::{Again, Family, read_json_column};
use crate::read::body::{Body, Loss};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{Doubt, FoundIn, Message, Part, Place, System, Teller, Variant};

pub(super) const FAMILY: Family = Family {
    system: System::Hangfire,
    name: "Hangfire",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    // In PostgreSQL the column names are lowercase.
    let object = item.json()?;
    let is_job = object.has_in_any_case("InvocationData") && object.has_in_any_case("Arguments");
    is_job.then(|| DetectionReason::fields("InvocationData"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = &item.json()?.clone().ignoring_case();
    let mut record = Message::new(place, System::Hangfire, Variant::Plain);
    let body = Body::string_or(object.get("Arguments")?, Loss::ParsedByTheTool);
    record.body = Content::Body(body.at(object.path_of("Arguments")));
    record.broker_id = object.found("Id");
    record.operation(object.found("Id"), FoundIn::Broker, Some(Doubt::NamesOneJob));
    record.clocks.created = record.time(object, "CreatedAt", None, None);
    // A job that awaits a retry is `Scheduled`, not `Failed`.
    record.put_aside = object.found("StateName").filter(|it| it.value == "Failed").map(|it| it.path);
    record.require_state(object.found("StateName"), &["Failed"]);
    record.failure.condition = object.found("Reason");
    read_json_column(object, "InvocationData", &mut |call| {
        // Version 1.7 and later use one-character keys.
        let class = call.found("Type").or_else(|| call.found("t"));
        record.schema(class.clone(), FoundIn::Header);
        record.origin(Part::Worker, class);
    });
    for name in ["Data", "StateData"] {
        read_json_column(object, name, &mut |state| {
            record.clocks.dead_lettered = record.time(state, "FailedAt", None, None);
            record.not_dead(state.found("SucceededAt").or_else(|| state.found("DeletedAt")));
            record.failure.class = state.found("ExceptionType");
            record.failure.message = state.found("ExceptionMessage");
            record.failure.stack = state.found("ExceptionDetails");
            record.failure.told_by = Some(Teller::Consumer);
        });
    }
    Some(record)
}
