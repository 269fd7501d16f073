//! Parses RQ job hashes. The function call is stored as binary data, which a text export does not preserve.

use super::{Again, Family};
use crate::decide::resend::{part, quoted};
use crate::read::body::{Body, Loss};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{
    Console, Doubt, Found, FoundIn, Message, NoCommand, Part, Place, System, Teller, Variant, WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::Rq,
    name: "RQ",
    recognizes,
    read,
    again: Again::Job(retry_command),
    pieces: None,
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["data", "origin", "description", "enqueued_at"]).then(|| DetectionReason::fields("origin"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    object.get("origin")?;
    let mut record = Message::new(place, System::Rq, Variant::RedisHash);
    let mut body = Body::string_or(object.get("data")?, Loss::ShownAsText).at("data");
    body.lose(Loss::ShownAsText);
    record.body = Content::Body(body);
    record.clocks.created = record.time(object, "created_at", None, None);
    record.clocks.last_attempt = record.time(object, "started_at", None, None);
    record.clocks.dead_lettered = record.time(object, "ended_at", None, None);
    record.require_state(object.found("status"), &["failed"]);
    record.put_aside = object.found("status").filter(|it| it.value == "failed").map(|it| it.path);
    record.origin(Part::Queue, object.found("origin"));
    record.broker_id = job_id(object);
    if record.broker_id.is_none() {
        record.warn(WarningCode::JobIdMissing, "id");
    }
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::NamesOneJob));
    // By default the description is the call, with shortened arguments: `shop.charge('inv-204')`.
    record.operation(object.found("description"), FoundIn::Header, Some(Doubt::MayBeShared));
    if let Some(mut function) = object.found("description") {
        function.value.truncate(function.value.find('(').unwrap_or(function.value.len()));
        record.schema(Some(function), FoundIn::Header);
    }
    if let Some(stack) = object.found("exc_info") {
        failure(stack, &mut record);
    }
    Some(record)
}

/// The job ID. RQ stores it in the Redis key, so the hash has it only if the export added it.
fn job_id(job: &Object<'_>) -> Option<Found> {
    let Found { value, path } = ["id", "job_id", "key"].iter().find_map(|name| job.found(name))?;
    Some(Found { value: value.strip_prefix("rq:job:").unwrap_or(&value).to_owned(), path })
}

/// Reads the traceback if it is text, as in `Job.exc_info`. Only warns if it is compressed, as in Redis.
fn failure(stack: Found, record: &mut Message) {
    // A zlib stream starts with 0x78.
    if stack.value.starts_with('x') || stack.value.starts_with("b'x") {
        return record.warn(WarningCode::StackIsCompressed, stack.path);
    }
    let last = stack.value.trim_end().lines().next_back();
    record.failure.message = last.map(|line| Found { value: line.to_owned(), path: stack.path.clone() });
    record.failure.stack = Some(stack);
    record.failure.told_by = Some(Teller::Consumer);
}

/// Requeues the job from the failed job registry. The CLI can report a failure and exit 0, so its output is checked too.
fn retry_command(record: &Message, id: &str) -> Result<(Console, String), NoCommand> {
    let queue = part(record, Part::Queue).ok_or(NoCommand::NameMissing)?;
    let (queue, id) = quoted(queue).zip(quoted(id)).ok_or(NoCommand::UnsafeName)?;
    let command = format!(
        "output=$(rq requeue --url \"${{RQ_REDIS_URL:?}}\" --queue={queue} -- {id} 2>&1); code=$?; printf '%s\\n' \"$output\"\n\
         [ \"$code\" -eq 0 ] && ! printf %s \"$output\" | grep -q 'Unable to requeue'"
    );
    Ok((Console::Shell, command))
}
