//! Parses Unix, RFC 3339, .NET and NServiceBus timestamps, using only integer arithmetic.

use jiff::fmt::temporal::Pieces;
use jiff::tz::Offset;
use serde::Serialize;
use std::borrow::Cow;

/// The latest timestamp in microseconds that a JavaScript number represents exactly. It falls in the year 2255.
const MAX_MICROS: i64 = (1 << 53) - 1;

/// A timestamp from an export.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Time {
    /// Microseconds since 1970-01-01T00:00:00Z, rounded down; at least 0 and below 2^53.
    pub micros_since_epoch: i64,
    /// The path of the field in the record.
    pub source: String,
    /// The format that the field was parsed as.
    pub unit: Unit,
    /// Why the field may not mean what its name says.
    pub trap: Option<Trap>,
}

/// The format of a timestamp. The unit of a Unix timestamp is inferred from its magnitude.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    /// Seconds since the Unix epoch.
    EpochSeconds,
    /// Milliseconds since the Unix epoch.
    EpochMilliseconds,
    /// Microseconds since the Unix epoch.
    EpochMicroseconds,
    /// Nanoseconds since the Unix epoch.
    EpochNanoseconds,
    /// A date and a time of day with `Z` or an offset.
    Rfc3339,
    /// As [`Unit::Rfc3339`], without a zone: read as UTC.
    DateWithoutZone,
    /// NServiceBus's format, which has a colon before the fractional seconds.
    #[serde(rename = "nservicebus")]
    NServiceBus,
}

impl Unit {
    /// Whether the format counts from the Unix epoch.
    pub(crate) fn is_epoch(self) -> bool {
        !matches!(self, Unit::Rfc3339 | Unit::DateWithoutZone | Unit::NServiceBus)
    }
}

/// A caveat on a timestamp: why it may not mean what its field name suggests.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Trap {
    /// The value's unit differs from the one that the system documents.
    UnitIsNotTheDeclaredOne,
    /// The timestamp has no time zone, so UTC is assumed.
    NoZone,
    /// A FIFO queue resets the timestamp on the move to the DLQ, so it is not the creation time.
    ResetOnTheMove,
    /// The time when the message was republished, not when it was first published.
    PublishedAgain,
    /// The first time that the message was dead-lettered from this queue for this reason, not the latest.
    FirstOfItsKind,
    /// The producer set the timestamp, and the broker does not verify it.
    SetByTheProducer,
    /// The time when the record was written to the dead-letter topic.
    WrittenToTheDeadLetterTopic,
    /// The time when the failure was recorded.
    FailureTime,
    /// The time when the broker accepted the message, which may already have spent time in another service.
    AcceptedByTheBroker,
    /// The broker does not enforce the TTL in the DLQ, so it does not delete the message at this time.
    NotObservedInTheDeadLetterQueue,
}

/// Parses a timestamp into microseconds since the Unix epoch; `None` if it is invalid, before 1970 or after early June 2255.
///
/// A number is seconds below 10^11, milliseconds below 10^14, microseconds below 10^17, and otherwise nanoseconds. It may have a
/// fraction. Exponent notation is rejected, because in real exports it appears only in corrupted timestamps.
///
/// ```
/// use triage::{Unit, read_time};
/// let at = 1_773_295_200_125_000;
/// assert_eq!(read_time("1773295200.125"), Some((at, Unit::EpochSeconds)));
/// assert_eq!(read_time("1773295200125"), Some((at, Unit::EpochMilliseconds)));
/// assert_eq!(read_time("2026-03-12T06:00:00.125Z"), Some((at, Unit::Rfc3339)));
/// assert_eq!(read_time("1.7651124758276297E90"), None);
/// ```
pub fn read_time(text: &str) -> Option<(i64, Unit)> {
    let text = text.trim();
    let (micros, unit) = epoch(text).or_else(|| date(text)).or_else(|| dotnet_date(text))?;
    (0..=MAX_MICROS).contains(&micros).then_some((micros, unit))
}

fn digits(text: &str) -> Option<i64> {
    (!text.is_empty() && text.len() <= 20 && text.bytes().all(|byte| byte.is_ascii_digit()))
        .then(|| text.parse().ok())
        .flatten()
}

fn epoch(text: &str) -> Option<(i64, Unit)> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let whole = digits(whole)?;
    let fraction = nanoseconds(fraction)?;
    let (unit, per_unit) = match whole {
        0..100_000_000_000 => (Unit::EpochSeconds, 1_000_000),
        100_000_000_000..100_000_000_000_000 => (Unit::EpochMilliseconds, 1_000),
        100_000_000_000_000..100_000_000_000_000_000 => (Unit::EpochMicroseconds, 1),
        _ => return Some((whole / 1_000, Unit::EpochNanoseconds)),
    };
    Some((whole * per_unit + fraction * per_unit / 1_000_000_000, unit))
}

/// `/Date(1773489600000+0700)/`, from Windows PowerShell and older .NET serializers. The number is UTC whatever the offset.
fn dotnet_date(text: &str) -> Option<(i64, Unit)> {
    let value = text.strip_prefix("/Date(")?.strip_suffix(")/")?;
    let length = value.bytes().take_while(u8::is_ascii_digit).count();
    Some((digits(&value[..length])?.checked_mul(1_000)?, Unit::EpochMilliseconds))
}

/// Converts the digits after a decimal point to billionths. Digits after the ninth are dropped.
fn nanoseconds(fraction: &str) -> Option<i64> {
    if fraction.is_empty() || !fraction.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let kept = &fraction[..fraction.len().min(9)];
    let missing = u32::try_from(9 - kept.len()).ok()?;
    Some(digits(kept)? * 10_i64.pow(missing))
}

fn date(text: &str) -> Option<(i64, Unit)> {
    // Require seconds: jiff also accepts a date alone or a time without seconds, which are too coarse to be evidence.
    let (civil, rest) = text.split_at_checked("2026-03-14T12:00:00".len())?;
    let (_, second) =
        civil.rsplit_once(':').filter(|(minute, _)| minute.len() == "2026-03-14T12:00".len())?;
    let (fraction, zone) =
        rest.split_at(rest.find(|it| !matches!(it, '0'..='9' | '.' | ',' | ':')).unwrap_or(rest.len()));
    // Vendor spellings: a colon before the fraction, more than nine digits, a space before the zone, and "UTC".
    let (unit, zone) = match (fraction.starts_with(':'), zone.trim_start()) {
        (true, "Z") => (Unit::NServiceBus, "Z"),
        (false, "") => (Unit::DateWithoutZone, ""),
        (false, "UTC") => (Unit::Rfc3339, "Z"),
        (false, zone) if zone.starts_with(['Z', 'z', '+', '-']) => (Unit::Rfc3339, zone),
        _ => return None,
    };
    if !fraction.bytes().skip(1).all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let fraction = fraction.get(..".123456789".len()).unwrap_or(fraction);
    let standard = if unit != Unit::NServiceBus && fraction.len() + zone.len() == rest.len() {
        Cow::Borrowed(text)
    } else {
        Cow::Owned([civil, &fraction.replace(':', "."), zone].concat())
    };
    let parsed = Pieces::parse(standard.as_bytes()).ok()?;
    let offset = if zone.is_empty() {
        Offset::UTC
    } else {
        parsed.to_numeric_offset().filter(|offset| offset.seconds().abs() < 24 * 3_600)?
    };
    let timestamp = offset.to_timestamp(parsed.date().to_datetime(parsed.time()?)).ok()?;
    // jiff clamps a leap second to :59; Unix time counts it as the start of the next minute.
    let leap = if second == "60" { 1_000_000 } else { 0 };
    Some((timestamp.as_microsecond() + leap, unit))
}

#[cfg(test)]
mod tests {
    use super::{Unit, read_time};

    #[test]
    fn parses_every_timestamp_format() {
        let now = 1_773_489_600_000_000;
        for (text, micros, unit) in [
            ("1773489600", now, Unit::EpochSeconds),
            ("1773489600.125", now + 125_000, Unit::EpochSeconds),
            ("1773489600000", now, Unit::EpochMilliseconds),
            ("1773489600000.5", now + 500, Unit::EpochMilliseconds),
            ("1773489600000001", now + 1, Unit::EpochMicroseconds),
            ("1773489600000001999", now + 1, Unit::EpochNanoseconds),
            ("2026-03-14T12:00:00Z", now, Unit::Rfc3339),
            ("2026-03-14 12:00:00.000001+00:00", now + 1, Unit::Rfc3339),
            ("2026-03-14T19:00:00.1234567+07:00", now + 123_456, Unit::Rfc3339),
            ("2026-03-14T06:30:00-0530", now, Unit::Rfc3339),
            ("2026-03-14 12:00:00.5", now + 500_000, Unit::DateWithoutZone),
            ("2026-03-14 12:00:00:799804 Z", now + 799_804, Unit::NServiceBus),
            ("2026-03-14 12:00:00 UTC", now, Unit::Rfc3339),
            ("2026-03-14 19:00:00 +0700", now, Unit::Rfc3339),
            ("2026-03-14 19:00:00+07", now, Unit::Rfc3339),
            ("2026-03-14t12:00:00,000001999999z", now + 1, Unit::Rfc3339),
            ("2026-03-14T11:59:60Z", now, Unit::Rfc3339),
            ("1970-01-01T00:00:00Z", 0, Unit::Rfc3339),
            ("2000-02-29T00:00:00Z", 951_782_400_000_000, Unit::Rfc3339),
        ] {
            assert_eq!(read_time(text), Some((micros, unit)), "{text}");
        }
    }

    #[test]
    fn rejects_invalid_timestamps() {
        for text in [
            "",
            " ",
            "1.7651124758276297E90",
            "1e9",
            "-1",
            "1773489600.",
            ".5",
            "+1773489600",
            "2019-02-30T00:00:00Z",
            "1900-02-29T00:00:00Z",
            "2026-13-01T00:00:00Z",
            "2026-03-14T24:00:00Z",
            "2026-03-14T12:00:00:5 +07:00",
            "2026-03-14",
            "2026-03-14T12:00:00.12 3Z",
            "2026-03-14T12:00:00.123456789,1Z",
            "2026-03-14T12:00:00Q",
            "2026-03-14T12:00:00.Z",
            "2026-03-14T12:00:00+25:00",
            "9999-12-31T23:59:59Z",
            "1969-12-31T23:59:59Z",
            "999999999999999999999",
            "٢٠٢٦-٠٣-١٤T12:00:00Z",
            "true",
        ] {
            assert_eq!(read_time(text), None, "{text}");
        }
    }
}
