//! The minutes that a job takes, as stretches of equal load.

use std::ops::Range;

/// Minutes that follow each other and carry the same load of one job; counted from the first of the week.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Taken {
    pub(crate) from: u16,
    pub(crate) to: u16,
    /// How often the job runs at once.
    pub(crate) runs: u32,
}

impl Taken {
    pub(crate) fn has(self, minute: usize) -> bool {
        (usize::from(self.from)..usize::from(self.to)).contains(&minute)
    }
}

/// What a job takes whose runs start and end in order; cut to the week's first minute and its end.
pub(crate) fn taken(started: &[Range<i64>], each: u32, week: (i64, i64)) -> Vec<Taken> {
    let mut all: Vec<Taken> = Vec::new();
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
            _ if runs > 0 => all.push(Taken { from: place(at), to: place(next), runs }),
            _ => {}
        }
        at = next;
    }
    all
}
