//! The actions of the learner and the environment, numbered for the model checker.

use super::situation::{Payload, Situation};
use crate::action::Move;
use crate::state::StateName;

/// A redrive request, abstracted for the model.
#[derive(Clone, Copy)]
pub(super) struct ModelRequest {
    pub(super) approved: bool,
    pub(super) fixed: bool,
    pub(super) candidate: Option<Payload>,
}

/// The number of combinations of approval, remediation and candidate body.
const REQUESTS: u16 = 16;

impl ModelRequest {
    /// The number of request classes that the gates can distinguish.
    pub(super) const KINDS: usize = 8;

    /// Returns this request's class. Bit 0: it passes Approval. Bit 1: it passes Remediation. Bit 2: the candidate body is absent
    /// or equals the original.
    pub(super) fn kind(self, from: &Situation) -> usize {
        let remediated = self.fixed && from.supports(self.candidate.unwrap_or(from.body));
        let intact = self.candidate.is_none_or(|body| body == Payload::Original);
        usize::from(self.approved) | usize::from(remediated) << 1 | usize::from(intact) << 2
    }

    /// Decodes a request number. Request 0 is the normal one: approved, marked as fixed and without a candidate.
    pub(super) fn from_number(number: u16) -> Self {
        let candidate = match number >> 2 {
            0 => None,
            1 => Some(Payload::Original),
            2 => Some(Payload::Changed),
            _ => Some(Payload::Foreign),
        };
        ModelRequest { approved: number & 1 == 0, fixed: number & 2 == 0, candidate }
    }
}

/// One action of the model.
#[derive(Clone, Copy)]
pub(super) enum ModelAction {
    ReceiveOnce,
    ReceiveCycle,
    Consume,
    Redrive(ModelRequest),
    Tick,
    Body,
    Id,
    Effect,
    Consumer,
    Place(StateName),
}

pub(super) const FIRST_PLACE_ACTION: u16 = 8 + REQUESTS;

impl ModelAction {
    pub(super) fn from_number(number: u16) -> Self {
        match number {
            0 => ModelAction::ReceiveOnce,
            1 => ModelAction::ReceiveCycle,
            2 => ModelAction::Consume,
            3 => ModelAction::Tick,
            4 => ModelAction::Consumer,
            5 => ModelAction::Effect,
            6 => ModelAction::Body,
            7 => ModelAction::Id,
            8..FIRST_PLACE_ACTION => ModelAction::Redrive(ModelRequest::from_number(number - 8)),
            _ => ModelAction::Place(
                StateName::ALL[usize::from(number - FIRST_PLACE_ACTION) % StateName::ALL.len()],
            ),
        }
    }

    pub(super) fn as_move(self) -> Option<Move> {
        match self {
            ModelAction::ReceiveOnce => Some(Move::ReceiveOnce),
            ModelAction::ReceiveCycle => Some(Move::ReceiveCycle),
            ModelAction::Consume => Some(Move::Consume),
            ModelAction::Redrive(_) => Some(Move::Redrive),
            _ => None,
        }
    }
}
