//! Asks about an evidence file that matches no message, because it may list them by an ID that triage does not read.

use super::Incident;
use super::terminal::{Answer, YES_NO_UNKNOWN};
use super::triage::Triage;
use crate::command::Error;

impl Incident<'_> {
    /// Returns the first such file that is not stated to list none of the messages.
    pub(super) fn ask_unmatched(&mut self, triage: &Triage<'_>) -> Result<Option<String>, Error> {
        // The messages that a file lists by a replaced ID are known, and already held.
        let has_lost_rows =
            |file: &str| triage.lost_rows.iter().any(|it| it.file == file && !it.members.is_empty());
        let joins = triage.analysis.joins().iter();
        for join in joins.filter(|it| it.matched_rows == 0 && !has_lost_rows(&it.file)) {
            let key = format!("lists-none:{}", join.file);
            let file = self.context.options.display(&join.file);
            let question = self.text("unmatched.question", &[("file", &file)]);
            let answer = match self.recall(&key, &question)?.as_deref().and_then(Answer::parse) {
                Some(saved) => saved,
                None => self.choose_or_go_back(&question, YES_NO_UNKNOWN)?,
            };
            self.remember(&key, answer.id())?;
            if answer != Answer::Yes {
                return Ok(Some(join.file.clone()));
            }
        }
        Ok(None)
    }
}
