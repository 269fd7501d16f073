//! A test oracle for start times: simulates cron's main loop minute by minute, with schedules parsed by `cronexpr`.

use cron::Zone;
use cronexpr::MakeTimestamp;
use jiff::Timestamp;
use jiff::civil::{Date, date};
use jiff::tz::{TimeZone, TimeZoneDatabase};

/// Converts a `YYYY-MM-DD` date to days since 1970-01-01.
pub(crate) fn day(named: &str) -> i32 {
    let day: Date = named.parse().unwrap();
    day.since(date(1970, 1, 1)).unwrap().get_days()
}

/// Looks up a zone in the bundled time zone database.
fn find(name: &str) -> TimeZone {
    TimeZoneDatabase::bundled().get(name).unwrap()
}

/// A zone's UTC offset at a Unix time, in seconds.
fn offset(zone: &TimeZone, at: i64) -> i32 {
    zone.to_offset(Timestamp::from_second(at).unwrap()).seconds()
}

/// A zone's offsets for 30 days before and after `first_day`, found by repeated sampling, as in the browser.
pub(crate) fn zone(name: &str, first_day: i32) -> Zone {
    let zone = &find(name);
    let start = i64::from(first_day - 30) * 86_400;
    let mut offsets = vec![(start, offset(zone, start))];
    for at in (start..start + 60 * 86_400).step_by(900) {
        let now = offset(zone, at);
        if offsets.last().unwrap().1 != now {
            offsets.push((at, now));
        }
    }
    Zone { offsets }
}

/// The wall-clock minutes of the week at which cron starts a five-field schedule, or `None` if `cronexpr` rejects it.
/// Cron keeps a virtual clock. After a forward jump of less than three hours, it catches up on fixed-time jobs at once. While
/// the wall clock is behind the virtual clock, it starts only jobs whose minute or hour begins with `*`.
pub(crate) fn starts(schedule: &str, zone: &str, first_day: i32) -> Option<Vec<i64>> {
    let zone = &find(zone);
    let other = cronexpr::parse_crontab(&format!("{schedule} UTC")).ok()?;
    let matches = |minute: i64| other.matches(MakeTimestamp::from_second(minute * 60).unwrap()).unwrap();
    let has_star = schedule.split(' ').take(2).any(|field| field.starts_with('*'));
    let first = i64::from(first_day) * 1_440;
    let mut starts = Vec::new();
    let mut own = None;
    for at in first - 2_880.. {
        let wall = at + i64::from(offset(zone, at * 60)) / 60;
        if wall >= first + 10_080 {
            break;
        }
        let ahead = wall - own.unwrap_or(wall - 1);
        let count = match ahead {
            2..=180 if !has_star => (wall - ahead + 1..=wall).filter(|minute| matches(*minute)).count(),
            -180..=0 if !has_star => 0,
            _ => usize::from(wall >= first && matches(wall)),
        };
        own = Some(if (-180..=0).contains(&ahead) { wall - ahead } else { wall });
        if wall >= first {
            starts.extend(std::iter::repeat_n(wall - first, count));
        }
    }
    Some(starts)
}
