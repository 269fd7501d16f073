//! What each intervention changes in a run.

use crate::figures::bounded;
use crate::intervention::InterventionKind;
use crate::log::Partition;
use crate::simulation::{Event, Simulation};
use crate::world::{Broker, MILLI};

impl Simulation {
    /// Applies the intervention with this index.
    pub(crate) fn intervene(&mut self, number: u32) {
        match self.interventions[number as usize].deed {
            InterventionKind::Workers(count) => self.scale_workers(count),
            InterventionKind::Kill(worker) => self.kill(worker),
            InterventionKind::Break => self.is_broken = true,
            InterventionKind::Heal => {
                self.is_broken = false;
                self.world.outage.until = self.world.outage.until.min(self.now);
            }
            InterventionKind::Partitions(count) => self.add_partitions(count),
            InterventionKind::Retention(time) => {
                self.world.retention = Some(u64::from(time) * MILLI).filter(|time| *time > 0);
                for partition in 0..bounded(self.log.partitions.len() as u64) {
                    self.plan_retirement(partition);
                }
            }
            InterventionKind::Replay(time) => self.replay(self.now.saturating_sub(u64::from(time) * MILLI)),
            InterventionKind::Join => self.join(),
            InterventionKind::Aside(tries) => self.enable_delay_queue(tries),
            InterventionKind::Approve => self.dead.is_money_approved = true,
            InterventionKind::Redrive(way) => self.redrive(way),
            InterventionKind::Pause => self.dead.pause(),
        }
    }

    fn add_partitions(&mut self, count: u32) {
        let before = self.log.partitions.len();
        if self.world.broker != Broker::Log || count as usize <= before {
            return;
        }
        self.log.partitions.resize(count as usize, Partition::default());
        // Backfill a new partition's time series with zeros.
        let columns = self.figures.series[0].len();
        self.figures.partitions.resize(count as usize, vec![0; columns]);
        let moved = crate::keys::moved(self.world.keys, bounded(before as u64), count);
        self.figures.totals.keys_moved += u64::from(moved);
        self.membership_changed();
    }

    /// The keys whose partition has changed since the start, as (key, from, to).
    pub(crate) fn moves(&self) -> impl Iterator<Item = (u32, u32, u32)> {
        let (before, after) = (self.world.partitions, bounded(self.log.partitions.len() as u64));
        crate::keys::moves(if after > before { self.world.keys } else { 0 }, before, after)
    }

    /// Rewinds the group's offsets to the first message appended at or after `since`.
    fn replay(&mut self, since: u64) {
        for partition in &mut self.log.partitions {
            partition.position = partition.position.min(partition.offset_at(since, &self.messages));
            partition.committed = partition.position;
        }
        self.poll_all();
    }

    /// Adds a second consumer. It starts at a log's oldest retained messages; with a queue, it gets only those published later.
    fn join(&mut self) {
        if self.second.is_some() {
            return;
        }
        self.second = Some(self.now);
        self.figures.totals.past = self.messages.census.produced;
        for number in 0..bounded(self.log.partitions.len() as u64) {
            let partition = &mut self.log.partitions[number as usize];
            partition.second = partition.base;
            self.start_second_read(number);
        }
    }

    /// Starts the second consumer's next read of a partition, if a message is available and no read is in progress.
    pub(crate) fn start_second_read(&mut self, number: u32) {
        let service = self.world.service;
        let partition = &mut self.log.partitions[number as usize];
        if !partition.is_second_busy && partition.second < partition.end() {
            partition.is_second_busy = true;
            self.plan(self.now + service, Event::Read(number));
        }
    }

    /// Finishes the second consumer's read of one message, and starts the next.
    pub(crate) fn finish_second_read(&mut self, number: u32) {
        let partition = &mut self.log.partitions[number as usize];
        partition.is_second_busy = false;
        if let Some(slot) = partition.at(partition.second) {
            partition.second += 1;
            let is_past = self.second.is_some_and(|since| self.messages[slot].produced_at < since);
            let totals = &mut self.figures.totals;
            *(if is_past { &mut totals.past_read } else { &mut totals.second_read }) += 1;
        }
        self.start_second_read(number);
    }
}
