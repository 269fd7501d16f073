//! Tests of manual moves: where a job ends up, which obstacle is reported, and how the crontab is rewritten.

use crate::analyzed::{analyze_with, job, options};
use cron::{Held, Obstacle, Options, Proposal};

/// Previews moving the job on `line` by `by` minutes. `minutes` has each job's duration.
fn held(text: &str, minutes: &[u32], line: u32, by: i32) -> Held {
    let mut options = options();
    options.day = Some(0);
    for (line, minutes) in (1..).zip(minutes) {
        job(&mut options, line).minutes = Some(*minutes);
    }
    let analysis = analyze_with(text, &options);
    analysis.held(&analysis.grip(line).unwrap(), by)
}

/// Moves the job on each line by its number of minutes.
fn by_hand(text: &str, shifts: &[(u32, i32)], options: &Options) -> Proposal {
    let mut options = options.clone();
    for (line, by) in shifts {
        job(&mut options, *line).shift = Some(*by);
    }
    analyze_with(text, &options).proposal.unwrap()
}

#[test]
fn the_peak_drops_when_a_job_is_moved_clear_of_the_others() {
    let course = "0 2 * * * settle\n0 2 * * * backup\n0 2 * * * reindex\n";
    let at = |by: i32| {
        let held = held(course, &[40, 40, 40], 2, by);
        let [run, ..] = held.runs[..] else { panic!("it runs") };
        (held.load, held.schedule, run.from, run.to, held.above)
    };
    assert_eq!(at(0), (3, "0 2 * * *".to_owned(), 120, 160, 280));
    assert_eq!(at(39), (3, "39 2 * * *".to_owned(), 159, 199, 280));
    assert_eq!(at(40), (2, "40 2 * * *".to_owned(), 160, 200, 280));
    assert_eq!(at(-121), (2, "59 23 * * *".to_owned(), 0, 39, 280));
}

#[test]
fn a_blocked_or_limited_move_reports_its_obstacle() {
    let cases = [
        ("* * * * * a", 5, 0, Some(Obstacle::Minute)),
        ("10-20 2 * * * a", 5, 0, Some(Obstacle::Minute)),
        ("@reboot a", 5, 0, Some(Obstacle::Reboot)),
        ("0 2 30 2 * a", 5, 0, Some(Obstacle::Never)),
        ("99 2 * * * a", 5, 0, Some(Obstacle::Ignored)),
        ("CRON_TZ=Mars/Base\n0 2 * * * a", 5, 0, Some(Obstacle::Unplaced)),
        // The period is five minutes, so the largest shift is four.
        ("*/5 * * * * a", 3, 3, None),
        ("*/5 * * * * a", 5, 4, Some(Obstacle::Rhythm)),
        ("*/5 * * * * a", -90, -4, Some(Obstacle::Rhythm)),
        ("17 * * * * a", 80, 59, Some(Obstacle::Rhythm)),
        ("*/15 * * * 1-5 a", 40, 14, Some(Obstacle::Rhythm)),
        // One line cannot express 02:40 and 03:10, but it can express 03:00 and 03:30.
        ("0,30 2 * * * a", 40, 29, Some(Obstacle::Hour)),
        ("0,30 2 * * * a", 50, 60, Some(Obstacle::Hour)),
        // A Monday-only job must stay on Monday.
        ("0 2 * * 1 a", -121, -120, Some(Obstacle::Day)),
        ("0 2 * * 1 a", 2_000, 1_319, Some(Obstacle::Day)),
        ("0 2 * * * a", -600, -600, None),
        ("0 2 * * * a", i32::MIN, -1_439, Some(Obstacle::Day)),
    ];
    for (text, wanted, by, obstacle) in cases {
        let line = u32::try_from(text.lines().count()).unwrap();
        let held = held(&format!("{text}\n"), &[], line, wanted);
        assert_eq!((held.by, held.obstacle), (by, obstacle), "{text} by {wanted}");
    }
}

#[test]
fn a_pinned_job_stays_and_a_line_without_a_job_is_refused() {
    let mut options = options();
    job(&mut options, 1).pinned = true;
    let analysis = analyze_with("0 2 * * * a\n# remark\n", &options);
    assert_eq!(analysis.held(&analysis.grip(1).unwrap(), 9).obstacle, Some(Obstacle::Pinned));
    assert_eq!(analysis.grip(2).unwrap_err().code(), "no_such_entry");
}

#[test]
fn an_order_change_is_reported_unless_the_jobs_are_independent() {
    let text = "0 2 * * * backup\n40 2 * * * delete\n0 9 * * * report\n";
    let parted = |by| {
        held(text, &[30, 15, 1], 1, by).parted.iter().map(|it| (it.first, it.second)).collect::<Vec<_>>()
    };
    // The backup ends at 02:40, exactly when the deletion starts.
    assert_eq!(parted(10), []);
    assert_eq!(parted(11), [(1, 2)]);
    assert_eq!(parted(500), [(1, 2), (1, 3)]);
    let mut free = options();
    free.reorder = true;
    assert_eq!(by_hand(text, &[(1, 60)], &options()).spread.swaps, 1);
    assert_eq!(by_hand(text, &[(1, 60)], &free).spread.swaps, 0);
    // Moving both jobs by the same amount keeps their order.
    assert_eq!(by_hand(text, &[(1, 60), (2, 60)], &options()).spread.swaps, 0);
    let mut named = free.clone();
    job(&mut named, 2).after = vec!["1".to_owned()];
    assert_eq!(by_hand(text, &[(1, 60)], &named).spread.swaps, 1);
}

#[test]
fn a_move_keeps_the_field_style_and_every_other_byte() {
    let cases = [
        ("00 02 * * *", 65, "05 03 * * *"),
        ("0 2 * * *", 65, "5 3 * * *"),
        ("5,35 * * * *", 2, "7,37 * * * *"),
        ("05,35 * * * *", 2, "07,37 * * * *"),
        ("*/15 * * * *", 7, "7-59/15 * * * *"),
        ("0 22-23 * * *", 60, "0 0,23 * * *"),
        ("0 1-3 * * *", 60, "0 2-4 * * *"),
        ("@daily", 5, "5 0 * * *"),
        ("0\t2 *  * *", 5, "5\t2 *  * *"),
    ];
    for (from, by, to) in cases {
        let text = |schedule: &str| format!("# nightly\n{schedule}   job  # as it stood\n\nMAILTO=\"\"\n");
        let moved = by_hand(&text(from), &[(2, by)], &options());
        assert_eq!(str::from_utf8(&moved.files[0]).unwrap(), text(to), "{from} by {by}");
    }
}

#[test]
fn a_file_in_columns_stays_in_columns() {
    let text = "0    2    *  *  *  a\n10   3    *  *  *  b\n5,35 4    *  *  *  c\n";
    let moved = by_hand(text, &[(1, 40), (2, 485), (3, 3)], &options());
    let columns = "40   2    *  *  *  a\n15   11   *  *  *  b\n8,38 4    *  *  *  c\n";
    assert_eq!(str::from_utf8(&moved.files[0]).unwrap(), columns);
    // Fields that are separated by single spaces get no padding.
    assert_eq!(by_hand("10 2 * * * a\n", &[(1, -5)], &options()).files[0], b"5 2 * * * a\n");
}

#[test]
fn applying_a_spread_manually_gives_the_same_crontab() {
    let text = include_str!("../../../../../tests/cron/crontabs/33-pollers-and-nightly.cron");
    let mut options = options();
    (options.max_load, options.max_shift, options.spread) = (Some(7), Some(90), true);
    let Proposal { spread, files, .. } = analyze_with(text, &options).proposal.unwrap();
    let shifts: Vec<_> = spread.moves.iter().map(|it| (it.line, it.by)).collect();
    options.spread = false;
    let moved = by_hand(text, &shifts, &options);
    assert!(!shifts.is_empty());
    assert_eq!((moved.spread.after, moved.spread.moves, moved.files), (spread.after, spread.moves, files));
    assert_eq!(moved.spread.swaps, spread.swaps);
}
