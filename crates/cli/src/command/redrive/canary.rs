//! Finds out what became of each canary. The DLQ can show that one failed, but only the user can know that it was processed.

use super::Incident;
use super::folder::{Canary, Folder};
use super::part::MAX_EXCERPT;
use super::round::EXPORT_NAME;
use super::send::Comparison;
use super::step::Step;
use super::terminal::{Answer, Wording, YES_NO_UNKNOWN, wrap};
use crate::command::Error;
use report::markdown::code;
use report::printable;
use report::triage::describe_body;
use std::collections::BTreeSet;
use triage::{Input, Options};

/// The result of a canary that is in the DLQ again. Any other result is the user's answer.
const RETURNED: &str = "returned";

/// How many canaries of one group can fail before its fix must be stated again.
const MAX_FAILURES: u32 = 3;

/// How the ID of a message without an operation ID starts. No consumer has seen it.
const LABEL_PREFIX: &str = "message:";

/// The attribute that SNS adds to a failure. A redrive removes it, so no consumer sees it either.
const REQUEST_ID: &str = "MessageAttributes.RequestID.";

impl Incident<'_> {
    /// Asks about each unverified canary of the incident, after waiting for these seconds. `waiting` are the unsent messages.
    pub(super) fn check_canaries(&mut self, seconds: u32, waiting: &[Step]) -> Result<(), Error> {
        let mut canaries: Vec<_> = self.folder.progress.unverified.clone().into_iter().collect();
        canaries.retain(|(key, _)| !self.deferred.contains(key));
        canaries.sort_by_key(|(_, it)| (it.round, it.number));
        for round in canaries.iter().map(|(_, it)| it.round).collect::<BTreeSet<_>>() {
            let mut comparison: Comparison = self.look(round, seconds)?.one("states")?;
            for (key, canary) in canaries.iter().filter(|(_, it)| it.round == round) {
                let result = match comparison.states.get(&canary.number).map(String::as_str) {
                    Some("sent" | "failed_again") => self.ask_canary(canary, &mut comparison, seconds)?,
                    Some("unresolved") => Answer::Unknown.id(),
                    // The canary was never sent, because of a refusal or an interruption.
                    _ => {
                        self.folder.progress.unverified.remove(key);
                        continue;
                    }
                };
                self.settle(key, canary, result, waiting)?;
            }
        }
        self.folder.save()
    }

    fn ask_canary(
        &self,
        canary: &Canary,
        comparison: &mut Comparison,
        mut waited: u32,
    ) -> Result<&'static str, Error> {
        while !comparison.has_returned(canary.number) {
            let group = canary.fifo_group.as_ref();
            let is_lag =
                comparison.is_whole || group.is_some() && comparison.unseen <= comparison.possible_lag;
            let key = if comparison.is_cut_short {
                "canary.cut_short"
            } else if group.is_some_and(|it| comparison.blocked_groups.contains(it)) && comparison.unseen > 0
            {
                "canary.hidden"
            } else if comparison.is_full {
                "canary.full"
            } else if !comparison.is_all_read() {
                if is_lag { "canary.not_seen" } else { "canary.unread" }
            } else if waited > 0 {
                "canary.not_back"
            } else {
                "canary.earlier"
            };
            let state = self.text(key, &[("number", &canary.number), ("seconds", &waited)]);
            let is_named = !canary.operation.starts_with(LABEL_PREFIX)
                && !self.folder.progress.operation.as_deref().is_some_and(|it| it.contains(REQUEST_ID));
            let key = if is_named { "canary.question_with_id" } else { "canary.question" };
            let question = self.text(key, &[("state", &state), ("operation", &canary.operation)]);
            self.script.discard_typed_input();
            self.print_question(&question)?;
            if !self.show_body(canary)? && !is_named {
                comparison
                    .sends
                    .get(&canary.number)
                    .iter()
                    .try_for_each(|it| self.print(&wrap(&format!("  {}", printable(it)))))?;
            }
            match self
                .read_choice(&[Answer::Yes, Answer::No, Answer::Unknown, Answer::Wait], Wording::Plain)?
            {
                Answer::Wait => {
                    *comparison = self.look(canary.round, self.canary_seconds)?.one("states")?;
                    waited += self.canary_seconds;
                }
                answer => return Ok(answer.id()),
            }
        }
        Ok(RETURNED)
    }

    /// Returns false if the body is no text.
    fn show_body(&self, canary: &Canary) -> Result<bool, Error> {
        let export =
            self.context.read_file(&self.folder.file(&Folder::in_round(canary.round, EXPORT_NAME))).ok();
        let body = export.and_then(|export| {
            let line = export.bytes.split(|it| *it == b'\n').nth(canary.number.checked_sub(1)? as usize)?;
            let analysis = triage::analyze(&[Input::new("", line)], &Options::default()).ok()?;
            describe_body(&analysis.message(0)?.message, &self.context.options, MAX_EXCERPT)
        });
        body.iter().try_for_each(|body| self.print(&format!("  {body}"))).map(|()| body.is_some())
    }

    /// Records a canary's result, and decides whether its group goes on.
    fn settle(&mut self, key: &str, canary: &Canary, result: &str, waiting: &[Step]) -> Result<(), Error> {
        let has_group = waiting.iter().any(|step| step.key == key);
        if result == Answer::Yes.id() {
            self.folder.progress.verified.insert(key.to_owned());
        } else if result == Answer::Unknown.id() {
            self.say("canary.unknown", &[("number", &canary.number)])?;
            self.deferred.insert(key.to_owned());
            // Another export can group the same messages differently.
            let is_regrouped = !has_group && canary.round != self.folder.progress.round;
            self.deferred.extend(is_regrouped.then(|| canary.queue.clone()));
        } else {
            self.folder.progress.held_groups.extend(canary.fifo_group.clone());
            self.folder.progress.reported_returns.insert((canary.round, canary.number));
            // A later round has stated a new fix, and gets its own canary.
            if canary.round == self.folder.progress.round
                && !self.tries_another(key, canary, result, waiting)?
            {
                self.folder.state.stopped.insert(key.to_owned());
            }
        }
        if result != Answer::Unknown.id() {
            self.folder.progress.unverified.remove(key);
        }
        let who = code(&self.author()?.0);
        let line = self.text(&format!("canary.log.{result}"), &[("number", &canary.number), ("who", &who)]);
        self.folder
            .progress
            .log
            .push(self.text("canary.log.line", &[("round", &canary.round), ("line", &line)]));
        self.folder.save()
    }

    /// After a canary has failed: whether the operator blames the message, and not the fix.
    fn tries_another(
        &mut self,
        key: &str,
        canary: &Canary,
        result: &str,
        waiting: &[Step],
    ) -> Result<bool, Error> {
        self.print("")?;
        self.say(&format!("canary.{result}"), &[("number", &canary.number)])?;
        if result == RETURNED {
            self.show_body(canary)?;
        }
        if let Some(group) = &canary.fifo_group {
            self.say("canary.fifo", &[("group", &self.context.options.display(group))])?;
        }
        let mut others = waiting.to_vec();
        self.remove_stopped(&mut others, false);
        let failures = self.folder.state.failures.get(key).map_or(1, |it| it + 1);
        let has_other = others.iter().any(|step| step.key == key);
        let question = self.text("canary.is_bad", &[("count", &MAX_FAILURES.saturating_sub(failures))]);
        let mut is_bad = false;
        if has_other && failures < MAX_FAILURES {
            self.script.discard_typed_input();
            is_bad = self.choose(&question, YES_NO_UNKNOWN)? == Answer::Yes;
        }
        self.folder.state.failures.insert(key.to_owned(), failures);
        if has_other && !is_bad {
            self.say(if failures < MAX_FAILURES { "canary.stopped" } else { "canary.exhausted" }, &[])?;
        }
        Ok(is_bad)
    }
}
