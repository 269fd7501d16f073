//! Finds a key that nearly spells one of the AWS settings which the rules read.

use super::Stack;
use crate::input::source::Span;
use crate::model::QueueModel;
use crate::readers::spelling::{Spelling, misspelled, spellings};
use crate::rules::deploy_refused::Constraint;

pub(crate) const QUEUE_PROPERTIES: &[Spelling] = spellings![
    "VisibilityTimeout",
    "MessageRetentionPeriod",
    "DelaySeconds",
    "FifoQueue",
    "RedrivePolicy",
    "RedriveAllowPolicy",
    "KmsMasterKeyId",
];

pub(crate) const FUNCTION_PROPERTIES: &[Spelling] =
    spellings!["Timeout", "ReservedConcurrentExecutions", "DeadLetterConfig", "DeadLetterQueue"];

pub(crate) const MAPPING_PROPERTIES: &[Spelling] = spellings![
    "BatchSize",
    "MaximumBatchingWindowInSeconds",
    "FunctionResponseTypes",
    "ScalingConfig",
    "MaximumConcurrency"
];

pub(crate) const SERVERLESS_FUNCTION: &[Spelling] = spellings!["timeout", "reservedConcurrency"];

pub(crate) const SERVERLESS_EVENT: &[Spelling] =
    spellings!["batchSize", "maximumBatchingWindow", "functionResponseType", "maximumConcurrency"];

pub(crate) const QUEUE_ARGUMENTS: &[Spelling] = spellings![
    "visibility_timeout_seconds",
    "message_retention_seconds",
    "delay_seconds",
    "fifo_queue",
    "redrive_policy",
    "redrive_allow_policy",
    "kms_master_key_id",
];

/// `timeouts` is Terraform's own block. It is listed so that it does not count as a misspelled `timeout`.
pub(crate) const FUNCTION_ARGUMENTS: &[Spelling] =
    spellings!["timeout", "timeouts", "reserved_concurrent_executions", "dead_letter_config"];

pub(crate) const MAPPING_ARGUMENTS: &[Spelling] = spellings![
    "batch_size",
    "maximum_batching_window_in_seconds",
    "function_response_types",
    "scaling_config"
];

impl Stack {
    /// Records the first of a resource's keys that misspells one of `settings`.
    pub(crate) fn check_spelling<'a>(
        &mut self,
        resource: &str,
        mut keys: impl Iterator<Item = (&'a str, Span)>,
        settings: &[Spelling],
    ) {
        let found = keys.find_map(|(key, span)| Some((misspelled(key, settings)?.1, span)));
        self.misspellings.extend(found.map(|it| (resource.to_owned(), it)));
    }

    /// Reports a misspelling in the model's queue, DLQ, consumer or function.
    pub(super) fn report_misspelling(&self, model: &mut QueueModel, function: Option<&str>) {
        let names = [Some(model.queue.as_str()), model.dlq.as_deref(), model.consumer.as_deref(), function];
        model.aws.misspelling = names.into_iter().find_map(|it| self.misspellings.get(it?).copied());
        if model.aws.misspelling.is_some() {
            model.violated.push((Constraint::Misspelled, None));
            model.withhold_fixes();
        }
    }
}
