//! Reports valid cron expressions that rarely do what their author meant.

use crate::lint::diagnostic::{Diagnostic, Severity};
use crate::parse::field::Field;
use crate::parse::times::Times;

/// The diagnostics for an expression, each with the index of its field. An explicit range is taken as deliberate.
pub(super) fn check(fields: &[&str], has_seconds: bool, times: &Times) -> Vec<(usize, Diagnostic)> {
    let has_adjacent_hours = has_adjacent(times.hours, 24);
    let order = [Field::Second, Field::Minute, Field::Hour, Field::DayOfMonth, Field::Month];
    let [.., hour, day, month, weekday] = fields[..fields.len().min(5 + usize::from(has_seconds))] else {
        return Vec::new();
    };
    // Whoever writes `*/1` as the hour, or names one day, has an interval of that size in mind.
    let is_single = |field: &str| field.chars().all(|it| it.is_ascii_alphanumeric());
    let is_hourly_or_longer =
        [hour, day, month].iter().any(|it| it.ends_with("/1")) || is_single(day) || is_single(weekday);
    let diagnose = |(&text, &field): (&&str, &Field)| {
        let diagnostic = match (field, step(text)?) {
            (Field::Second, 1) if !has_adjacent(times.minutes, 60) => Diagnostic::warning("every_second"),
            (Field::Second, 1) if is_hourly_or_longer || fields[1].ends_with("/1") => {
                Diagnostic::warning("every_second").advisory()
            }
            (Field::Minute, 1) if !has_adjacent_hours => Diagnostic::warning("every_minute"),
            // Polling throughout a range of hours is common.
            (Field::Minute, 1) if times.hours.count_ones() < 24 => Diagnostic::note("every_minute"),
            (Field::Minute, 1) if is_hourly_or_longer => Diagnostic::warning("every_minute").advisory(),
            (Field::Second, step) => uneven(step, times.seconds, 60, has_adjacent(times.minutes, 60))?,
            (Field::Minute, step) => uneven(step, times.minutes, 60, has_adjacent_hours)?,
            (Field::Hour, step) => uneven(step, times.hours, 24, true)?,
            (Field::Month, step) => uneven(step, times.months, 12, true)?,
            (Field::DayOfMonth, 2..) => Diagnostic::note("day_step"),
            _ => return None,
        };
        Some(diagnostic.with("field", field.id()).with("value", text))
    };
    let found = fields.iter().zip(&order[usize::from(!has_seconds)..]).map(diagnose);
    let found = found.enumerate().filter_map(|(index, it)| Some((index, it?)));
    found.chain(either_day(times).map(|it| (2 + usize::from(has_seconds), it))).collect()
}

/// A weekday beside a range of days, as in `1-7 * 2`, is usually meant as "the first Tuesday". Beside single days it is not.
fn either_day(times: &Times) -> Option<Diagnostic> {
    let has_range = times.days & times.days >> 1 & times.days >> 2 != 0;
    let severity = if has_range { Severity::Warning } else { Severity::Note };
    times.is_either_day.then(|| Diagnostic::new(severity, "either_day").advisory())
}

/// The step of a field without a range: `*`, `*/15` or `5/15`.
fn step(field: &str) -> Option<u32> {
    let Some((start, step)) = field.split_once('/') else { return (field == "*").then_some(1) };
    step.parse().ok().filter(|step| start == "*" || (*step > 1 && start.parse::<u32>().is_ok()))
}

/// Whether a set of `period` values has two in a row, counting the last and the first.
fn has_adjacent(set: u64, period: u32) -> bool {
    set & (set >> 1 | set << (period - 1)) != 0
}

/// Warns about a step that does not divide its period: the step restarts in each period, so the last gap is different.
/// There is no warning if the job does not run in the next period, unless the step exceeds the period.
fn uneven(step: u32, set: u64, period: u32, runs_in_next_period: bool) -> Option<Diagnostic> {
    let gap = (period + set.trailing_zeros()).checked_sub(set.checked_ilog2()?)?;
    let is_uneven = !period.is_multiple_of(step) && (runs_in_next_period || step > period);
    is_uneven.then(|| {
        Diagnostic::warning("uneven_step").with("step", step).with("period", period).with("gap", gap)
    })
}
