//! Time zones as lists of UTC offsets, and the wall-clock minutes that a clock change skips or repeats.

use crate::refusal::Refusal;
use jiff::{Timestamp, civil, tz::Offset};
use std::ops::Range;

/// A time zone's UTC offsets. The caller supplies them, because this crate has no time zone database.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Zone {
    /// 1 to 1,000 pairs, in time order, of a Unix time and the UTC offset from then on, both in seconds. The first offset also
    /// applies before its time. The load calculation rounds both down to whole minutes.
    pub offsets: Vec<(i64, i32)>,
}

impl Default for Zone {
    /// UTC.
    fn default() -> Self {
        Zone { offsets: vec![(0, 0)] }
    }
}

/// The machine's time zone, and the zones that a crontab names with `CRON_TZ`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Clocks {
    /// The machine's zone, which defines the days and weeks.
    pub home: Zone,
    /// The other zones, by name. A job whose zone is missing here is reported and not counted.
    pub others: Vec<(String, Zone)>,
}

/// How a clock change affects a span of wall-clock minutes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    /// The minutes occur normally.
    Plain,
    /// The clock jumps forward over these minutes.
    Skipped,
    /// The minutes occur for the second time, after the clock was set back.
    Repeated,
}

/// A span of consecutive wall-clock minutes of one [`Kind`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Stretch {
    pub(crate) kind: Kind,
    /// The start, in UTC minutes since 1970.
    pub(crate) at: i64,
    /// The start, in wall-clock minutes since 1970.
    pub(crate) wall: i64,
    pub(crate) minutes: i64,
    /// Whether cron compensates for this clock change, so that a fixed-time job starts exactly once.
    pub(crate) is_compensated: bool,
}

/// The open end of the first or last offset's period. Small enough that adding to it cannot overflow.
const UNBOUNDED: i64 = i64::MAX / 4;

/// Cron compensates for clock changes of less than three hours, and treats larger ones as a clock correction.
const COMPENSATION_LIMIT_MINUTES: i64 = 180;

/// The host's time zone database.
///
/// Takes an IANA name and two Unix times in seconds, and returns [`Zone::offsets`] for that period, or `None` if there is no
/// such zone. `UTC` needs no lookup.
pub type ZoneLookup<'a> = &'a dyn Fn(&str, i64, i64) -> Option<Vec<(i64, i32)>>;

/// Whether a zone in a file is capitalized like an IANA name. Lookups ignore case, but schedulers reject `asia/bangkok`.
pub(crate) fn is_capitalized(name: &str) -> bool {
    name.split('/').all(|part| part.starts_with(|first: char| first.is_ascii_uppercase()))
}

impl Zone {
    /// Asks the host for a zone between two Unix times.
    pub(crate) fn find(lookup: ZoneLookup<'_>, name: &str, from: i64, to: i64) -> Option<Zone> {
        if name == "UTC" {
            return Some(Zone::default());
        }
        let zone = Zone { offsets: lookup(name, from, to)? };
        zone.check().is_ok().then_some(zone)
    }

    /// The offset from UTC at a Unix time, in seconds.
    pub(crate) fn offset_at(&self, second: i64) -> i32 {
        let current = self.offsets.iter().rfind(|(from, _)| *from <= second);
        current.or(self.offsets.first()).map_or(0, |(_, offset)| *offset)
    }

    /// The local date at a Unix time.
    pub(crate) fn date_at(&self, second: i64) -> Option<civil::Date> {
        let offset = Offset::from_seconds(self.offset_at(second)).ok()?;
        Some(offset.to_datetime(Timestamp::from_second(second).ok()?).date())
    }

    /// The first change of offset within a period of Unix time.
    pub(crate) fn first_change(&self, period: &Range<i64>) -> Option<i64> {
        let changes = self.offsets.windows(2).filter(|pair| pair[0].1 != pair[1].1);
        changes.map(|pair| pair[1].0).find(|second| period.contains(second))
    }

    pub(crate) fn check(&self) -> Result<(), Refusal> {
        let is_ordered = self.offsets.windows(2).all(|pair| pair[0].0 < pair[1].0);
        let is_near = self.offsets.iter().all(|(_, offset)| (-86_400..=86_400).contains(offset));
        let is_usable = is_ordered && is_near && (1..=1_000).contains(&self.offsets.len());
        if is_usable { Ok(()) } else { Err(Refusal::BadZone) }
    }

    /// Each offset's period as `(from, to, offset)`, in minutes. `from` and `to` are UTC.
    fn pieces(&self) -> impl Iterator<Item = (i64, i64, i64)> {
        let starts = self.offsets.iter().map(|(at, _)| at.div_euclid(60).clamp(-UNBOUNDED, UNBOUNDED));
        let ends = starts.clone().skip(1).chain([UNBOUNDED]);
        let starts = std::iter::once(-UNBOUNDED).chain(starts.skip(1));
        let offsets = self.offsets.iter().map(|(_, offset)| i64::from(offset.div_euclid(60)));
        starts.zip(ends).zip(offsets).map(|((from, to), offset)| (from, to, offset))
    }

    /// The first UTC minute at which the wall clock shows `wall` or later.
    pub(crate) fn first_at(&self, wall: i64) -> i64 {
        let mut pieces = self.pieces().map(|(from, to, offset)| (from.max(wall - offset), to));
        pieces.find(|(at, to)| at < to).map_or(wall, |(at, _)| at)
    }

    /// Splits the UTC minutes `from..to` into wall-clock spans. Cron compensates only for changes in the machine's zone
    /// (`is_home`): in another zone, a skipped start is lost and a repeated one runs twice.
    pub(crate) fn stretches(&self, from: i64, to: i64, is_home: bool) -> Vec<Stretch> {
        let mut stretches = Vec::new();
        let mut lived = None;
        for (start, end, offset) in self.pieces() {
            let (at, end) = (start.max(from), end.min(to));
            if at >= end {
                continue;
            }
            let wall = at + offset;
            let next = lived.unwrap_or(wall);
            let is_compensated = is_home && (wall - next).abs() < COMPENSATION_LIMIT_MINUTES;
            let repeated = (next - wall).clamp(0, end - at);
            for (kind, at, wall, minutes) in [
                (Kind::Skipped, at, next, wall - next),
                (Kind::Repeated, at, wall, repeated),
                (Kind::Plain, at + repeated, wall + repeated, end - at - repeated),
            ] {
                if minutes > 0 {
                    stretches.push(Stretch { kind, at, wall, minutes, is_compensated });
                }
            }
            lived = Some(next.max(end + offset));
        }
        stretches
    }
}
