//! The definition of a rule.

use super::{Example, Queue, RULES, Violation};
use crate::readers::is_aws;
use serde::{Deserialize, Serialize, Serializer};
use std::fmt;

/// A check with its documentation. Rules compare and serialize by ID.
pub struct Rule {
    /// The stable ID, such as `no_letters`. The set is open.
    pub id: &'static str,
    /// The default severity.
    pub severity: Severity,
    /// The impact on messages.
    pub harm: Harm,
    /// A short phrase for lists.
    pub title: Text,
    /// What goes wrong, without numbers.
    pub message: Text,
    /// What to do about it.
    pub help: Text,
    /// Why it happens.
    pub explanation: Text,
    /// Configs that violate it, each with its correction. Never empty.
    pub examples: &'static [Example],
    /// Documentation by system ID, or `aws`. It takes precedence over `GENERAL_REFERENCES`.
    pub(crate) references: &'static [(&'static str, &'static str)],
    pub(crate) check: fn(&Queue) -> Vec<Violation>,
}

const GENERAL_REFERENCES: &[(&str, &str)] = &[
    (
        "aws",
        "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html",
    ),
    ("bullmq", "https://docs.bullmq.io/guide/retrying-failing-jobs"),
    ("celery", "https://docs.celeryq.dev/en/stable/userguide/configuration.html"),
    ("kafka-connect", "https://kafka.apache.org/documentation/#sinkconnectorconfigs_errors.tolerance"),
    ("rabbitmq", "https://www.rabbitmq.com/docs/quorum-queues"),
    ("sidekiq", "https://github.com/sidekiq/sidekiq/wiki/Error-Handling"),
    ("spring-kafka", "https://docs.spring.io/spring-kafka/reference/kafka/annotation-error-handling.html"),
];

impl Rule {
    /// Every rule, the most harmful first.
    pub fn all() -> &'static [&'static Rule] {
        RULES
    }

    /// The rule with this ID.
    pub fn find(id: &str) -> Option<&'static Rule> {
        RULES.iter().copied().find(|it| it.id == id)
    }

    /// The URL of a system's own documentation of this behavior.
    pub(crate) fn documentation(&self, system: &str) -> Option<&'static str> {
        let key = if is_aws(system) { "aws" } else { system };
        self.references.iter().chain(GENERAL_REFERENCES).find(|(it, _)| *it == key).map(|(_, url)| *url)
    }

    /// The documentation that is specific to this rule, as pairs of a system ID (or `aws`) and a URL.
    pub fn references(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.references.iter().copied()
    }

    pub(crate) fn rank(&self) -> usize {
        RULES.iter().take_while(|it| it.id != self.id).count()
    }
}

impl PartialEq for Rule {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for Rule {}

impl fmt::Debug for Rule {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.id)
    }
}

impl Serialize for Rule {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.id)
    }
}

/// A text in each language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Text {
    /// English.
    pub en: &'static str,
    /// Thai.
    pub th: &'static str,
}

/// How serious a diagnostic is, in ascending order.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Copy, PartialOrd, Ord, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// Informational; it does not fail a run.
    Note,
    /// Messages can be duplicated, blocked or dead-lettered needlessly, or lost under less likely conditions.
    Warning,
    /// Messages can be lost, or the deployment fails.
    Error,
}

/// The impact of a finding.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Harm {
    /// A message is lost.
    Lost,
    /// The deployment fails.
    Refused,
    /// Other messages are blocked.
    Blocked,
    /// A message is processed twice.
    Doubled,
    /// A valid message is dead-lettered or reordered.
    WronglyDead,
}
