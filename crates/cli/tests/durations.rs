//! Durations in arguments. The module is included, because a program of unit tests would compile the whole CLI again.

#[path = "../src/command/time.rs"]
#[expect(dead_code, reason = "only durations are tested here")]
mod time;

use time::duration;

#[test]
fn a_duration_has_a_unit() {
    assert_eq!(["30s", "15m", "12h", "10d"].map(duration), [30, 900, 43_200, 864_000].map(Some));
    assert_eq!(["10", "d", "", "1w", "99999999d", "๓d"].map(duration), [None; 6]);
}
