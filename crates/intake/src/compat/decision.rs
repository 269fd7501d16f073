//! The backward-compatible decision API on [`Record`]. A newer [`Reason`](crate::Reason) maps to the closest [`Why`].

use crate::decide::copies::Copies;
use crate::decide::evaluate::evaluate;
use crate::decide::fingerprint::Fingerprint;
use crate::decide::identity::{BatchEvidence, operation_of};
use crate::decide::intern::Interner;
use crate::decide::question::GateState;
use crate::decide::siblings::compare;
use crate::decide::subject::{Purpose, Subject};
use crate::evidence::scope::Scope;
use crate::{
    Basis, Batch, Beside, Deletion, Inquiry, Ledger, LedgerMatches, Message, Policy, Record, Statement,
    Verdict, Why, Word,
};
use lifecycle::Gate;
use serde::Serialize;

/// Whether a record can be redriven, and the result at each gate.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Decision {
    /// The eight gates, in order.
    pub gates: Vec<Judged>,
    /// The first gate that does not pass; absent if the record can be redriven.
    pub stopped: Option<Gate>,
    /// That gate's hold code, such as `approval_required`.
    #[cfg_attr(feature = "types", ts(as = "Option<lifecycle::HoldReason>"))]
    pub reason: Option<&'static str>,
    /// The operation ID, if its path is set and has a value.
    pub operation: Option<String>,
    /// The age in seconds, if the creation time is known; negative if that is in the future.
    pub age_seconds: Option<i64>,
    /// The number of earlier redrives, if known.
    pub redrives: Option<u32>,
    /// The redrive count including this redrive; present only if every gate passes.
    pub redrives_after: Option<u32>,
    /// The number of redrives allowed, if set.
    pub redrive_budget: Option<u32>,
    /// When the broker deletes the message, if known.
    pub deletion: Option<Deletion>,
    /// How many later records have the same ordering key and consumer, and so are blocked while this one is held.
    pub waiting: u32,
}

/// One gate's result and its evidence.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Judged {
    /// The gate that was evaluated.
    pub gate: Gate,
    /// Whether the gate passed, stopped the message or was not reached.
    pub verdict: lifecycle::Verdict,
    /// Whether the gate's condition is met; absent if unknown.
    pub holds: Option<bool>,
    /// Where the evidence comes from.
    pub basis: Basis,
    /// Why the condition is met, not met or unknown.
    pub why: Why,
    /// The path of the field that has the evidence, if any.
    pub path: Option<String>,
    /// The author and source of the statement, if the evidence is a user's statement.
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
    let message = Message::from(record);
    let subject = Subject::new(&message, policy, &scope, Purpose::Report);
    evaluate(&subject, Some(ledger), beside, BatchEvidence::default()).into()
}

/// The questions that can still change `decision`, which must come from the same record, policy and statements.
pub fn inquire(record: &Record, policy: &Policy, said: &Statement, decision: &Decision) -> Inquiry {
    let message = Message::from(record);
    let state =
        |it: &Judged| (it.gate, GateState::new(it.gate, it.holds, it.why.into(), &message, policy, said));
    Inquiry::from_gates(decision.gates.iter().map(state))
}

/// Finds each record's duplicates and ordering context, in order. One operation at two consumers is not a duplicate.
pub fn siblings(records: &[Record], policy: &Policy) -> Vec<Beside> {
    let mut strings = Interner::default();
    let fingerprint = |message: Message| {
        Fingerprint::new(&message, operation_of(&message, policy).as_deref(), false, &mut strings)
    };
    let fingerprints: Vec<_> = records.iter().map(Message::from).map(fingerprint).collect();
    let fingerprints = Vec::from_iter(&fingerprints);
    compare(&fingerprints, &Copies::find(&fingerprints))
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
