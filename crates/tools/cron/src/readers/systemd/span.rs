//! Parses systemd's time spans, such as `90`, `1.5h` and `2h 30min`.

pub(super) const SECOND: u64 = 1_000_000;

const UNITS: [(&[&str], u64); 9] = [
    (&["usec", "us", "\u{b5}s", "\u{3bc}s"], 1),
    (&["msec", "ms"], 1_000),
    (&["seconds", "second", "sec", "s", ""], SECOND),
    (&["minutes", "minute", "min", "m"], 60 * SECOND),
    (&["hours", "hour", "hr", "h"], 3_600 * SECOND),
    (&["days", "day", "d"], 86_400 * SECOND),
    (&["weeks", "week", "w"], 604_800 * SECOND),
    (&["months", "month", "M"], 2_629_800 * SECOND),
    (&["years", "year", "y"], 31_557_600 * SECOND),
];

/// The span in microseconds, or `None` if systemd rejects it.
pub(super) fn parse(mut text: &str) -> Option<u64> {
    if text == "infinity" {
        return Some(u64::MAX);
    }
    let mut total = 0_u64;
    loop {
        text = text.strip_prefix('+').unwrap_or(text);
        let number = take(&mut text, |next| next.is_ascii_digit() || next == '.');
        let name = take(&mut text, char::is_alphabetic);
        let (_, unit) = UNITS.iter().find(|(names, _)| names.contains(&name))?;
        if number.is_empty() || number.ends_with('.') {
            return None;
        }
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        if !whole.is_empty() {
            total = total.checked_add(unit.checked_mul(whole.parse().ok()?)?)?;
        }
        let mut scale = *unit;
        for digit in fraction.chars() {
            scale /= 10;
            total = total.checked_add(scale * u64::from(digit.to_digit(10)?))?;
        }
        if text.is_empty() {
            return Some(total);
        }
    }
}

/// Consumes the matching prefix and the white space after it.
fn take<'a>(text: &mut &'a str, matches: impl Fn(char) -> bool) -> &'a str {
    let (taken, rest) = text.split_at(text.find(|next| !matches(next)).unwrap_or(text.len()));
    *text = rest.trim_ascii_start();
    taken
}
