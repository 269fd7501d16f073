//! Converts a job's runs to spans of minutes with a constant number of concurrent runs.

use std::ops::Range;

/// The minutes `from..to`, counted from the start of the week, in which one job's load is constant.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct BusySpan {
    pub(crate) from: u16,
    pub(crate) to: u16,
    /// The number of concurrent runs of the job.
    pub(crate) runs: u32,
}

impl BusySpan {
    pub(crate) fn has(self, minute: usize) -> bool {
        (usize::from(self.from)..usize::from(self.to)).contains(&minute)
    }
}

/// Merges runs into spans, clipped to `week`. `started` must be sorted by start and by end; each range counts as `each` runs.
pub(crate) fn busy_spans(started: &[Range<i64>], each: u32, week: (i64, i64)) -> Vec<BusySpan> {
    let mut all: Vec<BusySpan> = Vec::new();
    let (mut begun, mut ended, mut at) = (0, 0, week.0);
    while at < week.1 {
        while started.get(begun).is_some_and(|run| run.start <= at) {
            begun += 1;
        }
        while started.get(ended).is_some_and(|run| run.end <= at) {
            ended += 1;
        }
        let end = started.get(ended).map_or(week.1, |run| run.end);
        let next = started.get(begun).map_or(end, |run| run.start.min(end)).min(week.1);
        let place = |at: i64| u16::try_from(at - week.0).unwrap_or_default();
        let runs = u32::try_from(begun - ended).unwrap_or(u32::MAX).saturating_mul(each);
        match all.last_mut() {
            Some(last) if last.runs == runs && last.to == place(at) => last.to = place(next),
            _ if runs > 0 => all.push(BusySpan { from: place(at), to: place(next), runs }),
            _ => {}
        }
        at = next;
    }
    all
}
