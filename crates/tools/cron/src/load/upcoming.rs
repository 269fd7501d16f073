//! Finds a job's next start times, even if they are years away.

use crate::load::date::{DAY, Date};
use crate::load::runs::due;
use crate::load::slot::Slot;
use crate::load::zone::{Kind, Stretch, Zone, ZoneLookup, is_capitalized};
use crate::parse::recurrence::values;
use crate::parse::times::{EVERY_YEAR, Times};
use serde::Serialize;
use std::collections::BTreeMap;

const MAX_RUNS: usize = 5;

/// The longest gap between starts without a year field: 29 February on a given weekday.
const MAX_GAP_YEARS: i32 = 40;

pub(crate) const DAY_SECONDS: i64 = DAY * 60;

/// The period that one zone lookup covers.
const BLOCK_SECONDS: i64 = 64 * DAY_SECONDS;

/// A scheduled start.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RunTime {
    /// The start time, in Unix seconds.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub second: i64,
    /// The machine's offset from UTC at that time, in seconds.
    pub offset: i32,
}

/// Finds next runs. It looks up zone offsets only for periods that have a start, because a lookup is slow in a browser.
pub(crate) struct Upcoming<'a> {
    lookup: ZoneLookup<'a>,
    home: &'a str,
    from: i64,
    cache: BTreeMap<(&'a str, i64), Option<Zone>>,
}

impl<'a> Upcoming<'a> {
    pub(crate) fn new(lookup: ZoneLookup<'a>, home: &'a str, from: i64) -> Self {
        Upcoming { lookup, home, from, cache: BTreeMap::new() }
    }

    pub(crate) fn runs(&mut self, slot: Slot<'a>) -> Vec<RunTime> {
        let policy = slot.entry.policy;
        let can_run = !policy.is_suspended && slot.zone().is_none_or(is_capitalized);
        let Some(times) = slot.entry.times.filter(|times| can_run && !times.is_never()) else {
            return Vec::new();
        };
        let from = policy.not_before.map_or(self.from, |first| first.max(self.from));
        let mut starts = Vec::new();
        for day in matching_days(&times, from) {
            if starts.len() >= MAX_RUNS || policy.not_after.is_some_and(|last| last < (day - 1) * DAY_SECONDS)
            {
                break;
            }
            let Some(zone) = self.zone(slot.zone().unwrap_or(self.home), day * DAY_SECONDS) else { break };
            let clock = zone.stretches((day - 2) * DAY, (day + 3) * DAY, slot.clock == 0);
            let clock: Vec<_> = clock.into_iter().filter_map(|stretch| within_day(stretch, day)).collect();
            let minutes = due(&times, policy, &clock).into_iter().filter(|minute| *minute >= from / 60);
            let seconds = minutes
                .flat_map(|minute| values(times.seconds).map(move |second| minute * 60 + i64::from(second)));
            starts.extend(
                seconds
                    .filter(|second| *second >= from && policy.is_active(*second))
                    .take(MAX_RUNS - starts.len()),
            );
        }
        let run = |second| Some(RunTime { second, offset: self.zone(self.home, second)?.offset_at(second) });
        starts.into_iter().filter_map(run).collect()
    }

    /// A zone's offsets for at least three days before and after a Unix time.
    fn zone(&mut self, name: &'a str, second: i64) -> Option<&Zone> {
        let start = second - second.rem_euclid(BLOCK_SECONDS);
        let find = || {
            Zone::find(self.lookup, name, start - 3 * DAY_SECONDS, start + BLOCK_SECONDS + 3 * DAY_SECONDS)
        };
        self.cache.entry((name, start)).or_insert_with(find).as_ref()
    }
}

/// The local days that match, from the day before the Unix time `from`, so that every time zone is covered.
fn matching_days(times: &Times, from: i64) -> impl Iterator<Item = i64> {
    let first = i32::try_from(from / DAY_SECONDS - 1).unwrap_or(i32::MAX);
    let last_year = if times.years.1 == EVERY_YEAR.1 {
        Date::of(first).year.max(times.years.0) + MAX_GAP_YEARS
    } else {
        times.years.1
    };
    (first..i32::MAX)
        .map(|day| (day, Date::of(day)))
        .take_while(move |(_, date)| date.year <= last_year)
        .filter(|(_, date)| times.is_on(*date))
        .map(|(day, _)| day.into())
}

fn within_day(stretch: Stretch, day: i64) -> Option<Stretch> {
    let wall = stretch.wall.max(day * DAY);
    let minutes = (stretch.wall + stretch.minutes).min((day + 1) * DAY) - wall;
    let at = if stretch.kind == Kind::Skipped { stretch.at } else { stretch.at + wall - stretch.wall };
    (minutes > 0).then_some(Stretch { at, wall, minutes, ..stretch })
}
