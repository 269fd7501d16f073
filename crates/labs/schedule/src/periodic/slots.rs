//! Slots: when they are due, which replicas run them, their side effects, and the totals at the end of the day.

use super::day::{DAY, Day, Effect, Kind, Missed, Run, Why};
use super::settings::Parameter;
use super::simulation::{ActiveRun, Event, Simulation};
use machine::rng::{exponential, up_to};
use std::collections::VecDeque;

/// A slot that has come due.
#[derive(Clone)]
struct Slot {
    due: u32,
    begun: u32,
    has_effect: bool,
    /// The reason to report if the slot is never started.
    why: Why,
}

/// The global state of a job, which no single replica can see in full.
#[derive(Clone, Default)]
pub(super) struct Job {
    slots: Vec<Slot>,
    /// The number of the job's runs in progress.
    pub(super) active: u32,
    /// One past the index of the latest slot that a leader recorded as complete.
    done: u32,
}

/// A replica's local state for one job.
#[derive(Clone, Default)]
pub(super) struct Task {
    /// The number of runs in progress on this replica.
    pub(super) active: u32,
    /// Slots queued behind the run in progress.
    pub(super) queue: VecDeque<u32>,
    /// The latest slot that came due while the replica was paused.
    pub(super) overdue: Option<u32>,
    /// One past the index of the latest slot that this replica completed. Survives a crash; used only without leader election.
    done: u32,
}

impl Simulation<'_> {
    /// When a slot is due. The jitter depends on the job and the slot, so it is the same on every replica.
    fn due(&self, job: u32, slot: u32) -> u32 {
        let draw = self.jitter.draw(u64::from(job) << 32 | u64::from(slot));
        let jitter = up_to(self.settings.get(Parameter::Jitter).into(), draw);
        slot * self.settings.get(Parameter::Period) + u32::try_from(jitter).unwrap_or(0)
    }

    /// Schedules a job's next slot. A slot that jitter pushes past midnight is neither run nor counted as missed.
    pub(super) fn schedule_slot(&mut self, job: u32) {
        let slot = self.jobs[job as usize].slots.len();
        let due = self.due(job, u32::try_from(slot).unwrap_or(u32::MAX));
        self.plan(due, Event::Slot, job);
    }

    /// Handles a job's next slot coming due.
    pub(super) fn slot(&mut self, job: u32) {
        let now = self.now;
        let slots = &mut self.jobs[job as usize].slots;
        let slot = u32::try_from(slots.len()).unwrap_or(u32::MAX);
        slots.push(Slot { due: now, begun: 0, has_effect: false, why: Why::Nobody });
        self.schedule_slot(job);
        for number in 0..self.settings.get(Parameter::Replicas) {
            let it = &mut self.replicas[number as usize];
            if now < it.resumes_at {
                it.tasks[job as usize].overdue = Some(slot);
            } else if !it.is_crashed && self.leads(number) {
                self.take(number, job, slot);
            }
        }
    }

    /// If retries are on, makes a new leader or a restarted replica retry each job's latest slot, unless that slot is recorded as
    /// complete or the replica is already running it.
    pub(super) fn catch_up(&mut self, number: u32) {
        if !self.settings.is(Parameter::Retry) {
            return;
        }
        for job in 0..self.settings.get(Parameter::Jobs) {
            let done = *self.done(number, job);
            let slots = u32::try_from(self.jobs[job as usize].slots.len()).unwrap_or(u32::MAX);
            let is_mine = |active: &ActiveRun| {
                let run = &self.day.runs[active.run as usize];
                (run.job, run.slot + 1) == (job, slots)
            };
            if slots > done && !self.replicas[number as usize].active.iter().any(is_mine) {
                self.take(number, job, slots - 1);
            }
        }
    }

    /// A job's completion record: the shared one with leader election, otherwise the replica's own.
    fn done(&mut self, number: u32, job: u32) -> &mut u32 {
        if self.settings.is(Parameter::Coordination) {
            &mut self.jobs[job as usize].done
        } else {
            &mut self.replicas[number as usize].tasks[job as usize].done
        }
    }

    /// Starts a slot on a replica. If the job is still running there, the overrun policy may skip or queue the slot instead.
    pub(super) fn take(&mut self, number: u32, job: u32, slot: u32) {
        let task = &mut self.replicas[number as usize].tasks[job as usize];
        let it = &mut self.jobs[job as usize].slots[slot as usize];
        match self.settings.get(Parameter::Overrun) {
            0 if task.active > 0 => it.why = Why::Overrun,
            1 if task.active > 0 => {
                it.why = Why::Waited;
                task.queue.push_back(slot);
            }
            _ => self.begin(number, job, slot),
        }
    }

    fn begin(&mut self, number: u32, job: u32, slot: u32) {
        let now = self.now;
        let until = now + self.length(number, job, slot);
        let it = &mut self.jobs[job as usize];
        let due = it.slots[slot as usize].due;
        let begun = &mut it.slots[slot as usize].begun;
        let kind = match (*begun, it.active) {
            (0, 0) => Kind::Ran,
            (0, _) => Kind::Overlapping,
            _ => Kind::Doubled,
        };
        *begun += 1;
        it.active += 1;
        self.active += 1;
        let counts = &mut self.day.counts;
        counts.most_at_once = counts.most_at_once.max(self.active);
        counts.overlapping += u32::from(kind == Kind::Overlapping);
        if kind != Kind::Doubled {
            counts.latest = counts.latest.max(now - due);
        }
        let run = u32::try_from(self.day.runs.len()).unwrap_or(u32::MAX);
        let effect = now + (until - now).div_ceil(2);
        let term = self.term(number);
        self.day.runs.push(Run {
            job,
            replica: number,
            slot,
            due,
            from: now,
            until,
            kind,
            effect: Effect::None,
        });
        self.timings.effects.push(None);
        let replica = &mut self.replicas[number as usize];
        replica.tasks[job as usize].active += 1;
        replica.active.push(ActiveRun { run, effect, term });
        self.plan(effect, Event::Effect, run);
        self.plan(until, Event::End, run);
    }

    /// How long a run takes, in seconds.
    fn length(&self, number: u32, job: u32, slot: u32) -> u32 {
        let mean = self.settings.get(Parameter::Length);
        if !self.settings.is(Parameter::LengthShape) {
            return mean;
        }
        let draw = self.length.draw(u64::from(number) << 40 | u64::from(job) << 32 | u64::from(slot));
        let seconds = exponential(u64::from(mean) * 1_000, draw).div_ceil(1_000);
        u32::try_from(seconds).unwrap_or(DAY).clamp(1, DAY)
    }

    /// Finds a run in progress by its index in `Day::runs`. Returns its replica and its index in that replica's `active` list.
    fn active(&self, run: u32) -> Option<(u32, usize)> {
        let number = self.day.runs[run as usize].replica;
        // The list is in start order, so it is sorted by run index.
        let place = self.replicas[number as usize].active.binary_search_by_key(&run, |active| active.run);
        Some((number, place.ok()?))
    }

    /// Performs a run's side effect, unless it is fenced or deduplicated.
    pub(super) fn effect(&mut self, run: u32) {
        let Some((number, place)) = self.active(run) else { return };
        let active = self.replicas[number as usize].active[place];
        if active.effect != self.now {
            return;
        }
        self.timings.effects[run as usize] = Some(self.now);
        let run = &mut self.day.runs[run as usize];
        let has_effect = &mut self.jobs[run.job as usize].slots[run.slot as usize].has_effect;
        run.effect = if self.settings.is(Parameter::Fenced) && active.term < self.store.term {
            Effect::Fenced
        } else if !std::mem::replace(has_effect, true) {
            Effect::First
        } else if self.settings.is(Parameter::Idempotent) {
            Effect::Known
        } else {
            self.day.counts.effects_again += 1;
            Effect::Again
        };
    }

    /// Finishes a run, records its completion unless it was fenced, and starts the next queued slot, if any.
    pub(super) fn end(&mut self, run: u32) {
        let Some((number, place)) = self.active(run) else { return };
        let Run { job, slot, until, effect, .. } = self.day.runs[run as usize];
        if until != self.now {
            return;
        }
        self.replicas[number as usize].active.remove(place);
        self.replicas[number as usize].tasks[job as usize].active -= 1;
        self.jobs[job as usize].active -= 1;
        self.active -= 1;
        if effect != Effect::Fenced {
            let done = self.done(number, job);
            *done = (*done).max(slot + 1);
        }
        if let Some(next) = self.replicas[number as usize].tasks[job as usize].queue.pop_front() {
            self.begin(number, job, next);
        }
    }

    /// Ends the day: cuts off active runs at midnight and counts every slot.
    pub(super) fn close(mut self) -> Day {
        for run in &mut self.day.runs {
            run.until = run.until.min(DAY);
        }
        let counts = &mut self.day.counts;
        for (job, it) in (0..).zip(&self.jobs) {
            for (slot, it) in (0..).zip(&it.slots) {
                counts.slots += 1;
                match it.begun {
                    0 => {
                        counts.missed += 1;
                        self.day.missed.push(Missed { job, slot, due: it.due, why: it.why });
                    }
                    1 => counts.once += 1,
                    _ => counts.doubled += 1,
                }
                counts.without_effect += u32::from(it.begun > 0 && !it.has_effect);
            }
        }
        // Terms are in start order, so any part of a term before the end of an earlier one had two leaders.
        let (mut led, mut led_twice) = (0, 0);
        for lead in &self.day.leads {
            let until = lead.until.min(led);
            counts.two_leaders += until.saturating_sub(lead.from.max(led_twice));
            (led, led_twice) = (led.max(lead.until), led_twice.max(until));
        }
        self.day
    }
}
