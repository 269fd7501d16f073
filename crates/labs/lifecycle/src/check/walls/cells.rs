//! Computes each cell of a wall by running the model checker's step function on a message at that checkpoint.

use super::lane::{Lane, worlds};
use super::view::{CellKind, CellView, GateSwitch, RowView, WallView};
use crate::action::Move;
use crate::answer::Answer;
use crate::check::adversary::Adversary;
use crate::check::invariant;
use crate::check::model_action::ModelRequest;
use crate::check::situation::{Payload, Situation};
use crate::gate::{Checkpoint, Gate, GateSet};
use crate::life::Life;
use crate::reason::HoldReason;
use crate::rules::Rules;
use crate::state::{State, StateName};

/// The 3D view's three walls (the receive, redrive and consume checkpoints) under one set of rules.
#[derive(Clone, Copy, Debug)]
pub struct Walls {
    model: Adversary,
    /// A model with the same policy, all gates on and no variants.
    whole: Adversary,
}

/// The result of a message reaching a wall.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Meeting {
    /// Whether the message passes.
    pub passes: bool,
    /// The reason that the message is held; `None` if it passes or returns to the DLQ.
    pub reason: Option<HoldReason>,
    /// Whether the message passes only because a gate is off.
    pub is_wrong: bool,
    /// Whether the step violates an invariant.
    pub breaks: bool,
}

/// The maximum number of rows for ages below the TTL.
const MAX_UNEXPIRED_ROWS: u32 = 12;

impl Walls {
    /// Creates the walls for these rules. The model checker's limits on the policy do not apply.
    pub fn of(rules: Rules) -> Self {
        Walls { model: Adversary::unchecked(rules), whole: Adversary::unchecked(Rules::with(rules.policy)) }
    }

    /// Returns the result at checkpoint `at` for a message of this age that fails the gates in `wrong`.
    pub fn meeting(&self, at: Checkpoint, wrong: GateSet, age: u32) -> Meeting {
        let from = state_before(&self.model, at, wrong, age);
        let (answer, breaks) = run_checkpoint(&self.model, at, &from);
        let passes = passes(at, answer);
        let reason = match answer {
            Answer::Held { reason, .. } => Some(reason),
            _ => None,
        };
        let is_wrong = passes && !self::passes(at, run_checkpoint(&self.whole, at, &from).0);
        Meeting { passes, reason, is_wrong, breaks }
    }

    /// Returns the age ranges that form the rows of every wall.
    pub fn rows(&self) -> Vec<RowView> {
        let ttl = self.model.rules().policy.ttl;
        let ticks = ttl.div_ceil(MAX_UNEXPIRED_ROWS).max(1);
        let mut rows = Vec::new();
        let mut from = 0;
        while from < ttl {
            let next = from.saturating_add(ticks).min(ttl);
            rows.push(RowView { from, to: Some(next - 1), is_old: false });
            from = next;
        }
        rows.push(RowView { from: ttl, to: Some(ttl), is_old: true });
        if let Some(later) = ttl.checked_add(1) {
            rows.push(RowView { from: later, to: None, is_old: true });
        }
        rows
    }

    /// Returns the index of the row that contains `age`.
    pub(super) fn row(&self, age: i64) -> u32 {
        let older = self.rows().iter().filter(|row| i64::from(row.from) <= age).count();
        u32::try_from(older.saturating_sub(1)).unwrap_or(u32::MAX)
    }

    /// Computes one wall with all of its cells.
    pub fn wall(&self, at: Checkpoint) -> WallView {
        let mut wall = WallView { at, gates: self.switches(at), open: 0, wrong: 0, of: 0, cells: Vec::new() };
        for row in self.rows() {
            let ages = u64::from(row.to.unwrap_or(row.from) - row.from) + 1;
            for lane in Lane::ALL {
                let met: Vec<_> = worlds()
                    .filter(|wrong| Lane::of(*wrong) == lane)
                    .map(|wrong| self.meeting(at, wrong, row.from))
                    .collect();
                let count = |is: fn(&Meeting) -> bool| met.iter().map(|met| u32::from(is(met))).sum::<u32>();
                let (open, wrong, of) = (count(|met| met.passes), count(|met| met.is_wrong), count(|_| true));
                wall.open += u64::from(open) * ages;
                wall.wrong += u64::from(wrong) * ages;
                wall.of += u64::from(of) * ages;
                let kind = match open {
                    0 => CellKind::Closed,
                    _ if open < of => CellKind::Part,
                    _ if wrong > 0 => CellKind::Wrong,
                    _ => CellKind::Open,
                };
                let reason = met.first().and_then(|met| met.reason);
                let reason = reason.filter(|reason| met.iter().all(|met| met.reason == Some(*reason)));
                wall.cells.push(CellView { kind, open, of, reason });
            }
        }
        wall
    }

    /// Lists the gates that the user can toggle at a wall; each one blocks one column or the expired rows. The final Schema
    /// gate is omitted: turning it off opens no cell, because the handler itself rejects the message.
    fn switches(&self, at: Checkpoint) -> Vec<GateSwitch> {
        let lanes: &[(Gate, Option<Lane>)] = match at {
            Checkpoint::Receive => &[],
            Checkpoint::Redrive => &[
                (Gate::Age, None),
                (Gate::Body, Some(Lane::BodyChanged)),
                (Gate::Identity, Some(Lane::IdChanged)),
                (Gate::Remediation, Some(Lane::WrongSchema)),
                (Gate::KnownEffect, Some(Lane::EffectUnknown)),
            ],
            Checkpoint::Consume => &[
                (Gate::Age, None),
                (Gate::Body, Some(Lane::BodyChanged)),
                (Gate::Identity, Some(Lane::IdChanged)),
                (Gate::KnownEffect, Some(Lane::EffectUnknown)),
            ],
        };
        let off = self.model.rules().off(at);
        lanes
            .iter()
            .map(|(gate, lane)| GateSwitch { gate: *gate, lane: *lane, is_off: off.has(*gate) })
            .collect()
    }
}

/// Builds the model state of a message that is about to reach checkpoint `at`.
fn state_before(model: &Adversary, at: Checkpoint, wrong: GateSet, age: u32) -> Situation {
    let receives = model.rules().policy.receives();
    let (state, receives_this_cycle, total_receives, redrives) = match at {
        Checkpoint::Receive => (State::Ready, 0, 0, 0),
        Checkpoint::Redrive => (State::Quarantined, receives, receives, 0),
        Checkpoint::Consume => (State::Redriven, 0, receives, 1),
    };
    let is_well = |gate| !wrong.has(gate);
    Situation {
        life: Life { state, created_at: 0, receives_this_cycle, total_receives, redrives },
        now: age,
        supported: is_well(Gate::Schema),
        effect_known: is_well(Gate::KnownEffect),
        id_intact: is_well(Gate::Identity),
        body: if is_well(Gate::Body) { Payload::Original } else { Payload::Changed },
        approved: at == Checkpoint::Consume,
        ..Situation::start()
    }
}

/// Runs the move of checkpoint `at`. Returns its outcome, and whether it violates an invariant.
fn run_checkpoint(model: &Adversary, at: Checkpoint, from: &Situation) -> (Answer, bool) {
    let of = match at {
        Checkpoint::Receive => Move::ReceiveOnce,
        Checkpoint::Redrive => Move::Redrive,
        Checkpoint::Consume => Move::Consume,
    };
    let (to, answer, _) = model.apply_move(from, of, ModelRequest::from_number(0));
    (answer, invariant::broken(model.rules().policy, from, &to, of, answer) != 0)
}

fn passes(at: Checkpoint, answer: Answer) -> bool {
    match at {
        // The message passes this wall if it reaches the handler, even if the handler rejects it.
        Checkpoint::Receive => !matches!(answer, Answer::Held { .. }),
        Checkpoint::Redrive => answer == Answer::Moved(StateName::Redriven),
        Checkpoint::Consume => answer == Answer::Moved(StateName::Succeeded),
    }
}
