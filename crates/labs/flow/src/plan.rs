//! Capacity planning: the number of partitions needed over the next years, given one consumer's throughput.

use crate::settings::{Parameter, SettingFault, SettingProblem};
use machine::rng::MILLION;
use serde::Serialize;

/// The inputs of a capacity plan: the expected traffic and the consumer's speed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Growth {
    /// Messages per minute in today's peak hour.
    pub rate: u32,
    /// The annual growth, in percent. At most [`MAX_GROWTH`].
    pub growth: u32,
    /// The time that a consumer takes per message, in microseconds.
    pub service: u32,
    /// The hottest key's share of the messages, in parts per million.
    pub hot_share: u32,
}

/// The maximum annual growth, in percent: an elevenfold increase.
pub const MAX_GROWTH: u32 = 1_000;

/// The number of years that a plan covers after today.
pub const YEARS: usize = 10;

/// A consumer's target utilization, in percent. The rest is headroom for catching up.
const TARGET_UTILIZATION: u128 = 70;

/// One year of a plan. The first entry is today.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Year {
    /// Messages per minute in the peak hour.
    pub rate: u64,
    /// The number of partitions needed, with one consumer each.
    pub partitions: u64,
    /// Whether the hottest key alone exceeds one consumer's target utilization. More partitions do not help then.
    pub is_too_hot: bool,
}

impl Growth {
    /// Parses the rate, growth, service time and hot key share, each in its field's unit.
    ///
    /// # Errors
    /// A value is not a number, or is out of bounds. The error names the parameter, or none for the growth.
    pub fn read([rate, growth, service, hot_share]: [&str; 4]) -> Result<Growth, SettingFault> {
        let known = |parameter: Parameter, text: &str| {
            let (min, max) = parameter.bounds();
            within(parameter.number(text)?, min, max, Some(parameter))
        };
        let fault = SettingFault { what: SettingProblem::NotAValue, knob: None, line: None };
        let growth = growth.trim().parse().map_err(|_| fault)?;
        Ok(Growth {
            rate: known(Parameter::Rate, rate)?,
            growth: within(growth, 0, MAX_GROWTH, None)?,
            service: known(Parameter::Service, service)?,
            hot_share: known(Parameter::HotShare, hot_share)?,
        })
    }

    /// Computes the plan for today and the next ten years.
    ///
    /// It does *not* model how keys hash to partitions. A workload with many hot keys needs more partitions than this.
    ///
    /// ```
    /// use flow::Growth;
    /// // 100 messages per second at 20 ms each, 50% annual growth, and one merchant with 20% of the traffic.
    /// let plan = Growth { rate: 6_000, growth: 50, service: 20_000, hot_share: 200_000 }.plan();
    /// assert_eq!((plan[0].partitions, plan[5].partitions, plan[10].partitions), (6, 22, 165));
    /// // In two years that merchant alone exceeds a consumer's target utilization.
    /// assert_eq!(plan.iter().position(|year| year.is_too_hot), Some(2));
    /// ```
    pub fn plan(&self) -> [Year; YEARS + 1] {
        const MINUTE: u128 = 60_000_000;
        let mut rate = u128::from(self.rate);
        std::array::from_fn(|_| {
            let work = rate * u128::from(self.service);
            let hot = work * u128::from(self.hot_share.min(MILLION)) / u128::from(MILLION);
            let most = MINUTE * TARGET_UTILIZATION / 100;
            // The hot key's partition also gets its share of the other keys.
            let beside_hot = most.checked_sub(hot).filter(|room| *room > 0);
            let partitions =
                work.div_ceil(most).max(beside_hot.map_or(1, |room| (work - hot).div_ceil(room))).max(1);
            let bounded = |number: u128| u64::try_from(number).unwrap_or(u64::MAX);
            let year = Year { rate: bounded(rate), partitions: bounded(partitions), is_too_hot: hot > most };
            rate = (rate * (100 + u128::from(self.growth.min(MAX_GROWTH)))).div_ceil(100);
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
