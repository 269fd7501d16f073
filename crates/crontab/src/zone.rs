//! A time zone as its offsets, and what cron does on the days of a clock change.

use super::fault::Refusal;
use jiff::{Timestamp, civil, tz::Offset};
use std::ops::Range;

/// A zone's offsets from UTC, which the page takes from the browser: there is no database of zones in here.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Zone {
    /// From which second since 1970-01-01T00:00:00Z on the clock is ahead of UTC by how many seconds, in the order of
    /// time; the first holds before it, too. 1 to 1,000 of them. Counted is in whole minutes.
    pub offsets: Vec<(i64, i32)>,
}

impl Default for Zone {
    /// UTC.
    fn default() -> Self {
        Zone { offsets: vec![(0, 0)] }
    }
}

/// The zone that cron runs in, and those that a crontab names by `CRON_TZ`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Clocks {
    /// The machine's zone; days and weeks are counted on its clock.
    pub home: Zone,
    /// Others by name. Jobs whose zone is missing here are told and not counted.
    pub others: Vec<(String, Zone)>,
}

/// What a stretch of minutes on the clock is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    /// The clock shows them once.
    Plain,
    /// The clock jumps over them.
    Skipped,
    /// The clock has shown them before.
    Repeated,
}

/// Minutes of the clock that follow each other.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Stretch {
    pub(crate) kind: Kind,
    /// The first as minutes of UTC since 1970.
    pub(crate) at: i64,
    /// The first on the clock, counted likewise.
    pub(crate) wall: i64,
    pub(crate) minutes: i64,
    /// Cron makes up for the change: a job at a fixed time is started once, whatever the clock does.
    pub(crate) is_mended: bool,
}

/// Where there is no earlier or later offset. Far enough, and still safe to add to.
const EVER: i64 = i64::MAX / 4;

/// Cron makes up for changes of less than three hours; longer ones are a clock that was set.
const MENDED: i64 = 180;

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

    /// From which minute of UTC to which the clock is ahead by how many minutes.
    fn pieces(&self) -> impl Iterator<Item = (i64, i64, i64)> {
        let starts = self.offsets.iter().map(|(at, _)| at.div_euclid(60).clamp(-EVER, EVER));
        let ends = starts.clone().skip(1).chain([EVER]);
        let starts = std::iter::once(-EVER).chain(starts.skip(1));
        let offsets = self.offsets.iter().map(|(_, offset)| i64::from(offset.div_euclid(60)));
        starts.zip(ends).zip(offsets).map(|((from, to), offset)| (from, to, offset))
    }

    /// The first minute of UTC at which the clock shows this minute or a later one.
    pub(crate) fn first_at(&self, wall: i64) -> i64 {
        let mut pieces = self.pieces().map(|(from, to, offset)| (from.max(wall - offset), to));
        pieces.find(|(at, to)| at < to).map_or(wall, |(at, _)| at)
    }

    /// The clock between two minutes of UTC. Cron mends changes of its own zone alone: a job of another zone is missed
    /// where that zone's clock jumps, and started again where it goes back.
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
            let is_mended = is_home && (wall - next).abs() < MENDED;
            let repeated = (next - wall).clamp(0, end - at);
            for (kind, at, wall, minutes) in [
                (Kind::Skipped, at, next, wall - next),
                (Kind::Repeated, at, wall, repeated),
                (Kind::Plain, at + repeated, wall + repeated, end - at - repeated),
            ] {
                if minutes > 0 {
                    stretches.push(Stretch { kind, at, wall, minutes, is_mended });
                }
            }
            lived = Some(next.max(end + offset));
        }
        stretches
    }
}
