//! The ledger: each message's expected and actual side effects, and the verdict.

use crate::delivery::Delivery;
use crate::strategy::Effect;
use crate::world::{MAX_COUNT, State};
use serde::{Deserialize, Serialize};

/// The outcome of a run so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The run is not finished, and nothing has gone wrong so far.
    Running,
    /// The run is finished, and no side effect or dead letter was lost or duplicated.
    Exact,
    /// The run is finished, but a side effect or a dead letter is missing, or a stale value overwrote a newer one.
    Lost,
    /// A side effect or a dead letter was duplicated.
    Doubled,
    /// A message fails forever and blocks any messages behind it.
    Stuck,
    /// An agent run is held for a person to review.
    Held,
    /// An agent made the refund with arguments that nobody approved.
    Unapproved,
}

/// The ledger entry of one message: its expected and actual side effects.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Account {
    /// The expected number of side effects: 0 for a poison message, otherwise 1.
    pub expected: u8,
    /// The actual number of side effects. Setting the same balance twice counts once.
    pub effects: u8,
    /// The expected number of DLQ entries: 1 for a poison message, otherwise 0.
    pub expected_dead_letters: u8,
    /// The actual number of DLQ entries.
    pub dead_letters: u8,
    /// The number of duplicates that were detected and skipped.
    pub swallowed: u8,
    /// The number of stored idempotency keys.
    pub keys: u8,
    /// The message is not acknowledged yet.
    pub is_waiting: bool,
}

/// The expected and actual results of a run, per message and as a balance.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Ledger {
    /// One entry per message. An agent run has one for the refund, then one for the notification if it is expected.
    pub accounts: Vec<Account>,
    /// The expected final balance, in minor currency units.
    pub expected_balance: u32,
    /// The actual balance.
    pub balance: u32,
    /// The outcome so far.
    pub verdict: Verdict,
}

impl Delivery {
    /// Returns the ledger of a state.
    pub fn ledger(&self, state: &State) -> Ledger {
        let count = match self.strategy.agent {
            Some(agent) => 1 + usize::from(agent.tells),
            None => self.strategy.messages.len(),
        };
        let accounts: Vec<Account> = (0..count).map(|at| self.account(state, at)).collect();
        let (expected_balance, balance) = self.balances(state);
        Ledger { verdict: self.verdict(state, &accounts), accounts, expected_balance, balance }
    }

    pub(crate) fn is_setting(&self) -> bool {
        matches!(self.strategy.effect, Effect::Set | Effect::GuardedSet)
    }

    fn account(&self, state: &State, at: usize) -> Account {
        let durable = &state.durable;
        // Both entries of an agent run belong to its single message.
        let message = if self.strategy.agent.is_some() { 0 } else { at };
        let is_poison = self.strategy.messages[message].is_poison;
        Account {
            expected: u8::from(!is_poison),
            effects: if self.is_setting() { durable.effects[at].min(1) } else { durable.effects[at] },
            expected_dead_letters: u8::from(is_poison),
            dead_letters: durable.dead_letters[at],
            swallowed: durable.swallowed[at],
            keys: u8::try_from(durable.keys[at].count_ones()).unwrap_or(u8::MAX),
            is_waiting: !durable.done[message],
        }
    }

    /// Returns the expected final balance and the actual balance.
    fn balances(&self, state: &State) -> (u32, u32) {
        let mut messages = self.strategy.messages.iter().enumerate();
        if self.is_setting() {
            let last = messages.rfind(|(_, message)| !message.is_poison);
            let set = usize::from(state.durable.last_set).checked_sub(1);
            return (
                last.map_or(0, |(_, message)| message.amount),
                set.map_or(0, |at| self.strategy.messages[at].amount),
            );
        }
        messages.fold((0, 0), |(expected, holds), (at, message)| {
            let meant = if message.is_poison { 0 } else { message.amount };
            (expected + meant, holds + message.amount * u32::from(state.durable.effects[at]))
        })
    }

    fn verdict(&self, state: &State, accounts: &[Account]) -> Verdict {
        let is_doubled =
            |it: &Account| it.effects > it.expected || it.dead_letters > it.expected_dead_letters;
        let is_stuck = (0..accounts.len()).any(|at| {
            self.strategy.give_up.is_empty()
                && state.durable.failures[at] == MAX_COUNT
                && accounts[at].is_waiting
        });
        if state.durable.run.is_unapproved {
            return Verdict::Unapproved;
        }
        if accounts.iter().any(is_doubled) {
            return Verdict::Doubled;
        }
        if state.durable.run.stop.is_some() {
            return Verdict::Held;
        }
        if is_stuck {
            return Verdict::Stuck;
        }
        if accounts.iter().any(|it| it.is_waiting) || state.volatile.hand > 0 {
            return Verdict::Running;
        }
        let is_missing =
            |it: &Account| it.effects < it.expected || it.dead_letters < it.expected_dead_letters;
        let (expected, holds) = self.balances(state);
        // The version check is meant to drop a stale write, so a missing side effect is not a loss with `GuardedSet`.
        let is_lost = if self.strategy.effect == Effect::GuardedSet {
            accounts.iter().any(|it| it.dead_letters < it.expected_dead_letters)
        } else {
            accounts.iter().any(is_missing)
        };
        if is_lost || expected != holds { Verdict::Lost } else { Verdict::Exact }
    }
}
