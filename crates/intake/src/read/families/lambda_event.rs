//! Messages of SQS as a Lambda function is given them, and logs them: the same fields in small letters.

use crate::read::json::Object;
use crate::{Message, Part};

/// What begins the event; in a log it stands behind a time and the id of the request.
pub(crate) const START: &str = "{\"Records\":";

/// Ignores the case of names in an SQS message from a Lambda event or the Java SDK.
pub(crate) fn spelled(object: Object<'_>) -> Object<'_> {
    let is_camel_case = (object.has("eventSource") || object.has("receiptHandle")) && object.has("body");
    if is_camel_case { object.ignoring_case() } else { object }
}

/// Adds the queue that the function read; whether that is the source or the dead-letter queue is not said.
pub(crate) fn add_queue(object: &Object<'_>, record: &mut Message) {
    if object.has("eventSource") {
        record.origin(Part::Endpoint, object.found("eventSourceARN"));
    }
}
