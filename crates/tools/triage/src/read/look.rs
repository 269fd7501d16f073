//! Guesses which tool or language printed unreadable input, so that the error can suggest a command that exports JSON.

use crate::ReadErrorCode;

/// How many leading bytes are inspected. The start of the input is enough to identify the tool.
const HEAD: usize = 4096;

/// Substrings that identify a tool when they occur near the start of its output.
const MARKS: &[(&str, ReadErrorCode)] = &[
    ("ReceiptHandle", ReadErrorCode::SqsText),
    ("MESSAGES\t", ReadErrorCode::SqsText),
    ("ackId:", ReadErrorCode::GcloudText),
    ("ACK_ID", ReadErrorCode::GcloudText),
    // Python's printed form of a Pub/Sub pull response.
    ("received_messages {", ReadErrorCode::GcloudText),
    ("ack_id: \"", ReadErrorCode::GcloudText),
    (" on Subject ", ReadErrorCode::NatsText),
    ("] Received on \"", ReadErrorCode::NatsText),
    ("] Subject: ", ReadErrorCode::NatsText),
    ("] Received JetStream message: ", ReadErrorCode::NatsText),
    ("payload_bytes", ReadErrorCode::RabbitmqadminText),
    ("| Connection | Queue", ReadErrorCode::LaravelTable),
    ("messenger:failed", ReadErrorCode::SymfonyTable),
    ("Message Id ", ReadErrorCode::SymfonyTable),
    ("-[ RECORD ", ReadErrorCode::DatabaseTable),
    ("*** 1. row ***", ReadErrorCode::DatabaseTable),
];

/// The error code for input in which no record was found; `None` if the input matches no known format.
pub(crate) fn detect(text: &str) -> Option<ReadErrorCode> {
    let head = head(text);
    let marked = || MARKS.iter().find(|(mark, _)| head.contains(mark)).map(|(_, look)| *look);
    value(head).or_else(|| log_line(head)).or_else(marked).or_else(|| match form(head) {
        None | Some(ReadErrorCode::Csv) if has_log_prefix(head) => Some(ReadErrorCode::LogLine),
        form => form,
    })
}

/// Up to [`HEAD`] bytes of `text` after leading whitespace.
fn head(text: &str) -> &str {
    let text = text.trim_start();
    let mut end = text.len().min(HEAD);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    &text[..end]
}

/// Detects a value printed by a programming language, mostly from the syntax of its first key.
pub(crate) fn value(text: &str) -> Option<ReadErrorCode> {
    let head = head(text);
    if head.contains("#<Sidekiq::") {
        return Some(ReadErrorCode::SidekiqEntry);
    }
    if head.starts_with("Array\n(") || head.starts_with("array(") || head.starts_with("stdClass Object") {
        return Some(ReadErrorCode::PhpValue);
    }
    let inside = head.trim_start_matches(|it: char| "[{( \r\n\t".contains(it));
    if inside.starts_with("#<") {
        return Some(ReadErrorCode::RubyValue);
    }
    let is_part = |it: char| it.is_ascii_alphanumeric() || "._".contains(it);
    if inside.strip_prefix('%').is_some_and(|map| map.trim_start_matches(is_part).starts_with('{')) {
        return Some(ReadErrorCode::ElixirValue);
    }
    // Google's Python SDK prints a message like this, and truncates its data.
    if head.starts_with("Message {\n  data: b") {
        return Some(ReadErrorCode::GcloudText);
    }
    // The Node.js console prints the class name first, as in `Job {`.
    let class = head.lines().next().and_then(|line| line.strip_suffix(" {"));
    if class.is_some_and(|class| is_name(class) && class.starts_with(|it: char| it.is_ascii_uppercase())) {
        return Some(ReadErrorCode::JavascriptValue);
    }
    if inside.len() == head.len() {
        return None;
    }
    if let Some(quoted) = inside.strip_prefix('"') {
        let (_, after) = quoted.split_once('"')?;
        return after.trim_start().starts_with("=>").then_some(ReadErrorCode::RubyValue);
    }
    if let Some(quoted) = inside.strip_prefix('\'') {
        // JavaScript quotes a key only when it must, such as `'$metadata'` in an AWS SDK response.
        let is_plain =
            quoted.split_once('\'').is_none_or(|(name, _)| is_name(name) && !name.starts_with('$'));
        let is_bare = |line: &str| line.trim_start().split_once(": ").is_some_and(|(name, _)| is_name(name));
        let is_javascript = !is_plain && head.split(['\n', ',', '{']).any(is_bare);
        return Some(if is_javascript { ReadErrorCode::JavascriptValue } else { ReadErrorCode::PythonValue });
    }
    let (name, after) = inside.split_once(':')?;
    // Ruby 3.4 and later also print keys as `name:`, but unlike JavaScript they use double quotes for strings.
    let is_ruby = after.starts_with(" \"");
    is_name(name).then_some(if is_ruby { ReadErrorCode::RubyValue } else { ReadErrorCode::JavascriptValue })
}

fn is_name(text: &str) -> bool {
    !text.is_empty()
        && !text.starts_with(|it: char| it.is_ascii_digit())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_$".contains(&byte))
}

/// Detects a log line that starts with a date or a log level.
fn log_line(head: &str) -> Option<ReadErrorCode> {
    let start = head.trim_start_matches('[');
    let date: Vec<u8> =
        start.bytes().take(10).map(|byte| if byte.is_ascii_digit() { b'0' } else { byte }).collect();
    let is_dated = date == b"0000-00-00" || date == b"0000/00/00";
    let levels = ["DEBUG", "INFO", "WARN", "ERROR", "FATAL"];
    (is_dated || levels.iter().any(|level| start.starts_with(level))).then_some(ReadErrorCode::LogLine)
}

/// Whether the first line is logfmt, or has a time of day before any data, as in syslog, Docker Compose and Ruby's logger.
fn has_log_prefix(head: &str) -> bool {
    let line = head.get(1..).and_then(|rest| rest.strip_prefix(", [")).unwrap_or(head);
    let prefix = line.split(['\n', '\t', '{', '"', ',', ';']).next().unwrap_or_default();
    prefix.replace(|it: char| it.is_ascii_digit(), "0").contains("00:00:00")
        || ["time=", "ts=", "level="].iter().any(|key| line.starts_with(key))
}

/// Detects a generic layout, such as a table, CSV or YAML, when no marker identifies the tool.
fn form(head: &str) -> Option<ReadErrorCode> {
    let mut lines = head.lines().filter(|line| !line.trim().is_empty());
    let first = lines.next()?;
    let second = lines.next();
    if first.starts_with(['"', '}', ']', ',']) {
        return Some(ReadErrorCode::StartsTooLate);
    }
    if first.starts_with(['|', '┌', '╭', '┏']) || first.starts_with("+-") || first.starts_with("+=") {
        return Some(ReadErrorCode::Table);
    }
    if second.is_some_and(|line| line.starts_with("---") && line.contains("-+-")) {
        return Some(ReadErrorCode::DatabaseTable);
    }
    let count = |line: &str, mark: char| line.matches(mark).count();
    let is_split =
        |mark| count(first, mark) > 0 && second.is_some_and(|it| count(it, mark) >= count(first, mark));
    if is_split('\t') || is_split(',') || is_split(';') {
        return Some(ReadErrorCode::Csv);
    }
    let is_named = |line: &str| {
        let line = line.trim_start_matches(['-', ' ']);
        line.split_once(':')
            .is_some_and(|(name, value)| is_name(name) && (value.is_empty() || value.starts_with(' ')))
    };
    let is_yaml = first == "---" || (is_named(first) && second.is_none_or(is_named));
    is_yaml.then_some(ReadErrorCode::Yaml)
}
