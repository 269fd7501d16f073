//! Measures a duration with a machine's three clocks while a clock event occurs.

use super::clock::ClockEvent;
use super::lab::{Action, Clocks};
use super::link_codec::Link;
use super::stopwatch::Stopwatch;
use machine::Machine as _;
use serde::Serialize;

/// One measurement of a duration.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Duration {
    /// The clock event during the measurement; null if there was none.
    pub clock: Option<ClockEvent>,
    /// The readings of the clocks.
    pub stopwatch: Stopwatch,
    /// The link that replays the measurement.
    pub link: String,
}

/// The longest measurement, in ticks. Every clock event has finished by then.
const MAX_MEASURED_TICKS: usize = 4;

/// For each clock event, and for no event, the measurement of 1 to 4 ticks with the largest wall-clock or monotonic-clock error.
/// Ties go to the shortest measurement.
///
/// ```
/// use schedule::clocks::{ClockEvent, durations};
/// let stepped = durations().into_iter().find(|it| it.clock == Some(ClockEvent::StepBack)).unwrap();
/// // One tick passed, but the wall clock measured −2.
/// assert_eq!((stepped.stopwatch.wall, stepped.stopwatch.monotonic), (-2, 1));
/// ```
pub fn durations() -> Vec<Duration> {
    let clocks = [None].into_iter().chain(ClockEvent::ALL.map(Some));
    clocks
        .filter_map(|clock| (1..=MAX_MEASURED_TICKS).map(|ticks| measure(clock, ticks)).reduce(worse))
        .collect()
}

fn worse(one: Duration, other: Duration) -> Duration {
    if error(other.stopwatch) > error(one.stopwatch) { other } else { one }
}

fn error(watch: Stopwatch) -> u8 {
    let wall = watch.wall.saturating_sub_unsigned(watch.took).unsigned_abs();
    wall.max(watch.monotonic.abs_diff(watch.took))
}

fn measure(clock: Option<ClockEvent>, ticks: usize) -> Duration {
    let mut actions = vec![Action::Start(0)];
    actions.extend(clock.map(|event| Action::Clock(0, event)));
    actions.extend(std::iter::repeat_n(Action::Pass, ticks));
    actions.push(Action::Stop(0));
    let lab = Clocks::default();
    let end = actions.iter().fold(lab.initial(), |state, action| lab.step(&state, action, &mut |_| ()).0);
    let link = Link { rules: Some(lab), ..Link::to(actions) }.write().unwrap_or_default();
    Duration { clock, stopwatch: end.writers[0].stopwatch, link }
}
