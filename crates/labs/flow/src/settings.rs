//! The simulation's settings: the parameter table, and formatting, parsing and validation.

use machine::Settings as _;
use serde::Serialize;

/// The unit of a setting's value.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    /// A count.
    Count,
    /// Microseconds.
    Micros,
    /// Milliseconds.
    Millis,
    /// Messages per minute.
    PerMinute,
    /// Calls per second.
    PerSecond,
    /// Parts per million.
    Share,
    /// Percent.
    Percent,
    /// An hour of the day.
    Hour,
    /// An index into this list of choices.
    Choice(#[cfg_attr(feature = "types", ts(type = "Array<Choice>"))] &'static [&'static str]),
}

const NO_YES: Unit = Unit::Choice(&["no", "yes"]);

machine::settings! {
    /// A value for every parameter. [`Settings::usual`] returns the defaults.
    ///
    /// ```
    /// use flow::{Parameter, Settings};
    /// let settings = Settings::usual().with(Parameter::Workers, 8).with(Parameter::Rate, 6_000);
    /// assert_eq!(settings.to_string(), "rate = 6000\nworkers = 8\n");
    /// assert_eq!(Settings::read("rate = 6000\n# eight of them\nworkers = 8"), Ok(settings));
    /// let fault = Settings::read("rate = 6000\nworkers = 800").unwrap_err();
    /// assert_eq!((fault.code(), fault.line, fault.knob), ("setting_too_large", Some(2), Some(Parameter::Workers)));
    /// ```
    #[derive(Clone)]
    Settings;
    "A parameter of a world.";
    /// A queue, which deletes acknowledged messages, or a log, which retains them while consumers track offsets.
    Broker "broker" "b" Unit::Choice(&["queue", "log"]), 0..=1, 0;
    /// The duration of the run.
    Length "length" "l" Unit::Millis, 1_000..=3_000_000_000, 600_000;
    /// The mean rate at which messages are produced.
    Rate "rate" "r" Unit::PerMinute, 0..=60_000_000, 600;
    /// Whether messages arrive at fixed intervals or at random (Poisson arrivals).
    Arrivals "arrivals" "ra" Unit::Choice(&["steady", "random"]), 0..=1, 1;
    /// When a burst begins.
    BurstFrom "burst_from" "uf" Unit::Millis, 0..=3_000_000_000, 0;
    /// When the burst ends. There is no burst unless this is later than its start.
    BurstUntil "burst_until" "uu" Unit::Millis, 0..=3_000_000_000, 0;
    /// The rate during the burst, in percent of the normal rate. 0 pauses production.
    Burst "burst" "u" Unit::Percent, 0..=10_000, 100;
    /// The period of the daily traffic cycle. 0 disables the cycle.
    Day "day" "dy" Unit::Millis, 0..=3_000_000_000, 0;
    /// The number of partition keys. With 0, messages have no key.
    Keys "keys" "k" Unit::Count, 0..=100_000, 0;
    /// How messages are distributed over the keys.
    Spread "spread" "ks" Unit::Choice(&["even", "zipf", "hot"]), 0..=2, 0;
    /// The hot key's share of the messages.
    HotShare "hot_share" "kh" Unit::Share, 0..=1_000_000, 400_000;
    /// The share of messages that are one-time codes.
    CodeShare "code_share" "ic" Unit::Share, 0..=1_000_000, 0;
    /// The share of messages that are notifications.
    NoticeShare "notice_share" "in" Unit::Share, 0..=1_000_000, 0;
    /// The share of messages that are ledger events, which move money.
    MoneyShare "money_share" "im" Unit::Share, 0..=1_000_000, 0;
    /// The TTL of a one-time code. 0 means no TTL.
    CodeAge "code_age" "ac" Unit::Millis, 0..=3_000_000_000, 0;
    /// The TTL of a notification. 0 means no TTL.
    NoticeAge "notice_age" "an" Unit::Millis, 0..=3_000_000_000, 0;
    /// The TTL of a ledger event. Any value but 0 is rejected.
    MoneyAge "money_age" "am" Unit::Millis, 0..=3_000_000_000, 0;
    /// The number of workers. For a log, they are the consumers of one group.
    Workers "workers" "w" Unit::Count, 0..=512, 4;
    /// The mean duration of an attempt (service time).
    Service "service" "s" Unit::Micros, 1..=3_600_000_000, 100_000;
    /// Whether the service time is fixed or exponentially distributed.
    ServiceShape "service_shape" "ss" Unit::Choice(&["fixed", "random"]), 0..=1, 0;
    /// Whether a message is acknowledged, or its offset committed, after or before processing.
    Ack "ack" "y" Unit::Choice(&["after", "before"]), 0..=1, 0;
    /// The number of messages between two offset commits of a partition.
    CommitEvery "commit_every" "ce" Unit::Count, 1..=10_000, 1;
    /// Whether the consumer is idempotent: it applies a message's side effect only once, however often it is delivered.
    Idempotent "idempotent" "id" NO_YES, 0..=1, 0;
    /// A queue's visibility timeout. With 0 there is none: a worker keeps its message until it finishes or crashes.
    Visibility "visibility" "v" Unit::Millis, 0..=43_200_000, 0;
    /// The number of attempts before a message moves to the DLQ. 0 means unlimited retries.
    Budget "budget" "n" Unit::Count, 0..=200, 5;
    /// The delay before the second attempt.
    Wait "wait" "t" Unit::Millis, 0..=86_400_000, 0;
    /// Whether the retry delay is fixed or doubles each time (exponential backoff).
    Growth "growth" "tg" Unit::Choice(&["fixed", "doubling"]), 0..=1, 1;
    /// The maximum retry delay.
    Cap "cap" "tc" Unit::Millis, 0..=86_400_000, 60_000;
    /// How much of a retry delay is random: none of it, its second half, or all of it.
    Jitter "jitter" "j" Unit::Choice(&["none", "equal", "full"]), 0..=2, 0;
    /// Where a failed message waits for its retry: in its worker, which is blocked, or in a delay queue.
    Place "place" "p" Unit::Choice(&["in_place", "delay_queue"]), 0..=1, 1;
    /// The share of attempts that fail.
    Fail "fail" "f" Unit::Share, 0..=1_000_000, 0;
    /// The share of poison messages, which fail on every attempt.
    Poison "poison" "fp" Unit::Share, 0..=1_000_000, 0;
    /// The share of failed attempts whose side effect happened anyway, as after a timeout.
    Late "late" "fl" Unit::Share, 0..=1_000_000, 0;
    /// The share of attempts during which the worker crashes.
    Crash "crash" "c" Unit::Share, 0..=1_000_000, 0;
    /// How long a crashed worker takes to restart. With 0, it never restarts.
    Restart "restart" "cr" Unit::Millis, 0..=86_400_000, 5_000;
    /// When an outage of the downstream service begins.
    OutageFrom "outage_from" "of" Unit::Millis, 0..=3_000_000_000, 0;
    /// When the outage ends. There is no outage unless this is later than its start.
    OutageUntil "outage_until" "ou" Unit::Millis, 0..=3_000_000_000, 0;
    /// The downstream service's rate limit, above which calls fail. 0 means no limit.
    Limit "limit" "o" Unit::PerSecond, 0..=1_000_000, 0;
    /// The number of partitions of the log.
    Partitions "partitions" "q" Unit::Count, 1..=256, 4;
    /// How long the log retains a message. 0 means forever.
    Retention "retention" "e" Unit::Millis, 0..=3_000_000_000, 0;
    /// How many messages a partition retains. 0 means no limit.
    RetentionCount "retention_count" "ek" Unit::Count, 0..=1_000_000_000, 0;
    /// How long a rebalance pauses the group after a consumer joins or leaves.
    Rebalance "rebalance" "g" Unit::Millis, 0..=600_000, 3_000;
    /// The number of messages in the DLQ at the start.
    DeadLetters "letters" "d" Unit::Count, 0..=1_000_000, 0;
    /// The share of the initial dead letters whose cause has been fixed. The rest fail again.
    FixedShare "mended" "dm" Unit::Share, 0..=1_000_000, 1_000_000;
    /// The share of the initial dead letters with an unknown effect: the last attempt may have applied its side effect.
    Doubtful "doubtful" "dd" Unit::Share, 0..=1_000_000, 0;
    /// Whether a dead letter must pass the lifecycle's gates to be redriven.
    Gates "gates" "dg" NO_YES, 0..=1, 1;
    /// The age limit for redriving a dead letter. 0 means no limit.
    DeadLetterAge "letter_age" "da" Unit::Millis, 0..=3_000_000_000, 0;
    /// The latency objective (SLO): the time allowed from producing a message to finishing it.
    Promise "promise" "m" Unit::Millis, 1..=3_000_000_000, 2_000;
    /// The alert threshold: the owner is paged when the DLQ holds more messages than this.
    Alert "alert" "x" Unit::Count, 0..=1_000_000, 0;
    /// How long the owner takes to review the DLQ after an alert. With 0, the DLQ has no owner.
    Response "response" "xr" Unit::Millis, 0..=3_000_000_000, 0;
    /// The hour at which the owner's working day starts.
    HoursFrom "hours_from" "xf" Unit::Hour, 0..=24, 0;
    /// The hour at which the owner's working day ends.
    HoursUntil "hours_until" "xu" Unit::Hour, 0..=24, 24;
}

impl Default for Settings {
    fn default() -> Self {
        Settings::usual()
    }
}

/// A settings error, with its location.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SettingFault {
    /// The kind of error.
    pub what: SettingProblem,
    /// The parameter, if the error concerns one.
    pub knob: Option<Parameter>,
    /// The 1-based line number, if the settings were parsed from text.
    pub line: Option<u32>,
}

/// The kind of a settings error.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SettingProblem {
    /// The text is longer than [`MAX_SCENARIO`].
    #[serde(rename = "scenario_too_long")]
    TooLong,
    /// A line does not have the form `name = value`.
    #[serde(rename = "scenario_not_a_setting")]
    NotASetting,
    /// No setting has this name.
    #[serde(rename = "setting_unknown")]
    Unknown,
    /// The setting appears twice.
    #[serde(rename = "setting_twice")]
    Twice,
    /// The value is not a valid number, or not one of the choices.
    #[serde(rename = "setting_not_a_value")]
    NotAValue,
    /// The value is below the setting's minimum.
    #[serde(rename = "setting_too_small")]
    TooSmall,
    /// The value is above the setting's maximum.
    #[serde(rename = "setting_too_large")]
    TooLarge,
    /// A TTL is set for ledger events, which must be processed however late they are.
    MoneyNeverExpires,
    /// The shares of the message kinds add up to more than 100%.
    TooManyKinds,
    /// The run's estimated message count exceeds [`MAX_MESSAGES`].
    TooManyMessages,
}

impl SettingProblem {
    /// The stable code, as in JSON.
    pub fn code(self) -> &'static str {
        match self {
            SettingProblem::TooLong => "scenario_too_long",
            SettingProblem::NotASetting => "scenario_not_a_setting",
            SettingProblem::Unknown => "setting_unknown",
            SettingProblem::Twice => "setting_twice",
            SettingProblem::NotAValue => "setting_not_a_value",
            SettingProblem::TooSmall => "setting_too_small",
            SettingProblem::TooLarge => "setting_too_large",
            SettingProblem::MoneyNeverExpires => "money_never_expires",
            SettingProblem::TooManyKinds => "too_many_kinds",
            SettingProblem::TooManyMessages => "too_many_messages",
        }
    }
}

impl SettingFault {
    /// The stable code.
    pub fn code(&self) -> &'static str {
        self.what.code()
    }
}

/// The limit on a run's estimated message count.
pub const MAX_MESSAGES: u64 = 200_000_000;

/// The maximum length of a scenario's text, in bytes.
pub const MAX_SCENARIO: usize = 16_384;

impl Parameter {
    /// Parses a numeric value for this parameter, without checking its bounds.
    ///
    /// # Errors
    /// The text is not a `u32`.
    pub fn number(self, text: &str) -> Result<u32, SettingFault> {
        let fault = SettingFault { what: SettingProblem::NotAValue, knob: Some(self), line: None };
        text.trim().parse().map_err(|_| fault)
    }
}

impl Settings {
    /// The parameters that differ from their defaults, with their values.
    pub fn set(&self) -> impl Iterator<Item = (Parameter, u32)> + '_ {
        PARAMETERS
            .iter()
            .map(|parameter| (*parameter, self.get(*parameter)))
            .filter(|(parameter, value)| *value != parameter.usual())
    }

    /// The parameters whose values differ from `other`.
    pub fn changed(&self, other: &Settings) -> Vec<Parameter> {
        self.differences(other).collect()
    }

    /// Estimates the run's message count: the higher peak rate (daily or burst) times the run's length, plus the initial dead
    /// letters. A burst during the daily peak multiplies the two, so a run can exceed the estimate.
    pub fn most_messages(&self) -> u64 {
        let percent =
            100.max(self.get(Parameter::Burst)).max(if self.get(Parameter::Day) > 0 { DAY_PEAK } else { 0 });
        let minutes =
            u128::from(self.get(Parameter::Rate)) * u128::from(self.get(Parameter::Length)) / 60_000;
        let arrivals = minutes * u128::from(percent) / 100;
        u64::try_from(arrivals)
            .unwrap_or(u64::MAX)
            .saturating_add(u64::from(self.get(Parameter::DeadLetters)))
    }

    /// Encodes the settings that differ from `other` in the link format.
    ///
    /// ```
    /// use flow::{Parameter, Settings};
    /// let changed = Settings::usual().with(Parameter::Partitions, 12).with(Parameter::Jitter, 2);
    /// assert_eq!(changed.letters(&Settings::usual()), "j2~q12");
    /// assert_eq!(Settings::usual().with_letters("j2~q12"), Some(changed));
    /// ```
    pub fn letters(&self, other: &Settings) -> String {
        self.link_parts(other).collect::<Vec<_>>().join("~")
    }

    /// Applies settings that [`Settings::letters`] encoded. Returns `None` if the text is malformed.
    pub fn with_letters(self, text: &str) -> Option<Settings> {
        text.split('~').filter(|_| !text.is_empty()).try_fold(self, Settings::with_link_part)
    }

    /// Validates each setting's bounds, and the constraints between settings.
    ///
    /// # Errors
    /// The first violation.
    pub fn check(&self) -> Result<(), SettingFault> {
        let fault = |what, parameter| Err(SettingFault { what, knob: Some(parameter), line: None });
        if let Some((parameter, side)) = self.out_of_bounds() {
            let what = if side.is_lt() { SettingProblem::TooSmall } else { SettingProblem::TooLarge };
            return fault(what, parameter);
        }
        if self.get(Parameter::MoneyAge) > 0 {
            return fault(SettingProblem::MoneyNeverExpires, Parameter::MoneyAge);
        }
        let kinds = [Parameter::CodeShare, Parameter::NoticeShare, Parameter::MoneyShare]
            .map(|parameter| self.get(parameter));
        if kinds.iter().sum::<u32>() > machine::rng::MILLION {
            return fault(SettingProblem::TooManyKinds, Parameter::MoneyShare);
        }
        if self.most_messages() > MAX_MESSAGES {
            return fault(SettingProblem::TooManyMessages, Parameter::Rate);
        }
        Ok(())
    }

    /// Parses a scenario: one `name = value` per line. Blank lines and lines that start with `#` are ignored.
    ///
    /// # Errors
    /// The text is too long, a line is invalid, or the settings fail [`Settings::check`].
    pub fn read(text: &str) -> Result<Settings, SettingFault> {
        if text.len() > MAX_SCENARIO {
            return Err(SettingFault { what: SettingProblem::TooLong, knob: None, line: None });
        }
        let mut settings = Settings::usual();
        let mut lines = Vec::new();
        for (line, text) in (1..).zip(text.lines()) {
            let text = text.trim();
            if text.is_empty() || text.starts_with('#') {
                continue;
            }
            let fault = |what, parameter| SettingFault { what, knob: parameter, line: Some(line) };
            let (name, value) = text.split_once('=').ok_or(fault(SettingProblem::NotASetting, None))?;
            let parameter = Parameter::from_code(name.trim()).ok_or(fault(SettingProblem::Unknown, None))?;
            let of_parameter = |what| fault(what, Some(parameter));
            if lines.iter().any(|(earlier, _)| *earlier == parameter) {
                return Err(of_parameter(SettingProblem::Twice));
            }
            let value = read_value(parameter, value.trim()).ok_or(of_parameter(SettingProblem::NotAValue))?;
            lines.push((parameter, line));
            settings = settings.with(parameter, value);
        }
        let place = |parameter| lines.iter().find(|(it, _)| Some(*it) == parameter).map(|(_, line)| *line);
        settings.check().map_err(|fault| SettingFault { line: place(fault.knob), ..fault })?;
        Ok(settings)
    }
}

fn read_value(parameter: Parameter, text: &str) -> Option<u32> {
    if let Unit::Choice(choices) = parameter.unit() {
        return (0..).zip(choices).find(|(_, choice)| **choice == text).map(|(value, _)| value);
    }
    text.parse().ok()
}

impl std::fmt::Display for Settings {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        for (parameter, value) in self.set() {
            match parameter.unit() {
                Unit::Choice(choices) => {
                    writeln!(
                        formatter,
                        "{} = {}",
                        parameter.code(),
                        choices.get(value as usize).unwrap_or(&"?")
                    )?;
                }
                _ => writeln!(formatter, "{} = {value}", parameter.code())?,
            }
        }
        Ok(())
    }
}

/// The daily cycle's peak rate, in percent of the mean.
pub(crate) const DAY_PEAK: u32 = 175;

/// The rate in each hour of the day, in percent of the mean: quiet nights, a peak at noon and one in the evening.
pub(crate) const DAY: [u32; 24] = [
    35, 20, 15, 15, 20, 35, 65, 100, 125, 140, 145, 160, 175, 155, 140, 125, 120, 125, 135, 145, 135, 110,
    80, 80,
];

#[cfg(test)]
mod tests {
    use super::{DAY, DAY_PEAK, PARAMETERS, Unit};
    use machine::Parameter as _;

    #[test]
    fn daily_cycle_averages_to_the_mean_rate() {
        assert_eq!(DAY.iter().sum::<u32>(), 2400);
        assert_eq!(DAY.iter().max(), Some(&DAY_PEAK));
    }

    #[test]
    fn parameters_have_unique_codes_and_valid_defaults() {
        for (index, parameter) in PARAMETERS.iter().enumerate() {
            let (min, max) = parameter.bounds();
            assert!((min..=max).contains(&parameter.usual()), "{parameter:?}");
            if let Unit::Choice(choices) = parameter.unit() {
                assert_eq!((min, max as usize), (0, choices.len() - 1), "{parameter:?}");
            }
            for other in &PARAMETERS[..index] {
                assert!(
                    parameter.code() != other.code() && parameter.link_key() != other.link_key(),
                    "{parameter:?} {other:?}"
                );
            }
        }
    }
}
