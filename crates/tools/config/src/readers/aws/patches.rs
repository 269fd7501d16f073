//! Writes each remedy for an SQS queue and its consumer, in the syntax of their files.

use super::case::{Case, Known};
use super::template::{self, Literal};
use super::{Declaration, LONGEST_RETENTION, Queue, Redrive};
use crate::check::replay::Margins;
use crate::fixes::edit::{Edit, Group, Patch, Remedy, Syntax};
use crate::fixes::risk;
use crate::rules::deploy_refused::Constraint;
use crate::rules::{Rule, backlog_expires, dead_untried, letters_expire, run_outlives_lease};

/// A setting's name in Terraform, then in CloudFormation and the AWS API.
type Names = [&'static str; 2];

const VISIBILITY_TIMEOUT: Names = ["visibility_timeout_seconds", "VisibilityTimeout"];
pub(super) const RETENTION: Names = ["message_retention_seconds", "MessageRetentionPeriod"];
const CONCURRENCY: Names = ["maximum_concurrency", "MaximumConcurrency"];
const WINDOW: Names = ["maximum_batching_window_in_seconds", "MaximumBatchingWindowInSeconds"];

impl Case<'_> {
    fn setting(&self, group: Option<&Group>, names: Names, value: &str) -> Option<Edit> {
        if let Some(editor) = self.editor {
            return editor.set_on_mapping(self.mapping?, names[0], value);
        }
        let group = group.filter(|it| it.syntax != Syntax::Terraform)?;
        let text = self.sources.text(group.file());
        let (name, value) = match names[1] {
            name if !self.is_serverless_event() => (name, value),
            "BatchSize" => ("batchSize", value),
            "MaximumBatchingWindowInSeconds" => ("maximumBatchingWindow", value),
            "MaximumConcurrency" => ("maximumConcurrency", value),
            "FunctionResponseTypes" => ("functionResponseType", value.trim_matches(['[', ']'])),
            name => (name, value),
        };
        template::set(group, text, name, Literal::Raw(value.to_owned()))
    }

    /// Whether the mapping is an `sqs` event of `serverless.yml`, which has its own setting names.
    fn is_serverless_event(&self) -> bool {
        let group = self.mapping.and_then(|it| it.group.as_ref());
        self.function.is_some_and(|it| it.declaration == Declaration::Serverless)
            && group.is_some_and(|it| it.members.iter().any(|(name, ..)| name == "arn"))
    }

    fn change(remedy: Remedy, edit: Edit) -> Option<Patch> {
        Patch::of(remedy, vec![edit], None)
    }

    /// Sets a queue attribute: with an edit, or with an AWS CLI command if the input describes a live queue.
    pub(super) fn attribute(
        &self,
        remedy: Remedy,
        queue: &Queue,
        names: Names,
        seconds: i64,
    ) -> Option<Patch> {
        let value = Some(seconds * 1000);
        if let Some(url) = &queue.url {
            let [_, name] = names;
            let url = shlex::try_quote(url).ok()?;
            let command =
                format!("aws sqs set-queue-attributes --queue-url {url} --attributes {name}={seconds}");
            return Some(Patch::command(remedy, command, value));
        }
        let edit = match self.editor {
            Some(editor) => editor.set_on_queue(queue, names[0], &seconds.to_string())?,
            None => self.setting(queue.group.as_ref(), names, &seconds.to_string())?,
        };
        Patch::of(remedy, vec![edit], value)
    }

    /// Sets the redrive policy's `maxReceiveCount`.
    fn tries(&self, remedy: Remedy, tries: i64) -> Option<Patch> {
        let queue = self.queue?;
        let Redrive::To { place, dlq, .. } = &queue.redrive else { return None };
        if let Some(editor) = self.editor {
            return Self::change(remedy, editor.set_receive_count(queue, tries)?);
        }
        if let Some(url) = &queue.url {
            let policy = format!(r#"{{\"deadLetterTargetArn\":\"{dlq}\",\"maxReceiveCount\":\"{tries}\"}}"#);
            let attributes = format!(r#"{{"RedrivePolicy":"{policy}"}}"#);
            let attributes = shlex::try_quote(&attributes).ok()?;
            let url = shlex::try_quote(url).ok()?;
            let command = format!("aws sqs set-queue-attributes --queue-url {url} --attributes {attributes}");
            return Some(Patch::command(remedy, command, None));
        }
        Self::change(remedy, Edit { at: (*place)?, text: tries.to_string() })
    }

    /// Raises the visibility timeout to six times the function timeout plus the batching window, as AWS recommends.
    fn longer_visibility_timeout(&self, remedy: Remedy, known: &Known) -> Option<Patch> {
        let window = known.window.known().unwrap_or_default();
        let advised = |run: i64, window: i64| run.saturating_mul(6).saturating_add(window);
        // The slowest consumer decides, so that the fixes for one queue agree.
        let all = self.index.consumers(self.queue?).filter_map(|(function, mapping)| {
            Some(advised(function.timeout.known()?, mapping.window.known()?))
        });
        let seconds = (all.fold(advised(known.run.known()?, window), i64::max) / 1000)
            .min(super::MAX_VISIBILITY_TIMEOUT);
        let is_longer = seconds * 1000 > known.visibility_timeout.known()?;
        let patch = self.attribute(remedy, self.queue?, VISIBILITY_TIMEOUT, seconds).filter(|_| is_longer)?;
        Some(Self::within_retention(patch, known, seconds * 1000))
    }

    /// Marks the patch as unsafe if, with this visibility timeout, a failing message could expire before its last attempt.
    fn within_retention(patch: Patch, known: &Known, visibility: i64) -> Patch {
        let attempts = visibility.saturating_mul(known.tries.known().unwrap_or(5));
        let fits = known.retention.known().is_some_and(|it| it > attempts);
        if fits { patch } else { patch.risks(risk::DELAYS_RETRIES) }
    }

    pub(super) fn extend_dlq_retention(&self, dlq: &Queue) -> Option<Patch> {
        let patch = self.attribute(Remedy::ExtendDlqRetention, dlq, RETENTION, LONGEST_RETENTION)?;
        Some(if self.index.spare.is_short_lived(dlq) { patch.risks(risk::OVERRIDES_CHOICE) } else { patch })
    }

    pub(super) fn make_valid(&self, why: Constraint, known: &Known) -> Option<Patch> {
        let mapping = self.mapping;
        let edit = match why {
            Constraint::TimeoutOverVisibility => {
                return self.longer_visibility_timeout(Remedy::UseValidValue, known);
            }
            Constraint::Concurrency => {
                let nearest = mapping?.max_concurrency.known()?.clamp(2, 1000);
                self.setting(mapping?.scaling.as_ref(), CONCURRENCY, &nearest.to_string())
            }
            Constraint::BatchWithoutWindow => self.setting(mapping?.group.as_ref(), WINDOW, "1"),
            Constraint::WindowOnFifo => self.setting(mapping?.group.as_ref(), WINDOW, "0"),
            _ => None,
        };
        Self::change(Remedy::UseValidValue, edit?)
    }

    pub(super) fn patches(&self, known: &Known, margins: Margins) -> Vec<Patch> {
        let unread = self.bounds.unread / 1000;
        // If a failing message does not reach the DLQ before it expires, use the maximum retention period.
        let tried = if margins.failing_dead_after.is_some() { unread } else { LONGEST_RETENTION };
        let retention = |remedy, seconds: i64| {
            self.attribute(remedy, self.queue?, RETENTION, seconds.clamp(60, LONGEST_RETENTION))
        };
        // The receive count that lasts through the assumed throttling period.
        let visibility_timeout = known.visibility_timeout.known().filter(|it| *it > 0);
        let slots =
            || Some(((self.bounds.busy + visibility_timeout? - 1) / visibility_timeout?).clamp(1, 1000));
        let group = self.mapping.and_then(|it| it.group.as_ref());
        let is_yaml = group.is_some_and(|it| it.syntax == Syntax::Yaml);
        let value = if is_yaml { "[ReportBatchItemFailures]" } else { "[\"ReportBatchItemFailures\"]" };
        let partial = self.setting(group, ["function_response_types", "FunctionResponseTypes"], value);
        // In a FIFO message group, the messages after a failed one are returned with it, so only a batch size of 1 helps.
        let batch = if known.is_fifo() {
            self.setting(group, ["batch_size", "BatchSize"], "1")
        } else {
            partial.clone()
        };
        let patches = [
            self.longer_visibility_timeout(Remedy::CoverRunTime, known),
            self.longer_visibility_timeout(Remedy::CoverWaitTime, known),
            retention(Remedy::RetainThroughOutage, unread),
            retention(Remedy::RetainThroughRetries, tried),
            known.dlq.and_then(|it| self.extend_dlq_retention(it)),
            self.tries(Remedy::AllowRetries, 5),
            self.cap().or_else(|| self.tries(Remedy::SurviveThrottling, slots()?)),
            batch.and_then(|it| Self::change(Remedy::IsolateFailures, it)),
            partial.and_then(|it| Self::change(Remedy::ReportBatchFailures, it)),
            self.add_dlq(Remedy::KeepFailures),
            self.add_dlq(Remedy::DeadLetterPoison),
        ];
        patches.into_iter().flatten().collect()
    }

    /// The patches that write the user's overrides of adjustable settings.
    pub(super) fn adjustments(&self, known: &Known) -> Vec<(&'static Rule, Patch)> {
        let [visibility_timeout, retention, tries, dlq_retention] = known.tried;
        let changes = [
            visibility_timeout
                .and_then(|it| self.attribute(Remedy::CoverRunTime, self.queue?, VISIBILITY_TIMEOUT, it)),
            retention.and_then(|it| self.attribute(Remedy::RetainThroughOutage, self.queue?, RETENTION, it)),
            tries.and_then(|it| self.tries(Remedy::SurviveThrottling, it)),
            dlq_retention
                .and_then(|it| self.attribute(Remedy::ExtendDlqRetention, known.dlq?, RETENTION, it)),
        ];
        let rules =
            [&run_outlives_lease::RULE, &backlog_expires::RULE, &dead_untried::RULE, &letters_expire::RULE];
        rules.into_iter().zip(changes).filter_map(|(rule, patch)| Some((rule, patch?))).collect()
    }

    /// Limits the mapping's maximum concurrency to the function's reserved concurrency. AWS accepts no value below 2.
    fn cap(&self) -> Option<Patch> {
        let reserved = self.function?.reserved.known().filter(|it| *it >= 2)?.min(1000);
        let mapping = self.mapping?;
        if self.editor.is_some() || mapping.scaling.is_some() {
            let edit = self.setting(mapping.scaling.as_ref(), CONCURRENCY, &reserved.to_string())?;
            return Self::change(Remedy::SurviveThrottling, edit);
        }
        let group = mapping.group.as_ref().filter(|it| it.syntax != Syntax::Terraform)?;
        let scaling = Literal::Map(vec![("MaximumConcurrency", Literal::number(reserved))]);
        let edit = template::set(group, self.sources.text(group.file()), "ScalingConfig", scaling)?;
        Self::change(Remedy::SurviveThrottling, edit)
    }

    fn add_template_dlq(&self, remedy: Remedy, queue: &Queue, existing: Option<&Queue>) -> Option<Patch> {
        let is_plain = |it: &Queue| it.name.chars().all(|it| it.is_alphanumeric() || it == '_' || it == '-');
        let group = queue.group.as_ref().filter(|it| it.syntax != Syntax::Terraform && is_plain(queue))?;
        let text = self.sources.text(group.file());
        let name = match existing {
            Some(dlq) => is_plain(dlq).then(|| dlq.name.clone())?,
            None => super::pushed::unused_name(&format!("{}Dlq", queue.name), text)?,
        };
        let policy =
            vec![("deadLetterTargetArn", Literal::Arn(&name)), ("maxReceiveCount", Literal::number(5))];
        let mut edits = vec![template::set(group, text, "RedrivePolicy", Literal::Map(policy))?];
        if existing.is_none() {
            edits.push(template::add_dlq(group, text, &name, template::inherited(group, text), None));
        }
        Patch::of(remedy, edits, None)
    }

    /// Adds a redrive policy. Its target is an unused DLQ if there is one, and otherwise a new queue.
    fn add_dlq(&self, remedy: Remedy) -> Option<Patch> {
        let queue = self.queue.filter(|it| it.redrive == Redrive::None)?;
        let existing = self.index.spare.for_queue(queue, self.index);
        let patch = match self.editor {
            Some(editor) => editor.add_queue_dlq(queue, existing, remedy),
            None => self.add_template_dlq(remedy, queue, existing),
        };
        Some(patch?.risks(if existing.is_some() { risk::EXISTING_DLQ } else { risk::CREATES_DLQ }))
    }
}
