//! Translates a path of the model into lab actions, so that a link can replay it.

use super::adversary::Adversary;
use super::model_action::ModelAction;
use super::situation::{Payload, Situation};
use crate::action::{Action, Fixture};
use crate::body::Body;
use crate::lab::Lifecycle;
use crate::record::{OperationId, SideEffect};
use crate::request::{Approval, Remediation};
use crate::schema::BodySchema;
use crate::world::World;
use machine::Model as _;

impl Adversary {
    /// Translates a path of model actions from the initial state into lab actions, for a link.
    pub fn lab_actions(&self, run: &[u16]) -> Vec<Action> {
        self.actions_from(&Lifecycle::course().start, self.initial(), run)
    }

    /// Translates a path that begins at lab state `start`, whose equivalent in the model is `at`.
    pub(super) fn actions_from(&self, start: &World, mut at: Situation, run: &[u16]) -> Vec<Action> {
        let record = &start.record;
        let body_of = |payload| match payload {
            Payload::Original => Some(record.original_body.clone()),
            Payload::Changed => record.original_body.with_one_byte_changed(),
            Payload::Foreign => Body::parse(br#"{"schema_version":3}"#).ok(),
        };
        // Add or remove only this message's schema version, and keep the consumer's other versions.
        let supported = |yes: bool| {
            let asked = match record.body.schema() {
                BodySchema::Version(version) => Some(*version),
                BodySchema::Unusable(_) | BodySchema::Missing => None,
            };
            let others = start.supported.versions().filter(|version| Some(*version) != asked);
            others.chain(asked.filter(|_| yes)).collect()
        };
        let mut request = start.request.clone();
        let mut actions = Vec::new();
        for number in run {
            let action = ModelAction::from_number(*number);
            let mut set = |fixture| actions.push(Action::Turn(fixture));
            match action {
                ModelAction::ReceiveOnce | ModelAction::ReceiveCycle | ModelAction::Consume => {}
                ModelAction::Redrive(asked) => {
                    let approval = if asked.approved { Approval::Granted } else { Approval::Missing };
                    if request.approval != approval {
                        set(Fixture::Approval(approval));
                    }
                    let remediation = if asked.fixed { Remediation::Fixed } else { Remediation::NotFixed };
                    if request.remediation != remediation {
                        set(Fixture::Remediation(remediation));
                    }
                    let candidate = asked.candidate.and_then(body_of);
                    if request.candidate != candidate {
                        set(Fixture::Candidate(candidate.clone()));
                    }
                    (request.approval, request.remediation, request.candidate) =
                        (approval, remediation, candidate);
                }
                ModelAction::Tick => set(Fixture::Tick),
                ModelAction::Body if at.body == Payload::Original => set(Fixture::ChangeOneByte),
                ModelAction::Body => set(Fixture::RestoreBody),
                ModelAction::Id if at.id_intact => {
                    if let Ok(id) = OperationId::new("other-operation") {
                        set(Fixture::OperationId(id));
                    }
                }
                ModelAction::Id => set(Fixture::RestoreOperationId),
                ModelAction::Effect if at.effect_known => set(Fixture::SideEffect(SideEffect::Unknown)),
                ModelAction::Effect => set(Fixture::SideEffect(SideEffect::None)),
                ModelAction::Consumer if at.supported => set(Fixture::Supported(supported(false))),
                ModelAction::Consumer => set(Fixture::Supported(supported(true))),
                ModelAction::Place(name) => set(Fixture::State(name)),
            }
            if let Some(of) = action.as_move() {
                actions.push(of.action());
            }
            if let Some(step) = self.step(&at, *number) {
                at = step.to;
            }
        }
        actions
    }
}
