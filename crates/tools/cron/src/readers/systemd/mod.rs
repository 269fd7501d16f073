//! Reads systemd timer units, and bare calendar expressions.

mod calendar;
mod component;
mod drop_in;
mod span;
mod suggestion;
mod timer;
mod unit;

pub(crate) use drop_in::UnitFiles;

use super::Output;
use crate::lint::diagnostic::Diagnostic;
use crate::parse::entry::Entry;
use crate::parse::field::Field;
use crate::parse::field_error::{FieldError, FieldErrorCode};
use crate::parse::job::{ConcurrencyPolicy, Policy};
use calendar::Calendar;
use suggestion::suggest;

pub(crate) fn read(text: &str, out: &mut Output) {
    let lines = || unit::trimmed_lines(text).filter(|(_, line)| !line.is_empty() && !unit::is_comment(line));
    if lines().any(|(_, line)| line.contains('=') || line.starts_with('[')) {
        timer::read(&unit::parse(text, out), out);
        out.entries.sort_by_key(|entry| entry.line);
    } else {
        let policy = Policy { concurrency: ConcurrencyPolicy::Forbid, ..Policy::default() };
        lines().for_each(|(offset, line)| schedule(offset, line, Entry { policy, ..Entry::default() }, out));
    }
}

/// Whether a line is a calendar expression, or a recognizable attempt at one.
pub(crate) fn is_expression(line: &str) -> bool {
    let line = line.trim_ascii();
    let is_attempt = || line.contains(':') && suggest(line).is_some();
    !line.is_empty() && (Calendar::parse(line).is_ok() || is_attempt())
}

/// Adds `entry` with the calendar expression at `offset`, or reports why it has no start times.
fn schedule(offset: usize, expression: &str, mut entry: Entry, out: &mut Output) {
    let is_verbatim = entry.expression.is_none();
    let calendar = match Calendar::parse(expression) {
        Ok(calendar) => calendar,
        Err(error) => {
            return out.report(offset + if is_verbatim { error.at } else { 0 }, refusal(expression, error));
        }
    };
    if calendar.times.is_none() {
        let warning = Diagnostic::warning("systemd_subsecond").uncounted();
        return out.report(offset, warning.with("value", expression));
    }
    if let Some(zone) = calendar.ignored_zone {
        out.report(offset, Diagnostic::warning("systemd_timestamp_zone").with("zone", zone));
    }
    if calendar.overshoots {
        out.report(offset, Diagnostic::note("systemd_uneven_step").with("value", expression));
    }
    if is_verbatim {
        entry.words.push(offset..offset + expression.len());
        entry.time = calendar.time.map(|time| time.map(|part| offset + part.start..offset + part.end));
    }
    out.job(offset, calendar.zone, Entry { times: calendar.times, ..entry });
}

fn refusal(expression: &str, FieldError { field, code, .. }: FieldError) -> Diagnostic {
    let diagnostic = match (field, code) {
        (_, FieldErrorCode::Reversed) => Diagnostic::error("systemd_reversed_range"),
        (Field::DayOfMonth, FieldErrorCode::OutOfRange) if expression.contains('~') => {
            Diagnostic::error("systemd_last_days")
        }
        (_, FieldErrorCode::OutOfRange) => {
            let (min, max) = component::bounds(field);
            Diagnostic::error("systemd_out_of_range")
                .with("field", field.id())
                .with("min", min)
                .with("max", max)
        }
        _ if expression.contains("*/") => Diagnostic::error("systemd_star_step"),
        _ => Diagnostic::error("systemd_invalid_calendar"),
    };
    let diagnostic = diagnostic.with("value", expression).uncounted();
    match suggest(expression) {
        Some(fix) => diagnostic.with("fix", fix),
        None => diagnostic,
    }
}
