//! The serializable form of an action, for the UI.

use crate::action::{Action, Fixture};
use crate::record::SideEffect;
use crate::request::{Approval, Remediation};
use crate::schema::{BodySchema, SchemaSet};
use crate::state::StateName;
use serde::Serialize;

/// An action and its arguments, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "documented on Action and Fixture")]
pub enum ActionView {
    ReceiveOnce,
    ReceiveCycle,
    Redrive,
    Consume,
    Hold,
    Tick,
    Clock(u32),
    Supported(SchemaSet),
    EffectUnknown(bool),
    EffectHappened,
    /// The body was replaced. Only its `schema_version` is included, because the full text can be large.
    Body(BodySchema),
    ChangeOneByte,
    RestoreBody,
    OperationId(String),
    RestoreOperationId,
    Approved(bool),
    RemediationFixed(bool),
    /// A candidate body was set. Only its `schema_version` is included.
    Candidate(BodySchema),
    NoCandidate,
    State(StateName),
}

impl From<&Action> for ActionView {
    fn from(action: &Action) -> Self {
        let fixture = match action {
            Action::ReceiveOnce => return ActionView::ReceiveOnce,
            Action::ReceiveCycle => return ActionView::ReceiveCycle,
            Action::Redrive => return ActionView::Redrive,
            Action::Consume => return ActionView::Consume,
            Action::Hold => return ActionView::Hold,
            Action::Turn(fixture) => fixture,
        };
        match fixture {
            Fixture::Tick => ActionView::Tick,
            Fixture::Clock(now) => ActionView::Clock(*now),
            Fixture::Supported(supported) => ActionView::Supported(supported.clone()),
            Fixture::SideEffect(SideEffect::None) => ActionView::EffectUnknown(false),
            Fixture::SideEffect(SideEffect::Unknown) => ActionView::EffectUnknown(true),
            Fixture::SideEffect(SideEffect::Happened) => ActionView::EffectHappened,
            Fixture::Body(body) => ActionView::Body(body.schema().clone()),
            Fixture::ChangeOneByte => ActionView::ChangeOneByte,
            Fixture::RestoreBody => ActionView::RestoreBody,
            Fixture::OperationId(operation_id) => ActionView::OperationId(operation_id.as_str().to_owned()),
            Fixture::RestoreOperationId => ActionView::RestoreOperationId,
            Fixture::Approval(approval) => ActionView::Approved(*approval == Approval::Granted),
            Fixture::Remediation(remediation) => {
                ActionView::RemediationFixed(*remediation == Remediation::Fixed)
            }
            Fixture::Candidate(Some(body)) => ActionView::Candidate(body.schema().clone()),
            Fixture::Candidate(None) => ActionView::NoCandidate,
            Fixture::State(name) => ActionView::State(*name),
        }
    }
}
