//! The messages that a dry run would send, and those that it refuses.

use super::Incident;
use super::folder::Group;
use super::forecast::Forecast;
use super::terminal::wrap;
use crate::command::Error;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

/// What the script did, or would do, with one message.
#[derive(Deserialize)]
pub(super) struct Outcome {
    pub(super) number: u32,
    operation: String,
    #[serde(rename = "outcome")]
    pub(super) code: String,
    text: String,
    pub(super) queue: Option<String>,
    fifo_group: Option<String>,
}

/// A message to send.
#[derive(Clone)]
pub(super) struct Step {
    pub(super) number: u32,
    pub(super) operation: String,
    /// Its group and destination, which share a canary.
    pub(super) key: String,
    pub(super) queue: String,
    pub(super) fifo_group: Option<String>,
}

pub(super) fn steps_of(outcomes: &[Outcome], groups: &[Group]) -> Vec<Step> {
    let keys: BTreeMap<_, _> =
        groups.iter().flat_map(|it| it.numbers.iter().map(|number| (*number, &it.key))).collect();
    let step = |it: &Outcome| {
        let queue = it.queue.clone()?;
        let key = format!("{}{queue}", keys.get(&it.number)?);
        Some(Step {
            number: it.number,
            operation: it.operation.clone(),
            key,
            queue,
            fifo_group: it.fifo_group.clone(),
        })
    };
    outcomes.iter().filter(|it| it.code == "would_send").filter_map(step).collect()
}

impl Incident<'_> {
    /// Checks this round's plan against the broker, or else `draft` if it is not empty. Nothing is received or sent.
    ///
    /// It asks about the refusals that the operator can lift, and checks again after each *Yes*.
    pub(super) fn dry_run(&mut self, draft: &str) -> Result<(Vec<Outcome>, Forecast), Error> {
        let (output, outcomes) = loop {
            let command = self.plan_command(self.folder.progress.round, &[]);
            let output =
                self.script.run_on_draft(&command, draft, &mut |_| self.text("progress.checking", &[]))?;
            let outcomes: Vec<Outcome> = output.all("progress")?;
            if self.ask_risks(&outcomes, !draft.is_empty())?.is_empty() {
                break (output, outcomes);
            }
        };
        for event in output.events.iter().filter(|it| it.code == "exchange_permission") {
            let [exchange, queue] =
                ["exchange", "queue"].map(|name| event.values[name].as_str().unwrap_or_default());
            self.say("plan.exchange", &[("exchange", &exchange), ("queue", &queue)])?;
        }
        let mut forecast: Forecast = output.one("forecast")?;
        forecast.unkept_failures = output.unkept_failures();
        Ok((outcomes, forecast))
    }

    /// One line for each reason, with the first message that has it.
    pub(super) fn refusal_lines(&self, outcomes: &[Outcome]) -> Vec<String> {
        let mut refusals: BTreeMap<(&str, &str), (usize, u32, &str)> = BTreeMap::new();
        for it in outcomes.iter().filter(|it| !matches!(it.code.as_str(), "sent" | "would_send")) {
            let reason = (&*it.code, it.queue.as_deref().unwrap_or_default());
            refusals.entry(reason).or_insert((0, it.number, &it.text)).0 += 1;
        }
        let line = |(count, number, why): &(usize, u32, &str)| {
            wrap(&self.text("send.refused", &[("count", count), ("number", number), ("why", why)]))
        };
        refusals.values().map(line).collect()
    }

    /// Removes and returns the steps that a canary or a return has stopped, and those behind them in a FIFO group.
    pub(super) fn remove_stopped(&self, steps: &mut Vec<Step>, accepts_new_order: bool) -> Vec<Step> {
        let mut blocked =
            if accepts_new_order { BTreeSet::new() } else { self.folder.progress.held_groups.clone() };
        let is_stopped = |step: &mut Step| {
            let has = |names: &BTreeSet<String>| names.contains(&step.key) || names.contains(&step.queue);
            let is_stopped = has(&self.folder.state.stopped) || has(&self.deferred);
            blocked.extend(step.fifo_group.clone().filter(|_| is_stopped));
            is_stopped || step.fifo_group.as_ref().is_some_and(|it| blocked.contains(it))
        };
        steps.extract_if(.., is_stopped).collect()
    }
}
