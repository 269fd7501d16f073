//! What a schedule means, independent of its scheduler's syntax. The `report` crate describes it in words.

use crate::parse::times::{EVERY_YEAR, Special, Times};

/// The values that a schedule matches, in ascending order. An empty list places no restriction.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Recurrence {
    /// 0 to 59; never empty.
    pub seconds: Vec<u16>,
    /// 0 to 59; never empty.
    pub minutes: Vec<u16>,
    /// 0 to 23; never empty.
    pub hours: Vec<u16>,
    /// Days of the month, 1 to 31.
    pub days: Vec<u16>,
    /// A day that depends on the month.
    pub relative_day: Option<RelativeDay>,
    /// 1 (Monday) to 7 (Sunday).
    pub weekdays: Vec<u16>,
    /// Whether matching either `days` or `weekdays` is enough.
    pub either_day: bool,
    /// 1 to 12.
    pub months: Vec<u16>,
    /// The matching years.
    pub years: Vec<u16>,
}

/// A day such as the last Friday of the month.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct RelativeDay {
    /// `last`, `from_end`, `last_workday`, `nearest_workday`, `last_weekday` or `nth_weekday`.
    pub kind: &'static str,
    /// The days for `from_end` (1 is the last) and `nearest_workday`; the occurrence for `nth_weekday`.
    pub numbers: Vec<u16>,
    /// 1 (Monday) to 7 (Sunday).
    pub weekday: Option<u16>,
}

/// The members of a bit set.
pub(crate) fn values(set: u64) -> impl Iterator<Item = u16> {
    (0..64).filter(move |bit| set >> bit & 1 == 1)
}

/// The members of `set` from 1 to `max`, or an empty list if all of them are present.
fn restriction(set: u64, max: u16) -> Vec<u16> {
    let members: Vec<_> = values(set).filter(|value| (1..=max).contains(value)).collect();
    if members.len() == usize::from(max) { Vec::new() } else { members }
}

impl Recurrence {
    pub(crate) fn new(times: &Times) -> Self {
        let mut days = restriction(times.days, 31);
        let mut weekdays = restriction(times.weekdays | (times.weekdays & 1) << 7, 7);
        let either_day = times.is_either_day && times.special.is_none();
        // `1-31 * MON` matches every day.
        if either_day && (days.is_empty() || weekdays.is_empty()) {
            days.clear();
            weekdays.clear();
        }
        let years = (times.years != EVERY_YEAR)
            .then(|| (1970..=9999).filter(|year: &u16| times.has_year((*year).into())).collect());
        Recurrence {
            seconds: values(times.seconds).collect(),
            minutes: values(times.minutes).collect(),
            hours: values(times.hours).collect(),
            days,
            relative_day: times.special.map(RelativeDay::new),
            weekdays,
            either_day,
            months: restriction(times.months, 12),
            years: years.unwrap_or_default(),
        }
    }
}

impl RelativeDay {
    fn new(special: Special) -> Self {
        let (kind, numbers, weekday) = match special {
            Special::Last(0) | Special::FromEnd(0b10) => ("last", vec![], None),
            Special::Last(before) => ("from_end", vec![u16::from(before) + 1], None),
            Special::FromEnd(days) => ("from_end", values(days).collect(), None),
            Special::LastWorkday => ("last_workday", vec![], None),
            Special::Workday(day) => ("nearest_workday", vec![day.into()], None),
            Special::LastWeekday(weekday) => ("last_weekday", vec![], Some(weekday)),
            Special::Nth(weekday, nth) => ("nth_weekday", vec![nth.into()], Some(weekday)),
        };
        RelativeDay { kind, numbers, weekday: weekday.map(|day| if day == 0 { 7 } else { day.into() }) }
    }
}
