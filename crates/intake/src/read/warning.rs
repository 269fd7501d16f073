//! Warnings about a message's fields.

use crate::read::id::open_ids;
use serde::Serialize;

/// Something to know before relying on a field.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MessageWarning {
    /// The kind of warning.
    pub code: WarningCode,
    /// The path of the field.
    pub path: String,
}

open_ids! {
    /// A kind of warning. The `report` crate has a sentence for each.
    WarningCode {
        DUPLICATE_MEMBER = "duplicate_member",
        NOT_A_TIME = "not_a_time",
        NOT_A_COUNT = "not_a_count",
        UNIT_IS_NOT_THE_DECLARED_ONE = "unit_is_not_the_declared_one",
        ATTRIBUTES_MISSING = "attributes_missing",
        SENT_AFTER_A_TIME_IN_THE_BODY = "sent_after_a_time_in_the_body",
        REPLACEMENT_CHARACTERS = "replacement_characters",
        LONE_SURROGATE = "lone_surrogate",
        BODY_IS_NOT_UTF8 = "body_is_not_utf8",
        LENGTH_IS_NOT_THE_DECLARED_ONE = "length_is_not_the_declared_one",
        SOURCE_MISSING = "source_missing",
        COUNT_RESTARTS_ON_REPUBLISH = "count_restarts_on_republish",
        REASON_MISSING = "reason_missing",
        HEADERS_WERE_MERGED = "headers_were_merged",
        BINARY_HEADER_IS_A_GUESS = "binary_header_is_a_guess",
        HEADER_NOT_READABLE = "header_not_readable",
        CONSUMER_NOT_REACHED = "consumer_not_reached",
        CONSUMER_MAY_HAVE_RUN = "consumer_may_have_run",
        JOB_CANCELLED = "job_cancelled",
        JOB_MAY_HAVE_SUCCEEDED = "job_may_have_succeeded",
        JOB_ID_MISSING = "job_id_missing",
        BODY_NOT_SERIALIZED = "body_not_serialized",
        BODY_PARSED = "body_parsed",
        POINTER_ONLY = "pointer_only",
        ACTS_ON_A_RANGE = "acts_on_a_range",
        NOT_RETRYABLE = "not_retryable",
        MANUAL_RETRIES_ARE_INVISIBLE = "manual_retries_are_invisible",
        STACK_IS_COMPRESSED = "stack_is_compressed",
        JOIN_BY_STREAM_AND_SEQUENCE = "join_by_stream_and_sequence",
        NO_CONSUMER_FOR_THE_KIND = "no_consumer_for_the_kind",
        UNEXPECTED_SHAPE = "unexpected_shape",
        DEAD_LETTER_PROPERTIES_TRAVEL = "dead_letter_properties_travel",
        COMPARE_THE_LIMIT = "compare_the_limit",
        FIELDS_NOT_APART = "fields_not_apart",
        ONE_ROW_FOR_EACH = "one_row_for_each",
        COUNT_TRAVELS_WITH_THE_MESSAGE = "count_travels_with_the_message",
        NEXT_LOOK_MAY_DELETE = "next_look_may_delete",
        LINE_OF_A_LOG = "line_of_a_log",
        NO_RESULT = "no_result",
        HAS_RESULT = "has_result",
        APPROVED_BY_NAME = "approved_by_name",
        FAILURE_INFERRED = "failure_inferred",
        BODY_IN_S3 = "body_in_s3",
    }
}
