//! Slots: when they are due, who begins them, what becomes of their effect, and their result at the end of the day.

use super::day::{DAY, Day, Effect, Kind, Missed, Run, Why};
use super::settings::Parameter;
use super::simulation::{Active, Event, Simulation};
use machine::rng::{exponential, up_to};
use std::collections::VecDeque;

/// A slot that was due.
#[derive(Clone)]
struct Slot {
    due: u32,
    begun: u32,
    has_effect: bool,
    /// Why it is missed, if it is.
    why: Why,
}

/// A job, as nobody in the world sees it all.
#[derive(Clone, Default)]
pub(super) struct Job {
    slots: Vec<Slot>,
    /// How many of its runs are not over.
    pub(super) active: u32,
    /// The number behind that of the last slot that a leader's run said to be done.
    done: u32,
}

/// What a replica knows of a job.
#[derive(Clone, Default)]
pub(super) struct Task {
    /// How many runs of its own are not over.
    pub(super) active: u32,
    /// Slots that wait for that.
    pub(super) queue: VecDeque<u32>,
    /// The last slot that was due while it stood still.
    pub(super) overdue: Option<u32>,
    /// The number behind that of the last slot that it said to be done, kept while it is dead; for replicas without a leader.
    done: u32,
}

impl Simulation<'_> {
    /// When a slot is due. Its jitter is that of the job and the slot, on whichever replica.
    fn due(&self, job: u32, slot: u32) -> u32 {
        let draw = self.jitter.draw(u64::from(job) << 32 | u64::from(slot));
        let jitter = up_to(self.settings.get(Parameter::Jitter).into(), draw);
        slot * self.settings.get(Parameter::Period) + u32::try_from(jitter).unwrap_or(0)
    }

    /// Plans the next slot of a job. One whose jitter leads beyond midnight is the next day's.
    pub(super) fn plan_slot(&mut self, job: u32) {
        let slot = self.jobs[job as usize].slots.len();
        let due = self.due(job, u32::try_from(slot).unwrap_or(u32::MAX));
        self.plan(due, Event::Slot, job);
    }

    /// A slot is due.
    pub(super) fn slot(&mut self, job: u32) {
        let now = self.now;
        let slots = &mut self.jobs[job as usize].slots;
        let slot = u32::try_from(slots.len()).unwrap_or(u32::MAX);
        slots.push(Slot { due: now, begun: 0, has_effect: false, why: Why::Nobody });
        self.plan_slot(job);
        for number in 0..self.settings.get(Parameter::Replicas) {
            let it = &mut self.replicas[number as usize];
            if now < it.wakes {
                it.tasks[job as usize].overdue = Some(slot);
            } else if !it.is_dead && self.leads(number) {
                self.take(number, job, slot);
            }
        }
    }

    /// Whoever comes to lead, or comes back, begins the last slot of each job that nothing says to be done.
    pub(super) fn catch_up(&mut self, number: u32) {
        if !self.settings.is(Parameter::Retry) {
            return;
        }
        for job in 0..self.settings.get(Parameter::Jobs) {
            let done = *self.done(number, job);
            let slots = u32::try_from(self.jobs[job as usize].slots.len()).unwrap_or(u32::MAX);
            let is_mine = |active: &Active| {
                let run = &self.day.runs[active.run as usize];
                (run.job, run.slot + 1) == (job, slots)
            };
            if slots > done && !self.replicas[number as usize].active.iter().any(is_mine) {
                self.take(number, job, slots - 1);
            }
        }
    }

    /// What says which slots are done: the leaders' common book, or a replica's own.
    fn done(&mut self, number: u32, job: u32) -> &mut u32 {
        if self.settings.is(Parameter::Coordination) {
            &mut self.jobs[job as usize].done
        } else {
            &mut self.replicas[number as usize].tasks[job as usize].done
        }
    }

    /// A replica takes a slot: it begins it, unless it still runs another and the policy says otherwise.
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
        let replica = &mut self.replicas[number as usize];
        replica.tasks[job as usize].active += 1;
        replica.active.push(Active { run, effect, term });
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

    /// A run that is not over, by its place among the day's.
    fn active(&self, run: u32) -> Option<(u32, usize)> {
        let number = self.day.runs[run as usize].replica;
        // They stand in the order in which they began.
        let place = self.replicas[number as usize].active.binary_search_by_key(&run, |active| active.run);
        Some((number, place.ok()?))
    }

    /// A run comes to its effect.
    pub(super) fn effect(&mut self, run: u32) {
        let Some((number, place)) = self.active(run) else { return };
        let active = self.replicas[number as usize].active[place];
        if active.effect != self.now {
            return;
        }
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

    /// A run is over; what waited for it begins.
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

    /// The day is over: what still runs ends with it, and every slot is counted.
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
        // Leads stand in the order in which they began: what lies before the end of an earlier one is led twice.
        let (mut led, mut led_twice) = (0, 0);
        for lead in &self.day.leads {
            let until = lead.until.min(led);
            counts.two_leaders += until.saturating_sub(lead.from.max(led_twice));
            (led, led_twice) = (led.max(lead.until), led_twice.max(until));
        }
        self.day
    }
}
