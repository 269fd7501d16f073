//! Everything that the main lab shows after a command.

use super::fields::{self, BodyField};
use super::trail::{AcceptedAttempt, Trail};
use super::{Challenge, Guide, InputKind, Task, before_refusal};
use crate::action::Move;
use crate::answer::Answer;
use crate::event::{Event, EventKind};
use crate::fact::GateFact;
use crate::gate::{Checkpoint, Gate};
use crate::gates::Verdict;
use crate::lab::{Lifecycle, Session};
use crate::life::Handler;
use crate::record::SideEffect;
use crate::screen::{MomentView, NoteView, SessionViews as _, View};
use crate::state::{State, StateName};
use machine::StepOf;
use serde::Serialize;

/// The main lab after a command.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(clippy::struct_excessive_bools, reason = "each enables one control")]
pub struct LabScreen {
    /// The message, with the gates as they were last evaluated.
    pub view: View,
    /// The action's outcome, if the command ran an action.
    pub answer: Option<Answer>,
    /// The transitions of that action, in order.
    pub moved: Vec<Transition>,
    /// The distinct transitions taken since the start.
    pub path: Vec<Transition>,
    /// The checkpoint that `gates` belongs to.
    pub checkpoint: Checkpoint,
    /// That checkpoint's gates with the current inputs. After a refusal, they are evaluated as if the run had been rewound.
    pub gates: Vec<LiveGate>,
    /// What each available move would do; the usual next move comes first.
    pub forecasts: Vec<Forecast>,
    /// What is known about the side effect of earlier attempts.
    pub effect: SideEffect,
    /// How many times the side effect has happened; null if unknown.
    pub charged: Option<u32>,
    /// The author's name for the side effect, such as "Email sent"; null if there is none.
    pub side_effect: Option<String>,
    /// Whether the operator can hold the message, which requires it to be QUARANTINED.
    pub can_hold: bool,
    /// Whether the operator is holding the message at this step.
    pub is_holding: bool,
    /// Whether there is a refusal to rewind.
    pub can_rewind: bool,
    /// Whether there is anything to undo.
    pub can_undo: bool,
    /// Every step of every branch.
    pub moments: Vec<MomentView>,
    /// The note for the last decision, if any. For an operator's hold, its `decision` is QUARANTINED.
    pub note: Option<NoteView>,
    /// What to do next.
    pub guide: Guide,
    /// The phase of the course's example.
    pub task: Task,
    /// The challenge that this state solves, if any.
    pub solved: Option<Challenge>,
    /// The link to this step; null when it would be too long.
    pub link: Option<String>,
    /// The stored body's top-level fields.
    pub fields: Vec<BodyField>,
    /// Those of the candidate body; null if none is offered.
    pub candidate_fields: Option<Vec<BodyField>>,
    /// The latest refusal, unless a later move has passed its gates. Unlike `path`, it can lead from HELD to HELD.
    pub refusal: Option<Transition>,
    /// Each attempt that ran the side effect, in order.
    pub accepted: Vec<AcceptedAttempt>,
}

/// An arrow of the state diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Transition {
    /// The state before.
    pub from: StateName,
    /// The state after.
    pub to: StateName,
    /// The checkpoint that the message went through.
    pub at: Checkpoint,
    /// The gate that refused the message, if one did.
    pub refused_by: Option<Gate>,
}

/// A gate with its current input.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LiveGate {
    /// The gate.
    pub gate: Gate,
    /// The gate's current input.
    pub fact: GateFact,
    /// Whether that input passes.
    pub passes: bool,
    /// Whether the rules skip this gate.
    pub is_off: bool,
    /// What an operator can do about the input.
    pub kind: InputKind,
}

/// The predicted result of a move.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Forecast {
    /// The move.
    pub name: Move,
    /// The outcome that the move would have.
    pub answer: Answer,
    /// The last transition that the move would take.
    pub transition: Transition,
}

impl LabScreen {
    pub(super) fn new(session: &Session, step: Option<&StepOf<Lifecycle>>, options: &str) -> Self {
        let history = session.history();
        let view = session.lab().view(session.state());
        let (checkpoint, gates) = live_gates(session);
        let Trail { path, refusal, accepted } = Trail::of(session);
        let successes = u32::try_from(accepted.len()).unwrap_or(u32::MAX);
        let world = session.state();
        let effect = world.record.side_effect;
        let mut screen = LabScreen {
            answer: step.map(|step| step.answer),
            moved: step.map_or_else(Vec::new, |step| transitions(&step.events)),
            path,
            checkpoint,
            gates,
            forecasts: view
                .moves
                .iter()
                .filter(|it| it.is_offered)
                .filter_map(|it| forecast(session, it.name))
                .collect(),
            effect,
            charged: (effect != SideEffect::Unknown)
                .then(|| successes + u32::from(effect == SideEffect::Happened)),
            side_effect: session.label().map(str::to_owned),
            can_hold: world.can_hold(),
            is_holding: world.is_holding,
            can_rewind: before_refusal(session).is_some(),
            can_undo: history.action(history.here()).is_some(),
            moments: session.timeline(),
            note: session.note(),
            guide: Guide::START,
            task: Task::Receive,
            solved: None,
            link: session.link(options).ok(),
            fields: fields::of(&world.record.body, &world.record),
            candidate_fields: world.request.candidate.as_ref().map(|body| fields::of(body, &world.record)),
            refusal,
            accepted,
            view,
        };
        screen.guide = Guide::of(session, &screen);
        screen.task = Task::of(&screen);
        screen.solved = Challenge::solved_by(&screen);
        screen
    }
}

fn forecast(session: &Session, name: Move) -> Option<Forecast> {
    let step = session.what_if(&name.action());
    Some(Forecast { name, answer: step.answer, transition: transitions(&step.events).pop()? })
}

fn live_gates(session: &Session) -> (Checkpoint, Vec<LiveGate>) {
    let rules = &session.lab().rules;
    let mut world = session.state().clone();
    let at = match world.record.life.state {
        State::Redriven => Checkpoint::Consume,
        State::Held(_) | State::Succeeded if world.consume_trial.is_some() => Checkpoint::Consume,
        _ => Checkpoint::Redrive,
    };
    if let Some(before) = before_refusal(session) {
        world.record.life = session.history().moment(before).state.record.life;
    }
    let evidence = world.evidence_at(at, rules);
    let live = |&gate: &Gate| LiveGate {
        gate,
        fact: world.fact(gate, &evidence, rules.policy),
        passes: gate.passes(&evidence),
        is_off: rules.off(at).has(gate),
        kind: InputKind::of(gate),
    };
    (at, at.gates().iter().map(live).collect())
}

pub(super) fn transitions(events: &[Event]) -> Vec<Transition> {
    let (mut checkpoint, mut refused_by) = (Checkpoint::Receive, None);
    let mut transitions = Vec::new();
    for event in events {
        match event.what {
            EventKind::Judged { at, gate, verdict, .. } => {
                checkpoint = at;
                if verdict == Verdict::Stopped {
                    refused_by = Some(gate);
                }
            }
            EventKind::Moved { from, to } => {
                transitions.push(Transition { from, to, at: checkpoint, refused_by });
            }
            // A failed retry stays in RETRY and emits no transition, but the diagram has a self-loop for it.
            EventKind::Received { handler: Handler::Rejected } if event.after.state == StateName::Retry => {
                transitions.push(Transition {
                    from: StateName::Retry,
                    to: StateName::Retry,
                    at: checkpoint,
                    refused_by,
                });
            }
            _ => {}
        }
    }
    transitions
}
