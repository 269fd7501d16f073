//! Describes a schedule in plain language. It works from the matched values, so it is the same for every scheduler's syntax.

use super::MESSAGES;
use crate::{Language, printable};
use cron::{Job, Recurrence, RelativeDay};
use std::fmt::Display;

/// Up to this many values are listed, even if they are evenly spaced.
const MAX_LISTED: usize = 6;

/// One sentence that says when a job runs, such as "At 02:30, every Monday through Friday."
pub fn description(job: &Job, language: Language) -> String {
    let phrases = Phrases(language);
    let mut text = match &job.recurrence {
        None => phrases.get("reboot", &[]),
        Some(_) if job.impossible => phrases.get("impossible", &[]),
        Some(recurrence) => phrases.schedule(job, recurrence),
    };
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    phrases.get("sentence", &[&text])
}

/// The constant distance between the values, if there is one.
fn step(values: &[u16]) -> Option<u16> {
    let mut steps = values.windows(2).map(|pair| pair[1] - pair[0]);
    steps.next().filter(|first| steps.all(|step| step == *first))
}

/// The step of minutes or seconds that begin at 0 and keep their distance into the next cycle: `*/15`, but not `*/7`.
fn period(values: &[u16]) -> Option<u16> {
    step(values).filter(|step| values[0] == 0 && usize::from(*step) * values.len() == 60)
}

/// The first and last value of each consecutive run.
fn ranges(values: &[u16]) -> impl Iterator<Item = (u16, u16)> {
    values.chunk_by(|a, b| a + 1 == *b).map(|run| (run[0], run[run.len() - 1]))
}

#[derive(Clone, Copy)]
struct Phrases(Language);

impl Phrases {
    fn get(self, key: &str, values: &[&dyn Display]) -> String {
        let arguments: Vec<_> = ["0", "1", "2"].into_iter().zip(values.iter().copied()).collect();
        MESSAGES.format(self.0, &format!("describe.{key}"), &arguments)
    }

    fn schedule(self, job: &Job, recurrence: &Recurrence) -> String {
        let Recurrence { hours, months, years, .. } = recurrence;
        let mut text = self.clauses([
            Some(self.time(recurrence)),
            (job.max_delay_seconds > 0).then(|| self.delay(job.max_delay_seconds)),
            self.days(recurrence).or_else(|| (hours.len() < 24).then(|| self.get("day.every", &[]))),
            (!months.is_empty()).then(|| self.get("months", &[&self.names("months", months, "and")])),
            (!years.is_empty()).then(|| self.get("years", &[&self.numbers(years)])),
        ]);
        if let Some(zone) = &job.zone {
            text = format!("{text} ({})", printable(zone));
        }
        if job.suspended { self.get("suspended", &[&text]) } else { text }
    }

    fn time(self, Recurrence { seconds, minutes, hours, .. }: &Recurrence) -> String {
        let has_seconds = *seconds != [0];
        let per_hour = minutes.len() * seconds.len();
        if per_hour * hours.len() <= MAX_LISTED || (per_hour == 1 && hours.len() < 24) {
            let mut times = Vec::new();
            for hour in hours {
                for minute in minutes {
                    let time = format!("{hour:02}:{minute:02}");
                    times.extend(seconds.iter().map(|second| {
                        if has_seconds { format!("{time}:{second:02}") } else { time.clone() }
                    }));
                }
            }
            return match (step(hours), &times[..]) {
                (Some(step), [first, .., last]) if times.len() > MAX_LISTED => {
                    self.get("between", &[&self.every("hour", step), first, last])
                }
                _ => self.get("at", &[&self.join(&times, "and")]),
            };
        }
        let cycle = |unit, values| {
            period(values).map_or_else(|| self.field(unit, values), |step| self.every(unit, step))
        };
        let windows: Vec<_> =
            ranges(hours).map(|(first, last)| format!("{first:02}:00–{last:02}:59")).collect();
        self.clauses([
            has_seconds.then(|| cycle("second", seconds)),
            (minutes.len() < 60 || period(seconds).is_none()).then(|| cycle("minute", minutes)),
            (hours.len() < 24).then(|| self.get("during", &[&self.join(&windows, "and")])),
        ])
    }

    fn days(
        self,
        Recurrence { days, relative_day, weekdays, either_day, .. }: &Recurrence,
    ) -> Option<String> {
        let dates = self.clauses([
            (!days.is_empty()).then(|| self.field("day", days)),
            relative_day.as_ref().map(|day| self.relative(day)),
        ]);
        let names = |conjunction| self.names("weekdays", weekdays, conjunction);
        match (dates.is_empty(), weekdays.is_empty()) {
            (true, true) => None,
            (false, true) => Some(dates),
            (true, false) => Some(self.get("day.weekdays", &[&names("and")])),
            (false, false) if *either_day => Some(self.get("day.either", &[&dates, &names("and")])),
            (false, false) => Some(self.get("day.both", &[&dates, &names("or")])),
        }
    }

    fn relative(self, day: &RelativeDay) -> String {
        let numbers = if day.weekday.is_some() {
            self.names("ordinals", &day.numbers, "and")
        } else {
            self.numbers(&day.numbers)
        };
        self.get(
            &format!("day.{}", day.kind),
            &[&numbers, &self.names("weekdays", day.weekday.as_slice(), "and")],
        )
    }

    fn delay(self, seconds: u64) -> String {
        let parts = [
            ("hour.amount", seconds / 3600),
            ("minute.amount", seconds / 60 % 60),
            ("second.amount", seconds % 60),
        ];
        let parts: Vec<_> = parts
            .iter()
            .filter(|(_, amount)| *amount > 0)
            .map(|(key, amount)| self.get(key, &[amount]))
            .collect();
        self.get("delay", &[&parts.join(" ")])
    }

    fn every(self, unit: &str, step: u16) -> String {
        self.get(&format!("{unit}.{}", if step == 1 { "every" } else { "step" }), &[&step])
    }

    fn field(self, unit: &str, values: &[u16]) -> String {
        match (step(values), values) {
            (_, [only]) => self.get(&format!("{unit}.one"), &[only]),
            (Some(step @ 2..), [first, .., last]) if values.len() > MAX_LISTED => {
                self.get(&format!("{unit}.range"), &[&step, first, last])
            }
            _ => self.get(&format!("{unit}.other"), &[&self.numbers(values)]),
        }
    }

    fn numbers(self, values: &[u16]) -> String {
        self.list(values, "and", &|value| value.to_string())
    }

    fn names(self, table: &str, values: &[u16], conjunction: &str) -> String {
        let list = self
            .list(values, conjunction, &|value| MESSAGES.get(self.0, &format!("{table}.{value}")).to_owned());
        // Thai puts spaces around numbers but not between words, and separates items with a space.
        if self.0 == Language::Th { list.replace(' ', "").replace(',', " ") } else { list }
    }

    fn list(self, values: &[u16], conjunction: &str, name: &dyn Fn(u16) -> String) -> String {
        let mut items = Vec::new();
        for (first, last) in ranges(values) {
            if last - first >= 2 {
                items.push(self.get("through", &[&name(first), &name(last)]));
            } else {
                items.extend((first..=last).map(name));
            }
        }
        self.join(&items, conjunction)
    }

    fn join(self, items: &[String], conjunction: &str) -> String {
        match items {
            [] | [_] => items.concat(),
            [rest @ .., last] => self.get(conjunction, &[&rest.join(", "), last]),
        }
    }

    fn clauses(self, clauses: impl IntoIterator<Item = Option<String>>) -> String {
        clauses
            .into_iter()
            .flatten()
            .reduce(|text, next| self.get("clauses", &[&text, &next]))
            .unwrap_or_default()
    }
}
