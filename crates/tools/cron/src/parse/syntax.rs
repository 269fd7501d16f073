//! The cron dialects of other schedulers: their fields, special characters and behavior at clock changes.

use crate::lint::diagnostic::Diagnostic;
use crate::parse::field::Field;
use crate::parse::field_error::FieldErrorCode;
use crate::parse::system::System;
use crate::parse::times::{Change, Dates, EVERY_YEAR, Special, Times};
use std::collections::BTreeSet;

/// The rules of one scheduler's cron dialect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a habit of its own, and any of them may meet any other"
)]
pub(crate) struct Syntax {
    system: System,
    pub(crate) has_seconds: bool,
    /// Whether a year field follows the day of the week.
    pub(crate) year: Year,
    /// The number that means Sunday: 0 or 1.
    sunday: u16,
    /// Whether a range may wrap around, as in `22-2`.
    wraps: bool,
    /// Whether a match of either day field is enough when both are restricted.
    is_either_day: bool,
    /// Whether exactly one of the two day fields must be `?`.
    needs_question_mark: bool,
    change: Change,
}

/// Whether there is a field for the year.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Year {
    Never,
    Optional,
    Always,
}

impl Syntax {
    /// Returns `None` for cron, whose rules are in [`Times::read`], for systemd, which does not use cron fields, and for an
    /// unknown scheduler.
    pub(crate) fn of(system: System) -> Option<Self> {
        let java = Syntax {
            system,
            has_seconds: true,
            year: Year::Never,
            sunday: 0,
            wraps: false,
            is_either_day: false,
            needs_question_mark: false,
            change: Change::Followed,
        };
        Some(match system {
            System::Spring => java,
            System::Quartz => Syntax {
                year: Year::Optional,
                sunday: 1,
                wraps: true,
                needs_question_mark: true,
                change: Change::Once,
                ..java
            },
            System::Eventbridge => Syntax {
                has_seconds: false,
                year: Year::Always,
                wraps: true,
                sunday: 1,
                needs_question_mark: true,
                change: Change::Once,
                ..java
            },
            System::Kubernetes => Syntax { has_seconds: false, is_either_day: true, ..java },
            System::Github => {
                Syntax { has_seconds: false, is_either_day: true, change: Change::Deferred, ..java }
            }
            // Jenkins checks the wall clock every minute, and both day fields must match.
            System::Jenkins => Syntax { has_seconds: false, ..java },
            System::Cron | System::Systemd | System::Unknown => return None,
        })
    }

    /// The minimum number of fields in an expression.
    pub(crate) fn words(self) -> usize {
        5 + usize::from(self.has_seconds) + usize::from(self.year == Year::Always)
    }

    /// Parses the fields of an expression. An error comes with the index of its field.
    pub(crate) fn parse(self, fields: &[&str]) -> Result<Times, (usize, Diagnostic)> {
        let (count, required) = (fields.len(), self.words());
        if count < required || count > required + usize::from(self.year == Year::Optional) {
            let error = Diagnostic::error("field_count").with("system", self.system.id()).uncounted();
            return Err((count.min(required), error.with("expected", required).with("count", count)));
        }
        self.read(fields).map_err(|(index, field, code)| {
            let value = fields.get(index).copied().unwrap_or_default();
            let is_day = matches!(field, Field::DayOfMonth | Field::DayOfWeek);
            let is_unsupported = code == FieldErrorCode::Extension && is_day && self.has_special_days();
            let diagnostic = if is_unsupported {
                Diagnostic::warning("unsupported_field").with("value", value).uncounted()
            } else if (field, code) == (Field::DayOfWeek, FieldErrorCode::OutOfRange) {
                Diagnostic::invalid(field, code, value)
                    .with("min", self.sunday)
                    .with("max", self.last_weekday())
            } else {
                Diagnostic::invalid(field, code, value)
            };
            (index, diagnostic)
        })
    }

    /// Whether the day fields accept `L`, `W` and `#`.
    fn has_special_days(self) -> bool {
        matches!(self.system, System::Spring | System::Quartz | System::Eventbridge)
    }

    fn last_weekday(self) -> u16 {
        if self.is_either_day { 6 } else { 7 }
    }

    fn read(self, words: &[&str]) -> Result<Times, (usize, Field, FieldErrorCode)> {
        let first = usize::from(self.has_seconds);
        let word = |at: usize| words.get(at).copied().unwrap_or("*");
        let set = |at: usize, field: Field| self.set(field, word(at)).map_err(|code| (at, field, code));
        let seconds = if self.has_seconds { set(0, Field::Second)? } else { 1 };
        let (minutes, hours) = (set(first, Field::Minute)?, set(first + 1, Field::Hour)?);
        let (day, weekday) = (word(first + 2), word(first + 4));
        let by_day = special_day(day).filter(|_| self.has_special_days());
        let by_weekday =
            self.special_weekday(weekday).filter(|_| self.has_special_days() && by_day.is_none());
        let special = by_day.or(by_weekday);
        let months = set(first + 3, Field::Month)?;
        let days = if by_day.is_some() { u64::MAX } else { set(first + 2, Field::DayOfMonth)? };
        let weekdays = if weekday == "L" && self.needs_question_mark {
            // Alone, `L` is Saturday.
            1 << 6
        } else if by_weekday.is_some() {
            u64::MAX
        } else {
            set(first + 4, Field::DayOfWeek)?
        };
        if self.needs_question_mark && words.len() >= self.words() && (day == "?") == (weekday == "?") {
            return Err((first + 4, Field::DayOfWeek, FieldErrorCode::BothDays));
        }
        let is_star = |text: &str| text.split(',').any(|part| matches!(part, "*" | "?" | "*/1"));
        let is_either_day = self.is_either_day && !is_star(day) && !is_star(weekday);
        let days = Dates { days, months, weekdays, is_either_day, special, years: EVERY_YEAR };
        let times = Times::of(seconds, minutes, hours, days, self.change);
        match word(first + 5) {
            "*" => Ok(times),
            text => Ok(times.in_years(
                years(text).ok_or((first + 5, Field::Year, FieldErrorCode::OutOfRange))?.into_iter(),
            )),
        }
    }

    /// Parses a field into a bit set of its values; Sunday is bit 0.
    fn set(self, field: Field, text: &str) -> Result<u64, FieldErrorCode> {
        let (mut low, mut high, names) = field.bounds();
        if field == Field::DayOfWeek {
            (low, high) = (self.sunday, self.last_weekday());
        }
        // Spring's week runs from Monday, 1, to Sunday, 7. Sunday is 0 at the start of a range.
        let starts_on_monday = self.system == System::Spring && field == Field::DayOfWeek;
        let allows_mark = self.system == System::Kubernetes
            || (self.has_special_days() && matches!(field, Field::DayOfMonth | Field::DayOfWeek));
        let number = |text: &str| {
            let mut all = names.as_bytes().chunks(3).zip(low..);
            if let Some((_, number)) = all.find(|(name, _)| name.eq_ignore_ascii_case(text.as_bytes())) {
                if self.system == System::Jenkins {
                    return Err(FieldErrorCode::Extension);
                }
                return Ok(if starts_on_monday && number == 0 { 7 } else { number });
            }
            if text.is_empty() || !text.bytes().all(|byte| byte.is_ascii_digit()) {
                let is_extension = text.contains(['L', 'W', 'H', '#', '?', '~']);
                return Err(if is_extension {
                    FieldErrorCode::Extension
                } else {
                    FieldErrorCode::Unreadable
                });
            }
            text.parse().ok().filter(|it| (low..=high).contains(it)).ok_or(FieldErrorCode::OutOfRange)
        };
        let mut set = 0_u64;
        for part in text.split(',') {
            let (range, step) =
                part.split_once('/').map_or((part, None), |(range, step)| (range, Some(step)));
            let (from, to) = match range.split_once('-') {
                _ if range == "*" || (range == "?" && allows_mark) => {
                    (low + u16::from(starts_on_monday), high)
                }
                Some((from, to)) if starts_on_monday => (number(from)? % 7, number(to)?),
                None if step.is_some() && self.system == System::Jenkins => {
                    return number(range).and(Err(FieldErrorCode::StepAlone));
                }
                Some((from, to)) => (number(from)?, number(to)?),
                None if step.is_some() => (number(range)?, high),
                None => (number(range)?, number(range)?),
            };
            if from > to && !self.wraps {
                return Err(FieldErrorCode::Reversed);
            }
            let step =
                step.map_or(Ok(1), |step| step.parse::<usize>().map_err(|_| FieldErrorCode::Unreadable))?;
            if step == 0 {
                return Err(FieldErrorCode::Unreadable);
            }
            let all = high - low + 1;
            for by in (0..=(to + all - from) % all).step_by(step) {
                set |= 1 << (low + (from - low + by) % all);
            }
        }
        if field == Field::DayOfWeek {
            set >>= self.sunday;
            set = set & 0x7f | set >> 7;
        }
        Ok(set)
    }

    /// Parses `6L` (the last such weekday) or `6#3` (the third). The weekday is a number or a name.
    fn special_weekday(self, text: &str) -> Option<Special> {
        let weekday = |text: &str| {
            let set = self.set(Field::DayOfWeek, text).ok()?;
            set.is_power_of_two().then(|| u8::try_from(set.trailing_zeros()).unwrap_or_default())
        };
        if let Some((day, which)) = text.split_once('#') {
            return Some(Special::Nth(weekday(day)?, which.parse().ok().filter(|it| (1..=5).contains(it))?));
        }
        Some(Special::LastWeekday(weekday(text.strip_suffix('L')?)?))
    }
}

/// Parses the day-of-month forms `L`, `L-3`, `LW` and `15W`.
fn special_day(text: &str) -> Option<Special> {
    let number = |text: &str| text.parse::<u8>().ok().filter(|day| (1..=31).contains(day));
    match text {
        "L" => Some(Special::Last(0)),
        "LW" | "WL" => Some(Special::LastWorkday),
        _ => match text.strip_prefix("L-") {
            Some(before) => Some(Special::Last(number(before)?)),
            None => Some(Special::Workday(number(text.strip_suffix('W')?)?)),
        },
    }
}

/// Parses a year field: a list of numbers, ranges and steps.
fn years(text: &str) -> Option<BTreeSet<i32>> {
    const FIRST: i32 = 1970;
    const LAST: i32 = 2199;
    let year = |text: &str| text.parse().ok().filter(|year| (FIRST..=LAST).contains(year));
    let mut years = BTreeSet::new();
    for part in text.split(',') {
        let (range, step) = part.split_once('/').unwrap_or((part, "1"));
        let (from, to) = match range.split_once('-') {
            _ if range == "*" => (FIRST, LAST),
            Some((from, to)) => (year(from)?, year(to)?),
            None if range == part => (year(range)?, year(range)?),
            None => (year(range)?, LAST),
        };
        years.extend((from..=to).step_by(step.parse().ok().filter(|step| *step > 0 && from <= to)?));
    }
    Some(years)
}
