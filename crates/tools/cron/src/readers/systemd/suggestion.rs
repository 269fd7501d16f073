//! Suggests a fix for an expression that systemd rejects, if the intended schedule is unambiguous.

use super::calendar::{Calendar, WEEKDAYS, weekday};
use super::component::bounds;
use crate::parse::field::Field;
use crate::parse::times::Times;

/// A valid expression for the schedule that `text` was meant to describe.
pub(super) fn suggest(text: &str) -> Option<String> {
    // A unit file has no trailing comments, and no quotes around this value.
    let text = text.split(" #").next()?.trim_end();
    let words: Vec<&str> = text.trim_matches(['"', '\'']).split_whitespace().collect();
    let suggestion = match words[..] {
        [minute, hour, day, month, weekday] => from_cron([minute, hour, day, month, weekday])?,
        ["daily", time] if time.contains(':') => word(time),
        _ => words.into_iter().map(word).collect::<Vec<_>>().join(" ").replace(", ", ","),
    };
    (!suggestion.is_empty() && Calendar::parse(&suggestion).is_ok()).then_some(suggestion)
}

fn word(text: &str) -> String {
    let join = |separator: &str, fields: &[Field]| {
        let mut fields = fields.iter();
        let parts = text.split(separator).map(|part| match fields.next() {
            Some(field) => component(*field, part),
            None => part.to_owned(),
        });
        parts.collect::<Vec<_>>().join(separator)
    };
    if let Some(name) = text.strip_prefix('@').filter(|name| name.starts_with(char::is_alphabetic)) {
        name.to_owned()
    } else if text.starts_with(char::is_alphabetic) {
        text.split(',').map(weekday_range).collect::<Vec<_>>().join(",")
    } else if text.contains(':') {
        join(":", &[Field::Hour, Field::Minute, Field::Second])
    } else if text.matches(['-', '~']).count() == 2 {
        join("-", &[Field::Year, Field::Month, Field::DayOfMonth])
    } else {
        join("-", &[Field::Month, Field::DayOfMonth])
    }
}

/// Rewrites cron's `*/n` and `a-b` in systemd's syntax, and splits a range that wraps around.
fn component(field: Field, text: &str) -> String {
    let (min, max) = bounds(field);
    let item = |item: &str| {
        let item = item.replace('-', "..");
        let range = item.split_once("..").and_then(|(a, b)| a.parse::<i32>().ok().zip(b.parse().ok()));
        match (item.strip_prefix("*/"), range) {
            (Some(step), _) => format!("{min}/{step}"),
            (_, Some((start, stop))) if start > stop && field != Field::Year => {
                format!("{start}..{max},{min}..{stop}")
            }
            _ => item,
        }
    };
    text.split(',').map(item).collect::<Vec<_>>().join(",")
}

/// Spells out a range that runs past Sunday.
fn weekday_range(text: &str) -> String {
    let range = text.split_once("..").or_else(|| text.split_once('-'));
    match range.and_then(|(first, last)| weekday(first).zip(weekday(last))) {
        Some((first, last)) if first > last => weekday_list((first..7).chain(0..=last)),
        _ => text.to_owned(),
    }
}

fn weekday_list(days: impl Iterator<Item = usize>) -> String {
    days.map(|day| &WEEKDAYS[day][..3]).collect::<Vec<_>>().join(",")
}

/// Translates five cron fields. Returns `None` for cron's "day of month or day of week", which one expression cannot represent.
fn from_cron(fields: [&str; 5]) -> Option<String> {
    let times = Times::read(fields).ok().filter(|times| !times.is_either_day)?;
    let list = |field, set: u64| {
        let (min, max) = bounds(field);
        if (min..=max).all(|value| set >> value & 1 == 1) {
            return "*".to_owned();
        }
        let values = (min..=max).filter(|value| set >> value & 1 == 1);
        values.map(|value| format!("{value:02}")).collect::<Vec<_>>().join(",")
    };
    let weekdays = match times.weekdays {
        0x7f => String::new(),
        set => weekday_list((0..7).filter(|day| set >> ((day + 1) % 7) & 1 == 1)) + " ",
    };
    let (months, days) = (list(Field::Month, times.months), list(Field::DayOfMonth, times.days));
    let (hours, minutes) = (list(Field::Hour, times.hours), list(Field::Minute, times.minutes));
    Some(format!("{weekdays}*-{months}-{days} {hours}:{minutes}"))
}
