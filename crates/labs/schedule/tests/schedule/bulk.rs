//! Tests of the bulk timer stores: every timer fires exactly once in every store, despite worker crashes.

use proptest::prelude::{ProptestConfig, any, prop_assert, prop_assert_eq, proptest};
use schedule::bulk::{BATCH, Bulk, Kind, LEASE, MAX_TIMERS, POLL, Refusal, SPAN, Tally, bytes_for, due};

fn run_to_end(kind: Kind, timers: u32, seed: u32, steps: u32) -> Tally {
    let mut work = Bulk::new(kind, timers, seed).unwrap();
    while !work.go_on(steps) {}
    work.tally()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    /// Holds for any number of timers and any slice size.
    #[test]
    fn every_store_fires_every_timer_once_in_the_same_order(
        timers in 0..60_000_u32,
        seed in any::<u32>(),
        steps in 1..100_000_u32,
    ) {
        let calendar = run_to_end(Kind::BucketCalendar, timers, seed, u32::MAX);
        prop_assert_eq!((calendar.inserted, calendar.rung), (timers, timers));
        // A claimed timer fires, is deduplicated, or is left unprocessed. Each crash leaves half of a batch unprocessed.
        let left = calendar.claimed - calendar.rung - calendar.repeated;
        prop_assert!((calendar.deaths..=calendar.deaths * BATCH / 2).contains(&left), "{:?}", calendar);
        prop_assert_eq!(&run_to_end(Kind::BinaryHeap, timers, seed, steps), &calendar);
        prop_assert_eq!(&run_to_end(Kind::TimingWheel, timers, seed, steps), &calendar);
    }
}

/// The expected last poll time and digest of a crash-free run, computed without a store.
fn expected_without_crashes(timers: u32, seed: u32) -> (u32, String) {
    let mut dues: Vec<_> = (0..timers).map(|timer| (due(seed, timer), timer)).collect();
    dues.sort_unstable();
    let (mut now, mut digest) = (0, 0_u64);
    for (due, timer) in dues {
        now = due.next_multiple_of(POLL);
        digest = (digest ^ (u64::from(now) << 32 | u64::from(timer))).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        digest = digest.rotate_left(32);
    }
    (now, format!("{digest:016x}"))
}

#[test]
fn timers_fire_at_the_first_poll_after_they_are_due() {
    let mut undisturbed = 0;
    for seed in 0..100 {
        let tally = run_to_end(Kind::BucketCalendar, 50, seed, 1_000);
        let (last, digest) = expected_without_crashes(50, seed);
        assert!(tally.now >= last && tally.now < SPAN + 2 * LEASE + POLL, "{tally:?}");
        assert_eq!(tally.deaths == 0, tally.digest == digest, "{tally:?}");
        // Without a crash, no timer is claimed twice.
        assert_eq!(tally.deaths == 0, tally.claimed == 50, "{tally:?}");
        undisturbed += u32::from(tally.deaths == 0);
    }
    assert!((20..90).contains(&undisturbed), "{undisturbed}");
}

#[test]
fn retried_batches_do_not_fire_timers_twice() {
    for kind in Kind::ALL {
        let tally = run_to_end(kind, 300_000, 1, u32::MAX);
        assert_eq!(tally.rung, 300_000);
        // One batch in a hundred crashes, and half of its timers have already fired.
        assert!(tally.deaths.abs_diff(tally.batches / 100) < tally.batches / 400, "{tally:?}");
        assert!(tally.repeated.abs_diff(300_000 / 200) < 300, "{tally:?}");
        assert_eq!(tally.digest, "97c1e4008babc5b6", "the same natively and in wasm");
    }
}

#[test]
fn handles_zero_timers_and_one_timer() {
    for kind in Kind::ALL {
        let mut none = Bulk::new(kind, 0, 1).unwrap();
        assert!(none.go_on(0));
        assert_eq!((none.tally().batches, none.tally().now), (0, 0));
        let mut one = Bulk::new(kind, 1, 1).unwrap();
        assert!(!one.go_on(0) && !one.go_on(1), "the timer is not due yet");
        assert!(one.go_on(u32::MAX));
        assert_eq!((one.tally().rung, one.tally().batches), (1, 1));
        assert!(one.go_on(1), "a finished workload stays finished");
        assert_eq!(one.tally(), run_to_end(kind, 1, 1, 1));
    }
}

#[test]
fn rejects_more_than_max_timers() {
    for kind in Kind::ALL {
        for timers in [MAX_TIMERS + 1, u32::MAX] {
            let refusal = Bulk::new(kind, timers, 1).err().unwrap();
            assert_eq!(refusal, Refusal::TooManyTimers);
            assert_eq!(serde_json::to_string(&refusal).unwrap(), "\"too_many_timers\"");
            assert!(bytes_for(kind, timers) > bytes_for(kind, MAX_TIMERS));
        }
    }
}
