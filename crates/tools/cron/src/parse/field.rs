//! The fields of a cron line: parses one into a bit set with `croner`, and formats it again after a job is moved.

use crate::parse::field_error::FieldErrorCode;
use croner::CronComponent;
use std::fmt::Write as _;

/// The maximum length of a field. For comparison, a list of all 60 minutes has 169 characters.
const MAX_LENGTH: usize = 400;

const MONTHS: &str = "janfebmaraprmayjunjulaugsepoctnovdec";
const WEEKDAYS: &str = "sunmontuewedthufrisat";

/// A part of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Field {
    /// 0 to 59; only in schedulers that have a seconds field.
    Second,
    /// 0 to 59.
    Minute,
    /// 0 to 23.
    Hour,
    /// 1 to 31.
    DayOfMonth,
    /// 1 to 12, or a three-letter month name.
    Month,
    /// 0 to 7, where both 0 and 7 are Sunday, or a three-letter day name.
    DayOfWeek,
    /// A nickname such as `@daily`, which replaces all the fields above.
    Nickname,
    /// The user that the command runs as; only in a system crontab.
    User,
    /// The rest of the line.
    Command,
    /// A line that sets a variable.
    Variable,
    /// 1970 to 2199; only in EventBridge and Quartz.
    Year,
}

impl Field {
    /// The value of a diagnostic's argument `field`.
    pub(crate) fn id(self) -> &'static str {
        match self {
            Field::Second => "second",
            Field::Minute => "minute",
            Field::Hour => "hour",
            Field::DayOfMonth => "day_of_month",
            Field::Month => "month",
            Field::DayOfWeek => "day_of_week",
            Field::Nickname => "nickname",
            Field::User => "user",
            Field::Command => "command",
            Field::Variable => "variable",
            Field::Year => "year",
        }
    }

    /// The field's minimum and maximum, and its concatenated three-letter names, starting with the name of the minimum.
    pub(crate) const fn bounds(self) -> (u16, u16, &'static str) {
        match self {
            Field::Hour => (0, 23, ""),
            Field::DayOfMonth => (1, 31, ""),
            Field::Month => (1, 12, MONTHS),
            Field::DayOfWeek => (0, 7, WEEKDAYS),
            _ => (0, 59, ""),
        }
    }

    /// Parses a field into a bit set of its values; Sunday is bit 0.
    pub(crate) fn read(self, text: &str) -> Result<u64, FieldErrorCode> {
        if text.len() > MAX_LENGTH {
            return Err(FieldErrorCode::TooLong);
        }
        let (low, high, names) = self.bounds();
        let plain = numbered(text, low, names)?;
        let mut component = CronComponent::new(low, high, 0, 0);
        component.parse(&plain).map_err(|_| reason(&plain, low, high))?;
        let set = component.values().iter().fold(0, |set, value| set | 1 << value);
        Ok(if self == Field::DayOfWeek { set & 0x7f | set >> 7 } else { set })
    }

    /// Formats `set` in the style of the original field `like`. A list stays a list; otherwise a range or step is used if one
    /// fits. Zero padding, as in `05`, is kept.
    pub(crate) fn write(self, set: u64, like: &str) -> String {
        let is_list = !like.contains(['*', '-']);
        let mut numbers = like.split([',', '-', '/']);
        let width = if numbers.any(|number| number.len() == 2 && number.starts_with('0')) { 2 } else { 1 };
        let (low, high, _) = self.bounds();
        let values: Vec<u16> = (low..=high).filter(|value| set >> value & 1 == 1).collect();
        let mut text = String::new();
        if !is_list
            && let [first, second, ..] = values[..]
            && let Some(&last) = values.last()
            && let step = second - first
            && (step == 1 || like.contains('/'))
            && values.windows(2).all(|pair| pair[1] - pair[0] == step)
        {
            let is_to_the_end = last + step > high;
            // Writing to a `String` cannot fail.
            _ = match (step, is_to_the_end) {
                (1, true) if first == low => write!(text, "*"),
                (1, _) => write!(text, "{first:0width$}-{last:0width$}"),
                (_, true) if first == low => write!(text, "*/{step}"),
                (_, true) => write!(text, "{first:0width$}-{high}/{step}"),
                _ => write!(text, "{first:0width$}-{last:0width$}/{step}"),
            };
            return text;
        }
        for value in values {
            _ = write!(text, "{}{value:0width$}", if text.is_empty() { "" } else { "," });
        }
        text
    }
}

/// Replaces month and weekday names with numbers. Cron allows no name after a slash or joined to a number.
fn numbered(text: &str, low: u16, names: &str) -> Result<String, FieldErrorCode> {
    const MARKS: [char; 3] = [',', '-', '/'];
    let mut plain = String::new();
    for piece in text.split_inclusive(MARKS) {
        let word = piece.strip_suffix(MARKS).unwrap_or(piece);
        let is_number = word.bytes().all(|byte| byte.is_ascii_digit());
        let mut all = names.as_bytes().chunks(3).zip(low..);
        let number = all.find(|(name, _)| name.eq_ignore_ascii_case(word.as_bytes())).map(|(_, at)| at);
        if is_number || word == "*" {
            plain.push_str(word);
        } else if let Some(number) = number
            && !plain.ends_with('/')
        {
            _ = write!(plain, "{number}");
        } else {
            let is_extension = word.contains(['#', '?', '~'])
                || word.bytes().all(|byte| byte.is_ascii_digit() || b"LWH".contains(&byte));
            return Err(if is_extension { FieldErrorCode::Extension } else { FieldErrorCode::Unreadable });
        }
        plain.push_str(piece.get(word.len()..).unwrap_or_default());
    }
    Ok(plain)
}

/// Works out why `croner` rejected a field that has only numbers and punctuation.
fn reason(plain: &str, low: u16, high: u16) -> FieldErrorCode {
    let number = |text: &str| text.parse::<u16>().ok();
    for part in plain.split(',') {
        let (range, step) = part.split_once('/').map_or((part, None), |(range, step)| (range, Some(step)));
        let (from, to) = range.split_once('-').unwrap_or((range, range));
        // A number that overflows `u16` is also out of range.
        let is_beyond = |text: &str| {
            !text.is_empty()
                && text.bytes().all(|byte| byte.is_ascii_digit())
                && number(text).is_none_or(|it| it < low || it > high)
        };
        if is_beyond(from) || is_beyond(to) {
            return FieldErrorCode::OutOfRange;
        }
        if let (Some(from), Some(to)) = (number(from), number(to)) {
            if from > to {
                return FieldErrorCode::Reversed;
            }
            if step.is_some() && !range.contains('-') {
                return FieldErrorCode::StepAlone;
            }
        }
    }
    FieldErrorCode::Unreadable
}
