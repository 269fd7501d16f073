//! A day of the calendar, from its number.

use serde::Serialize;

/// Minutes of a day on the clock.
pub(crate) const DAY: i64 = 1440;

/// A day of the Gregorian calendar.
///
/// ```
/// use crontab::Date;
/// assert_eq!(Date::of(20_541), Date { year: 2026, month: 3, day: 29, weekday: 0 });
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Date {
    /// The year.
    pub year: i32,
    /// 1 to 12.
    pub month: u8,
    /// 1 to 31.
    pub day: u8,
    /// 0 to 6, from Sunday.
    pub weekday: u8,
}

impl Date {
    /// The day of this number, counted from 1970-01-01, which is 0.
    pub fn of(number: i32) -> Self {
        let number = i64::from(number);
        // Years that begin in March have their leap day at the end, and 400 of them always the same length.
        let days = number + 719_468;
        let (era, day) = (days.div_euclid(146_097), days.rem_euclid(146_097));
        let year = (day - day / 1_460 + day / 36_524 - day / 146_096) / 365;
        let day = day - (365 * year + year / 4 - year / 100);
        let month = (5 * day + 2) / 153;
        let small = |number: i64| u8::try_from(number).unwrap_or_default();
        Date {
            year: i32::try_from(year + era * 400 + i64::from(month > 9)).unwrap_or_default(),
            month: small((month + 2) % 12 + 1),
            day: small(day - (153 * month + 2) / 5 + 1),
            weekday: small((number + 4).rem_euclid(7)),
        }
    }

    /// How many days its month has.
    pub(crate) fn month_length(self) -> u8 {
        let is_leap = self.year % 4 == 0 && (self.year % 100 != 0 || self.year % 400 == 0);
        match self.month {
            2 => 28 + u8::from(is_leap),
            4 | 6 | 9 | 11 => 30,
            _ => 31,
        }
    }
}
