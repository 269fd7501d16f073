//! Recognizes Kafka tool output that cannot be parsed reliably, so that the error can suggest a better export command.

use super::header::has_dead_letter_header;
use super::line::{is_count, start};
use crate::{Export, ReadErrorCode, System};

/// How many leading bytes are inspected: enough for the first record.
const HEAD: usize = 16_384;

/// The error code for input in which no record was read; `None` if it does not look like the output of a Kafka tool.
pub(crate) fn unsupported_output(text: &str, wanted: Option<System>) -> Option<ReadErrorCode> {
    let head = text[..text.floor_char_boundary(HEAD)].trim_start();
    if head.contains("ConsumerRecord(topic") {
        return Some(ReadErrorCode::KafkaRecordInALog);
    }
    if start(head).is_some() {
        return Some(ReadErrorCode::KafkaFieldsNotApart);
    }
    let is_labelled =
        |label: &str| head.match_indices(label).any(|(at, _)| is_number(&head[at + label.len()..]));
    // The output of ksqlDB's `PRINT`.
    if head.contains("rowtime: ") && head.contains(", value: ") {
        return Some(ReadErrorCode::KafkaFieldsLabelled);
    }
    let is_json = head.starts_with(['{', '[']);
    // "] at offset " comes from the example format in kcat's help.
    if !is_json && is_labelled("ffset") && (is_labelled("artition") || head.contains("] at offset ")) {
        return Some(ReadErrorCode::KafkaFieldsLabelled);
    }
    // Without a metadata prefix, the line may start with any header, so search all of it.
    if !is_json && has_dead_letter_header(head) {
        return Some(ReadErrorCode::KafkaFieldsNotApart);
    }
    let has_count = text.trim_end().rsplit('\n').next().is_some_and(is_count);
    let is_of_another =
        || Export::open(text.as_bytes(), None).is_ok_and(|export| export.messages().any(|it| it.is_ok()));
    let is_alone = has_count || wanted == Some(System::Kafka) && !is_of_another();
    is_alone.then_some(ReadErrorCode::KafkaValuesOnly)
}

/// Whether `text` starts with a digit after any separators.
fn is_number(text: &str) -> bool {
    text.trim_start_matches([' ', ':', '=', '\t']).starts_with(|it: char| it.is_ascii_digit())
}
