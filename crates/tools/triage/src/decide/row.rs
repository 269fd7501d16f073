//! The compact summary that an analysis keeps for each message.

use crate::decide::fingerprint::Fingerprint;
use crate::decide::identity::BatchEvidence;
use crate::decide::intern::Interner;
use crate::decide::possible_copy::Assumed;
use crate::decide::question::GateState;
use crate::decide::siblings::BatchContext;
use crate::{Cause, Effect, Inquiry, Place, Question, Reason, System};
use lifecycle::{Gate, REDRIVE_GATES};
use std::sync::Arc;

/// A warning's code and the path of its field.
pub(crate) type RowWarning = (&'static str, Arc<str>);

/// One message's result, without its body or evidence. [`Analysis::message`](crate::Analysis::message) has those.
#[derive(Clone, Debug)]
pub struct Row {
    pub(crate) place: Place,
    pub(crate) fingerprint: Fingerprint,
    pub(crate) message_id: Option<Box<str>>,
    pub(crate) created: Option<i64>,
    pub(crate) context: BatchContext,
    pub(crate) group: usize,
    pub(crate) profile: Arc<Profile>,
}

/// The part of a row that many messages share.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Profile {
    /// Each gate's result, in the order of [`REDRIVE_GATES`].
    pub(crate) gates: [GateState; REDRIVE_GATES.len()],
    pub(crate) input: usize,
    pub(crate) has_exact_body: bool,
    pub(crate) redrives: Option<u32>,
    pub(crate) fixed: Option<bool>,
    pub(crate) effect: Option<Effect>,
    pub(crate) independent: Option<bool>,
    pub(crate) batch: BatchEvidence,
    pub(crate) assumed: Assumed,
    /// Whether its operation ID was sent with another body. A conflict within the export can replace that reason.
    pub(crate) was_sent_with_other_body: bool,
    /// Whether the message is in an SQS FIFO queue.
    pub(crate) is_fifo: bool,
    pub(crate) system: System,
    pub(crate) queue: Option<Arc<str>>,
    pub(crate) warnings: Vec<RowWarning>,
}

const _: () = assert!(size_of::<Row>() <= 208, "an analysis keeps a row for each of a million messages");

impl Row {
    /// The index of the input that contains the message.
    pub fn input(&self) -> usize {
        self.profile.input
    }

    /// The message's location in that input. Message numbers continue from one input to the next.
    pub fn place(&self) -> Place {
        self.place
    }

    /// The system that wrote the message.
    pub fn system(&self) -> System {
        self.profile.system
    }

    /// The operation ID, if its path is set and has a value.
    pub fn operation(&self) -> Option<&str> {
        self.fingerprint.operation.as_deref().filter(|_| !self.fingerprint.is_own_operation)
    }

    /// The schema that the message declares.
    pub fn schema(&self) -> Option<&str> {
        self.fingerprint.schema.as_deref()
    }

    /// The SHA-256 of the body in hexadecimal, if the export preserves its exact bytes.
    pub fn sha256(&self) -> Option<String> {
        self.fingerprint
            .body
            .filter(|_| self.profile.has_exact_body)
            .map(|digest| base16ct::lower::encode_string(&digest))
    }

    /// The number of earlier redrives, if known.
    pub fn redrives(&self) -> Option<u32> {
        self.profile.redrives
    }

    /// The first gate that does not pass, and why; `None` if the message can be redriven.
    pub fn stopped(&self) -> Option<(Gate, Reason)> {
        self.states().find(|(_, state)| state.passes != Some(true)).map(|(gate, state)| (gate, state.reason))
    }

    /// The gate and reason to report: a final hold, or else the first open question (approval last). `None` if all gates pass.
    pub fn deciding(&self) -> Option<(Gate, Reason)> {
        self.deciding_state().map(|(gate, state)| (gate, state.reason))
    }

    /// The category of [`Row::deciding`].
    pub fn cause(&self) -> Cause {
        self.deciding_state().map_or(Cause::Redrive, |(_, it)| Cause::of_hold(it.reason, it.is_open()))
    }

    /// Why `gate` passes or does not; `None` if it is not a redrive gate.
    pub fn reason(&self, gate: Gate) -> Option<Reason> {
        self.states().find(|(it, _)| *it == gate).map(|(_, state)| state.reason)
    }

    /// The index of the message's group in [`Overview::groups`](crate::Overview::groups).
    pub fn group(&self) -> usize {
        self.group
    }

    /// The broker's ID of the message.
    pub fn message_id(&self) -> Option<&str> {
        self.message_id.as_deref()
    }

    /// The creation time that its age is counted from, in microseconds since the Unix epoch.
    pub fn created(&self) -> Option<i64> {
        self.created
    }

    /// Whether the message is in an SQS FIFO queue.
    pub fn is_fifo(&self) -> bool {
        self.profile.is_fifo
    }

    /// The questions that can still change the result.
    pub fn inquiry(&self) -> Inquiry {
        Inquiry::from_gates(self.states())
    }

    /// Each warning's code and the path of its field.
    pub fn warnings(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.profile.warnings.iter().map(|(code, path)| (*code, &**path))
    }

    fn states(&self) -> impl Iterator<Item = (Gate, GateState)> + Clone {
        REDRIVE_GATES.into_iter().zip(self.profile.gates.iter().copied())
    }

    fn deciding_state(&self) -> Option<(Gate, GateState)> {
        self.states().filter(|(_, state)| state.passes != Some(true)).min_by_key(|(gate, state)| {
            let cause = if state.is_open() { Cause::Unanswered } else { Cause::of_hold(state.reason, false) };
            // Nothing else matters about a message that is not dead-lettered.
            (state.reason != Reason::NotDead, cause, *gate == Gate::Approval)
        })
    }

    /// The open questions of [`Row::inquiry`], without allocating.
    pub(crate) fn questions(&self) -> impl Iterator<Item = Question> {
        let is_open = self.states().all(|(_, state)| state.passes == Some(true) || state.is_open());
        self.states().filter(move |_| is_open).flat_map(|(_, state)| state.questions.into_iter().flatten())
    }

    /// Applies the evidence that is available only after all messages are read. It can make a gate fail, but never pass.
    pub(crate) fn set_context(
        &mut self,
        context: BatchContext,
        batch: BatchEvidence,
        assumed: Assumed,
        profiles: &mut Interner<Profile>,
    ) {
        self.context = context;
        let mut gates = self.profile.gates;
        for (gate, state) in REDRIVE_GATES.into_iter().zip(&mut gates) {
            if let Some(reason) = context.sibling.fails(gate, state.reason, batch.copies) {
                *state = GateState::failed(reason);
            } else if let Some((passes, reason)) = batch.holds(gate, self.profile.independent)
                && state.passes == Some(true)
            {
                let question =
                    if gate == Gate::Identity { Question::Independence } else { Question::Unmatched };
                *state =
                    GateState { passes, reason, questions: [passes.is_none().then_some(question), None] };
            }
        }
        if gates != self.profile.gates || batch.in_other_queue || assumed != self.profile.assumed {
            self.profile = profiles.share(Profile { gates, batch, assumed, ..Profile::clone(&self.profile) });
        }
    }
}
