//! The incident note of all rounds, and the commands that would do the same from a script.

use super::folder::Folder;
use super::round::{EXPORT_NAME, TERMS_NAME};
use super::{Incident, script_flags};
use crate::command::plan_directory::FINAL_NOTE;
use crate::command::{Error, shell_word};
use report::printable;
use report::triage::plan::{NOTE_NAME, SCRIPT_NAME};

impl Incident<'_> {
    /// Joins the rounds' notes, the latest first.
    pub(super) fn write_note(&self) -> Result<(), Error> {
        let mut parts = Vec::new();
        for round in (1..=self.folder.progress.round).rev() {
            let read = |name| self.context.read_file(&self.folder.file(&Folder::in_round(round, name))).ok();
            let notes = [FINAL_NOTE, NOTE_NAME].into_iter().filter_map(read);
            parts.extend(notes.map(|file| String::from_utf8_lossy(&file.bytes).into_owned()));
        }
        if !self.folder.progress.log.is_empty() {
            parts.push(format!(
                "# {}\n\n{}\n",
                self.text("canary.log.heading", &[]),
                self.folder.progress.log.join("\n")
            ));
        }
        self.folder.write(NOTE_NAME, parts.join("\n").as_bytes())
    }

    /// The summary comes after the commands, where it is seen.
    pub(super) fn print_ending(&self, summary: Option<&str>) -> Result<(), Error> {
        let words =
            |words: &[String]| words.iter().flat_map(|it| [" ".into(), shell_word(it)]).collect::<String>();
        let program = if self.script.interpreter[0] == "uv" { "uv run" } else { self.script.interpreter[0] };
        let script = format!("{program} {}", self.folder.file(SCRIPT_NAME));
        let (plan, options, flags) =
            (self.folder.plan(), &self.connection.options, words(&self.send_flags()));
        let (joins, ledger) =
            (words(&script_flags(self.arguments, &["join"])), shell_word(&self.connection.ledger));
        self.say("ending.commands", &[])?;
        for line in [
            format!("{script} export {options} --output {EXPORT_NAME}"),
            format!(
                "dlq-lab triage {EXPORT_NAME} --terms {plan}/{TERMS_NAME} --ledger {ledger}{joins} --plan plan"
            ),
            format!("{script} run plan {options}{flags} --execute --max 1"),
            format!("{script} run plan {options}{flags} --execute"),
        ] {
            self.print(&format!("  {}", printable(&line)))?;
        }
        if self.folder.state.answers.keys().any(|key| key.starts_with("destination:")) {
            self.say("ending.destinations", &[])?;
        }
        summary.iter().try_for_each(|summary| self.print(summary))?;
        self.say("ending.note", &[("path", &self.folder.file(NOTE_NAME))])?;
        if self.folder.progress.is_finished { Ok(()) } else { self.say("ending.unfinished", &[]) }
    }
}
