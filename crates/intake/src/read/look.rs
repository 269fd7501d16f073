//! Guesses which tool or language printed unreadable input, so that the error can suggest a command that exports JSON.

use crate::ReadErrorCode;

/// How many leading bytes are inspected. The start of the input is enough to identify the tool.
const HEAD: usize = 4096;

/// Substrings that identify a tool when they occur near the start of its output.
const MARKS: &[(&str, ReadErrorCode)] = &[
    ("ReceiptHandle", ReadErrorCode::SQS_TEXT),
    ("MESSAGES\t", ReadErrorCode::SQS_TEXT),
    ("ackId:", ReadErrorCode::GCLOUD_TEXT),
    ("ACK_ID", ReadErrorCode::GCLOUD_TEXT),
    // Python's printed form of a Pub/Sub pull response.
    ("received_messages {", ReadErrorCode::GCLOUD_TEXT),
    ("ack_id: \"", ReadErrorCode::GCLOUD_TEXT),
    (" on Subject ", ReadErrorCode::NATS_TEXT),
    ("] Received on \"", ReadErrorCode::NATS_TEXT),
    ("] Subject: ", ReadErrorCode::NATS_TEXT),
    ("] Received JetStream message: ", ReadErrorCode::NATS_TEXT),
    ("payload_bytes", ReadErrorCode::RABBITMQADMIN_TEXT),
    ("| Connection | Queue", ReadErrorCode::LARAVEL_TABLE),
    ("messenger:failed", ReadErrorCode::SYMFONY_TABLE),
    ("Message Id ", ReadErrorCode::SYMFONY_TABLE),
    ("-[ RECORD ", ReadErrorCode::DATABASE_TABLE),
    ("*** 1. row ***", ReadErrorCode::DATABASE_TABLE),
];

/// The error code for input in which no record was found; `None` if the input matches no known format.
pub(crate) fn detect(text: &str) -> Option<ReadErrorCode> {
    let head = head(text);
    let marked = || MARKS.iter().find(|(mark, _)| head.contains(mark)).map(|(_, look)| *look);
    value(head).or_else(|| log_line(head)).or_else(marked).or_else(|| match form(head) {
        None | Some(ReadErrorCode::CSV) if has_log_prefix(head) => Some(ReadErrorCode::LOG_LINE),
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
        return Some(ReadErrorCode::SIDEKIQ_ENTRY);
    }
    if head.starts_with("Array\n(") || head.starts_with("array(") || head.starts_with("stdClass Object") {
        return Some(ReadErrorCode::PHP_VALUE);
    }
    let inside = head.trim_start_matches(|it: char| "[{( \r\n\t".contains(it));
    if inside.starts_with("#<") {
        return Some(ReadErrorCode::RUBY_VALUE);
    }
    let is_part = |it: char| it.is_ascii_alphanumeric() || "._".contains(it);
    if inside.strip_prefix('%').is_some_and(|map| map.trim_start_matches(is_part).starts_with('{')) {
        return Some(ReadErrorCode::ELIXIR_VALUE);
    }
    // Google's Python SDK prints a message like this, and truncates its data.
    if head.starts_with("Message {\n  data: b") {
        return Some(ReadErrorCode::GCLOUD_TEXT);
    }
    // The Node.js console prints the class name first, as in `Job {`.
    let class = head.lines().next().and_then(|line| line.strip_suffix(" {"));
    if class.is_some_and(|class| is_name(class) && class.starts_with(|it: char| it.is_ascii_uppercase())) {
        return Some(ReadErrorCode::JAVASCRIPT_VALUE);
    }
    if inside.len() == head.len() {
        return None;
    }
    if let Some(quoted) = inside.strip_prefix('"') {
        let (_, after) = quoted.split_once('"')?;
        return after.trim_start().starts_with("=>").then_some(ReadErrorCode::RUBY_VALUE);
    }
    if let Some(quoted) = inside.strip_prefix('\'') {
        // JavaScript quotes a key only when it must, such as `'$metadata'` in an AWS SDK response.
        let is_plain =
            quoted.split_once('\'').is_none_or(|(name, _)| is_name(name) && !name.starts_with('$'));
        let is_bare = |line: &str| line.trim_start().split_once(": ").is_some_and(|(name, _)| is_name(name));
        let is_javascript = !is_plain && head.split(['\n', ',', '{']).any(is_bare);
        return Some(if is_javascript {
            ReadErrorCode::JAVASCRIPT_VALUE
        } else {
            ReadErrorCode::PYTHON_VALUE
        });
    }
    let (name, after) = inside.split_once(':')?;
    // Ruby 3.4 and later also print keys as `name:`, but unlike JavaScript they use double quotes for strings.
    let is_ruby = after.starts_with(" \"");
    is_name(name).then_some(if is_ruby { ReadErrorCode::RUBY_VALUE } else { ReadErrorCode::JAVASCRIPT_VALUE })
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
    (is_dated || levels.iter().any(|level| start.starts_with(level))).then_some(ReadErrorCode::LOG_LINE)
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
        return Some(ReadErrorCode::STARTS_TOO_LATE);
    }
    if first.starts_with(['|', '┌', '╭', '┏']) || first.starts_with("+-") || first.starts_with("+=") {
        return Some(ReadErrorCode::TABLE);
    }
    if second.is_some_and(|line| line.starts_with("---") && line.contains("-+-")) {
        return Some(ReadErrorCode::DATABASE_TABLE);
    }
    let count = |line: &str, mark: char| line.matches(mark).count();
    let is_split =
        |mark| count(first, mark) > 0 && second.is_some_and(|it| count(it, mark) >= count(first, mark));
    if is_split('\t') || is_split(',') || is_split(';') {
        return Some(ReadErrorCode::CSV);
    }
    let is_named = |line: &str| {
        let line = line.trim_start_matches(['-', ' ']);
        line.split_once(':')
            .is_some_and(|(name, value)| is_name(name) && (value.is_empty() || value.starts_with(' ')))
    };
    let is_yaml = first == "---" || (is_named(first) && second.is_none_or(is_named));
    is_yaml.then_some(ReadErrorCode::YAML)
}
