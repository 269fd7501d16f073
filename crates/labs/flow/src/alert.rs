//! Evaluates a backlog alert on a run: when it would have fired, and whether it was right.

use crate::figures::{Figures, Series};
use serde::Serialize;

/// The metric that an alert compares with its threshold.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Measure {
    /// The age of the oldest unread message, in milliseconds.
    Age,
    /// The number of waiting messages.
    Count,
}

/// An alarm or an SLO breach ends after this many quiet time buckets (1% of the run), so that flapping counts as one episode.
const QUIET: usize = 6;

/// How well an alert would have worked in a run.
///
/// The latency objective (SLO) is breached while an unread message is older than it allows, or a message has just finished late.
/// An alarm is *false* if it overlaps no breach, and *late* if the breach began first. A breach without an alarm is *missed*.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Alarms {
    /// The time ranges in which the alert fired, in milliseconds from the start.
    pub rang: Vec<(u64, u64)>,
    /// The time ranges in which the SLO was breached, in milliseconds from the start.
    pub broken: Vec<(u64, u64)>,
    /// Alarms that overlap no breach.
    pub false_alarms: u32,
    /// Breaches that began before their alarm fired.
    pub late: u32,
    /// Breaches for which no alarm fired.
    pub missed: u32,
}

impl Figures {
    /// Evaluates an alert on each time bucket. `promise` is the latency objective, in milliseconds.
    pub(crate) fn alarms(&self, measure: Measure, threshold: u32, promise: u64) -> Alarms {
        let (lag, late) = (self.of(Series::Lag), self.of(Series::Late));
        let measured = match measure {
            Measure::Age => lag,
            Measure::Count => self.of(Series::Depth),
        };
        let firings = episodes(measured.len(), |column| measured[column] > threshold);
        let breaches = episodes(lag.len(), |column| u64::from(lag[column]) > promise || late[column] > 0);
        let meet = |one: &(usize, usize), other: &(usize, usize)| one.0 < other.1 && other.0 < one.1;
        let mut alarms = Alarms::default();
        for firing in &firings {
            alarms.false_alarms += u32::from(!breaches.iter().any(|it| meet(firing, it)));
        }
        for broken in &breaches {
            match firings.iter().find(|it| meet(broken, it)) {
                None => alarms.missed += 1,
                Some(firing) => alarms.late += u32::from(firing.0 > broken.0),
            }
        }
        let time = |column: usize| (column as u64 + 1) * self.column / 1_000;
        let times = |(from, until): &(usize, usize)| (time(*from), time(*until - 1));
        alarms.rang = firings.iter().map(times).collect();
        alarms.broken = breaches.iter().map(times).collect();
        alarms
    }
}

/// The half-open ranges of time buckets in which the predicate holds. Ranges less than [`QUIET`] apart are merged.
fn episodes(columns: usize, holds: impl Fn(usize) -> bool) -> Vec<(usize, usize)> {
    let mut all: Vec<(usize, usize)> = Vec::new();
    for column in (0..columns).filter(|column| holds(*column)) {
        match all.last_mut() {
            Some((_, until)) if column - *until < QUIET => *until = column + 1,
            _ => all.push((column, column + 1)),
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::{Alarms, Measure};
    use crate::figures::{Figures, Series};

    /// A 40-second run whose oldest unread message has each of these ages for ten seconds.
    fn run(ages: [u32; 4]) -> Figures {
        let mut figures = Figures { column: 1_000_000, ..Figures::default() };
        figures.series[Series::Lag as usize] = ages.iter().flat_map(|age| [*age; 10]).collect();
        figures.series[Series::Late as usize] = vec![0; 40];
        figures
    }

    #[test]
    fn classifies_alarms_as_correct_false_late_or_missed() {
        let evaluate = |ages, threshold| {
            let Alarms { rang, false_alarms, late, missed, .. } =
                run(ages).alarms(Measure::Age, threshold, 50);
            (rang.len(), false_alarms, late, missed)
        };
        assert_eq!(evaluate([0, 60, 60, 0], 40), (1, 0, 0, 0));
        assert_eq!(evaluate([0, 45, 0, 0], 40), (1, 1, 0, 0));
        assert_eq!(evaluate([0, 60, 90, 0], 80), (1, 0, 1, 0));
        assert_eq!(evaluate([0, 60, 0, 0], 80), (0, 0, 0, 1));
        assert_eq!(evaluate([0, 45, 0, 60], 55), (1, 0, 0, 0));
        assert_eq!(run([0, 60, 0, 0]).alarms(Measure::Age, 40, 50).rang, [(11_000, 20_000)]);
    }
}
