//! The text of the evidence: a message, its attempts, and its rows in the report and the database.

use crate::generate::scenario::{ErrorId, Failure, Minute, Scenario, Status, clock};
use crate::generate::vocabulary::moves_money;
use crate::grade::finding::FindingKind;
use crate::play::action::count;
use crate::play::evidence::ProviderAnswer;
use crate::play::world::{Place, World};
use serde::Serialize;

/// The attempts before a message is dead-lettered.
pub(crate) const MAX_RECEIVE_COUNT: u32 = 3;

// The purposes of hashes.
const MESSAGE_ID: u64 = 1;
const AMOUNT: u64 = 2;
const CUSTOMER: u64 = 3;
const SECOND: u64 = 4;

/// A message as a broker's console shows it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MessageView {
    /// The broker's ID, which differs between copies.
    pub message_id: String,
    /// The business ID.
    pub operation_id: String,
    /// The body, as JSON.
    pub body: String,
    /// When it was published.
    pub created_at: String,
    /// The time of each failed attempt.
    pub attempts: Vec<String>,
    /// The latest attempt's error.
    pub error: &'static str,
    /// Its age in minutes.
    pub age: u32,
    /// Its TTL in minutes.
    pub ttl: u32,
    /// How many other messages have its operation ID.
    pub copies: u32,
    /// How often its operation was redriven.
    pub redrives: u32,
}

/// An operation in the provider's records or our database.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Row {
    /// The business ID.
    pub operation_id: String,
    /// When it was requested.
    pub time: String,
    /// The system's own word for its status.
    pub status: String,
    /// Empty if it moves no money.
    pub amount: String,
}

impl Scenario {
    pub(crate) fn operation_id(&self, message: usize) -> String {
        format!("{}-{}", self.kind(message).prefix, 4100 + self.messages[message].operation)
    }

    pub(crate) fn message_id(&self, message: usize) -> String {
        let digits = format!(
            "{:016x}{:016x}",
            self.hash(MESSAGE_ID, message),
            self.hash(MESSAGE_ID, message + 0x1_0000)
        );
        format!(
            "{}-{}-4{}-a{}-{}",
            &digits[..8],
            &digits[8..12],
            &digits[13..16],
            &digits[17..20],
            &digits[20..]
        )
    }

    fn amount(&self, message: usize) -> Option<String> {
        let facts = &self.messages[message];
        let is_baht = facts.segment == 0 || self.is_agent();
        let tens = 5 + self.hash(AMOUNT, facts.operation) % if is_baht { 290 } else { 12 };
        self.kind(message).has_amount.then(|| format!("{}.00", tens * 10 - 1))
    }

    /// The amount and currency that a message type or a tool moves; empty if it moves none.
    pub(crate) fn money(&self, message: usize, effect: &str) -> String {
        let currency =
            if self.is_agent() { "THB" } else { self.vocabulary().segments[self.messages[message].segment] };
        self.amount(message)
            .filter(|_| moves_money(effect))
            .map_or_default(|amount| format!("{amount} {currency}"))
    }

    pub(crate) fn customer(&self, message: usize) -> String {
        format!("cus-{}", 10_000 + self.hash(CUSTOMER, self.messages[message].operation) % 90_000)
    }

    pub(crate) fn body(&self, message: usize) -> String {
        let (facts, words) = (&self.messages[message], self.vocabulary());
        format!(
            r#"{{"type": "{}", "operation_id": "{}", "customer": "{}", {}"{}": "{}"}}"#,
            self.kind(message).name,
            self.operation_id(message),
            self.customer(message),
            self.amount(message).map_or_default(|amount| format!(r#""amount": "{amount}", "#)),
            words.segment_field,
            words.segments[facts.segment],
        )
    }

    /// The provider's own word for an answer; empty if it has no row.
    pub(crate) fn provider_word(&self, message: usize, answer: ProviderAnswer) -> String {
        match answer {
            ProviderAnswer::Executed => self.kind(message).executed.to_owned(),
            ProviderAnswer::NotExecuted => format!("not_{}", self.kind(message).executed),
            ProviderAnswer::NoRow => String::new(),
        }
    }

    pub(crate) fn database_word(&self, message: usize, status: Status) -> &'static str {
        match status {
            Status::Pending => self.kind(message).pending,
            Status::Cancelled => "cancelled",
            Status::DoneBySupport => "done_by_support",
            Status::Completed => "completed",
        }
    }

    pub(crate) fn row(&self, message: usize, time: Minute, status: String) -> Row {
        let amount = self.amount(message).unwrap_or_default();
        Row { operation_id: self.operation_id(message), time: clock(time), status, amount }
    }
}

/// One failed attempt.
#[derive(Clone, Copy)]
pub(crate) struct Attempt {
    pub(crate) number: u32,
    pub(crate) at: Minute,
    pub(crate) error: ErrorId,
    pub(crate) failure: Failure,
}

impl World {
    /// A message's failed attempts. A timeout is dead-lettered at once, because a retry could repeat the call. Every exception
    /// has the same receive count, which would otherwise reveal whether it came after the call.
    pub(crate) fn attempts(&self, message: usize) -> Vec<Attempt> {
        let (cohort, record) = (self.scenario.cohort(message), &self.records[message]);
        let receives = if cohort.failure == Failure::Timeout { 1 } else { MAX_RECEIVE_COUNT };
        let at = self.scenario.messages[message].failed_at;
        let mut attempts: Vec<Attempt> = (1..=receives)
            .map(|number| Attempt { number, at, error: cohort.error, failure: cohort.failure })
            .collect();
        let failure = match record.failure {
            Some(FindingKind::NotFixed) => Some(cohort.failure),
            Some(FindingKind::PartialFix) => Some(Failure::BeforeCall),
            Some(FindingKind::RateLimit) => Some(Failure::Timeout),
            _ => None,
        };
        if let (Place::Held, Some(failure), Some(sent_at)) = (record.place, failure, record.sent_at) {
            attempts.push(Attempt { number: receives + 1, at: sent_at + 1, error: record.error, failure });
        }
        attempts
    }

    pub(crate) fn message_view(&self, message: usize) -> MessageView {
        let scenario = &self.scenario;
        let created_at = scenario.messages[message].created_at;
        MessageView {
            message_id: scenario.message_id(message),
            operation_id: scenario.operation_id(message),
            body: scenario.body(message),
            created_at: clock(created_at),
            attempts: self
                .attempts(message)
                .iter()
                .map(|attempt| self.timestamp(message, attempt, 0))
                .collect(),
            error: scenario.vocabulary().errors[self.records[message].error],
            age: self.now - created_at,
            ttl: scenario.cohort(message).ttl,
            copies: count(self.copies(message).count() - 1),
            redrives: self.operation(message).redrives,
        }
    }

    pub(crate) fn timestamp(&self, message: usize, attempt: &Attempt, offset: u32) -> String {
        let backoff = (attempt.number - 1) % MAX_RECEIVE_COUNT * 12;
        format!(
            "{}:{:02}",
            clock(attempt.at),
            self.scenario.hash(SECOND, message) % 15 + u64::from(backoff + offset)
        )
    }
}
