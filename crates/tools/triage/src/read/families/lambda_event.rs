//! Supports SQS messages inside a Lambda event, where the field names are in camel case.

use crate::read::json::Object;
use crate::{Message, Part};

/// The start of an event. In a log line, it follows the timestamp and the request ID.
pub(crate) const START: &str = "{\"Records\":";

/// Makes key lookups case-insensitive if `object` is a camel-case SQS message, as from a Lambda event or the Java SDK.
pub(crate) fn ignore_case_if_camel(object: Object<'_>) -> Object<'_> {
    let is_camel_case = (object.has("eventSource") || object.has("receiptHandle")) && object.has("body");
    if is_camel_case { object.ignoring_case() } else { object }
}

/// Records the queue that triggered the function. The event does not say whether that is the source queue or the DLQ.
pub(crate) fn add_queue(object: &Object<'_>, record: &mut Message) {
    if object.has("eventSource") {
        record.origin(Part::Endpoint, object.found("eventSourceARN"));
    }
}
