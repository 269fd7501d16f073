//! Parses AWS Lambda failures: destination records (bare or in SQS), pointers to stream batches, and messages in a function's DLQ.

use super::{Again, Family, sqs};
use crate::read::body::{Body, Loss};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{
    Absence, Doubt, FoundIn, Meaning, Message, Nature, Part, Place, System, Teller, Variant, WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::Lambda,
    name: "AWS Lambda",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

const BATCHES: [&str; 5] =
    ["KinesisBatchInfo", "DDBStreamBatchInfo", "KafkaBatchInfo", "MSKBatchInfo", "BatchInfo"];

fn is_destination(object: &Object<'_>) -> bool {
    object.object("requestContext").is_some_and(|it| it.has("condition"))
}

/// Whether the message is from a function's DLQ, which has the original event and three attributes. SNS adds the same
/// attributes, but its error code is a name, not an HTTP status.
fn is_function_queue(item: &Item<'_>) -> bool {
    item.message_attributes().is_some_and(|it| it.has("RequestID") && it.has("ErrorCode"))
        && sqs::attribute(item, "ErrorCode").is_none_or(|code| code.value.parse::<u16>().is_ok())
}

/// The notification in the event with which SNS invokes a function. That event always has one record.
pub(crate) fn notification<'a>(event: &Object<'a>) -> Option<Object<'a>> {
    let records = event.get("Records")?.items()?;
    records.first().filter(|_| records.len() == 1)?.object("")?.object("Sns")
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if item.json().is_some_and(is_destination) {
        return Some(DetectionReason::fields("requestContext.condition"));
    }
    sqs::as_message(item).filter(|_| !sqs::has_source(item))?;
    if is_function_queue(item) {
        return Some(DetectionReason::header("MessageAttributes.ErrorCode"));
    }
    is_destination(item.inner()?).then(|| DetectionReason::fields("Body.requestContext.condition"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    if is_destination(object) {
        let mut record = Message::new(place, System::Lambda, Variant::Invocation);
        destination(object, &mut record);
        return Some(record);
    }
    let wire = sqs::wire_body(item)?;
    let mut record = Message::new(place, System::Lambda, Variant::InSqs);
    sqs::read_common(item, &wire, &mut record, Meaning::ViewsOfTheDeadLetterQueue);
    record.clocks.dead_lettered = sqs::sent(item, &mut record);
    if is_function_queue(item) {
        let attribute = |name: &str| sqs::attribute(item, name);
        record.failure.class = attribute("ErrorCode");
        record.put_aside = record.failure.class.as_ref().map(|found| found.path.clone());
        record.failure.message = attribute("ErrorMessage");
        record.failure.told_by = Some(Teller::Transport);
        record.operation(attribute("RequestID"), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
        record.body = Content::Body(wire);
    } else {
        // The wrapper only describes the failure. A redrive sends just the event, so no envelope is kept.
        destination(&Object::of(wire.text()?, "Body")?, &mut record);
    }
    record.operation(object.found("MessageId"), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    Some(record)
}

fn destination(object: &Object<'_>, record: &mut Message) {
    if let Some(context) = object.object("requestContext") {
        record.broker_id = context.found("requestId");
        record.operation(context.found("requestId"), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
        record.origin(Part::Function, context.found("functionArn"));
        record.failure.condition = context.found("condition");
        // An on-success destination uses the same format.
        let given_up = record.failure.condition.as_ref().filter(|condition| condition.value != "Success");
        record.put_aside = given_up.map(|condition| condition.path.clone());
        record.not_dead(context.found("condition").filter(|it| it.value == "Success"));
        record.count(&context, "approximateInvokeCount", Meaning::Runs);
    }
    record.clocks.last_attempt =
        record.time(object, "timestamp", Some(Unit::Rfc3339), Some(Trap::FailureTime));
    record.failure.told_by = Some(Teller::Transport);
    let response = object.object("responseContext");
    record.failure.class = response.as_ref().and_then(|it| it.found("functionError"));
    if let Some(payload) = object.object("responsePayload") {
        record.failure.class = payload.found("errorType").or(record.failure.class.take());
        record.failure.message = payload.found("errorMessage");
        record.failure.told_by = Some(Teller::Consumer);
    }
    if response.is_some_and(|it| it.has("functionError")) {
        record.warn(WarningCode::ConsumerMayHaveRun, object.path_of("responseContext.functionError"));
    }
    if let Some(payload) = object.raw("requestPayload") {
        let body = Body::span(payload, Loss::ParsedByTheTool).at(object.path_of("requestPayload"));
        record.body = Content::Body(body);
    }
    if let Some((name, batch)) = BATCHES.iter().find_map(|name| Some((*name, object.object(name)?))) {
        record.variant =
            if record.variant == Variant::Invocation { Variant::StreamBatch } else { record.variant };
        record.nature = Nature::Pointer;
        record.body = Content::Absent(Absence::PointerOnly);
        record.warn(WarningCode::PointerOnly, object.path_of(name));
        record.count(&batch, "batchSize", Meaning::BatchSize);
        let trap = Some(Trap::AcceptedByTheBroker);
        record.clocks.created =
            record.time(&batch, "approximateArrivalOfFirstRecord", Some(Unit::Rfc3339), trap);
        record.origin(Part::Stream, batch.found("streamArn"));
        record.origin(Part::Shard, batch.found("shardId"));
        record.origin(Part::RangeStart, batch.found("startSequenceNumber"));
        record.origin(Part::RangeEnd, batch.found("endSequenceNumber"));
    }
}
