//! Generates a scenario of version 2 from its design and its seed.
//!
//! Types, errors, sizes and deploy times are drawn independently of the roles, so that only the evidence tells groups apart.

use crate::generate::design::{Complication, Design, Role};
use crate::generate::dice::Dice;
use crate::generate::scenario::{
    ALERT, Cohort, ErrorId, Failure, GATEWAY_TIMEOUT, Hidden, Message, Minute, OUTAGE, READ_TIMEOUT,
    ROLLBACK_ERROR, Release, Scenario, Status, TRAFFIC_MINUTES, sequence,
};
use crate::generate::variant::Variant;
use std::ops::RangeInclusive;

const SHORT_TTL: u32 = 3 * 60;
/// The end of a report that is produced once a day.
const DAILY_CUTOFF: Minute = 6 * 60;

struct Composer {
    dice: Dice,
    complications: Vec<Complication>,
    first_exception_at: Minute,
    report_cutoff: Minute,
    key_hours: u32,
    operations: Vec<(Message, u32)>,
}

pub(crate) fn scenario(variant: Variant, design: &Design) -> Scenario {
    let mut dice = Dice::new(variant);
    let (roles, complications) = design.draw(&mut dice);
    let report_cutoff = if roles.contains(&Role::OldKey) {
        DAILY_CUTOFF
    } else if roles.contains(&Role::Late) {
        ALERT - dice.within(18..=26)
    } else {
        ALERT
    };
    let mut composer = Composer {
        complications,
        first_exception_at: ALERT - dice.within(25..=45),
        report_cutoff,
        key_hours: dice.pick(&[4, 5, 6, 7]),
        operations: Vec::new(),
        dice,
    };
    let [exception, other_changes @ ..] = composer.dice.shuffled([0, 1, 2, 3]);
    let cohorts = composer.cohorts(&roles, exception);
    let with_copies = composer.dice.within(0..=1) as usize;
    for (index, role) in roles.iter().enumerate() {
        let size = composer.dice.within(design.size.clone());
        composer.add_group(index, *role, size, index == with_copies);
    }
    composer.add_traffic(0, design.new_failures_per_minute);
    composer.add_traffic(roles.len(), 1);
    Scenario {
        variant,
        cohorts,
        releases: composer.releases(exception, other_changes),
        new_failures_per_minute: design.new_failures_per_minute,
        missed_segment: composer.has(Complication::PartialFix).then(|| composer.dice.pick(&[1, 2])),
        report_cutoff,
        // Otherwise one row would mix calls that the report rules out with calls that it does not cover.
        report_lists_failures: report_cutoff < ALERT || !roles.contains(&Role::Fallback),
        // Each adds a decision, and both together make a run too long.
        is_lookup_down: composer.dice.percent(design.lookup_outages) && !roles.contains(&Role::FreshKey),
        rate_limit: if composer.has(Complication::RateLimit) { 20 } else { 120 },
        key_hours: design.has_keys.then_some(composer.key_hours),
        messages: sequence(composer.operations),
        complications: composer.complications,
    }
}

impl Role {
    fn failure(self) -> Failure {
        match self {
            Role::Exception | Role::Interrupted => Failure::BeforeCall,
            Role::DualWrite => Failure::AfterCall,
            _ => Failure::Timeout,
        }
    }
}

impl Composer {
    fn has(&self, complication: Complication) -> bool {
        self.complications.contains(&complication)
    }

    /// One cohort per role, followed by the cohort of the healthy message type.
    fn cohorts(&mut self, roles: &[Role], exception: ErrorId) -> Vec<Cohort> {
        let [healthy, kinds @ ..] = self.dice.shuffled([0, 1, 2, 3]);
        let timeout_kinds = self.dice.shuffled(kinds);
        let mut cohorts: Vec<Cohort> = Vec::new();
        for &role in roles {
            let timeouts = cohorts.iter().filter(|cohort| cohort.failure == Failure::Timeout).count();
            let (kind, error) = match role.failure() {
                Failure::Timeout => {
                    (timeout_kinds[timeouts], self.dice.pick(&[READ_TIMEOUT, GATEWAY_TIMEOUT]))
                }
                _ => (kinds[cohorts.len() - timeouts], exception),
            };
            let mut cohort = Cohort::new(kind, error, role.failure());
            match role {
                Role::Exception | Role::Reported | Role::Late => {}
                Role::DualWrite => cohort.is_fallback = self.has(Complication::FallbackAccount),
                Role::Fallback => {
                    cohort.is_fallback = true;
                    cohort.has_key = self.has(Complication::IdempotencyKeys);
                }
                Role::FreshKey | Role::OldKey | Role::ExpiredKey => cohort.has_key = true,
                Role::Interrupted => cohort.recorded_writes = self.dice.pick(&[1, 2]),
                Role::LastWrite => cohort.recorded_writes = 2,
            }
            cohorts.push(cohort);
        }
        if self.has(Complication::ShortTtl) {
            cohorts[0].ttl = SHORT_TTL;
        }
        cohorts.push(Cohort::new(healthy, ROLLBACK_ERROR, Failure::BeforeCall));
        cohorts
    }

    /// When a group's messages fail. No key is near its expiry: the lesson is to compare, not to hurry.
    fn window(&mut self, role: Role) -> RangeInclusive<Minute> {
        let oldest_key = ALERT - 60 * self.key_hours;
        let around = |time: Minute| time..=time + 12;
        match role {
            // Fail after the report's cutoff. Otherwise the report alone would distinguish these from other exceptions.
            Role::DualWrite if self.report_cutoff < ALERT => self.report_cutoff + 1..=ALERT - 1,
            Role::Exception | Role::DualWrite | Role::Interrupted => self.first_exception_at..=ALERT - 1,
            Role::Reported => *OUTAGE.start()..=self.report_cutoff.min(*OUTAGE.end()),
            Role::Late => self.report_cutoff + 1..=*OUTAGE.end(),
            Role::Fallback | Role::FreshKey | Role::LastWrite => OUTAGE,
            Role::OldKey => around(oldest_key + self.dice.within(100..=130)),
            Role::ExpiredKey => around(oldest_key - self.dice.within(30..=60)),
        }
    }

    fn add_group(&mut self, cohort: usize, role: Role, size: u32, may_repeat: bool) {
        let window = self.window(role);
        let copies = if may_repeat && self.has(Complication::Copies) { size / 5 } else { 0 };
        let operations = size - copies;
        let executed = match role.failure() {
            Failure::BeforeCall => 0,
            Failure::AfterCall => operations,
            Failure::Timeout => self.dice.within(operations.div_ceil(10)..=operations * 9 / 10),
        };
        let has_unwanted = self.has(Complication::Superseded) && cohort == 0;
        let unwanted =
            if has_unwanted { (operations - executed) * self.dice.within(15..=70) / 100 } else { 0 };
        let status = self.dice.pick(&[Status::Cancelled, Status::DoneBySupport]);
        let is_urgent = cohort == 0 && self.has(Complication::ShortTtl);
        let deadline = ALERT + self.dice.within(56..=60);
        for number in 0..operations {
            let failed_at = self.dice.within(window.clone());
            let mut message = self.message(cohort, failed_at);
            // The oldest messages have one currency, so that a canary has to be drawn across the group.
            if failed_at > window.start() + (window.end() - window.start()) / 4 {
                message.segment = self.dice.pick(&[0, 1, 2]);
            }
            message.hidden.is_executed = number < executed;
            if operations - number <= unwanted {
                message.hidden.status = status;
            }
            if is_urgent {
                message.created_at = deadline - SHORT_TTL;
            }
            self.operations.push((message, 1 + u32::from(number < copies)));
        }
    }

    /// Traffic after the alert is all in the first segment, so that even a partial fix stops the new failures.
    fn add_traffic(&mut self, cohort: usize, per_minute: u32) {
        for number in 0..TRAFFIC_MINUTES * per_minute {
            let message = self.message(cohort, ALERT + 1 + number / per_minute);
            self.operations.push((message, 1));
        }
    }

    fn message(&mut self, cohort: usize, failed_at: Minute) -> Message {
        let hidden =
            Hidden { is_executed: false, status: Status::Pending, executes_when_throttled: self.dice.flip() };
        let operation = self.dice.within(0..=0xffff) as usize;
        Message { operation, cohort, segment: 0, created_at: failed_at - 2, failed_at, hidden }
    }

    /// Three deploys before the first exception. A change has the index of the exception that it would cause.
    fn releases(&mut self, exception: ErrorId, mut changes: [usize; 3]) -> Vec<Release> {
        if self.has(Complication::BadDeploy) {
            changes[0] = exception;
        }
        let services = self.dice.shuffled([0, 1, 2]);
        let mut at = self.first_exception_at;
        let changes = self.dice.shuffled(changes);
        let release = |(change, service)| {
            at -= self.dice.within(2..=25);
            Release { service, at, is_cause: change == exception, change: Some(change) }
        };
        changes.into_iter().zip(services).map(release).collect()
    }
}
