//! Turns scheduled times into runs, by applying clock changes, suspension and the concurrency policy.

use crate::load::slot::Slot;
use crate::load::zone::Stretch;
use crate::parse::job::{ConcurrencyPolicy, Policy};
use crate::parse::times::{Outcome, Times};
use std::collections::BTreeMap;
use std::ops::Range;

impl Policy {
    /// Whether the job can start at a Unix time.
    pub(crate) fn is_active(self, second: i64) -> bool {
        !self.is_suspended
            && self.not_before.is_none_or(|first| first <= second)
            && self.not_after.is_none_or(|last| second <= last)
    }

    /// Whether a missed start may still happen if the previous run ends this many minutes after it.
    fn may_start_late(self, minutes: i64) -> bool {
        // Durations are whole minutes, so the run may end early in its last one.
        let seconds = (minutes - 1).unsigned_abs() * 60;
        self.starting_deadline_seconds.is_none_or(|deadline| seconds < deadline)
    }
}

/// The UTC minutes in which a start is due, in order.
pub(crate) fn due(times: &Times, policy: Policy, clock: &[Stretch]) -> Vec<i64> {
    let mut minutes = Vec::new();
    for stretch in clock {
        let starts = times.between(stretch.wall, stretch.wall + stretch.minutes).into_iter();
        match times.outcome(stretch) {
            Outcome::Started => minutes.extend(starts.map(|wall| stretch.at + wall - stretch.wall)),
            Outcome::Together => minutes.extend(starts.map(|_| stretch.at)),
            Outcome::LeftOut => {}
        }
    }
    minutes.retain(|minute| policy.is_active(minute * 60));
    minutes
}

/// For each job with several schedules: the minutes in which it is due, each with the key of the first matching schedule.
#[derive(Clone, Debug, Default)]
pub(crate) struct Groups(BTreeMap<(usize, usize), BTreeMap<i64, u32>>);

impl Groups {
    pub(crate) fn new(slots: &[Slot], clocks: &[Vec<Stretch>]) -> Self {
        let mut groups = Groups::default();
        for slot in slots {
            let Some((group, times)) = slot.group().zip(slot.entry.times) else { continue };
            if slots.iter().any(|other| other.key != slot.key && other.group() == Some(group)) {
                let owners = groups.0.entry(group).or_default();
                for minute in due(&times, slot.entry.policy, &clocks[slot.clock]) {
                    owners.entry(minute).or_insert(slot.key);
                }
            }
        }
        groups
    }

    /// A schedule's due minutes and those of its job's other schedules, in order, each with its schedule's key.
    fn merge(&self, slot: Slot, due: &[i64]) -> Vec<(i64, u32)> {
        let mut merged: Vec<_> = due.iter().map(|minute| (*minute, slot.key)).collect();
        if let Some(owners) = slot.group().and_then(|group| self.0.get(&group)) {
            merged.extend(
                owners.iter().map(|(minute, key)| (*minute, *key)).filter(|(_, key)| *key != slot.key),
            );
            merged.sort_unstable();
        }
        merged
    }
}

/// The runs of one schedule.
#[derive(Debug, Default)]
pub(crate) struct Runs {
    /// The start and end of each run in UTC minutes, in order.
    pub(crate) started: Vec<Range<i64>>,
    /// How many simultaneous runs each range represents.
    pub(crate) load: u32,
    pub(crate) count: u32,
    pub(crate) skipped: u32,
    pub(crate) replaced: u32,
    /// Whether the scheduler may make up a skipped start when the previous run ends. That run is not in `started`.
    pub(crate) may_start_late: bool,
}

impl Runs {
    /// Computes runs that last `minutes` and are due `per_minute` times in each minute of `due`. The counters include only
    /// starts from the UTC minute `count_from` on.
    pub(crate) fn new(
        slot: Slot,
        due: &[i64],
        per_minute: u32,
        minutes: u32,
        groups: &Groups,
        count_from: i64,
    ) -> Self {
        let policy = slot.entry.policy.concurrency;
        let load = if policy == ConcurrencyPolicy::Allow { per_minute } else { 1 };
        let mut runs = Runs { load, started: Vec::with_capacity(due.len()), ..Runs::default() };
        // A run of up to one minute is assumed to end before the next start within that minute.
        let overlapping = if minutes > 1 { per_minute.saturating_sub(1) } else { 0 };
        let due = groups.merge(slot, due);
        let mut busy_until = i64::MIN;
        for (index, &(start, key)) in due.iter().enumerate() {
            let mut end = start + i64::from(minutes);
            let (mut skipped, mut replaced) = (0, 0);
            match policy {
                // Coinciding schedules of one job start it once.
                ConcurrencyPolicy::Allow
                    if index > 0 && due[index - 1].0 == start && due[index - 1].1 != key =>
                {
                    continue;
                }
                ConcurrencyPolicy::Allow => {}
                ConcurrencyPolicy::Forbid if start < busy_until => skipped = per_minute,
                ConcurrencyPolicy::Forbid => (busy_until, skipped) = (end, overlapping),
                ConcurrencyPolicy::Replace => {
                    let next = due.get(index + 1).map_or(end, |(next, _)| *next);
                    replaced = overlapping + u32::from(start < busy_until);
                    busy_until = end;
                    end = end.min(next);
                }
            }
            if key != slot.key {
                continue;
            }
            if skipped < per_minute {
                runs.started.push(start..end);
            }
            if start >= count_from {
                runs.count += per_minute - skipped;
                runs.skipped += skipped;
                runs.replaced += replaced;
                runs.may_start_late |= skipped > 0 && slot.entry.policy.may_start_late(busy_until - start);
            }
        }
        runs
    }
}
