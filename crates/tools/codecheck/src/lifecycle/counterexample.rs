//! Turns a path in the graph into steps with expected and actual outcomes, and a link to the lab.

use super::course;
use super::graph::{Edge, Graph, Hop};
use super::message::{Consumer, Message};
use super::protocol::{Objects, Reply};
use super::report::{Counterexample, Note, Outcome, Step, StepAction};
use super::world::{Call, Change, State};
use lifecycle::{Action, Lifecycle, Link, World};
use machine::Linked;

/// The shortest run that ends with an edge.
pub(super) fn ending_with(graph: &Graph, edge: usize) -> Counterexample {
    let Edge { node, call, reply, .. } = &graph.edges[edge];
    build(graph, &graph.path(*node), *node, *call, Some(reply), Objects::Kept)
}

/// The run that follows `path` to `node` and then makes `call`.
pub(super) fn build(
    graph: &Graph,
    path: &[Hop],
    node: usize,
    call: Call,
    reply: Option<&Reply>,
    objects: Objects,
) -> Counterexample {
    let state = &graph.nodes[node].state;
    let message = &graph.messages[state.message];
    let mut run =
        Builder { message, world: message.lab.start.clone(), actions: Vec::new(), steps: Vec::new() };
    for &hop in path {
        let from = &graph.nodes[graph.source(hop)].state;
        match hop {
            Hop::Change { change, .. } => run.change(from, change, objects),
            Hop::Call { edge } => run.call(from, graph.edges[edge].call, Some(&graph.edges[edge].reply)),
        }
    }
    run.call(state, call, reply);

    let start = Linked::start(&message.lab, &Lifecycle::course());
    let version = if start.is_empty() { Lifecycle::PLAIN } else { Lifecycle::WITH_START };
    Counterexample {
        start: graph.nodes[state.message].state.record(message),
        supported: message.supported(Consumer::Old).into(),
        note: run.steps.last().and_then(note),
        steps: run.steps,
        link: Link { version, start, ..Link::to(run.actions) }
            .write()
            .expect("the depth limit keeps links short"),
    }
}

fn note(step: &Step) -> Option<Note> {
    step.differences.iter().find_map(|difference| match difference.field {
        "original_hash" if step.action == StepAction::Create => Some(Note::HashFormat),
        "in_quarantine" | "quarantine_added" => Some(Note::QuarantineList),
        "shared_record" | "shared_quarantine" => Some(Note::SharedObject),
        _ => None,
    })
}

struct Builder<'a> {
    message: &'a Message,
    /// The lab after `actions`.
    world: World,
    actions: Vec<Action>,
    steps: Vec<Step>,
}

impl Builder<'_> {
    fn call(&mut self, from: &State, call: Call, reply: Option<&Reply>) {
        let message = self.message;
        let action = match call {
            Call::Create => StepAction::Create,
            Call::ReceiveCycle => StepAction::ReceiveCycle,
            Call::Consume => StepAction::Consume,
            Call::Redrive { approved, fixed, candidate } => StepAction::Redrive {
                approved,
                remediation_fixed: fixed,
                body: candidate.map(|payload| message.text(payload).into()),
            },
        };
        let actual = reply.map(|reply| reply.outcome.clone());
        let expected = course::expected(from, call, message, actual.as_ref());
        let differences =
            reply.map_or_else(Vec::new, |reply| course::differences(&expected, reply, from, message));
        let link_position = self.play(course::actions(call, message));
        self.steps.push(Step { action, edit: None, expected, actual, differences, link_position });
    }

    fn change(&mut self, from: &State, change: Change, objects: Objects) {
        let message = self.message;
        let action = match change {
            Change::Consumer(consumer) => {
                StepAction::SetSupported { supported: message.supported(consumer).into() }
            }
            Change::Age(age) => StepAction::SetClock { now: message.now(age) },
            Change::UnknownEffect(unknown_effect) => StepAction::SetUnknownEffect { unknown_effect },
            Change::Body(payload) => {
                StepAction::SetBody { body: message.text(payload).into(), intact: payload.is_intact() }
            }
            Change::OtherId(other) => {
                StepAction::SetOperationId { operation_id: message.operation_id(other).as_str().into() }
            }
            Change::State(name) => StepAction::SetState { state: name.code().into() },
        };
        let edit = match change {
            Change::Body(payload) if objects == Objects::Edited => message.edit(payload),
            _ => None,
        };
        let expected = Outcome { answer: None, record: from.changed(change).record(message) };
        let link_position = self.play(vec![Action::Turn(course::fixture(change, message))]);
        self.steps.push(Step {
            action,
            edit,
            actual: Some(expected.clone()),
            expected,
            differences: Vec::new(),
            link_position,
        });
    }

    /// Adds actions to the link, except fixtures that change nothing, and returns its new length.
    fn play(&mut self, actions: Vec<Action>) -> u32 {
        for action in actions {
            let before = self.world.clone();
            self.message.lab.act(&mut self.world, &action, &mut |_| {});
            if action.is_move() || self.world != before {
                self.actions.push(action);
            }
        }
        u32::try_from(self.actions.len()).unwrap_or(u32::MAX)
    }
}
