//! What is still asked of a person about a record: one question at a time, and only those that can change its decision.
//!
//! A question is a fact that a gate lacks. None is dropped, merged or assumed: `decide` alone says REDRIVE, and it needs them all.
//! Once a gate is known not to hold, no answer to another one changes the decision, so nothing more is asked.

use crate::decide::{Decision, Judged, Why, is_support_known};
use crate::format::Nature;
use crate::message::Message;
use crate::policy::{Policy, Statement};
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

/// Says which question about a record is next, and how many can still change its decision.
///
/// `decision` is that of the same record on the same terms.
pub(crate) fn inquire(record: &Message, policy: &Policy, said: &Statement, decision: &Decision) -> Inquiry {
    let mut open = Vec::new();
    let mut asked = None;
    let mut settled = None;
    for judged in &decision.gates {
        if judged.holds == Some(true) {
            continue;
        }
        let before = open.len();
        if judged.holds.is_none() {
            missing(judged, record, policy, said, &mut open);
        }
        // What no answer can open is settled, too: another export may show it.
        let place = if open.len() == before { &mut settled } else { &mut asked };
        place.get_or_insert(judged);
    }
    let count = u32::try_from(open.len()).unwrap_or(u32::MAX);
    let standing = match (settled, asked) {
        (Some(_), _) => Standing::Hold,
        (None, Some(_)) => Standing::Open,
        (None, None) => Standing::Redrive,
    };
    let at = settled.or(asked);
    let light = |judged: &Judged| match (judged.holds, standing) {
        (Some(true), _) => Light::Passed,
        (_, Standing::Hold) if at.is_some_and(|at| at.gate == judged.gate) => Light::Stopped,
        (Some(false), _) => Light::Stopped,
        (None, Standing::Hold) => Light::Moot,
        (None, _) if at.is_some_and(|at| at.gate == judged.gate) => Light::Asked,
        (None, _) => Light::Open,
    };
    let lights = decision.gates.iter().map(light).collect();
    let (left, moot) = if settled.is_some() { (0, count) } else { (count, 0) };
    if settled.is_some() {
        open.clear();
    }
    Inquiry {
        standing,
        next: open.first().copied(),
        left,
        moot,
        gate: at.map(|at| at.gate),
        why: at.map(|at| at.why),
        lights,
        open,
    }
}

/// Adds the facts that an unknown gate lacks; none where no person can state them.
fn missing(
    judged: &Judged,
    record: &Message,
    policy: &Policy,
    said: &Statement,
    questions: &mut Vec<Question>,
) {
    let mut ask = |question: Question, is_missing: bool| {
        if is_missing {
            questions.push(question);
        }
    };
    let why = judged.why;
    match judged.gate {
        Gate::Quarantined => ask(Question::Dead, record.nature == Nature::Message),
        Gate::Approval => ask(Question::Approval, true),
        Gate::Remediation | Gate::Schema => {
            ask(Question::Fix, said.fixed.is_none());
            ask(Question::Schema, !is_support_known(record, policy, said));
        }
        Gate::KnownEffect => ask(Question::Effect, true),
        Gate::Age => {
            let is_creation =
                matches!(why, Why::CreationUnknown | Why::CreationAhead | Why::YoungSinceSentAgain);
            ask(Question::Creation, is_creation);
            ask(Question::TimeToLive, policy.ttl_seconds.is_none());
        }
        Gate::Identity => ask(Question::Operation, true),
        Gate::Body => {
            let is_encoding = matches!(why, Why::TextOrBase64 | Why::NotBase64);
            let is_stated = said.original_sha256.is_some() || said.original_canonical.is_some();
            ask(Question::Encoding, is_encoding);
            // A deletion and a body that the export lacks have no bytes that a hash could be of.
            let has_bytes = !matches!(why, Why::Tombstone | Why::NoBody);
            ask(Question::Original, has_bytes && !(is_encoding && is_stated));
        }
        Gate::RedriveBudget => {
            let is_unknown = matches!(why, Why::RedrivesUnknown | Why::LedgerBelowTheEvidence);
            ask(Question::Redrives, is_unknown);
            ask(Question::RedriveBudget, policy.redrive_budget.is_none());
        }
    }
}
