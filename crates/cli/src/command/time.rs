//! Timestamps and durations in arguments.

/// Microseconds since the Unix epoch, from RFC 3339 or from Unix seconds or milliseconds.
pub(super) fn moment(text: &str) -> Option<i64> {
    intake::read_time(text).map(|(micros, _)| micros)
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

#[cfg(test)]
mod tests {
    use super::duration;

    #[test]
    fn a_duration_has_a_unit() {
        assert_eq!(["30s", "15m", "12h", "10d"].map(duration), [30, 900, 43_200, 864_000].map(Some));
        assert_eq!(["10", "d", "", "1w", "99999999d", "๓d"].map(duration), [None; 6]);
    }
}
