//! Saves a redrive plan for `dlq-lab triage --plan`.

use super::{Context, Error};
use intake::{Analysis, Broker};
use report::printable;
use report::triage::plan;
use std::io::ErrorKind;

/// A directory that is new or empty, so that a plan is never mixed with an older plan's files.
pub(super) struct PlanDirectory<'a>(&'a str);

impl<'a> PlanDirectory<'a> {
    /// Checks the path without creating anything.
    pub(super) fn new(path: &'a str, context: &Context<'_>) -> Result<Self, Error> {
        if path.is_empty() || path.starts_with('-') {
            return Err(Error::new("no_value", "--plan <DIR>"));
        }
        match context.host.read_dir(path).map(|entries| entries.is_empty()) {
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
            lines.push(context.message("plan.run", &[("queue", &queue)]));
        }
        if summary.manual > 0 {
            lines.push(context.message("plan.manual", &[("count", &summary.manual)]));
        }
        Ok(lines.join("\n"))
    }
}
