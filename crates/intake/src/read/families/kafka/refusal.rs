//! Texts of Kafka's tools that hold no record as it was sent: each is known by its look, and its code says what to run instead.

use super::header::has_dead_letter_header;
use super::line::{is_count, start};
use crate::{Export, ReadErrorCode, System};

/// How much of a text is looked at, in bytes: enough for its first record.
const HEAD: usize = 16_384;

/// What a text is of which no record was read; `None` where it is of no tool of Kafka's.
pub(crate) fn unsupported_output(text: &str, wanted: Option<System>) -> Option<ReadErrorCode> {
    let head = text[..text.floor_char_boundary(HEAD)].trim_start();
    if head.contains("ConsumerRecord(topic") {
        return Some(ReadErrorCode::KAFKA_RECORD_IN_A_LOG);
    }
    if start(head).is_some() {
        return Some(ReadErrorCode::KAFKA_FIELDS_NOT_APART);
    }
    let is_labelled =
        |label: &str| head.match_indices(label).any(|(at, _)| is_number(&head[at + label.len()..]));
    // What ksqlDB's PRINT shows.
    if head.contains("rowtime: ") && head.contains(", value: ") {
        return Some(ReadErrorCode::KAFKA_FIELDS_LABELLED);
    }
    let is_json = head.starts_with(['{', '[']);
    // The second is the example in kcat's own help.
    if !is_json && is_labelled("ffset") && (is_labelled("artition") || head.contains("] at offset ")) {
        return Some(ReadErrorCode::KAFKA_FIELDS_LABELLED);
    }
    // Where nothing stands before the headers, the first of them may be any.
    if !is_json && has_dead_letter_header(head) {
        return Some(ReadErrorCode::KAFKA_FIELDS_NOT_APART);
    }
    let has_count = text.trim_end().rsplit('\n').next().is_some_and(is_count);
    let is_of_another =
        || Export::open(text.as_bytes(), None).is_ok_and(|export| export.messages().any(|it| it.is_ok()));
    let is_alone = has_count || wanted == Some(System::KAFKA) && !is_of_another();
    is_alone.then_some(ReadErrorCode::KAFKA_VALUES_ONLY)
}

/// Whether a number stands behind a label, whatever stands between them.
fn is_number(text: &str) -> bool {
    text.trim_start_matches([' ', ':', '=', '\t']).starts_with(|it: char| it.is_ascii_digit())
}
