//! Tests of a week's load: start times match cron's, including at clock changes, and overlaps are reported.

use crate::analyzed::MONDAY;
use crate::cron_loop::{day, starts, zone};
use cron::{Clocks, Crontab, Demand, Meeting, Starts, Touched, Zone};
use proptest::prelude::*;
use serde::Deserialize;

#[derive(Deserialize)]
struct Table {
    starts: Vec<Row>,
}

#[derive(Deserialize)]
struct Row {
    schedule: String,
    zone: String,
    day: String,
    starts: u32,
    first: Vec<String>,
    last: Option<String>,
    /// Why `cronexpr` rejects this schedule, if it does.
    peer: Option<String>,
}

fn table() -> Table {
    serde_json::from_str(include_str!("../../../../../tests/vectors/crontab.json")).unwrap()
}

fn read(text: &str) -> Crontab {
    Crontab::read(text.as_bytes(), false).unwrap()
}

fn home(name: &str, first_day: i32) -> Clocks {
    Clocks { home: zone(name, first_day), ..Clocks::default() }
}

fn format_minute(first_day: i32, minute: usize) -> String {
    let days = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
    let day = (usize::try_from(first_day).unwrap() + minute / 1_440) % 7;
    format!("{} {:02}:{:02}", days[day], minute % 1_440 / 60, minute % 60)
}

#[test]
fn every_schedule_starts_when_cron_starts_it() {
    let rows = table().starts;
    assert!(rows.len() >= 60);
    for row in &rows {
        let (name, first_day) = (format!("{} in {}, {}", row.schedule, row.zone, row.day), day(&row.day));
        let crontab = read(&format!("{} job\n", row.schedule));
        let week = crontab.week(first_day, &home(&row.zone, first_day), &[]).unwrap();
        let minutes = week.minutes().into_iter().enumerate();
        let found = minutes.flat_map(|(minute, load)| vec![format_minute(first_day, minute); load as usize]);
        let found: Vec<String> = found.collect();
        assert_eq!(week.starts()[0].count, row.starts, "{name}");
        assert_eq!(found.iter().take(3).collect::<Vec<_>>(), row.first.iter().collect::<Vec<_>>(), "{name}");
        assert_eq!(found.last(), row.last.as_ref(), "{name}");
        assert_eq!(
            week.starts()[0].first.map(|it| format_minute(first_day, it as usize)).as_ref(),
            row.first.first()
        );
    }
}

#[test]
fn the_simulated_cron_loop_agrees_with_the_test_vectors() {
    let mut same = 0;
    for row in table().starts.iter().filter(|row| !row.schedule.starts_with('@')) {
        let first_day = day(&row.day);
        let other = starts(&row.schedule, &row.zone, first_day);
        assert_eq!(other.is_none(), row.peer.is_some(), "{}: {:?}", row.schedule, row.peer);
        let Some(other) = other else { continue };
        assert_eq!(other.len(), row.starts as usize, "{} in {}", row.schedule, row.zone);
        let first = other.iter().take(3).map(|it| format_minute(first_day, usize::try_from(*it).unwrap()));
        assert_eq!(first.collect::<Vec<_>>(), row.first, "{} in {}", row.schedule, row.zone);
        same += 1;
    }
    assert!(same >= 60, "{same}");
}

/// A crontab with four 02:00 jobs, and demands that give each a duration of `minutes`.
fn course(minutes: u32) -> (Crontab, Vec<Demand>) {
    let crontab = read("0 2 * * * settlement\n0 2 * * * backup\n0 2 * * * reindex\n0 2 * * * clean-logs\n");
    let demand = |line| Demand { line, minutes, ..Demand::default() };
    (crontab, (1..=4).map(demand).collect())
}

#[test]
fn four_jobs_at_2_am_overlap_for_forty_minutes() {
    let (crontab, demands) = course(40);
    let week = crontab.week(MONDAY, &Clocks::default(), &demands).unwrap();
    let peak = week.peak();
    assert_eq!((peak.minute, peak.load), (120, 4));
    assert_eq!(peak.jobs, [1, 2, 3, 4].map(|line| Meeting { line, runs: 1 }));
    assert_eq!(week.above(3), 7 * 40);
    let view = week.view(3);
    assert!(view.days.iter().enumerate().all(|(day, it)| it.peak.minute as usize == day * 1_440 + 120));
    // Control: with staggered starts, the peak is 3 for 40-minute jobs and 1 for 16-minute jobs.
    let apart = read("0 2 * * * a\n17 2 * * * b\n33 2 * * * c\n5 3 * * * d\n");
    let (week, short) = (
        |demands: &[Demand]| apart.week(MONDAY, &Clocks::default(), demands).unwrap().peak().load,
        course(16).1,
    );
    assert_eq!((week(&demands), week(&short)), (3, 1));
}

#[test]
fn a_run_from_the_previous_day_carries_into_the_week() {
    let crontab = read("50 23 * * * long\n");
    let demand = Demand { line: 1, minutes: 40, weight: 3, is_pinned: false };
    let minutes = crontab.week(MONDAY, &Clocks::default(), &[demand]).unwrap().minutes();
    assert_eq!((minutes[0], minutes[29], minutes[30], minutes[1_430]), (3, 3, 0, 3));
    // A job that starts again before it has finished overlaps itself.
    let often = read("*/10 * * * * slow\n");
    let peak = often.week(MONDAY, &Clocks::default(), &[demand]).unwrap().peak();
    assert_eq!((peak.load, peak.jobs), (12, vec![Meeting { line: 1, runs: 4 }]));
}

#[test]
fn jobs_affected_by_a_clock_change_are_reported() {
    let crontab = read(
        "30 2 * * * fixed\n*/30 2 * * * star\n*/30 * * * * steady\n0 4 * * * later\nCRON_TZ=Europe/Paris\n30 2 * * * there\n",
    );
    let week = |name: &str, date: &str| {
        let paris = zone("Europe/Paris", day(date));
        let clocks = Clocks { others: vec![("Europe/Paris".into(), paris)], ..home(name, day(date)) };
        crontab.week(day(date), &clocks, &[]).unwrap().touched()
    };
    let touched = |line, skipped, moved, twice| Touched { line, skipped, moved, twice };
    let spring = [touched(1, 0, 1, 0), touched(2, 2, 0, 0), touched(6, 1, 0, 0)];
    assert_eq!(week("Europe/Berlin", "2026-03-23"), spring);
    // A fixed-time job starts once and is not reported, unless it is in another zone, for which cron does not compensate.
    assert_eq!(week("Europe/Berlin", "2026-10-19"), [touched(2, 0, 0, 2), touched(6, 0, 0, 1)]);
    assert_eq!(week("Europe/Berlin", "2026-05-04"), []);
    assert_eq!(week("Asia/Bangkok", "2026-10-19"), [touched(6, 0, 0, 1)]);
}

#[test]
fn a_job_uses_its_own_zone_or_is_reported_if_the_zone_is_unknown() {
    let crontab = read("TZ=Asia/Tokyo\n0 2 * * * here\nCRON_TZ=Asia/Bangkok\n0 2 * * * there\n");
    let bangkok = Zone { offsets: vec![(0, 7 * 3_600)] };
    let clocks = Clocks { others: vec![("Asia/Bangkok".into(), bangkok)], ..Clocks::default() };
    let starts = |line, first| Starts { line, count: 7, first: Some(first) };
    let week = crontab.week(MONDAY, &clocks, &[]).unwrap();
    // 02:00 in Bangkok is 19:00 UTC on the previous day. `TZ` affects only the command, not its start time.
    assert_eq!(week.starts(), [starts(2, 120), starts(4, 1_140)]);
    let view = crontab.week(MONDAY, &Clocks::default(), &[]).unwrap().view(1);
    assert_eq!((view.unplaced, view.starts), (vec![4], vec![starts(2, 120)]));
}

/// Generates a valid field: `*`, a number, a list, a range or a step.
fn field(low: u32, high: u32) -> impl Strategy<Value = String> {
    let number = move || low..=high;
    prop_oneof![
        3 => Just("*".to_owned()),
        3 => number().prop_map(|it| it.to_string()),
        1 => (2..=high / 2).prop_map(|step| format!("*/{step}")),
        1 => (number(), number()).prop_map(|(a, b)| format!("{}-{}", a.min(b), a.max(b))),
        1 => (number(), number()).prop_map(|(a, b)| format!("{a},{b}")),
        1 => (number(), 1..=high / 2).prop_map(move |(a, step)| format!("{a}-{high}/{step}")),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    /// Compares with the simulated cron loop, in weeks with and without a clock change.
    #[test]
    fn random_schedules_start_when_cron_starts_them(
        fields in (field(0, 59), field(0, 23), field(1, 31), field(0, 7)),
        place in prop::sample::select(vec![
            ("Europe/Berlin", "2026-03-23"), ("Europe/Berlin", "2026-10-19"), ("America/New_York", "2026-03-02"),
            ("America/New_York", "2026-10-26"), ("Australia/Lord_Howe", "2026-03-30"),
            ("Australia/Lord_Howe", "2026-09-28"), ("America/Santiago", "2026-08-31"), ("UTC", "2026-02-23"),
        ]),
    ) {
        let (minute, hour, date, weekday) = &fields;
        let schedule = format!("{minute} {hour} {date} * {weekday}");
        let first_day = day(place.1);
        let other = starts(&schedule, place.0, first_day).unwrap();
        let crontab = read(&format!("{schedule} job"));
        let week = crontab.week(first_day, &home(place.0, first_day), &[]).unwrap();
        prop_assert_eq!(week.starts()[0].count as usize, other.len(), "{} {:?}", schedule, place);
        let minutes = week.minutes();
        let mut expected: Vec<usize> = other.iter().map(|it| usize::try_from(*it).unwrap()).collect();
        expected.sort_unstable();
        expected.dedup();
        let found: Vec<usize> = (0..minutes.len()).filter(|it| minutes[*it] > 0).collect();
        prop_assert_eq!(found, expected, "{} {:?}", schedule, place);
    }

    /// Offsets are untrusted input: any list is either rejected or gives a consistent week.
    #[test]
    fn arbitrary_zone_offsets_are_rejected_or_handled(
        changes in prop::collection::btree_map(
            prop_oneof![9 => 1_767_000_000..1_769_000_000_i64, 1 => any::<i64>()],
            prop_oneof![30 => -86_400..=86_400_i32, 1 => any::<i32>()],
            0..12,
        ),
        length in 1..=1_440_u32,
    ) {
        let crontab = read("0,30 2 * * * a\n*/7 * * * * b\n0 0 * * 1 c\nCRON_TZ=x\n15 */3 * * * d\n");
        let zone = Zone { offsets: changes.into_iter().collect() };
        let clocks = Clocks { home: zone.clone(), others: vec![("x".into(), zone.clone())] };
        let demands = [1, 2, 3, 5].map(|line| Demand { line, minutes: length, ..Demand::default() });
        let Ok(week) = crontab.week(MONDAY, &clocks, &demands) else {
            let is_far = |(_, offset): &(i64, i32)| !(-86_400..=86_400).contains(offset);
            prop_assert!(zone.offsets.is_empty() || zone.offsets.iter().any(is_far));
            return Ok(());
        };
        let view = week.view(1);
        prop_assert_eq!(view.minutes.len(), 10_080);
        prop_assert_eq!(view.minutes.iter().max(), Some(&view.peak.load));
        prop_assert!(week.spread(&cron::Terms::default()).unwrap().after <= view.peak.load);
    }
}
