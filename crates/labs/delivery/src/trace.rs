//! What each action of a run did, for the sequence diagram. A write in a transaction gets its result when that transaction ends.

use crate::delivery::{Action, Answer, Delivery};
use crate::link_codec::Session;
use crate::strategy::{Effect, Key, Step};
use crate::world::{MAX_COUNT, State};
use machine::Machine as _;
use serde::Serialize;

/// What a step found or changed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum TraceResult {
    /// The step did what it is for, or the entry's answer says what happened instead.
    Done,
    /// A check found no earlier attempt.
    NotFound,
    /// A check found an earlier attempt, whose side effect has happened.
    Found,
    /// A check found an earlier attempt, but its side effect is missing.
    FoundUnfinished,
    /// The side effect happened more often than expected.
    Duplicate,
    /// The side effect happened once more than the model counts.
    Uncounted,
    /// The receiver recognized a duplicate or an old version, and changed nothing.
    Ignored,
    /// An old value replaced a newer one.
    Stale,
    /// The refund was made with arguments that nobody approved.
    Unapproved,
    /// The write is in a transaction that is still open.
    Uncommitted,
    /// The write was in a transaction that was rolled back.
    RolledBack,
}

/// The state of a transaction at the end of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum TransactionState {
    /// It has not ended yet.
    Open,
    /// Its writes took effect.
    Committed,
    /// Its writes were discarded.
    RolledBack,
}

/// One action of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TraceEntry {
    /// The action's answer.
    pub answer: Answer,
    /// The step that ran; null for a fault.
    pub step: Option<Step>,
    /// The message that was processed or sent again, counted from 1; 0 is none.
    pub message: u8,
    /// How often that message has been delivered.
    pub attempt: u32,
    /// What the step found or changed.
    pub result: TraceResult,
    /// The transaction around the step; null if there is none.
    pub transaction: Option<TransactionState>,
    /// The idempotency key that the step used; null if it used none. 0 is the event ID. Otherwise, equal numbers are equal keys.
    pub key: Option<u32>,
    /// The refund arguments of this attempt, as in `Scene::wording`.
    pub wording: u8,
    /// The message was redriven, and so has a new broker ID.
    pub is_redriven: bool,
}

/// Returns the actions on a session's path.
pub(crate) fn trace(session: &Session) -> Vec<TraceEntry> {
    let (lab, history) = (session.lab(), session.history());
    let mut entries: Vec<TraceEntry> = Vec::new();
    let mut begin = None;
    for id in history.path() {
        let moment = history.moment(id);
        let Some((from, action)) = moment.from else { continue };
        let (before, after) = (&history.moment(from).state, &moment.state);
        let mut entry = lab.entry(before, action, after, &entries);
        if entry.step == Some(Step::Begin) {
            // A second Begin discards the writes of the first.
            if let Some(first) = begin.replace(entries.len()) {
                roll_back(&mut entries[first..]);
            }
        }
        entry.transaction = begin.and(entry.step).map(|_| TransactionState::Open);
        entries.push(entry);
        if let Some(first) = begin.take_if(|_| !after.volatile.is_open) {
            match entry.step {
                Some(Step::Commit) => lab.settle(&mut entries[first..], before, after),
                _ => roll_back(&mut entries[first..]),
            }
        }
    }
    entries
}

fn roll_back(entries: &mut [TraceEntry]) {
    for entry in entries {
        entry.transaction = entry.transaction.and(Some(TransactionState::RolledBack));
        if entry.result == TraceResult::Uncommitted {
            entry.result = TraceResult::RolledBack;
        }
    }
}

impl Delivery {
    fn entry(&self, before: &State, action: Action, after: &State, earlier: &[TraceEntry]) -> TraceEntry {
        let answer = self.apply(before, &action).answer;
        let step = self
            .next_step(before)
            .filter(|_| action == Action::Step && !matches!(answer, Answer::Refused(_)));
        let message = match action {
            Action::Repeat(index) | Action::Redrive(index) => index + 1,
            _ => before.volatile.hand.max(after.volatile.hand),
        };
        let index = usize::from(message.saturating_sub(1));
        let previous = earlier.iter().rfind(|entry| entry.message == message);
        let attempt = previous.map_or(0, |entry| entry.attempt) + u32::from(step == Some(Step::Fetch));
        let wording = before.volatile.words.max(after.volatile.words);
        let redrives = after.durable.redrives[index];
        let uses_key = matches!(step, Some(Step::LookUp | Step::Record))
            || (step == Some(Step::Call) && self.strategy.effect == Effect::Charge { is_keyed: true });
        let key = uses_key.then(|| match self.strategy.key {
            Key::Event => 0,
            Key::Broker => u32::from(2 * message + redrives),
            Key::Arguments => u32::from(wording.max(1)),
            Key::Random | Key::Timestamp => 2 * attempt + u32::from(message),
        });
        let result = step.map_or(TraceResult::Done, |step| self.result(step, answer, index, before, after));
        TraceEntry {
            answer,
            step,
            message,
            attempt,
            result,
            transaction: None,
            key,
            wording,
            is_redriven: redrives > 0,
        }
    }

    fn result(
        &self,
        step: Step,
        answer: Answer,
        message: usize,
        before: &State,
        after: &State,
    ) -> TraceResult {
        // An agent's notification is its second side effect.
        let account = if step == Step::Notify { 1 } else { message };
        let has_happened = before.durable.effects[account] > 0;
        match (answer, step) {
            (Answer::Swallowed, _) if !has_happened => TraceResult::FoundUnfinished,
            (Answer::Swallowed, _) => TraceResult::Found,
            (Answer::Did(_), Step::AskProvider) if has_happened => TraceResult::Found,
            (Answer::Did(_), Step::LookUp | Step::AskProvider) => TraceResult::NotFound,
            (Answer::Did(_), _) if before.volatile.is_open && self.strategy.waits_for_commit(step) => {
                TraceResult::Uncommitted
            }
            (Answer::Did(_), _) => self.write_result(step, account, before, after),
            _ => TraceResult::Done,
        }
    }

    /// Judges a write by the states around the action that made it take effect.
    fn write_result(&self, step: Step, account: usize, before: &State, after: &State) -> TraceResult {
        let (old, new) = (&before.durable, &after.durable);
        let is_poison = self.strategy.messages.get(account).is_some_and(|message| message.is_poison);
        let (was, is, expected) = match step {
            Step::Apply | Step::Call if self.is_setting() => {
                return match () {
                    () if new.last_set < old.last_set => TraceResult::Stale,
                    () if usize::from(new.last_set) == account + 1 => TraceResult::Done,
                    () => TraceResult::Ignored,
                };
            }
            Step::Apply | Step::Call | Step::Notify => {
                (old.effects[account], new.effects[account], !is_poison)
            }
            Step::DeadLetter | Step::DeadLetterRow => {
                (old.dead_letters[account], new.dead_letters[account], is_poison)
            }
            _ => return TraceResult::Done,
        };
        match () {
            () if was == MAX_COUNT && old.swallowed == new.swallowed => TraceResult::Uncounted,
            () if is == was => TraceResult::Ignored,
            () if is > u8::from(expected) => TraceResult::Duplicate,
            () if new.run.is_unapproved && !old.run.is_unapproved => TraceResult::Unapproved,
            () => TraceResult::Done,
        }
    }

    /// Gives the writes of a committed transaction their results. A step that it repeats takes effect once.
    fn settle(&self, entries: &mut [TraceEntry], before: &State, after: &State) {
        let mut written = Vec::new();
        for entry in entries {
            entry.transaction = entry.transaction.and(Some(TransactionState::Committed));
            let (Some(step), TraceResult::Uncommitted) = (entry.step, entry.result) else { continue };
            let account = usize::from(entry.message.saturating_sub(1));
            entry.result =
                self.write_result(step, account, if written.contains(&step) { after } else { before }, after);
            written.push(step);
        }
    }
}
