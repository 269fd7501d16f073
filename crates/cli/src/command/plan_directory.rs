//! Saves a redrive plan for `dlq-lab triage --plan`.

use super::error::INTERRUPTED;
use super::{Context, Error, shell_word};
use crate::host::FileKind;
use report::printable;
use report::triage::plan::{self, Summary};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{self, ErrorKind};
use triage::{Analysis, Broker};

/// The note that the script writes beside a plan.
pub(super) const FINAL_NOTE: &str = "incident-final.md";

/// A directory that is new, empty, or has an unfinished plan or one that sends nothing, so that the files of two plans never mix.
pub(super) struct PlanDirectory<'a>(&'a str);

impl<'a> PlanDirectory<'a> {
    /// Checks the path without creating anything.
    pub(super) fn new(path: &'a str, context: &Context<'_>) -> Result<Self, Error> {
        if path.is_empty() || path.starts_with('-') {
            return Err(Error::new("no_value", "--plan <DIR>"));
        }
        let is_free = |mut entries: Vec<(String, FileKind)>| {
            // An interrupted run leaves only `.gitignore` and bodies.
            if has_own_gitignore(path, context) {
                entries.retain(|(name, _)| name != plan::BODIES_NAME);
            }
            entries.is_empty() || sends_nothing(path, &entries, context)
        };
        match entries(path, context).map(is_free) {
            Ok(true) => Ok(PlanDirectory(path)),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(PlanDirectory(path)),
            Err(error) if error.kind() != ErrorKind::NotADirectory => {
                Err(Error::io("cannot_write", path, &error))
            }
            _ => Err(Error::new("plan_exists", path)),
        }
    }

    /// Writes the plan and returns the next steps. `plan.json` comes last, so an interrupted write leaves nothing to run.
    pub(super) fn save(self, analysis: &Analysis<'_>, context: &Context<'_>) -> Result<String, Error> {
        if let Some(reason) = plan::refusal(analysis, &context.options) {
            return Ok(reason);
        }
        // Another run may have used the directory while this one read its input.
        let PlanDirectory(directory) = PlanDirectory::new(self.0, context)?;
        let shown = printable(directory);
        context.host.progress(Some(&context.message("progress.plan", &[("directory", &shown)])));
        let summary = context.deferring_interrupts(|| write_files(directory, analysis, context))?;

        let redrive = summary.scripted + summary.manual;
        let mut lines =
            vec![context.message(
                "plan.saved",
                &[("directory", &shown), ("redrive", &redrive), ("held", &summary.held)],
            )];
        if let Some(broker) = summary.broker {
            let queue = if broker == Broker::Sqs {
                "DLQ_URL"
            } else {
                "DLQ_NAME --amqp-url URL --management-url URL"
            };
            lines.push(context.message("plan.run", &[("directory", &shell_word(&shown)), ("queue", &queue)]));
        }
        if summary.manual > 0 {
            lines.push(context.message("plan.manual", &[("count", &summary.manual)]));
        }
        Ok(lines.join("\n"))
    }
}

/// Writes the files that an interrupted run has not written. Ctrl+C stops it only before a body, because the rest is quick.
fn write_files(directory: &str, analysis: &Analysis<'_>, context: &Context<'_>) -> Result<Summary, Error> {
    let earlier = context.host.read_dir(&format!("{directory}/{}", plan::BODIES_NAME)).unwrap_or_default();
    let mut earlier: BTreeSet<String> = earlier.into_iter().map(|(name, _)| name).collect();
    let mut count = 0;
    let mut write = |name: &str, bytes: &[u8]| {
        let path = format!("{directory}/{name}");
        if let Some((plan::BODIES_NAME, body)) = name.split_once('/') {
            if context.host.is_interrupted() {
                return Err(Error::new(INTERRUPTED, directory).with("count", count + earlier.len()));
            }
            count += 1;
            if earlier.remove(body) && context.read_file(&path).is_ok_and(|file| file.bytes == bytes) {
                return Ok(());
            }
        } else if name == plan::NOTE_NAME && !earlier.is_empty() {
            // The note follows the last body, so these belong to another plan.
            return Err(Error::new("plan_exists", directory));
        }
        context
            .host
            .write_private_file(&path, bytes)
            .map_err(|error| Error::io("cannot_write", &path, &error))
    };
    let mut failure = None;
    let summary = plan::write(analysis, &context.options, &mut |name, bytes| {
        write(name, bytes).map_err(|error| {
            failure = Some(error);
            ErrorKind::Other.into()
        })
    });
    summary.map_err(|error| failure.unwrap_or_else(|| Error::io("cannot_write", directory, &error)))
}

/// The entries of a plan's or an incident's directory, without the `.gitignore` that the command writes there.
pub(super) fn entries(directory: &str, context: &Context<'_>) -> io::Result<Vec<(String, FileKind)>> {
    let mut entries = context.host.read_dir(directory)?;
    if has_own_gitignore(directory, context) {
        entries.retain(|(name, _)| name != plan::GITIGNORE_NAME);
    }
    Ok(entries)
}

fn has_own_gitignore(directory: &str, context: &Context<'_>) -> bool {
    let file = context.read_file(&format!("{directory}/{}", plan::GITIGNORE_NAME));
    file.is_ok_and(|it| it.bytes.trim_ascii() == plan::GITIGNORE.trim_ascii())
}

/// Whether the directory has only a plan without messages to redrive, as after a run with a missing answer.
fn sends_nothing(directory: &str, entries: &[(String, FileKind)], context: &Context<'_>) -> bool {
    let own = [plan::PLAN_NAME, plan::NOTE_NAME, plan::SCRIPT_NAME, FINAL_NOTE];
    entries.iter().all(|(name, _)| own.contains(&name.as_str()))
        && context.read_file(&format!("{directory}/{}", plan::PLAN_NAME)).is_ok_and(|file| {
            serde_json::from_slice::<Value>(&file.bytes).is_ok_and(|plan| plan["messages"] == json!([]))
        })
}
