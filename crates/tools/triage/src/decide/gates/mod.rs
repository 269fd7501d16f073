//! Collects the evidence that one message has for each gate. The gates' rules are in `lifecycle`.

mod quarantined;
mod approval;
pub(super) mod remediation;
mod known_effect;
pub(super) mod age;
mod identity;
mod body;
mod redrive_budget;

use crate::Reason;
use crate::decide::grounds::Grounds;
use crate::decide::history::History;
use crate::decide::subject::Subject;
use lifecycle::{Evidence, Fact, Gate, StateName};

/// The facts that the gates judge, and the grounds of each gate's facts.
pub(super) struct Findings<'a> {
    pub(super) evidence: Evidence,
    quarantined: Grounds<'a>,
    approval: Grounds<'a>,
    remediation: Grounds<'a>,
    known_effect: Grounds<'a>,
    age: Grounds<'a>,
    identity: Grounds<'a>,
    body: Grounds<'a>,
    redrive_budget: Grounds<'a>,
}

impl<'a> Findings<'a> {
    /// What the export, the statements and the ledger's counts say about the message itself.
    pub(super) fn collect(subject: &Subject<'a>, history: &History<'_>) -> Self {
        let Subject { message, policy, scope, .. } = *subject;
        let said = &scope.statement;

        let in_ledger = history.entry.map(|it| it.redrives);
        let (mut redrives, mut redrive_budget) = redrive_budget::redrives(message, policy, said, in_ledger);
        // A leftover is not the copy that was sent, so it still has its first timestamp and digest.
        let was_redriven = matches!(redrives, Fact::Known(1..)) && !history.is_leftover;
        if let Some(why) = history.why_count_is_unknown(scope)
            && redrive_budget.why != Reason::BudgetUsedUp
        {
            redrives = Fact::Unknown;
            redrive_budget = Grounds::shown(why, "ledger").of_unknown();
        }

        // Use the later time, so that a statement cannot end a deduplication window early.
        let stated_send = said.last_sent.as_ref().map(|it| it.value);
        let last_sent = stated_send.max(history.entry.and_then(|it| it.last));

        let (state, quarantined) = quarantined::state(message, said);
        let (approved, approval) = approval::is_approved(message, said);
        let (remediation_fixed, schema_supported, remediation) =
            remediation::is_fixed_and_supported(message, policy, said, last_sent);
        let (effect_known, known_effect) = known_effect::is_effect_known(message, scope, history.is_pending);
        let (age_micros, ttl, age) = age::age_and_ttl(message, policy, scope, was_redriven);
        let (operation_id_intact, identity) = identity::is_id_intact(subject);
        let (body_intact, body) = body::is_body_intact(message, scope, was_redriven);
        let evidence = Evidence {
            state,
            approved,
            remediation_fixed,
            schema_supported,
            effect_known,
            age: age_micros,
            ttl,
            operation_id_intact,
            body_intact,
            candidate_intact: None,
            redrives,
            redrive_budget: policy.redrive_budget.map_or(Fact::Unknown, Fact::Known),
        };
        Findings {
            evidence,
            quarantined,
            approval,
            remediation,
            known_effect,
            age,
            identity,
            body,
            redrive_budget,
        }
    }

    pub(super) fn grounds(&mut self, gate: Gate) -> &mut Grounds<'a> {
        match gate {
            Gate::Quarantined => &mut self.quarantined,
            Gate::Approval => &mut self.approval,
            Gate::Remediation | Gate::Schema => &mut self.remediation,
            Gate::KnownEffect => &mut self.known_effect,
            Gate::Age => &mut self.age,
            Gate::Identity => &mut self.identity,
            Gate::Body => &mut self.body,
            Gate::RedriveBudget => &mut self.redrive_budget,
        }
    }

    /// Changes the evidence so that `gate` fails, on these grounds.
    pub(super) fn fail(&mut self, gate: Gate, grounds: Grounds<'a>) {
        *self.grounds(gate) = grounds;
        let (evidence, no) = (&mut self.evidence, Fact::Known(false));
        match gate {
            Gate::Quarantined => evidence.state = Fact::Known(StateName::Ready),
            Gate::Approval => evidence.approved = no,
            Gate::Remediation | Gate::Schema => evidence.schema_supported = no,
            Gate::KnownEffect => evidence.effect_known = no,
            Gate::Age => (evidence.age, evidence.ttl) = (Fact::Known(0), Fact::Known(0)),
            Gate::Identity => evidence.operation_id_intact = no,
            Gate::Body => evidence.body_intact = no,
            Gate::RedriveBudget => {
                (evidence.redrives, evidence.redrive_budget) = (Fact::Known(0), Fact::Known(0));
            }
        }
    }
}
