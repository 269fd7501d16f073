//! Timestamps and durations in arguments.

/// Microseconds since the Unix epoch, from RFC 3339 or from Unix seconds or milliseconds.
pub(super) fn moment(text: &str) -> Option<i64> {
    triage::read_time(text).map(|(micros, _)| micros)
}

/// The seconds in `30s`, `15m`, `12h` or `10d`.
pub(super) fn duration(text: &str) -> Option<u32> {
    let (number, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    let seconds = match unit {
        "s" => 1,
        "m" => 60,
        "h" => 3_600,
        "d" => 86_400,
        _ => return None,
    };
    number.parse::<u32>().ok()?.checked_mul(seconds)
}
