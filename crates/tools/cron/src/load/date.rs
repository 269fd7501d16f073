//! Converts between day numbers and calendar dates.

use jiff::{SignedDuration, civil};
use serde::Serialize;

/// The number of minutes in a wall-clock day.
pub(crate) const DAY: i64 = 1440;

/// A day of the Gregorian calendar.
///
/// ```
/// use cron::Date;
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
    /// 0 (Sunday) to 6.
    pub weekday: u8,
}

const EPOCH: civil::Date = civil::date(1970, 1, 1);

/// The calendar repeats every 400 years, weekdays included.
const CYCLE_YEARS: i32 = 400;
const CYCLE_DAYS: i32 = 146_097;

/// The date of a day counted from 1970-01-01.
pub(crate) fn civil_date(day: i32) -> civil::Date {
    EPOCH.saturating_add(SignedDuration::from_hours(24 * i64::from(day)))
}

/// The Monday of a date's week, counted from 1970-01-01.
pub(crate) fn monday(date: civil::Date) -> i32 {
    let day = i32::try_from(date.duration_since(EPOCH).as_hours() / 24).unwrap_or(i32::MAX);
    day - i32::from(date.weekday().to_monday_zero_offset())
}

impl Date {
    /// The date of a day number, where 0 is 1970-01-01.
    pub fn of(number: i32) -> Self {
        // Whole cycles are added separately, because jiff ends at the year 9999.
        let date = civil_date(number % CYCLE_DAYS);
        Date {
            year: i32::from(date.year()) + number / CYCLE_DAYS * CYCLE_YEARS,
            month: date.month().unsigned_abs(),
            day: date.day().unsigned_abs(),
            weekday: date.weekday().to_sunday_zero_offset().unsigned_abs(),
        }
    }

    /// The number of days in this date's month.
    pub(crate) fn month_length(self) -> u8 {
        let year = i16::try_from(self.year % CYCLE_YEARS).unwrap_or_default();
        civil::Date::new(year, self.month.cast_signed(), 1).map_or(0, |it| it.days_in_month().unsigned_abs())
    }
}
