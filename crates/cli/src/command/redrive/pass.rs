//! Has the script send some of a plan's messages in one pass, and shows its progress.

use super::Incident;
use super::step::{Outcome, Step};
use crate::command::Error;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

const BAR_WIDTH: usize = 24;

/// The longest wait for returns, after a group's first ten messages.
const MAX_PAUSE_SECONDS: u32 = 3;

/// The incident note lists every missing message.
const MAX_NAMED: usize = 10;

/// What the passes of one run have done.
#[derive(Default)]
pub(super) struct Tally {
    total: usize,
    pub(super) sent: usize,
    pub(super) returned: usize,
    /// Each group's returns after which the operator chose to go on.
    pub(super) accepted: BTreeMap<String, usize>,
    /// The group of each sent message that has not returned, except canaries.
    watched: BTreeMap<u32, String>,
    sent_by_group: BTreeMap<String, usize>,
}

impl Tally {
    pub(super) fn new(total: usize) -> Self {
        Self { total, ..Self::default() }
    }

    /// Returns the group of each of these messages.
    pub(super) fn take_returned(&mut self, numbers: &[u32]) -> Vec<String> {
        self.returned += numbers.len();
        numbers.iter().filter_map(|number| self.watched.remove(number)).collect()
    }

    /// The input of the script's `ReturnWatch`. Only a group with `waiting` messages can pause or stop the pass.
    fn watch(&self, batch: &[Step], waiting: &[Step], pause: u32) -> Value {
        let (mut groups, mut unsent) = (BTreeMap::<&str, Vec<u32>>::new(), BTreeMap::<&str, usize>::new());
        for (number, key) in batch.iter().map(|it| (&it.number, &it.key)).chain(&self.watched) {
            groups.entry(key).or_default().push(*number);
        }
        for step in waiting {
            *unsent.entry(&step.key).or_default() += 1;
        }
        json!({"groups": groups, "sent": self.sent_by_group, "unsent": unsent, "pause": pause, "accepted": self.accepted})
    }
}

/// How a pass ended.
#[derive(Deserialize)]
pub(super) struct PassEnd {
    pub(super) returned: Vec<u32>,
    pub(super) keeps_failing: bool,
    /// Nothing more may be sent: a send is unconfirmed, or any message could overtake one that was not read.
    pub(super) is_halted: bool,
    /// The FIFO groups with a return, and the queues whose next message would overtake an unsent one.
    held_groups: Vec<String>,
    held_queues: BTreeSet<String>,
    #[serde(skip)]
    pub(super) outcomes: BTreeMap<u32, String>,
    /// The messages to try again, because the operator has lifted their refusal.
    #[serde(skip)]
    pub(super) lifted: BTreeSet<u32>,
}

impl Incident<'_> {
    pub(super) fn pause_seconds(&self) -> u32 {
        self.canary_seconds.clamp(1, MAX_PAUSE_SECONDS)
    }

    /// Sends `batch`, and leaves in `steps` only what can still be sent.
    pub(super) fn pass(
        &mut self,
        batch: &[Step],
        steps: &mut Vec<Step>,
        tally: &mut Tally,
        is_canary: bool,
    ) -> Result<PassEnd, Error> {
        let total = tally.total;
        self.write_note(Some(
            &self.text("note.sending", &[("sent", &tally.sent), ("total", &total), ("count", &batch.len())]),
        ))?;
        let mut selection = vec!["--execute".to_owned(), "--message".to_owned()];
        selection.extend(batch.iter().map(|step| step.number.to_string()));
        let command = self.plan_command(self.folder.progress.round, &selection);
        let watch = tally.watch(batch, if is_canary { &[] } else { steps }, self.pause_seconds());
        let output = self.script.run_with(&command, 0, &json!({"watch": watch}), &mut |event| {
            tally.sent += usize::from(event.is_some_and(|it| it.values["outcome"] == "sent"));
            let filled = BAR_WIDTH * tally.sent / total;
            let bar = format!("{}{}", "#".repeat(filled), "-".repeat(BAR_WIDTH.saturating_sub(filled)));
            self.text("progress.sending", &[("bar", &bar), ("sent", &tally.sent), ("total", &total)])
        })?;
        let mut outcomes: Vec<Outcome> = output.all("progress")?;
        // A dry run declares nothing and reads no message, so some risks show only now.
        let lifted = self.ask_risks(&outcomes, false)?;
        outcomes.retain(|it| !lifted.contains(&it.number));
        self.refusal_lines(&outcomes).iter().try_for_each(|line| self.print(line))?;
        let mut end = PassEnd {
            outcomes: outcomes.into_iter().map(|it| (it.number, it.code)).collect(),
            lifted,
            ..output.one("pass")?
        };
        for step in batch.iter().filter(|it| end.lifted.contains(&it.number)) {
            end.held_queues.remove(&step.queue);
        }
        let has = |step: &Step, code: &str| end.outcomes.get(&step.number).is_some_and(|it| it == code);
        self.name_missing(batch.iter().filter(|it| has(it, "not_found")))?;
        for step in batch.iter().filter(|it| !is_canary && has(it, "sent")) {
            tally.watched.insert(step.number, step.key.clone());
            *tally.sent_by_group.entry(step.key.clone()).or_default() += 1;
        }
        let numbers = batch.iter().map(|it| it.number).filter(|it| !end.lifted.contains(it));
        let settled: BTreeSet<_> =
            numbers.filter(|it| !end.keeps_failing || end.outcomes.contains_key(it)).collect();
        steps.retain(|it| !settled.contains(&it.number) && !end.held_queues.contains(&it.queue));
        self.folder.progress.held_groups.extend(end.held_groups.iter().cloned());
        self.folder.save().map(|()| end)
    }

    pub(super) fn name_missing<'a>(&self, mut steps: impl Iterator<Item = &'a Step>) -> Result<(), Error> {
        let mut names: Vec<_> =
            steps.by_ref().take(MAX_NAMED).map(|it| format!("#{} {}", it.number, it.operation)).collect();
        names.extend(steps.next().map(|_| "…".to_owned()));
        if names.is_empty() { Ok(()) } else { self.say("send.missing", &[("names", &names.join(", "))]) }
    }
}
