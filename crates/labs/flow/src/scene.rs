//! The built-in scenarios: each has settings, interventions, and variants to compare with.

use crate::flow::Flow;
use crate::intervention::{Intervention, InterventionKind, Way};
use crate::settings::Parameter;

/// A built-in scenario whose metrics demonstrate a claim of the course.
pub type Scene = machine::Scene<Flow>;

/// A variant of a scene, with the same arrivals and the same failures.
pub type Twin = machine::Twin<Flow>;

const SECOND: u32 = 1_000;
const MINUTE: u32 = 60 * SECOND;
const HOUR: u32 = 60 * MINUTE;

/// The TTLs of a one-time code and of a notification, in milliseconds.
pub(crate) const CODE_TTL: u32 = 2 * MINUTE;
pub(crate) const NOTIFICATION_TTL: u32 = HOUR;

const QUEUE: u32 = 0;
const LOG: u32 = 1;

/// When the backlog of `lag-in-time` reaches about 40,000 messages, in milliseconds.
const LAG_FROM: u32 = 4_000 * SECOND;

const fn at(at: u32, deed: InterventionKind) -> Intervention {
    Intervention { at, deed }
}

/// All scenes, in the order of the course.
pub static SCENES: &[Scene] = &[
    // A second consumer joins later and needs the earlier messages. Only a log still has them.
    Scene {
        name: "second-reader",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Length, 2 * MINUTE),
            (Parameter::Rate, 1_200),
            (Parameter::Keys, 50),
        ],
        turns: &[at(MINUTE, InterventionKind::Join)],
        twins: &[Twin { name: "queue", set: &[(Parameter::Broker, QUEUE)], turns: None }],
    },
    // Rewinding an offset reprocesses messages. That duplicates side effects unless the consumer is idempotent.
    Scene {
        name: "replay",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Length, 3 * MINUTE),
            (Parameter::Rate, 1_200),
            (Parameter::Keys, 50),
            (Parameter::Service, 50_000),
        ],
        turns: &[at(90 * SECOND, InterventionKind::Replay(MINUTE))],
        twins: &[Twin { name: "idempotent", set: &[(Parameter::Idempotent, 1)], turns: None }],
    },
    // Consumers beyond the number of partitions are idle.
    Scene {
        name: "idle-consumers",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Length, 5 * MINUTE),
            (Parameter::Rate, 3_600),
            (Parameter::Partitions, 4),
            (Parameter::Workers, 8),
        ],
        turns: &[],
        twins: &[Twin { name: "eight-partitions", set: &[(Parameter::Partitions, 8)], turns: None }],
    },
    // At-least-once delivery duplicates side effects, and at-most-once loses messages. An idempotent consumer avoids both.
    Scene {
        name: "guarantees",
        set: &[
            (Parameter::Rate, 1_200),
            (Parameter::Crash, 10_000),
            (Parameter::Restart, 2 * SECOND),
            (Parameter::Workers, 6),
            (Parameter::Budget, 20),
        ],
        turns: &[],
        twins: &[
            Twin { name: "at-most-once", set: &[(Parameter::Ack, 1)], turns: None },
            Twin { name: "effectively-once", set: &[(Parameter::Idempotent, 1)], turns: None },
        ],
    },
    // A poison message moves to the DLQ after five retries with backoff. Unlimited in-place retries block its partition forever.
    Scene {
        name: "poison",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Rate, 600),
            (Parameter::Keys, 40),
            (Parameter::Service, 50_000),
            (Parameter::Poison, 3_000),
            (Parameter::Budget, 6),
            (Parameter::Wait, SECOND),
            (Parameter::Jitter, 1),
        ],
        turns: &[],
        twins: &[Twin {
            name: "in-place",
            set: &[(Parameter::Place, 0), (Parameter::Budget, 0)],
            turns: None,
        }],
    },
    // Messages that failed together are retried together, unless jitter spreads them out.
    Scene {
        name: "retry-storm",
        set: &[
            (Parameter::Rate, 6_000),
            (Parameter::Workers, 200),
            (Parameter::Service, 20_000),
            (Parameter::Budget, 20),
            (Parameter::Wait, 8 * SECOND),
            (Parameter::Growth, 0),
            (Parameter::OutageFrom, MINUTE),
            (Parameter::OutageUntil, 62 * SECOND),
            (Parameter::Limit, 150),
        ],
        turns: &[],
        twins: &[Twin { name: "full-jitter", set: &[(Parameter::Jitter, 2)], turns: None }],
    },
    // A backlog of 40,000 messages takes minutes or over an hour to drain, depending on the consumers' throughput.
    Scene {
        name: "lag-in-time",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Length, 140 * MINUTE),
            (Parameter::Rate, 600),
            (Parameter::Workers, 0),
            (Parameter::Partitions, 20),
        ],
        turns: &[at(LAG_FROM, InterventionKind::Workers(20))],
        twins: &[Twin {
            name: "two-workers",
            set: &[],
            turns: Some(&[at(LAG_FROM, InterventionKind::Workers(2))]),
        }],
    },
    // Peak traffic has a large backlog with short waits, and a quiet period the opposite. A backlog size alert gets both wrong.
    Scene {
        name: "lag-alert",
        set: &[
            (Parameter::Length, HOUR),
            (Parameter::Rate, 60),
            (Parameter::BurstFrom, 10 * MINUTE),
            (Parameter::BurstUntil, 30 * MINUTE),
            (Parameter::Burst, 10_000),
            (Parameter::Workers, 40),
            (Parameter::Promise, MINUTE),
        ],
        turns: &[
            at(20 * MINUTE, InterventionKind::Workers(0)),
            at(20 * MINUTE + 20 * SECOND, InterventionKind::Workers(40)),
            at(45 * MINUTE, InterventionKind::Workers(0)),
            at(50 * MINUTE, InterventionKind::Workers(40)),
        ],
        twins: &[Twin {
            name: "rush-alone",
            set: &[],
            turns: Some(&[
                at(20 * MINUTE, InterventionKind::Workers(0)),
                at(20 * MINUTE + 20 * SECOND, InterventionKind::Workers(40)),
            ]),
        }],
    },
    // One merchant with 40% of the traffic overloads the partition that its key maps to.
    Scene {
        name: "hot-key",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Rate, 2_400),
            (Parameter::Keys, 200),
            (Parameter::Spread, 2),
            (Parameter::Partitions, 8),
            (Parameter::Workers, 8),
        ],
        turns: &[],
        twins: &[Twin { name: "even", set: &[(Parameter::Spread, 0)], turns: None }],
    },
    // Adding partitions moves keys while their older messages are still waiting, which breaks per-key order.
    Scene {
        name: "more-partitions",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Rate, 2_700),
            (Parameter::Keys, 200),
            (Parameter::Workers, 12),
            (Parameter::Length, 5 * MINUTE),
        ],
        turns: &[at(2 * MINUTE, InterventionKind::Partitions(12))],
        twins: &[Twin { name: "n-stays", set: &[], turns: Some(&[]) }],
    },
    // The consumers are two hours behind. Messages that retention deletes before they are read are lost.
    Scene {
        name: "retention",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Length, 4 * HOUR),
            (Parameter::Rate, 300),
            (Parameter::Workers, 0),
            (Parameter::Retention, HOUR),
        ],
        turns: &[at(2 * HOUR, InterventionKind::Workers(4))],
        twins: &[Twin { name: "three-hours", set: &[(Parameter::Retention, 3 * HOUR)], turns: None }],
    },
    // After a two-hour outage, one-time codes are useless and can be skipped. Ledger events must still be processed.
    Scene {
        name: "useful-age",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Length, 5 * HOUR),
            (Parameter::Rate, 600),
            (Parameter::Workers, 0),
            (Parameter::CodeShare, 500_000),
            (Parameter::NoticeShare, 300_000),
            (Parameter::MoneyShare, 200_000),
            (Parameter::CodeAge, CODE_TTL),
            (Parameter::NoticeAge, NOTIFICATION_TTL),
            (Parameter::Service, 200_000),
            (Parameter::Partitions, 4),
        ],
        turns: &[at(2 * HOUR, InterventionKind::Workers(4))],
        twins: &[Twin {
            name: "without-ages",
            set: &[(Parameter::CodeAge, 0), (Parameter::NoticeAge, 0)],
            turns: None,
        }],
    },
    // More consumers drain a backlog faster only up to the number of partitions.
    Scene {
        name: "drain",
        set: &[
            (Parameter::Broker, LOG),
            (Parameter::Length, HOUR),
            (Parameter::Rate, 1_500),
            (Parameter::Keys, 500),
            (Parameter::Workers, 2),
            (Parameter::Partitions, 4),
        ],
        turns: &[at(10 * MINUTE, InterventionKind::Workers(16))],
        twins: &[Twin { name: "sixteen-partitions", set: &[(Parameter::Partitions, 16)], turns: None }],
    },
    // With an alert threshold of 100, nobody reviews the DLQ until it holds 101 messages.
    Scene {
        name: "run-book",
        set: &[
            (Parameter::Length, 72 * HOUR),
            (Parameter::Rate, 60),
            (Parameter::Poison, 500),
            (Parameter::Budget, 6),
            (Parameter::Wait, SECOND),
            (Parameter::Response, HOUR),
            (Parameter::HoursFrom, 9),
            (Parameter::HoursUntil, 18),
        ],
        turns: &[],
        twins: &[Twin { name: "above-hundred", set: &[(Parameter::Alert, 100)], turns: None }],
    },
    // The blast radius of a redrive: all at once, rate-limited, or with a canary batch first.
    Scene {
        name: "redrive",
        set: &[
            (Parameter::Length, 20 * MINUTE),
            (Parameter::Rate, 2_400),
            (Parameter::Workers, 10),
            (Parameter::DeadLetters, 10_000),
            (Parameter::FixedShare, 600_000),
            (Parameter::Doubtful, 50_000),
            (Parameter::Wait, SECOND),
            (Parameter::Budget, 3),
        ],
        turns: &[at(MINUTE, InterventionKind::Redrive(Way::All))],
        twins: &[
            Twin { name: "without-gates", set: &[(Parameter::Gates, 0)], turns: None },
            Twin {
                name: "at-a-rate",
                set: &[],
                turns: Some(&[at(MINUTE, InterventionKind::Redrive(Way::Rate(1_200)))]),
            },
            Twin {
                name: "canary",
                set: &[],
                turns: Some(&[at(
                    MINUTE,
                    InterventionKind::Redrive(Way::Canary {
                        first: 50,
                        watch: 15 * SECOND,
                        rate: 1_200,
                        most_failed: 200_000,
                    }),
                )]),
            },
        ],
    },
];
