//! The state machine: a consumer's steps, and the faults that can interrupt them.

use crate::agent::Stop;
use crate::strategy::{Effect, Key, MAX_ATTEMPTS, Retention, Step, Strategy};
use crate::world::{Held, MAX_COUNT, State, Volatile};
use machine::Machine;
use serde::Serialize;

/// A step of the consumer, or a fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// The consumer takes its next step.
    Step,
    /// The process crashes and restarts.
    Crash,
    /// The broker redelivers an acknowledged message. Messages are counted from 0.
    Repeat(u8),
    /// A message is redriven from the DLQ, or resent by its producer, and gets a new broker ID.
    Redrive(u8),
    /// The stored idempotency keys expire and are deleted.
    Forget,
    /// The second message overtakes the first.
    Swap,
    /// The model returns different arguments for the same call from now on.
    Reword,
}

/// The result of an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// The step completed.
    Did(Step),
    /// A duplicate was skipped: a consumer goes straight to the acknowledgement, an agent to its next step.
    Swallowed,
    /// The attempt failed. The message is retried, or takes the `give_up` steps once retries are exhausted.
    Failed,
    /// The process crashed and lost its in-memory state.
    Crashed,
    /// The message is back in the queue.
    Delivered,
    /// The stored idempotency keys were deleted.
    Forgotten,
    /// The second message is now ahead of the first.
    Overtaken,
    /// The run asked for approval and got it. It is queued again and restarts at its first step.
    Asked,
    /// The run is held for a person to review.
    Held(Stop),
    /// The model will return different arguments.
    Reworded,
    /// The action was refused, and nothing changed.
    Refused(Refusal),
}

/// Why an action was refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// No message is left.
    NothingLeft,
    /// The process has no in-memory state, so a crash would change nothing.
    Idle,
    /// The message is not fully processed yet, or does not exist.
    NotDone,
    /// The message has expired too: the broker retains messages no longer than the consumer retains keys.
    Expired,
    /// The action has reached the lab's limit on how often it can happen.
    Enough,
    /// The action does not apply to this strategy or state.
    NotHere,
    /// The model has not returned arguments for the call yet.
    Unworded,
}

/// The state machine that executes a strategy one action at a time.
///
/// ```
/// use delivery::{Action, Delivery, Verdict};
/// use machine::Machine as _;
/// // At-least-once delivery: the process crashes after the side effect, before the acknowledgement.
/// let lab = Delivery::named("at-least-once").unwrap();
/// let mut state = lab.initial();
/// for action in [Action::Step, Action::Step, Action::Crash, Action::Step, Action::Step, Action::Step] {
///     state = lab.apply(&state, &action).state;
/// }
/// assert_eq!(lab.ledger(&state).verdict, Verdict::Doubled);
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Delivery {
    /// The consumer and its queued messages.
    pub strategy: Strategy,
}

impl Delivery {
    /// Returns the state machine for the named strategy, or `None` if the name is unknown.
    pub fn named(name: &str) -> Option<Self> {
        Strategy::named(name).map(|strategy| Delivery { strategy })
    }

    /// Returns the next step, or `None` if no message is being processed or can be fetched.
    pub fn next_step(&self, state: &State) -> Option<Step> {
        let at = usize::from(state.volatile.at);
        if state.volatile.hand == 0 && state.next(self.strategy.messages.len()).is_none() {
            return None;
        }
        self.strategy.all_steps().nth(at)
    }

    /// Whether the idempotency key of this attempt is already stored.
    pub(crate) fn is_key_stored(&self, state: &State, message: usize) -> bool {
        match self.strategy.key {
            Key::Event => state.durable.keys[message] != 0,
            Key::Broker | Key::Arguments => state.durable.keys[message] & self.key_bit(state, message) != 0,
            // These keys differ on every attempt, so they never match.
            Key::Random | Key::Timestamp => false,
        }
    }

    pub(crate) fn take_step(&self, state: &mut State) -> Answer {
        let Some(step) = self.next_step(state) else { return Answer::Refused(Refusal::NothingLeft) };
        let strategy = &self.strategy;
        if step == Step::Fetch {
            let Some(message) = state.next(strategy.messages.len()) else {
                return Answer::Refused(Refusal::NothingLeft);
            };
            state.volatile.hand = message_number(message);
            let gives_up = !strategy.give_up.is_empty() && state.durable.failures[message] >= MAX_ATTEMPTS;
            state.volatile.at = if gives_up { to_u8(strategy.steps.len()) } else { 1 };
            state.volatile.results = state.durable.run.results;
            return Answer::Did(step);
        }
        // A step order that does not begin with a fetch has no message, so its steps do nothing.
        let Some(message) = usize::from(state.volatile.hand).checked_sub(1) else {
            self.advance(state);
            return Answer::Did(step);
        };
        if let Some(agent) = strategy.agent {
            return self.take_agent_step(agent, state, step);
        }
        let is_held = state.volatile.is_open && strategy.waits_for_commit(step);
        match step {
            Step::Begin => (state.volatile.is_open, state.volatile.held) = (true, Held::default()),
            Step::LookUp | Step::Record if self.is_key_stored(state, message) => return self.skip_duplicate(state, message),
            Step::Fetch
            | Step::LookUp
            // Only agent runs use these steps.
            | Step::AskModel
            | Step::AskPerson
            | Step::AskProvider
            | Step::Note
            | Step::Notify
            | Step::Save
            | Step::Spend => {}
            Step::Record if is_held => state.volatile.held.key = true,
            Step::Record => self.store_key(state, message),
            Step::Apply if strategy.messages[message].is_poison => return Self::fail(state, message),
            Step::Apply if is_held => state.volatile.held.effect = true,
            // An external call takes effect immediately, even inside a transaction.
            Step::Apply | Step::Call => self.apply_effect(state, message),
            Step::DeadLetter | Step::DeadLetterRow if is_held => state.volatile.held.dead_letter = true,
            Step::DeadLetter | Step::DeadLetterRow => self.move_to_dlq(state, message),
            Step::Acknowledge | Step::StoreOffset if is_held => state.volatile.held.done = true,
            Step::Acknowledge | Step::StoreOffset => state.durable.done[message] = true,
            Step::Commit => self.commit(state, message),
        }
        self.advance(state);
        Answer::Did(step)
    }

    /// Moves to the next step. After the last one, releases the message and rolls back any open transaction.
    pub(crate) fn advance(&self, state: &mut State) {
        let normal = self.strategy.steps.len();
        let end = if usize::from(state.volatile.at) < normal {
            normal
        } else {
            normal + self.strategy.give_up.len()
        };
        state.volatile.at += 1;
        if usize::from(state.volatile.at) >= end {
            state.volatile = Volatile::default();
        }
    }

    fn commit(&self, state: &mut State, message: usize) {
        let held = std::mem::take(&mut state.volatile.held);
        state.volatile.is_open = false;
        if held.key {
            self.store_key(state, message);
        }
        if held.effect {
            self.apply_effect(state, message);
        }
        if held.dead_letter {
            self.move_to_dlq(state, message);
        }
        if held.done {
            state.durable.done[message] = true;
        }
    }

    /// The bit of this attempt's idempotency key in `Durable::keys`.
    fn key_bit(&self, state: &State, message: usize) -> u8 {
        match self.strategy.key {
            Key::Broker => 1 << state.durable.redrives[message],
            Key::Arguments if state.volatile.words == 2 => 2,
            _ => 1,
        }
    }

    pub(crate) fn store_key(&self, state: &mut State, message: usize) {
        state.durable.keys[message] |= self.key_bit(state, message);
    }

    pub(crate) fn apply_effect(&self, state: &mut State, message: usize) {
        let durable = &mut state.durable;
        match self.strategy.effect {
            // The provider recognizes the idempotency key and returns its first response.
            Effect::Charge { is_keyed: true } if durable.effects[message] > 0 => return,
            Effect::GuardedSet if durable.last_set > message_number(message) => return,
            Effect::Set | Effect::GuardedSet => durable.last_set = message_number(message),
            Effect::Increment | Effect::Charge { .. } => {}
        }
        count(&mut durable.effects[message]);
    }

    fn move_to_dlq(&self, state: &mut State, message: usize) {
        let entries = &mut state.durable.dead_letters[message];
        if !self.strategy.dedupes_dead_letters || *entries == 0 {
            count(entries);
        }
    }

    /// Skips a duplicate: rolls back the transaction and jumps to the acknowledgement.
    pub(crate) fn skip_duplicate(&self, state: &mut State, message: usize) -> Answer {
        count(&mut state.durable.swallowed[message]);
        let is_last = |step: &Step| matches!(step, Step::Acknowledge | Step::StoreOffset);
        let acknowledge = self.strategy.steps.iter().position(is_last).unwrap_or(0);
        state.volatile =
            Volatile { at: to_u8(acknowledge), hand: message_number(message), ..Volatile::default() };
        Answer::Swallowed
    }

    /// Fails the attempt: rolls back the transaction, and the broker counts the failure.
    pub(crate) fn fail(state: &mut State, message: usize) -> Answer {
        count(&mut state.durable.failures[message]);
        state.volatile = Volatile::default();
        Answer::Failed
    }

    fn redeliver(&self, state: &mut State, message: u8, is_redrive: bool) -> Answer {
        let at = usize::from(message);
        let durable = &mut state.durable;
        if at >= self.strategy.messages.len() || !durable.done[at] || state.volatile.hand == message + 1 {
            return Answer::Refused(Refusal::NotDone);
        }
        if self.strategy.agent.is_some() || (!is_redrive && self.strategy.keeps_offset()) {
            return Answer::Refused(Refusal::NotHere);
        }
        if durable.is_pruned && self.strategy.retention == Retention::Covers {
            return Answer::Refused(Refusal::Expired);
        }
        if state.repeats >= MAX_COUNT || (is_redrive && durable.redrives[at] > 0) {
            return Answer::Refused(Refusal::Enough);
        }
        if is_redrive {
            durable.redrives[at] += 1;
            // A redrive moves the message out of the DLQ and resets its attempt count.
            durable.dead_letters[at] = durable.dead_letters[at].saturating_sub(1);
            durable.failures[at] = 0;
        }
        state.repeats += 1;
        durable.done[at] = false;
        Answer::Delivered
    }

    fn perform(&self, state: &mut State, action: Action) -> Answer {
        match action {
            Action::Step => self.take_step(state),
            Action::Crash if state.volatile == Volatile::default() => Answer::Refused(Refusal::Idle),
            Action::Crash if state.crashes >= MAX_COUNT => Answer::Refused(Refusal::Enough),
            Action::Crash => {
                state.crashes += 1;
                state.volatile = Volatile::default();
                Answer::Crashed
            }
            Action::Repeat(message) => self.redeliver(state, message, false),
            Action::Redrive(message) => self.redeliver(state, message, true),
            Action::Forget if self.strategy.agent.is_some() => Answer::Refused(Refusal::NotHere),
            Action::Forget if state.durable.is_pruned => Answer::Refused(Refusal::Enough),
            Action::Forget => {
                state.durable.is_pruned = true;
                state.durable.keys = Default::default();
                Answer::Forgotten
            }
            Action::Swap if self.strategy.messages.len() < 2 || *state != State::default() => {
                Answer::Refused(Refusal::NotHere)
            }
            Action::Swap => {
                state.durable.is_swapped = true;
                Answer::Overtaken
            }
            Action::Reword => self.reword(state),
        }
    }
}

impl Machine for Delivery {
    type State = State;
    type Action = Action;
    type Answer = Answer;
    type Event = Answer;

    fn initial(&self) -> State {
        State::default()
    }

    fn actions(&self, state: &State) -> Vec<Action> {
        [
            Action::Step,
            Action::Crash,
            Action::Repeat(0),
            Action::Repeat(1),
            Action::Redrive(0),
            Action::Redrive(1),
            Action::Forget,
            Action::Swap,
            Action::Reword,
        ]
        .into_iter()
        .filter(|&action| !matches!(self.perform(&mut state.clone(), action), Answer::Refused(_)))
        .collect()
    }

    fn step(&self, state: &State, action: &Action, tell: &mut impl FnMut(Answer)) -> (State, Answer) {
        let mut next = *state;
        let answer = self.perform(&mut next, *action);
        tell(answer);
        (next, answer)
    }
}

/// Increments a counter, up to `MAX_COUNT`.
pub(crate) fn count(counter: &mut u8) {
    *counter = (*counter + 1).min(MAX_COUNT);
}

/// Converts a message's index to its number, counted from 1.
fn message_number(message: usize) -> u8 {
    to_u8(message + 1)
}

fn to_u8(number: usize) -> u8 {
    u8::try_from(number).unwrap_or(u8::MAX)
}
