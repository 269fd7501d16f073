//! The lifecycle as a model for the model checker, in which an adversary picks any move or environment change at every step.
//!
//! It runs the same `Life` rules on the same [`Evidence`] as the lab. Bodies and IDs are abstracted to what a gate can
//! distinguish.
//!
//! By default the adversary cannot force the message into a state, so the results shown on the page cover only runs that can
//! really happen. See [`Adversary::with_fixtures`].

use super::finding::{EDGES, Finding, MARKS, edge};
use super::invariant;
use super::model_action::{FIRST_PLACE_ACTION, ModelAction, ModelRequest};
use super::situation::{Payload, Situation};
use crate::action::Move;
use crate::answer::Answer;
use crate::evidence::{Evidence, Fact};
use crate::gate::{Checkpoint, Gate, GateSet, REDRIVE_GATES};
use crate::gates::{Verdict, walk};
use crate::life::{Beat, Handler};
use crate::rules::{Rules, Variant};
use crate::state::{Hold, State, StateName};
use machine::{Model, Transition};

/// The largest receive budget that the model checker accepts, so that the counters fit into a packed state.
pub const MAX_RECEIVES: u8 = 30;
/// The largest redrive budget that the model checker accepts.
pub const MAX_REDRIVES: u8 = 10;
/// The largest time to live that the model checker accepts, in ticks.
pub const MAX_TTL: u32 = 120;

/// The error for a policy that exceeds the model checker's limits.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TooWide;

impl TooWide {
    /// Returns the stable error code.
    pub fn code(self) -> &'static str {
        "check_too_wide"
    }
}

/// The lifecycle model for the model checker: the rules, and limits on how the environment may change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Adversary {
    rules: Rules,
    /// The maximum number of changes to the body, operation ID, side effect or consumer; `None` for unlimited.
    mutations: Option<u8>,
    /// Whether the adversary may force the message into any state.
    fixtures: bool,
}

impl Adversary {
    /// Creates the model for `rules`, with unlimited environment changes.
    ///
    /// # Errors
    /// The policy exceeds [`MAX_RECEIVES`], [`MAX_REDRIVES`] or [`MAX_TTL`].
    pub fn new(rules: Rules) -> Result<Self, TooWide> {
        let policy = rules.policy;
        let narrow = policy.receive_budget.get() <= MAX_RECEIVES
            && policy.redrive_budget <= MAX_REDRIVES
            && policy.ttl <= MAX_TTL;
        narrow.then_some(Adversary::unchecked(rules)).ok_or(TooWide)
    }

    /// Like [`Adversary::new`], but without checking the limits. The states may be too many to explore or too large to pack.
    pub(super) fn unchecked(rules: Rules) -> Self {
        Adversary { rules, mutations: None, fixtures: false }
    }

    /// Limits the total number of changes to the body, operation ID, side effect and consumer. The limit is capped at 15.
    #[must_use]
    pub fn with_mutations(self, max: u8) -> Self {
        Adversary { mutations: Some(max.min(15)), ..self }
    }

    /// Lets the adversary force the message into any state. Each use counts as one environment change.
    #[must_use]
    pub fn with_fixtures(self) -> Self {
        Adversary { fixtures: true, ..self }
    }

    /// Returns the rules in effect.
    pub fn rules(&self) -> &Rules {
        &self.rules
    }

    fn evidence(&self, at: Checkpoint, from: &Situation, asked: ModelRequest) -> Evidence {
        let policy = self.rules.policy;
        let candidate = asked.candidate.filter(|_| at == Checkpoint::Redrive);
        let runs = candidate.unwrap_or(from.body);
        let compared = candidate.filter(|_| !self.rules.has(Variant::EditsBody));
        Evidence {
            state: Fact::Known(from.life.state.name()),
            approved: Fact::Known(asked.approved),
            remediation_fixed: Fact::Known(asked.fixed),
            schema_supported: Fact::Known(from.supports(runs)),
            effect_known: Fact::Known(from.effect_known),
            age: Fact::Known(from.life.age(from.now)),
            ttl: Fact::Known(i64::from(policy.ttl)),
            operation_id_intact: Fact::Known(from.id_intact),
            body_intact: Fact::Known(from.body == Payload::Original),
            candidate_intact: compared.map(|payload| Fact::Known(payload == Payload::Original)),
            redrives: Fact::Known(from.life.redrives),
            redrive_budget: Fact::Known(u32::from(policy.redrive_budget)),
        }
    }

    /// Applies a move. Returns the next state, the outcome and the [`Finding`] bits.
    pub(super) fn apply_move(
        &self,
        from: &Situation,
        of: Move,
        asked: ModelRequest,
    ) -> (Situation, Answer, u64) {
        let at = of.checkpoint();
        let evidence = self.evidence(at, from, asked);
        let mut to = *from;
        let mut marks = 0;
        let mut stop = None;
        let mut judged = false;
        let mut emit = |beat, _| match beat {
            Beat::Judged { gate, verdict, .. } => {
                judged = true;
                if verdict == Verdict::Stopped {
                    stop = Some(gate);
                }
            }
            Beat::Received(Handler::Rejected) if of == Move::Consume => {
                marks |= Finding::RejectedAtConsume.bit();
            }
            _ => {}
        };
        let life = &mut to.life;
        let answer = match of {
            Move::ReceiveOnce => life.receive_once(&evidence, &self.rules, &mut emit),
            Move::ReceiveCycle => life.receive_cycle(&evidence, &self.rules, &mut emit),
            Move::Redrive => life.redrive(&evidence, from.now, &self.rules, &mut emit),
            Move::Consume => life.consume(&evidence, &self.rules, &mut emit),
        };
        if let Some(gate) = stop {
            marks |= Finding::Decided(at, gate).bit();
        }
        let off = self.rules.off(at);
        // `missed`: a gate that is off would have refused. To find out, evaluate only the gates that are off.
        let missed = judged && off != GateSet::NONE && {
            let on = at.gates().iter().copied().filter(|gate| !off.has(*gate)).collect();
            walk(at.gates(), on, &evidence, |_, _| {}).is_some()
        };
        if missed {
            marks |= Finding::Missed.bit();
        }
        if missed && stop.is_none() {
            marks |= Finding::Slipped.bit();
        }
        let again = |gate: &Gate| match of {
            Move::Consume => from.slipped && self.has_off_before_redrive(*gate),
            _ => missed,
        };
        if let Some(gate) = stop.filter(again) {
            marks |= Finding::Caught(at, gate).bit();
        }
        if answer == Answer::Moved(StateName::Redriven) {
            to.approved = asked.approved;
            to.slipped = missed;
            if let Some(body) = asked.candidate.filter(|_| self.rules.has(Variant::EditsBody)) {
                to.body = body;
            }
        }
        (to, answer, marks)
    }

    /// Whether a redrive gate with the same reason code as `final_gate` is switched off.
    fn has_off_before_redrive(&self, final_gate: Gate) -> bool {
        let off = |gate: &&Gate| self.rules.redrive_off.has(**gate);
        REDRIVE_GATES.iter().filter(off).any(|gate| gate.reason() == final_gate.reason())
    }

    /// Applies an environment change. Returns `None` for a move, or if the change exceeds the model's bounds.
    fn mutate(&self, from: &Situation, action: ModelAction) -> Option<Situation> {
        let mut to = *from;
        match action {
            ModelAction::Tick => {
                to.now += 1;
                return (from.now <= self.rules.policy.ttl).then_some(to);
            }
            ModelAction::Place(name) => to.life.state = name.placed(),
            ModelAction::Body if from.body == Payload::Original => to.body = Payload::Changed,
            ModelAction::Body => to.body = Payload::Original,
            ModelAction::Id => to.id_intact = !from.id_intact,
            ModelAction::Effect => to.effect_known = !from.effect_known,
            ModelAction::Consumer => to.supported = !from.supported,
            ModelAction::ReceiveOnce
            | ModelAction::ReceiveCycle
            | ModelAction::Consume
            | ModelAction::Redrive(_) => return None,
        }
        if let Some(max) = self.mutations {
            to.mutations += 1;
            return (from.mutations < max).then_some(to);
        }
        Some(to)
    }
}

impl Model for Adversary {
    type State = Situation;

    const MARKS: usize = MARKS;

    const EDGES: usize = EDGES;

    /// The course's initial state: a new message whose schema the consumer does not support.
    fn initial(&self) -> Situation {
        Situation::start()
    }

    fn actions(&self) -> u16 {
        if self.fixtures { FIRST_PLACE_ACTION + 6 } else { FIRST_PLACE_ACTION }
    }

    fn pack(&self, state: &Situation) -> u64 {
        state.pack()
    }

    fn unpack(&self, packed: u64) -> Situation {
        Situation::unpack(packed)
    }

    fn steps(&self, from: &Situation, mut emit: impl FnMut(u16, Transition<u64>)) {
        // Requests that no gate can distinguish have the same result, so evaluate each class of request only once. If all redrive
        // gates are on and the Quarantined gate refuses, no gate reads the request, so all requests are one class.
        let evidence = self.evidence(Checkpoint::Redrive, from, ModelRequest::from_number(0));
        let request_matters = self.rules.redrive_off != GateSet::NONE || Gate::Quarantined.passes(&evidence);
        let mut cache = [None; ModelRequest::KINDS];
        for action in 0..self.actions() {
            let kind = match ModelAction::from_number(action) {
                ModelAction::Redrive(asked) if !self.rules.has(Variant::EditsBody) => {
                    Some(if request_matters { asked.kind(from) } else { 0 })
                }
                _ => None,
            };
            let asked = kind.and_then(|kind| cache[kind]);
            let transition =
                asked.unwrap_or_else(|| self.step(from, action).map(|transition| transition.packed(self)));
            if let Some(kind) = kind {
                cache[kind] = Some(transition);
            }
            if let Some(transition) = transition {
                emit(action, transition);
            }
        }
    }

    fn step(&self, from: &Situation, action: u16) -> Option<Transition<Situation>> {
        let action = ModelAction::from_number(action);
        let Some(of) = action.as_move() else {
            let to = self.mutate(from, action)?;
            return Some(Transition { to, marks: 0, edge: None });
        };
        let asked = match action {
            // One redrive over the budget is enough to expose a violation; further ones find nothing new.
            ModelAction::Redrive(_) if from.life.redrives > u32::from(self.rules.policy.redrive_budget) => {
                return None;
            }
            ModelAction::Redrive(asked) => asked,
            _ => ModelRequest::from_number(0),
        };
        let (mut to, answer, marks) = self.apply_move(from, of, asked);
        // A packed state has 6 bits for the total receive count. Only a run that forces a state can exceed that.
        if to.life.total_receives >= 64 {
            return None;
        }
        let marks = marks | invariant::broken(self.rules.policy, from, &to, of, answer);
        if let State::Held(_) = to.life.state {
            to.life.state = State::Held(Hold::Placed);
        }
        let edge = u16::try_from(edge(from.life.state.name(), of, answer)).ok();
        Some(Transition { to, marks, edge })
    }
}
