//! The lifecycle as a [`Machine`]: the rules and the initial state of the course's single-message demo.

use crate::action::{Action, Fixture};
use crate::answer::{Answer, Refusal};
use crate::body::Body;
use crate::event::{Event, EventKind};
use crate::life::Mark;
use crate::record::{OperationId, Record};
use crate::rules::Rules;
use crate::state::State;
use crate::world::World;
use machine::Machine;

/// The state machine for one message's lifecycle.
#[derive(Clone, PartialEq, Debug)]
pub struct Lifecycle {
    /// The rules in effect.
    pub rules: Rules,
    /// The initial state.
    pub start: World,
}

/// A lifecycle lab with its undo history.
pub type Session = machine::Session<Lifecycle>;

impl Lifecycle {
    /// The course's example: operation `video-review-17` has schema 2, but the consumer supports only schema 1. Default policy.
    ///
    /// # Panics
    /// Never: the example's ID and body are valid.
    pub fn course() -> Self {
        Lifecycle::of("video-review-17", br#"{"schema_version":2,"video_id":"V-17"}"#)
    }

    fn of(operation_id: &str, body: &[u8]) -> Self {
        let (Ok(body), Ok(operation_id)) = (Body::parse(body), OperationId::new(operation_id)) else {
            unreachable!("the example is within every bound")
        };
        let record = Record::new(operation_id, body, "trace-demo-17", 0);
        Lifecycle { rules: Rules::default(), start: World::new(record, [1].into()) }
    }

    /// The same example with an AI agent's tool call as the message: a refund request that may already have been paid.
    ///
    /// # Panics
    /// Never: the example's ID and body are valid.
    pub fn refund() -> Self {
        let body = br#"{"amount":"100.00","order":"1042","schema_version":2,"tool":"refund_order"}"#;
        Lifecycle::of("refund-1042-1", body)
    }

    /// Applies `action` to `world` in place, passing each event to `emit`.
    pub fn act(&self, world: &mut World, action: &Action, emit: &mut impl FnMut(Event)) -> Answer {
        let rules = &self.rules;
        let held = world.is_holding.then(|| world.clone());
        let answer = match action {
            Action::ReceiveOnce => world.receive_once(rules, emit),
            Action::ReceiveCycle => world.receive_cycle(rules, emit),
            Action::Redrive => world.redrive(rules, emit),
            Action::Consume => world.consume(rules, emit),
            Action::Hold => world.hold(),
            Action::Turn(fixture) => match set(world, fixture) {
                Ok(()) => {
                    emit(Event { what: EventKind::Turned, after: Mark::of(&world.record.life) });
                    Answer::Turned
                }
                Err(refusal) => Answer::Refused(refusal),
            },
        };
        if held.is_some_and(|held| held != *world) {
            world.is_holding = false;
        }
        answer
    }
}

pub(crate) fn set(world: &mut World, fixture: &Fixture) -> Result<(), Refusal> {
    let record = &mut world.record;
    match fixture {
        Fixture::Tick => world.now = world.now.checked_add(1).ok_or(Refusal::LastTick)?,
        Fixture::Clock(now) => world.now = *now,
        Fixture::Supported(supported) => world.supported = supported.clone(),
        Fixture::SideEffect(effect) => record.side_effect = *effect,
        Fixture::Body(body) => record.body = body.clone(),
        Fixture::ChangeOneByte => {
            record.body = record.body.with_one_byte_changed().ok_or(Refusal::NoByteToChange)?;
        }
        Fixture::RestoreBody => record.body = record.original_body.clone(),
        Fixture::OperationId(operation_id) => record.operation_id = operation_id.clone(),
        Fixture::RestoreOperationId => record.operation_id = record.original_operation_id.clone(),
        Fixture::Approval(approval) => world.request.approval = *approval,
        Fixture::Remediation(remediation) => world.request.remediation = *remediation,
        Fixture::Candidate(candidate) => world.request.candidate.clone_from(candidate),
        Fixture::State(name) => {
            record.life.state = name.placed();
            world.redrive_trial = None;
            world.consume_trial = None;
        }
    }
    Ok(())
}

impl Machine for Lifecycle {
    type State = World;
    type Action = Action;
    type Answer = Answer;
    type Event = Event;

    fn initial(&self) -> World {
        self.start.clone()
    }

    /// Lists the moves that apply in the message's state. A redrive can always be requested, although a gate may refuse it.
    fn actions(&self, world: &World) -> Vec<Action> {
        match world.record.life.state {
            State::Ready => vec![Action::ReceiveOnce, Action::ReceiveCycle, Action::Redrive],
            State::Retry => vec![Action::ReceiveOnce, Action::Redrive],
            State::Redriven => vec![Action::Redrive, Action::Consume],
            State::Quarantined | State::Held(_) | State::Succeeded => vec![Action::Redrive],
        }
    }

    fn step(&self, world: &World, action: &Action, emit: &mut impl FnMut(Event)) -> (World, Answer) {
        let mut world = world.clone();
        let answer = self.act(&mut world, action, emit);
        (world, answer)
    }
}
