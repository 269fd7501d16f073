//! The simulation: events happen in their order, and replicas die, return and pause.

use super::day::{DAY, Day};
use super::intervention::{Fault, Intervention};
use super::lease::Store;
use super::settings::{Parameter, Settings};
use super::slots::{Job, Task};
use machine::event_queue::Calendar;
use machine::rng::{Chance, Purpose};

/// What is to happen. At the same second it happens in this order: a replica that dies at noon does not begin what is due at
/// noon, and what ends then is over.
#[derive(Clone, Copy)]
pub(super) enum Event {
    /// The n-th fault happens.
    Fault,
    /// A run comes to its effect.
    Effect,
    /// A run is over.
    End,
    /// A replica wakes.
    Wake,
    /// A replica looks at the lease store; where nobody leads it does so once, when it has come back.
    Look,
    /// The next slot of a job is due.
    Slot,
}

const KINDS: u32 = 6;

const EVENTS: [Event; KINDS as usize] =
    [Event::Fault, Event::Effect, Event::End, Event::Wake, Event::Look, Event::Slot];

/// A run that is not over.
#[derive(Clone, Copy)]
pub(super) struct Active {
    /// Its place among the day's runs.
    pub(super) run: u32,
    /// When its effect comes.
    pub(super) effect: u32,
    /// The term in which it began.
    pub(super) term: u32,
}

/// A replica. What it plans counts only while the time of it stands here: whoever dies or stands still plans anew.
#[derive(Clone, Default)]
pub(super) struct Replica {
    pub(super) is_dead: bool,
    /// When it wakes; it is awake from then on.
    pub(super) wakes: u32,
    /// Until when it cannot reach the lease store.
    pub(super) cut_off: u32,
    /// When it looks at the lease store next.
    pub(super) looks: u32,
    /// Where the lead that it believes to have stands among the day's leads.
    pub(super) lead: Option<usize>,
    /// When it last renewed that.
    pub(super) renewed: u32,
    pub(super) active: Vec<Active>,
    /// What it knows of each job.
    pub(super) tasks: Vec<Task>,
}

/// A day on its way.
pub(super) struct Simulation<'a> {
    pub(super) settings: &'a Settings,
    interventions: &'a [Intervention],
    pub(super) jitter: Chance,
    pub(super) length: Chance,
    calendar: Calendar,
    pub(super) now: u32,
    pub(super) replicas: Vec<Replica>,
    pub(super) jobs: Vec<Job>,
    pub(super) store: Store,
    /// How many runs are not over.
    pub(super) active: u32,
    pub(super) day: Day,
}

impl<'a> Simulation<'a> {
    /// The settings are checked, and each intervention can come.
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
            store: Store::default(),
            active: 0,
            day: Day::default(),
        };
        for (number, intervention) in (0..).zip(interventions) {
            simulation.plan(intervention.at, Event::Fault, number);
        }
        for replica in 0..settings.get(Parameter::Replicas) {
            simulation.plan(0, Event::Look, replica);
        }
        for job in 0..jobs {
            simulation.plan_slot(job);
        }
        simulation
    }

    /// Plans what happens to an intervention, replica, run or job.
    pub(super) fn plan(&mut self, at: u32, event: Event, number: u32) {
        let kind = event as u32;
        self.calendar.plan(u64::from(at) * u64::from(KINDS) + u64::from(kind), number * KINDS + kind);
    }

    /// The whole day.
    pub(super) fn run(mut self) -> Day {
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
                Event::Wake => self.wake(number),
                Event::Look => self.look(number),
                Event::Slot => self.slot(number),
            }
        }
        self.close()
    }

    fn inject(&mut self, fault: Fault) {
        let now = self.now;
        match fault {
            Fault::Die(number) => self.die(number),
            Fault::Return(number) => {
                let it = &mut self.replicas[number as usize];
                (it.is_dead, it.looks) = (false, now);
                self.plan(now, Event::Look, number);
            }
            Fault::Pause(number, seconds) => self.pause(number, seconds),
            Fault::CutOff(number, seconds) => {
                let until = &mut self.replicas[number as usize].cut_off;
                *until = (*until).max(now + seconds);
            }
            Fault::StoreDown(seconds) => self.store.down = self.store.down.max(now + seconds),
        }
    }

    fn die(&mut self, number: u32) {
        self.give_up_lead(number);
        let it = &mut self.replicas[number as usize];
        (it.is_dead, it.wakes) = (true, self.now);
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

    /// All that a replica was about to do comes later by as much as it stands still.
    fn pause(&mut self, number: u32, seconds: u32) {
        let it = &mut self.replicas[number as usize];
        it.wakes = self.now + seconds;
        it.renewed += seconds;
        let mut later = vec![(it.wakes, Event::Wake, number)];
        if it.looks >= self.now {
            it.looks += seconds;
            later.push((it.looks, Event::Look, number));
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

    /// A replica begins what came due while it stood still, of each job the last.
    fn wake(&mut self, number: u32) {
        let it = &mut self.replicas[number as usize];
        if it.is_dead || it.wakes != self.now {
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
