//! The ledger: for each message the intended and the real effect, and the verdict.

use crate::delivery::Delivery;
use crate::strategy::Effect;
use crate::world::{MOST, State};
use serde::{Deserialize, Serialize};

/// How a run stands.
#[cfg_attr(doc, doc = "\nUpgrading from `3fad54b`: also match `Held` and `Unapproved`.")]
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// Something is still to come, and nothing went wrong so far.
    Running,
    /// Each message had its effect once, or lies among the dead letters once.
    Exact,
    /// All is done with, and an effect, or a dead letter, is missing.
    Lost,
    /// An effect was had, or a dead letter written, more than once.
    Doubled,
    /// A message fails forever, and what lies behind it never comes.
    Stuck,
    /// An agent's run was stopped with a reason, and waits for a person.
    Held,
    /// An agent refunded in words that nobody had approved.
    Unapproved,
}

/// What one message was meant to do, and what it did.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Account {
    /// Effects that are meant: none for a message that cannot be read.
    pub expected: u8,
    /// Effects that count: setting twice is one.
    pub effects: u8,
    /// Dead letters that are meant.
    pub expected_dead_letters: u8,
    /// Dead letters.
    pub dead_letters: u8,
    /// Deliveries that were known and swallowed.
    pub swallowed: u8,
    /// Keys that are stored.
    pub keys: u8,
    /// It waits, and is not done with.
    pub is_waiting: bool,
}

/// All of it, in money too.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Ledger {
    /// Of each message; of an agent's run the refund's, then that of telling the customer, where that is meant.
    pub accounts: Vec<Account>,
    /// What the account should hold when all is done, in the smallest unit.
    pub expected_balance: u32,
    /// What it holds.
    pub balance: u32,
    /// How the run stands.
    pub verdict: Verdict,
}

impl Delivery {
    /// The ledger at a moment.
    pub fn ledger(&self, state: &State) -> Ledger {
        let count = match self.strategy.agent {
            Some(agent) => 1 + usize::from(agent.tells),
            None => self.strategy.messages.len(),
        };
        let accounts: Vec<Account> = (0..count).map(|at| self.account(state, at)).collect();
        let (expected_balance, balance) = self.balances(state);
        Ledger { verdict: self.verdict(state, &accounts), accounts, expected_balance, balance }
    }

    fn is_setting(&self) -> bool {
        matches!(self.strategy.effect, Effect::Set | Effect::GuardedSet)
    }

    fn account(&self, state: &State, at: usize) -> Account {
        let kept = &state.durable;
        // An agent's run is one message.
        let message = if self.strategy.agent.is_some() { 0 } else { at };
        let is_poison = self.strategy.messages[message].is_poison;
        Account {
            expected: u8::from(!is_poison),
            effects: if self.is_setting() { kept.effects[at].min(1) } else { kept.effects[at] },
            expected_dead_letters: u8::from(is_poison),
            dead_letters: kept.dead_letters[at],
            swallowed: kept.swallowed[at],
            keys: u8::try_from(kept.keys[at].count_ones()).unwrap_or(u8::MAX),
            is_waiting: !kept.done[message],
        }
    }

    /// What the account should hold in the end, and what it holds.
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
            self.strategy.give_up.is_empty() && state.durable.failures[at] == MOST && accounts[at].is_waiting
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
        // A guarded write that came late had nothing left to do, and that is as it should be.
        let is_lost = if self.strategy.effect == Effect::GuardedSet {
            accounts.iter().any(|it| it.dead_letters < it.expected_dead_letters)
        } else {
            accounts.iter().any(is_missing)
        };
        if is_lost || expected != holds { Verdict::Lost } else { Verdict::Exact }
    }
}
