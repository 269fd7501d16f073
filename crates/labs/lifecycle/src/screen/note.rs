//! The decision note: the evidence that an operator must record when holding or redriving a message.
//!
//! The history stores states, not events, so building a note replays the current path to list the receives.

use crate::action::{Action, Fixture};
use crate::event::EventKind;
use crate::gate::{Checkpoint, Gate};
use crate::lab::{Lifecycle, Session};
use crate::life::Handler;
use crate::reason::HoldReason;
use crate::record::SideEffect;
use crate::request::{Approval, Remediation};
use crate::schema::{BodySchema, SchemaSet};
use crate::screen::view::{HoldView, LeftView, PolicyView, hold_view};
use crate::state::{State, StateName};
use crate::world::World;
use canonical::BodyHash;
use machine::{Machine as _, MomentId};
use serde::Serialize;

/// The contents of a decision note. The body is omitted because it may be sensitive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own, named in the note")]
pub struct NoteView {
    /// The state that the decision led to: HELD, REDRIVEN, or QUARANTINED if the operator holds the message.
    pub decision: StateName,
    /// The number of the history step at which the decision was made.
    pub moment: u32,
    /// The message's current state.
    pub state: StateName,
    /// The checkpoint and reason, if a gate refused the message.
    pub hold: Option<HoldView>,
    /// The tick of the decision.
    pub decided_at: u32,
    /// The operation ID at the time of the decision.
    pub operation_id: String,
    /// The operation ID at creation.
    pub original_operation_id: String,
    /// The ID that correlates log lines.
    pub trace_id: String,
    /// The SHA-256 hash of the canonical body at the time of the decision.
    pub body_hash: BodyHash,
    /// The body's hash at creation.
    pub original_body_hash: BodyHash,
    /// The body's `schema_version`.
    pub schema: BodySchema,
    /// The tick at which the message was created.
    pub created_at: u32,
    /// The message's age at the time of the decision, in ticks.
    pub age: i64,
    /// Every receive up to the current step, in order.
    pub receives: Vec<ReceiveView>,
    /// Whether this is a poison message: a move on the current path quarantined it, normally because its receive budget ran out.
    pub poison: bool,
    /// Whether the side effects of earlier attempts were known.
    pub effect_known: bool,
    /// Whether the redrive was marked as approved.
    pub approved: bool,
    /// Whether the cause of the failure was marked as fixed.
    pub remediation_fixed: bool,
    /// The schema versions that the consumer supported at the time of the decision.
    pub supported: SchemaSet,
    /// Whether those include the body's schema version.
    pub covered: bool,
    /// The redrive count after the decision.
    pub redrives: u32,
    /// The budgets and the time to live.
    pub policy: PolicyView,
    /// The budgets and time that remained after the decision.
    pub remaining: LeftView,
    /// The reason codes of the gates that still fail, starting with the gate that refused the message, if one did.
    pub evidence_needed: Vec<HoldReason>,
    /// What was known about the side effect at the time of the decision.
    pub effect: SideEffect,
    /// Whether the link to the current step contains a custom body, which sharing the link would reveal.
    pub link_tells_body: bool,
}

/// One delivery of the message to the handler.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ReceiveView {
    /// The tick of the receive.
    pub at: u32,
    /// The schema versions that the consumer supported at that time.
    pub supported: SchemaSet,
    /// The body's `schema_version` at that time.
    pub schema: BodySchema,
    /// Whether the handler accepted or rejected the message.
    pub handler: Handler,
}

/// Returns the note for the last hold, redrive or refusal that led to the current state, if any.
pub(crate) fn of(session: &Session) -> Option<NoteView> {
    let history = session.history();
    let state = session.state().record.life.state;
    let decided_as = match state {
        State::Held(_) => StateName::Held,
        _ => StateName::Redriven,
    };
    let path = history.path();
    let is_decision = |id: &&MomentId| {
        let world = &history.moment(**id).state;
        let moved = history.action(**id).is_some_and(Action::is_move);
        world.is_holding || (moved && world.record.life.state.name() == decided_as)
    };
    path.iter().rev().find(is_decision).map(|decision| at(session, *decision))
}

/// Returns the note for the decision made at a given step of the current path.
fn at(session: &Session, decision: MomentId) -> NoteView {
    let history = session.history();
    let path = history.path();
    let world = &history.moment(decision).state;
    let record = &world.record;
    let hold = hold_view(record.life.state);
    let policy = session.lab().rules.policy;
    let receives = receives(session);
    NoteView {
        decision: record.life.state.name(),
        moment: decision.number(),
        state: session.state().record.life.state.name(),
        hold,
        decided_at: world.now,
        operation_id: record.operation_id.as_str().to_owned(),
        original_operation_id: record.original_operation_id.as_str().to_owned(),
        trace_id: record.trace_id.to_string(),
        body_hash: record.body.hash(),
        original_body_hash: record.original_body.hash(),
        schema: redacted(record.body.schema()),
        created_at: record.life.created_at,
        age: record.life.age(world.now),
        poison: receives.used_up,
        receives: receives.all,
        effect_known: record.side_effect == SideEffect::None,
        approved: world.request.approval == Approval::Granted,
        remediation_fixed: world.request.remediation == Remediation::Fixed,
        supported: world.supported.clone(),
        covered: world.supported.supports(record.body.schema()),
        redrives: record.life.redrives,
        policy: PolicyView::of(policy),
        remaining: LeftView::of(world, policy),
        evidence_needed: evidence_needed(session, world, hold),
        effect: record.side_effect,
        link_tells_body: starts_with_custom_body(session)
            || path.iter().chain(&history.ahead()).any(|id| {
                let action = history.action(*id);
                matches!(action, Some(Action::Turn(Fixture::Body(_) | Fixture::Candidate(Some(_)))))
            }),
    }
}

fn starts_with_custom_body(session: &Session) -> bool {
    let body = &session.lab().start.record.body;
    *body != Lifecycle::course().start.record.body && *body != Lifecycle::refund().start.record.body
}

/// Lists the receives on the current path. The history stores only states, so this replays its moves.
fn receives(session: &Session) -> Receives {
    let history = session.history();
    let mut receives = Receives { all: Vec::new(), used_up: false };
    let path = history.path();
    for (before, after) in path.iter().zip(&path[1..]) {
        let world = &history.moment(*before).state;
        let Some(action) = history.action(*after).filter(|action| action.is_move()) else { continue };
        for event in session.lab().apply(world, action).events {
            match event.what {
                EventKind::Received { handler } => receives.all.push(ReceiveView {
                    at: world.now,
                    supported: world.supported.clone(),
                    schema: redacted(world.record.body.schema()),
                    handler,
                }),
                EventKind::Moved { to: StateName::Quarantined, .. } => receives.used_up = true,
                _ => {}
            }
        }
    }
    receives
}

/// Returns the refusing gate's reason code, then those of the other failing gates at the same checkpoint. If no gate refused,
/// returns those of the gates that fail at the next checkpoint.
fn evidence_needed(session: &Session, world: &World, hold: Option<HoldView>) -> Vec<HoldReason> {
    let next =
        if world.record.life.state == State::Quarantined { Checkpoint::Redrive } else { Checkpoint::Consume };
    let at = hold.map_or(next, |hold| hold.at);
    let evidence = world.evidence_at(at, &session.lab().rules);
    // Skip the Quarantined gate: it always fails for a HELD message, so it does not indicate missing evidence.
    let open = at.gates().iter().filter(|gate| **gate != Gate::Quarantined && !gate.passes(&evidence));
    let mut needed: Vec<_> = hold.map(|hold| hold.reason).into_iter().collect();
    for gate in open {
        if !needed.contains(&gate.reason()) {
            needed.push(gate.reason());
        }
    }
    needed
}

/// The receives on a path, and whether a move on that path quarantined the message (`used_up`).
struct Receives {
    all: Vec<ReceiveView>,
    used_up: bool,
}

/// Redacts an invalid `schema_version`, which could contain sensitive data.
fn redacted(schema: &BodySchema) -> BodySchema {
    match schema {
        BodySchema::Unusable(_) => BodySchema::Unusable("unusable".to_owned()),
        BodySchema::Version(_) | BodySchema::Missing => schema.clone(),
    }
}
