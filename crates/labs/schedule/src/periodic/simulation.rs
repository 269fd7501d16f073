//! The discrete-event simulation of a day, including replica crashes, restarts and pauses.

use super::day::{DAY, Day};
use super::intervention::{Fault, Intervention};
use super::lease::LeaseStore;
use super::settings::{Parameter, Settings};
use super::slots::{Job, Task};
use super::timings::Timings;
use machine::event_queue::Calendar;
use machine::rng::{Chance, Purpose};

/// A scheduled event. Events in the same second are processed in declaration order, so a replica that crashes at noon does not
/// start the noon slot, and a run that ends at noon finishes before that slot starts.
#[derive(Clone, Copy)]
pub(super) enum Event {
    /// A fault is injected.
    Fault,
    /// A run performs its side effect.
    Effect,
    /// A run finishes.
    End,
    /// A paused replica resumes.
    Resume,
    /// A replica polls the lease store. Without leader election this happens only at startup, to retry the latest slot.
    PollLease,
    /// The next slot of a job is due.
    Slot,
}

const KINDS: u32 = 6;

const EVENTS: [Event; KINDS as usize] =
    [Event::Fault, Event::Effect, Event::End, Event::Resume, Event::PollLease, Event::Slot];

/// A run in progress.
#[derive(Clone, Copy)]
pub(super) struct ActiveRun {
    /// The run's index in `Day::runs`.
    pub(super) run: u32,
    /// When the side effect happens.
    pub(super) effect: u32,
    /// The leadership term in which the run started.
    pub(super) term: u32,
}

/// A replica. Scheduled events are never canceled: one whose time no longer matches the replica's state is ignored.
#[derive(Clone, Default)]
pub(super) struct Replica {
    pub(super) is_crashed: bool,
    /// When the current pause ends.
    pub(super) resumes_at: u32,
    /// When the replica can reach the lease store again.
    pub(super) cut_off: u32,
    /// When the replica next polls the lease store.
    pub(super) next_poll: u32,
    /// The index in `Day::leads` of the term that the replica believes it holds.
    pub(super) lead: Option<usize>,
    /// When the replica last renewed its lease.
    pub(super) renewed: u32,
    pub(super) active: Vec<ActiveRun>,
    /// The replica's local state for each job.
    pub(super) tasks: Vec<Task>,
}

/// A day being simulated.
pub(super) struct Simulation<'a> {
    pub(super) settings: &'a Settings,
    interventions: &'a [Intervention],
    pub(super) jitter: Chance,
    pub(super) length: Chance,
    calendar: Calendar,
    pub(super) now: u32,
    pub(super) replicas: Vec<Replica>,
    pub(super) jobs: Vec<Job>,
    pub(super) store: LeaseStore,
    /// The number of runs in progress.
    pub(super) active: u32,
    pub(super) day: Day,
    pub(super) timings: Timings,
}

impl<'a> Simulation<'a> {
    /// Sets up a day. The caller must have validated the settings and the interventions.
    pub(super) fn new(settings: &'a Settings, seed: u32, interventions: &'a [Intervention]) -> Self {
        let jobs = settings.get(Parameter::Jobs);
        let replica = Replica { tasks: vec![Task::default(); jobs as usize], ..Replica::default() };
        let mut simulation = Simulation {
            settings,
            interventions,
            jitter: Chance::new(seed, Purpose::Jitter),
            length: Chance::new(seed, Purpose::Service),
            calendar: Calendar::default(),
            now: 0,
            replicas: vec![replica; settings.get(Parameter::Replicas) as usize],
            jobs: vec![Job::default(); jobs as usize],
            store: LeaseStore::default(),
            active: 0,
            day: Day::default(),
            timings: Timings::default(),
        };
        for (number, intervention) in (0..).zip(interventions) {
            simulation.plan(intervention.at, Event::Fault, number);
        }
        for replica in 0..settings.get(Parameter::Replicas) {
            simulation.plan(0, Event::PollLease, replica);
        }
        for job in 0..jobs {
            simulation.schedule_slot(job);
        }
        simulation
    }

    /// Schedules an event. Depending on the event, `number` identifies an intervention, replica, run or job.
    pub(super) fn plan(&mut self, at: u32, event: Event, number: u32) {
        let kind = event as u32;
        self.calendar.plan(u64::from(at) * u64::from(KINDS) + u64::from(kind), number * KINDS + kind);
    }

    /// Simulates the whole day.
    pub(super) fn run(mut self) -> (Day, Timings) {
        while let Some(next) = self.calendar.pop() {
            self.now = u32::try_from(next.time / u64::from(KINDS)).unwrap_or(DAY);
            if self.now >= DAY {
                break;
            }
            let number = next.what / KINDS;
            match EVENTS[(next.what % KINDS) as usize] {
                Event::Fault => self.inject(self.interventions[number as usize].fault),
                Event::Effect => self.effect(number),
                Event::End => self.end(number),
                Event::Resume => self.resume(number),
                Event::PollLease => self.poll_lease(number),
                Event::Slot => self.slot(number),
            }
        }
        let timings = std::mem::take(&mut self.timings);
        (self.close(), timings)
    }

    fn inject(&mut self, fault: Fault) {
        let now = self.now;
        match fault {
            Fault::Die(number) => self.crash(number),
            Fault::Return(number) => {
                let it = &mut self.replicas[number as usize];
                (it.is_crashed, it.next_poll) = (false, now);
                self.plan(now, Event::PollLease, number);
            }
            Fault::Pause(number, seconds) => self.pause(number, seconds),
            Fault::CutOff(number, seconds) => {
                let until = &mut self.replicas[number as usize].cut_off;
                *until = (*until).max(now + seconds);
            }
            Fault::StoreDown(seconds) => self.store.down = self.store.down.max(now + seconds),
        }
    }

    fn crash(&mut self, number: u32) {
        self.step_down(number);
        let it = &mut self.replicas[number as usize];
        (it.is_crashed, it.resumes_at) = (true, self.now);
        for task in &mut it.tasks {
            (task.active, task.overdue) = (0, None);
        }
        for active in std::mem::take(&mut it.active) {
            let run = &mut self.day.runs[active.run as usize];
            run.until = self.now;
            self.jobs[run.job as usize].active -= 1;
            self.active -= 1;
        }
    }

    /// Pauses a replica, which delays all of its pending events by `seconds`.
    fn pause(&mut self, number: u32, seconds: u32) {
        let it = &mut self.replicas[number as usize];
        it.resumes_at = self.now + seconds;
        it.renewed += seconds;
        let mut later = vec![(it.resumes_at, Event::Resume, number)];
        if it.next_poll >= self.now {
            it.next_poll += seconds;
            later.push((it.next_poll, Event::PollLease, number));
        }
        for active in &mut it.active {
            let run = &mut self.day.runs[active.run as usize];
            run.until += seconds;
            later.push((run.until, Event::End, active.run));
            if active.effect >= self.now {
                active.effect += seconds;
                later.push((active.effect, Event::Effect, active.run));
            }
        }
        for (at, event, number) in later {
            self.plan(at, event, number);
        }
    }

    /// Resumes a paused replica. If it may run slots, it handles each job's latest slot that came due during the pause.
    fn resume(&mut self, number: u32) {
        let it = &mut self.replicas[number as usize];
        if it.is_crashed || it.resumes_at != self.now {
            return;
        }
        for job in 0..self.settings.get(Parameter::Jobs) {
            let overdue = self.replicas[number as usize].tasks[job as usize].overdue.take();
            if let Some(slot) = overdue.filter(|_| self.leads(number)) {
                self.take(number, job, slot);
            }
        }
    }
}
