//! The decision functions on [`Record`], as adapters. A later [`Reason`](crate::Reason) becomes the closest [`Why`].

use crate::decide::evaluate;
use crate::decide::identity::{BatchEvidence, operation_of};
use crate::decide::intern::Interner;
use crate::decide::question::GateState;
use crate::decide::siblings::{Fingerprint, compare, copies};
use crate::evidence::scope::Scope;
use crate::{
    Basis, Batch, Beside, Deletion, Inquiry, Ledger, LedgerMatches, Message, Policy, Record, Statement,
    Verdict, Why, Word,
};
use lifecycle::Gate;
use serde::Serialize;

/// The decision on a record.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Decision {
    /// The eight gates, in order.
    pub gates: Vec<Judged>,
    /// The first that does not pass; absent when all do.
    pub stopped: Option<Gate>,
    /// The code that the record is held with.
    #[cfg_attr(feature = "types", ts(as = "Option<lifecycle::HoldReason>"))]
    pub reason: Option<&'static str>,
    /// The operation, where its path is chosen.
    pub operation: Option<String>,
    /// Age in seconds, where the creation is known; negative when it lies ahead.
    pub age_seconds: Option<i64>,
    /// Redrives so far, where they are known.
    pub redrives: Option<u32>,
    /// Redrives after this one; only when every gate passes.
    pub redrives_after: Option<u32>,
    /// Redrives allowed, where that is said.
    pub redrive_budget: Option<u32>,
    /// When the broker deletes it, where that is known.
    pub deletion: Option<Deletion>,
    /// How many records of the paste have its ordering key and come after it: they wait while it is held.
    pub waiting: u32,
}

/// A gate, what became of it, and what it stands on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Judged {
    /// Which.
    pub gate: Gate,
    /// What became of it.
    pub verdict: lifecycle::Verdict,
    /// Whether its condition is known to hold, or not to; absent when unknown.
    pub holds: Option<bool>,
    /// What its fact stands on.
    pub basis: Basis,
    /// Why.
    pub why: Why,
    /// The field that shows it, where one does.
    pub path: Option<String>,
    /// Who states it and from what, where a person does.
    pub said: Option<Word>,
}

impl From<&Verdict> for Decision {
    fn from(verdict: &Verdict) -> Self {
        verdict.clone().into()
    }
}

impl From<Verdict> for Decision {
    fn from(verdict: Verdict) -> Self {
        let gates = verdict.gates.into_iter().map(|it| Judged {
            gate: it.gate,
            verdict: it.status,
            holds: it.passes,
            basis: it.basis,
            why: it.reason.into(),
            path: it.path,
            said: it.author,
        });
        Decision {
            gates: gates.collect(),
            stopped: verdict.stopped,
            reason: verdict.hold_code,
            operation: verdict.operation,
            age_seconds: verdict.age_seconds,
            redrives: verdict.redrives,
            redrives_after: verdict.redrives_after,
            redrive_budget: verdict.redrive_budget,
            deletion: verdict.deletion,
            waiting: verdict.waiting,
        }
    }
}

/// Evaluates the redrive gates for one record. Apply a stated body encoding first, with [`Record::answer`].
///
/// New code should use [`analyze`](crate::analyze()).
pub fn decide(
    record: &Record,
    policy: &Policy,
    said: &Statement,
    ledger: &Ledger,
    beside: Beside,
) -> Decision {
    let scope = Scope { statement: said.clone(), ..Scope::default() };
    evaluate(&Message::from(record), policy, &scope, Some(ledger), beside, BatchEvidence::default(), true)
        .into()
}

/// The questions that can still change `decision`, which must come from the same record, policy and statements.
pub fn inquire(record: &Record, policy: &Policy, said: &Statement, decision: &Decision) -> Inquiry {
    let message = Message::from(record);
    let state =
        |it: &Judged| (it.gate, GateState::new(it.gate, it.holds, it.why.into(), &message, policy, said));
    Inquiry::from_gates(decision.gates.iter().map(state))
}

/// How each record relates to the others, in order. The same operation at two consumers is two deliveries.
pub fn siblings(records: &[Record], policy: &Policy) -> Vec<Beside> {
    let mut strings = Interner::default();
    let fingerprint = |message: Message| {
        Fingerprint::new(&message, operation_of(&message, policy).as_deref(), false, &mut strings)
    };
    let fingerprints: Vec<_> = records.iter().map(Message::from).map(fingerprint).collect();
    let fingerprints = Vec::from_iter(&fingerprints);
    compare(&fingerprints, &copies(&fingerprints))
}

impl Batch {
    /// Groups records by their inquiries, which are in the same order.
    pub fn of(records: &[Record], inquiries: &[Inquiry]) -> Batch {
        Batch::new(
            inquiries,
            records.iter().filter_map(|record| Some(record.schemas.first()?.value.as_str())),
        )
    }
}

impl Ledger {
    /// Counts the entries that name an operation of these records. No match often means a wrong file or a wrong operation ID path.
    pub fn matches(&self, records: &[Record], policy: &Policy) -> LedgerMatches {
        self.count_matches(
            records
                .iter()
                .filter_map(|record| Some(operation_of(&Message::from(record), policy)?.value.clone())),
        )
    }
}
