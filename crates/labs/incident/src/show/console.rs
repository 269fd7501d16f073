//! Everything that the learner can see of an open incident. It has no access to a truth that no evidence has revealed.

use crate::generate::scenario::{Cohort, Failure, Minute, OUTAGE, Status, clock};
use crate::play::action::{HoldCause, count};
use crate::play::evidence::ProviderAnswer;
use crate::play::group::{Field, GroupKey, Split};
use crate::play::world::{Place, World};
use serde::Serialize;

/// A deadline is announced this many minutes ahead.
const DEADLINE_NOTICE: u32 = 60;

/// The learner's view of an incident.
#[derive(Clone, Copy, Debug)]
pub struct Console<'a>(pub(crate) &'a World);

/// A row of the table: the messages that agree in every field that is grouped by.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Group {
    /// Selects it in an action.
    pub key: GroupKey,
    /// Its redrive failed. Such a group is HELD, and can only be read.
    pub has_failed_again: bool,
    /// The message type, as an index into [`Screen::types`](crate::Screen::types).
    pub kind: u32,
    /// The last error.
    pub error: &'static str,
    /// The provider's answer, if it is grouped by and known.
    pub provider: Option<ProviderAnswer>,
    /// The provider's own word for that; empty if there is no answer or no row.
    pub provider_text: String,
    /// Whether a lookup has answered for all of it. Otherwise the provider's answer is from the report.
    pub is_looked_up: bool,
    /// The status in our database, if it is grouped by and known.
    pub database: Option<Status>,
    /// The database's own word for that, or empty.
    pub database_text: &'static str,
    /// The currency or language, if it is grouped by.
    pub segment: Option<&'static str>,
    /// Whether earlier messages have the same operation IDs, if that is grouped by.
    pub is_repeat: Option<bool>,
    /// Its size.
    pub messages: u32,
    /// How many have no decision.
    pub undecided: u32,
    /// How many wait in the running redrive.
    pub queued: u32,
    /// How many the learner holds.
    pub on_hold: u32,
    /// The reason for holding the first of those.
    pub hold_reason: Option<HoldCause>,
    /// How many are past their TTL.
    pub expired: u32,
    /// The minutes until the next one expires, if that is soon.
    pub expires_in: Option<u32>,
}

/// The number of messages in each place.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(missing_docs, reason = "one per `Place`")]
pub struct Counts {
    pub ready: u32,
    pub retry: u32,
    pub quarantined: u32,
    pub redriven: u32,
    pub succeeded: u32,
    pub held: u32,
    pub archived: u32,
}

/// The next messages to reach their TTL.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Deadline {
    /// How many.
    pub messages: u32,
    /// In how many minutes.
    pub minutes: u32,
}

/// An entry of the deploy list.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Deploy {
    /// When it went live.
    pub time: String,
    /// What was deployed.
    pub service: &'static str,
    /// Its commit.
    pub revision: String,
    /// Its commit message.
    pub change: &'static str,
    /// Whether the learner rolled it back.
    pub is_rolled_back: bool,
}

/// The provider's status page, and the header of its report.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Provider {
    /// Requests per minute.
    pub rate_limit: u32,
    /// When its responses became slow.
    pub outage_from: String,
    /// When it recovered.
    pub outage_until: String,
    /// The last minute that the report covers, once the learner has it.
    pub report_cutoff: Option<String>,
    /// Whether the report also lists calls that were not executed, once the learner has it.
    pub report_lists_failures: Option<bool>,
    /// A lookup was tried, and the service is down.
    pub has_lookup_failed: bool,
}

/// The running redrive, or the latest one.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Progress {
    /// Whether messages are still in flight.
    pub is_running: bool,
    /// False for a redrive from the broker's console.
    pub has_gates: bool,
    /// Its message types.
    pub types: Vec<&'static str>,
    /// Messages per minute.
    pub rate: u32,
    /// The messages that it was started with.
    pub total: u32,
    /// Those that passed the gates so far.
    pub sent: u32,
    /// Those that the consumer completed.
    pub succeeded: u32,
    /// Those that are now HELD.
    pub failed: u32,
    /// The provider's latency in the latest minute, if it was called.
    pub latency_ms: Option<u32>,
}

impl Console<'_> {
    /// The table of messages in QUARANTINED, then those in HELD.
    pub fn groups(self, split: Split) -> Vec<Group> {
        let world = self.0;
        let mut groups: Vec<Group> = Vec::new();
        for (message, record) in world.records.iter().enumerate() {
            let Some(key) = world.key(message).map(|key| key.within(split)) else { continue };
            let index = groups.binary_search_by_key(&key, |group| group.key).unwrap_or_else(|index| {
                groups.insert(index, self.empty_group(key, message));
                index
            });
            let group = &mut groups[index];
            group.messages += 1;
            group.is_looked_up &= world.operation(message).lookup.is_some();
            group.undecided += u32::from(record.is_undecided());
            group.queued += u32::from(record.is_queued);
            group.on_hold += u32::from(record.hold.is_some() && !record.is_queued);
            group.hold_reason = group.hold_reason.or(record.hold.map(|(reason, _)| reason));
            group.expired += u32::from(world.is_expired(message));
            group.expires_in = group.expires_in.into_iter().chain(self.expires_in(message)).min();
        }
        groups
    }

    fn empty_group(self, key: GroupKey, message: usize) -> Group {
        let (world, scenario) = (self.0, &self.0.scenario);
        let (facts, words) = (&scenario.messages[message], scenario.vocabulary());
        let provider = world.provider_answer(message).filter(|_| key.has(Field::Provider));
        let database = world.status(message).filter(|_| key.has(Field::Database));
        Group {
            key,
            has_failed_again: world.records[message].place == Place::Held,
            kind: count(scenario.cohort(message).kind),
            error: words.errors[world.records[message].error],
            provider,
            provider_text: provider.map_or_default(|answer| scenario.provider_word(message, answer)),
            is_looked_up: true,
            database,
            database_text: database.map_or_default(|status| scenario.database_word(message, status)),
            segment: key.has(Field::Segment).then_some(words.segments[facts.segment]),
            is_repeat: key.has(Field::Repeat).then_some(facts.operation != message),
            messages: 0,
            undecided: 0,
            queued: 0,
            on_hold: 0,
            hold_reason: None,
            expired: 0,
            expires_in: None,
        }
    }

    fn expires_in(self, message: usize) -> Option<u32> {
        let minutes = self.0.scenario.expires_at(message).saturating_sub(self.0.now);
        let is_waiting = self.0.records[message].place == Place::Quarantined;
        (is_waiting && (1..=DEADLINE_NOTICE).contains(&minutes)).then_some(minutes)
    }

    /// The next deadline within an hour.
    pub fn deadline(self) -> Option<Deadline> {
        let times = || (0..self.0.records.len()).filter_map(|message| self.expires_in(message));
        let minutes = times().min()?;
        Some(Deadline { minutes, messages: count(times().filter(|other| *other == minutes).count()) })
    }

    pub(crate) fn counts(self) -> Counts {
        let world = self.0;
        Counts {
            ready: world.count_in(Place::Ready),
            retry: world.count_in(Place::Retry),
            quarantined: world.count_in(Place::Quarantined),
            redriven: world.count_in(Place::Redriven),
            succeeded: world.count_in(Place::Succeeded),
            held: world.count_in(Place::Held),
            archived: world.count_in(Place::Archived),
        }
    }

    /// The minutes since the alert.
    pub fn elapsed(self) -> u32 {
        self.0.now - crate::generate::scenario::ALERT
    }

    /// How many messages reach the DLQ per minute.
    pub fn new_failures_per_minute(self) -> u32 {
        self.0.new_failures_per_minute()
    }

    /// The time of the earliest failure that is not a timeout.
    pub fn first_exception_at(self) -> String {
        self.first_exception().map_or_default(|(time, _)| clock(time))
    }

    /// The time and the error of that failure.
    pub(crate) fn first_exception(self) -> Option<(Minute, &'static str)> {
        let scenario = &self.0.scenario;
        let is_exception = |cohort: &Cohort| cohort.failure != Failure::Timeout && !cohort.is_healthy();
        let first =
            scenario.messages.iter().find(|message| is_exception(&scenario.cohorts[message.cohort]))?;
        Some((first.failed_at, scenario.vocabulary().errors[scenario.cohorts[first.cohort].error]))
    }

    /// The deploys, newest first, once the learner has read them.
    pub fn deploys(self) -> Option<Vec<Deploy>> {
        let scenario = &self.0.scenario;
        let deploy = |(release, index): (&crate::generate::scenario::Release, u32)| {
            let words = scenario.vocabulary();
            let hash = scenario.hash(0, release.service);
            Deploy {
                time: clock(release.at),
                service: words.services[release.service],
                revision: format!("{:07x}", hash >> 36),
                change: words.changes[release.change.unwrap_or(3 * release.service + (hash % 3) as usize)],
                is_rolled_back: self.0.rolled_back.contains(&index),
            }
        };
        self.0.sources.deploys.then(|| scenario.releases.iter().zip(0..).map(deploy).collect())
    }

    /// Whether the logs show an error that is not fixed yet.
    pub fn can_deploy_fix(self) -> bool {
        self.0.next_fix().is_ok()
    }

    /// The currencies of which a fix has to name one; empty unless a second bug has shown itself in version 2.
    pub fn fix_choices(self) -> Vec<&'static str> {
        if self.0.needs_named_fix() { self.0.scenario.vocabulary().segments.to_vec() } else { Vec::new() }
    }

    /// What is known about the provider.
    pub fn provider(self) -> Provider {
        let (scenario, sources) = (&self.0.scenario, self.0.sources);
        let first_timeout =
            scenario.messages.iter().find(|it| scenario.cohorts[it.cohort].failure == Failure::Timeout);
        Provider {
            rate_limit: scenario.rate_limit,
            outage_from: clock(first_timeout.map_or(u32::MAX, |it| it.failed_at).min(*OUTAGE.start())),
            outage_until: clock(*OUTAGE.end()),
            report_cutoff: sources.report.then(|| clock(scenario.report_cutoff)),
            report_lists_failures: sources.report.then_some(scenario.report_lists_failures),
            has_lookup_failed: sources.lookup_failed,
        }
    }

    /// The latest redrive.
    pub fn progress(self) -> Option<Progress> {
        let (job, scenario) = (self.0.job.as_ref()?, &self.0.scenario);
        let load = 100 * job.calls / scenario.rate_limit;
        Some(Progress {
            is_running: self.0.is_redriving(),
            has_gates: job.has_gates,
            types: job.types.clone(),
            rate: job.rate,
            total: job.total,
            sent: job.sent,
            succeeded: job.succeeded,
            failed: job.failed,
            latency_ms: (job.calls > 0).then_some(if load > 100 { 10_000 } else { 180 + load * load / 12 }),
        })
    }
}
