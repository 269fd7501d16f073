//! The times of systemd's timers: `OnCalendar=Mon..Fri 02:00 Europe/Berlin`.

use super::entry::{Entry, word};
use super::fault::{Fault, FaultCode, Field};
use super::syntax::Syntax;
use super::table::Crontab;
use super::times::{Change, Dates, Times};
use std::ops::Range;

/// Words that stand for a whole time, and what they mean.
const SHORT: [(&str, &str); 9] = [
    ("minutely", "*-*-* *:*"),
    ("hourly", "*-*-* *:00"),
    ("daily", "*-*-* 00:00"),
    ("weekly", "Mon *-*-* 00:00"),
    ("monthly", "*-*-01 00:00"),
    ("quarterly", "*-01,04,07,10-01 00:00"),
    ("semiannually", "*-01,07-01 00:00"),
    ("yearly", "*-01-01 00:00"),
    ("annually", "*-01-01 00:00"),
];

/// Counted from the start of the machine or of a unit.
const INTERVALS: [&str; 5] =
    ["OnActiveSec", "OnBootSec", "OnStartupSec", "OnUnitActiveSec", "OnUnitInactiveSec"];

/// A time as it was read, with its zone and the places of hour and minute in the text.
struct Calendar<'a> {
    times: Times,
    zone: Option<&'a str>,
    hour: Range<usize>,
    minute: Range<usize>,
}

impl<'a> Calendar<'a> {
    fn read(text: &'a str) -> Result<Self, (Field, FaultCode)> {
        if let Some((_, meaning)) = SHORT.iter().find(|(short, _)| short.eq_ignore_ascii_case(text)) {
            return Calendar::read(meaning).map(|it| Calendar { hour: 0..0, minute: 0..0, ..it });
        }
        let mut weekdays = "*".to_owned();
        let (mut date, mut time, mut zone) = ("*-*-*", None, None);
        for word in text.split_whitespace() {
            let is_date = word.contains('-')
                && word.bytes().all(|byte| byte.is_ascii_digit() || b"*-./,~".contains(&byte));
            if word.contains(':') {
                time = Some(word);
            } else if is_date {
                date = word;
            } else if time.is_none() && date == "*-*-*" && weekdays == "*" {
                // Names may be written out; three letters tell them apart.
                let short = |name: &str| name.get(..3).unwrap_or(name).to_owned();
                let days =
                    word.split(',').map(|part| part.split("..").map(short).collect::<Vec<_>>().join("-"));
                weekdays = days.collect::<Vec<_>>().join(",");
            } else {
                zone = Some(word);
            }
        }
        let time = time.unwrap_or("00:00");
        let set = |field: Field, text: &str| {
            Syntax::SYSTEMD.set(field, &text.replace("..", "-")).map_err(|code| (field, code))
        };
        let mut parts = date.rsplit('-');
        let (day, month) = (parts.next().unwrap_or("*"), parts.next().unwrap_or("*"));
        let years = match parts.next() {
            None | Some("*") => (0, i32::MAX),
            Some(year) => {
                let year = year.parse().map_err(|_| (Field::Year, FaultCode::Unreadable))?;
                (year, year)
            }
        };
        let days = Dates {
            days: set(Field::DayOfMonth, day)?,
            months: set(Field::Month, month)?,
            weekdays: set(Field::DayOfWeek, &weekdays)?,
            is_either_day: false,
            special: None,
            years,
        };
        let mut parts = time.split(':');
        let (hour, minute) = (parts.next().unwrap_or("0"), parts.next().unwrap_or("0"));
        let seconds = parts.next().unwrap_or("0");
        let seconds = set(
            Field::Second,
            seconds.split('.').next().filter(|_| !seconds.contains("..")).unwrap_or(seconds),
        )?;
        let times =
            Times::of(seconds, set(Field::Minute, minute)?, set(Field::Hour, hour)?, days, Change::Once);
        let start = text.find(time).unwrap_or_default();
        let hour = start..start + hour.len();
        let minute = hour.end + 1..hour.end + 1 + minute.len();
        Ok(Calendar { times, zone, hour, minute })
    }
}

impl Crontab {
    /// Reads every `OnCalendar=` of timer units.
    pub(crate) fn read_timers(&mut self, lines: &[Range<usize>]) {
        let bytes = std::mem::take(&mut self.bytes);
        let pair = |line: &Range<usize>| {
            let text = std::str::from_utf8(bytes.get(line.clone())?).ok()?;
            let (key, value) = text.split_once('=')?;
            let start = line.end - value.len() + (value.len() - value.trim_start().len());
            Some((key.trim(), start..start + value.trim().len()))
        };
        // `systemctl cat` writes the file of each unit above it.
        let header = |line: &Range<usize>| {
            let text = std::str::from_utf8(bytes.get(line.clone())?).ok()?.trim();
            let path = text.strip_prefix("# /")?;
            let name = path.rsplit('/').next().filter(|_| path.ends_with(".timer"))?;
            let end = line.start + text.len();
            Some(end - name.len()..end)
        };
        let mut name = None;
        for (at, line) in lines.iter().enumerate() {
            name = header(line).or(name);
            let number = u32::try_from(at + 1).unwrap_or(u32::MAX);
            let Some((key, value)) = pair(line).filter(|(_, value)| !value.is_empty()) else { continue };
            let mut fault = |field, code| {
                let column = u32::try_from(value.start - line.start + 1).unwrap_or(u32::MAX);
                self.faults.push(Fault { line: number, column, field, code });
            };
            if INTERVALS.contains(&key) {
                fault(Field::Minute, FaultCode::Interval);
            }
            if key != "OnCalendar" {
                continue;
            }
            let text = std::str::from_utf8(bytes.get(value.clone()).unwrap_or_default()).unwrap_or_default();
            let calendar = match Calendar::read(text) {
                Ok(calendar) => calendar,
                Err((field, code)) => {
                    fault(field, code);
                    continue;
                }
            };
            // The unit that is started, or what it is called, may stand before or behind its times.
            let named = |wanted: &str| {
                let mut all = lines.iter().filter_map(pair);
                all.find(|(key, value)| *key == wanted && !value.is_empty()).map(|(_, value)| value)
            };
            let command = name.clone().or_else(|| named("Unit")).or_else(|| named("Description"));
            let place = |part: &Range<usize>| value.start + part.start..value.start + part.end;
            let mut words = Vec::new();
            while let Some(word) =
                word(&bytes, words.last().map_or(value.start, |last: &Range<usize>| last.end), value.end)
            {
                words.push(word);
            }
            let is_short = calendar.hour.is_empty();
            self.entries.push(Entry {
                line: number,
                times: Some(calendar.times),
                clock: calendar.zone.map_or(0, |zone| Crontab::clock_of(&mut self.zones, zone)),
                words,
                time: (!is_short).then(|| [place(&calendar.minute), place(&calendar.hour)]),
                has_seconds: false,
                meaning: None,
                user: None,
                command: command.unwrap_or(value.end..value.end),
                ..Entry::default()
            });
        }
        self.bytes = bytes;
    }
}
