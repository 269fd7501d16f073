//! Strategies as data: a consumer's steps, their order, and their transactions.

use crate::agent::{Agent, agent_strategies};
use serde::Serialize;

/// One atomic step of a consumer. The process can crash before or after any step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Step {
    /// Receives the first unacknowledged message.
    Fetch,
    /// Begins a transaction: its writes take effect together at the commit, or not at all.
    Begin,
    /// Looks up the idempotency key. If it is stored, skips to the acknowledgement.
    LookUp,
    /// Stores the idempotency key. If it is already stored, skips to the acknowledgement.
    Record,
    /// Applies the side effect in the consumer's own database. A poison message fails here.
    Apply,
    /// Calls an external provider. No transaction covers this side effect.
    Call,
    /// Commits the transaction.
    Commit,
    /// Acknowledges the message to the broker, or commits its offset.
    Acknowledge,
    /// Publishes the message to the dead-letter queue.
    DeadLetter,
    /// Inserts the message into a dead-letter table in the consumer's own database.
    DeadLetterRow,
    /// Stores the offset in the consumer's own database. Once committed, it acts as the acknowledgement.
    StoreOffset,
    /// Asks the agent's model for the arguments of the tool call.
    AskModel,
    /// Asks a person for approval and exits. The approval restarts the run, which then checks it at this step.
    AskPerson,
    /// Asks the provider whether the refund has happened, and if so uses its result.
    AskProvider,
    /// Records the intent to refund, before the call.
    Note,
    /// Notifies the customer, which is a second side effect.
    Notify,
    /// Saves the in-memory tool results as a checkpoint.
    Save,
    /// Consumes the approval, which is valid for one call.
    Spend,
}

/// The scope of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Bracket {
    /// Writes to the consumer's own database.
    Database,
    /// Publishes and acknowledgements at the broker, as in a Kafka transaction.
    Broker,
}

/// The side effect of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    /// Adds the amount to the balance. Not idempotent.
    Increment,
    /// Sets the balance to the amount. Idempotent, but the last write wins.
    Set,
    /// Sets the balance unless a later message already has, which a version column detects.
    GuardedSet,
    /// Charges the amount through a payment provider.
    Charge {
        /// Whether the call carries an idempotency key, which the provider uses to ignore duplicates.
        is_keyed: bool,
    },
}

/// The source of the idempotency key.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Key {
    /// The event ID, which the producer assigns once. A business key behaves the same.
    Event,
    /// The broker's message ID, which changes on a redrive.
    Broker,
    /// A random value, new on each attempt.
    Random,
    /// The time of the attempt.
    Timestamp,
    /// The hash of the call's arguments, which changes if the model changes them.
    Arguments,
}

/// How long idempotency keys are stored.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Retention {
    /// For as long as the broker can redeliver the message.
    Covers,
    /// Keys expire while the broker can still redeliver the message.
    TooShort,
}

/// A message in a strategy's scenario.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Message {
    /// The amount in minor currency units.
    pub amount: u32,
    /// Whether this is a poison message, which fails on every attempt.
    pub is_poison: bool,
}

/// A consumer design, and the messages queued for it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Strategy {
    /// The name used in links, tables and UI text.
    pub name: &'static str,
    /// The steps that process a message.
    pub steps: Vec<Step>,
    /// The steps that run instead once retries are exhausted. If empty, the consumer retries forever.
    pub give_up: Vec<Step>,
    /// The scope of the transaction between `Begin` and `Commit`.
    pub bracket: Bracket,
    /// The side effect of each message.
    pub effect: Effect,
    /// The source of the idempotency key.
    pub key: Key,
    /// How long idempotency keys are stored.
    pub retention: Retention,
    /// Whether dead letters are deduplicated by event ID.
    pub dedupes_dead_letters: bool,
    /// The messages, in the order in which they were sent.
    pub messages: Vec<Message>,
    /// The agent settings; `None` for a consumer.
    pub agent: Option<Agent>,
}

/// The number of failed attempts after which a message takes the `give_up` steps.
pub(crate) const MAX_ATTEMPTS: u8 = 2;

impl Strategy {
    /// A strategy with the defaults: one message that adds 100, and event IDs as keys, stored for long enough.
    pub(crate) fn of(name: &'static str, steps: &[Step]) -> Self {
        Strategy {
            name,
            steps: steps.to_vec(),
            give_up: Vec::new(),
            bracket: Bracket::Database,
            effect: Effect::Increment,
            key: Key::Event,
            retention: Retention::Covers,
            dedupes_dead_letters: false,
            messages: vec![Message { amount: 100, is_poison: false }],
            agent: None,
        }
    }

    /// A strategy whose queue holds a poison message, followed by a valid one.
    fn poison(name: &'static str, give_up: &[Step]) -> Self {
        Strategy {
            give_up: give_up.to_vec(),
            messages: vec![
                Message { amount: 100, is_poison: true },
                Message { amount: 50, is_poison: false },
            ],
            ..Strategy::of(name, &IDEMPOTENT_STEPS)
        }
    }

    /// Whether the consumer stores its offset in its own database, in which case the broker cannot redeliver a processed message.
    pub fn keeps_offset(&self) -> bool {
        self.steps.contains(&Step::StoreOffset)
    }

    /// Whether this step, inside a transaction, takes effect only at the commit.
    pub(crate) fn waits_for_commit(&self, step: Step) -> bool {
        match self.bracket {
            Bracket::Database => matches!(step, Record | Apply | DeadLetterRow | StoreOffset),
            Bracket::Broker => matches!(step, DeadLetter | Acknowledge),
        }
    }

    /// Whether the steps are a custom order, different from those of the named strategy.
    pub fn is_own(&self) -> bool {
        Strategy::named(self.name)
            .is_none_or(|named| (&named.steps, &named.give_up) != (&self.steps, &self.give_up))
    }

    /// Returns the consumer or agent strategy with this name.
    pub fn named(name: &str) -> Option<Self> {
        strategies().into_iter().chain(agent_strategies()).find(|strategy| strategy.name == name)
    }

    /// Iterates over `steps`, then `give_up`.
    pub fn all_steps(&self) -> impl DoubleEndedIterator<Item = Step> + ExactSizeIterator + Clone + '_ {
        (0..self.steps.len() + self.give_up.len())
            .map(|at| self.steps.get(at).copied().unwrap_or_else(|| self.give_up[at - self.steps.len()]))
    }
}

use Step::{
    Acknowledge, Apply, Begin, Call, Commit, DeadLetter, DeadLetterRow, Fetch, LookUp, Record, StoreOffset,
};

/// The idempotent consumer: the ID and the side effect in one transaction, then the acknowledgement.
const IDEMPOTENT_STEPS: [Step; 6] = [Fetch, Begin, Record, Apply, Commit, Acknowledge];

/// Returns every consumer strategy, in the order in which the course introduces them.
///
/// ```
/// use delivery::{Step, strategies};
/// let strategies = strategies();
/// let at_most_once = strategies.iter().find(|strategy| strategy.name == "at-most-once").unwrap();
/// assert_eq!(at_most_once.steps, [Step::Fetch, Step::Acknowledge, Step::Apply]);
/// ```
pub fn strategies() -> Vec<Strategy> {
    let of = Strategy::of;
    let two = || vec![Message { amount: 100, is_poison: false }, Message { amount: 250, is_poison: false }];
    vec![
        of("at-most-once", &[Fetch, Acknowledge, Apply]),
        of("at-least-once", &[Fetch, Apply, Acknowledge]),
        of("record-then-apply", &[Fetch, Record, Apply, Acknowledge]),
        of("apply-then-record", &[Fetch, LookUp, Apply, Record, Acknowledge]),
        of("one-transaction", &IDEMPOTENT_STEPS),
        Strategy { key: Key::Broker, ..of("key-broker-id", &IDEMPOTENT_STEPS) },
        Strategy { key: Key::Random, ..of("key-random", &IDEMPOTENT_STEPS) },
        Strategy { key: Key::Timestamp, ..of("key-timestamp", &IDEMPOTENT_STEPS) },
        Strategy { retention: Retention::TooShort, ..of("ids-forgotten-early", &IDEMPOTENT_STEPS) },
        Strategy { effect: Effect::Set, ..of("set", &[Fetch, Apply, Acknowledge]) },
        Strategy { effect: Effect::Set, messages: two(), ..of("set-two", &IDEMPOTENT_STEPS) },
        Strategy {
            effect: Effect::GuardedSet,
            messages: two(),
            ..of("guarded-set-two", &[Fetch, Apply, Acknowledge])
        },
        Strategy {
            effect: Effect::Charge { is_keyed: false },
            ..of("call-then-commit", &[Fetch, Begin, Record, Call, Commit, Acknowledge])
        },
        Strategy {
            effect: Effect::Charge { is_keyed: false },
            ..of("commit-then-call", &[Fetch, Begin, Record, Commit, Call, Acknowledge])
        },
        Strategy {
            effect: Effect::Charge { is_keyed: true },
            ..of("keyed-call-then-commit", &[Fetch, Begin, Record, Call, Commit, Acknowledge])
        },
        Strategy {
            effect: Effect::Charge { is_keyed: true },
            ..of("commit-then-keyed-call", &[Fetch, Begin, Record, Commit, Call, Acknowledge])
        },
        Strategy::poison("poison-blocks", &[]),
        Strategy::poison("offset-then-dlq", &[Acknowledge, DeadLetter]),
        Strategy::poison("dlq-then-offset", &[DeadLetter, Acknowledge]),
        Strategy {
            dedupes_dead_letters: true,
            ..Strategy::poison("dlq-dedupes", &[DeadLetter, Acknowledge])
        },
        Strategy {
            steps: vec![Fetch, Begin, Record, Apply, StoreOffset, Commit],
            ..Strategy::poison("dlq-row-with-offset", &[Begin, DeadLetterRow, StoreOffset, Commit])
        },
        Strategy {
            bracket: Bracket::Broker,
            steps: vec![Fetch, Apply, Acknowledge],
            effect: Effect::Set,
            ..Strategy::poison("broker-transaction", &[Begin, DeadLetter, Acknowledge, Commit])
        },
    ]
}

/// Returns the rows of the consumer matrix: [`strategies`], plus a row that runs the steps of `set` on two updates, where a late
/// duplicate restores the old balance. Stored links have that row as `set-two_fak_`, a custom order of `set-two`.
pub fn matrix_strategies() -> Vec<Strategy> {
    let mut rows = Vec::new();
    for strategy in strategies() {
        if strategy.name == "set-two" {
            rows.push(Strategy { steps: vec![Fetch, Apply, Acknowledge], ..strategy.clone() });
        }
        rows.push(strategy);
    }
    rows
}
