//! A plan for the number of partitions over the next years, from what one consumer can handle.

use crate::settings::{Parameter, SettingFault, SettingProblem};
use machine::rng::MILLION;
use serde::Serialize;

/// What is expected of the traffic and the consumer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Growth {
    /// Messages a minute at the highest hour of today.
    pub rate: u32,
    /// How much more that is each year, in hundredths; at most [`MOST_GROWTH`].
    pub growth: u32,
    /// How long a consumer needs for a message, in microseconds.
    pub service: u32,
    /// The share of the most frequent key, in parts of a million.
    pub hot_share: u32,
}

/// The largest growth of a year, in hundredths: elevenfold.
pub const MOST_GROWTH: u32 = 1_000;

/// The years that are planned.
pub const YEARS: usize = 10;

/// The part of its time that a consumer may be busy, in hundredths: what is beyond is for catching up.
const BUSY: u128 = 70;

/// A year of a plan; the first is today.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Year {
    /// Messages a minute at its highest hour.
    pub rate: u64,
    /// The partitions, each with a consumer of its own, that it needs.
    pub partitions: u64,
    /// Whether the most frequent key alone is more than one consumer should carry: no number of partitions helps then.
    pub is_too_hot: bool,
}

impl Growth {
    /// What was typed: rate, growth, service and hot share, in their units.
    ///
    /// # Errors
    /// One of them is no number or out of its bounds; the fault names the setting, and none where it is the growth.
    pub fn read([rate, growth, service, hot_share]: [&str; 4]) -> Result<Growth, SettingFault> {
        let known = |parameter: Parameter, text: &str| {
            let (min, max) = parameter.bounds();
            within(parameter.number(text)?, min, max, Some(parameter))
        };
        let fault = SettingFault { what: SettingProblem::NotAValue, knob: None, line: None };
        let growth = growth.trim().parse().map_err(|_| fault)?;
        Ok(Growth {
            rate: known(Parameter::Rate, rate)?,
            growth: within(growth, 0, MOST_GROWTH, None)?,
            service: known(Parameter::Service, service)?,
            hot_share: known(Parameter::HotShare, hot_share)?,
        })
    }

    /// Today and the ten years after it.
    ///
    /// It does *not* know how keys fall on partitions; one that has many frequent keys needs more than this.
    ///
    /// ```
    /// use flow::Growth;
    /// // 100 a second, of 20 ms each; half as many again each year; a merchant of a fifth of them.
    /// let plan = Growth { rate: 6_000, growth: 50, service: 20_000, hot_share: 200_000 }.plan();
    /// assert_eq!((plan[0].partitions, plan[5].partitions, plan[10].partitions), (6, 22, 165));
    /// // In two years that merchant alone keeps a consumer busier than it should be.
    /// assert_eq!(plan.iter().position(|year| year.is_too_hot), Some(2));
    /// ```
    pub fn plan(&self) -> [Year; YEARS + 1] {
        const MINUTE: u128 = 60_000_000;
        let mut rate = u128::from(self.rate);
        std::array::from_fn(|_| {
            let work = rate * u128::from(self.service);
            let hot = work * u128::from(self.hot_share.min(MILLION)) / u128::from(MILLION);
            let most = MINUTE * BUSY / 100;
            // The partition of the most frequent key has its part of all others, too.
            let beside_hot = most.checked_sub(hot).filter(|room| *room > 0);
            let partitions =
                work.div_ceil(most).max(beside_hot.map_or(1, |room| (work - hot).div_ceil(room))).max(1);
            let bounded = |number: u128| u64::try_from(number).unwrap_or(u64::MAX);
            let year = Year { rate: bounded(rate), partitions: bounded(partitions), is_too_hot: hot > most };
            rate = (rate * (100 + u128::from(self.growth.min(MOST_GROWTH)))).div_ceil(100);
            year
        })
    }
}

fn within(value: u32, min: u32, max: u32, parameter: Option<Parameter>) -> Result<u32, SettingFault> {
    let fault = |what| Err(SettingFault { what, knob: parameter, line: None });
    match value {
        _ if value < min => fault(SettingProblem::TooSmall),
        _ if value > max => fault(SettingProblem::TooLarge),
        _ => Ok(value),
    }
}
