//! The start times of an entry: its fields as sets, with cron's own rule for days, shifted by minutes.

use super::date::{DAY, Date};
use super::fault::{FaultCode, Field};
use super::zone::{Kind, Stretch};
use std::collections::BTreeSet;

/// What becomes of starts when a clock is changed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Change {
    /// Cron, for a job at a fixed time: started right after the clock has jumped over it, and once when it shows its time
    /// twice.
    Mended,
    /// Cron, where the minute or the hour begins with a star: left out, and started twice.
    Starred,
    /// The same whatever the fields are: Kubernetes and Spring.
    Followed,
    /// Left out, and started once: EventBridge, Quartz and systemd.
    Once,
    /// Started right after the jump, and once, whatever its fields: GitHub.
    Deferred,
}

/// What becomes of the starts in one stretch of the clock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Outcome {
    Started,
    /// All of them at the first minute after the jump.
    Together,
    LeftOut,
}

/// A day that no set of numbers names.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Special {
    /// So many days before the last of the month.
    Last(u8),
    /// The last day of the month from Monday to Friday.
    LastWorkday,
    /// The day from Monday to Friday that is nearest to this one, in the same month.
    Workday(u8),
    /// The last such weekday of the month.
    LastWeekday(u8),
    /// The weekday, and which of the month.
    Nth(u8, u8),
    /// A set of days counted from the end of the month: bit 1 is the last day.
    FromEnd(u64),
}

/// The sets of an entry's fields; bit *n* is the number *n*.
///
/// croner takes only `*` itself for an unrestricted day, cron any field that begins with it (`*/2`); and cron tells jobs
/// that follow the clock by the same star. Both differences matter here, so that the matching is this file's own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Times {
    pub(crate) seconds: u64,
    pub(crate) minutes: u64,
    pub(crate) hours: u64,
    pub(crate) days: u64,
    pub(crate) months: u64,
    pub(crate) weekdays: u64,
    /// Neither field for days begins with a star: one of them is enough.
    pub(crate) is_either_day: bool,
    pub(crate) change: Change,
    /// Dates that other schedulers know, in place of a set.
    pub(crate) special: Option<Special>,
    /// The first and the last year.
    pub(crate) years: (i32, i32),
    /// The years between those two without a start; bit *n* is the first year plus *n*.
    skipped_years: [u64; 4],
}

/// The days of an entry as another scheduler reads them.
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
            // On a Friday the last workday may have a weekend behind it.
            Special::LastWorkday => {
                is_workday && (date.day == last || (date.weekday == 5 && date.day + 2 >= last))
            }
            Special::Workday(day) => {
                let is_monday_after =
                    date.weekday == 1 && (date.day == day + 1 || (day == 1 && date.day == 3));
                let is_friday_before =
                    date.weekday == 5 && (date.day + 1 == day || (day == last && date.day + 2 == day));
                // Of a Saturday on the first the Monday is taken, of a Sunday on the last the Friday.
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
    /// Reads the five fields as cron does; a fault comes with the place of its field.
    pub(crate) fn read(fields: [&str; 5]) -> Result<Self, (usize, FaultCode)> {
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
            change: if is_star_minute || is_star_hour { Change::Starred } else { Change::Mended },
            special: None,
            years: EVERY_YEAR,
            skipped_years: [0; 4],
        })
    }

    /// What another scheduler reads.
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

    /// The same days at another time. Cron tells by a star in one of both fields whether a job follows the clock.
    pub(crate) fn at(self, minutes: u64, hours: u64, has_star: bool) -> Self {
        let change = match self.change {
            Change::Mended | Change::Starred if has_star => Change::Starred,
            Change::Mended | Change::Starred => Change::Mended,
            other => other,
        };
        Times { minutes, hours, change, ..self }
    }

    /// What becomes of its starts in a stretch of the clock.
    pub(crate) fn outcome(&self, stretch: &Stretch) -> Outcome {
        match (stretch.kind, self.change) {
            (Kind::Skipped, Change::Deferred) => Outcome::Together,
            (Kind::Skipped, Change::Mended) if stretch.is_mended => Outcome::Together,
            (Kind::Repeated, Change::Mended) if stretch.is_mended => Outcome::LeftOut,
            (Kind::Skipped, _) | (Kind::Repeated, Change::Once | Change::Deferred) => Outcome::LeftOut,
            (Kind::Plain | Kind::Repeated, _) => Outcome::Started,
        }
    }

    /// Whether it starts on this day at all.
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

    /// Whether both may start on the same day.
    pub(crate) fn shares_day(&self, other: &Times) -> bool {
        let is_either_day = self.is_either_day || other.is_either_day;
        let shares = self.days & other.days != 0 && self.weekdays & other.weekdays != 0;
        self.months & other.months != 0 && (is_either_day || shares)
    }

    /// Whether it starts on every day.
    pub(crate) fn is_daily(&self) -> bool {
        let (days, weekdays) = (self.days == 0xffff_fffe, self.weekdays == 0x7f);
        let is_plain = self.special.is_none() && self.years == EVERY_YEAR;
        is_plain
            && self.months == 0x1ffe
            && if self.is_either_day { days || weekdays } else { days && weekdays }
    }

    /// Whether no day is one of its days. Each date falls on each weekday in some year.
    pub(crate) fn is_never(self) -> bool {
        const LONGEST: [u32; 12] = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
        let first = self.days.trailing_zeros();
        let has_day = |month: usize| first <= LONGEST[month];
        !self.is_either_day && !(0..12).any(|month| self.months >> (month + 1) & 1 == 1 && has_day(month))
    }

    /// Whether it starts in every hour of the clock.
    pub(crate) fn is_hourly(&self) -> bool {
        self.hours == 0xff_ffff
    }

    /// The minutes of the clock, counted from 1970, in which it starts: from `from` on, before `to`.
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

    /// The minutes and hours when it starts so many minutes later; none where one entry cannot say it: its minutes would
    /// lie in different hours, or some starts on another day.
    pub(crate) fn moved(&self, by: i32) -> Option<(u64, u64)> {
        let mut minutes = 0;
        let mut carry = None;
        for minute in (0..60).filter(|minute| self.minutes >> minute & 1 == 1) {
            let moved = minute + by;
            minutes |= 1 << moved.rem_euclid(60);
            let hours = moved.div_euclid(60);
            if *carry.get_or_insert(hours) != hours {
                // Every hour of every day is the same whichever hour a start comes from.
                return (self.is_hourly() && self.is_daily()).then(|| self.turned(by));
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

    fn turned(&self, by: i32) -> (u64, u64) {
        let minutes = (0..60).filter(|minute| self.minutes >> minute & 1 == 1);
        (minutes.fold(0, |set, minute| set | 1 << (minute + by).rem_euclid(60)), self.hours)
    }
}
