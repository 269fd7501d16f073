//! Converts text copied from RabbitMQ's management UI to the JSON that the management API returns.

use crate::read::json::write_string;
use crate::read::paste::Piece;
use std::borrow::Cow;

const START: &str = "Exchange\t";

/// The fields of an `x-death` entry. A repeated field starts the next entry.
const DEATH: [&str; 7] =
    ["count", "exchange", "original-expiration", "queue", "reason", "routing-keys", "time"];

const PROPERTIES: [&str; 12] = [
    "content_type",
    "content_encoding",
    "correlation_id",
    "delivery_mode",
    "expiration",
    "message_id",
    "priority",
    "reply_to",
    "timestamp",
    "type",
    "app_id",
    "user_id",
];

/// The messages in text copied from the management UI; `None` for other input.
pub(crate) fn pieces(text: &str) -> Option<Vec<Piece<'_>>> {
    // The first message must start within the first few lines.
    let first = text.lines().take(8).any(|line| line.starts_with(START));
    if !first || !text.contains("\nEncoding: ") {
        return None;
    }
    let mut pieces = Vec::new();
    let mut at = next_start(text, 0);
    while let Some(from) = at {
        let (message, length) = message(&text[from..])?;
        pieces.push(Piece { text: Cow::Owned(message), offset: from, length, flaw: None, is_damaged: false });
        at = next_start(text, from + length);
    }
    Some(pieces)
}

fn next_start(text: &str, from: usize) -> Option<usize> {
    if text[from..].starts_with(START) && (from == 0 || text[..from].ends_with('\n')) {
        return Some(from);
    }
    text[from..].find("\nExchange\t").map(|at| from + at + 1)
}

/// Converts one message to JSON, and returns it with the number of bytes consumed; `None` if it has no payload.
fn message(text: &str) -> Option<(String, usize)> {
    let mut outside = String::from("{\"message_count\":0");
    let mut properties = String::new();
    let mut headers = String::new();
    let mut deaths = String::new();
    let mut death = String::new();
    let mut entry_fields: Vec<&str> = Vec::new();
    let mut in_deaths = false;
    let mut at = 0;
    let mut bytes = None;
    for line in text.split_inclusive('\n') {
        // The payload may follow the encoding on the same line.
        if let Some(rest) = line.strip_prefix("Encoding: ") {
            let end = rest.find(['\t', '\r', '\n']).unwrap_or(rest.len());
            at += line.len() - rest.len() + end;
            let encoding = rest[..end].trim_end();
            let behind = &text[at..];
            let behind = behind.strip_prefix('\r').unwrap_or(behind);
            let behind = behind.strip_prefix(['\t', '\n']).unwrap_or(behind);
            at = text.len() - behind.len();
            let (payload, length) = payload(behind, encoding, bytes?);
            member(&mut outside, "payload_encoding", encoding, false);
            member(&mut outside, "payload", &payload, false);
            finish_entry(&mut deaths, &mut death);
            if !deaths.is_empty() {
                headers.push_str(",\"x-death\":[");
                headers.push_str(&deaths[1..]);
                headers.push(']');
            }
            outside.push_str(",\"properties\":{\"headers\":{");
            outside.push_str(headers.trim_start_matches(','));
            outside.push('}');
            outside.push_str(&properties);
            outside.push_str("}}");
            return Some((outside, at + length));
        }
        at += line.len();
        // A terminal or editor may pad lines with spaces.
        let line = line.trim_end_matches(['\r', '\n', ' ']);
        if let Some(count) = line.strip_suffix(" bytes").and_then(|count| count.parse::<usize>().ok()) {
            bytes = Some(count);
            member(&mut outside, "payload_bytes", &count.to_string(), true);
            continue;
        }
        let Some((name, value)) = line.split_once('\t') else { continue };
        match (name, name.strip_suffix(':')) {
            ("Exchange", _) if value != "(AMQP default)" => member(&mut outside, "exchange", value, false),
            ("Routing Key", _) => member(&mut outside, "routing_key", value, false),
            (_, Some("headers") | None) => {}
            (_, Some("x-death")) => in_deaths = true,
            (_, Some(name)) if in_deaths && DEATH.contains(&name) => {
                if entry_fields.contains(&name) {
                    finish_entry(&mut deaths, &mut death);
                    entry_fields.clear();
                }
                entry_fields.push(name);
                if name == "routing-keys" {
                    death.push_str(",\"routing-keys\":[");
                    write_string(value, &mut death);
                    death.push(']');
                } else {
                    member(&mut death, name, value, ["count", "time"].contains(&name));
                }
            }
            (_, Some(name)) => {
                in_deaths = false;
                let is_number =
                    ["timestamp", "priority", "delivery_mode", "x-delivery-count"].contains(&name);
                let to = if PROPERTIES.contains(&name) { &mut properties } else { &mut headers };
                member(to, name, value, is_number);
            }
        }
    }
    None
}

/// Appends the current `x-death` entry to the list, and clears it.
fn finish_entry(deaths: &mut String, death: &mut String) {
    if !death.is_empty() {
        deaths.push_str(",{");
        deaths.push_str(&death[1..]);
        deaths.push('}');
        death.clear();
    }
}

/// Appends a comma and a JSON member. If `is_number` is set, a numeric value is written without quotes.
fn member(to: &mut String, name: &str, value: &str, is_number: bool) {
    to.push(',');
    write_string(name, to);
    to.push(':');
    if is_number && !value.is_empty() && value.len() < 19 && value.bytes().all(|byte| byte.is_ascii_digit()) {
        to.push_str(value);
    } else {
        write_string(value, to);
    }
}

/// Reads a payload of the declared size, and returns it with the number of bytes consumed. Browsers normalize line endings when
/// copying, so a text that does not end at a line end was altered. Such a text is shortened, which marks it as truncated.
fn payload<'t>(text: &'t str, encoding: &str, bytes: usize) -> (Cow<'t, str>, usize) {
    if encoding == "base64" {
        // The UI wraps long base64 lines.
        let most = bytes.div_ceil(3).saturating_mul(4);
        let mut plain = String::new();
        let mut length = 0;
        for letter in text.chars().take_while(|letter| {
            letter.is_ascii_alphanumeric() || letter.is_ascii_whitespace() || "+/=".contains(*letter)
        }) {
            if plain.len() == most {
                break;
            }
            length += letter.len_utf8();
            if !letter.is_ascii_whitespace() {
                plain.push(letter);
            }
        }
        return (Cow::Owned(plain), length);
    }
    match text.get(..bytes) {
        Some(body) if is_whole(body, &text[bytes..]) => (Cow::Borrowed(body), bytes),
        _ => {
            let end = next_start(text, 0).unwrap_or(text.len()).min(text.len());
            let body = text[..end].trim_end();
            // One byte less than the declared size is enough to mark the body as truncated.
            let cut = if body.len() >= bytes {
                body.get(..bytes.saturating_sub(1)).unwrap_or_default()
            } else {
                body
            };
            (Cow::Borrowed(cut), end)
        }
    }
}

fn is_whole(body: &str, rest: &str) -> bool {
    let is_at_an_end = |rest: &str| rest.is_empty() || rest.starts_with(['\r', '\n']);
    // If the line is padded, a trailing space in the body cannot be distinguished from the padding.
    let is_filled_up = !body.ends_with(' ') && is_at_an_end(rest.trim_start_matches(' '));
    !body.ends_with('\n') && (is_at_an_end(rest) || is_filled_up)
}
