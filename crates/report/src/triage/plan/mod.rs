//! The files of a redrive plan: the plan as data, the exact bodies, the incident note, and the script or commands that send them.
//!
//! File names come from message numbers and the script is a fixed file, so users' text is in neither.

mod commands;
mod manifest;

use crate::{Format, Options, write_json};
use intake::Analysis;
use manifest::{Identity, Manifest, Planned};
use serde::Serialize;
use std::io;

/// The script that exports an SQS or RabbitMQ queue and executes a plan.
pub const SCRIPT: &str = include_str!("../../../redrive/redrive.py");

/// The file name of [`SCRIPT`].
pub const SCRIPT_NAME: &str = "redrive.py";

/// The file that the script reads.
pub const PLAN_NAME: &str = "plan.json";

/// The incident note.
pub const NOTE_NAME: &str = "incident.md";

/// The commands for messages that the script cannot send. It exists only if there are any.
pub const COMMANDS_NAME: &str = "commands.md";

/// Receives a file's relative path, with `/` between its parts, and its contents.
pub type Emit<'a> = dyn FnMut(&str, &[u8]) -> io::Result<()> + 'a;

/// How many records of each kind a plan has.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Summary {
    /// Messages that the script redrives.
    pub scripted: usize,
    /// Messages to redrive with their system's own tools, listed in [`COMMANDS_NAME`].
    pub manual: usize,
    /// Records that stay in the DLQ: held, not selected or unreadable.
    pub held: usize,
}

/// Passes each file of the plan to `emit`, one body at a time. [`PLAN_NAME`] comes last, so an incomplete plan cannot be run.
///
/// Only the note is redacted: a redrive needs exact IDs and bodies.
///
/// # Errors
/// When `emit` fails.
pub fn write(analysis: &Analysis<'_>, options: &Options, emit: &mut Emit<'_>) -> io::Result<Summary> {
    let mut manifest = Manifest::new(analysis.now())?;
    let mut commands = Vec::new();
    for (index, row) in analysis.rows().iter().enumerate() {
        let detail = analysis.message(index).ok_or(io::ErrorKind::InvalidData)?;
        let route = detail.message.route(analysis.sources()[detail.input].export.text());
        if row.stopped().is_some()
            || detail.verdict.stopped.is_some()
            || !analysis.selection().contains(&index)
        {
            manifest.held.push(Identity::new(&detail, route.as_ref()));
            continue;
        }
        let planned = Planned::new(&detail, route)?;
        if let Some((path, body)) = planned.body.as_ref().zip(detail.message.to_send()) {
            emit(path, &body.bytes)?;
        }
        if planned.broker.is_none() {
            commands.push(commands::section(&detail, &planned, options.language));
        }
        manifest.messages.push(planned);
    }
    manifest.held.extend(analysis.unreadable().iter().map(|it| Identity::unreadable(it.place.number)));

    let mut buffer = Vec::new();
    super::write(analysis, Format::Markdown, options, &mut buffer)?;
    emit(NOTE_NAME, &buffer)?;
    if !commands.is_empty() {
        emit(COMMANDS_NAME, commands::document(&commands, options.language).as_bytes())?;
    }
    emit(SCRIPT_NAME, SCRIPT.as_bytes())?;
    buffer.clear();
    write_json(&manifest, true, &mut buffer)?;
    emit(PLAN_NAME, &buffer)?;
    let manual = commands.len();
    Ok(Summary { scripted: manifest.messages.len() - manual, manual, held: manifest.held.len() })
}
