//! Sends a plan in its order: a canary for each group and destination, and then the rest in one pass.

use super::folder::{Canary, Folder};
use super::pass::{PassEnd, Tally};
use super::script::Output;
use super::step::{Step, steps_of};
use super::terminal::{Answer, YES_NO};
use super::{Incident, script_flags};
use crate::command::Error;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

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

impl Incident<'_> {
    pub(super) fn resume_plan(&mut self) -> Result<Resumed, Error> {
        let (outcomes, _) = self.dry_run("", false)?;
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
        for canary in canaries {
            match end.outcomes.get(&canary.number).map(String::as_str) {
                Some("sent") => {
                    has_sent = true;
                    self.say("canary.sent", &[("number", &canary.number), ("queue", &canary.queue)])?;
                }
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

    /// Finds every missing message with one read, so that none of them becomes the next canary.
    fn remove_missing(&self, steps: &mut Vec<Step>) -> Result<(), Error> {
        let Comparison { states, .. } = self.look(self.folder.progress.round, 0)?.one("states")?;
        let missing: Vec<_> =
            steps.extract_if(.., |it| states.get(&it.number).is_some_and(|it| it == "not_found")).collect();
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
            if self.choose(&question, YES_NO)? == Answer::Yes {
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

    /// Waits while holding no message, then compares a round's export with the queue and sends nothing.
    pub(super) fn look(&self, round: u32, seconds: u32) -> Result<Output, Error> {
        let command = self.plan_command(round, &["--execute".to_owned(), "--max=0".to_owned()]);
        let key = if seconds > 0 { "progress.watching" } else { "progress.checking" };
        self.script.run(&command, seconds, &mut |_| self.text(key, &[("seconds", &seconds)]))
    }
}
