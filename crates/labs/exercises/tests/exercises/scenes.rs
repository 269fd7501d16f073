//! Tests the runs of the lesson's two scenes, and that only their right answers pass the exercises.

use crate::level_files::{self, submission};
use exercises::Level;
use exercises::scenes::{ExpiryCheck, LateOutcome, late_redrive, review_note};
use lifecycle::HoldReason;

const CHECKS: [ExpiryCheck; 3] =
    [ExpiryCheck::QueueTimestamp, ExpiryCheck::LowerLimit, ExpiryCheck::CreationTime];

fn exercise(name: &str) -> Level {
    level_files::all("").into_iter().find(|(it, _)| it == name).unwrap().1
}

#[test]
fn only_a_redrive_at_the_last_tick_fools_a_consumer_that_reads_the_queues_timestamp() {
    let exercise = exercise("last-tick");
    for tick in 0..30 {
        let run = late_redrive(&exercise, tick, ExpiryCheck::QueueTimestamp).unwrap();
        let expected = match tick {
            ..11 => LateOutcome::InTime,
            11 => LateOutcome::TooLate,
            _ => LateOutcome::Refused,
        };
        assert_eq!((run.outcome, run.age_at_redrive, run.real_age), (expected, tick, tick + 1));
    }
}

#[test]
fn a_lower_limit_still_processes_the_expired_order_and_the_creation_time_holds_it() {
    let exercise = exercise("last-tick");
    let facts = CHECKS.map(|check| {
        let run = late_redrive(&exercise, 11, check).unwrap();
        (run.ttl, run.consumer_limit, run.age_read, run.real_age, run.outcome)
    });
    assert_eq!(
        facts,
        [
            (12, 12, 1, 12, LateOutcome::TooLate),
            (12, 6, 1, 12, LateOutcome::TooLate),
            (12, 12, 12, 12, LateOutcome::Held),
        ]
    );
}

#[test]
fn only_the_run_that_is_held_by_its_creation_time_has_steps_that_pass() {
    let exercise = exercise("last-tick");
    for check in CHECKS {
        for tick in 0..30 {
            let steps = late_redrive(&exercise, tick, check).unwrap().steps;
            let passes = steps.is_some_and(|steps| exercise.grade(&submission(&steps, ""), None).passed);
            assert_eq!(passes, check == ExpiryCheck::CreationTime && tick == 11, "{check:?} at {tick}");
        }
    }
}

#[test]
fn the_clocks_last_tick_has_no_run() {
    assert_eq!(late_redrive(&exercise("last-tick"), u32::MAX, ExpiryCheck::QueueTimestamp), None);
}

#[test]
fn a_note_passes_exactly_if_it_lacks_nothing_and_asks_for_nothing_needless() {
    let exercise = exercise("hold-note");
    let needed = [HoldReason::UnknownEffect, HoldReason::Expired];
    for subset in 0..=u8::MAX {
        let is_asked = |reason: &HoldReason| subset >> *reason as u8 & 1 == 1;
        let asked: Vec<HoldReason> = HoldReason::ALL.into_iter().filter(is_asked).collect();
        let said = asked.iter().map(|reason| reason.code()).collect::<Vec<_>>().join("~");
        let note = submission("hold", &said);
        let review = review_note(&exercise, &note).unwrap();

        let lacking: Vec<_> = needed.into_iter().filter(|reason| !is_asked(reason)).collect();
        let needless: Vec<_> = asked.iter().copied().filter(|reason| !needed.contains(reason)).collect();
        assert_eq!((review.lacking, review.needless), (lacking, needless), "{said}");
        assert_eq!(exercise.grade_with_reason(&note, "unknown_effect").passed, asked == needed, "{said}");
    }
}

#[test]
fn a_run_without_a_hold_has_no_note_to_review() {
    assert_eq!(review_note(&exercise("hold-note"), &submission("", "expired")), None);
}
