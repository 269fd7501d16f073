//! What is still asked of a person about a record: one question at a time, and only those that can change its decision.
//!
//! A question is a fact that a gate lacks. None is dropped, merged or assumed: `evaluate` alone says REDRIVE, and it needs them all.
//! Once a gate is known not to hold, no answer to another one changes the decision, so nothing more is asked.

use crate::decide::is_support_known;
use crate::{Message, Nature, Policy, Reason, Statement, Why};
use lifecycle::Gate;
use serde::Serialize;

/// A fact that only a person can state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Question {
    /// Whether it lies among the dead letters and nowhere else.
    Dead,
    /// Whether its redrive is approved.
    Approval,
    /// Whether the cause is fixed.
    Fix,
    /// Whether the consumer supports its schema.
    Schema,
    /// Whether a redrive would repeat what the earlier tries did outside.
    Effect,
    /// When it was created.
    Creation,
    /// How long such a message is of use.
    TimeToLive,
    /// Which field names the operation.
    Operation,
    /// Whether the body is printed as text or as base64.
    Encoding,
    /// What the original bytes were.
    Original,
    /// How often it was redriven.
    Redrives,
    /// How often it may be redriven.
    RedriveBudget,
}

impl Question {
    /// Whether one answer can hold for many records; a hash or a time of creation is of one alone.
    pub fn is_shared(self) -> bool {
        !matches!(self, Question::Original | Question::Creation)
    }
}

/// How a decision stands.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    /// Every gate passes.
    Redrive,
    /// It holds so far: an answer can change that.
    Open,
    /// It holds, whatever is answered to what is still open.
    Hold,
}

/// How a gate stands among the questions.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Light {
    /// It is known to hold.
    Passed,
    /// It decides the hold.
    Stopped,
    /// The next question is about it.
    Asked,
    /// It will be asked about.
    Open,
    /// It is unknown, and no longer matters.
    Moot,
}

/// What is still asked about a record.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Inquiry {
    /// How the decision stands.
    pub standing: Standing,
    /// The next question; absent when no answer changes the decision.
    pub next: Option<Question>,
    /// How many questions can still change the decision, the next one included. An answer can open another one.
    pub left: u32,
    /// How many are unanswered and no longer matter.
    pub moot: u32,
    /// The gate that the next question is about, or that decides the hold.
    pub gate: Option<Gate>,
    /// Why that gate stands as it does.
    pub why: Option<Why>,
    /// The eight gates, in order.
    pub lights: Vec<Light>,
    /// The questions that are left, in order.
    #[serde(skip)]
    pub open: Vec<Question>,
}

impl Inquiry {
    /// Finds the next question, and how many can still change the verdict.
    pub(crate) fn from_gates(gates: impl Iterator<Item = (Gate, GateState)> + Clone) -> Self {
        let mut blocking = gates.clone().filter(|(_, state)| state.passes != Some(true));
        let mut open: Vec<Question> =
            blocking.clone().flat_map(|(_, state)| state.questions).flatten().collect();
        // An unknown gate that no answer can open also settles the hold; only another export could change it.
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
        let (gate, why) = deciding.map(|(gate, state)| (gate, state.reason.into())).unzip();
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

/// A gate's result without its evidence, which many messages can share.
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

/// The facts that an unknown gate lacks and that a person can state.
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
        Gate::Age => [
            matches!(reason, Reason::CreationUnknown | Reason::CreationAhead | Reason::YoungSinceSentAgain)
                .then_some(Question::Creation),
            policy.ttl_seconds.is_none().then_some(Question::TimeToLive),
        ],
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
