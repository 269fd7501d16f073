//! Warnings about a message's fields.

use crate::string_enum::string_enum;
use serde::Serialize;

/// Something to know before relying on a field.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct MessageWarning {
    /// The kind of warning.
    pub code: WarningCode,
    /// The path of the field.
    pub path: String,
}

string_enum! {
    /// A kind of warning. The `report` crate has a sentence for each.
    WarningCode::as_str {
        /// A JSON key is repeated, and consumers may read either value.
        DuplicateMember = "duplicate_member",
        /// The value is not a valid timestamp.
        NotATime = "not_a_time",
        /// The value is not a valid count, or is at least 2^53.
        NotACount = "not_a_count",
        /// The timestamp appears to use a different unit than the format specifies.
        UnitIsNotTheDeclaredOne = "unit_is_not_the_declared_one",
        /// The attributes were not requested. Export again with all attributes.
        AttributesMissing = "attributes_missing",
        /// `SentTimestamp` is later than a timestamp in the body, so it is not the creation time.
        SentAfterATimeInTheBody = "sent_after_a_time_in_the_body",
        /// The body contains U+FFFD, so characters may have been lost in transit.
        ReplacementCharacters = "replacement_characters",
        /// An unpaired surrogate was replaced with U+FFFD during parsing.
        LoneSurrogate = "lone_surrogate",
        /// The body's bytes are not UTF-8.
        BodyIsNotUtf8 = "body_is_not_utf8",
        /// The body's length differs from the declared length.
        LengthIsNotTheDeclaredOne = "length_is_not_the_declared_one",
        /// The source queue is missing. The export may come from an emulator.
        SourceMissing = "source_missing",
        /// The broker's count resets when a client republishes the message.
        CountRestartsOnRepublish = "count_restarts_on_republish",
        /// The format does not record the failure reason, so the operator must find it elsewhere.
        ReasonMissing = "reason_missing",
        /// The export tool merged repeated headers, which can hide an earlier redrive.
        HeadersWereMerged = "headers_were_merged",
        /// The export tool guessed how to decode a binary header.
        BinaryHeaderIsAGuess = "binary_header_is_a_guess",
        /// A binary header could not be read.
        HeaderNotReadable = "header_not_readable",
        /// The message never reached the consumer.
        ConsumerNotReached = "consumer_not_reached",
        /// The consumer may have caused a side effect before it failed.
        ConsumerMayHaveRun = "consumer_may_have_run",
        /// The job was cancelled, and did not fail.
        JobCancelled = "job_cancelled",
        /// The job may have succeeded on a later attempt.
        JobMayHaveSucceeded = "job_may_have_succeeded",
        /// The export lacks the job's ID, which a retry needs.
        JobIdMissing = "job_id_missing",
        /// The export has the body's properties, but not its bytes.
        BodyNotSerialized = "body_not_serialized",
        /// The SDK parsed the body, so its original bytes are lost.
        BodyParsed = "body_parsed",
        /// The record only points to messages. Fetch them before they expire.
        PointerOnly = "pointer_only",
        /// The redrive command moves every message up to an ID, not just this one.
        ActsOnARange = "acts_on_a_range",
        /// The failure is marked as non-retryable.
        NotRetryable = "not_retryable",
        /// The count excludes manual retries.
        ManualRetriesAreInvisible = "manual_retries_are_invisible",
        /// The stack trace is compressed and not shown.
        StackIsCompressed = "stack_is_compressed",
        /// Both the NATS advisory and the stored message are needed. Match them by stream and sequence number.
        JoinByStreamAndSequence = "join_by_stream_and_sequence",
        /// No consumer handles this message type.
        NoConsumerForTheKind = "no_consumer_for_the_kind",
        /// A field has an unexpected type and was ignored.
        UnexpectedShape = "unexpected_shape",
        /// A resent message keeps its dead-letter properties. Outside a DLQ, they indicate an earlier redrive.
        DeadLetterPropertiesTravel = "dead_letter_properties_travel",
        /// A manual retry raises the attempt limit. Compare it with the worker's configured limit.
        CompareTheLimit = "compare_the_limit",
        /// The fields in a line of text are ambiguous. Export the record as JSON.
        FieldsNotApart = "fields_not_apart",
        /// kaf parsed the record key and body. `--output json-each-row` exports them unchanged.
        OneRowForEach = "one_row_for_each",
        /// The count is stored in the message, so the next attempt continues from it.
        CountTravelsWithTheMessage = "count_travels_with_the_message",
        /// Each read counts as a delivery, and the limit is near, so the next read may delete the message. Save the body now.
        NextLookMayDelete = "next_look_may_delete",
        /// The record is a log entry about a job, not the job itself.
        LineOfALog = "line_of_a_log",
        /// The export has no result for the tool call, so its side effect is unknown.
        NoResult = "no_result",
        /// The tool call has a result. Review it before retrying.
        HasResult = "has_result",
        /// Every call of this tool is approved, whatever its arguments.
        ApprovedByName = "approved_by_name",
        /// The failure is inferred from the result's text, because the format has no error flag.
        FailureInferred = "failure_inferred",
        /// The body only points to a payload in S3.
        BodyInS3 = "body_in_s3",
    }
}
