//! Sends a plan in its order, and stops after the first message of each group and destination: its canary.

use super::script::{Output, RESULT};
use super::terminal::{Answer, wrap};
use super::{Incident, script_flags};
use crate::command::Error;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

const BAR_WIDTH: usize = 24;

/// What the script did, or would do, with one message.
#[derive(Deserialize)]
struct Outcome {
    number: u32,
    operation: String,
    #[serde(rename = "outcome")]
    code: String,
    text: String,
    queue: Option<String>,
}

/// The script's comparison of the export with the live queue.
#[derive(Deserialize)]
pub(super) struct Comparison {
    pub(super) states: BTreeMap<u32, String>,
    left: usize,
    others: usize,
}

/// How a round ended.
pub(super) struct Remaining {
    /// Whether every planned message was sent.
    pub(super) is_complete: bool,
    /// The messages in the DLQ, and those of them that the export did not have.
    pub(super) left: usize,
    pub(super) others: usize,
    /// The script's summary.
    pub(super) lines: Vec<String>,
}

/// A message to send, with the key of its group and destination.
struct Step {
    number: u32,
    operation: String,
    key: String,
}

impl Incident<'_> {
    /// Returns `None` if the user chose not to send.
    pub(super) fn send(&mut self) -> Result<Option<Remaining>, Error> {
        self.stopped.clear();
        self.print("")?;
        let dry_run =
            self.script.run(&self.plan_command(&[]), 0, &mut |_| self.text("progress.checking", &[]))?;
        let outcomes: Vec<Outcome> = dry_run.all("progress")?;
        self.show_refusals(&outcomes)?;
        let groups = self.folder.state.groups.iter().flatten();
        let keys: BTreeMap<_, _> =
            groups.flat_map(|it| it.numbers.iter().map(|number| (*number, &it.key))).collect();
        let mut steps: Vec<Step> = (outcomes.iter().filter(|it| it.code == "would_send"))
            .filter_map(|it| {
                Some(Step {
                    number: it.number,
                    operation: it.operation.clone(),
                    key: format!("{}{}", keys.get(&it.number)?, it.queue.as_ref()?),
                })
            })
            .collect();
        let (total, mut sent) = (steps.len(), 0);
        // A canary that the dry run does not list was sent before an interruption.
        self.folder.state.canaries.retain(|_, (canary, _)| outcomes.iter().all(|it| it.number != *canary));
        self.check_canaries(0)?;
        steps.retain(|step| !self.stopped.contains(&step.key));
        if let Some(first) = steps.first() {
            let key =
                if self.folder.progress.verified.contains(&first.key) { "send.rest" } else { "send.canary" };
            if self.choose(&self.text(key, &[("count", &steps.len())]), &[Answer::Yes, Answer::No])?
                == Answer::No
            {
                return Ok(None);
            }
        }
        while let Some(first) = steps.first() {
            let verified = &self.folder.progress.verified;
            let (is_canary, mut seen) = (!verified.contains(&first.key), BTreeSet::new());
            let is_next = |it: &&Step| {
                is_canary != verified.contains(&it.key) && (!is_canary || seen.insert(it.key.clone()))
            };
            let batch: Vec<Step> = steps.drain(..steps.iter().take_while(is_next).count()).collect();
            if is_canary {
                self.folder
                    .state
                    .canaries
                    .extend(batch.iter().map(|it| (it.key.clone(), (it.number, it.operation.clone()))));
                self.folder.save()?;
            }
            // After a refusal, the later messages would overtake that one.
            if !self.send_batch(&batch, &mut sent, total, is_canary)? {
                break;
            }
            if is_canary {
                self.check_canaries(self.canary_seconds)?;
                steps.retain(|step| !self.stopped.contains(&step.key));
            }
        }
        self.finish(&outcomes, if sent > 0 { self.canary_seconds } else { 0 }).map(Some)
    }

    /// `run` on this round's plan.
    fn plan_command(&self, more: &[String]) -> Vec<String> {
        let mut command = vec!["run".to_owned(), self.folder.plan()];
        command.extend(self.send_flags());
        command.extend_from_slice(more);
        command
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
        let output = self.script.run(&self.plan_command(&selection), 0, &mut |event| {
            *sent += usize::from(event.is_some_and(|it| it.values["outcome"] == "sent"));
            let filled = BAR_WIDTH * *sent / total;
            let bar = format!("{}{}", "#".repeat(filled), "-".repeat(BAR_WIDTH.saturating_sub(filled)));
            self.text("progress.sending", &[("bar", &bar), ("sent", sent), ("total", &total)])
        })?;
        let outcomes: Vec<Outcome> = output.all("progress")?;
        for it in outcomes.iter().filter(|it| is_canary && it.code == "sent") {
            let (operation, queue) =
                (self.context.options.display(&it.operation), it.queue.as_deref().unwrap_or_default());
            self.say("canary.sent", &[("number", &it.number), ("operation", &operation), ("queue", &queue)])?;
        }
        if !is_canary {
            self.say("send.sent", &[("sent", sent), ("total", &total)])?;
        }
        self.show_refusals(&outcomes)?;
        Ok(*sent - before == batch.len())
    }

    /// One line for each reason, with the first message that has it.
    fn show_refusals(&self, outcomes: &[Outcome]) -> Result<(), Error> {
        let mut refusals: BTreeMap<&str, (usize, &Outcome)> = BTreeMap::new();
        for it in outcomes.iter().filter(|it| !matches!(it.code.as_str(), "sent" | "would_send")) {
            refusals.entry(&it.code).or_insert((0, it)).0 += 1;
        }
        refusals.values().try_for_each(|(count, first)| {
            self.say("send.refused", &[("count", count), ("number", &first.number), ("why", &first.text)])
        })
    }

    /// Waits while holding no message, then compares the export with the queue and sends nothing.
    pub(super) fn look(&self, seconds: u32) -> Result<Output, Error> {
        let command = self.plan_command(&["--execute".to_owned(), "--max=0".to_owned()]);
        let key = if seconds > 0 { "progress.watching" } else { "progress.checking" };
        self.script.run(&command, seconds, &mut |_| self.text(key, &[("seconds", &seconds)]))
    }

    fn finish(&mut self, planned: &[Outcome], seconds: u32) -> Result<Remaining, Error> {
        let output = self.look(seconds)?;
        let Comparison { states, left, others } = output.one("states")?;
        // A canary has turned out to be wrong, so the next round needs new ones.
        if states.values().any(|state| state == "failed_again") {
            self.folder.progress.verified.clear();
        }
        let is_done = |state: &String| matches!(state.as_str(), "sent" | "failed_again" | "archived");
        let is_complete = planned.iter().all(|it| states.get(&it.number).is_some_and(is_done));
        let result = output.events.into_iter().filter(|it| RESULT.contains(&it.code.as_str()));
        let mut lines: Vec<_> = result.map(|it| it.text).collect();
        if states.values().any(|state| state == "held") {
            lines.push(wrap(&self.text("ending.held", &[])));
        }
        Ok(Remaining { is_complete, left, others, lines })
    }
}
