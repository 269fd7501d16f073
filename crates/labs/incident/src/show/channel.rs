//! The incident channel: what monitoring, support and a manager post as the incident unfolds. Version 1 has none.

use crate::generate::scenario::{ALERT, Minute, clock};
use crate::grade::finding::FindingKind;
use crate::play::world::{Place, Record, World};
use crate::show::console::Console;
use serde::Serialize;

/// The minutes from a harm to its customer's complaint.
const COMPLAINT_DELAY: u32 = 2;
const MANAGER_ASKS_AT: Minute = ALERT + 6;
/// The minutes after the alert at which support asks about the undecided messages.
const REMINDERS: [u32; 4] = [45, 120, 240, 480];

/// What a post says.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
#[expect(missing_docs, reason = "each field is described with its variant")]
pub enum Topic {
    /// Monitoring: the DLQ has this many messages, and is or is not growing.
    Alert { messages: u32, is_growing: bool },
    /// Monitoring: nothing is broken any more.
    FailuresStopped,
    /// Monitoring: a rollback or its undo is live, and the original exception occurs.
    StillFailing,
    /// Monitoring: a type that was healthy fails since a service was rolled back.
    RollbackBroke { service: &'static str, message_type: &'static str },
    /// Monitoring: redriven messages have begun to fail with this error.
    RedriveFailing { error: &'static str },
    /// A manager asks to redrive everything.
    RedriveRequest,
    /// A manager: the minutes for stopping the failures are over.
    Overdue { minutes: u32 },
    /// Support: customers have waited this long.
    Waiting { minutes: u32 },
    /// Support: a customer was harmed, as were `others` in the same minute. `harm` is one of the first four kinds. `effect` is the
    /// message type or the agent's tool. `amount` has its currency, and is empty if no money moved.
    Complaint {
        harm: FindingKind,
        effect: &'static str,
        customer: String,
        operation_id: String,
        amount: String,
        others: u32,
    },
}

/// A post in the incident channel.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Post {
    /// The time of day.
    pub time: String,
    /// The post's topic, which also determines its author.
    pub topic: Topic,
}

impl World {
    pub(crate) fn post(&mut self, topic: Topic) {
        self.post_at(self.now, topic);
    }

    fn post_at(&mut self, time: Minute, topic: Topic) {
        if !self.scenario.is_version_1() {
            self.posts.insert(self.posts.partition_point(|post| post.0 <= time), (time, topic));
        }
    }

    pub(crate) fn complain(&mut self, message: usize, harm: FindingKind) {
        let time = self.now + COMPLAINT_DELAY;
        for (_, topic) in self.posts.iter_mut().rev().take_while(|post| post.0 == time) {
            if let Topic::Complaint { harm: earlier, others, .. } = topic
                && *earlier == harm
            {
                *others += 1;
                return;
            }
        }
        let (scenario, effect) = (&self.scenario, self.harmed_effect(message));
        let (customer, operation_id) = (scenario.customer(message), scenario.operation_id(message));
        let amount = scenario.money(message, effect);
        self.post_at(time, Topic::Complaint { harm, effect, customer, operation_id, amount, others: 0 });
    }

    /// The harm of each complaint that support has posted so far.
    pub(crate) fn reported_harms(&self) -> impl Iterator<Item = FindingKind> {
        self.posts.iter().filter_map(|(time, topic)| match topic {
            Topic::Complaint { harm, .. } if *time <= self.now => Some(*harm),
            _ => None,
        })
    }

    /// Posts what is due in this minute.
    pub(crate) fn post_reminders(&mut self) {
        let minutes = self.now - ALERT;
        let is_undecided = || self.records.iter().any(Record::is_undecided);
        if self.now == MANAGER_ASKS_AT && self.job.is_none() && self.count_in(Place::Quarantined) > 0 {
            self.post(Topic::RedriveRequest);
        } else if self.scenario.rules().stop_within == Some(minutes - 1) && self.is_failing() {
            self.post(Topic::Overdue { minutes: minutes - 1 });
        } else if REMINDERS.contains(&minutes) && !self.is_redriving() && is_undecided() {
            self.post(Topic::Waiting { minutes });
        }
    }
}

impl Console<'_> {
    /// The posts so far, oldest first. Once the incident is closed, they include the complaints that follow.
    pub fn channel(self) -> Vec<Post> {
        let posted = self.0.posts.iter().filter(|(time, _)| *time <= self.0.now || self.0.is_closed);
        posted.map(|(time, topic)| Post { time: clock(*time), topic: topic.clone() }).collect()
    }
}
