//! Sends a plan in its order: a canary for each group and destination, and then batches that double.

use super::folder::{Canary, Folder};
use super::script::Output;
use super::step::{Outcome, Step, steps_of};
use super::terminal::{Answer, YES_NO};
use super::{Incident, script_flags};
use crate::command::Error;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

const BAR_WIDTH: usize = 24;

/// The size of the batch after a canary.
const FIRST_BATCH: usize = 2;

/// The longest wait between two batches.
const MAX_PAUSE_SECONDS: u32 = 3;

/// The script's comparison of the export with the live queue.
#[derive(Deserialize)]
pub(super) struct Comparison {
    pub(super) states: BTreeMap<u32, String>,
    /// The messages in the DLQ, those of them that the export did not have, and those of them that could not be read.
    pub(super) left: usize,
    pub(super) others: usize,
    pub(super) unseen: usize,
}

impl Comparison {
    pub(super) fn has_returned(&self, number: u32) -> bool {
        self.states.get(&number).is_some_and(|it| it == "failed_again")
    }
}

/// What to do with a plan after an interruption.
pub(super) enum Resumed {
    Send(Vec<Step>),
    Decline,
    ExportAgain,
}

/// The sent messages that are watched in case they return to the DLQ.
#[derive(Default)]
struct Watched {
    steps: Vec<Step>,
    returned: usize,
    /// Whether the previous check found a returned message.
    is_failing: bool,
}

impl Incident<'_> {
    pub(super) fn resume_plan(&mut self) -> Result<Resumed, Error> {
        let outcomes = self.dry_run("", false)?;
        if outcomes.iter().any(|it| it.code == "expired") {
            return self.say("plan.expired", &[]).map(|()| Resumed::ExportAgain);
        }
        self.refusal_lines(&outcomes).iter().try_for_each(|line| self.print(line))?;
        let steps = steps_of(&outcomes, self.folder.state.groups.as_deref().unwrap_or_default());
        self.check_canaries(0, &steps)?;
        let mut sendable = steps.clone();
        self.remove_stopped(&mut sendable, false);
        if !sendable.is_empty()
            && self.choose(&self.text("send.rest", &[("count", &sendable.len())]), YES_NO)? == Answer::No
        {
            return Ok(Resumed::Decline);
        }
        Ok(Resumed::Send(steps))
    }

    /// Returns how many were sent.
    pub(super) fn send(&mut self, mut steps: Vec<Step>) -> Result<usize, Error> {
        self.remove_stopped(&mut steps, false);
        let (total, mut sent, mut size, mut watched) = (steps.len(), 0, FIRST_BATCH, Watched::default());
        while let Some(first) = steps.first() {
            let verified = &self.folder.progress.verified;
            let (is_canary, mut seen) = (!verified.contains(&first.key), BTreeSet::new());
            let is_next = |it: &&Step| {
                is_canary != verified.contains(&it.key) && (!is_canary || seen.insert(it.key.clone()))
            };
            let count =
                steps.iter().take_while(is_next).take(if is_canary { usize::MAX } else { size }).count();
            let batch: Vec<Step> = steps.drain(..count).collect();
            if is_canary {
                let round = self.folder.progress.round;
                self.folder
                    .progress
                    .unverified
                    .extend(batch.iter().map(|it| (it.key.clone(), Canary::new(round, it))));
                self.folder.save()?;
            }
            self.write_note(Some(
                &self.text("note.sending", &[("sent", &sent), ("total", &total), ("count", &count)]),
            ))?;
            // After a refusal, the later messages would overtake that one.
            if !self.send_batch(&batch, &mut sent, total, is_canary)? {
                break;
            }
            if is_canary {
                size = FIRST_BATCH;
                self.check_canaries(self.canary_seconds, &steps)?;
            } else if !steps.is_empty() {
                size = size.saturating_mul(2);
                watched.steps.extend(batch);
                self.check_returns(&mut watched, count, &steps, sent)?;
            }
            self.remove_stopped(&mut steps, false);
        }
        Ok(sent)
    }

    /// Checks for returned messages after a batch, and prompts when two checks in a row find some or a tenth of it returns.
    fn check_returns(
        &mut self,
        watched: &mut Watched,
        batch: usize,
        waiting: &[Step],
        sent: usize,
    ) -> Result<(), Error> {
        let comparison: Comparison = self
            .look(self.folder.progress.round, self.canary_seconds.min(MAX_PAUSE_SECONDS))?
            .one("states")?;
        let returned: Vec<Step> =
            watched.steps.extract_if(.., |it| comparison.has_returned(it.number)).collect();
        self.folder.progress.held_groups.extend(returned.iter().filter_map(|it| it.fifo_group.clone()));
        self.folder.save()?;
        let keep_coming =
            !returned.is_empty() && (watched.is_failing || returned.len() >= 2.max(batch.div_ceil(10)));
        (watched.is_failing, watched.returned) = (!returned.is_empty(), watched.returned + returned.len());
        let keys: BTreeSet<String> = returned.into_iter().map(|it| it.key).collect();
        let count = waiting.iter().filter(|it| keys.contains(&it.key)).count();
        if keep_coming && count > 0 {
            let question = self
                .text("send.returns", &[("returned", &watched.returned), ("sent", &sent), ("count", &count)]);
            if self.choose(&question, YES_NO)? == Answer::No {
                self.folder.state.stopped.extend(keys);
                self.folder.save()?;
            }
        }
        Ok(())
    }

    /// The script's arguments for running a round's plan.
    pub(super) fn plan_command(&self, round: u32, more: &[String]) -> Vec<String> {
        let plan = self.folder.file(Folder::in_round(round, "").trim_end_matches('/'));
        [&["run".to_owned(), plan], &*self.send_flags(), more].concat()
    }

    pub(super) fn send_flags(&self) -> Vec<String> {
        let mut flags = script_flags(self.arguments, &["rate", "returns-to"]);
        for pair in self.arguments.all("reroute").collect::<Vec<_>>().chunks(2) {
            flags.extend(["--reroute"].iter().chain(pair).map(|word| (*word).to_owned()));
        }
        flags
    }

    /// Returns whether every message was sent.
    fn send_batch(
        &self,
        batch: &[Step],
        sent: &mut usize,
        total: usize,
        is_canary: bool,
    ) -> Result<bool, Error> {
        let mut selection = vec!["--execute".to_owned(), "--message".to_owned()];
        selection.extend(batch.iter().map(|step| step.number.to_string()));
        let before = *sent;
        let output =
            self.script.run(&self.plan_command(self.folder.progress.round, &selection), 0, &mut |event| {
                *sent += usize::from(event.is_some_and(|it| it.values["outcome"] == "sent"));
                let filled = BAR_WIDTH * *sent / total;
                let bar = format!("{}{}", "#".repeat(filled), "-".repeat(BAR_WIDTH.saturating_sub(filled)));
                self.text("progress.sending", &[("bar", &bar), ("sent", sent), ("total", &total)])
            })?;
        let outcomes: Vec<Outcome> = output.all("progress")?;
        let was_sent = |step: &&Step| outcomes.iter().any(|it| it.number == step.number && it.code == "sent");
        for step in batch.iter().filter(|_| is_canary).filter(was_sent) {
            self.say("canary.sent", &[("number", &step.number), ("queue", &step.queue)])?;
        }
        self.refusal_lines(&outcomes).iter().try_for_each(|line| self.print(line))?;
        Ok(*sent - before == batch.len())
    }

    /// Waits while holding no message, then compares a round's export with the queue and sends nothing.
    pub(super) fn look(&self, round: u32, seconds: u32) -> Result<Output, Error> {
        let command = self.plan_command(round, &["--execute".to_owned(), "--max=0".to_owned()]);
        let key = if seconds > 0 { "progress.watching" } else { "progress.checking" };
        self.script.run(&command, seconds, &mut |_| self.text(key, &[("seconds", &seconds)]))
    }
}
