//! No store of timers takes more memory than it said.
//!
//! The allocator counts for the whole program, so this is its only test. That others wait is not enough: proptest makes its next
//! cases meanwhile.

use peak_alloc::PeakAlloc;
use schedule::bulk::{Bulk, Kind, bytes_for};

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

#[test]
fn a_store_takes_the_memory_that_it_told_before() {
    for kind in Kind::ALL {
        for timers in [0, 1, 1_000, 1_000_000] {
            let told = bytes_for(kind, timers);
            MEMORY.reset_peak_usage();
            let before = MEMORY.current_usage() as u64;
            let mut work = Bulk::new(kind, timers, 1).unwrap();
            assert_eq!(work.bytes(), told, "{kind:?} {timers}");
            while !work.go_on(u32::MAX) {}
            assert_eq!(work.bytes(), told, "{kind:?} {timers}: it grew");
            let taken = MEMORY.peak_usage() as u64 - before;
            // The test harness takes a little in the meantime.
            assert!(taken.abs_diff(told) < 10_000, "{kind:?} {timers}: {taken}, and {told} were told");
        }
    }
    // The heap needs no room beside its entries, and the calendar half of theirs.
    assert!(bytes_for(Kind::BucketCalendar, 10_000_000) < 50_000_000);
    assert!(bytes_for(Kind::BinaryHeap, 10_000_000) > 80_000_000);
}
