//! Parses Amazon EventBridge dead letters in SQS. The body is the event, and the message attributes describe the failure.

use super::{Again, Family, sqs};
use crate::read::body::Loss;
use crate::read::envelope::Envelope;
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{Doubt, FoundIn, Meaning, Message, Part, Place, Sign, System, Teller, Variant, WarningCode};

pub(super) const FAMILY: Family = Family {
    system: System::EventBridge,
    name: "Amazon EventBridge",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

pub(super) const ENVELOPE: Envelope = Envelope {
    marks: &["detail-type", "source", "detail"],
    payload: "detail",
    added: &["version", "id", "account", "time", "region", "resources", "replay-name"],
};

/// Error codes meaning that the last attempt did not invoke the target.
const NOT_REACHED: [&str; 2] = ["NO_PERMISSIONS", "NO_RESOURCE"];

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let attributes =
        sqs::as_message(item).and(item.message_attributes()).filter(|_| !sqs::has_source(item))?;
    let name = ["RULE_ARN", "TARGET_ARN", "SCHEDULE_ARN"].into_iter().find(|name| attributes.has(name))?;
    Some(DetectionReason::header(attributes.path_of(name)))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut wire = sqs::wire_body(item)?;
    let mut record = Message::new(place, System::EventBridge, Variant::InSqs);
    sqs::read_common(item, &wire, &mut record, Meaning::ViewsOfTheDeadLetterQueue);
    record.clocks.dead_lettered = sqs::sent(item, &mut record);
    let attribute = |name: &str| sqs::attribute(item, name);
    record.origin(Part::Rule, attribute("RULE_ARN").or_else(|| attribute("SCHEDULE_ARN")));
    record.origin(Part::Target, attribute("TARGET_ARN"));
    record.failure.class = attribute("ERROR_CODE");
    record.failure.message = attribute("ERROR_MESSAGE");
    record.failure.condition = attribute("EXHAUSTED_RETRY_CONDITION");
    record.failure.told_by = Some(Teller::Transport);
    record.put_aside = record.failure.class.as_ref().map(|found| found.path.clone());
    let attributes = item.message_attributes()?;
    let retries =
        attributes.object("RETRY_ATTEMPTS").and_then(|it| record.count(&it, "StringValue", Meaning::Retries));
    let code = record.failure.class.clone();
    match code {
        Some(code) if retries == Some(0) && NOT_REACHED.contains(&code.value.as_str()) => {
            record.warn(WarningCode::ConsumerNotReached, code.path);
        }
        Some(code) => record.warn(WarningCode::ConsumerMayHaveRun, code.path),
        None => {}
    }
    if attribute("IS_PAYLOAD_TRUNCATED").is_some_and(|it| it.value.eq_ignore_ascii_case("true")) {
        wire.lose(Loss::Truncated);
    }
    if let Some(event) = wire.text().and_then(|text| Object::of(text, "Body")) {
        record.clocks.created =
            record.time(&event, "time", Some(Unit::Rfc3339), Some(Trap::SetByTheProducer));
        record.schema(event.found("detail-type"), FoundIn::Header);
        record.operation(event.found("id"), FoundIn::Header, None);
        if let Some(replay) = event.found("replay-name") {
            record.sign(Sign::Replay, replay.path, replay.value);
        }
    }
    record.operation(object.found("MessageId"), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    record.body = Content::Body(wire);
    Some(record)
}
