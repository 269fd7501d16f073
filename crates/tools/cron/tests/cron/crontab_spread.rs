//! Tests of spreading: minimal shifts under a load limit, jobs that cannot move, and the rewritten crontab.

use crate::analyzed::{
    MONDAY, analyze, analyze_with, diagnostics, invalid_fields, job, options, try_analyze,
};
use cron::{Clocks, Crontab, Demand, Reason, Spread, Terms};
use proptest::prelude::*;

fn spread(text: &str, demands: &[Demand], bound: u32, max_shift: u32) -> Spread {
    let crontab = Crontab::read(text.as_bytes(), false).unwrap();
    let week = crontab.week(MONDAY, &Clocks::default(), demands).unwrap();
    week.spread(&Terms { bound, max_shift }).unwrap()
}

const COURSE: &str = "0 2 * * * settlement\n0 2 * * * backup\n0 2 * * * reindex\n0 2 * * * clean-logs\n";

/// Gives each of the four jobs in `COURSE` a duration of `minutes`.
fn course(minutes: u32) -> Vec<Demand> {
    (1..=4).map(|line| Demand { line, minutes, ..Demand::default() }).collect()
}

#[test]
fn the_four_jobs_are_moved_apart_and_a_pinned_one_stays() {
    let mut demands = course(10);
    demands[2].is_pinned = true;
    let spread = spread(COURSE, &demands, 1, 59);
    assert_eq!((spread.before, spread.after, spread.minutes), (4, 1, 40));
    assert!(spread.is_reached && spread.is_proven);
    let text = "10 2 * * * settlement\n50 1 * * * backup\n0 2 * * * reindex\n20 2 * * * clean-logs\n";
    assert_eq!(String::from_utf8(spread.bytes).unwrap(), text);
    let moves: Vec<_> = spread.moves.iter().map(|it| (it.line, &*it.from, &*it.to, it.by)).collect();
    let expected = [
        (1, "0 2 * * *", "10 2 * * *", 10),
        (2, "0 2 * * *", "50 1 * * *", -10),
        (4, "0 2 * * *", "20 2 * * *", 20),
    ];
    assert_eq!(moves, expected);
    assert_eq!(spread.stays.iter().map(|it| (it.line, it.reason)).collect::<Vec<_>>(), [(3, Reason::Pinned)]);
}

#[test]
fn an_unreachable_limit_reports_the_lowest_possible_peak() {
    // Four 40-minute jobs need 120 minutes from the first start to the last, but shifts of up to 59 allow only 118.
    let near = spread(COURSE, &course(40), 1, 59);
    assert_eq!((near.after, near.is_reached, near.is_proven), (2, false, true));
    let far = spread(COURSE, &course(40), 1, 80);
    assert_eq!((far.after, far.is_reached, far.minutes), (1, true, 160));
    let pinned: Vec<_> = course(40).into_iter().map(|it| Demand { is_pinned: true, ..it }).collect();
    let pinned = spread(COURSE, &pinned, 1, 80);
    assert_eq!((pinned.after, pinned.is_reached, pinned.is_proven, pinned.moves.len()), (4, false, true, 0));
}

/// The new schedule and shift of a job that collides with a pinned copy of itself, or `None` if it does not move.
fn move_off_pinned_copy(line: &str, max_shift: u32) -> Option<(String, i32)> {
    let pinned = Demand { line: 1, is_pinned: true, ..Demand::default() };
    let text = format!("{line} first\n{line}\tsecond  # as it stood\n");
    let spread = spread(&text, &[pinned], 1, max_shift);
    let second = String::from_utf8(spread.bytes).unwrap().split_off(line.len() + 7);
    let schedule = second.strip_suffix("\tsecond  # as it stood\n").unwrap().to_owned();
    spread.moves.first().map(|it| (schedule, it.by))
}

#[test]
fn only_the_minute_and_hour_of_a_moved_job_are_rewritten() {
    for (line, moved) in [
        ("0 2 * * *", Some(("1 2 * * *", 1))),
        ("0  2  *  JAN,feb   MON-FRI", Some(("1  2  *  JAN,feb   MON-FRI", 1))),
        ("59 2 * * *", Some(("0 3 * * *", 1))),
        ("59 23 * * *", Some(("0 0 * * *", 1))),
        // One minute later would be Tuesday, so the job moves earlier.
        ("59 23 * * 1", Some(("58 23 * * 1", -1))),
        ("59 */2 * * *", Some(("0 1-23/2 * * *", 1))),
        ("59 9-17 * * 1-5", Some(("0 10-18 * * 1-5", 1))),
        ("59 3,5 * * *", Some(("0 4,6 * * *", 1))),
        ("*/15 * * * *", Some(("1-59/15 * * * *", 1))),
        ("14-59/15 * * * *", Some(("*/15 * * * *", 1))),
        ("10-40/10 3 * * *", Some(("11-41/10 3 * * *", 1))),
        ("0,30 * * * *", Some(("1,31 * * * *", 1))),
        // For a job that runs in every hour of every day, minute 59 wraps around to 0.
        ("0,59 * * * *", Some(("1,2 * * * *", 2))),
        ("0,59 3 * * *", None),
        ("@daily", Some(("1 0 * * *", 1))),
        ("@hourly", Some(("1 * * * *", 1))),
        ("@weekly", Some(("1 0 * * 0", 1))),
        ("* * * * *", None),
        ("0-10 2 * * *", None),
        ("*/5,7 2 * * *", None),
    ] {
        let moved = moved.map(|(text, by)| (text.to_owned(), by));
        assert_eq!(move_off_pinned_copy(line, 59), moved, "{line}");
    }
    assert_eq!(move_off_pinned_copy("0 2 * * *", 0), None);
    let stays = spread("* * * * * a\n0-10 2 * * * b\n", &[], 1, 59).stays;
    assert!(stays.len() == 2 && stays.iter().all(|it| it.reason == Reason::Minute));
}

/// Jobs that start shortly after 02:00, as `(minute, duration, weight)`.
type Jobs = Vec<(u32, u32, u32)>;

/// Whether `moves` keep the order: a later job still starts later, and still after the other's end if it did before.
fn is_in_order(jobs: &Jobs, moves: &[i32]) -> bool {
    let start = |(minute, ..): &(u32, u32, u32)| i32::try_from(*minute).unwrap();
    jobs.iter().zip(moves).all(|(first, by)| {
        jobs.iter().zip(moves).all(|(second, other)| {
            let (gap, length) = (start(second) - start(first), i32::try_from(first.1).unwrap());
            let after = gap + other - by;
            gap <= 0 || (after > 0 && (gap < length || after >= length))
        })
    })
}

/// Finds by brute force the lowest peak (at least `bound`) that keeps the jobs' order, and the smallest total shift for it.
fn brute_force(jobs: &Jobs, bound: u32, max_shift: i32) -> (u32, u32) {
    let mut best = (u32::MAX, u32::MAX);
    let ways = usize::try_from(2 * max_shift + 1).unwrap();
    for mut number in 0..ways.pow(u32::try_from(jobs.len()).unwrap()) {
        let (mut load, mut moves) = ([0; 120], Vec::new());
        for (minute, length, weight) in jobs {
            let by = i32::try_from(number % ways).unwrap() - max_shift;
            number /= ways;
            moves.push(by);
            let start = usize::try_from(i32::try_from(*minute).unwrap() + 30 + by).unwrap();
            load[start..start + *length as usize].iter_mut().for_each(|it| *it += weight);
        }
        let distance = moves.iter().map(|by| by.unsigned_abs()).sum();
        if !is_in_order(jobs, &moves) {
            continue;
        }
        best = best.min((load.into_iter().max().unwrap().max(bound), distance));
    }
    best
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    #[test]
    fn spreading_matches_the_brute_force_optimum(
        jobs in prop::collection::vec((0..6_u32, 1..8_u32, 1..3_u32), 1..5),
        bound in 1..4_u32,
        max_shift in 0..6_i32,
    ) {
        let text = jobs.iter().map(|(minute, ..)| format!("{minute} 2 * * * job")).collect::<Vec<_>>().join("\n");
        let demand = |(line, (_, minutes, weight)): (u32, &(u32, u32, u32))| {
            Demand { line, minutes: *minutes, weight: *weight, is_pinned: false }
        };
        let demands: Vec<_> = (1..).zip(&jobs).map(demand).collect();
        let spread = spread(&text, &demands, bound, max_shift.unsigned_abs());
        prop_assert!(spread.is_proven);
        prop_assert_eq!((spread.after.max(bound), spread.minutes), brute_force(&jobs, bound, max_shift));
    }

    /// For any mix of schedules, the rewritten crontab has the reported peak.
    #[test]
    fn the_rewritten_crontab_has_the_reported_peak(
        lines in prop::collection::vec((0..8_usize, 0..7_usize, 0..4_usize), 1..10),
        bound in 1..6_u32,
        is_spring: bool,
    ) {
        let text = lines.iter().map(|(minute, hour, day)| {
            let minute = ["0", "*/5", "*/20", "30", "0,30", "59", "0-5", "*/7"][*minute];
            let hour = ["*", "2", "*/2", "3", "0", "23", "9-17"][*hour];
            format!("{minute} {hour} * * {} job", ["*", "1-5", "0", "*/2"][*day])
        }).collect::<Vec<_>>().join("\n");
        let crontab = Crontab::read(text.as_bytes(), false).unwrap();
        // Berlin's clock goes from one hour ahead to two at 01:00 UTC on 2026-03-29, and back on 2026-10-25.
        let offsets = vec![(0, 3_600), (1_774_746_000, 7_200), (1_792_890_000, 3_600)];
        let clocks = Clocks { home: cron::Zone { offsets }, ..Clocks::default() };
        let first_day = if is_spring { 20_535 } else { 20_745 };
        let week = crontab.week(first_day, &clocks, &[]).unwrap();
        let spread = week.spread(&Terms { bound, max_shift: 20 }).unwrap();
        let again = Crontab::read(&spread.bytes, false).unwrap();
        prop_assert!(invalid_fields(diagnostics(&analyze(&spread.bytes))).is_empty());
        let peak = again.week(first_day, &clocks, &[]).unwrap().peak().load;
        prop_assert_eq!(peak, spread.after, "{} {}", text, String::from_utf8_lossy(&spread.bytes));
        prop_assert!(spread.after <= spread.before && spread.is_reached == (spread.after <= bound));
        prop_assert!(spread.moves.iter().all(|it| it.by != 0 && it.by.abs() <= 20));
    }
}

#[test]
fn a_declared_dependency_is_enforced_or_rejected() {
    let spread = |max_shift, after: &[(u32, u32)]| {
        let mut options = options();
        (options.spread, options.max_load, options.max_shift) = (true, Some(9), Some(max_shift));
        job(&mut options, 2).minutes = Some(30);
        for (line, after) in after {
            job(&mut options, *line).after = vec![after.to_string()];
        }
        let analysis = try_analyze("0 2 * * * delete\n0 2 * * * backup\n*/5 * * * * poll\n", &options);
        analysis.map(|it| it.proposal.unwrap().spread).map_err(|error| error.code())
    };
    let moves = spread(59, &[(1, 2)]).unwrap().moves;
    assert_eq!(moves.iter().map(|it| it.by.abs()).sum::<i32>(), 30);
    assert_eq!(spread(10, &[(1, 2)]).unwrap_err(), "order_out_of_reach");
    assert_eq!(spread(59, &[(1, 2), (2, 1)]).unwrap_err(), "order_out_of_reach");
    for (line, after) in [(1, 1), (1, 3), (3, 1)] {
        assert_eq!(spread(59, &[(line, after)]).unwrap_err(), "no_order", "{line} after {after}");
    }
    for (line, after) in [(1, 9), (9, 1)] {
        assert_eq!(spread(59, &[(line, after)]).unwrap_err(), "no_such_entry", "{line} after {after}");
    }
}

#[test]
fn pairs_that_change_order_are_reported() {
    let spread = |reorder| {
        let mut options = options();
        (options.spread, options.max_shift, options.reorder) = (true, Some(40), reorder);
        for (line, minutes) in [(1, 20), (2, 5), (3, 30)] {
            job(&mut options, line).minutes = Some(minutes);
        }
        job(&mut options, 3).pinned = true;
        analyze_with("20 2 * * * dump\n21 2 * * * mail\n0 2 * * * report\n", &options)
            .proposal
            .unwrap()
            .spread
    };
    let (kept, free) = (spread(false), spread(true));
    assert_eq!((kept.after, kept.swaps, free.after), (1, 0, 1));
    // Running the short job first saves 15 minutes of total shift.
    assert_eq!((kept.minutes, free.minutes), (39, 24));
    assert_eq!(free.swapped.iter().map(|it| (it.first, it.second)).collect::<Vec<_>>(), [(1, 2)]);
}
