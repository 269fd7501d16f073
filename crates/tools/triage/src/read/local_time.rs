//! Dates as locales and people write them: `1/15/2026 9:30 AM`, `15.01.2026`, `Thu, 15 Jan 2026 09:30:00 GMT`.

use crate::read::time::Unit;
use jiff::civil::{Date, Time};
use jiff::fmt::strtime::{self, BrokenDownTime};
use jiff::tz::Offset;

const DATES: [&str; 22] = [
    "%m/%d/%Y",
    "%d/%m/%Y",
    "%m-%d-%Y",
    "%d-%m-%Y",
    "%d.%m.%Y",
    "%Y-%m-%d",
    "%Y/%m/%d",
    "%Y.%m.%d",
    "%Y%m%d",
    "%m/%d/%y",
    "%d/%m/%y",
    "%y/%m/%d",
    "%d %b %Y",
    "%d %B %Y",
    "%d-%b-%Y",
    "%b %d, %Y",
    "%B %d, %Y",
    "%b %d %Y",
    "%a, %d %b %Y",
    "%a %b %d %Y",
    "%A, %B %d, %Y",
    "%A, %d %B %Y",
];

/// Each time-of-day format, and whether it has seconds.
const TIMES: [(&str, bool); 5] = [
    ("%I:%M:%S%.f %p", true),
    ("%I:%M %p", false),
    ("%H:%M:%S%.f", true),
    ("%H:%M", false),
    ("%H%M%S", true),
];

/// The offset in years of the Thai Buddhist calendar from the Gregorian one.
const BUDDHIST_ERA: i16 = 543;

/// The earliest and latest instants that a date can mean, in microseconds since the Unix epoch. A missing time is the day's end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Readings {
    pub(crate) earliest: i64,
    /// The later interpretation. It equals `earliest` unless the date is ambiguous, as when day and month can be swapped.
    pub(crate) latest: i64,
    /// The timestamp format; `None` unless the text is unambiguous and precise to the second.
    unit: Option<Unit>,
}

impl Readings {
    pub(crate) fn of(text: &str) -> Option<Self> {
        let text = text.trim().replace(['\u{a0}', '\u{202f}'], " ");
        // C and Java write the year last: `Thu Jan 15 09:30:00 UTC 2026`.
        let text = match text.split_whitespace().collect::<Vec<_>>()[..] {
            [weekday, month, day, time, ref zone @ .., year]
                if time.contains(':')
                    && weekday.len() == 3
                    && !day.ends_with(',')
                    && year.parse::<u16>().is_ok() =>
            {
                format!("{weekday} {month} {day} {year} {time} {}", zone.concat())
            }
            _ => text,
        };
        let mut readings = DATES.iter().filter_map(|format| read(format, &text));
        let first = readings.next()?;
        Some(readings.fold(first, |all, it| Readings {
            earliest: all.earliest.min(it.earliest),
            latest: all.latest.max(it.latest),
            unit: all.unit.filter(|_| all == it),
        }))
    }

    /// The instant and its format, if the text is unambiguous and precise to the second.
    pub(crate) fn exact(self) -> Option<(i64, Unit)> {
        Some((self.earliest, self.unit?))
    }
}

fn read(format: &str, text: &str) -> Option<Readings> {
    let (parsed, length) = BrokenDownTime::parse_prefix(format, text).ok()?;
    let year = match parsed.year()? {
        year @ 1970..2255 => year,
        year @ 2513..2798 => year - BUDDHIST_ERA,
        _ => return None,
    };
    let date = Date::new(year, parsed.month()?, parsed.day()?).ok()?;
    let rest = text.get(length..)?.trim_start_matches([' ', ',', 'T']).trim_start_matches("at ");
    let (time, has_seconds, zone) = if rest.is_empty() {
        (Time::MAX, false, "")
    } else {
        TIMES.iter().find_map(|(format, has_seconds)| {
            let (parsed, length) = BrokenDownTime::parse_prefix(format, rest).ok()?;
            Some((parsed.to_time().ok()?, *has_seconds, rest.get(length..)?.trim()))
        })?
    };
    // JavaScript and Go append the zone's name to its offset.
    let numeric = zone.split(' ').next()?.trim_start_matches("GMT").trim_start_matches("UTC");
    // An abbreviation such as CST names several zones, so the westernmost is assumed.
    let is_named = numeric.len() > 1 && numeric.bytes().all(|it| it.is_ascii_uppercase());
    let offset = match numeric {
        "" | "Z" => Offset::UTC,
        _ if is_named => Offset::from_hours(-12).ok()?,
        _ => ["%z", "%:z"].iter().find_map(|format| strtime::parse(format, numeric).ok()?.offset())?,
    };
    let at = offset.to_timestamp(date.to_datetime(time)).ok()?.as_microsecond();
    let unit = if zone.is_empty() { Unit::DateWithoutZone } else { Unit::Rfc3339 };
    (at >= 0).then_some(Readings {
        earliest: at,
        latest: at,
        unit: (has_seconds && !is_named).then_some(unit),
    })
}

#[cfg(test)]
mod tests {
    use super::Readings;
    use crate::read_time;

    #[test]
    fn an_unambiguous_date_is_the_same_instant_in_every_form() {
        let expected = read_time("2026-01-15T21:30:00Z").unwrap().0;
        for text in [
            "01/15/2026 21:30:00",
            "1/15/2026 9:30:00 PM",
            "1/15/2026, 9:30:00\u{202f}PM",
            "15/01/2026 21:30:00",
            "15/1/2569 21:30:00",
            "15.01.2026 21:30:00",
            "2026/01/15 21:30:00.000",
            "Jan 15, 2026 9:30:00 PM",
            "Thu, 15 Jan 2026 21:30:00 GMT",
            "Fri Jan 16 2026 04:30:00 GMT+0700 (Indochina Time)",
            "1/15/26 21:30:00",
            "20260115T213000Z",
            "Thu Jan 15 21:30:00 UTC 2026",
            "2026-01-15 21:30:00 +0000 UTC",
            "01/16/2026 04:30:00 +07:00",
        ] {
            assert_eq!(Readings::of(text).and_then(Readings::exact).map(|it| it.0), Some(expected), "{text}");
        }
    }

    #[test]
    fn an_ambiguous_or_coarse_date_is_only_a_bound() {
        for text in ["01/02/2026 09:30:00", "2026-01-15", "1/15/2026 9:30 AM", "1/15/2026 09:30:00 CST"] {
            assert_eq!(Readings::of(text).unwrap().exact(), None, "{text}");
        }
        assert_eq!(Readings::of("13/13/2026").or(Readings::of("1/2")), None);
    }
}
