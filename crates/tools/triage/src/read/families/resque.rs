//! A failed job of Resque.

use super::{Again, Family, active_job};
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Scalar};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{Found, FoundIn, Message, Part, Place, Sign, System, Teller, Variant, WarningCode};
use std::borrow::Cow;

pub(super) const FAMILY: Family =
    Family { system: System::Resque, name: "Resque", recognizes, read, again: Again::NoTool, pieces: None };

const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["payload", "exception", "worker", "failed_at"]).then(|| DetectionReason::fields("worker"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let payload = object.object("payload")?;
    let mut record = Message::new(place, System::Resque, Variant::Plain);
    let arguments = payload.get("args")?;
    record.body = Content::Body(Body::span(arguments, Loss::KeptAsData).at("payload.args"));
    let wrapped = arguments.items().and_then(|items| items.first()?.object("payload.args[0]"));
    if let Some(job) = wrapped.filter(active_job::is_job) {
        record.variant = Variant::ActiveJob;
        active_job::read(&job, &mut record);
    } else {
        record.schema(payload.found("class"), FoundIn::Header);
        record.origin(Part::Worker, payload.found("class"));
    }
    if let Some(failed) = object.scalar("failed_at") {
        let failed = Scalar { value: Cow::Owned(sortable(&failed.value)), ..failed };
        record.clocks.dead_lettered = record.time_of(&failed, None, None);
    }
    // The failed list contains only failures, but it keeps a job after a retry.
    record.put_aside = Some("failed_at".to_owned());
    if let Some(retried) = object.found("retried_at") {
        record.sign(Sign::Replay, retried.path, retried.value);
    }
    record.origin(Part::Queue, object.found("queue"));
    record.failure.class = object.found("exception");
    record.failure.message = object.found("error");
    record.failure.told_by = Some(Teller::Consumer);
    let lines = object.get("backtrace").and_then(Node::items).unwrap_or_default();
    let lines: Vec<_> = lines.iter().filter_map(|line| line.scalar()).collect();
    let stack = Found { value: lines.join("\n"), path: "backtrace".to_owned() };
    record.failure.stack = Some(stack).filter(|stack| !stack.value.is_empty());
    // The worker was killed while the job ran.
    if record.failure.class.as_ref().is_some_and(|class| class.value.ends_with("DirtyExit")) {
        record.warn(WarningCode::ConsumerMayHaveRun, "exception");
    }
    Some(record)
}

/// Converts `Thu, 12 Mar 2026 11:59:58 +0000` and `2026/03/12 11:59:58 UTC` to a year-first format that `read_time` accepts.
fn sortable(text: &str) -> String {
    let parts: Vec<&str> = text.split_whitespace().collect();
    let [_, day, month, year, time, zone] = parts[..] else { return text.replace('/', "-") };
    let month = MONTHS.iter().zip(1..).find(|(name, _)| **name == month).map_or(0, |(_, number)| number);
    format!("{year}-{month:02}-{day:0>2}T{time}{zone}")
}
