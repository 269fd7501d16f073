//! Decides on one message by evaluating the eight gates of `lifecycle` over the export and the user's statements.
//!
//! The gate logic is not repeated here. This module only supplies each gate's evidence: a field of the export, a user's statement
//! with its source, or nothing. An unknown fact does not pass.
//!
//! Evidence against a redrive outweighs evidence for it: an obstacle at the destination, a side-effect hazard, the earlier of two
//! creation times, an unlisted schema. A statement can fill a gap in the export, but cannot override evidence against a redrive.
//!
//! A redrive resets the broker's timestamp and digest. After that, the timestamp proves only a minimum age, and the digest no longer
//! proves the original bytes.

pub(crate) mod body_time;
pub(crate) mod cause;
pub(crate) mod history;
pub(crate) mod identity;
pub(crate) mod intern;
pub(crate) mod likeness;
pub(crate) mod payload;
pub(crate) mod publishes;
pub(crate) mod question;
pub(crate) mod reason;
pub(crate) mod resend;
pub(crate) mod results;
pub(crate) mod route;
pub(crate) mod row;
pub(crate) mod siblings;
pub(crate) mod suggestion;
pub(crate) mod verdict;

use crate::decide::history::History;
use crate::decide::identity::{BatchEvidence, changes_on_redrive, is_own_operation, label, operation_of};
use crate::decide::likeness::Likeness;
use crate::decide::siblings::BatchContext;
use crate::evidence::ledger::Ledger;
use crate::evidence::path::Target;
use crate::evidence::policy::{Hazard, Obstacle, Policy, Said, Statement};
use crate::evidence::scope::Scope;
use crate::read::body::{Body, DigestVerdict, Loss};
use crate::read::families::Again;
use crate::read::format::Nature;
use crate::read::message::{Absence, Content, Message};
use crate::read::operation::{Candidate, Doubt};
use crate::read::redrives::Sign;
use crate::read::time::{Time, Trap};
use crate::read::veto::Veto;
use crate::{Effect, GateResult, Reason, System, Verdict, WarningCode};
use canonical::BodyHash;
use lifecycle::{Evidence, Fact, Gate, GateSet, REDRIVE_GATES, StateName, walk};
use serde::Serialize;

const MICROS: i64 = 1_000_000;

/// The tolerated clock skew, in microseconds. A creation time further in the future is treated as unknown.
const MAX_CLOCK_SKEW: i64 = 300 * MICROS;

/// When the broker deletes a dead letter.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Deletion {
    /// The deletion time, in microseconds since the Unix epoch.
    pub at: i64,
    /// Whether that time has been reached.
    pub is_past: bool,
    /// The path of the field that the time is derived from.
    pub path: String,
}

/// The attribution of a statement: its author, source and time.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Word {
    /// The author.
    pub who: String,
    /// The author's source, such as a ticket or a query.
    pub source: String,
    /// When the statement was made, in microseconds since the Unix epoch.
    pub when: i64,
}

/// Where a gate's evidence comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Basis {
    /// The export.
    Shown,
    /// The user: a statement or a supplied file.
    Given,
    /// There is no conclusive evidence.
    Unknown,
}

/// The evidence for one gate.
#[derive(Clone, Copy)]
struct Grounds<'a> {
    basis: Basis,
    why: Reason,
    path: Option<&'a str>,
    /// A statement's author, source and time.
    said: Option<(&'a str, &'a str, i64)>,
}

impl<'a> Grounds<'a> {
    fn shown(why: Reason, path: &'a str) -> Self {
        Grounds { basis: Basis::Shown, why, path: Some(path), said: None }
    }

    fn unknown(why: Reason) -> Self {
        Grounds { basis: Basis::Unknown, why, path: None, said: None }
    }

    fn given<T>(why: Reason, said: &'a Said<T>) -> Self {
        Grounds { basis: Basis::Given, why, path: None, said: Some((&said.who, &said.source, said.when)) }
    }

    /// Evidence from the user's files, which has no single author.
    fn supplied(why: Reason, path: Option<&'a str>) -> Self {
        Grounds { basis: Basis::Given, why, path, said: None }
    }

    fn of_unknown(self) -> Self {
        Grounds { basis: Basis::Unknown, ..self }
    }
}

/// Evaluates the redrive gates in order. The first that is not known to pass stops the message.
///
/// A stated body encoding must already be applied ([`Message::answer`]). If `cites` is false, the verdict omits the paths,
/// authors and IDs, which a [`Row`](crate::Row) does not keep.
pub(crate) fn evaluate(
    message: &Message,
    policy: &Policy,
    scope: &Scope,
    ledger: Option<&Ledger>,
    context: BatchContext,
    batch: BatchEvidence,
    cites: bool,
) -> Verdict {
    let said = &scope.statement;
    let operation = operation_of(message, policy);
    let is_own = is_own_operation(operation.as_deref(), scope);
    let operation = operation.filter(|_| !is_own);
    let id = operation.as_ref().map(|it| it.value.as_str());
    let history = ledger.map(|it| History::new(it, message, id, policy)).unwrap_or_default();
    let payload = history.payload(message, operation.as_deref().filter(|_| cites || scope.one_per_payload));
    let holds_copies = holds_copies(message, scope);
    let batch = BatchEvidence { in_other_queue: batch.in_other_queue || history.in_other_queue, ..batch };
    // Use the later time, so that a statement cannot end a deduplication window early.
    let last_sent = said.last_sent.as_ref().map(|said| said.value).max(history.entry.and_then(|it| it.last));
    let (redrives, budget_grounds) = redrives(message, policy, said, history.entry.map(|it| it.redrives));
    let (state, state_grounds) = dead(message, said);
    let (approved, approval_grounds) = approval(message, said);
    let (fixed, supported, remediation_grounds) = remediation(message, policy, said, last_sent);
    let (effect_known, effect_grounds) = effect(message, scope, history.is_pending);
    let was_redriven = !history.is_leftover && matches!(redrives, Fact::Known(1..));
    let (age, ttl, age_grounds) = age_in_scope(message, policy, scope, was_redriven);
    let doubt = ledger.and_then(|it| history.doubt(it, scope));
    let (redrives, budget_grounds) = match doubt.filter(|_| budget_grounds.why != Reason::BudgetUsedUp) {
        Some(why) => (Fact::Unknown, Grounds::shown(why, "ledger").of_unknown()),
        None => (redrives, budget_grounds),
    };
    let (intact_id, id_grounds) = match scope.idempotent.as_ref().filter(|_| is_own) {
        Some(idempotent) => (Fact::Known(true), Grounds::given(Reason::IdempotentConsumer, idempotent)),
        None => identity(operation.as_deref(), policy, said),
    };
    let (intact_body, body_grounds) = body(message, scope, was_redriven);
    let mut evidence = Evidence {
        state,
        approved,
        remediation_fixed: fixed,
        schema_supported: supported,
        effect_known,
        age,
        ttl,
        operation_id_intact: intact_id,
        body_intact: intact_body,
        candidate_intact: None,
        redrives,
        redrive_budget: policy.redrive_budget.map_or(Fact::Unknown, Fact::Known),
    };
    // Match by gate, not by position, so that each gate gets its own evidence in any evaluation order.
    let own = |gate: Gate| match gate {
        Gate::Quarantined => &state_grounds,
        Gate::Approval => &approval_grounds,
        // In triage, the schema check is part of the Remediation gate.
        Gate::Remediation | Gate::Schema => &remediation_grounds,
        Gate::KnownEffect => &effect_grounds,
        Gate::Age => &age_grounds,
        Gate::Identity => &id_grounds,
        Gate::Body => &body_grounds,
        Gate::RedriveBudget => &budget_grounds,
    };
    let independent = scope.independent.as_ref();
    let grounds = REDRIVE_GATES.map(|gate| {
        let in_ledger = || history.holds(gate, policy, scope, holds_copies);
        let hold = scope.conflict(gate).map(|why| Grounds::supplied(why, None));
        let hold = hold.or_else(|| Some(Grounds::supplied(in_ledger()?, Some("ledger"))));
        let duplicate = context.sibling.fails(gate, hold.unwrap_or(*own(gate)).why, batch.copies);
        let hold = duplicate.map(|why| Grounds::shown(why, operation_path(operation.as_deref()))).or(hold);
        let mut grounds = hold.unwrap_or(*own(gate));
        if hold.is_some() {
            fail(&mut evidence, gate);
        } else if let Some((passes, why)) = batch.holds(gate, independent.map(|it| it.value))
            && gate.holds(&evidence) == Fact::Known(true)
        {
            set_batch_fact(&mut evidence, gate, passes);
            grounds = passes.and(independent).map_or(Grounds::unknown(why), |it| Grounds::given(why, it));
        } else if let Some(independent) =
            independent.filter(|_| gate == Gate::Identity && batch.in_other_queue)
        {
            grounds.said = grounds.said.or(Grounds::given(grounds.why, independent).said);
        }
        if cites { grounds } else { Grounds { path: None, said: None, ..grounds } }
    });
    let (gates, stopped) = gate_results(&evidence, &grounds);
    let created = created(message, said).map(|it| it.at());
    let known = if_known(redrives);
    Verdict {
        gates,
        stopped,
        hold_code: stopped.map(|gate| gate.reason().code()),
        operation: id.filter(|_| cites).map(str::to_owned),
        age_seconds: created.map(|created| (policy.now.saturating_sub(created)).div_euclid(MICROS)),
        deadline: deadline(message, policy, scope, [created, history.lineage.map(|(_, at)| at)]),
        created,
        redrives: known,
        redrives_after: known.filter(|_| stopped.is_none()).map(|redrives| redrives.saturating_add(1)),
        redrive_budget: policy.redrive_budget,
        deletion: deletion(message, policy),
        waiting: context.waiting,
        failed_again: history.lineage.is_some() && !history.is_leftover,
        label: (is_own && cites).then(|| history.lineage.map_or_else(|| label(message), |it| it.0.into())),
        independent_queues: independent.is_some_and(|it| it.value),
        payload,
        has_same_payload: history.has_same_payload,
        copy_of: history.copy_of.map(|it| Box::new((it.operation.clone(), it.at))),
        holds_copies,
        checks_copies: holds_copies && history.can_check(message, operation.as_deref(), policy),
        is_one_per_payload: scope.one_per_payload && payload.is_some(),
    }
}

/// Whether the term `hold-copies` covers the message.
fn holds_copies(message: &Message, scope: &Scope) -> bool {
    scope.hold_copies_except.as_ref().is_some_and(|names| {
        names.is_empty() || Likeness::of(message).is_some_and(|it| !names.contains(&it.name(message)))
    })
}

fn if_known<T>(fact: Fact<T>) -> Option<T> {
    match fact {
        Fact::Known(value) => Some(value),
        Fact::Unknown => None,
    }
}

/// Each gate's result, and the first that does not pass. `grounds` is in the order of [`REDRIVE_GATES`].
fn gate_results(evidence: &Evidence, grounds: &[Grounds<'_>]) -> (Vec<GateResult>, Option<Gate>) {
    let mut gates = Vec::with_capacity(REDRIVE_GATES.len());
    let stopped = walk(&REDRIVE_GATES, GateSet::NONE, evidence, |gate, status| {
        let passes = if_known(gate.holds(evidence));
        let Grounds { basis, why, path, said } = grounds[gates.len()];
        let author =
            said.map(|(who, source, when)| Word { who: who.to_owned(), source: source.to_owned(), when });
        gates.push(GateResult {
            gate,
            status,
            passes,
            basis,
            reason: why,
            path: path.map(str::to_owned),
            author,
        });
    });
    (gates, stopped)
}

/// Applies the result of [`BatchEvidence::holds`] to the evidence for `gate`.
fn set_batch_fact(evidence: &mut Evidence, gate: Gate, passes: Option<bool>) {
    let fact =
        if gate == Gate::Identity { &mut evidence.operation_id_intact } else { &mut evidence.effect_known };
    *fact = passes.map_or(Fact::Unknown, Fact::Known);
}

/// Changes the evidence so that `gate` fails.
fn fail(evidence: &mut Evidence, gate: Gate) {
    let no = Fact::Known(false);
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

/// When the message becomes too old to redrive: the earlier of the end of its TTL and the producer's expiry; `None` if unknown.
fn deadline(message: &Message, policy: &Policy, scope: &Scope, known: [Option<i64>; 2]) -> Option<i64> {
    let in_body = body_time::earliest(message, scope, policy.now).map(|(at, _)| at);
    let created = known.into_iter().flatten().chain(in_body).min();
    let by_age = created.zip(policy.ttl_seconds).map(|(at, ttl)| at.saturating_add(i64::from(ttl) * MICROS));
    let expiry =
        message.expires_at.as_ref().filter(|it| it.trap != Some(Trap::NotObservedInTheDeadLetterQueue));
    by_age.into_iter().chain(expiry.map(|it| it.micros_since_epoch)).min()
}

/// When the broker deletes the message: the earlier of the time in the export and the end of the stated retention period.
fn deletion(message: &Message, policy: &Policy) -> Option<Deletion> {
    let shown = message.clocks.broker_deletes.as_ref().map(|it| (it.micros_since_epoch, &it.source));
    let derived = policy.retention_seconds.zip(message.kept_since.as_ref()).map(|(retention, sent)| {
        (sent.micros_since_epoch.saturating_add(i64::from(retention) * MICROS), &sent.source)
    });
    let (at, path) = shown.into_iter().chain(derived).min_by_key(|(at, _)| *at)?;
    Some(Deletion { at, is_past: at <= policy.now, path: path.clone() })
}

/// Gate 2: whether the redrive is approved. A rejection in the export outweighs a stated approval.
fn approval<'a>(message: &'a Message, said: &'a Statement) -> (Fact<bool>, Grounds<'a>) {
    match message.vetoed(Veto::Rejected) {
        Some(path) => (Fact::Known(false), Grounds::shown(Reason::NotApproved, path)),
        None => {
            given(said.approved.as_ref(), [Reason::Approved, Reason::NotApproved, Reason::ApprovalUnknown])
        }
    }
}

/// Gate 4: whether a redrive is known not to repeat a side effect. Evidence against the redrive is checked first.
fn effect<'a>(message: &'a Message, scope: &'a Scope, is_pending: bool) -> (Fact<bool>, Grounds<'a>) {
    let said = &scope.statement;
    if let Some(effect) = scope.effect.as_ref().filter(|it| it.value == Effect::Happened) {
        return (Fact::Known(false), Grounds::given(Reason::EffectHappened, effect));
    }
    if is_pending {
        return (Fact::Known(false), Grounds::supplied(Reason::RedrivePending, Some("ledger")));
    }
    for (veto, why) in [
        (Veto::Succeeded, Reason::HasResult),
        (Veto::LaterCallSucceeded, Reason::LaterOneDone),
        (Veto::EarlierCallSucceeded, Reason::SecondCopy),
    ] {
        if let Some(path) = message.vetoed(veto) {
            return (Fact::Known(false), Grounds::shown(why, path));
        }
    }
    let Some(hazard) = &said.hazard else {
        let known = said.effect_known.as_ref();
        let of_a_call = message.warnings.iter().find_map(|it| match it.code {
            WarningCode::NO_RESULT => Some(Grounds::shown(Reason::NoResult, it.path.as_str())),
            WarningCode::HAS_RESULT => Some(Grounds::shown(Reason::HasResult, it.path.as_str())),
            _ => None,
        });
        if let Some(grounds) = of_a_call.filter(|_| known.is_none()) {
            return (Fact::Unknown, grounds.of_unknown());
        }
        return given(known, [Reason::EffectKnown, Reason::EffectNotKnown, Reason::EffectUnknown]);
    };
    let why = match hazard.value {
        Hazard::PartlyDone => Reason::PartlyDone,
        Hazard::LaterOneDone => Reason::LaterOneDone,
        Hazard::MayHaveRun => Reason::MayHaveRun,
    };
    (Fact::Known(false), Grounds::given(why, hazard))
}

fn operation_path(operation: Option<&Candidate>) -> &str {
    operation.map_or("", |operation| operation.path.as_str())
}

/// Converts an optional boolean statement to a fact, with the reason for `yes`, `no` or `unknown`.
fn given(said: Option<&Said<bool>>, [yes, no, unknown]: [Reason; 3]) -> (Fact<bool>, Grounds<'_>) {
    match said {
        None => (Fact::Unknown, Grounds::unknown(unknown)),
        Some(said) => (Fact::Known(said.value), Grounds::given(if said.value { yes } else { no }, said)),
    }
}

/// Gate 1: whether the message is dead-lettered.
fn dead<'a>(message: &'a Message, said: &'a Statement) -> (Fact<StateName>, Grounds<'a>) {
    match message.nature {
        Nature::Pointer => return (Fact::Unknown, Grounds::unknown(Reason::OnlyAPointer)),
        Nature::Related => return (Fact::Unknown, Grounds::unknown(Reason::NoMessage)),
        Nature::Message => {}
    }
    if let Some(path) = message.vetoed(Veto::NotDead) {
        return (Fact::Known(StateName::Ready), Grounds::shown(Reason::NotDead, path));
    }
    if let Some(dead) = &said.dead {
        // `Ready` represents any state other than quarantined.
        let state = if dead.value { StateName::Quarantined } else { StateName::Ready };
        let why = if dead.value { Reason::DeadLettered } else { Reason::NotDead };
        return (Fact::Known(state), Grounds::given(why, dead));
    }
    match &message.put_aside {
        Some(path) => {
            (Fact::Known(StateName::Quarantined), Grounds::shown(Reason::DeadLettered, path.as_str()))
        }
        None => (Fact::Unknown, Grounds::unknown(Reason::NotSaidToBeDead)),
    }
}

/// Whether the consumer supports the schema, with the evidence to report if it does not; `None` if unknown.
fn support<'a>(message: &'a Message, policy: &Policy, said: &'a Statement) -> Option<(bool, Grounds<'a>)> {
    // A stated "no" wins. Otherwise the list decides, and a stated "yes" counts only without a list or a declared schema.
    match (message.schemas.first().filter(|_| !policy.supported.is_empty()), &said.schema_supported) {
        (_, Some(stated)) if !stated.value => {
            Some((false, Grounds::given(Reason::SchemaNotSupported, stated)))
        }
        (Some(schema), _) => {
            let is_listed =
                |listed: &String| *listed == schema.value || Some(listed) == schema.version.as_ref();
            let path = schema.path.as_str();
            Some((policy.supported.iter().any(is_listed), Grounds::shown(Reason::SchemaNotSupported, path)))
        }
        (None, Some(stated)) => Some((stated.value, Grounds::given(Reason::SchemaNotSupported, stated))),
        (None, None) => None,
    }
}

/// Whether the policy or a statement says if the consumer supports the message's schema.
pub(crate) fn is_support_known(message: &Message, policy: &Policy, said: &Statement) -> bool {
    support(message, policy, said).is_some()
}

/// Gate 3: whether the cause is fixed and whether the consumer supports the schema, with the evidence to report.
/// The first fact is also false if the destination would drop or reject the redrive.
fn remediation<'a>(
    message: &'a Message,
    policy: &Policy,
    said: &'a Statement,
    last_sent: Option<i64>,
) -> (Fact<bool>, Fact<bool>, Grounds<'a>) {
    let schema = message.schemas.first();
    let support = support(message, policy, said);
    let supported = support.as_ref().map_or(Fact::Unknown, |(value, _)| Fact::Known(*value));
    if let Some(obstacle) = &said.obstacle {
        let why = match obstacle.value {
            Obstacle::LockHeld => Reason::LockHeld,
            Obstacle::CycleDropped => Reason::CycleDropped,
            Obstacle::CountNotReset => Reason::CountNotReset,
            Obstacle::RouteNotProven => Reason::RouteNotProven,
            Obstacle::MovesOthersToo => Reason::MovesOthersToo,
        };
        return (Fact::Known(false), supported, Grounds::given(why, obstacle));
    }
    if let (Some(window), Some(sent)) = (policy.dedupe_seconds, last_sent)
        && policy.now.saturating_sub(sent) < i64::from(window) * MICROS
    {
        return (Fact::Known(false), supported, Grounds::unknown(Reason::WithinDedupeWindow));
    }
    let grounds = match (&said.fixed, support) {
        (Some(fixed), _) if !fixed.value => Grounds::given(Reason::NotFixed, fixed),
        (_, Some((false, grounds))) => grounds,
        (None, _) => Grounds::unknown(Reason::FixUnknown),
        (Some(_), None) if schema.is_none() => Grounds::unknown(Reason::SchemaUnknown),
        (Some(_), None) => Grounds::unknown(Reason::SupportUnknown),
        (Some(fixed), Some(_)) => Grounds::given(Reason::FixedAndSupported, fixed),
    };
    let fixed = said.fixed.as_ref().map_or(Fact::Unknown, |fixed| Fact::Known(fixed.value));
    (fixed, supported, grounds)
}

/// A creation time, from either the export or a statement.
enum Creation<'a> {
    Shown(&'a Time),
    Stated(&'a Said<i64>),
}

impl<'a> Creation<'a> {
    fn at(&self) -> i64 {
        match self {
            Creation::Shown(time) => time.micros_since_epoch,
            Creation::Stated(said) => said.value,
        }
    }

    fn grounds(&self, why: Reason) -> Grounds<'a> {
        match self {
            Creation::Shown(time) => Grounds::shown(why, time.source.as_str()),
            Creation::Stated(said) => Grounds::given(why, said),
        }
    }
}

/// The earlier of the exported and the stated creation time, capped by other timestamps; `None` if both are missing.
/// The exported field may have been reset in transit, and a statement must not make a message younger.
fn created<'a>(message: &'a Message, said: &'a Statement) -> Option<Creation<'a>> {
    let shown = message.clocks.created.as_ref().map(Creation::Shown);
    let stated = said.created.as_ref().map(Creation::Stated);
    // A stated creation time cannot be later than any timestamp of the message.
    let bounds = [&message.earliest_time, &message.clocks.last_attempt];
    let bounds = bounds.into_iter().flatten().filter(|_| said.created.is_some()).map(Creation::Shown);
    let known = shown.into_iter().chain(stated).chain(bounds).min_by_key(Creation::at)?;
    // A message cannot have been created after it was dead-lettered.
    let dead_lettered = message.clocks.dead_lettered.as_ref().map(Creation::Shown);
    Some(dead_lettered.filter(|it| it.at() < known.at()).unwrap_or(known))
}

/// Like `age`, but if the `created` term is a path, a message with no time there cannot pass on the broker's timestamp.
fn age_in_scope<'a>(
    message: &'a Message,
    policy: &Policy,
    scope: &'a Scope,
    was_redriven: bool,
) -> (Fact<i64>, Fact<i64>, Grounds<'a>) {
    let (age, ttl, grounds) = age(message, policy, scope, was_redriven);
    match scope.created_path.as_ref().map(|it| it.value.text.as_str()) {
        Some(path) if scope.statement.created.is_none() && age.is_below(ttl) != Fact::Known(false) => {
            (Fact::Unknown, ttl, Grounds::shown(Reason::CreationUnknown, path).of_unknown())
        }
        Some(path) if scope.is_created_from_path && grounds.said.is_some() => {
            let is_dead_letter_time =
                scope.created_path.as_ref().is_some_and(|it| it.value.target == Target::DeadLetterTime);
            let is_lower_bound = is_dead_letter_time && grounds.why == Reason::Young;
            let shown = Grounds::shown(
                if is_lower_bound { Reason::YoungSinceDeadLettered } else { grounds.why },
                path,
            );
            (age, ttl, if age == Fact::Unknown { shown.of_unknown() } else { shown })
        }
        _ => (age, ttl, grounds),
    }
}

/// Gate 5: age and time to live in microseconds.
fn age<'a>(
    message: &'a Message,
    policy: &Policy,
    scope: &'a Scope,
    was_redriven: bool,
) -> (Fact<i64>, Fact<i64>, Grounds<'a>) {
    let said = &scope.statement;
    let ttl = policy.ttl_seconds.map_or(Fact::Unknown, |ttl| Fact::Known(i64::from(ttl) * MICROS));
    // The producer's expiry applies regardless of the policy. The exception is an expiry that the broker ignores in the DLQ:
    // it may come from the queue's own TTL setting, so the age decides instead.
    let lapsed = message.expires_at.as_ref().filter(|it| it.micros_since_epoch <= policy.now);
    let is_enforced = |it: &&Time| it.trap != Some(Trap::NotObservedInTheDeadLetterQueue);
    if let Some(expires) = lapsed.filter(is_enforced) {
        let grounds = Grounds::shown(Reason::ProducerExpired, expires.source.as_str());
        return (Fact::Known(policy.now.saturating_sub(expires.micros_since_epoch)), Fact::Known(0), grounds);
    }
    let Some(created) = created(message, said) else {
        return (Fact::Unknown, ttl, Grounds::unknown(Reason::CreationUnknown));
    };
    let age = policy.now.saturating_sub(created.at());
    if age < -MAX_CLOCK_SKEW {
        return (Fact::Unknown, ttl, created.grounds(Reason::CreationAhead).of_unknown());
    }
    // These timestamps reset on each redrive, so after one they give only a lower bound on the age.
    let is_set_on_sending = |time: &Time| {
        time.trap == Some(Trap::AcceptedByTheBroker)
            || [System::KAFKA, System::EVENTBRIDGE].contains(&message.system)
    };
    let was_reset = was_redriven
        && said.created.as_ref().is_none_or(|it| it.value > created.at().saturating_add(MAX_CLOCK_SKEW))
        && matches!(&created, Creation::Shown(time) if is_set_on_sending(time));
    if was_reset && matches!(ttl, Fact::Known(ttl) if age < ttl) {
        return (Fact::Unknown, ttl, created.grounds(Reason::YoungSinceSentAgain).of_unknown());
    }
    if let Fact::Known(ttl) = ttl
        && age < ttl
        && let Some((at, path)) = body_time::earliest(message, scope, policy.now)
        && at <= policy.now.saturating_sub(ttl)
    {
        return (Fact::Unknown, Fact::Known(ttl), Grounds::shown(Reason::OlderByItsBody, path).of_unknown());
    }
    let grounds = match ttl {
        Fact::Unknown => Grounds::unknown(Reason::TtlUnknown),
        Fact::Known(ttl) => match (age < ttl, lapsed) {
            (false, _) => created.grounds(Reason::TooOld),
            (true, None) => created.grounds(Reason::Young),
            (true, Some(lapsed)) => Grounds::shown(Reason::YoungButLapsed, lapsed.source.as_str()),
        },
    };
    (Fact::Known(age), ttl, grounds)
}

/// Gate 6: whether the operation ID is the original one and will survive a redrive.
fn identity<'a>(
    operation: Option<&Candidate>,
    policy: &'a Policy,
    said: &'a Statement,
) -> (Fact<bool>, Grounds<'a>) {
    let Some(path) = &policy.operation else {
        return (Fact::Unknown, Grounds::unknown(Reason::IdNotChosen));
    };
    let Some(operation) = operation.filter(|it| !it.value.trim().is_empty()) else {
        return (Fact::Known(false), Grounds::shown(Reason::IdNotThere, path.as_str()));
    };
    if changes_on_redrive(operation.warning) {
        return (Fact::Known(false), Grounds::shown(Reason::IdChangesOnRedrive, path.as_str()));
    }
    if operation.warning == Some(Doubt::StandsTwice) {
        return (Fact::Unknown, Grounds::shown(Reason::IdStandsTwice, path.as_str()).of_unknown());
    }
    match &said.original_id {
        None => (Fact::Known(true), Grounds::shown(Reason::IdStays, path.as_str())),
        Some(original) => {
            let is_original = original.value == operation.value;
            let why = if is_original { Reason::IdIsTheOriginal } else { Reason::IdIsAnother };
            let grounds = Grounds { path: Some(path), ..Grounds::given(why, original) };
            (Fact::Known(is_original), grounds)
        }
    }
}

/// Gate 7: whether the body is the original. A stated edit fails it; otherwise a digest or hash decides if it can. Failing
/// that, a job that is retried by ID passes, and so does a body that is stated to be unedited and was exported without loss.
fn body<'a>(message: &'a Message, scope: &'a Scope, was_redriven: bool) -> (Fact<bool>, Grounds<'a>) {
    if let Some(edited) = scope.unedited.as_ref().filter(|it| !it.value) {
        return (Fact::Known(false), Grounds::given(Reason::Edited, edited));
    }
    let (intact, grounds) = body_by_hash(message, &scope.statement, was_redriven);
    // If a stated hash or encoding could not be checked, the gate stays unknown.
    if intact != Fact::Unknown || grounds.said.is_some() {
        return (intact, grounds);
    }
    let is_retried_by_id = matches!(message.system.family().again, Again::Job(_) | Again::Row(..));
    if let Some(id) = message.broker_id.as_ref().filter(|_| is_retried_by_id) {
        return (Fact::Known(true), Grounds::shown(Reason::RetryById, &id.path));
    }
    // A statement cannot vouch for bytes that the export lost.
    let is_whole = message.body().is_some_and(|body| body.is_exact || is_data(message, body));
    let edit = message.redrives.evidence.iter().find(|it| it.sign == Sign::EditedCopy);
    match (&scope.unedited, edit) {
        (Some(_), Some(edit)) => (Fact::Known(false), Grounds::shown(Reason::Edited, &edit.path)),
        (Some(unedited), None) if is_whole => (Fact::Known(true), Grounds::given(Reason::Unedited, unedited)),
        (Some(_), None) if grounds.why == Reason::BytesLost => {
            (Fact::Known(false), Grounds { basis: Basis::Shown, ..grounds })
        }
        _ => (intact, grounds),
    }
}

/// Whether the consumer gets the body as parsed data, so that its formatting does not matter.
fn is_data(message: &Message, body: &Body) -> bool {
    match (body.loss, &message.system.family().again) {
        (Some(Loss::KeptAsData), _)
        | (Some(Loss::PastedSpan), Again::NoTool)
        | (Some(Loss::PastedSpan | Loss::ParsedByTheTool), Again::Job(_) | Again::Row(..)) => true,
        (loss, _) => loss == Some(Loss::ParsedByTheTool) && message.system == System::LAMBDA,
    }
}

/// Whether the body is the original, judging by a stated hash (of its bytes or its canonical JSON) or the broker's digest.
fn body_by_hash<'a>(
    message: &'a Message,
    said: &'a Statement,
    was_redriven: bool,
) -> (Fact<bool>, Grounds<'a>) {
    let body = match &message.body {
        Content::Body(body) => body,
        Content::Absent(Absence::Tombstone) => {
            return (Fact::Unknown, Grounds::unknown(Reason::Tombstone));
        }
        Content::Absent(_) => return (Fact::Unknown, Grounds::unknown(Reason::NoBody)),
    };
    let path = body.path.as_str();
    if !body.is_complete || body.loss == Some(Loss::LengthDiffers) {
        return (Fact::Known(false), Grounds::shown(Reason::BodyCut, path));
    }
    let digest = message.declared_digest.as_ref();
    if let Some(digest) = digest.filter(|digest| digest.verdict == DigestVerdict::DoesNotMatch) {
        return (Fact::Known(false), Grounds::shown(Reason::DigestDiffers, digest.path.as_str()));
    }
    // The user chose base64, but the body is not valid base64.
    if let Some(encoding) = said.body_encoding.as_ref().filter(|_| body.encoding.is_some() && !body.is_exact)
    {
        return (Fact::Unknown, Grounds::given(Reason::NotBase64, encoding));
    }
    if let Some(original) = &said.original_sha256 {
        let (is_original, why) =
            compare_with_original(message, body, &original.value.trim().to_ascii_lowercase());
        return (is_original, Grounds::given(why, original));
    }
    if let Some(original) = &said.original_canonical {
        let (is_original, why) = match canonical_hash(body) {
            None => (Fact::Unknown, Reason::NoCanonicalText),
            Some(hash) if hash == original.value.trim().to_ascii_lowercase() => {
                (Fact::Known(true), Reason::CanonicalIsTheOriginal)
            }
            Some(_) => (Fact::Known(false), Reason::CanonicalIsAnother),
        };
        return (is_original, Grounds::given(why, original));
    }
    if !body.is_exact {
        return (Fact::Unknown, Grounds::shown(loss_reason(body), path).of_unknown());
    }
    // The broker's digest covers the latest send, so it proves the original bytes only if there was no redrive.
    match digest.filter(|digest| !was_redriven && digest.verdict == DigestVerdict::Matches) {
        Some(digest) => (Fact::Known(true), Grounds::shown(Reason::BodyHasTheDigest, digest.path.as_str())),
        None => (Fact::Unknown, Grounds::unknown(Reason::OriginalUnknown)),
    }
}

/// The reason to report for a body whose exact bytes are unknown.
fn loss_reason(body: &Body) -> Reason {
    match body.loss {
        Some(Loss::TextOrBase64) => Reason::TextOrBase64,
        Some(Loss::KeptAsData) => Reason::KeptAsData,
        _ => Reason::BytesLost,
    }
}

/// The SHA-256 of the body's canonical JSON; `None` if the body has no canonical form.
fn canonical_hash(body: &Body) -> Option<String> {
    canonical::canonical_json(&body.bytes).ok().map(|text| BodyHash::of(&text).to_string())
}

/// Compares a body with the stated SHA-256 of the original.
fn compare_with_original(message: &Message, body: &Body, original: &str) -> (Fact<bool>, Reason) {
    let is = |hash: Option<&str>| hash == Some(original);
    let envelope = message.envelope.as_ref().and_then(Body::digest);
    if is(body.digest().as_deref()) || is(envelope.as_deref()) {
        return (Fact::Known(true), Reason::BodyIsTheOriginal);
    }
    // An event's data was sent as bytes, which the broker may have serialized again.
    if is_data(message, body) && ![System::CLOUDEVENTS, System::EVENT_GRID].contains(&message.system) {
        let is_same = is(canonical_hash(body).as_deref()) || is(body.span_digest().as_deref());
        return (
            Fact::Known(is_same),
            if is_same { Reason::CanonicalIsTheOriginal } else { Reason::CanonicalIsAnother },
        );
    }
    if !body.is_exact {
        return (Fact::Unknown, loss_reason(body));
    }
    let why = if [body.with_line_ends("\n"), body.with_line_ends("\r\n")]
        .iter()
        .flatten()
        .any(|hash| hash == original)
    {
        Reason::OnlyLineEndsDiffer
    } else if is(canonical_hash(body).as_deref()) {
        Reason::SameJsonOtherBytes
    } else {
        Reason::BodyIsAnother
    };
    (Fact::Known(false), why)
}

/// Gate 8: the number of earlier redrives. A count of zero becomes unknown if the export shows a sign of a redrive. A sign
/// that may be an ordinary retry is ignored if the user states the count.
fn redrives<'a>(
    message: &'a Message,
    policy: &Policy,
    said: &'a Statement,
    ledger: Option<u32>,
) -> (Fact<u32>, Grounds<'a>) {
    let known = message.redrives.known.and_then(|known| u32::try_from(known).ok());
    let counted = said.redrives.as_ref().map(|said| said.value).max(ledger).max(known);
    let Some(redrives) = counted else {
        return (Fact::Unknown, Grounds::unknown(Reason::RedrivesUnknown));
    };
    let is_answered = |sign: Sign| sign.may_be_a_retry() && said.redrives.is_some();
    let mut open = message.redrives.evidence.iter().filter(|it| !is_answered(it.sign));
    if let Some(sign) = open.next().filter(|_| redrives == 0) {
        let grounds = Grounds::shown(Reason::LedgerBelowTheEvidence, sign.path.as_str()).of_unknown();
        return (Fact::Unknown, grounds);
    }
    let why = match policy.redrive_budget {
        None => Reason::BudgetUnknown,
        Some(budget) if redrives < budget => Reason::BudgetLeft,
        Some(_) => Reason::BudgetUsedUp,
    };
    let grounds = match &said.redrives {
        _ if why == Reason::BudgetUnknown => Grounds::unknown(why),
        Some(said) => Grounds::given(why, said),
        // The count comes from the ledger, which the user supplies.
        None => Grounds { basis: Basis::Given, ..Grounds::shown(why, "ledger") },
    };
    (Fact::Known(redrives), grounds)
}
