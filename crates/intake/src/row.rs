//! The compact summary that an analysis keeps for each message.

use crate::body::hexadecimal;
use crate::intern::Interner;
use crate::question::GateState;
use crate::siblings::{BatchContext, Fingerprint};
use crate::{Inquiry, Place, Reason, System};
use lifecycle::{Gate, REDRIVE_GATES};
use std::sync::Arc;

/// A warning's code and the path of its field.
pub(crate) type RowWarning = (&'static str, Arc<str>);

/// One message's result, without its body or evidence. [`Analysis::message`](crate::Analysis::message) has those.
#[derive(Clone, Debug)]
pub struct Row {
    pub(crate) input: usize,
    pub(crate) place: Place,
    pub(crate) system: System,
    pub(crate) fingerprint: Fingerprint,
    pub(crate) has_exact_body: bool,
    pub(crate) redrives: Option<u32>,
    pub(crate) context: BatchContext,
    /// In the order of [`REDRIVE_GATES`].
    pub(crate) gates: Arc<[GateState]>,
    pub(crate) warnings: Arc<[RowWarning]>,
}

const _: () = assert!(size_of::<Row>() <= 256, "an analysis keeps a row for each of a million messages");

impl Row {
    /// The index of the input that contains the message.
    pub fn input(&self) -> usize {
        self.input
    }

    /// Its position in that input. Numbers continue from one input to the next.
    pub fn place(&self) -> Place {
        self.place
    }

    /// The system that wrote it.
    pub fn system(&self) -> System {
        self.system
    }

    /// The operation ID, if its path is set and has a value.
    pub fn operation(&self) -> Option<&str> {
        self.fingerprint.operation.as_deref()
    }

    /// The schema that the message declares.
    pub fn schema(&self) -> Option<&str> {
        self.fingerprint.schema.as_deref()
    }

    /// The SHA-256 of the body in hexadecimal, if the export preserves its exact bytes.
    pub fn sha256(&self) -> Option<String> {
        self.fingerprint.body.filter(|_| self.has_exact_body).map(|digest| hexadecimal(&digest))
    }

    /// The number of earlier redrives, if known.
    pub fn redrives(&self) -> Option<u32> {
        self.redrives
    }

    /// The first gate that does not pass, and why; `None` if the message can be redriven.
    pub fn stopped(&self) -> Option<(Gate, Reason)> {
        self.states().find(|(_, state)| state.passes != Some(true)).map(|(gate, state)| (gate, state.reason))
    }

    /// The questions that can still change the result.
    pub fn inquiry(&self) -> Inquiry {
        Inquiry::from_gates(self.states())
    }

    /// Each warning's code and the path of its field.
    pub fn warnings(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.warnings.iter().map(|(code, path)| (*code, &**path))
    }

    fn states(&self) -> impl Iterator<Item = (Gate, GateState)> + Clone {
        REDRIVE_GATES.into_iter().zip(self.gates.iter().copied())
    }

    /// Applies what is known only after all messages are read. It can fail a gate, never pass one.
    pub(crate) fn set_context(&mut self, context: BatchContext, interner: &mut Interner<[GateState]>) {
        self.context = context;
        for (index, gate) in REDRIVE_GATES.into_iter().enumerate() {
            if let Some(reason) = context.sibling.fails(gate) {
                let mut gates = self.gates.to_vec();
                gates[index] = GateState::failed(reason);
                self.gates = interner.intern(&gates);
            }
        }
    }
}
