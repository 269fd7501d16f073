//! Asks about an evidence file that matches no message, because it may list them by an ID that triage does not read.

use super::Incident;
use super::terminal::{Answer, Wording, YES_NO_UNKNOWN};
use super::triage::Triage;
use crate::command::Error;

impl Incident<'_> {
    /// States that such files are expected, or else records the first one that may list a message.
    pub(super) fn ask_unmatched(&mut self, triage: &mut Triage<'_>) -> Result<(), Error> {
        let joins = triage.analysis.joins().iter();
        let files: Vec<_> = joins.filter(|it| it.matched_rows == 0).map(|it| it.file.clone()).collect();
        for file in &files {
            // The messages that a file lists by a replaced ID are known, and already held.
            if triage.lost_rows.iter().any(|it| it.file == *file && !it.members.is_empty()) {
                continue;
            }
            let key = format!("lists-none:{file}");
            let question = self.text("unmatched.question", &[("file", &self.context.options.display(file))]);
            if self.choose_once(&key, &question, YES_NO_UNKNOWN, Wording::Plain)? != Answer::Yes {
                triage.unmatched_file = Some(file.clone());
                return Ok(());
            }
        }
        if files.is_empty() {
            return Ok(());
        }
        triage.state(None, "expect-unmatched", Some(&files.join(","))).map_err(|it| self.invalid(&it))
    }
}
