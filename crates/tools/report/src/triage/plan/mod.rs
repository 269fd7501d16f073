//! The files of a redrive plan: the plan as data, the exact bodies, the incident note, and the script or commands that send them.
//!
//! File names come from message numbers and the script is a fixed file, so users' text is in neither.

mod commands;
mod manifest;

use super::Report;
use crate::{Format, Options, write_json};
use manifest::{Held, Identity, Manifest, Planned};
use serde::Serialize;
use std::collections::BTreeMap;
use std::io;
use triage::{Analysis, Broker, Cause, Standing};

/// The script that exports an SQS or RabbitMQ queue and executes a plan.
pub const SCRIPT: &str = redrive::SCRIPT;

/// The file name of [`SCRIPT`].
pub const SCRIPT_NAME: &str = "redrive.py";

/// The file that the script reads.
pub const PLAN_NAME: &str = "plan.json";

/// The incident note.
pub const NOTE_NAME: &str = "incident.md";

/// The commands for messages that the script cannot send. It exists only if there are any.
pub const COMMANDS_NAME: &str = "commands.md";

/// The folder of the message bodies.
pub const BODIES_NAME: &str = "bodies";

/// The file that keeps the folder, which has message bodies, out of version control.
pub const GITIGNORE_NAME: &str = ".gitignore";

/// The contents of [`GITIGNORE_NAME`].
pub const GITIGNORE: &[u8] = b"*\n";

/// Receives a file's relative path, with `/` between its parts, and its contents.
pub type Emit<'a> = dyn FnMut(&str, &[u8]) -> io::Result<()> + 'a;

/// How many records of each kind a plan has.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Summary {
    /// Messages that the script redrives.
    pub scripted: usize,
    /// Messages to redrive with their system's own tools, listed in [`COMMANDS_NAME`].
    pub manual: usize,
    /// Records that stay in the DLQ: held, not selected or unreadable.
    pub held: usize,
    /// The broker of the messages that the script redrives.
    pub broker: Option<Broker>,
}

/// Passes each file of the plan to `emit`, one body at a time. [`PLAN_NAME`] comes last, so an incomplete plan cannot be run.
///
/// Only the note is redacted: a redrive needs exact IDs and bodies.
///
/// # Errors
/// When `emit` fails, or the analysis has [unconfirmed](Analysis::unconfirmed) files or paths.
pub fn write(analysis: &Analysis<'_>, options: &Options, emit: &mut Emit<'_>) -> io::Result<Summary> {
    write_plan(analysis, *options, None, &BTreeMap::new(), emit)
}

/// Like [`write()`], with the queues that the operator named for messages without a source queue, by message number. Any other
/// such message is held, and so is each message in `refusals`, with that cause.
///
/// # Errors
/// As [`write()`].
pub fn write_with_refusals(
    analysis: &Analysis<'_>,
    options: &Options,
    destinations: &BTreeMap<u32, String>,
    refusals: &BTreeMap<u32, String>,
    emit: &mut Emit<'_>,
) -> io::Result<Summary> {
    write_plan(analysis, *options, Some(destinations), refusals, emit)
}

fn write_plan(
    analysis: &Analysis<'_>,
    options: Options,
    destinations: Option<&BTreeMap<u32, String>>,
    refusals: &BTreeMap<u32, String>,
    emit: &mut Emit<'_>,
) -> io::Result<Summary> {
    if let Some(reason) = refusal(analysis, &options) {
        return Err(io::Error::other(reason));
    }
    emit(GITIGNORE_NAME, GITIGNORE)?;
    let (mut messages, mut held, mut commands) = (Vec::new(), Vec::new(), Vec::new());
    for (index, row) in analysis.rows().iter().enumerate() {
        let detail = analysis.message(index).ok_or(io::ErrorKind::InvalidData)?;
        let text = analysis.sources()[detail.input].export.text();
        let route = detail.message.route(text);
        let identity = Identity::new(&detail, route.as_ref(), text);
        let cause = match (row.stopped(), detail.verdict.stopped) {
            (Some(_), _) => Some(row.cause().id()),
            (None, Some(_)) => Some(Cause::Other.id()),
            (None, None) => (!analysis.selection().contains(&index)).then_some("not_selected"),
        };
        if let Some(cause) = cause {
            let unanswered = row.inquiry().standing == Standing::Open;
            held.push(Held { identity, cause, unanswered, may_be_copy: row.may_be_copy() });
            continue;
        }
        let destination = destinations.map(|named| named.get(&row.place().number).cloned());
        let is_unnamed =
            destination == Some(None) && route.as_ref().is_some_and(|route| route.source.is_none());
        if let Some(cause) =
            refusals.get(&row.place().number).map(String::as_str).or(is_unnamed.then_some("no_source"))
        {
            held.push(Held { identity, cause, unanswered: true, may_be_copy: false });
            continue;
        }
        let mut planned = Planned::new(&detail, identity, route.as_ref())?;
        planned.destination = destination.flatten();
        if let Some((path, body)) = planned.body.as_ref().zip(detail.message.to_send()) {
            emit(path, &body.bytes)?;
        }
        if planned.broker.is_none() {
            commands.push(commands::section(&detail, &planned, options.language));
        }
        messages.push(planned);
    }
    held.extend(analysis.unreadable().iter().map(|it| Held::unreadable(it.place.number)));
    let summary = Summary {
        scripted: messages.len() - commands.len(),
        manual: commands.len(),
        held: held.len(),
        broker: messages.iter().find_map(|it| it.broker),
    };

    let mut buffer = Vec::new();
    super::write(analysis, Format::Markdown, &options, &mut buffer)?;
    emit(NOTE_NAME, &buffer)?;
    if !commands.is_empty() {
        emit(COMMANDS_NAME, commands::document(&commands, options.language).as_bytes())?;
    }
    emit(SCRIPT_NAME, SCRIPT.as_bytes())?;
    buffer.clear();
    write_json(&Manifest::new(analysis.now(), messages, held)?, true, &mut buffer)?;
    emit(PLAN_NAME, &buffer)?;
    Ok(summary)
}

/// Why [`write()`] refuses to write a plan, and what to do; `None` if it does not.
pub fn refusal(analysis: &Analysis<'_>, options: &Options) -> Option<String> {
    let (unconfirmed, report) = (analysis.unconfirmed(), Report::new(analysis, options));
    if unconfirmed.is_empty() {
        return None;
    }
    if analysis.has_misspelling() {
        let reasons: Vec<_> =
            unconfirmed.iter().map(|it| report.notice(it, &|value| options.display(value))).collect();
        return Some(report.format("report.no_plan_because", &[("reasons", &reasons.join("\n"))]));
    }
    let names: Vec<_> = unconfirmed.iter().map(|it| options.display(&it.subject)).collect();
    Some(report.format("report.no_plan", &[("names", &names.join(", "))]))
}
