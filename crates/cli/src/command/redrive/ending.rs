//! How a round ends: what was sent, what is left, and what to do next.

use super::Incident;
use super::script::{Output, RESULT, RETURN_TIME};
use super::send::Comparison;
use super::step::Step;
use super::terminal::{Answer, YES_NO, wrap};
use crate::command::{Error, Status};
use report::printable;
use report::triage::plan::NOTE_NAME;

/// The states of exported messages, in the order of the summary.
const STATES: [&str; 8] =
    ["sent", "archived", "held", "unresolved", "failed_again", "not_found", "pending", "unread"];

impl Incident<'_> {
    /// Compares the export with the queue. Returns the exit status, or `None` if the user wants another round.
    pub(super) fn finish(&mut self, planned: &[Step], sent: usize) -> Result<Option<Status>, Error> {
        let output = self.look(self.folder.progress.round, if sent > 0 { self.canary_seconds } else { 0 })?;
        let comparison: Comparison = output.one("states")?;
        let Comparison { states, left, others, unseen, is_whole, .. } = &comparison;
        let count = |state: &str| comparison.count(state);
        let has = |code: &str| output.events.iter().any(|it| it.code == code);
        self.note_returns(&output)?;
        let progress = &mut self.folder.progress;
        // A canary may have been wrong, so the next round needs new ones.
        if count("failed_again") > 0 {
            progress.verified.clear();
        }
        let is_done = |state: &String| matches!(state.as_str(), "sent" | "failed_again" | "archived");
        let is_complete = count("pending") + count("unresolved") + comparison.unread_planned == 0
            && planned.iter().all(|it| states.get(&it.number).is_some_and(is_done));
        let is_empty = *left == 0 && *is_whole;
        let is_finished =
            is_complete && is_empty && comparison.is_all_read() && progress.unverified.is_empty();
        self.end_plan(is_finished)?;

        let counts = STATES.into_iter().map(|state| (state, count(state))).filter(|(_, count)| *count > 0);
        let counts = [("exported", states.len())].into_iter().chain(counts);
        let counts =
            counts.map(|(state, count)| self.text(&format!("ending.counts.{state}"), &[("count", &count)]));
        self.print(&format!("\n{}", wrap(&counts.collect::<Vec<_>>().join(" "))))?;
        if has("queue_left") {
            self.say("ending.left", &[("count", left)])?;
        }
        let results = output.events.iter().filter(|it| RESULT.contains(&it.code.as_str()));
        for event in results {
            let text = printable(&event.text);
            // A command is not wrapped, so that it can be copied.
            let has_command = matches!(event.code.as_str(), "next_archive" | "next_conflict");
            self.print(&if has_command { text.into_owned() } else { wrap(&text) })?;
        }
        if sent > 0 && !RETURN_TIME.iter().any(|it| has(it)) {
            self.say("ending.may_return", &[])?;
        }
        self.say_unkept_failures(&output)?;
        // Unread messages come into view only after others have left.
        let has_more = is_complete && *others > if sent > 0 { 0 } else { *unseen };
        let question = if has("queue_left") { "next_round" } else { "next_round_about" };
        if has_more && self.choose(&self.text(question, &[("count", others)]), YES_NO)? == Answer::Yes {
            return Ok(None);
        }
        if !is_complete {
            let is_explained =
                count("pending") + count("unresolved") > 0 || has("hidden") || comparison.is_cut_short;
            self.say(if is_explained { "ending.unfinished" } else { "ending.taken" }, &[])?;
        } else if count("held") > 0 {
            self.say("ending.held", &[])?;
        }
        self.say_note()?;
        Ok(Some(Status::findings_if(!is_complete || !is_empty)))
    }

    /// From now on, the same command exports and asks again.
    pub(super) fn end_plan(&mut self, is_finished: bool) -> Result<(), Error> {
        (self.folder.state.is_ended, self.folder.progress.is_finished) = (true, is_finished);
        self.folder.save()?;
        self.write_note(None)
    }

    pub(super) fn say_unkept_failures(&self, output: &Output) -> Result<(), Error> {
        output.unkept_failures().iter().try_for_each(|sentence| self.print(&wrap(sentence)))
    }

    pub(super) fn say_note(&self) -> Result<(), Error> {
        if self.folder.last_planned().is_none() {
            return Ok(());
        }
        self.say("ending.note", &[("path", &self.folder.file(NOTE_NAME))])
    }
}
