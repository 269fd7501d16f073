//! Asks for the queue of the messages whose source queue is in doubt.

use super::Incident;
use super::folder::Doubt;
use super::groups::answer_key;
use super::terminal::Answer;
use crate::command::Error;
use report::interpolate;
use std::collections::{BTreeMap, BTreeSet};

/// How many origins a question lists.
const MAX_LABELS: usize = 20;

impl Incident<'_> {
    /// Asks once for each origin among these messages. Returns the named queues by message number.
    pub(super) fn ask_destinations(&mut self, numbers: &[u32]) -> Result<BTreeMap<u32, String>, Error> {
        let mut destinations = BTreeMap::new();
        for doubt in self.folder.state.doubts.clone() {
            let covered: Vec<u32> =
                numbers.iter().copied().filter(|it| doubt.labels.contains_key(it)).collect();
            if covered.is_empty() {
                continue;
            }
            let key = answer_key("destination", covered.iter().copied());
            let labels: BTreeSet<&str> = covered.iter().map(|it| doubt.labels[it].as_str()).collect();
            let more = (labels.len() > MAX_LABELS).then_some("…");
            let labels = labels.into_iter().take(MAX_LABELS).chain(more).collect::<Vec<_>>().join(", ");
            let why = interpolate(&doubt.why, &[("labels", &labels)]);
            let question = self.text("destination.question", &[("count", &covered.len()), ("why", &why)]);
            let queue = match self.recall(&key, &question)? {
                Some(saved) => saved,
                None => self.read_destination(&question, &doubt)?,
            };
            self.remember(&key, &queue)?;
            if queue == Answer::Unknown.id() {
                self.say("destination.evidence", &[])?;
            } else {
                destinations.extend(covered.into_iter().map(|number| (number, queue.clone())));
            }
        }
        Ok(destinations)
    }

    /// Accepts a queue only after its consumers and failure route were shown.
    fn read_destination(&self, question: &str, doubt: &Doubt) -> Result<String, Error> {
        self.print_question(question)?;
        let mut named = doubt.suggestion.clone();
        loop {
            let shown = match named.take() {
                Some(queue) => self.describe(&queue, doubt)?.then_some(queue),
                None => None,
            };
            let hint = match &shown {
                Some(queue) => self.text("destination.accept", &[("queue", queue)]),
                None => self.text("destination.hint", &[]),
            };
            named = loop {
                let line = self.read(&hint)?;
                match (Answer::parse(&line), &shown) {
                    (Some(Answer::Yes), Some(queue)) => return Ok(queue.clone()),
                    (Some(Answer::Unknown), _) => return Ok(Answer::Unknown.id().to_owned()),
                    (Some(Answer::No), Some(_)) => break None,
                    (None, _) if !line.is_empty() => break Some(line),
                    _ => self.say("not_an_answer", &[])?,
                }
            };
        }
    }

    /// Prints the queue's description, or why it cannot be used.
    fn describe(&self, queue: &str, doubt: &Doubt) -> Result<bool, Error> {
        let mut command = vec!["inspect".to_owned()];
        command.extend(doubt.routing_key.iter().map(|key| format!("--routing-key={key}")));
        command.extend(["--".to_owned(), queue.to_owned()]);
        self.script.forget_lines();
        Ok(self.script.attempt(&command, 0, &mut |_| self.text("progress.connecting", &[]))?.is_complete)
    }
}
