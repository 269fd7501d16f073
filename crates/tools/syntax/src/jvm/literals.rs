//! Decodes the numbers and strings of Java and Kotlin.

use std::iter::Peekable;
use std::str::Chars;

/// A number in decimal notation. `None` if it is malformed, or if its sign depends on its type.
pub(super) fn number(source: &str) -> Option<String> {
    let plain = source.replace('_', "").to_ascii_lowercase();
    let digits = plain.trim_end_matches(['l', 'u']);
    let (digits, radix) = match digits.as_bytes() {
        [b'0', b'x', ..] => (&digits[2..], 16),
        [b'0', b'b', ..] => (&digits[2..], 2),
        [b'0', rest @ ..] if !rest.is_empty() && rest.iter().all(u8::is_ascii_digit) => (digits, 8),
        _ => {
            let digits = digits.trim_end_matches(['f', 'd']);
            let is_valid = digits.bytes().all(|it| it.is_ascii_digit() || b".e+-".contains(&it));
            let zero = if digits.starts_with('.') { "0" } else { "" };
            return is_valid.then(|| format!("{zero}{digits}"));
        }
    };
    let value = i64::from_str_radix(digits, radix).ok()?;
    (plain.ends_with('l') || i32::try_from(value).is_ok()).then(|| value.to_string())
}

/// Decodes escapes. An unknown one stands for its character, as in Kotlin's `\$`.
pub(super) fn unescape(source: &str) -> String {
    let mut text = String::with_capacity(source.len());
    let mut rest = source.chars().peekable();
    while let Some(next) = rest.next() {
        if next != '\\' {
            text.push(next);
        } else if let Some(first) = rest.peek().and_then(|it| it.to_digit(8)) {
            text.push(code_point(&mut rest, 8, if first < 4 { 3 } else { 2 }));
        } else {
            text.extend(rest.next().and_then(|escaped| match escaped {
                'n' => Some('\n'),
                't' => Some('\t'),
                'r' => Some('\r'),
                'b' => Some('\u{8}'),
                'f' => Some('\u{c}'),
                's' => Some(' '),
                'u' => Some(code_point(&mut rest, 16, 4)),
                '\n' => None,
                other => Some(other),
            }));
        }
    }
    text
}

fn code_point(rest: &mut Peekable<Chars>, radix: u32, max_digits: usize) -> char {
    let digits = std::iter::from_fn(|| rest.next_if(|it| it.is_digit(radix))?.to_digit(radix));
    let value = digits.take(max_digits).fold(0, |value, digit| value * radix + digit);
    char::from_u32(value).unwrap_or(char::REPLACEMENT_CHARACTER)
}

/// The value of a Java text block, which excludes its first line break and its common indentation.
pub(super) fn text_block(source: &str) -> String {
    let source = source.replace("\r\n", "\n");
    let content = source.split_once('\n').filter(|it| it.0.trim().is_empty()).map_or(&*source, |it| it.1);
    let lines: Vec<_> = content.split('\n').collect();
    let significant = lines.iter().filter(|it| !it.trim_ascii().is_empty()).chain(lines.last());
    let indent = significant.map(|it| it.len() - it.trim_ascii_start().len()).min().unwrap_or(0);
    let stripped: Vec<_> = lines.iter().map(|it| it.get(indent..).unwrap_or("").trim_ascii_end()).collect();
    unescape(&stripped.join("\n"))
}
