//! A schedule's fields as bit sets: matches dates, lists start times and shifts them by minutes.

use crate::load::date::{DAY, Date};
use crate::load::zone::{Kind, Stretch};
use crate::parse::field::Field;
use crate::parse::field_error::FieldErrorCode;
use std::collections::BTreeSet;

/// How a scheduler handles start times that a clock change (DST) skips or repeats.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Change {
    /// Cron, for a fixed-time job: a skipped start runs right after the change, and a repeated one runs once.
    Compensated,
    /// Cron, if the minute or hour begins with `*`: a skipped start is lost, and a repeated one runs twice.
    Starred,
    /// Kubernetes, Spring and Jenkins: like `Starred`, for every schedule.
    Followed,
    /// EventBridge, Quartz and systemd: a skipped start is lost, and a repeated one runs once.
    Once,
    /// GitHub: like `Compensated`, for every schedule.
    Deferred,
}

/// What happens to the starts that are scheduled within one [`Stretch`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Outcome {
    Started,
    /// They all run in the first minute after the clock change.
    Together,
    LeftOut,
}

/// A day rule that depends on the month, such as `L` or `6#3`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Special {
    /// This many days before the last day of the month.
    Last(u8),
    /// The last Monday-to-Friday day of the month.
    LastWorkday,
    /// The Monday-to-Friday day nearest to this day, within the same month.
    Workday(u8),
    /// The last occurrence of this weekday in the month.
    LastWeekday(u8),
    /// A weekday, and its occurrence in the month, from 1.
    Nth(u8, u8),
    /// A set of days counted from the end of the month: bit 1 is the last day.
    FromEnd(u64),
}

/// A schedule's fields as bit sets, in which bit *n* is the value *n*.
///
/// Matching is implemented here because `croner` differs from cron in two ways. Cron treats any day field that begins with `*`
/// (such as `*/2`) as unrestricted, not only `*` itself. It also uses a leading `*` to decide how to handle clock changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Times {
    pub(crate) seconds: u64,
    pub(crate) minutes: u64,
    pub(crate) hours: u64,
    pub(crate) days: u64,
    pub(crate) months: u64,
    pub(crate) weekdays: u64,
    /// Whether a match of either day field is enough. In cron, that is when neither begins with `*`.
    pub(crate) is_either_day: bool,
    pub(crate) change: Change,
    /// A month-dependent day rule, which only other schedulers support.
    pub(crate) special: Option<Special>,
    /// The first and the last year.
    pub(crate) years: (i32, i32),
    /// The years between those two without a start; bit *n* is the first year plus *n*.
    skipped_years: [u64; 4],
}

/// The date fields of a schedule in another scheduler's syntax.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Dates {
    pub(crate) days: u64,
    pub(crate) months: u64,
    pub(crate) weekdays: u64,
    pub(crate) is_either_day: bool,
    pub(crate) special: Option<Special>,
    pub(crate) years: (i32, i32),
}

pub(crate) const EVERY_YEAR: (i32, i32) = (0, i32::MAX);

/// The fields that every entry has.
pub(crate) const FIELDS: [Field; 5] =
    [Field::Minute, Field::Hour, Field::DayOfMonth, Field::Month, Field::DayOfWeek];

impl Special {
    fn is_on(self, date: Date) -> bool {
        let last = date.month_length();
        let is_workday = (1..=5).contains(&date.weekday);
        match self {
            Special::Last(before) => date.day + before == last,
            // A Friday is the last workday if only a weekend remains in the month.
            Special::LastWorkday => {
                is_workday && (date.day == last || (date.weekday == 5 && date.day + 2 >= last))
            }
            Special::Workday(day) => {
                let is_monday_after =
                    date.weekday == 1 && (date.day == day + 1 || (day == 1 && date.day == 3));
                let is_friday_before =
                    date.weekday == 5 && (date.day + 1 == day || (day == last && date.day + 2 == day));
                // Stay within the month: a Saturday on the 1st moves to Monday, and a Sunday on the last day to Friday.
                is_workday
                    && (date.day == day || (is_monday_after && day != last) || (is_friday_before && day != 1))
            }
            Special::LastWeekday(weekday) => date.weekday == weekday && date.day + 7 > last,
            Special::Nth(weekday, which) => date.weekday == weekday && (date.day - 1) / 7 + 1 == which,
            Special::FromEnd(days) => days >> (last + 1 - date.day) & 1 == 1,
        }
    }
}

impl Times {
    /// Parses five fields by cron's rules. An error includes the index of its field.
    pub(crate) fn read(fields: [&str; 5]) -> Result<Self, (usize, FieldErrorCode)> {
        let mut sets = [0; 5];
        for (at, ((set, field), text)) in sets.iter_mut().zip(FIELDS).zip(fields).enumerate() {
            *set = field.read(text).map_err(|code| (at, code))?;
        }
        let [minutes, hours, days, months, weekdays] = sets;
        let [is_star_minute, is_star_hour, is_star_day, _, is_star_weekday] =
            fields.map(|text| text.starts_with('*'));
        Ok(Times {
            seconds: 1,
            minutes,
            hours,
            days,
            months,
            weekdays,
            is_either_day: !is_star_day && !is_star_weekday,
            change: if is_star_minute || is_star_hour { Change::Starred } else { Change::Compensated },
            special: None,
            years: EVERY_YEAR,
            skipped_years: [0; 4],
        })
    }

    /// Builds a schedule from fields that were parsed by another scheduler's rules.
    pub(crate) fn of(seconds: u64, minutes: u64, hours: u64, days: Dates, change: Change) -> Self {
        let Dates { days, months, weekdays, is_either_day, special, years } = days;
        Times {
            seconds,
            minutes,
            hours,
            days,
            months,
            weekdays,
            is_either_day,
            change,
            special,
            years,
            skipped_years: [0; 4],
        }
    }

    /// Restricts the schedule to these years, which are less than 256 years apart.
    pub(crate) fn in_years(self, years: impl Iterator<Item = i32>) -> Self {
        let years: BTreeSet<i32> = years.collect();
        let (first, last) = (years.first().map_or(1, |year| *year), years.last().map_or(0, |year| *year));
        let mut skipped_years = [0; 4];
        for (bit, year) in (0..256).zip(first..=last) {
            skipped_years[bit / 64] |= u64::from(!years.contains(&year)) << (bit % 64);
        }
        Times { years: (first, last), skipped_years, ..self }
    }

    /// Whether the year field matches.
    pub(crate) fn has_year(&self, year: i32) -> bool {
        let is_skipped =
            |bit: usize| self.skipped_years.get(bit / 64).is_some_and(|set| set >> (bit % 64) & 1 == 1);
        (self.years.0..=self.years.1).contains(&year)
            && !usize::try_from(year - self.years.0).is_ok_and(is_skipped)
    }

    /// Replaces the minutes and hours. `has_star` is whether either new field begins with `*`, which affects cron's DST rule.
    pub(crate) fn at(self, minutes: u64, hours: u64, has_star: bool) -> Self {
        let change = match self.change {
            Change::Compensated | Change::Starred if has_star => Change::Starred,
            Change::Compensated | Change::Starred => Change::Compensated,
            other => other,
        };
        Times { minutes, hours, change, ..self }
    }

    /// What happens to this schedule's starts within `stretch`.
    pub(crate) fn outcome(&self, stretch: &Stretch) -> Outcome {
        match (stretch.kind, self.change) {
            (Kind::Skipped, Change::Deferred) => Outcome::Together,
            (Kind::Skipped, Change::Compensated) if stretch.is_compensated => Outcome::Together,
            (Kind::Repeated, Change::Compensated) if stretch.is_compensated => Outcome::LeftOut,
            (Kind::Skipped, _) | (Kind::Repeated, Change::Once | Change::Deferred) => Outcome::LeftOut,
            (Kind::Plain | Kind::Repeated, _) => Outcome::Started,
        }
    }

    /// Whether the schedule matches `date`.
    pub(crate) fn is_on(&self, date: Date) -> bool {
        let has = |set: u64, number: u8| set >> number & 1 == 1;
        if !has(self.months, date.month) || !self.has_year(date.year) {
            return false;
        }
        let (day, weekday) = (has(self.days, date.day), has(self.weekdays, date.weekday));
        match self.special {
            Some(special) => special.is_on(date) && day && weekday,
            None if self.is_either_day => day || weekday,
            None => day && weekday,
        }
    }

    /// Whether the two schedules might match the same day.
    pub(crate) fn shares_day(&self, other: &Times) -> bool {
        let is_either_day = self.is_either_day || other.is_either_day;
        let shares = self.days & other.days != 0 && self.weekdays & other.weekdays != 0;
        self.months & other.months != 0 && (is_either_day || shares)
    }

    /// Whether the schedule matches every day.
    pub(crate) fn is_daily(&self) -> bool {
        let (days, weekdays) = (self.days == 0xffff_fffe, self.weekdays == 0x7f);
        let is_plain = self.special.is_none() && self.years == EVERY_YEAR;
        is_plain
            && self.months == 0x1ffe
            && if self.is_either_day { days || weekdays } else { days && weekdays }
    }

    /// Whether no date can match, as with 30 February. Weekdays are ignored, because every date falls on each of them in some year.
    pub(crate) fn is_never(self) -> bool {
        const LONGEST: [u32; 12] = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
        let first = self.days.trailing_zeros();
        let has_day = |month: usize| first <= LONGEST[month];
        !self.is_either_day && !(0..12).any(|month| self.months >> (month + 1) & 1 == 1 && has_day(month))
    }

    /// Whether the hour field matches all 24 hours.
    pub(crate) fn is_hourly(&self) -> bool {
        self.hours == 0xff_ffff
    }

    /// The start times in `from..to`, as wall-clock minutes since 1970.
    pub(crate) fn between(&self, from: i64, to: i64) -> Vec<i64> {
        let mut starts = Vec::new();
        for day in from.div_euclid(DAY)..=(to - 1).div_euclid(DAY) {
            if !i32::try_from(day).is_ok_and(|day| self.is_on(Date::of(day))) {
                continue;
            }
            for hour in (0..24).filter(|hour| self.hours >> hour & 1 == 1) {
                let mut minutes = self.minutes;
                while minutes != 0 {
                    let start = day * DAY + hour * 60 + i64::from(minutes.trailing_zeros());
                    minutes &= minutes - 1;
                    if (from..to).contains(&start) {
                        starts.push(start);
                    }
                }
            }
        }
        starts
    }

    /// The minute and hour sets after a shift of `by` minutes. Returns `None` if one expression cannot represent the result: only
    /// some minutes would cross into another hour, or a job that is not daily would cross midnight.
    pub(crate) fn moved(&self, by: i32) -> Option<(u64, u64)> {
        let mut minutes = 0;
        let mut carry = None;
        for minute in (0..60).filter(|minute| self.minutes >> minute & 1 == 1) {
            let moved = minute + by;
            minutes |= 1 << moved.rem_euclid(60);
            let hours = moved.div_euclid(60);
            if *carry.get_or_insert(hours) != hours {
                // If the job runs in every hour of every day, its minutes can simply wrap around.
                return (self.is_hourly() && self.is_daily()).then(|| self.rotated(by));
            }
        }
        let mut hours = 0;
        for hour in (0..24).filter(|hour| self.hours >> hour & 1 == 1) {
            let moved = hour + carry?;
            if !(0..24).contains(&moved) && !self.is_daily() {
                return None;
            }
            hours |= 1 << moved.rem_euclid(24);
        }
        Some((minutes, hours))
    }

    fn rotated(&self, by: i32) -> (u64, u64) {
        let minutes = (0..60).filter(|minute| self.minutes >> minute & 1 == 1);
        (minutes.fold(0, |set, minute| set | 1 << (minute + by).rem_euclid(60)), self.hours)
    }
}
