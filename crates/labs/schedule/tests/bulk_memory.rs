//! Checks that each timer store allocates the amount of memory that `bytes_for` predicts.
//!
//! The allocator counts the whole process, so this test has its own binary. Making other tests wait on a lock is not enough,
//! because proptest still allocates its next cases.

use peak_alloc::PeakAlloc;
use schedule::bulk::{Bulk, Kind, bytes_for};

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

#[test]
fn stores_allocate_the_predicted_memory() {
    for kind in Kind::ALL {
        for timers in [0, 1, 1_000, 1_000_000] {
            let predicted = bytes_for(kind, timers);
            MEMORY.reset_peak_usage();
            let before = MEMORY.current_usage() as u64;
            let mut work = Bulk::new(kind, timers, 1).unwrap();
            assert_eq!(work.bytes(), predicted, "{kind:?} {timers}");
            while !work.go_on(u32::MAX) {}
            assert_eq!(work.bytes(), predicted, "{kind:?} {timers}: memory use grew");
            let taken = MEMORY.peak_usage() as u64 - before;
            // Allow for small allocations by the test harness.
            assert!(
                taken.abs_diff(predicted) < 10_000,
                "{kind:?} {timers}: allocated {taken}, predicted {predicted}"
            );
        }
    }
    // The heap needs 8 bytes per timer, and the bucket calendar a little over half of that.
    assert!(bytes_for(Kind::BucketCalendar, 10_000_000) < 50_000_000);
    assert!(bytes_for(Kind::BinaryHeap, 10_000_000) > 80_000_000);
}
