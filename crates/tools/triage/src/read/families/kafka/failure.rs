//! Reads a Kafka dead letter's origin and failure details from its headers.

use super::header::{Header, first, found, number};
use crate::read::json::Scalar;
use crate::read::time::{Trap, Unit};
use crate::{Found, Meaning, Message, Part, Sign, Teller, Variant, WarningCode};

/// The header prefixes of Spring Kafka's recoverer, its retry topics, and the Spring Cloud Stream binder.
const SPRING_PREFIXES: [&str; 3] = ["kafka_dlt-", "kafka_", "x-"];

pub(super) fn read(headers: &[Header<'_>], record: &mut Message) {
    match record.variant {
        Variant::Connect => read_text_headers("__connect.errors.", headers, record),
        Variant::Streams => read_text_headers("__streams.errors.", headers, record),
        Variant::ShareGroup => read_text_headers("__dlq.errors.", headers, record),
        // An application's own headers may have this prefix too, but Quarkus always includes the offset.
        Variant::Quarkus if first(headers, "dead-letter-", "offset").is_some() => {
            read_text_headers("dead-letter-", headers, record);
        }
        Variant::SpringKafka | Variant::SpringCloudStream => spring(headers, record),
        _ => {}
    }
}

/// Reads the headers of Connect, Streams, Quarkus and share groups, which write all values as text, including numbers.
fn read_text_headers(start: &str, headers: &[Header<'_>], record: &mut Message) {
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
    let is_broker = record.variant == Variant::ShareGroup;
    record.failure.told_by = Some(if is_broker { Teller::Broker } else { Teller::Consumer });
    if let Some(Found { value, path }) = found("delivery.count") {
        let count = Scalar { value: value.into(), path, is_string: true };
        record.count_of(&count, Meaning::Deliveries, None);
    }
    detect_repeated_origin(start, "topic", headers, record);
}

fn spring(headers: &[Header<'_>], record: &mut Message) {
    let text_header = |name: &str| SPRING_PREFIXES.iter().find_map(|start| found(headers, start, name));
    let numbered = |name: &str| SPRING_PREFIXES.iter().find_map(|start| first(headers, start, name));
    // Key deserialization failures use separate `key-exception-` headers.
    record.failure.class = text_header("exception-cause-fqcn")
        .or_else(|| text_header("exception-fqcn"))
        .or_else(|| text_header("key-exception-fqcn"));
    record.failure.message = text_header("exception-message")
        .or_else(|| text_header("exception-cause-message"))
        .or_else(|| text_header("key-exception-message"));
    record.failure.stack =
        text_header("exception-stacktrace").or_else(|| text_header("key-exception-stacktrace"));
    record.failure.told_by = Some(Teller::Consumer);
    record.origin(Part::Topic, text_header("original-topic"));
    for (part, name, width) in
        [(Part::Partition, "original-partition", 4), (Part::Offset, "original-offset", 8)]
    {
        let number = numbered(name).and_then(|header| number(header, width, record));
        record.origin(part, number.map(Found::from));
    }
    record.origin(Part::Group, text_header("original-consumer-group"));
    let by_broker = text_header("original-timestamp-type").is_some_and(|it| it.value == "LogAppendTime");
    let time = numbered("original-timestamp")
        .and_then(|header| number(header, 8, record))
        .or_else(|| number(first(headers, "retry_topic-", "original-timestamp")?, 0, record));
    if let Some(time) = time {
        let trap = by_broker.then_some(Trap::AcceptedByTheBroker);
        record.clocks.created = record.time_of(&time, Some(Unit::EpochMilliseconds), trap);
    }
    let attempts = first(headers, "retry_topic-", "attempts").and_then(|header| number(header, 4, record));
    if let Some(mut next) = attempts {
        // The header has the number of the next attempt, so subtract one.
        let ended = next.value.parse::<u64>().map_or(0, |next| next.saturating_sub(1));
        next.value = ended.to_string().into();
        record.count_of(&next, Meaning::AttemptsMade, None);
        record.warn(WarningCode::CountTravelsWithTheMessage, next.path);
    }
    let deliveries = first(headers, "kafka_", "deliveryAttempt").and_then(|header| number(header, 4, record));
    if let Some(deliveries) = deliveries {
        record.count_of(&deliveries, Meaning::Deliveries, None);
    }
    for start in SPRING_PREFIXES {
        detect_repeated_origin(start, "original-topic", headers, record);
    }
}

/// Records each repeat of an origin header as a sign of a redrive. The header is added each time the record is dead-lettered.
fn detect_repeated_origin(start: &str, end: &str, headers: &[Header<'_>], record: &mut Message) {
    let places = headers.iter().filter(|header| header.name.strip_prefix(start) == Some(end));
    for again in places.skip(1) {
        if let Some(text) = again.text() {
            record.sign(Sign::OriginalHeadersRepeated, again.path.as_str(), text);
        }
    }
}
