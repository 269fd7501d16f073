//! Finds the questions to ask the user about a message: one at a time, and only those that can change the decision.
//!
//! Each question is a fact that a gate lacks. None is skipped, merged or assumed: only `evaluate` allows a redrive, and it needs
//! them all. Once a gate is known to fail, no other answer can change the decision, so nothing more is asked.

use crate::decide::gates::remediation::is_support_known;
use crate::{Message, Nature, Policy, Reason, Statement};
use lifecycle::Gate;
use serde::Serialize;

/// A fact that the user must supply.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Question {
    /// Whether the message is in a dead-letter queue and nowhere else.
    Dead,
    /// Whether the redrive is approved.
    Approval,
    /// Whether the cause of the failure is fixed.
    Fix,
    /// Whether the consumer supports the message's schema.
    Schema,
    /// Whether a redrive would repeat a side effect of an earlier attempt.
    Effect,
    /// Whether it is expected that an evidence file, a path or a spelling in a rule matches no message.
    Unmatched,
    /// When the message was created.
    Creation,
    /// The message's time to live (TTL).
    TimeToLive,
    /// Whether the message is still wanted, although its RabbitMQ expiration has passed.
    Expiration,
    /// Which field has the operation ID.
    Operation,
    /// Whether the side effects of the operation's copies in different source queues are independent.
    Independence,
    /// Whether the body is printed as text or as base64.
    Encoding,
    /// Whether the body is the original one, as shown by its hash.
    Original,
    /// How many times the message was redriven.
    Redrives,
    /// How many redrives are allowed.
    RedriveBudget,
}

/// The status of a decision.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    /// Every gate passes.
    Redrive,
    /// The message is held for now, but an answer can change that.
    Open,
    /// The message is held, regardless of any remaining answers.
    Hold,
}

/// The status of one gate while questions are being answered.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Light {
    /// The gate's condition is met.
    Passed,
    /// The gate holds the message, and no remaining answer can change that.
    Stopped,
    /// The next question is about this gate.
    Asked,
    /// A later question is about this gate.
    Open,
    /// The gate's result is unknown, but no longer matters.
    Moot,
}

/// The open questions about a message, and the status of each gate.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Inquiry {
    /// The status of the decision.
    pub standing: Standing,
    /// The next question; absent if no answer can change the decision.
    pub next: Option<Question>,
    /// How many questions can still change the decision, including the next one. An answer can raise a new question.
    pub left: u32,
    /// How many questions are unanswered but no longer matter.
    pub moot: u32,
    /// The gate that the next question is about, or that holds the message.
    pub gate: Option<Gate>,
    /// Why that gate does not pass.
    pub why: Option<Reason>,
    /// The status of each of the eight gates, in order.
    pub lights: Vec<Light>,
    /// The remaining questions, in order.
    #[serde(skip)]
    pub open: Vec<Question>,
}

impl Inquiry {
    /// Finds the next question, and how many can still change the verdict.
    pub(crate) fn from_gates(gates: impl Iterator<Item = (Gate, GateState)> + Clone) -> Self {
        let mut blocking = gates.clone().filter(|(_, state)| state.passes != Some(true));
        let mut open: Vec<Question> =
            blocking.clone().flat_map(|(_, state)| state.questions).flatten().collect();
        // An unknown gate with no question to ask also makes the hold final. Only another export could change it.
        let settled = blocking.clone().find(|(_, state)| state.questions == [None; 2]);
        let deciding = settled.or_else(|| blocking.next());
        let count = u32::try_from(open.len()).unwrap_or(u32::MAX);
        let (standing, left, moot) = match (settled, deciding) {
            (Some(_), _) => (Standing::Hold, 0, count),
            (None, Some(_)) => (Standing::Open, count, 0),
            (None, None) => (Standing::Redrive, 0, 0),
        };
        if settled.is_some() {
            open.clear();
        }
        let (gate, why) = deciding.map(|(gate, state)| (gate, state.reason)).unzip();
        let lights = gates.map(|(it, state)| match (state.passes, standing, gate == Some(it)) {
            (Some(true), ..) => Light::Passed,
            (Some(false), ..) | (None, Standing::Hold, true) => Light::Stopped,
            (None, Standing::Hold, false) => Light::Moot,
            (None, _, true) => Light::Asked,
            (None, _, false) => Light::Open,
        });
        Inquiry {
            standing,
            next: open.first().copied(),
            left,
            moot,
            gate,
            why,
            lights: lights.collect(),
            open,
        }
    }
}

/// A gate's result without its evidence, so that many messages can share it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct GateState {
    pub(crate) passes: Option<bool>,
    pub(crate) reason: Reason,
    pub(crate) questions: [Option<Question>; 2],
}

impl GateState {
    pub(crate) fn new(
        gate: Gate,
        passes: Option<bool>,
        reason: Reason,
        message: &Message,
        policy: &Policy,
        said: &Statement,
    ) -> Self {
        let questions =
            if passes.is_none() { missing(gate, reason, message, policy, said) } else { [None; 2] };
        GateState { passes, reason, questions }
    }

    /// Whether an answer can change the result.
    pub(crate) fn is_open(self) -> bool {
        self.questions != [None; 2]
    }

    pub(crate) fn failed(reason: Reason) -> Self {
        GateState { passes: Some(false), reason, questions: [None; 2] }
    }
}

/// The questions whose answers an unknown gate needs.
fn missing(
    gate: Gate,
    reason: Reason,
    message: &Message,
    policy: &Policy,
    said: &Statement,
) -> [Option<Question>; 2] {
    match gate {
        Gate::Quarantined => [(message.nature == Nature::Message).then_some(Question::Dead), None],
        Gate::Approval => [Some(Question::Approval), None],
        Gate::Remediation | Gate::Schema => [
            said.fixed.is_none().then_some(Question::Fix),
            (!is_support_known(message, policy, said)).then_some(Question::Schema),
        ],
        Gate::KnownEffect => [Some(Question::Effect), None],
        Gate::Age if reason == Reason::ExpirationPassed => [Some(Question::Expiration), None],
        Gate::Age => [
            matches!(reason, Reason::CreationUnknown | Reason::CreationAhead | Reason::YoungSinceSentAgain)
                .then_some(Question::Creation),
            policy.ttl_seconds.is_none().then_some(Question::TimeToLive),
        ],
        Gate::Identity if reason == Reason::IndependenceUnknown => [Some(Question::Independence), None],
        Gate::Identity => [Some(Question::Operation), None],
        Gate::Body => {
            let is_encoding = matches!(reason, Reason::TextOrBase64 | Reason::NotBase64);
            let is_stated = said.original_sha256.is_some() || said.original_canonical.is_some();
            // A tombstone and a missing body have no bytes to hash.
            let has_bytes = !matches!(reason, Reason::Tombstone | Reason::NoBody);
            [
                is_encoding.then_some(Question::Encoding),
                (has_bytes && !(is_encoding && is_stated)).then_some(Question::Original),
            ]
        }
        Gate::RedriveBudget => [
            matches!(
                reason,
                Reason::RedrivesUnknown
                    | Reason::LedgerBelowTheEvidence
                    | Reason::LedgerUnreadable
                    | Reason::LedgerSameBody
            )
            .then_some(Question::Redrives),
            policy.redrive_budget.is_none().then_some(Question::RedriveBudget),
        ],
    }
}
