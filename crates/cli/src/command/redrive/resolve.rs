//! Settles the sends that an interruption left without a result.

use super::Incident;
use super::script::Unresolved;
use super::terminal::{Answer, YES_NO_UNKNOWN};
use crate::command::Error;

impl Incident<'_> {
    /// Asks about each send that was interrupted before its confirmation. Only the user can know whether it arrived.
    pub(super) fn resolve_sends(&mut self, sends: Vec<Unresolved>) -> Result<(), Error> {
        for it in sends {
            let (operation, queue) =
                (self.context.options.display(&it.operation), it.queue.unwrap_or_default());
            let question = self
                .text("resolve.question", &[("operation", &operation), ("queue", &queue), ("time", &it.at)]);
            let result = match self.choose(&question, YES_NO_UNKNOWN)? {
                Answer::Yes => "--sent",
                Answer::No => "--not-sent",
                _ => {
                    self.say("resolve.evidence", &[])?;
                    continue;
                }
            };
            let (who, source) = self.author()?;
            let (who, source) = (format!("--who={who}"), format!("--source={source}"));
            let command = ["resolve", result, &who, &source, "--", &it.operation].map(str::to_owned);
            self.script.run(&command, 0, &mut |_| self.text("progress.connecting", &[]))?;
        }
        Ok(())
    }
}
