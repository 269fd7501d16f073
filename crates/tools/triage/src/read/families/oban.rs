//! Parses rows of Oban's job table.

use super::{Again, Family, interruption, read_producer_headers};
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{
    Console, Count, Doubt, Found, FoundIn, Meaning, Message, NoCommand, Part, Place, System, Teller, Variant,
    WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::Oban,
    name: "Oban",
    recognizes,
    read,
    again: Again::Job(retry_command),
    pieces: None,
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["worker", "max_attempts", "errors"]).then(|| DetectionReason::fields("max_attempts"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::Oban, Variant::Plain);
    let mut body = Body::string_or(object.get("args")?, Loss::KeptAsData).at("args");
    body.lose(Loss::KeptAsData);
    record.body = Content::Body(body);
    record.broker_id = object.found("id");
    record.operation(object.found("id"), FoundIn::Broker, Some(Doubt::NamesOneJob));
    // The table stores timestamps in UTC, without a zone.
    record.clocks.created = record.time(object, "inserted_at", None, None);
    record.clocks.last_attempt = record.time(object, "attempted_at", None, None);
    record.clocks.dead_lettered = record
        .time(object, "discarded_at", None, None)
        .or_else(|| record.time(object, "cancelled_at", None, None));
    // A manually retried job keeps its old `discarded_at`, so rely on `state` if it is present.
    match object.found("state") {
        None => {
            record.cancelled(object.found("cancelled_at"));
            record.not_dead(object.found("completed_at"));
        }
        state => record.require_state(state, &["discarded"]),
    }
    record.put_aside = record.clocks.dead_lettered.as_ref().map(|time| time.source.clone());
    record.count(object, "attempt", Meaning::AttemptsMade);
    record.count(object, "max_attempts", Meaning::Limit);
    record.warn(WarningCode::CompareTheLimit, "max_attempts");
    record.origin(Part::Queue, object.found("queue"));
    record.schema(object.found("worker"), FoundIn::Header);
    record.origin(Part::Worker, object.found("worker"));
    if let Some(meta) = object.object("meta") {
        interruption::check_count(meta.found("rescued"), &mut record);
        read_producer_headers(&mut record, &meta);
    }
    if let Some(errors) = object.get("errors").and_then(Node::items) {
        record.attempts.push(Count {
            path: "errors".into(),
            value: u64::try_from(errors.len()).unwrap_or(u64::MAX),
            meaning: Meaning::ErrorsListed,
            of: None,
        });
        let last = errors.len().checked_sub(1).and_then(|at| errors[at].object(format!("errors[{at}]")));
        failure(last.as_ref(), &mut record);
        interruption::check_history(&errors, &mut record);
        // The Lifeline plugin discards an orphaned job without recording an error.
        if errors.is_empty() && object.value("discarded_at").is_some() {
            interruption::check_count(object.found("attempt"), &mut record);
        }
    }
    Some(record)
}

/// The first line of a Python traceback. With chained exceptions, the last traceback is that of the final error.
const TRACEBACK: &str = "Traceback (most recent call last):\n";

/// Parses the last error. Elixir prints `** (Class) message` before the stack trace; Python prints `Class: message` after it.
fn failure(last: Option<&Object<'_>>, record: &mut Message) {
    let Some(error) = last.and_then(|it| it.found("error")) else { return };
    record.failure.told_by = Some(Teller::Consumer);
    let found = |value: &str| Some(Found { value: value.to_owned(), path: error.path.clone() });
    if let Some((_, last)) = error.value.rsplit_once(TRACEBACK) {
        let lines = last.split_inclusive('\n');
        let frames: usize = lines.take_while(|line| line.starts_with(' ')).map(str::len).sum();
        let words = last[frames..].trim_end();
        let parts = words.split_once(": ");
        record.failure.class = found(parts.map_or(words, |(class, _)| class));
        record.failure.message = found(parts.map_or(words, |(_, message)| message));
        record.failure.stack = found(&error.value);
        return;
    }
    let (first, stack) = error.value.split_once('\n').unwrap_or((&error.value, ""));
    let parts = first.strip_prefix("** (").and_then(|rest| rest.split_once(") "));
    record.failure.class = parts.and_then(|(class, _)| found(class));
    record.failure.message = found(parts.map_or(first, |(_, message)| message));
    record.failure.stack = found(stack).filter(|it| !it.value.is_empty());
}

/// The command that retries the job in place.
fn retry_command(_: &Message, id: &str) -> Result<(Console, String), NoCommand> {
    let is_number = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_digit());
    // `retry_job` returns `:ok` for a missing job, and would run a completed one again.
    let guard = format!("%{{state: \"discarded\"}} = Oban.Repo.get(Oban.config(), Oban.Job, {id})");
    is_number
        .then(|| (Console::Elixir, format!("{guard}; Oban.retry_job({id})")))
        .ok_or(NoCommand::UnsafeName)
}
