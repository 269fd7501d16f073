//! Saves a redrive plan for `dlq-lab triage --plan`.

use super::{Context, Error, shell_word};
use crate::host::FileKind;
use intake::{Analysis, Broker};
use report::printable;
use report::triage::plan;
use serde_json::{Value, json};
use std::io::ErrorKind;

/// The note that the script writes beside a plan.
pub(super) const FINAL_NOTE: &str = "incident-final.md";

/// A directory that is new, empty or has a plan that sends nothing, so that the files of two plans never mix.
pub(super) struct PlanDirectory<'a>(&'a str);

impl<'a> PlanDirectory<'a> {
    /// Checks the path without creating anything.
    pub(super) fn new(path: &'a str, context: &Context<'_>) -> Result<Self, Error> {
        if path.is_empty() || path.starts_with('-') {
            return Err(Error::new("no_value", "--plan <DIR>"));
        }
        let is_free = |entries: Vec<_>| entries.is_empty() || sends_nothing(path, &entries, context);
        match context.host.read_dir(path).map(is_free) {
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
        let mut path = directory.to_owned();
        let summary = plan::write(analysis, &context.options, &mut |name, bytes| {
            path = format!("{directory}/{name}");
            context.host.create_dir_all(path.rsplit_once('/').map_or(directory, |(parent, _)| parent))?;
            context.host.write_file(&path, bytes)
        })
        .map_err(|error| Error::io("cannot_write", &path, &error))?;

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

/// Whether the directory has only a plan without messages to redrive, as after a run with a missing answer.
fn sends_nothing(directory: &str, entries: &[(String, FileKind)], context: &Context<'_>) -> bool {
    let own = [plan::PLAN_NAME, plan::NOTE_NAME, plan::SCRIPT_NAME, FINAL_NOTE];
    entries.iter().all(|(name, _)| own.contains(&name.as_str()))
        && context.read_file(&format!("{directory}/{}", plan::PLAN_NAME)).is_ok_and(|file| {
            serde_json::from_slice::<Value>(&file.bytes).is_ok_and(|plan| plan["messages"] == json!([]))
        })
}
