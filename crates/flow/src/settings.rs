//! The settings of a world: their table, and how they are written, read, and checked against their bounds.

use machine::Settings as _;
use serde::Serialize;

/// What a setting's number means.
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
    /// Messages a minute.
    PerMinute,
    /// Calls a second.
    PerSecond,
    /// Parts of a million.
    Share,
    /// Hundredths.
    Percent,
    /// An hour of the day.
    Hour,
    /// One of a few, by its place.
    Choice(#[cfg_attr(feature = "types", ts(type = "Array<Choice>"))] &'static [&'static str]),
}

const NO_YES: Unit = Unit::Choice(&["no", "yes"]);

machine::settings! {
    /// What is set; everything else is as usual.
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
    /// A queue, where what is acknowledged is gone, or a log, where it stays and readers keep offsets.
    Broker "broker" "b" Unit::Choice(&["queue", "log"]), 0..=1, 0;
    /// How long the run is.
    Length "length" "l" Unit::Millis, 1_000..=3_000_000_000, 600_000;
    /// Messages that are produced.
    Rate "rate" "r" Unit::PerMinute, 0..=60_000_000, 600;
    /// Whether they come at equal distances or at random.
    Arrivals "arrivals" "ra" Unit::Choice(&["steady", "random"]), 0..=1, 1;
    /// When a burst begins.
    BurstFrom "burst_from" "uf" Unit::Millis, 0..=3_000_000_000, 0;
    /// When it ends; not after its beginning: there is none.
    BurstUntil "burst_until" "uu" Unit::Millis, 0..=3_000_000_000, 0;
    /// The rate in the burst; 0: nothing is produced.
    Burst "burst" "u" Unit::Percent, 0..=10_000, 100;
    /// The length of a day, over which the rate rises and falls; 0: it does not.
    Day "day" "dy" Unit::Millis, 0..=3_000_000_000, 0;
    /// Keys; 0: messages have none.
    Keys "keys" "k" Unit::Count, 0..=100_000, 0;
    /// How messages are spread over the keys.
    Spread "spread" "ks" Unit::Choice(&["even", "zipf", "hot"]), 0..=2, 0;
    /// The hot key's share.
    HotShare "hot_share" "kh" Unit::Share, 0..=1_000_000, 400_000;
    /// The share of messages that are one-time codes.
    CodeShare "code_share" "ic" Unit::Share, 0..=1_000_000, 0;
    /// The share that are notices.
    NoticeShare "notice_share" "in" Unit::Share, 0..=1_000_000, 0;
    /// The share that move money.
    MoneyShare "money_share" "im" Unit::Share, 0..=1_000_000, 0;
    /// The age from which a one-time code is of no use; 0: never.
    CodeAge "code_age" "ac" Unit::Millis, 0..=3_000_000_000, 0;
    /// The age from which a notice is of no use; 0: never.
    NoticeAge "notice_age" "an" Unit::Millis, 0..=3_000_000_000, 0;
    /// The age from which money would be dropped: refused unless it is 0.
    MoneyAge "money_age" "am" Unit::Millis, 0..=3_000_000_000, 0;
    /// Workers, or consumers of the group.
    Workers "workers" "w" Unit::Count, 0..=512, 4;
    /// How long a try takes, on average.
    Service "service" "s" Unit::Micros, 1..=3_600_000_000, 100_000;
    /// Whether every try takes that long, or at random.
    ServiceShape "service_shape" "ss" Unit::Choice(&["fixed", "random"]), 0..=1, 0;
    /// When a message is acknowledged, or its offset committed.
    Ack "ack" "y" Unit::Choice(&["after", "before"]), 0..=1, 0;
    /// After how many messages of a partition the offset is committed.
    CommitEvery "commit_every" "ce" Unit::Count, 1..=10_000, 1;
    /// Whether the consumer applies the effect of a message once, however often it comes.
    Idempotent "idempotent" "id" NO_YES, 0..=1, 0;
    /// How long a message that was received stays hidden; 0: until its worker is gone.
    Visibility "visibility" "v" Unit::Millis, 0..=43_200_000, 0;
    /// Tries before a message is put aside; 0: without end.
    Budget "budget" "n" Unit::Count, 0..=200, 5;
    /// The wait before the second try.
    Wait "wait" "t" Unit::Millis, 0..=86_400_000, 0;
    /// Whether later waits are as long, or each twice the one before.
    Growth "growth" "tg" Unit::Choice(&["fixed", "doubling"]), 0..=1, 1;
    /// The longest wait.
    Cap "cap" "tc" Unit::Millis, 0..=86_400_000, 60_000;
    /// How much of a wait is left to chance: nothing, its second half, all of it.
    Jitter "jitter" "j" Unit::Choice(&["none", "equal", "full"]), 0..=2, 0;
    /// Where a message waits: in the worker's hands, or in a delay queue.
    Place "place" "p" Unit::Choice(&["in_place", "delay_queue"]), 0..=1, 1;
    /// The share of tries that fail.
    Fail "fail" "f" Unit::Share, 0..=1_000_000, 0;
    /// The share of messages that fail in every try.
    Poison "poison" "fp" Unit::Share, 0..=1_000_000, 0;
    /// The share of failed tries that were only told late: their effect is there.
    Late "late" "fl" Unit::Share, 0..=1_000_000, 0;
    /// The share of tries in which the worker dies.
    Crash "crash" "c" Unit::Share, 0..=1_000_000, 0;
    /// After how long a dead worker is there again; 0: never.
    Restart "restart" "cr" Unit::Millis, 0..=86_400_000, 5_000;
    /// When what the consumer calls breaks down.
    OutageFrom "outage_from" "of" Unit::Millis, 0..=3_000_000_000, 0;
    /// When it is there again; not after its beginning: it never breaks.
    OutageUntil "outage_until" "ou" Unit::Millis, 0..=3_000_000_000, 0;
    /// Calls in a second beyond which it fails; 0: without end.
    Limit "limit" "o" Unit::PerSecond, 0..=1_000_000, 0;
    /// Partitions of the log.
    Partitions "partitions" "q" Unit::Count, 1..=256, 4;
    /// How long the log keeps a message; 0: always.
    Retention "retention" "e" Unit::Millis, 0..=3_000_000_000, 0;
    /// How many messages a partition keeps; 0: all.
    RetentionCount "retention_count" "ek" Unit::Count, 0..=1_000_000_000, 0;
    /// How long nobody reads when a consumer joins or leaves.
    Rebalance "rebalance" "g" Unit::Millis, 0..=600_000, 3_000;
    /// Dead letters that are there at the start.
    Letters "letters" "d" Unit::Count, 0..=1_000_000, 0;
    /// The share of them whose cause is mended.
    Mended "mended" "dm" Unit::Share, 0..=1_000_000, 1_000_000;
    /// The share of them whose last try may have had its effect.
    Doubtful "doubtful" "dd" Unit::Share, 0..=1_000_000, 0;
    /// Whether each letter must pass the gates of the lifecycle.
    Gates "gates" "dg" NO_YES, 0..=1, 1;
    /// How old a letter may be to be redriven; 0: of any age.
    LetterAge "letter_age" "da" Unit::Millis, 0..=3_000_000_000, 0;
    /// What is promised: how long after it was produced a message is done.
    Promise "promise" "m" Unit::Millis, 1..=3_000_000_000, 2_000;
    /// Dead letters beyond which somebody is called.
    Alert "alert" "x" Unit::Count, 0..=1_000_000, 0;
    /// How long the owner needs to look after a call; 0: nobody owns the queue.
    Response "response" "xr" Unit::Millis, 0..=3_000_000_000, 0;
    /// The hour from which the owner is there.
    HoursFrom "hours_from" "xf" Unit::Hour, 0..=24, 0;
    /// The hour until which.
    HoursUntil "hours_until" "xu" Unit::Hour, 0..=24, 24;
}

impl Default for Settings {
    fn default() -> Self {
        Settings::usual()
    }
}

/// What is wrong with settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SettingFault {
    /// What.
    pub what: SettingProblem,
    /// Of which setting, where it is one's.
    pub knob: Option<Parameter>,
    /// The line, from 1 on, where a text was read.
    pub line: Option<u32>,
}

/// What can be wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SettingProblem {
    /// The text is longer than any scenario.
    #[serde(rename = "scenario_too_long")]
    TooLong,
    /// A line is no name, equals sign and value.
    #[serde(rename = "scenario_not_a_setting")]
    NotASetting,
    /// No setting has this name.
    #[serde(rename = "setting_unknown")]
    Unknown,
    /// The setting stands there twice.
    #[serde(rename = "setting_twice")]
    Twice,
    /// The value is no number, or none of the choices.
    #[serde(rename = "setting_not_a_value")]
    NotAValue,
    /// The number is below the setting's bounds.
    #[serde(rename = "setting_too_small")]
    TooSmall,
    /// It is above them.
    #[serde(rename = "setting_too_large")]
    TooLarge,
    /// Money would be dropped for its age; what moves money is handled, however late.
    MoneyNeverExpires,
    /// The shares of the kinds are more than all.
    TooManyKinds,
    /// More messages would arrive in the run than a run is made for.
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

/// The most messages of one run.
pub const MAX_MESSAGES: u64 = 200_000_000;

/// The longest text of a scenario, in bytes.
pub const MAX_SCENARIO: usize = 16_384;

impl Parameter {
    /// The number that a text says.
    ///
    /// # Errors
    /// The text is no number.
    pub fn number(self, text: &str) -> Result<u32, SettingFault> {
        let fault = SettingFault { what: SettingProblem::NotAValue, knob: Some(self), line: None };
        text.trim().parse().map_err(|_| fault)
    }
}

impl Settings {
    /// What is set otherwise than usual.
    pub fn set(&self) -> impl Iterator<Item = (Parameter, u32)> + '_ {
        PARAMETERS
            .iter()
            .map(|parameter| (*parameter, self.get(*parameter)))
            .filter(|(parameter, value)| *value != parameter.usual())
    }

    /// What is set otherwise here than there.
    pub fn changed(&self, other: &Settings) -> Vec<Parameter> {
        self.differences(other).collect()
    }

    /// How many messages the run may have, before any of them is drawn: the mean, with the day's and the burst's highest rate.
    pub fn most_messages(&self) -> u64 {
        let percent =
            100.max(self.get(Parameter::Burst)).max(if self.get(Parameter::Day) > 0 { DAY_PEAK } else { 0 });
        let minutes =
            u128::from(self.get(Parameter::Rate)) * u128::from(self.get(Parameter::Length)) / 60_000;
        let arrivals = minutes * u128::from(percent) / 100;
        u64::try_from(arrivals).unwrap_or(u64::MAX).saturating_add(u64::from(self.get(Parameter::Letters)))
    }

    /// What is set otherwise here than there, as a link writes it.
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

    /// The same with what such a text sets; none when it says nothing.
    pub fn with_letters(self, text: &str) -> Option<Settings> {
        text.split('~').filter(|_| !text.is_empty()).try_fold(self, Settings::with_link_part)
    }

    /// Holds every setting against its bounds, and against the others.
    ///
    /// # Errors
    /// The first that is wrong.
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

    /// Reads a scenario: a setting a line, its name and its value; lines that begin with `#` say nothing.
    ///
    /// # Errors
    /// The first line that is wrong, or what is wrong with all together.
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

/// The highest rate of a day in hundredths of its mean.
pub(crate) const DAY_PEAK: u32 = 175;

/// The rate of each hour of a day in hundredths of its mean: quiet nights, a peak at noon and one in the evening.
pub(crate) const DAY: [u32; 24] = [
    35, 20, 15, 15, 20, 35, 65, 100, 125, 140, 145, 160, 175, 155, 140, 125, 120, 125, 135, 145, 135, 110,
    80, 80,
];

#[cfg(test)]
mod tests {
    use super::{DAY, DAY_PEAK, PARAMETERS, Unit};
    use machine::Parameter as _;

    #[test]
    fn a_day_has_its_mean_rate() {
        assert_eq!(DAY.iter().sum::<u32>(), 2400);
        assert_eq!(DAY.iter().max(), Some(&DAY_PEAK));
    }

    #[test]
    fn each_setting_is_told_apart_and_lies_in_its_bounds() {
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
