//! The view of one lab state. It includes every derived value, so that the UI needs no lifecycle rules of its own.

use crate::action::Move;
use crate::answer::Answer;
use crate::body::Body;
use crate::event::Event;
use crate::fact::GateFact;
use crate::gate::{Checkpoint, Gate};
use crate::gates::Verdict;
use crate::lab::Lifecycle;
use crate::life::Mark;
use crate::policy::Policy;
use crate::reason::HoldReason;
use crate::record::SideEffect;
use crate::request::{Approval, Remediation};
use crate::schema::{BodySchema, SchemaSet};
use crate::state::{Hold, State, StateName};
use crate::world::{Trial, World};
use canonical::{BodyHash, Piece, difference};
use machine::{Machine, StepOf};
use serde::Serialize;

/// The view of the lab's state at one step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct View {
    /// The budgets and the time to live.
    pub policy: PolicyView,
    /// Whether the rules differ from the course's because a gate is off or a variant is on.
    pub altered: bool,
    /// The clock, in ticks.
    pub now: u32,
    /// The schema versions that the consumer supports.
    pub supported: SchemaSet,
    /// The operator's inputs for the next redrive.
    pub request: RequestView,
    /// The message.
    pub record: RecordView,
    /// The redrive gates, in evaluation order.
    pub redrive_gates: Vec<GateRow>,
    /// True if `redrive_gates` shows the results of the last redrive; false if it shows the current inputs.
    pub redrive_judged: bool,
    /// The final gates, in evaluation order.
    pub final_gates: Vec<GateRow>,
    /// True if `final_gates` shows the results of the last consume; false if it shows the current inputs.
    pub final_judged: bool,
    /// All moves, in lifecycle order.
    pub moves: Vec<MoveView>,
    /// The number of messages in the dead-letter queue: 0 or 1.
    pub quarantine_depth: u32,
}

/// The budgets and the time to live.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PolicyView {
    /// The maximum number of receives in one cycle.
    pub receive_budget: u8,
    /// The maximum number of redrives per message.
    pub redrive_budget: u8,
    /// The time to live, in ticks.
    pub ttl: u32,
}

/// The operator's inputs for the next redrive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RequestView {
    /// Whether the redrive is approved.
    pub approved: bool,
    /// Whether the cause of the failure is marked as fixed.
    pub remediation_fixed: bool,
    /// The candidate body, if there is one.
    pub candidate: Option<BodyView>,
}

/// A message body, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BodyView {
    /// The canonical JSON text.
    pub canonical: String,
    /// The SHA-256 hash of that text, in hexadecimal.
    pub hash: BodyHash,
    /// The body's `schema_version`.
    pub schema: BodySchema,
    /// Whether the hash matches the original body's.
    pub same_as_original: bool,
}

/// The message, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RecordView {
    /// The current operation ID.
    pub operation_id: String,
    /// The operation ID at creation.
    pub original_operation_id: String,
    /// Whether the operation ID is unchanged.
    pub operation_id_same: bool,
    /// The ID that correlates log lines.
    pub trace_id: String,
    /// The tick at which the message was created.
    pub created_at: u32,
    /// The message's age, in ticks.
    pub age: i64,
    /// Whether the message is unexpired, so that the Age gate would pass now.
    pub alive: bool,
    /// The message's state.
    pub state: StateName,
    /// The checkpoint and reason, if a gate refused the message.
    pub hold: Option<HoldView>,
    /// The receive count in the current cycle.
    pub receives_this_cycle: u32,
    /// The receive count across all cycles.
    pub total_receives: u32,
    /// The number of redrives so far.
    pub redrives: u32,
    /// What is known about the side effect of earlier attempts.
    pub effect: SideEffect,
    /// The DLQ chapter's flag for gate 4 (Known effect): true unless `effect` is `none`.
    pub effect_unknown: bool,
    /// The stored body.
    pub body: BodyView,
    /// The body's hash at creation.
    pub original_hash: BodyHash,
    /// A diff of the stored body against the original, in runs of characters; null if they are equal.
    pub difference: Option<Vec<Piece>>,
    /// The remaining budgets and time to live.
    pub left: LeftView,
}

/// The remaining budgets and time to live.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LeftView {
    /// The receives left in this cycle; 0 once the cycle has ended.
    pub receives: u32,
    /// The redrives left.
    pub redrives: u32,
    /// The ticks left until the message expires.
    pub ticks: i64,
}

impl LeftView {
    pub(crate) fn of(world: &World, policy: Policy) -> Self {
        let record = &world.record;
        LeftView {
            receives: match record.life.state {
                State::Ready => policy.receives(),
                State::Retry => policy.receives().saturating_sub(record.life.receives_this_cycle),
                _ => 0,
            },
            redrives: u32::from(policy.redrive_budget).saturating_sub(record.life.redrives),
            ticks: (i64::from(policy.ttl) - record.life.age(world.now)).max(0),
        }
    }
}

impl PolicyView {
    pub(crate) fn of(policy: Policy) -> Self {
        PolicyView {
            receive_budget: policy.receive_budget.get(),
            redrive_budget: policy.redrive_budget,
            ttl: policy.ttl,
        }
    }
}

/// Where and why a gate refused a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HoldView {
    /// The gate's checkpoint.
    pub at: Checkpoint,
    /// The gate's reason code.
    pub reason: HoldReason,
}

/// One row of the gate table: a gate, its input and its verdict.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GateRow {
    /// The gate.
    pub gate: Gate,
    /// The reason code that the gate uses when it refuses.
    pub reason: HoldReason,
    /// The gate's input when the checkpoint was last evaluated, or the current input if it has not been.
    pub fact: GateFact,
    /// The gate's result; `not_reached` if it is on but has not been evaluated.
    pub verdict: Verdict,
    /// Whether the gate would pass with the current inputs.
    pub passes_now: bool,
}

/// A move, and whether it is available in the current state.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MoveView {
    /// The move.
    pub name: Move,
    /// Whether the move applies in the current state. If not, it changes nothing.
    pub starts_here: bool,
    /// Whether the UI offers the move. A redrive is offered only in RETRY and QUARANTINED.
    pub is_offered: bool,
}

/// An action's outcome and events, with the view of the lab afterward.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StepView {
    /// The outcome as the DLQ chapter prints it, such as `REDRIVEN` or `HELD:expired`. After a hold or a changed input, it is
    /// the message's state.
    #[cfg_attr(feature = "types", ts(type = "StateName | `HELD:${HoldReason}`"))]
    pub outcome: String,
    /// The outcome as data.
    pub answer: Answer,
    /// The events emitted, in order.
    pub events: Vec<Event>,
    /// The view of the lab after the action.
    pub view: View,
}

pub(crate) fn hold_view(state: State) -> Option<HoldView> {
    match state {
        State::Held(Hold::Stopped { at, reason }) => Some(HoldView { at, reason }),
        _ => None,
    }
}

impl Lifecycle {
    /// Builds the view of a step's result.
    pub fn step_view(&self, step: &StepOf<Self>) -> StepView {
        StepView {
            outcome: step.answer.code().or_else(|| step.state.outcome().code()).unwrap_or_default(),
            answer: step.answer,
            events: step.events.clone(),
            view: self.view(&step.state),
        }
    }

    /// Builds the view of a lab state.
    pub fn view(&self, world: &World) -> View {
        let policy = self.rules.policy;
        let request = &world.request;
        let body_view = |body| body_view(body, world);
        let listed = self.actions(world);
        View {
            policy: PolicyView::of(policy),
            altered: self.rules.altered(),
            now: world.now,
            supported: world.supported.clone(),
            request: RequestView {
                approved: request.approval == Approval::Granted,
                remediation_fixed: request.remediation == Remediation::Fixed,
                candidate: request.candidate.as_ref().map(body_view),
            },
            record: self.record_view(world),
            redrive_gates: self.gate_rows(Checkpoint::Redrive, world.redrive_trial.as_ref(), world),
            redrive_judged: world.redrive_trial.is_some(),
            final_gates: self.gate_rows(Checkpoint::Consume, world.consume_trial.as_ref(), world),
            final_judged: world.consume_trial.is_some(),
            moves: Move::ALL
                .map(|name| {
                    let starts_here = listed.contains(&name.action());
                    let is_tried = matches!(world.record.life.state, State::Retry | State::Quarantined);
                    MoveView {
                        name,
                        starts_here,
                        is_offered: starts_here && (name != Move::Redrive || is_tried),
                    }
                })
                .into(),
            quarantine_depth: Mark::of(&world.record.life).quarantine_depth,
        }
    }

    fn record_view(&self, world: &World) -> RecordView {
        let record = &world.record;
        RecordView {
            operation_id: record.operation_id.as_str().to_owned(),
            original_operation_id: record.original_operation_id.as_str().to_owned(),
            operation_id_same: record.operation_id_intact(),
            trace_id: record.trace_id.to_string(),
            created_at: record.life.created_at,
            age: record.life.age(world.now),
            alive: Gate::Age.passes(&world.evidence(self.rules.policy)),
            state: record.life.state.name(),
            hold: hold_view(record.life.state),
            receives_this_cycle: record.life.receives_this_cycle,
            total_receives: record.life.total_receives,
            redrives: record.life.redrives,
            effect: record.side_effect,
            effect_unknown: record.side_effect != SideEffect::None,
            body: body_view(&record.body, world),
            original_hash: record.original_body.hash(),
            difference: (!record.is_original(&record.body))
                .then(|| difference(record.original_body.canonical(), record.body.canonical())),
            left: LeftView::of(world, self.rules.policy),
        }
    }

    fn gate_rows(&self, at: Checkpoint, trial: Option<&Trial>, world: &World) -> Vec<GateRow> {
        let evidence = world.evidence_at(at, &self.rules);
        let passes_now = |gate: Gate| gate.passes(&evidence);
        match trial {
            Some(trial) => trial
                .iter()
                .map(|row| GateRow {
                    gate: row.gate,
                    reason: row.gate.reason(),
                    fact: row.fact.clone(),
                    verdict: row.verdict,
                    passes_now: passes_now(row.gate),
                })
                .collect(),
            None => at
                .gates()
                .iter()
                .map(|&gate| GateRow {
                    gate,
                    reason: gate.reason(),
                    fact: world.fact(gate, &evidence, self.rules.policy),
                    verdict: if self.rules.off(at).has(gate) { Verdict::Off } else { Verdict::NotReached },
                    passes_now: passes_now(gate),
                })
                .collect(),
        }
    }
}

fn body_view(body: &Body, world: &World) -> BodyView {
    BodyView {
        canonical: body.canonical().to_owned(),
        hash: body.hash(),
        schema: body.schema().clone(),
        same_as_original: world.record.is_original(body),
    }
}
