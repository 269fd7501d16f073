//! Turns one cron expression of a scheduler into a job or a diagnostic.

use super::settings::Settings;
use super::tree::{Kind, Node};
use super::{Output, canary, eventbridge, from_yaml, pitfalls, placeholder};
use crate::lint::diagnostic::{Diagnostic, Severity};
use crate::parse::entry::{Entry, NICKNAMES, word};
use crate::parse::field::Field;
use crate::parse::field_error::FieldErrorCode;
use crate::parse::syntax::Syntax;
use crate::parse::system::System;
use crate::parse::times::Times;
use std::ops::Range;

pub(super) fn words(text: &str) -> impl Iterator<Item = Range<usize>> {
    let next = |from| word(text.as_bytes(), from, text.len());
    std::iter::successors(next(0), move |last| next(last.end))
}

/// Adds the job that `node` schedules and returns its times, or reports why it cannot.
pub(super) fn read(node: &Node, system: System, settings: &Settings, out: &mut Output) -> Option<Times> {
    read_as(node, &node.text, system, settings, out)
}

/// Like [`read`], for a schedule that is equivalent to the cron expression `text`.
pub(super) fn read_as(
    node: &Node,
    text: &str,
    system: System,
    settings: &Settings,
    out: &mut Output,
) -> Option<Times> {
    out.claim(node, system);
    let spans: Vec<_> = words(text).collect();
    let fields: Vec<_> = spans.iter().map(|span| &text[span.clone()]).collect();
    let is_editable = matches!(node.kind, Kind::Editable) && text == node.text;
    let parsed = match node.kind {
        Kind::Editable | Kind::Literal | Kind::Unquoted if placeholder::has_placeholder(text) => {
            Err((0, placeholder::warning(text)))
        }
        Kind::Editable | Kind::Literal | Kind::Null => parse(&fields, system, Syntax::of(system)?),
        Kind::Unquoted => Err((0, from_yaml::needs_quotes(node))),
        _ => Err((0, Diagnostic::warning("unresolved").with("value", text).uncounted())),
    };
    let mut entry = match parsed {
        Ok(entry) => Entry { name: Some(settings.name.clone()), policy: settings.policy, ..entry },
        Err((index, diagnostic)) => {
            let column = spans.get(index).map_or(text.len(), |span| span.start);
            out.report(node.offset + if is_editable { column } else { 0 }, diagnostic);
            return None;
        }
    };
    if is_editable {
        entry.words = spans.iter().map(|span| node.offset + span.start..node.offset + span.end).collect();
        entry.time = entry.words[usize::from(entry.has_seconds)..].first_chunk().cloned();
    } else {
        (entry.expression, entry.meaning) = (Some(node.text.trim().to_owned()), None);
    }
    let times = entry.times;
    let has_unknown_days = system == System::Github && times.is_some_and(|it| cron_disagrees(&fields, &it));
    for (index, pitfall) in times.iter().flat_map(|times| pitfalls::check(&fields, entry.has_seconds, times))
    {
        if pitfall.code != "either_day" || !(settings.policy.is_suspended || has_unknown_days) {
            out.report(node.offset + if is_editable { spans[index].start } else { 0 }, pitfall);
        }
    }
    if settings.policy.is_suspended {
        out.report(node.offset, Diagnostic::note("suspended"));
    }
    if has_unknown_days {
        out.report(
            node.offset,
            Diagnostic::warning("unknown_days").with("value", text).uncounted().advisory(),
        );
    } else {
        out.job(node.offset, settings.zone.as_deref(), entry);
    }
    times
}

/// Whether cron combines the two day fields differently: it needs both to match if one starts with `*`, even as in `*/2`.
fn cron_disagrees(fields: &[&str], times: &Times) -> bool {
    matches!(fields, [_, _, day, _, weekday] if times.is_either_day == (day.starts_with('*') || weekday.starts_with('*')))
}

/// The fields of a schedule, without `cron(…)` around them or a time zone before them.
fn fields_of(schedule: &str) -> Vec<&str> {
    let text = eventbridge::call(schedule).map_or(schedule, |(_, argument)| argument);
    text.split_whitespace().skip_while(|word| word.contains("TZ=")).collect()
}

/// Whether a scheduler does not reject a schedule.
pub(super) fn is_valid_for(schedule: &str, system: System) -> bool {
    Syntax::of(system).is_some_and(|it| {
        !parse(&fields_of(schedule), system, it).is_err_and(|(_, it)| it.severity == Severity::Error)
    })
}

/// Whether any scheduler that has a reader may accept a schedule.
pub(super) fn is_valid_somewhere(schedule: &str) -> bool {
    let is_for_cron = match fields_of(schedule)[..] {
        [name] => NICKNAMES.iter().any(|(known, _)| *known == name),
        // Jenkins hashes `H`, and cronie picks a value in a range with `~`.
        [minute, hour, day, month, weekday] => {
            let fields = [minute, hour, day, month, weekday];
            Times::read(fields).is_ok() || fields.iter().any(|it| it.starts_with('H') || it.contains('~'))
        }
        _ => false,
    };
    let others = [System::Kubernetes, System::Spring, System::Quartz, System::Eventbridge];
    is_for_cron
        || canary::runs_once(schedule)
        || others.into_iter().any(|system| is_valid_for(schedule, system))
}

/// Whether Go's `time.ParseDuration` accepts the form of a text, such as `1h30m`. Kubernetes reads `@every` with it.
fn is_go_duration(text: &str) -> bool {
    let is_numeric = |it: char| it.is_ascii_digit() || it == '.';
    let is_number = |it: &str| it != "." && it.matches('.').count() <= 1;
    let is_unit = |it: &str| matches!(it, "ns" | "us" | "\u{b5}s" | "\u{3bc}s" | "ms" | "s" | "m" | "h");
    let text = text.strip_prefix(['+', '-']).unwrap_or(text);
    text == "0"
        || (text.starts_with(is_numeric)
            && !text.ends_with(is_numeric)
            && text.split(|it| !is_numeric(it)).all(is_number)
            && text.split(is_numeric).filter(|it| !it.is_empty()).all(is_unit))
}

/// Parses a nickname or a list of fields. An error includes the index of its field.
fn parse(fields: &[&str], system: System, syntax: Syntax) -> Result<Entry, (usize, Diagnostic)> {
    let (times, meaning) = match fields {
        ["@every", duration] if system == System::Kubernetes && !is_go_duration(duration) => {
            return Err((1, Diagnostic::error("invalid_interval").with("value", duration)));
        }
        ["@every", _] if system == System::Kubernetes => {
            return Err((0, Diagnostic::interval(&fields.join(" "))));
        }
        [name] if name.starts_with('@') => {
            let meaning = NICKNAMES.iter().find(|(known, _)| known == name).and_then(|(_, fields)| *fields);
            let meaning = meaning
                .filter(|_| matches!(system, System::Kubernetes | System::Spring))
                .ok_or_else(|| (0, Diagnostic::invalid(Field::Nickname, FieldErrorCode::Extension, name)))?;
            let fields: Vec<_> = syntax.has_seconds.then_some("0").into_iter().chain(meaning).collect();
            (syntax.parse(&fields)?, Some(meaning))
        }
        _ => (syntax.parse(fields)?, None),
    };
    Ok(Entry { times: Some(times), meaning, has_seconds: syntax.has_seconds, ..Entry::default() })
}
