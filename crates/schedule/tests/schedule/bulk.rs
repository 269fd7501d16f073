//! Timers by the million: each rings once whoever dies, in whichever store it waits.

use proptest::prelude::{ProptestConfig, any, prop_assert, prop_assert_eq, proptest};
use schedule::bulk::{BATCH, Bulk, Kind, LEASE, MAX_TIMERS, POLL, Refusal, SPAN, Tally, bytes_for, due};

fn all(kind: Kind, timers: u32, seed: u32, steps: u32) -> Tally {
    let mut work = Bulk::new(kind, timers, seed).unwrap();
    while !work.go_on(steps) {}
    work.tally()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    /// However many there are, and however the work is cut.
    #[test]
    fn every_store_rings_every_timer_once_and_in_the_same_order(
        timers in 0..60_000_u32,
        seed in any::<u32>(),
        steps in 1..100_000_u32,
    ) {
        let calendar = all(Kind::BucketCalendar, timers, seed, u32::MAX);
        prop_assert_eq!((calendar.inserted, calendar.rung), (timers, timers));
        // What is claimed has rung, had rung, or was left by a worker that died; that one left half of its batch.
        let left = calendar.claimed - calendar.rung - calendar.repeated;
        prop_assert!((calendar.deaths..=calendar.deaths * BATCH / 2).contains(&left), "{:?}", calendar);
        prop_assert_eq!(&all(Kind::BinaryHeap, timers, seed, steps), &calendar);
        prop_assert_eq!(&all(Kind::TimingWheel, timers, seed, steps), &calendar);
    }
}

/// What a seed must come to when no worker dies, without any store.
fn by_hand(timers: u32, seed: u32) -> (u32, String) {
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
fn a_timer_rings_when_workers_ask_next_and_never_before_it_is_due() {
    let mut undisturbed = 0;
    for seed in 0..100 {
        let tally = all(Kind::BucketCalendar, 50, seed, 1_000);
        let (last, digest) = by_hand(50, seed);
        assert!(tally.now >= last && tally.now < SPAN + 2 * LEASE + POLL, "{tally:?}");
        assert_eq!(tally.deaths == 0, tally.digest == digest, "{tally:?}");
        // Without a death nothing comes again.
        assert_eq!(tally.deaths == 0, tally.claimed == 50, "{tally:?}");
        undisturbed += u32::from(tally.deaths == 0);
    }
    assert!((20..90).contains(&undisturbed), "{undisturbed}");
}

#[test]
fn what_a_dead_worker_had_rung_comes_again_and_does_not_ring_again() {
    for kind in Kind::ALL {
        let tally = all(kind, 300_000, 1, u32::MAX);
        assert_eq!(tally.rung, 300_000);
        // One batch in a hundred, of which one half had rung.
        assert!(tally.deaths.abs_diff(tally.batches / 100) < tally.batches / 400, "{tally:?}");
        assert!(tally.repeated.abs_diff(300_000 / 200) < 300, "{tally:?}");
        assert_eq!(tally.digest, "97c1e4008babc5b6", "the same natively and in wasm");
    }
}

#[test]
fn no_timer_and_one_timer_are_no_special_case() {
    for kind in Kind::ALL {
        let mut none = Bulk::new(kind, 0, 1).unwrap();
        assert!(none.go_on(0));
        assert_eq!((none.tally().batches, none.tally().now), (0, 0));
        let mut one = Bulk::new(kind, 1, 1).unwrap();
        assert!(!one.go_on(0) && !one.go_on(1), "it is not due yet");
        assert!(one.go_on(u32::MAX));
        assert_eq!((one.tally().rung, one.tally().batches), (1, 1));
        assert!(one.go_on(1), "it has ended, and stays so");
        assert_eq!(one.tally(), all(kind, 1, 1, 1));
    }
}

#[test]
fn more_timers_than_a_store_numbers_are_refused() {
    for kind in Kind::ALL {
        for timers in [MAX_TIMERS + 1, u32::MAX] {
            let refusal = Bulk::new(kind, timers, 1).err().unwrap();
            assert_eq!(refusal, Refusal::TooManyTimers);
            assert_eq!(serde_json::to_string(&refusal).unwrap(), "\"too_many_timers\"");
            assert!(bytes_for(kind, timers) > bytes_for(kind, MAX_TIMERS));
        }
    }
}
