//! Reads a crontab, or five-field expressions without commands.

use super::{Output, ReadOptions, content_lines, fixed_offset, lines, pitfalls};
use crate::lint::acceptance::Cron;
use crate::lint::diagnostic::{Diagnostic, Severity};
use crate::lint::finding::is_data;
use crate::lint::user_column::lacks_user;
use crate::parse::entry::{Entry, Layout, NICKNAMES, empty_variable, variable};
use crate::parse::field::Field;
use crate::parse::field_error::{FieldError, FieldErrorCode};
use crate::parse::table::Variable;
use crate::parse::times::Times;

/// Whether the text is one or more cron expressions without commands.
pub(crate) fn is_bare(text: &str) -> bool {
    let is_expression = |line: &str| {
        !line.contains('=')
            && line.split_whitespace().count() == if line.starts_with('@') { 1 } else { 5 }
            && super::detect::is_expression(line)
    };
    content_lines(text).next().is_some() && content_lines(text).all(|(_, line)| is_expression(line))
}

pub(super) fn read(text: &str, options: &ReadOptions, out: &mut Output) {
    let has_user = options.has_user;
    let layout = match (is_bare(text), has_user) {
        (true, _) => Layout::Expression,
        (false, true) => Layout::UserAndCommand,
        (false, false) => Layout::Command,
    };
    let mut zone = None;
    for (offset, line) in lines(text).filter(|(_, line)| is_data(line.as_bytes())) {
        let (span, number) = (offset..offset + line.len(), out.locate(offset).0);
        if let Some((name, value)) = variable(text.as_bytes(), span.clone()) {
            let (start, name, value) = (value.start, &text[name], &text[value]);
            match name {
                "CRON_TZ" => zone = Some(cron_zone(value, start, out)),
                "RANDOM_DELAY" if value != "0" => out.report(start, Diagnostic::not_applied(name, value)),
                _ => {}
            }
            if holds_job(value) {
                out.report(start, Diagnostic::invalid(Field::Variable, FieldErrorCode::JobInValue, name));
            } else {
                out.variables.push(Variable { line: number, name: name.to_owned(), value: value.to_owned() });
            }
            continue;
        }
        if let Some(name) = empty_variable(line.as_bytes()).filter(|_| options.cron != Some(Cron::Debian)) {
            zone = zone.filter(|_| name != b"CRON_TZ");
            let mut diagnostic =
                Diagnostic::invalid(Field::Variable, FieldErrorCode::EmptyValue, line.trim());
            diagnostic.severity =
                if options.cron == Some(Cron::Cronie) { Severity::Note } else { Severity::Warning };
            out.report(offset + line.len() - line.trim_start().len(), diagnostic);
            continue;
        }
        match Entry::read(text.as_bytes(), span, number, layout) {
            Ok(entry) => {
                let fields: Vec<_> = entry.words.iter().map(|word| &text[word.clone()]).collect();
                for (index, pitfall) in
                    entry.times.iter().flat_map(|times| pitfalls::check(&fields, false, times))
                {
                    out.report(entry.words[index].start, pitfall);
                }
                for note in command_notes(&text[entry.command.clone()]) {
                    out.report(entry.command.start, note);
                }
                out.job(offset, zone.as_deref(), entry);
            }
            Err(FieldError { at, field, code }) => {
                let value = line.get(at..).and_then(|rest| rest.split([' ', '\t']).next());
                let value = value.unwrap_or_default();
                let is_random = value.contains('~')
                    && matches!(Cron::Cronie.refuses(line.as_bytes(), has_user), None | Some(Field::Command));
                let diagnostic = if is_random {
                    Diagnostic::warning("random_range").with("value", value).uncounted()
                } else if has_user
                    && code == FieldErrorCode::Missing
                    && matches!(field, Field::User | Field::Command)
                {
                    short_line(line, field)
                } else {
                    Diagnostic::invalid(field, code, value)
                };
                out.report(offset + at, diagnostic);
                if code == FieldErrorCode::LookAlike {
                    out.look_alike_lines.push(number);
                }
            }
        }
    }
}

/// The error for a system crontab's line that ends where `field`, the user or the command, belongs.
fn short_line(line: &str, field: Field) -> Diagnostic {
    let user = line.split_whitespace().next_back().filter(|_| field == Field::Command).unwrap_or_default();
    if lacks_user(user, "").is_some() {
        Diagnostic::error("no_user").uncounted()
    } else {
        Diagnostic::invalid(field, FieldErrorCode::Missing, "").with("user", user)
    }
}

/// Whether a variable's value has a schedule and a command after its first word, as in `TZ=Asia/Tokyo 30 4 * * * job`.
fn holds_job(value: &str) -> bool {
    let words: Vec<&str> = value.split_whitespace().skip(1).take(6).collect();
    match words[..] {
        [minute, hour, day, month, weekday, _] => Times::read([minute, hour, day, month, weekday]).is_ok(),
        [name, _, ..] => NICKNAMES.iter().any(|(nickname, _)| *nickname == name),
        _ => false,
    }
}

/// The zone that the C library resolves a `CRON_TZ` value to. A value that contains blanks resolves to UTC.
fn cron_zone(value: &str, offset: usize, out: &mut Output) -> String {
    if let Some(zone) = fixed_offset::posix(value) {
        out.report(offset, Diagnostic::warning("posix_offset").with("value", value).with("zone", &zone));
        return zone;
    }
    if value.contains([' ', '\t']) { "UTC" } else { value.trim_start_matches(':') }.to_owned()
}

/// Notes for the shell idioms that delay or skip a command's work.
fn command_notes(command: &str) -> impl Iterator<Item = Diagnostic> {
    let command = command.split(" #").next().unwrap_or_default();
    let words = command.split(|it: char| it.is_whitespace() || ";&|()`'\"=".contains(it));
    let mut programs = words.filter_map(|word| word.rsplit('/').next());
    let sleeps = programs.clone().any(|name| name.rsplit(['.', '-', '_']).next() == Some("sleep"));
    let branches = command.contains("&&") || command.contains("||") || command.contains("then ");
    let is_guarded = programs.any(|name| {
        matches!(name, "flock" | "lockf" | "run-one")
            || (branches && matches!(name, "test" | "[" | "[[" | "if" | "expr" | "pgrep"))
    });
    let delay = sleeps.then(|| Diagnostic::note("command_sleeps"));
    delay.into_iter().chain(is_guarded.then(|| Diagnostic::note("command_guard")))
}
