//! Encodes the settings of an SQS queue and its function as a share link, which has only numbers and no names.
//!
//! `1.settings.l60~t300~n5` is a 60 s visibility timeout, a 300 s function timeout and 5 attempts. Omitted settings are defaults.
//! Version 2 adds answers and assumed times, such as `x90` for a handler that runs for 90 s. A link has the lowest version
//! that can express it.

use crate::model::QueueModel;
use crate::model::fact::Fact;
use crate::model::setting::SettingId;
use crate::{Bounds, Options};
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// Each setting's one-character key, and the divisor that gives its unit in a link. Stored links depend on both.
const SETTINGS: [(char, SettingId, i64); 11] = [
    ('l', SettingId::VisibilityTimeout, 1000),
    ('t', SettingId::HandlerTimeout, 1000),
    ('b', SettingId::BatchSize, 1),
    ('w', SettingId::BatchWindow, 1000),
    ('p', SettingId::PartialBatchResponse, 1),
    ('n', SettingId::MaxAttempts, 1),
    ('r', SettingId::Retention, 1000),
    ('d', SettingId::DlqRetention, 1000),
    ('f', SettingId::Fifo, 1),
    ('c', SettingId::ReservedConcurrency, 1),
    ('m', SettingId::MaxConcurrency, 1),
];

const LONGEST_RUN: char = 'x';

/// The keys of the answers in version 2.
const ANSWERS: [(char, &str); 3] =
    [(LONGEST_RUN, "longest_run"), ('h', "handler_answers"), ('o', "order_matters")];

/// The keys of the assumed times in version 2, in seconds: the outage, the time until the DLQ is inspected, and the throttling.
const TIMES: [char; 3] = ['u', 'k', 'y'];

/// What a share link opens.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SharedConfig {
    /// Terraform with generic resource names.
    pub text: String,
    /// The sender's answers, by question ID.
    pub answers: Vec<(String, u32)>,
    /// As in [`Options`].
    pub outage_seconds: u32,
    /// As in [`Options`].
    pub dlq_review_seconds: u32,
    /// As in [`Options`].
    pub throttling_seconds: u32,
}

impl SharedConfig {
    /// The options with which the sender checked it.
    pub fn options(&self) -> Options {
        let mut options = Options {
            outage_seconds: Some(self.outage_seconds),
            dlq_review_seconds: Some(self.dlq_review_seconds),
            throttling_seconds: Some(self.throttling_seconds),
            ..Options::default()
        };
        for (id, answer) in &self.answers {
            options.answers.insert(id.clone(), i64::from(*answer));
        }
        options
    }
}

fn seconds(bounds: Bounds) -> [i64; 3] {
    [bounds.unread, bounds.look, bounds.busy].map(|millis| millis / 1000)
}

/// Encodes an AWS model as a link; `None` if it has no source queue, or one of its values is unknown.
pub(crate) fn write(model: &QueueModel, bounds: Bounds) -> Option<String> {
    model.fact(SettingId::VisibilityTimeout).known()?;
    let mut parts = Vec::new();
    for (key, id, unit) in SETTINGS {
        match model.fact(id) {
            Fact::Unknown(_) => return None,
            Fact::Known { .. } if id == SettingId::HandlerTimeout && !model.aws.has_function => {}
            // Terraform writes -1 for no reservation.
            Fact::Known { value: -1, .. } if id == SettingId::ReservedConcurrency => {}
            Fact::Known { value, .. } => parts.push(format!("{key}{}", value / unit)),
            Fact::Absent => {}
        }
    }
    let setting_count = parts.len();
    for ((key, id), answer) in ANSWERS.into_iter().zip(answers(model)) {
        if let Some(answer) = answer.filter(|_| model.asks.iter().all(|it| it.id != id)) {
            parts.push(format!("{key}{answer}"));
        }
    }
    for ((key, time), default) in TIMES.into_iter().zip(seconds(bounds)).zip(seconds(Bounds::default())) {
        if time != default {
            parts.push(format!("{key}{time}"));
        }
    }
    let version = if parts.len() > setting_count { 2 } else { 1 };
    Some(format!("{version}.settings.{}", parts.join("~")))
}

/// For each of [`ANSWERS`] that applies to a model, the answer that gives its behavior. The handler's code may have supplied it.
fn answers(model: &QueueModel) -> [Option<i64>; 3] {
    let known = |id| model.fact(id).known();
    let run = known(SettingId::HandlerTimeout).filter(|_| !model.aws.has_function);
    let is_partial = known(SettingId::PartialBatchResponse).map(|it| it == 1);
    let can_reorder = model.behavior.is_ordered && model.dlq.is_some();
    [
        run.map(|millis| millis / 1000),
        is_partial.map(|is_partial| i64::from(is_partial != model.behavior.answer_ignored)),
        if can_reorder { Some(i64::from(model.behavior.order_matters)) } else { None },
    ]
}

/// Decodes a link; `None` if it is invalid.
///
/// ```
/// let shared = config::open_link("1.settings.l60~t300~n5").unwrap();
/// assert!(shared.text.contains("visibility_timeout_seconds = 60"));
/// assert_eq!(config::open_link("1.settings.l60~!"), None);
/// ```
pub fn open_link(link: &str) -> Option<SharedConfig> {
    let (version, parts) = link.split_once(".settings.")?;
    let mut keys = SETTINGS.map(|it| it.0).to_vec();
    match version {
        "1" => {}
        "2" => keys.extend(ANSWERS.map(|it| it.0).into_iter().chain(TIMES)),
        _ => return None,
    }
    let mut numbers = BTreeMap::new();
    for part in parts.split('~').filter(|it| !it.is_empty()) {
        let key = part.chars().next().filter(|it| keys.contains(it))?;
        let digits = part.get(1..).filter(|it| it.bytes().all(|it| it.is_ascii_digit()))?;
        numbers.insert(key, digits.parse::<u32>().ok()?);
    }
    let number = |key| numbers.get(&key).copied();
    let defaults = seconds(Bounds::default());
    let time = |index: usize| number(TIMES[index]).or(u32::try_from(defaults[index]).ok());
    Some(SharedConfig {
        text: terraform(SETTINGS.map(|it| number(it.0)), number(LONGEST_RUN).is_some()),
        answers: ANSWERS.iter().filter_map(|&(key, id)| Some((id.to_owned(), number(key)?))).collect(),
        outage_seconds: time(0)?,
        dlq_review_seconds: time(1)?,
        throttling_seconds: time(2)?,
    })
}

/// The config for the values of [`SETTINGS`]. If the run time is an answer, the sender's files had no function.
fn terraform(numbers: [Option<u32>; SETTINGS.len()], has_run_time: bool) -> String {
    let [
        visibility_timeout,
        timeout,
        batch,
        window,
        partial,
        tries,
        retention,
        dlq_retention,
        fifo,
        reserved,
        most,
    ] = numbers;
    let is_fifo = fifo == Some(1);
    let member =
        |name: &str, value: Option<u32>| value.map_or_else(String::new, |it| format!("  {name} = {it}\n"));
    let kind = if is_fifo { "  fifo_queue = true\n" } else { "" };
    let mut text = format!(
        "resource \"aws_sqs_queue\" \"queue\" {{\n{kind}{}{}",
        member("visibility_timeout_seconds", visibility_timeout),
        member("message_retention_seconds", retention)
    );
    if let Some(tries) = tries {
        let dlq = "deadLetterTargetArn = aws_sqs_queue.dlq.arn";
        _ = write!(
            text,
            "  redrive_policy = jsonencode({{\n    {dlq}\n    maxReceiveCount = {tries}\n  }})\n}}\n\n"
        );
        _ = write!(
            text,
            "resource \"aws_sqs_queue\" \"dlq\" {{\n{kind}{}",
            member("message_retention_seconds", dlq_retention)
        );
    }
    text.push_str("}\n");
    if timeout.is_some() || batch.is_some() {
        let function_name = if has_run_time {
            "\"handler\""
        } else {
            let function =
                [member("timeout", timeout), member("reserved_concurrent_executions", reserved)].concat();
            _ = write!(text, "\nresource \"aws_lambda_function\" \"handler\" {{\n{function}}}\n");
            "aws_lambda_function.handler.arn"
        };
        let answers = if partial == Some(1) {
            "  function_response_types = [\"ReportBatchItemFailures\"]\n"
        } else {
            ""
        };
        let window = member("maximum_batching_window_in_seconds", window.filter(|it| *it > 0));
        let scaling = most.map_or_else(String::new, |it| {
            format!("  scaling_config {{\n    maximum_concurrency = {it}\n  }}\n")
        });
        _ = write!(
            text,
            "\nresource \"aws_lambda_event_source_mapping\" \"reader\" {{\n  event_source_arn = aws_sqs_queue.queue.arn\n  function_name = {function_name}\n{}{window}{answers}{scaling}}}\n",
            member("batch_size", batch)
        );
    }
    text
}
