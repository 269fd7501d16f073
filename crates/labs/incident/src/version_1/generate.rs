//! Generates a scenario of version 1 from its seed.
//!
//! Subsets have exact sizes, so that every variant has each of its complications in an amount that decides the result.

use crate::generate::design::Complication;
use crate::generate::dice::Dice;
use crate::generate::scenario::{
    ALERT, Cohort, Failure, GATEWAY_TIMEOUT, Hidden, LONG_TTL, Message, Minute, OUTAGE, READ_TIMEOUT,
    Release, Scenario, Status, TRAFFIC_MINUTES, sequence,
};
use crate::generate::variant::{DrillId, Variant};
use std::ops::RangeInclusive;

const SHORT_TTL: u32 = 2 * 60;
/// The end of an incomplete report.
const EARLY_CUTOFF: Minute = ALERT - 10;

/// The cohorts: the two that every drill has, then those of a full drill.
const BROKEN: usize = 0;
const TIMED_OUT: usize = 1;
const URGENT: usize = 2;
const OTHER: usize = 3;

struct Generator {
    dice: Dice,
    complications: Vec<Complication>,
    deployed_at: Minute,
    /// The segment that has three messages in ten. It is the one that a partial fix misses.
    second_segment: usize,
    /// Each operation, with its number of messages.
    operations: Vec<(Message, u32)>,
}

pub(crate) fn scenario(variant: Variant) -> Scenario {
    let mut dice = Dice::new(variant);
    let is_full = variant.drill != DrillId::FirstIncident;
    let mut generator = Generator {
        complications: complications(variant.drill, &mut dice),
        deployed_at: ALERT - dice.within(if is_full { 70..=90 } else { 24..=28 }),
        second_segment: dice.within(1..=2) as usize,
        operations: Vec::new(),
        dice,
    };
    let cohorts = generator.cohorts(is_full);
    let new_failures_per_minute = if is_full { 2 } else { 1 };
    if is_full {
        generator.full_backlog();
    } else {
        generator.add_broken(26);
        generator.add_timeouts(14, OUTAGE, 0);
    }
    generator.add_new_failures(new_failures_per_minute);
    let is_cut_off = generator.has(Complication::ReportCutoff);
    Scenario {
        variant,
        cohorts,
        messages: sequence(std::mem::take(&mut generator.operations)),
        releases: generator.releases(),
        new_failures_per_minute,
        missed_segment: generator.has(Complication::PartialFix).then_some(generator.second_segment),
        report_cutoff: if is_cut_off { EARLY_CUTOFF } else { ALERT },
        report_lists_failures: is_cut_off || !is_full || generator.dice.flip(),
        is_lookup_down: is_cut_off && generator.dice.flip(),
        rate_limit: if generator.has(Complication::RateLimit) { 20 } else { 120 },
        key_hours: None,
        complications: generator.complications,
    }
}

/// A variant's complications, without generating its messages.
pub(crate) fn complications_of(variant: Variant) -> Vec<Complication> {
    complications(variant.drill, &mut Dice::new(variant))
}

fn complications(drill: DrillId, dice: &mut Dice) -> Vec<Complication> {
    use Complication::{
        BadDeploy, Copies, FailedAfterEffect, PartialFix, RateLimit, ReportCutoff, ShortTtl, Superseded,
        Timeouts,
    };
    let mut chosen = vec![BadDeploy, Timeouts];
    if drill != DrillId::FirstIncident {
        // A tool that succeeds before the model call fails is the typical failure of an agent.
        let odds = if drill == DrillId::Agent { 3 } else { 1 };
        chosen.push(if dice.within(0..=odds) == 0 { Superseded } else { FailedAfterEffect });
        let others = dice.shuffled([ReportCutoff, PartialFix, Copies, ShortTtl, RateLimit]);
        chosen.extend(others.into_iter().take(dice.within(1..=2) as usize));
    }
    chosen
}

impl Generator {
    fn has(&self, complication: Complication) -> bool {
        self.complications.contains(&complication)
    }

    fn cohorts(&mut self, is_full: bool) -> Vec<Cohort> {
        let kinds = self.dice.shuffled([0, 1, 2, 3]);
        let errors = self.dice.shuffled([0, 1, 2, 3]);
        let cohort = Cohort::new;
        let timeout = if self.dice.flip() { READ_TIMEOUT } else { GATEWAY_TIMEOUT };
        let mut cohorts = vec![
            cohort(kinds[0], errors[0], Failure::BeforeCall),
            cohort(kinds[1], timeout, Failure::Timeout),
        ];
        if is_full {
            let ttl = if self.has(Complication::ShortTtl) { SHORT_TTL } else { LONG_TTL };
            cohorts.push(Cohort { ttl, ..cohort(kinds[2], errors[1], Failure::BeforeCall) });
            let is_after = self.has(Complication::FailedAfterEffect);
            let kind = [kinds[0], kinds[1], kinds[3], kinds[3]][self.dice.within(0..=3) as usize];
            cohorts.push(cohort(
                kind,
                errors[2],
                if is_after { Failure::AfterCall } else { Failure::BeforeCall },
            ));
        }
        cohorts
    }

    fn full_backlog(&mut self) {
        let broken = self.dice.within(125..=140) - if self.has(Complication::Copies) { 25 } else { 0 };
        self.add_broken(broken);

        let timeouts = self.dice.within(92..=104);
        let by_support = if self.has(Complication::Superseded) { self.dice.within(4..=6) } else { 0 };
        self.add_timeouts(timeouts - timeouts / 5, *OUTAGE.start()..=EARLY_CUTOFF, by_support);
        self.add_timeouts(timeouts / 5, EARLY_CUTOFF + 1..=*OUTAGE.end(), 0);

        let expired = self.dice.within(4..=7);
        let deadline = ALERT + self.dice.within(42..=46);
        let is_urgent = self.has(Complication::ShortTtl);
        for number in 0..self.dice.within(38..=44) {
            let message = self.add(URGENT, number, self.deployed_at + 1..=ALERT);
            if is_urgent {
                // One batch, and a few older messages that were delivered late.
                message.created_at = if number < expired { ALERT - 3 - number } else { deadline } - SHORT_TTL;
                message.failed_at = message.failed_at.max(message.created_at + 2);
            }
        }

        let is_executed = self.has(Complication::FailedAfterEffect);
        for number in 0..self.dice.within(26..=32) {
            self.add(OTHER, number, self.deployed_at + 1..=ALERT).hidden.is_executed = is_executed;
        }
    }

    fn add_broken(&mut self, count: u32) {
        let cancelled = if self.has(Complication::Superseded) { self.dice.within(16..=24) } else { 0 };
        let repeated = if self.has(Complication::Copies) { self.dice.within(14..=18) } else { 0 };
        let first = self.deployed_at + 1;
        for number in 0..count {
            // The oldest messages have none of the second segment, so that a canary must be drawn across the group.
            let earliest =
                if self.segment(number) == self.second_segment { first + (ALERT - first) / 3 } else { first };
            let message =
                self.add(BROKEN, number, if number == 0 { first..=first } else { earliest..=ALERT });
            if number < cancelled {
                message.hidden.status = Status::Cancelled;
            } else if number < cancelled + repeated {
                let last = self.operations.len() - 1;
                self.operations[last].1 = self.dice.within(2..=3);
            }
        }
    }

    fn add_timeouts(&mut self, count: u32, times: RangeInclusive<Minute>, by_support: u32) {
        let executed = count * self.dice.within(36..=46) / 100;
        for number in 0..count {
            let hidden = &mut self.add(TIMED_OUT, number, times.clone()).hidden;
            hidden.is_executed = number < executed;
            if count - number <= by_support {
                hidden.status = Status::DoneBySupport;
            }
        }
    }

    fn add_new_failures(&mut self, per_minute: u32) {
        for number in 0..TRAFFIC_MINUTES * per_minute {
            let time = ALERT + 1 + number / per_minute;
            // Traffic after the alert is all in the first segment, so that even a partial fix stops the new failures.
            self.add(BROKEN, 0, time..=time);
        }
    }

    fn segment(&self, number: u32) -> usize {
        match number % 10 {
            1 | 4 | 7 => self.second_segment,
            2 | 6 => 3 - self.second_segment,
            _ => 0,
        }
    }

    fn add(&mut self, cohort: usize, number: u32, times: RangeInclusive<Minute>) -> &mut Message {
        let failed_at = self.dice.within(times);
        let hidden =
            Hidden { is_executed: false, status: Status::Pending, executes_when_throttled: self.dice.flip() };
        let operation = self.dice.within(0..=0xffff) as usize;
        let segment = self.segment(number);
        let index = self.operations.len();
        self.operations
            .push((Message { operation, cohort, segment, created_at: failed_at - 2, failed_at, hidden }, 1));
        &mut self.operations[index].0
    }

    /// The cause is the consumer's code or its configuration, and is not always the newest deploy.
    fn releases(&mut self) -> Vec<Release> {
        let cause = usize::from(self.dice.flip());
        let mut releases =
            vec![Release { service: cause, at: self.deployed_at, is_cause: true, change: None }];
        for service in [1 - cause, 2] {
            let at = if self.dice.flip() {
                self.deployed_at - self.dice.within(90..=300)
            } else {
                self.dice.within(self.deployed_at + 12..=ALERT - 3)
            };
            releases.push(Release { service, at, is_cause: false, change: None });
        }
        releases.sort_by_key(|release| std::cmp::Reverse(release.at));
        releases
    }
}
