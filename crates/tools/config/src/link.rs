//! Encodes the settings of an SQS queue and its function as a share link, which has only numbers and no names.
//!
//! `1.settings.l60~t300~n5` is a 60 s visibility timeout, a 300 s function timeout and 5 attempts. Omitted settings are defaults.

use crate::analysis::{ConfigValue, Origin};
use crate::model::setting::SettingId;
use std::fmt::Write as _;

/// The prefix of every link.
const HEAD: &str = "1.settings.";

/// Each setting's one-character key, and the divisor that gives its unit in a link. Stored links depend on both.
const LETTERS: [(char, SettingId, i64); 11] = [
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

/// Encodes AWS settings as a link; `None` if one of the values is unknown.
pub(crate) fn write(settings: &[ConfigValue]) -> Option<String> {
    let mut parts = Vec::new();
    for setting in settings.iter().filter(|it| it.origin != Origin::Unset) {
        let Some((letter, _, unit)) = LETTERS.iter().find(|it| it.1 == setting.id) else { continue };
        parts.push(format!("{letter}{}", setting.value? / unit));
    }
    Some(format!("{HEAD}{}", parts.join("~")))
}

/// Decodes a link into Terraform with generic resource names; `None` if the link is invalid.
///
/// ```
/// let text = config::text_of("1.settings.l60~t300~n5").unwrap();
/// assert!(text.contains("visibility_timeout_seconds = 60"));
/// assert_eq!(config::text_of("1.settings.l60~!"), None);
/// ```
pub fn text_of(link: &str) -> Option<String> {
    let mut numbers = [None; LETTERS.len()];
    for part in link.strip_prefix(HEAD)?.split('~').filter(|it| !it.is_empty()) {
        let letter = part.chars().next()?;
        let place = LETTERS.iter().position(|it| it.0 == letter)?;
        let digits = part.get(1..).filter(|it| it.bytes().all(|it| it.is_ascii_digit()))?;
        numbers[place] = Some(digits.parse::<u32>().ok()?);
    }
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
        let function =
            [member("timeout", timeout), member("reserved_concurrent_executions", reserved)].concat();
        _ = write!(text, "\nresource \"aws_lambda_function\" \"handler\" {{\n{function}}}\n\n");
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
            "resource \"aws_lambda_event_source_mapping\" \"reader\" {{\n  event_source_arn = aws_sqs_queue.queue.arn\n  function_name = aws_lambda_function.handler.arn\n{}{window}{answers}{scaling}}}\n",
            member("batch_size", batch)
        );
    }
    Some(text)
}
