//! The incident note of all rounds, and the commands that would do the same from a script.

use super::folder::Folder;
use super::round::{EXPORT_NAME, TERMS_NAME};
use super::{Incident, script_flags};
use crate::command::plan_directory::FINAL_NOTE;
use crate::command::{Error, shell_word};
use report::triage::plan::{NOTE_NAME, PLAN_NAME, SCRIPT_NAME};
use report::{markdown, printable};

impl Incident<'_> {
    /// Joins the rounds' notes, the latest first. `status` comes before them, and is what an interruption leaves there.
    pub(super) fn write_note(&self, status: Option<&str>) -> Result<(), Error> {
        let Some(last) = self.folder.last_planned() else { return Ok(()) };
        let mut parts = Vec::from_iter(status.map(|it| format!("**{it}**\n")));
        for round in (1..=last).rev() {
            let read = |name| {
                let file = self.context.read_file(&self.folder.file(&Folder::in_round(round, name))).ok()?;
                Some(String::from_utf8_lossy(&file.bytes).into_owned())
            };
            // The script's own note has exact IDs.
            parts.extend(read(FINAL_NOTE).map(|note| markdown::redacted(&note, &self.context.options)));
            parts.extend(read(NOTE_NAME));
        }
        if !self.folder.progress.log.is_empty() {
            parts.push(format!(
                "# {}\n\n{}\n",
                self.text("canary.log.heading", &[]),
                self.folder.progress.log.join("\n")
            ));
        }
        parts.push(self.earlier_commands(last).unwrap_or_else(|| self.commands(last)));
        self.folder.write(NOTE_NAME, parts.join("\n").as_bytes())
    }

    /// The note's commands for a round that is over. They have its flags, which the current run may lack.
    fn earlier_commands(&self, round: u32) -> Option<String> {
        if round == self.folder.progress.round {
            return None;
        }
        let note = self.context.read_file(&self.folder.file(NOTE_NAME)).ok()?;
        let terms = format!(" --terms {}/{TERMS_NAME} ", self.folder.round_path(round));
        let text = String::from_utf8_lossy(&note.bytes);
        text.rsplit("\n# ").find(|section| section.contains(&terms)).map(|section| format!("# {section}"))
    }

    /// The commands that repeat this round.
    fn commands(&self, round: u32) -> String {
        let words =
            |words: &[String]| words.iter().flat_map(|it| [" ".into(), shell_word(it)]).collect::<String>();
        let program = if self.script.interpreter[0] == "uv" { "uv run" } else { self.script.interpreter[0] };
        let script = format!("{program} {}", self.folder.file(SCRIPT_NAME));
        let (plan, options, flags) =
            (self.folder.round_path(round), &self.connection.options, words(&self.send_flags()));
        let (joins, ledger) =
            (words(&script_flags(self.arguments, &["join"])), shell_word(&self.connection.ledger));
        let lines = [
            format!("{script} export {options} --output {EXPORT_NAME}"),
            format!(
                "dlq-lab triage {EXPORT_NAME} --terms {plan}/{TERMS_NAME} --ledger {ledger}{joins} --plan plan"
            ),
            format!("{script} run plan {options}{flags} --execute --max 1"),
            format!("{script} run plan {options}{flags} --execute"),
        ];
        // Indented, so that no backtick in a queue's name can end the block.
        let lines = lines.map(|line| format!("    {}\n", printable(&line))).concat();
        let has_destinations = self
            .context
            .read_file(&format!("{plan}/{PLAN_NAME}"))
            .is_ok_and(|file| String::from_utf8_lossy(&file.bytes).contains("\"destination\":"));
        let remark = if has_destinations { self.text("note.destinations", &[]) } else { String::new() };
        let lead = [self.text("note.commands", &[]), remark].join(" ");
        format!("# {}\n\n{}\n\n{lines}", self.text("note.heading", &[]), lead.trim_end())
    }
}
