//! The drills of version 2, as data: the groups of messages that each can have, their sizes, and further complications.

use crate::generate::dice::Dice;
use crate::generate::variant::DrillId;
use serde::Serialize;
use std::ops::RangeInclusive;

/// What makes an incident hard.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Complication {
    /// A deploy broke the consumer before any side effect.
    BadDeploy,
    /// Calls timed out, and some were executed.
    Timeouts,
    /// The provider's report ends before the last calls.
    ReportCutoff,
    /// The provider executed a call, and the consumer failed afterwards.
    FailedAfterEffect,
    /// The first fix misses a subset.
    PartialFix,
    /// The producer sent operations several times.
    Copies,
    /// Operations were cancelled or done by hand.
    Superseded,
    /// One group reaches its TTL soon.
    ShortTtl,
    /// The provider has a low rate limit.
    RateLimit,
    /// The producer's data changed, so no rollback helps.
    NoBadDeploy,
    /// Calls went to an account that the report does not cover.
    FallbackAccount,
    /// Calls that timed out carried idempotency keys that the provider still keeps.
    IdempotencyKeys,
    /// Calls are older than the provider keeps their idempotency keys.
    ExpiredKeys,
    /// Agent runs failed after some of their writes.
    PartialRuns,
}

/// What happened to a group of messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Role {
    /// An exception before any call.
    Exception,
    /// An exception after the provider's success response.
    DualWrite,
    /// Timeouts that the report covers.
    Reported,
    /// Timeouts after the report's cutoff.
    Late,
    /// Timeouts on the fallback account.
    Fallback,
    /// Recent timeouts with an idempotency key.
    FreshKey,
    /// Timeouts from hours ago, whose key is still kept.
    OldKey,
    ExpiredKey,
    /// An agent's model call failed between two writes.
    Interrupted,
    /// An agent's last write timed out.
    LastWrite,
}

/// The limits and options of a drill that the learner can see.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Rules {
    /// The minutes allowed for stopping new failures, if there are any.
    pub(crate) stop_within: Option<u32>,
    pub(crate) rates: &'static [u32],
    pub(crate) default_rate: u32,
    pub(crate) canary: u32,
}

pub(crate) const VERSION_1: Rules =
    Rules { stop_within: None, rates: crate::version_1::RATES, default_rate: 20, canary: 10 };
/// Slow enough that a complaint arrives before a small group is sent.
const SMALL: Rules = Rules { stop_within: None, rates: &[3, 10, 20], default_rate: 3, canary: 3 };
/// Reading every source and then deploying a fix takes 20 minutes.
const STOP_WITHIN: Option<u32> = Some(30);

pub(crate) struct Design {
    /// Each group gets one of its roles. New failures join the first. At most three groups are timeouts, and three exceptions.
    pub(crate) groups: &'static [&'static [Role]],
    /// The messages per group, whatever its role.
    pub(crate) size: RangeInclusive<u32>,
    /// Each entry adds one of its complications, with this chance in percent.
    pub(crate) extras: &'static [(&'static [Complication], u32)],
    pub(crate) new_failures_per_minute: u32,
    /// The chance in percent that the provider's lookup is down.
    pub(crate) lookup_outages: u32,
    /// Whether "safe to repeat" can be claimed.
    pub(crate) has_keys: bool,
    pub(crate) rules: Rules,
}

const SHORT: Design = Design {
    groups: &[],
    size: 14..=20,
    extras: &[],
    new_failures_per_minute: 0,
    lookup_outages: 0,
    has_keys: false,
    rules: SMALL,
};

static FIRST_INCIDENT: Design = Design {
    groups: &[&[Role::Exception], &[Role::Reported]],
    new_failures_per_minute: 1,
    rules: Rules { stop_within: STOP_WITHIN, ..SMALL },
    ..SHORT
};

static MISSING_ROW: Design =
    Design { groups: &[&[Role::Reported], &[Role::Late, Role::Fallback]], size: 20..=30, ..SHORT };

static EXPIRED_KEYS: Design =
    Design { groups: &[&[Role::FreshKey], &[Role::OldKey], &[Role::ExpiredKey]], has_keys: true, ..SHORT };

static AGENT: Design = Design {
    groups: &[&[Role::Exception], &[Role::Interrupted], &[Role::LastWrite]],
    has_keys: true,
    ..SHORT
};

static PAYMENTS: Design = Design {
    groups: &[
        &[Role::Exception],
        &[Role::Exception, Role::DualWrite],
        &[Role::Reported, Role::Reported, Role::FreshKey, Role::ExpiredKey],
        &[Role::Late, Role::Fallback],
    ],
    size: 60..=90,
    extras: &[
        (&[Complication::NoBadDeploy], 25),
        (&[Complication::Superseded], 60),
        (
            &[
                Complication::PartialFix,
                Complication::PartialFix,
                Complication::PartialFix,
                Complication::ShortTtl,
            ],
            100,
        ),
        (&[Complication::Copies, Complication::RateLimit], 60),
    ],
    new_failures_per_minute: 2,
    lookup_outages: 5,
    has_keys: true,
    rules: Rules { stop_within: STOP_WITHIN, ..VERSION_1 },
};

impl DrillId {
    /// None in version 1, which has its own generator.
    pub(crate) fn design(self) -> Option<&'static Design> {
        match self {
            Self::FirstIncident | Self::Payments | Self::Agent => None,
            Self::FirstIncidentV2 => Some(&FIRST_INCIDENT),
            Self::MissingRow => Some(&MISSING_ROW),
            Self::ExpiredKeys => Some(&EXPIRED_KEYS),
            Self::AgentV2 => Some(&AGENT),
            Self::PaymentsV2 => Some(&PAYMENTS),
        }
    }
}

impl Design {
    /// A variant's roles and complications.
    pub(crate) fn draw(&self, dice: &mut Dice) -> (Vec<Role>, Vec<Complication>) {
        let roles: Vec<Role> = self.groups.iter().map(|roles| dice.pick(roles)).collect();
        let mut complications = vec![Complication::Timeouts];
        complications.extend(roles.iter().filter_map(|role| role.complication()));
        for (choices, chance) in self.extras {
            if dice.percent(*chance) {
                complications.push(dice.pick(choices));
            }
        }
        if self.new_failures_per_minute > 0 && !complications.contains(&Complication::NoBadDeploy) {
            complications.push(Complication::BadDeploy);
        }
        complications.sort_by_key(|complication| *complication as u8);
        complications.dedup();
        (roles, complications)
    }

    /// Whether any variant has this complication, so that a learner has to rule it out.
    pub(crate) fn may_have(&self, complication: Complication) -> bool {
        self.extras.iter().any(|(choices, _)| choices.contains(&complication))
            || self.groups.iter().copied().flatten().any(|role| role.complication() == Some(complication))
    }
}

impl Role {
    fn complication(self) -> Option<Complication> {
        match self {
            Role::Exception | Role::Reported => None,
            Role::DualWrite => Some(Complication::FailedAfterEffect),
            Role::Late => Some(Complication::ReportCutoff),
            Role::Fallback => Some(Complication::FallbackAccount),
            Role::FreshKey | Role::OldKey => Some(Complication::IdempotencyKeys),
            Role::ExpiredKey => Some(Complication::ExpiredKeys),
            Role::Interrupted | Role::LastWrite => Some(Complication::PartialRuns),
        }
    }
}
