//! Turns the evidence about one message into its verdict.

use crate::decide::MICROS;
use crate::decide::deadlines::{deadline, deletion};
use crate::decide::gates::Findings;
use crate::decide::gates::age::creation_time;
use crate::decide::grounds::Grounds;
use crate::decide::history::History;
use crate::decide::identity::{BatchEvidence, label};
use crate::decide::siblings::BatchContext;
use crate::decide::subject::{Purpose, Subject};
use crate::{GateResult, Ledger, Verdict, Word};
use lifecycle::{Fact, Gate, GateSet, REDRIVE_GATES, walk};

/// Evaluates the redrive gates in order. The first that is not known to pass stops the message.
///
/// `context` and `batch` are what the export's other messages say about this one.
pub(crate) fn evaluate(
    subject: &Subject<'_>,
    ledger: Option<&Ledger>,
    context: BatchContext,
    mut batch: BatchEvidence,
) -> Verdict {
    let history = History::new(subject, ledger);
    batch.in_other_queue |= history.was_sent_to_other_queue;

    let mut findings = Findings::collect(subject, &history);
    // A hold replaces the count in the evidence, so read it first.
    let redrives = if_known(findings.evidence.redrives);
    for gate in REDRIVE_GATES {
        let recorded = hold_by_rules_or_ledger(gate, subject, &history);
        let reason = recorded.unwrap_or(*findings.grounds(gate)).why;
        if let Some(why) = context.sibling.fails(gate, reason, batch.copies) {
            let id_path = subject.operation().map_or("", |it| it.path.as_str());
            findings.fail(gate, Grounds::shown(why, id_path));
        } else if let Some(grounds) = recorded {
            findings.fail(gate, grounds);
        } else {
            apply_batch_evidence(gate, subject, batch, &mut findings);
        }
    }
    let (gates, stopped) = gate_results(findings, subject.purpose);

    let Subject { message, policy, scope, .. } = *subject;
    let created = creation_time(message, &scope.statement);
    let (operation, label) = match subject.purpose {
        Purpose::Row => (None, None),
        Purpose::Report => (subject.operation_id().map(str::to_owned), substitute_id(subject, &history)),
    };
    Verdict {
        gates,
        stopped,
        hold_code: stopped.map(|gate| gate.reason().code()),
        operation,
        label,
        created,
        age_seconds: created.map(|created| policy.now.saturating_sub(created).div_euclid(MICROS)),
        deadline: deadline(subject, created, history.lineage.map(|it| it.first_sent_at)),
        deletion: deletion(message, policy),
        redrives,
        redrives_after: if stopped.is_none() { redrives.map(|it| it.saturating_add(1)) } else { None },
        redrive_budget: policy.redrive_budget,
        waiting: context.waiting,
        failed_again: history.has_failed_again(),
        independent_queues: scope.statement.independent_queues.as_ref().is_some_and(|it| it.value),
        copy_of: history.possible_original.map(|it| Box::new((it.operation.clone(), it.at))),
        is_assumed_copy: history.is_assumed_copy(),
        holds_copies: history.holds_copies,
        checks_copies: subject.purpose == Purpose::Report && history.can_script_check_copies(subject),
        exact_payload: history.exact_payload,
    }
}

/// Why `gate` fails whatever is stated: rules or evidence rows contradict each other, or the ledger holds the message.
fn hold_by_rules_or_ledger(
    gate: Gate,
    subject: &Subject<'_>,
    history: &History<'_>,
) -> Option<Grounds<'static>> {
    if let Some(why) = subject.scope.conflict(gate) {
        return Some(Grounds::supplied(why, None));
    }
    let why = history.holds(gate, subject.policy)?;
    Some(Grounds::supplied(why, Some("ledger")))
}

/// Applies what the whole export says about a gate that nothing else holds. That can stop a gate, but never make one pass.
fn apply_batch_evidence<'a>(
    gate: Gate,
    subject: &Subject<'a>,
    batch: BatchEvidence,
    findings: &mut Findings<'a>,
) {
    let independent = subject.scope.statement.independent_queues.as_ref();
    if let Some((passes, why)) = batch.holds(gate, independent.map(|it| it.value))
        && gate.holds(&findings.evidence) == Fact::Known(true)
    {
        let fact = passes.map_or(Fact::Unknown, Fact::Known);
        match gate {
            Gate::Identity => findings.evidence.operation_id_intact = fact,
            _ => findings.evidence.effect_known = fact,
        }
        *findings.grounds(gate) = match (passes, independent) {
            (Some(_), Some(statement)) => Grounds::given(why, statement),
            _ => Grounds::unknown(why),
        };
        return;
    }
    // With a copy in another queue, the gate relies on the statement about independence, so it names that author.
    let needs_independence = gate == Gate::Identity && batch.in_other_queue;
    if needs_independence && let Some(statement) = independent {
        let grounds = findings.grounds(gate);
        grounds.said = grounds.said.or(Grounds::given(grounds.why, statement).said);
    }
}

/// Each gate's result, and the first gate that does not pass.
fn gate_results(mut findings: Findings<'_>, purpose: Purpose) -> (Vec<GateResult>, Option<Gate>) {
    let evidence = findings.evidence;
    let mut gates = Vec::with_capacity(REDRIVE_GATES.len());
    let stopped = walk(&REDRIVE_GATES, GateSet::NONE, &evidence, |gate, status| {
        let Grounds { basis, why, path, said } = *findings.grounds(gate);
        let passes = if_known(gate.holds(&evidence));
        let mut result = GateResult { gate, status, passes, basis, reason: why, path: None, author: None };
        if purpose == Purpose::Report {
            result.path = path.map(str::to_owned);
            result.author =
                said.map(|(who, source, when)| Word { who: who.to_owned(), source: source.to_owned(), when });
        }
        gates.push(result);
    });
    (gates, stopped)
}

/// The name that a plan gives to a message that is its own operation. One that came back from a send keeps that send's name.
fn substitute_id(subject: &Subject<'_>, history: &History<'_>) -> Option<String> {
    if !subject.is_own_operation {
        return None;
    }
    match history.lineage {
        Some(lineage) => Some(lineage.operation.to_owned()),
        None => Some(label(subject.message)),
    }
}

fn if_known<T>(fact: Fact<T>) -> Option<T> {
    match fact {
        Fact::Known(value) => Some(value),
        Fact::Unknown => None,
    }
}
