//! The settings of a run as typed values, in microseconds.

use crate::keys::Spread;
use crate::retry::{Jitter, Place, Retry};
use crate::settings::{Parameter, SettingFault, Settings};
use machine::rng::MILLION;

/// Microseconds per millisecond.
pub(crate) const MILLI: u64 = 1_000;
/// Microseconds per second.
pub(crate) const SECOND: u64 = 1_000_000;

/// The kind of a message, which determines its TTL.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    Code,
    Notice,
    Money,
    Other,
}

/// Whether a message is acknowledged, or its offset committed, after or before processing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Ack {
    After,
    Before,
}

/// The type of broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Broker {
    Queue,
    Log,
}

/// A half-open time range. It is empty unless `until` is later than `from`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Span {
    pub(crate) from: u64,
    pub(crate) until: u64,
}

impl Span {
    pub(crate) fn has(self, time: u64) -> bool {
        (self.from..self.until).contains(&time)
    }
}

/// The settings of a run. Times are in microseconds, and shares in parts per million.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a yes or no of the settings")]
pub(crate) struct World {
    pub(crate) broker: Broker,
    pub(crate) length: u64,
    /// The mean time between two arrivals, in 1/256 microseconds. `None` if the rate is 0.
    pub(crate) gap: Option<u64>,
    pub(crate) is_random: bool,
    pub(crate) burst: Span,
    pub(crate) burst_percent: u32,
    pub(crate) day: u64,
    pub(crate) keys: u32,
    pub(crate) spread: Spread,
    pub(crate) kinds: [u32; 3],
    pub(crate) useful: [Option<u64>; 4],
    pub(crate) workers: u32,
    pub(crate) service: u64,
    pub(crate) is_service_random: bool,
    pub(crate) ack: Ack,
    pub(crate) commit_every: u32,
    pub(crate) is_idempotent: bool,
    pub(crate) visibility: Option<u64>,
    pub(crate) retry: Retry,
    pub(crate) fail: u32,
    pub(crate) poison: u32,
    pub(crate) late: u32,
    pub(crate) crash: u32,
    pub(crate) restart: Option<u64>,
    pub(crate) outage: Span,
    pub(crate) limit: Option<u32>,
    pub(crate) partitions: u32,
    pub(crate) retention: Option<u64>,
    pub(crate) retention_count: Option<u32>,
    pub(crate) rebalance: u64,
    pub(crate) dead_letters: u32,
    pub(crate) fixed_share: u32,
    pub(crate) doubtful: u32,
    pub(crate) has_gates: bool,
    pub(crate) dead_letter_age: Option<u64>,
    pub(crate) promise: u64,
    pub(crate) alert: u32,
    pub(crate) response: Option<u64>,
    pub(crate) hours: (u32, u32),
}

impl World {
    pub(crate) fn new(settings: &Settings) -> Result<World, SettingFault> {
        settings.check()?;
        let get = |parameter| settings.get(parameter);
        let micros = |parameter| u64::from(get(parameter)) * MILLI;
        let some = |parameter| Some(micros(parameter)).filter(|time| *time > 0);
        let count = |parameter| Some(get(parameter)).filter(|count| *count > 0);
        Ok(World {
            broker: if get(Parameter::Broker) == 0 { Broker::Queue } else { Broker::Log },
            length: micros(Parameter::Length),
            gap: (60 * SECOND * 256).checked_div(get(Parameter::Rate).into()),
            is_random: get(Parameter::Arrivals) == 1,
            burst: Span { from: micros(Parameter::BurstFrom), until: micros(Parameter::BurstUntil) },
            burst_percent: get(Parameter::Burst),
            day: micros(Parameter::Day),
            keys: get(Parameter::Keys),
            spread: match get(Parameter::Spread) {
                0 => Spread::Even,
                1 => Spread::Zipf,
                _ => Spread::Hot(get(Parameter::HotShare)),
            },
            kinds: [Parameter::CodeShare, Parameter::NoticeShare, Parameter::MoneyShare].map(get),
            useful: [some(Parameter::CodeAge), some(Parameter::NoticeAge), None, None],
            workers: get(Parameter::Workers),
            service: u64::from(get(Parameter::Service)),
            is_service_random: get(Parameter::ServiceShape) == 1,
            ack: if get(Parameter::Ack) == 0 { Ack::After } else { Ack::Before },
            commit_every: get(Parameter::CommitEvery),
            is_idempotent: get(Parameter::Idempotent) == 1,
            visibility: some(Parameter::Visibility),
            retry: Retry {
                budget: count(Parameter::Budget),
                first: micros(Parameter::Wait),
                doubles: get(Parameter::Growth) == 1,
                cap: micros(Parameter::Cap),
                jitter: match get(Parameter::Jitter) {
                    0 => Jitter::None,
                    1 => Jitter::Equal,
                    _ => Jitter::Full,
                },
                place: if get(Parameter::Place) == 0 { Place::InPlace } else { Place::DelayQueue },
            },
            fail: get(Parameter::Fail),
            poison: get(Parameter::Poison),
            late: get(Parameter::Late),
            crash: get(Parameter::Crash),
            restart: some(Parameter::Restart),
            outage: Span { from: micros(Parameter::OutageFrom), until: micros(Parameter::OutageUntil) },
            limit: count(Parameter::Limit),
            partitions: get(Parameter::Partitions),
            retention: some(Parameter::Retention),
            retention_count: count(Parameter::RetentionCount),
            rebalance: micros(Parameter::Rebalance),
            dead_letters: get(Parameter::DeadLetters),
            fixed_share: get(Parameter::FixedShare),
            doubtful: get(Parameter::Doubtful),
            has_gates: get(Parameter::Gates) == 1,
            dead_letter_age: some(Parameter::DeadLetterAge),
            promise: micros(Parameter::Promise),
            alert: get(Parameter::Alert),
            response: some(Parameter::Response),
            hours: (get(Parameter::HoursFrom), get(Parameter::HoursUntil)),
        })
    }

    /// Picks a message kind from the random `bits`, by the configured shares. The remaining share is `Kind::Other`.
    pub(crate) fn kind(&self, bits: u32) -> Kind {
        let mut place = machine::rng::below(MILLION, bits);
        for (share, kind) in self.kinds.into_iter().zip([Kind::Code, Kind::Notice, Kind::Money]) {
            if place < share {
                return kind;
            }
            place -= share;
        }
        Kind::Other
    }
}
