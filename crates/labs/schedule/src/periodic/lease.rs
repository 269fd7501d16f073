//! Leader election: a lease that one replica holds and renews, and each replica's local view of it.

use super::day::{DAY, Lead};
use super::settings::Parameter;
use super::simulation::{Event, Simulation};

/// The lease store.
#[derive(Default)]
pub(super) struct LeaseStore {
    /// The latest leadership term; 0 before the first leader.
    pub(super) term: u32,
    /// When the lease expires.
    expires: u32,
    /// When the store's current outage ends.
    pub(super) down: u32,
}

impl Simulation<'_> {
    /// Whether a replica would run a due slot: it believes it is the leader, or leader election is off.
    pub(super) fn leads(&self, number: u32) -> bool {
        !self.settings.is(Parameter::Coordination) || self.replicas[number as usize].lead.is_some()
    }

    /// The term that a replica believes it holds; 0 if it does not consider itself the leader.
    pub(super) fn term(&self, number: u32) -> u32 {
        self.replicas[number as usize].lead.map_or(0, |lead| self.day.leads[lead].term)
    }

    /// Polls the lease store: the replica renews its lease, steps down, or acquires an expired lease.
    pub(super) fn poll_lease(&mut self, number: u32) {
        let now = self.now;
        let it = &mut self.replicas[number as usize];
        if it.is_crashed || it.next_poll != now {
            return;
        }
        if !self.settings.is(Parameter::Coordination) {
            return self.catch_up(number);
        }
        it.next_poll = now + self.settings.get(Parameter::Renewal);
        let (next_poll, renewed) = (it.next_poll, it.renewed);
        let is_reachable = now >= it.cut_off.max(self.store.down);
        self.plan(next_poll, Event::PollLease, number);
        let expires = now + self.settings.get(Parameter::Lease);
        match self.term(number) {
            0 if is_reachable && now >= self.store.expires => {
                self.store.term += 1;
                self.store.expires = expires;
                self.lead(number);
            }
            0 => {}
            term if is_reachable && term == self.store.term => {
                self.store.expires = expires;
                self.replicas[number as usize].renewed = now;
                self.timings.add_renewal(number, now, self.settings.get(Parameter::Renewal));
            }
            _ if is_reachable || now - renewed >= self.settings.get(Parameter::Belief) => {
                self.step_down(number);
            }
            _ => {}
        }
    }

    fn lead(&mut self, number: u32) {
        let it = &mut self.replicas[number as usize];
        (it.lead, it.renewed) = (Some(self.day.leads.len()), self.now);
        self.day.leads.push(Lead { replica: number, term: self.store.term, from: self.now, until: DAY });
        self.catch_up(number);
    }

    /// Makes a replica step down. Its active runs continue, and its queued slots are dropped.
    pub(super) fn step_down(&mut self, number: u32) {
        let it = &mut self.replicas[number as usize];
        for task in &mut it.tasks {
            task.queue.clear();
        }
        if let Some(lead) = it.lead.take() {
            self.day.leads[lead].until = self.now;
        }
    }
}
