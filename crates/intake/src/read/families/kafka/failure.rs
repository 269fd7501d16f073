//! What the headers of a dead letter say: where it came from, and why it was put aside.

use super::header::{Header, first, found, number};
use crate::read::json::Scalar;
use crate::read::time::{Trap, Unit};
use crate::{Found, Meaning, Message, Part, Sign, Teller, VariantId, WarningCode};

/// What Spring's recoverer, its retry topics and the stream binder put before the same names.
const SPRINGS: [&str; 3] = ["kafka_dlt-", "kafka_", "x-"];

pub(super) fn read(headers: &[Header<'_>], record: &mut Message) {
    match record.variant {
        VariantId::CONNECT => written_as_text("__connect.errors.", headers, record),
        VariantId::STREAMS => written_as_text("__streams.errors.", headers, record),
        VariantId::SHARE_GROUP => written_as_text("__dlq.errors.", headers, record),
        // A program's own header may begin so, too; but Quarkus always names the place.
        VariantId::QUARKUS if first(headers, "dead-letter-", "offset").is_some() => {
            written_as_text("dead-letter-", headers, record);
        }
        VariantId::SPRING_KAFKA | VariantId::SPRING_CLOUD_STREAM => spring(headers, record),
        _ => {}
    }
}

/// Connect, Streams, Quarkus and the broker write every value as text, numbers too.
fn written_as_text(start: &str, headers: &[Header<'_>], record: &mut Message) {
    let found = |name: &str| found(headers, start, name);
    for (part, name) in [
        (Part::Topic, "topic"),
        (Part::Partition, "partition"),
        (Part::Offset, "offset"),
        (Part::Group, "group"),
        (Part::Connector, "connector.name"),
        (Part::Stage, "stage"),
    ] {
        record.origin(part, found(name));
    }
    record.failure.class = found("exception.class.name")
        .or_else(|| found("exception"))
        .or_else(|| found("exception-class-name"));
    record.failure.message =
        found("exception.message").or_else(|| found("message")).or_else(|| found("reason"));
    record.failure.stack = found("exception.stacktrace").or_else(|| found("stacktrace"));
    let is_broker = record.variant == VariantId::SHARE_GROUP;
    record.failure.told_by = Some(if is_broker { Teller::Broker } else { Teller::Consumer });
    if let Some(Found { value, path }) = found("delivery.count") {
        let count = Scalar { value: value.into(), path, is_string: true };
        record.count_of(&count, Meaning::Deliveries, None);
    }
    look_for_repeated(start, "topic", headers, record);
}

fn spring(headers: &[Header<'_>], record: &mut Message) {
    let told = |name: &str| SPRINGS.iter().find_map(|start| found(headers, start, name));
    let numbered = |name: &str| SPRINGS.iter().find_map(|start| first(headers, start, name));
    // A key that could not be read has names of its own.
    record.failure.class = told("exception-cause-fqcn")
        .or_else(|| told("exception-fqcn"))
        .or_else(|| told("key-exception-fqcn"));
    record.failure.message = told("exception-message")
        .or_else(|| told("exception-cause-message"))
        .or_else(|| told("key-exception-message"));
    record.failure.stack = told("exception-stacktrace").or_else(|| told("key-exception-stacktrace"));
    record.failure.told_by = Some(Teller::Consumer);
    record.origin(Part::Topic, told("original-topic"));
    for (part, name, width) in
        [(Part::Partition, "original-partition", 4), (Part::Offset, "original-offset", 8)]
    {
        let number = numbered(name).and_then(|header| number(header, width, record));
        record.origin(part, number.map(Found::from));
    }
    record.origin(Part::Group, told("original-consumer-group"));
    let by_broker = told("original-timestamp-type").is_some_and(|it| it.value == "LogAppendTime");
    let time = numbered("original-timestamp")
        .and_then(|header| number(header, 8, record))
        .or_else(|| number(first(headers, "retry_topic-", "original-timestamp")?, 0, record));
    if let Some(time) = time {
        let trap = by_broker.then_some(Trap::AcceptedByTheBroker);
        record.clocks.created = record.time_of(&time, Some(Unit::EpochMilliseconds), trap);
    }
    let attempts = first(headers, "retry_topic-", "attempts").and_then(|header| number(header, 4, record));
    if let Some(mut next) = attempts {
        // It is the number of the try that would come next.
        let ended = next.value.parse::<u64>().map_or(0, |next| next.saturating_sub(1));
        next.value = ended.to_string().into();
        record.count_of(&next, Meaning::AttemptsMade, None);
        record.warn(WarningCode::COUNT_TRAVELS_WITH_THE_MESSAGE, next.path);
    }
    let deliveries = first(headers, "kafka_", "deliveryAttempt").and_then(|header| number(header, 4, record));
    if let Some(deliveries) = deliveries {
        record.count_of(&deliveries, Meaning::Deliveries, None);
    }
    for start in SPRINGS {
        look_for_repeated(start, "original-topic", headers, record);
    }
}

/// A header that names the original place stands once for each time that the record was put aside.
fn look_for_repeated(start: &str, end: &str, headers: &[Header<'_>], record: &mut Message) {
    let places = headers.iter().filter(|header| header.name.strip_prefix(start) == Some(end));
    for again in places.skip(1) {
        if let Some(text) = again.text() {
            record.sign(Sign::OriginalHeadersRepeated, again.path.as_str(), text);
        }
    }
}
