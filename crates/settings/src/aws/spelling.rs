//! Finds a key that nearly spells a setting which the rules read. Other unfamiliar keys are accepted, because AWS adds new ones.

use super::Stack;
use crate::Text;
use crate::model::QueueModel;
use crate::rules::deploy_refused::Constraint;
use crate::source::Span;

/// A setting's name, and the finding's message when it is misspelled.
pub(crate) type Spelling = (&'static str, Text);

macro_rules! spellings {
    ($($name:literal),+ $(,)?) => {
        &[$(($name, Text {
            en: concat!("This setting's name is misspelled, so the deployment rejects or ignores it. Write ", $name, "."),
            th: concat!("ชื่อการตั้งค่านี้สะกดผิด ทำให้ deploy ไม่ผ่านหรือค่านี้ไม่ถูกใช้ ให้เขียนว่า ", $name),
        })),+]
    };
}

pub(crate) const QUEUE_PROPERTIES: &[Spelling] = spellings![
    "VisibilityTimeout",
    "MessageRetentionPeriod",
    "DelaySeconds",
    "FifoQueue",
    "RedrivePolicy",
    "RedriveAllowPolicy",
    "KmsMasterKeyId",
];

pub(crate) const FUNCTION_PROPERTIES: &[Spelling] = spellings!["Timeout", "ReservedConcurrentExecutions"];

pub(crate) const MAPPING_PROPERTIES: &[Spelling] =
    spellings!["BatchSize", "MaximumBatchingWindowInSeconds", "FunctionResponseTypes", "ScalingConfig"];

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
    spellings!["timeout", "timeouts", "reserved_concurrent_executions"];

pub(crate) const MAPPING_ARGUMENTS: &[Spelling] = spellings![
    "batch_size",
    "maximum_batching_window_in_seconds",
    "function_response_types",
    "scaling_config"
];

/// A name without case or underscores, and the same without its unit, on which CloudFormation and Terraform disagree.
fn forms(name: &str) -> [String; 2] {
    let name = name.to_ascii_lowercase().replace('_', "");
    let stem = ["inseconds", "seconds", "period"].iter().find_map(|unit| name.strip_suffix(unit));
    [stem.unwrap_or(&name).to_owned(), name]
}

fn resembles(key: &str, setting: &str) -> bool {
    forms(key).iter().zip(forms(setting)).any(|(key, setting)| {
        let max_typos = if setting.len() < 10 { 1 } else { 2 };
        key.len().abs_diff(setting.len()) <= max_typos && strsim::osa_distance(key, &setting) <= max_typos
    })
}

impl Stack {
    /// Records the first of a resource's keys that misspells one of `settings`.
    pub(crate) fn check_spelling<'a>(
        &mut self,
        resource: &str,
        keys: impl Iterator<Item = (&'a str, Span)>,
        settings: &[Spelling],
    ) {
        let mut unfamiliar = keys.filter(|(key, _)| settings.iter().all(|it| it.0 != *key));
        let found = unfamiliar
            .find_map(|(key, span)| Some((settings.iter().find(|it| resembles(key, it.0))?.1, span)));
        self.misspellings.extend(found.map(|it| (resource.to_owned(), it)));
    }

    /// Reports a misspelling in the model's queue, DLQ, consumer or function.
    pub(super) fn report_misspelling(&self, model: &mut QueueModel, function: Option<&str>) {
        let names = [Some(model.queue.as_str()), model.dlq.as_deref(), model.consumer.as_deref(), function];
        model.aws.misspelling = names.into_iter().find_map(|it| self.misspellings.get(it?).copied());
        model.violated.extend(model.aws.misspelling.map(|_| (Constraint::Misspelled, None)));
    }
}
