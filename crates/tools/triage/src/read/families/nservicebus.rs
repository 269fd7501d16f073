//! Parses NServiceBus messages: a JSON envelope (bare or in SQS), a RabbitMQ message, or headers and a body as plain text.

use super::{Again, Family, content, rabbitmq, sqs};
use crate::read::body::{Body, Layer, Loss};
use crate::read::inside::read_producer_header;
use crate::read::json::{Object, Scalar};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{
    Absence, Doubt, Found, FoundIn, Meaning, Message, Nature, Part, Place, Schema, Sign, System, Teller,
    Variant, WarningCode,
};
use std::borrow::Cow;

pub(super) const FAMILY: Family = Family {
    system: System::NServiceBus,
    name: "NServiceBus",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

const PREFIX: &str = "NServiceBus.";

/// Whether `text` is a block of `Name = value` lines with NServiceBus headers.
pub(crate) fn is_header_text(text: &str) -> bool {
    let first = text.lines().next().unwrap_or_default();
    first.split_once(" = ").is_some_and(|(name, _)| {
        !name.contains(char::is_whitespace) && (name.starts_with(PREFIX) || text.contains("\nNServiceBus."))
    })
}

fn is_envelope(object: &Object<'_>) -> bool {
    let has_headers = object
        .object("Headers")
        .is_some_and(|headers| headers.members().any(|(name, _)| name.starts_with(PREFIX)));
    has_headers && (object.has("Body") || object.has("S3BodyKey"))
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if let Item::Text(text) = item {
        return is_header_text(text).then(|| DetectionReason::line(PREFIX));
    }
    if item.json().is_some_and(is_envelope) {
        return Some(DetectionReason::fields("Headers"));
    }
    if let Some(headers) = rabbitmq::as_message(item).and_then(rabbitmq::headers) {
        let (name, _) = headers.members().find(|(name, _)| name.starts_with(PREFIX))?;
        return Some(DetectionReason::header(headers.path_of(name)));
    }
    sqs::as_message(item)?;
    if sqs::attribute(item, "NServiceBus.AmazonSQS.Headers").is_some() {
        return Some(DetectionReason::header("MessageAttributes['NServiceBus.AmazonSQS.Headers']"));
    }
    is_envelope(item.inner()?).then(|| DetectionReason::fields("Body.Headers"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let record = |variant| Message::new(place, System::NServiceBus, variant);
    let object = match item {
        Item::Text(text) => return text_record(text, record(Variant::HeaderText)),
        Item::Json(object, _) => object,
    };
    if is_envelope(object) {
        let mut record = record(Variant::Plain);
        envelope(object, &mut record, &[]);
        return Some(record);
    }
    if let Some(headers) = rabbitmq::headers(object) {
        let mut record = record(Variant::InRabbitmq);
        rabbitmq::read_common(object, &mut record)?;
        read_headers(&Headers::of(&headers), &mut record);
        return Some(record);
    }
    let wire = sqs::wire_body(item)?;
    let mut record = record(Variant::InSqs);
    sqs::read_common(item, &wire, &mut record, Meaning::ViewsOfTheDeadLetterQueue);
    record.clocks.dead_lettered = sqs::sent(item, &mut record);
    if sqs::has_source(item) {
        sqs::source(item, &mut record);
    }
    if let Some(headers) = sqs::attribute(item, "NServiceBus.AmazonSQS.Headers") {
        record.body = Content::Body(wire);
        read_headers(&Headers::of(&Object::of(&headers.value, headers.path)?), &mut record);
    } else {
        envelope(
            &Object::of(wire.text()?, "Body")?,
            &mut record,
            &[Layer::JsonString, Layer::HeadersEnvelope],
        );
        // The transport fetches the body from S3, so the envelope is all that a redrive sends.
        if record.nature == Nature::Pointer {
            (record.nature, record.body) = (Nature::Message, Content::Body(wire.clone()));
            for warning in record.warnings.iter_mut().filter(|it| it.code == WarningCode::PointerOnly) {
                warning.code = WarningCode::BodyInS3;
            }
        }
        record.envelope = Some(wire);
    }
    record.operation(object.found("MessageId"), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    Some(record)
}

/// Reads a JSON envelope: headers, and either a base64 body or the S3 key of a large body.
fn envelope(object: &Object<'_>, record: &mut Message, layers: &[Layer]) {
    let body = object.get("Body").filter(|node| node.text().is_none_or(|text| !text.value.is_empty()));
    match (body, object.found("S3BodyKey")) {
        (Some(node), _) => {
            let body = Body::base64(node).map(|body| body.with_layers(layers).at(object.path_of("Body")));
            record.body = content(body);
        }
        (None, Some(key)) => {
            record.nature = Nature::Pointer;
            record.body = Content::Absent(Absence::PointerOnly);
            record.warn(WarningCode::PointerOnly, key.path);
        }
        (None, None) => {
            let empty = Body::exact(Vec::new(), vec![Layer::Base64]);
            record.body = Content::Body(empty.with_layers(layers).at(object.path_of("Body")));
        }
    }
    if let Some(headers) = object.object("Headers") {
        read_headers(&Headers::of(&headers), record);
    }
}

/// Parses `Name = value` lines, a blank line and the body. Any other line continues the previous value, as does a blank line
/// inside an exception's text.
fn text_record(text: &str, mut record: Message) -> Option<Message> {
    let mut headers: Vec<(Cow<'_, str>, Scalar<'_>)> = Vec::new();
    let mut rest = text;
    let last_header = text.rfind("\nNServiceBus.").unwrap_or(0);
    while let Some((line, after)) = rest.split_once('\n') {
        let line = line.trim_end();
        rest = after;
        let is_last = text.len() - after.len() > last_header;
        if line.is_empty() && (is_last || after.trim_start().starts_with(['{', '[', '<'])) {
            break;
        }
        match (line.split_once(" = "), headers.last_mut()) {
            (Some((name, value)), _) if !name.contains(char::is_whitespace) => {
                let scalar =
                    Scalar { value: value.to_owned().into(), path: name.to_owned(), is_string: true };
                headers.push((Cow::Borrowed(name), scalar));
            }
            (_, Some((_, scalar))) => {
                let value = scalar.value.to_mut();
                value.push('\n');
                value.push_str(line);
            }
            (_, None) => return None,
        }
    }
    // Line breaks at the end belong to the text, not to the body.
    let body = rest.trim_end_matches(['\n', '\r']);
    let mut body = Body::exact(body.as_bytes().to_vec(), vec![Layer::TextAfterHeaders]).at("body");
    // Headers after the body belong to another message, so the end of this body is unknown.
    if body.text().is_some_and(|text| text.contains('\u{fffd}') || text.contains("\nNServiceBus.")) {
        body.lose(Loss::ShownAsText);
    }
    record.body =
        if body.length == 0 { Content::Absent(Absence::NotInTheExport) } else { Content::Body(body) };
    read_headers(&Headers(headers), &mut record);
    Some(record)
}

struct Headers<'a>(Vec<(Cow<'a, str>, Scalar<'a>)>);

impl<'a> Headers<'a> {
    fn of(object: &Object<'a>) -> Self {
        // Iterate over the members: looking up each header by name would be quadratic.
        let headers = object.members().filter_map(|(name, node)| {
            let (value, is_string) = (node.scalar()?, node.is_string());
            Some((name.to_owned().into(), Scalar { value, path: object.path_of(name), is_string }))
        });
        Headers(headers.collect())
    }

    fn scalar(&self, name: &str) -> Option<&Scalar<'a>> {
        self.0
            .iter()
            .rev()
            .find(|(it, scalar)| it == name && !scalar.value.is_empty())
            .map(|(_, scalar)| scalar)
    }

    fn found(&self, name: &str) -> Option<Found> {
        self.scalar(name).cloned().map(Found::from)
    }
}

fn read_headers(headers: &Headers<'_>, record: &mut Message) {
    let declared = Some(Unit::NServiceBus);
    record.clocks.created = headers
        .scalar("NServiceBus.TimeSent")
        .and_then(|it| record.time_of(it, declared, Some(Trap::SetByTheProducer)));
    record.clocks.last_attempt = headers
        .scalar("NServiceBus.TimeOfFailure")
        .and_then(|it| record.time_of(it, declared, Some(Trap::FailureTime)));
    for name in ["NServiceBus.FLRetries", "NServiceBus.Retries"] {
        if let Some(scalar) = headers.scalar(name) {
            record.count_of(scalar, Meaning::Retries, None);
        }
    }
    if record.broker_id.is_none() {
        record.broker_id = headers.found("NServiceBus.MessageId");
    }
    record.operation(headers.found("NServiceBus.MessageId"), FoundIn::Header, Some(Doubt::ChangesOnEdit));
    record.operation(headers.found("NServiceBus.CorrelationId"), FoundIn::Header, Some(Doubt::MayBeShared));
    if let Some(types) = headers.found("NServiceBus.EnclosedMessageTypes") {
        // The first entry is the concrete type. The rest are its base types and interfaces.
        let value = types.value.split(';').next().unwrap_or_default().trim().to_owned();
        record.schemas.push(Schema::of(Found { value, path: types.path }, FoundIn::Header));
    }
    record.failure.class = headers.found("NServiceBus.ExceptionInfo.ExceptionType");
    record.failure.message = headers.found("NServiceBus.ExceptionInfo.Message");
    record.failure.stack = headers.found("NServiceBus.ExceptionInfo.StackTrace");
    record.failure.told_by = Some(Teller::Consumer);
    let failed = headers.found("NServiceBus.FailedQ");
    record.put_aside = record.failure.class.as_ref().or(failed.as_ref()).map(|found| found.path.clone());
    // `ProcessingEnded` without a failure marks an audit copy of a message that was processed.
    record.not_dead(headers.found("NServiceBus.ProcessingEnded").filter(|_| record.put_aside.is_none()));
    record.origin(Part::Queue, failed);
    record.origin(Part::Endpoint, headers.found("NServiceBus.ProcessingEndpoint"));
    if let Content::Body(body) = &mut record.body
        && let Some(content_type) = headers.found("NServiceBus.ContentType")
    {
        body.content_type = Some(content_type.value);
    }
    for (name, scalar) in &headers.0 {
        let found = Found::from(scalar.clone());
        if let Some(rest) = name.strip_prefix("ServiceControl.") {
            let sign = if rest == "EditOf" { Sign::EditedCopy } else { Sign::RetriedFromServiceControl };
            record.sign(sign, found.path, found.value);
        } else if !name.starts_with(PREFIX) {
            read_producer_header(record, name, found);
        }
    }
}
