//! Sends a plan in its order: a canary for each group and destination, and then the rest in one pass.

use super::folder::Canary;
use super::pass::{PassEnd, Tally};
use super::script::Output;
use super::step::{Step, steps_of};
use super::terminal::{Answer, YES_NO};
use super::{Incident, script_flags};
use crate::command::Error;
use serde::Deserialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// The script's comparison of the export with the live queue.
#[derive(Deserialize)]
pub(super) struct Comparison {
    pub(super) states: BTreeMap<u32, String>,
    /// The messages in the DLQ, those of them that the export did not have, and those of them that could not be read.
    pub(super) left: usize,
    pub(super) others: usize,
    pub(super) unseen: usize,
    /// Messages kept arriving, so a message's absence means nothing.
    pub(super) is_cut_short: bool,
    /// Nothing is known or suspected to be in the DLQ besides what was read.
    pub(super) is_whole: bool,
    /// How many more SQS counts, which may be the messages that were just deleted.
    pub(super) lagging: usize,
    /// How many unseen messages the recent deletes could explain, if a FIFO group hides none.
    pub(super) possible_lag: usize,
    /// The FIFO groups that have a message in the DLQ, which may hide others.
    pub(super) blocked_groups: BTreeSet<String>,
    /// The DLQ rejects new messages, so a return may have been lost.
    pub(super) is_full: bool,
    /// The planned messages that may be hidden.
    pub(super) unread_planned: usize,
    /// A sentence that identifies each canary, by its number.
    pub(super) sends: BTreeMap<u32, String>,
}

impl Comparison {
    pub(super) fn count(&self, state: &str) -> usize {
        self.states.values().filter(|it| *it == state).count()
    }

    /// Whether the broker counts only the messages that were read.
    pub(super) fn is_all_read(&self) -> bool {
        self.is_whole && self.lagging == 0
    }

    /// Whether an unsent message was not received.
    pub(super) fn is_missing(&self, number: u32) -> bool {
        self.states.get(&number).is_some_and(|it| it == "not_found" || it == "unread")
    }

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

impl Incident<'_> {
    pub(super) fn resume_plan(&mut self) -> Result<Resumed, Error> {
        let (outcomes, _) = self.dry_run("")?;
        if outcomes.iter().any(|it| it.code == "expired") {
            return self.say("plan.expired", &[]).map(|()| Resumed::ExportAgain);
        }
        self.refusal_lines(&outcomes).iter().try_for_each(|line| self.print(line))?;
        let mut steps = steps_of(&outcomes, self.folder.state.groups.as_deref().unwrap_or_default());
        self.look_before_resuming(&mut steps)?;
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
        let mut tally = Tally::new(steps.len());
        while !steps.is_empty() {
            let canaries = self.next_canaries(&steps);
            let end = if canaries.is_empty() {
                self.send_verified(&mut steps, &mut tally)?
            } else {
                self.send_canaries(&canaries, &mut steps, &mut tally)?
            };
            if end.is_halted {
                break;
            }
            self.remove_stopped(&mut steps, false);
        }
        Ok(tally.sent)
    }

    /// The first message of each unverified group. In an ordered queue, only those that overtake no other.
    fn next_canaries(&self, steps: &[Step]) -> Vec<Step> {
        let mut keys = BTreeSet::new();
        let is_canary =
            |it: &&Step| !self.folder.progress.verified.contains(&it.key) && keys.insert(it.key.clone());
        if self.connection.is_ordered {
            steps.iter().take_while(is_canary).cloned().collect()
        } else {
            steps.iter().filter(is_canary).cloned().collect()
        }
    }

    fn send_canaries(
        &mut self,
        canaries: &[Step],
        steps: &mut Vec<Step>,
        tally: &mut Tally,
    ) -> Result<PassEnd, Error> {
        let round = self.folder.progress.round;
        self.folder
            .progress
            .unverified
            .extend(canaries.iter().map(|it| (it.key.clone(), Canary::new(round, it))));
        self.folder.save()?;
        let end = self.pass(canaries, steps, tally, true)?;
        let (mut has_sent, mut has_missing) = (false, false);
        for canary in canaries.iter().filter(|it| !end.lifted.contains(&it.number)) {
            match end.outcomes.get(&canary.number).map(String::as_str) {
                Some("sent") => {
                    has_sent = true;
                    self.say("canary.sent", &[("number", &canary.number), ("queue", &canary.queue)])?;
                }
                // The ledger has this send from another run, which may have sent more.
                None if !end.is_halted => has_missing = true,
                Some("not_found") if !self.connection.is_ordered => has_missing = true,
                // Any later message to that queue would overtake this one.
                _ if self.connection.is_ordered => steps.retain(|it| it.queue != canary.queue),
                // Its group's next canary would probably meet the same refusal.
                _ => steps.retain(|it| it.key != canary.key),
            }
        }
        if has_missing {
            self.remove_missing(steps)?;
        }
        if !end.is_halted {
            self.check_canaries(if has_sent { self.canary_seconds } else { 0 }, steps)?;
        }
        Ok(end)
    }

    /// Finds with one read every message that is missing or was sent by another run, so that none of them becomes the next canary.
    fn remove_missing(&self, steps: &mut Vec<Step>) -> Result<(), Error> {
        let comparison: Comparison = self.look(self.folder.progress.round, 0)?.one("states")?;
        let is_sent = |it: &mut Step| {
            comparison.states.get(&it.number).is_some_and(|it| it == "sent" || it == "failed_again")
        };
        if steps.extract_if(.., is_sent).count() > 0 {
            self.say("send.sent_by_another", &[])?;
        }
        // In an ordered queue, the later messages would overtake a missing one.
        let can_skip = !self.connection.is_ordered && !comparison.is_cut_short;
        let missing: Vec<_> =
            steps.extract_if(.., |it| can_skip && comparison.is_missing(it.number)).collect();
        self.name_missing(missing.iter())
    }

    /// Sends up to the next canary, and asks if the pass stopped because messages keep returning.
    fn send_verified(&mut self, steps: &mut Vec<Step>, tally: &mut Tally) -> Result<PassEnd, Error> {
        let verified = &self.folder.progress.verified;
        let batch: Vec<Step> = steps.iter().take_while(|it| verified.contains(&it.key)).cloned().collect();
        let end = self.pass(&batch, steps, tally, false)?;
        let returned = tally.take_returned(&end.returned);
        let keys: BTreeSet<_> = returned.iter().cloned().collect();
        self.remove_stopped(steps, false);
        let count = steps.iter().filter(|it| keys.contains(&it.key)).count();
        if end.keeps_failing && !end.is_halted && count > 0 {
            let question = self.text(
                "send.returns",
                &[("returned", &tally.returned), ("sent", &tally.sent), ("count", &count)],
            );
            self.script.discard_typed_input();
            let answer = self.choose(&question, YES_NO)?;
            let progress = &mut self.folder.progress;
            progress.reported_returns.extend(end.returned.iter().map(|number| (progress.round, *number)));
            if answer == Answer::Yes {
                for key in returned {
                    *tally.accepted.entry(key).or_default() += 1;
                }
            } else {
                self.folder.state.stopped.extend(keys);
                self.folder.save()?;
            }
        }
        Ok(end)
    }

    /// The script's arguments for running a round's plan.
    pub(super) fn plan_command(&self, round: u32, more: &[String]) -> Vec<String> {
        [&["run".to_owned(), self.folder.round_path(round)], &*self.send_flags(), more].concat()
    }

    pub(super) fn send_flags(&self) -> Vec<String> {
        let mut flags = script_flags(self.arguments, &["rate", "returns-to"]);
        for pair in self.arguments.all("reroute").collect::<Vec<_>>().chunks(2) {
            flags.extend(["--reroute"].iter().chain(pair).map(|word| (*word).to_owned()));
        }
        flags.extend(self.risk_flags());
        flags
    }

    /// Waits while holding no message, then compares a round's export with the queue and sends nothing.
    pub(super) fn look(&self, round: u32, seconds: u32) -> Result<Output, Error> {
        let command = self.plan_command(round, &["--execute".to_owned(), "--max=0".to_owned()]);
        let key = if seconds > 0 { "progress.watching" } else { "progress.checking" };
        let canaries = self.folder.progress.unverified.values().filter(|it| it.round == round);
        let canaries: Vec<_> = canaries.map(|it| it.number).collect();
        let fields = json!({"rounds": self.folder.plan_files(), "canaries": canaries, "missed": self.folder.progress.missed});
        self.script.run_with(&command, seconds, &fields, &mut |_| self.text(key, &[("seconds", &seconds)]))
    }
}
