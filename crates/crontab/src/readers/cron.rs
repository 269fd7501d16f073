//! Reads a crontab, or five-field expressions without commands.

use super::{Output, content_lines, lines};
use crate::diagnostic::Diagnostic;
use crate::entry::{Entry, Layout, NICKNAMES, variable};
use crate::fault::{FaultCode, Field};
use crate::finding::is_data;
use crate::table::Variable;
use crate::times::Times;

/// Whether there are expressions, and none has a command.
pub(crate) fn is_bare(text: &str) -> bool {
    let is_expression = |line: &str| {
        !line.contains('=')
            && line.split_whitespace().count() == if line.starts_with('@') { 1 } else { 5 }
            && super::detect::is_expression(line)
    };
    content_lines(text).next().is_some() && content_lines(text).all(|(_, line)| is_expression(line))
}

pub(super) fn read(text: &str, has_user: bool, out: &mut Output) {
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
                // The C library takes an invalid zone as UTC.
                "CRON_TZ" => zone = Some(if value.contains([' ', '\t']) { "UTC" } else { value }),
                "RANDOM_DELAY" if value != "0" => out.report(start, Diagnostic::not_applied(name, value)),
                _ => {}
            }
            if holds_job(value) {
                out.report(start, Diagnostic::invalid(Field::Variable, FaultCode::JobInValue, name));
            } else {
                out.variables.push(Variable { line: number, name: name.to_owned(), value: value.to_owned() });
            }
            continue;
        }
        match Entry::read(text.as_bytes(), span, number, layout) {
            Ok(entry) => {
                if text[entry.command.clone()].trim_start_matches(['(', ' ']).starts_with("sleep ") {
                    out.report(entry.command.start, Diagnostic::note("command_sleeps"));
                }
                out.job(offset, zone, entry);
            }
            Err(fault) => {
                let column = fault.column as usize - 1;
                let value = line.get(column..).and_then(|rest| rest.split([' ', '\t']).next());
                out.report(
                    offset + column,
                    Diagnostic::invalid(fault.field, fault.code, value.unwrap_or_default()),
                );
            }
        }
    }
}

/// Whether a value has a schedule and a command behind its first word: `TZ=Asia/Tokyo 30 4 * * * job`.
fn holds_job(value: &str) -> bool {
    let words: Vec<&str> = value.split_whitespace().skip(1).take(6).collect();
    match words[..] {
        [minute, hour, day, month, weekday, _] => Times::read([minute, hour, day, month, weekday]).is_ok(),
        [name, _, ..] => NICKNAMES.iter().any(|(nickname, _)| *nickname == name),
        _ => false,
    }
}
