//! Bounds on the loops that step until something happens, so that a fault fails a test instead of hanging it.

/// The most steps, deliveries or claims in one run.
pub(crate) const MAX_STEPS: usize = 1_000;

/// The most queries that wait for one change on the server. Each is a round trip, so a slow server slows them too.
pub(crate) const MAX_POLLS: usize = 100_000;

/// Calls `step` until it returns a value. Fails the test, naming `goal`, after `limit` calls.
#[track_caller]
pub(crate) fn until<T>(goal: &str, limit: usize, mut step: impl FnMut() -> Option<T>) -> T {
    let Some(value) = (0..limit).find_map(|_| step()) else {
        panic!("gave up after {limit} steps, waiting until {goal}")
    };
    value
}

#[test]
#[should_panic(expected = "gave up after 3 steps, waiting until the fourth step")]
fn a_loop_fails_at_its_limit() {
    let mut steps = 1..;
    until("the fourth step", 3, || steps.next().filter(|&step| step == 4));
}
