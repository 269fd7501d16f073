//! Finds out what became of each canary. The DLQ can show that one failed, but only the user can know that it was processed.

use super::Incident;
use super::send::Comparison;
use super::terminal::Answer;
use crate::command::Error;
use report::markdown::code;

/// The result of a canary that is in the DLQ again. Any other result is the user's answer.
const RETURNED: &str = "returned";

impl Incident<'_> {
    /// Asks about each canary that was sent, after waiting for these seconds.
    pub(super) fn check_canaries(&mut self, seconds: u32) -> Result<(), Error> {
        let mut canaries: Vec<_> = self.folder.state.canaries.clone().into_iter().collect();
        canaries
            .retain(|(key, _)| !self.folder.progress.verified.contains(key) && !self.stopped.contains(key));
        if canaries.is_empty() {
            return Ok(());
        }
        canaries.sort_by_key(|(_, (number, _))| *number);
        let (mut comparison, mut waited): (Comparison, _) = (self.look(seconds)?.one("states")?, seconds);
        for (key, (number, operation)) in canaries {
            let operation = self.context.options.display(&operation);
            let result = loop {
                if comparison.states.get(&number).is_some_and(|it| it == "failed_again") {
                    break RETURNED;
                }
                let question = self.text(
                    if waited > 0 { "canary.question" } else { "canary.earlier" },
                    &[("number", &number), ("operation", &operation), ("seconds", &waited)],
                );
                match self.choose(&question, &[Answer::Yes, Answer::No, Answer::Unknown, Answer::Wait])? {
                    Answer::Wait => {
                        comparison = self.look(self.canary_seconds)?.one("states")?;
                        waited += self.canary_seconds;
                    }
                    answer => break answer.id(),
                }
            };
            let (who, round) = (code(&self.author()?.0), self.folder.progress.round);
            let line = self.text(&format!("canary.log.{result}"), &[("number", &number), ("who", &who)]);
            self.folder
                .progress
                .log
                .push(self.text("canary.log.line", &[("round", &round), ("line", &line)]));
            if result == Answer::Yes.id() {
                self.folder.progress.verified.insert(key);
            } else {
                self.say(&format!("canary.{result}"), &[("number", &number)])?;
                self.stopped.insert(key);
            }
            self.folder.save()?;
        }
        Ok(())
    }
}
