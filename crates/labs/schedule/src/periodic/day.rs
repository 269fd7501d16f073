//! The result of a simulated day: runs, missed slots, leadership terms and totals.

use serde::Serialize;

/// The length of a day in seconds.
pub const DAY: u32 = 86_400;

/// How a run relates to the other runs of its job.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// The first run of its slot, started while no other run of the job was active.
    Ran,
    /// A duplicate: the slot had already been started.
    Doubled,
    /// The first run of its slot, started while a run of another slot was still active.
    Overlapping,
}

/// The outcome of a run's side effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    /// The run never reached its side effect: the replica crashed, or the day ended.
    None,
    /// The first side effect of the slot.
    First,
    /// A duplicate side effect.
    Again,
    /// Deduplicated: the job is idempotent, and the side effect had already happened.
    Known,
    /// Rejected by fencing, because a newer leader had taken over.
    Fenced,
}

/// One execution of a job. Times are in seconds from midnight.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Run {
    /// The job's index, from 0.
    pub job: u32,
    /// The replica's index, from 0.
    pub replica: u32,
    /// The slot's index within the job, from 0.
    pub slot: u32,
    /// When the slot was due, including jitter.
    pub due: u32,
    /// When the run started.
    pub from: u32,
    /// When the run finished, its replica crashed, or the day ended.
    pub until: u32,
    /// How the run relates to the job's other runs.
    pub kind: Kind,
    /// The outcome of the run's side effect.
    pub effect: Effect,
}

/// Why a slot was not run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Why {
    /// No replica was available to run the slot.
    Nobody,
    /// The slot was skipped because the previous run had not finished.
    Overrun,
    /// The slot was still queued behind the previous run when the day ended, or when its replica crashed or lost leadership.
    Waited,
}

/// A slot that was not run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Missed {
    /// The job's index, from 0.
    pub job: u32,
    /// The slot's index within the job, from 0.
    pub slot: u32,
    /// When the slot was due, in seconds from midnight.
    pub due: u32,
    /// Why the slot was not run.
    pub why: Why,
}

/// A leadership term: a period in which a replica believed it was the leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Lead {
    /// The replica's index, from 0.
    pub replica: u32,
    /// The term number, from 1. Each new leader gets a higher one.
    pub term: u32,
    /// The start of the period, in seconds from midnight.
    pub from: u32,
    /// The end of the period, in seconds from midnight.
    pub until: u32,
}

/// The totals of a day. Each slot is counted in exactly one of `once`, `doubled` and `missed`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Counts {
    /// Slots that were started exactly once.
    pub once: u32,
    /// Slots that were started more than once.
    pub doubled: u32,
    /// Slots that were not run.
    pub missed: u32,
    /// The total number of slots across all jobs.
    pub slots: u32,
    /// Slots whose first run started while a run of another slot of the same job was still active.
    pub overlapping: u32,
    /// Duplicate side effects.
    pub effects_again: u32,
    /// Slots that were started, but whose side effect never happened.
    pub without_effect: u32,
    /// Seconds in which more than one replica believed it was the leader (split brain).
    pub two_leaders: u32,
    /// The peak number of concurrent runs, across all jobs and replicas.
    pub most_at_once: u32,
    /// The longest delay between a slot's due time and its first start, in seconds.
    pub latest: u32,
}

/// The result of a simulated day.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Day {
    /// Every run, in start order: at most 5 per slot (one per replica), plus retries.
    pub runs: Vec<Run>,
    /// Every slot that was not run.
    pub missed: Vec<Missed>,
    /// Every leadership term, in start order.
    pub leads: Vec<Lead>,
    /// The day's totals.
    pub counts: Counts,
}

impl Day {
    /// The peak number of concurrent runs in each interval of `seconds` seconds. A value of 0 is treated as 1.
    pub fn at_once(&self, seconds: u32) -> Vec<u32> {
        let mut changes: Vec<(u32, bool)> =
            self.runs.iter().flat_map(|run| [(run.from, true), (run.until, false)]).collect();
        // Within one second, ends sort before starts.
        changes.sort_unstable();
        let mut changes = changes.into_iter().peekable();
        let seconds = seconds.max(1);
        let mut now = 0_u32;
        let column = |from: u32| {
            while changes.next_if_eq(&(from, false)).is_some() {
                now = now.saturating_sub(1);
            }
            let mut most = now;
            while let Some((_, begins)) = changes.next_if(|(at, _)| at - from < seconds) {
                now = if begins { now + 1 } else { now.saturating_sub(1) };
                most = most.max(now);
            }
            most
        };
        (0..DAY).step_by(seconds as usize).map(column).collect()
    }

    /// A hash of the day's result, for comparing two days.
    pub fn digest(&self) -> String {
        let mut digest = 0_u64;
        let mut add = |numbers: &[u32]| {
            for number in numbers {
                digest = (digest ^ u64::from(*number)).wrapping_mul(0x9E37_79B9_7F4A_7C15).rotate_left(32);
            }
        };
        for it in &self.runs {
            let kinds = (it.kind as u32) << 8 | it.effect as u32;
            add(&[it.job, it.replica, it.slot, it.due, it.from, it.until, kinds]);
        }
        for it in &self.missed {
            add(&[it.job, it.slot, it.due, it.why as u32]);
        }
        for it in &self.leads {
            add(&[it.replica, it.term, it.from, it.until]);
        }
        let counts = &self.counts;
        add(&[counts.most_at_once, counts.latest, counts.two_leaders, counts.slots]);
        format!("{digest:016x}")
    }
}
