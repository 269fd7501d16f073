//! Parses an `OnCalendar=` expression: `[weekdays] [date] [time] [zone]`, as in systemd.time(7).

use super::component::{Component, MICROS};
use crate::parse::field::Field;
use crate::parse::field_error::{FieldError, FieldErrorCode};
use crate::parse::times::{Change, Dates, EVERY_YEAR, Special, Times};
use std::ops::Range;

const SHORTHANDS: [(&[&str], &str); 8] = [
    (&["minutely"], "*:*"),
    (&["hourly"], "*:00"),
    (&["daily"], "00:00"),
    (&["weekly"], "Mon"),
    (&["monthly"], "*-01"),
    (&["quarterly"], "01,04,07,10-01"),
    (&["semiannually", "semi-annually", "biannually", "bi-annually"], "01,07-01"),
    // systemd still accepts the misspelling.
    (&["yearly", "annually", "anually"], "01-01"),
];

/// The weekdays in systemd's order, in which a range cannot run past Sunday.
pub(super) const WEEKDAYS: [&str; 7] =
    ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

/// A valid expression.
pub(super) struct Calendar<'a> {
    /// `None` if it fires more than once within a second, which [`Times`] cannot represent.
    pub(super) times: Option<Times>,
    /// The zone's name. The caller checks that the zone exists.
    pub(super) zone: Option<&'a str>,
    /// A zone after a timestamp. It has no effect, but systemd rejects the line if it does not exist.
    pub(super) ignored_zone: Option<&'a str>,
    /// The byte ranges of the minute and the hour, if they are written out.
    pub(super) time: Option<[Range<usize>; 2]>,
    /// See [`Component::overshoots`].
    pub(super) overshoots: bool,
}

impl<'a> Calendar<'a> {
    pub(super) fn parse(text: &'a str) -> Result<Self, FieldError> {
        let (body, zone) = split_zone(text);
        if let Some(meaning) = shorthand(body) {
            return Ok(Calendar { zone, time: None, ..Calendar::parse(meaning)? });
        }
        let mut words = split(body, 0, &[' ']).filter(|(_, word)| !word.is_empty()).peekable();
        let weekdays = match words.next_if(|(_, word)| word.starts_with(char::is_alphabetic)) {
            Some((_, word)) => weekdays(word)?,
            None => 0x7f,
        };
        let calendar = if let Some((at, word)) = words.next_if(|(_, word)| word.starts_with('@')) {
            let unreadable = FieldError::new(at, Field::Nickname, FieldErrorCode::Unreadable);
            let calendar = Calendar::of_timestamp(weekdays, &word[1..]).ok_or(unreadable)?;
            Calendar { ignored_zone: zone.filter(|zone| *zone != "UTC"), ..calendar }
        } else {
            let date = words.next_if(|(_, word)| !word.contains(':'));
            Calendar { zone, ..Calendar::of_words(weekdays, date, words.next())? }
        };
        match words.next() {
            Some((at, _)) => Err(FieldError::new(at, Field::Command, FieldErrorCode::Unreadable)),
            None => Ok(calendar),
        }
    }

    /// Parses `@SECONDS`, a Unix time. It is one instant, whatever zone follows.
    fn of_timestamp(weekdays: u64, seconds: &str) -> Option<Self> {
        let instant = jiff::Timestamp::from_second(seconds.parse().ok()?).ok()?;
        let utc = jiff::tz::Offset::UTC.to_datetime(instant);
        let date = format!("{}-{}-{}", utc.year(), utc.month(), utc.day());
        let time = format!("{}:{}:{}", utc.hour(), utc.minute(), utc.second());
        let calendar = Calendar::of_words(weekdays, Some((0, &date)), Some((0, &time))).ok()?;
        Some(Calendar { zone: Some("UTC"), time: None, ..calendar })
    }

    fn of_words(weekdays: u64, date: Option<Word<'_>>, time: Option<Word<'_>>) -> Result<Self, FieldError> {
        let (at, text) = date.unwrap_or((0, "*-*"));
        let unreadable = FieldError::new(at, Field::DayOfMonth, FieldErrorCode::Unreadable);
        let (year, month, day) = match split(text, at, &['-', '~']).collect::<Vec<_>>()[..] {
            [month, day] => ((at, "*"), month, day),
            [year, month, day] if !text[year.1.len()..].starts_with('~') => (year, month, day),
            _ => return Err(unreadable),
        };
        let is_from_end = text.contains('~') && day.1 != "*";
        let years = Component::parse(Field::Year, year, false)?;
        let months = Component::parse(Field::Month, month, false)?;
        let days = Component::parse(Field::DayOfMonth, day, is_from_end)?;

        let (at, text) = time.unwrap_or((0, "0:0"));
        let (hour, minute, second) = match split(text, at, &[':']).collect::<Vec<_>>()[..] {
            [hour, minute] => (hour, minute, (at, "0")),
            [hour, minute, second] => (hour, minute, second),
            _ => return Err(FieldError::new(at, Field::Hour, FieldErrorCode::Unreadable)),
        };
        let hours = Component::parse(Field::Hour, hour, false)?;
        let minutes = Component::parse(Field::Minute, minute, false)?;
        let seconds = Component::parse(Field::Second, second, false)?;

        let dates = Dates {
            days: if is_from_end { 0xffff_fffe } else { days.bits() },
            months: months.bits(),
            weekdays,
            is_either_day: false,
            special: is_from_end.then(|| Special::FromEnd(days.bits())),
            years: EVERY_YEAR,
        };
        let times = whole_seconds(&seconds).map(|seconds| {
            let times = Times::of(seconds, minutes.bits(), hours.bits(), dates, Change::Once);
            if year.1 == "*" { times } else { times.in_years(years.values()) }
        });
        Ok(Calendar {
            times,
            zone: None,
            ignored_zone: None,
            time: time.map(|_| [minute, hour].map(|(at, text)| at..at + text.len())),
            overshoots: [days, hours, minutes, seconds].iter().any(Component::overshoots),
        })
    }
}

/// A byte offset, and the part of the expression that starts there.
pub(super) type Word<'a> = (usize, &'a str);

/// Splits at ASCII separators.
fn split<'a>(text: &'a str, start: usize, separators: &'a [char]) -> impl Iterator<Item = Word<'a>> {
    text.split(separators).scan(start, |next, word| {
        let at = *next;
        *next += word.len() + 1;
        Some((at, word))
    })
}

fn shorthand(word: &str) -> Option<&'static str> {
    let found = SHORTHANDS.iter().find(|(names, _)| names.iter().any(|name| name.eq_ignore_ascii_case(word)));
    found.map(|(_, meaning)| *meaning)
}

/// Splits off a last word that has the form of a zone name.
fn split_zone(text: &str) -> (&str, Option<&str>) {
    let is_name = |word: &str| {
        word.split('/').all(|part| part.starts_with(|first: char| first.is_ascii_uppercase()))
            && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/_+-".contains(&byte))
            && weekdays(word).is_err()
            && shorthand(word).is_none()
            && !matches!(word, "AM" | "PM")
    };
    match text.rsplit_once(' ') {
        Some((body, zone)) if zone.eq_ignore_ascii_case("UTC") => (body, Some("UTC")),
        Some((body, zone)) if is_name(zone) => (body, Some(zone)),
        _ => (text, None),
    }
}

/// The index of a full or three-letter name in [`WEEKDAYS`].
pub(super) fn weekday(name: &str) -> Option<usize> {
    WEEKDAYS.iter().position(|day| day.eq_ignore_ascii_case(name) || day[..3].eq_ignore_ascii_case(name))
}

/// Parses a list of weekdays and ranges into a set in which bit 0 is Sunday.
fn weekdays(word: &str) -> Result<u64, FieldError> {
    let mut set = 0;
    for (at, item) in split(word.strip_suffix(',').unwrap_or(word), 0, &[',']) {
        let error = |code| FieldError::new(at, Field::DayOfWeek, code);
        let (first, last) = item.split_once("..").or_else(|| item.split_once('-')).unwrap_or((item, item));
        let (first, last) = weekday(first).zip(weekday(last)).ok_or(error(FieldErrorCode::Unreadable))?;
        if first > last {
            return Err(error(FieldErrorCode::Reversed));
        }
        set = (first..=last).fold(set, |set, day| set | 1 << ((day + 1) % 7));
    }
    Ok(set)
}

/// The seconds in which the timer fires, or `None` if it fires twice within one.
fn whole_seconds(seconds: &Component) -> Option<u64> {
    let mut fractions = [None; 60];
    seconds.values().try_fold(0, |set, micros| {
        let second = usize::try_from(micros / MICROS).ok()?;
        (*fractions.get_mut(second)?.get_or_insert(micros) == micros).then_some(set | 1 << second)
    })
}
