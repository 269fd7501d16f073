//! Hides personal data and secrets, detected by pattern and check digit.

mod commands;
mod urls;

pub(crate) use urls::redact_with_urls;

use crate::{Catalog, Language};
use regex_lite::Regex;
use scanner::Scanner;
use serde_json::Value;
use std::borrow::Cow;
use std::ops::Range;
use std::sync::OnceLock;

static MESSAGES: Catalog = Catalog::new(
    include_str!("../messages/redaction.en.json"),
    include_str!("../messages/redaction.th.json"),
);

struct Detector {
    /// The key of the replacement text.
    kind: &'static str,
    /// A cheap test of the lowercased text, which spares most values the pattern.
    may_match: fn(&str) -> bool,
    /// Group 1 is hidden; the rest is context. If the group is an opening quote, so is the string that it starts.
    pattern: &'static str,
    is_valid: fn(&str) -> bool,
}

/// A password may have an unescaped `@` or `/`, but digits before a `/` are a port.
const URL_CREDENTIALS: &str = r#"://([^\s/:]*:(?:[^\s/@]+|\d*[^\s/@\d"'][^\s@"']*)(?:@[^\s/@"',]+)*)@"#;

const LONG_NUMBER: &str = r"(?:^|[^\w.-])(\d(?:[ -]?\d){12,18})(?:$|[^\w-])";

/// Applied in order, after the passwords on command lines.
const DETECTORS: [Detector; 11] = [
    Detector {
        kind: "secret",
        may_match: |text| text.contains("://"),
        pattern: URL_CREDENTIALS,
        is_valid: |_| true,
    },
    // Before the names, whose value would be only the scheme.
    Detector {
        kind: "secret",
        may_match: |text| contains_any(text, &["bearer", "basic", "authorization"]),
        pattern: r"(?i)\b(?:bearer|basic|authorization:\s*(?:token|api-?key))\s{1,3}([\w.~+/=-]{8,})",
        is_valid: |_| true,
    },
    // A header's whole value, which has spaces and semicolons.
    Detector {
        kind: "secret",
        may_match: |text| text.contains("cookie"),
        pattern: r#"(?i)cookie\\*["']?[ \t]*[=:]>?[ \t]*(\\*["']|\[[^\]\n]*\]|(?:[ \t]*(?:=\\*"[^\s"]*"|[^\s"']))+)"#,
        is_valid: |_| true,
    },
    Detector {
        kind: "secret",
        may_match: |text| text.contains("sess"),
        pattern: r#"(?i)(?:session(?:[-_]?id)?|sessid)=(\\*["']|[^\s,;&}"']+)"#,
        is_valid: |_| true,
    },
    // A name and its value, also with escaped quotes and in a serialized PHP object, such as a Laravel job.
    Detector {
        kind: "secret",
        may_match: |text| contains_any(text, &["passw", "pwd", "secret", "token", "key", "sig"]),
        pattern: r#"(?i)(?:password|passwd|pwd|secret|token|(?:api|access|private|secret)[-_]?key|signature|\bsig)\\*["']?(?:\s*[=:]\s*|;s:\d+:)(\\*["']|[^\s,;&}"']+)"#,
        is_valid: |_| true,
    },
    // JSON Web Tokens, and the keys of clouds, model providers, code hosts and chats.
    Detector {
        kind: "secret",
        may_match: |text| {
            contains_any(text, &["eyj", "akia", "asia", "k-", "k_", "gh", "_pat_", "xox", "aiza"])
        },
        pattern: r"\b(eyJ[\w-]+\.[\w-]+\.[\w-]*|A[KS]IA[A-Z0-9]{16}\b|(?:[spr]k[-_]|gh[opsu]_|github_pat_|xox[abeprs]-|AIza)[\w-]{16,})",
        is_valid: |_| true,
    },
    // The ranges cover most scripts and leave out general punctuation.
    Detector {
        kind: "email",
        may_match: |text| text.contains('@'),
        pattern: r"([\w.%+\xc0-\u1fff\u3040-\ud7ff-]+@[\w\xc0-\u1fff\u3040-\ud7ff-]+(?:\.[\w\xc0-\u1fff\u3040-\ud7ff-]+)+)",
        is_valid: |_| true,
    },
    Detector {
        kind: "iban",
        may_match: |text| digits(text).count() >= 8,
        pattern: r"\b([A-Z]{2}\d{2}(?: ?[A-Z0-9]{4}){2,7}(?: ?[A-Z0-9]{1,3})?)\b",
        is_valid: is_iban,
    },
    Detector {
        kind: "card",
        may_match: |text| has_number(text, 13),
        pattern: LONG_NUMBER,
        is_valid: is_card,
    },
    Detector {
        kind: "national_id",
        may_match: |text| has_number(text, 13),
        pattern: LONG_NUMBER,
        is_valid: is_thai_id,
    },
    Detector {
        kind: "phone",
        may_match: |text| has_number(text, 8),
        pattern: r"(?:^|[^\w+-])(\+\d(?:[ -]?\d){7,14}|0[689]\d[ -]?\d{3}[ -]?\d{4})(?:$|[^\w-])",
        is_valid: |_| true,
    },
];

static COMPILED: [OnceLock<Regex>; DETECTORS.len()] = [const { OnceLock::new() }; DETECTORS.len()];

/// Replaces secrets, email addresses, and card, bank account, Thai ID and phone numbers with a label. Names are not detected.
///
/// A redacted text stays the same if it is redacted again.
pub fn redact(text: &str, language: Language) -> Cow<'_, str> {
    let lowercase = text.to_ascii_lowercase();
    let candidates = DETECTORS.iter().zip(&COMPILED).filter(|(detector, _)| (detector.may_match)(&lowercase));
    let passwords = if text.contains(['-', '=']) { commands::passwords(text) } else { Vec::new() };
    candidates.fold(replace(text.into(), passwords, "secret", language), |text, (detector, regex)| {
        let found = detector.find(regex, &text);
        replace(text, found, detector.kind, language)
    })
}

/// Replaces each range with the label for `kind`, unless it is already hidden.
fn replace<'a>(
    text: Cow<'a, str>,
    ranges: Vec<Range<usize>>,
    kind: &str,
    language: Language,
) -> Cow<'a, str> {
    let (mut redacted, mut copied) = (String::new(), 0);
    for range in ranges.into_iter().filter(|it| !starts_with_label(&text[it.start..])) {
        redacted.extend([&text[copied..range.start], MESSAGES.get(language, kind)]);
        copied = range.end;
    }
    if copied == 0 { text } else { (redacted + &text[copied..]).into() }
}

fn starts_with_label(text: &str) -> bool {
    [Language::En, Language::Th].iter().any(|it| text.starts_with(MESSAGES.get(*it, "secret")))
}

/// The length of the string that starts `text`, with its quotes, which may be escaped. Without a closing quote, it is all of `text`.
fn quoted_length(text: &str) -> usize {
    let escapes = text.len() - text.trim_start_matches('\\').len();
    let (quote, mut backslashes) = (text.as_bytes()[escapes], 0);
    for (at, byte) in text.bytes().enumerate().skip(escapes + 1) {
        if byte == quote && (backslashes <= escapes || backslashes % 2 == 0) {
            return at + 1;
        }
        backslashes = if byte == b'\\' { backslashes + 1 } else { 0 };
    }
    text.len()
}

/// Parts of the names of fields that hold secrets, in lowercase and without separators.
const SECRET_NAMES: [&str; 12] = [
    "passw",
    "pwd",
    "secret",
    "token",
    "apikey",
    "accesskey",
    "privatekey",
    "signature",
    "authorization",
    "cookie",
    "credential",
    "cvv",
];

/// The label that replaces any value at this path, if the path names a secret.
pub(crate) fn secret_label(path: &str, language: Language) -> Option<&'static str> {
    let name = path.to_ascii_lowercase().replace(['_', '-'], "");
    contains_any(&name, &SECRET_NAMES).then(|| MESSAGES.get(language, "secret"))
}

/// Replaces the whole value of each JSON member that is named like a secret, also in JSON within a string. The rest keeps its bytes.
pub(crate) fn hide_secret_fields(json: &str, language: Language) -> String {
    let (mut scanner, mut hidden, mut copied) = (Scanner::of(json), String::new(), 0);
    let mut replace = |start: usize, end: usize, text: &str| {
        hidden.extend([&json[copied..start], &Value::from(text).to_string()]);
        copied = end;
    };
    while let Some(byte) = scanner.peek() {
        if byte != b'"' {
            scanner.take(byte);
            continue;
        }
        let start = scanner.at();
        let Ok(literal) = scanner.value() else { break };
        let (text, end) = (scanner::unescape(&literal[1..literal.len() - 1]).value, scanner.at());
        if scanner.take(b':') {
            let Some(label) = secret_label(&text, language) else { continue };
            scanner.peek();
            let start = scanner.at();
            if scanner.value().is_err() {
                replace(start, json.len(), label);
                break;
            }
            replace(start, scanner.at(), label);
        } else if text.starts_with(['{', '[']) {
            // Each level doubles its backslashes, which bounds the recursion.
            let inner = hide_secret_fields(&text, language);
            if inner != *text {
                replace(start, end, &inner);
            }
        }
    }
    hidden + &json[copied..]
}

impl Detector {
    fn find(&self, regex: &OnceLock<Regex>, text: &str) -> Vec<Range<usize>> {
        let regex = regex.get_or_init(|| Regex::new(self.pattern).expect("a test uses every pattern"));
        let (mut ranges, mut searched) = (Vec::new(), 0);
        // Resume after the group, not the match: one separator can be the context of two values.
        while let Some(found) = regex.captures_at(text, searched).and_then(|groups| groups.get(1)) {
            let is_quote = matches!(found.as_str().trim_start_matches('\\'), "\"" | "'");
            searched =
                if is_quote { found.start() + quoted_length(&text[found.start()..]) } else { found.end() };
            if (self.is_valid)(found.as_str()) {
                ranges.push(found.start()..searched);
            }
        }
        ranges
    }
}

fn contains_any(text: &str, needles: &[&str]) -> bool {
    needles.iter().any(|needle| text.contains(needle))
}

fn has_number(text: &str, length: usize) -> bool {
    text.split(|it| !matches!(it, '0'..='9' | ' ' | '-')).any(|run| run.len() >= length)
}

fn digits(text: &str) -> impl DoubleEndedIterator<Item = u32> {
    text.chars().filter_map(|it| it.to_digit(10))
}

/// An issuer's prefix, and the Luhn check (ISO/IEC 7812-1). Only Mir's and Mastercard's start with 2, as dates do.
fn is_card(text: &str) -> bool {
    let prefix = digits(text).take(4).fold(0, |number, digit| number * 10 + digit);
    let has_issuer =
        matches!((prefix, digits(text).count()), (2200..=2204, 16..) | (2221..=2720, 16) | (3000..=6999, _));
    let products = digits(text).rev().zip([1, 2].into_iter().cycle()).map(|(digit, weight)| digit * weight);
    has_issuer && products.map(|it| it / 10 + it % 10).sum::<u32>() % 10 == 0
}

/// The last of 13 digits checks the others, weighted from 13 down to 2.
fn is_thai_id(text: &str) -> bool {
    let sum: u32 = digits(text).zip((2..=13).rev()).map(|(digit, weight)| digit * weight).sum();
    digits(text).skip(12).eq([(11 - sum % 11) % 10])
}

/// The modulo 97 check (ISO 13616).
fn is_iban(text: &str) -> bool {
    let values = text.chars().skip(4).chain(text.chars().take(4)).filter_map(|it| it.to_digit(36));
    values.fold(0, |rest, value| (rest * if value < 10 { 10 } else { 100 } + value) % 97) == 1
}
