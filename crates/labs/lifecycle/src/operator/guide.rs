//! The guide's advice in each state. It suggests only work that an operator can do, never changing a fact such as the age.

use super::{Command, LabScreen, before_refusal};
use crate::action::{Action, Fixture};
use crate::answer::Answer;
use crate::fact::GateFact;
use crate::gate::Gate;
use crate::lab::Session;
use crate::record::SideEffect;
use crate::request::{Approval, Remediation};
use crate::schema::{BodySchema, MAX_SCHEMAS, SchemaSet};
use crate::state::StateName;
use crate::world::World;
use serde::Serialize;

/// What an operator can do about a gate's input.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum InputKind {
    /// The message's state, which results from the earlier steps.
    State,
    /// Work that the operator can do to satisfy the gate, such as deploying a fix.
    Work,
    /// Something that the operator can investigate but not change.
    Finding,
    /// A given fact of the case, such as the message's age. Changing it creates a different case.
    Fact,
}

impl InputKind {
    pub(super) fn of(gate: Gate) -> Self {
        match gate {
            Gate::Quarantined => InputKind::State,
            Gate::Approval | Gate::Remediation | Gate::Schema => InputKind::Work,
            Gate::KnownEffect => InputKind::Finding,
            Gate::Age | Gate::Identity | Gate::Body | Gate::RedriveBudget => InputKind::Fact,
        }
    }
}

/// The next step that the guide recommends.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Advice {
    /// Receive the message.
    Receive,
    /// Deploy a consumer that supports the schema.
    Deploy,
    /// Mark the cause as fixed.
    ConfirmFix,
    /// Approve the redrive.
    Approve,
    /// Redrive.
    Redrive,
    /// Consume the redriven message, or let a final gate refuse it.
    Consume,
    /// Undo an avoidable refusal: work was missing, the message was not yet in the DLQ, or a side effect is now ruled out.
    Rewind,
    /// Hold the message in the DLQ.
    Hold,
    /// Holding is correct, and nothing is left to do.
    KeepHolding,
    /// The refusal is correct: write the hold note.
    WriteNote,
    /// The refusal was correct, but a fact has since been changed, so this is now a different case.
    DifferentCase,
    /// Do not continue: the next move would process the message although it is unsafe, and no gate would refuse.
    Stop,
    /// The message was processed.
    Done,
}

/// The guide's recommendation. It is derived from the current state, so it stays correct after an undo or a detour.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Guide {
    /// The recommended next step. [`Command::FollowGuide`] performs it.
    pub advice: Advice,
    /// The gate that blocks the message and that no operator work can satisfy; `None` if the advice is not based on such a gate.
    pub blocked_by: Option<Gate>,
}

impl Guide {
    pub(super) const START: Guide = Guide { advice: Advice::Receive, blocked_by: None };

    /// Derives the advice. Gates that are switched off still count, because switching one off does not make the message safe.
    pub(super) fn of(session: &Session, screen: &LabScreen) -> Self {
        let blocker = blocker(session.state(), screen);
        let next_succeeds =
            screen.forecasts.first().is_some_and(|it| it.answer == Answer::Moved(StateName::Succeeded));
        let (advice, blocked_by) = match (screen.view.record.state, blocker) {
            (StateName::Succeeded, _) => (Advice::Done, None),
            (StateName::Ready | StateName::Retry, _) if next_succeeds && could_duplicate(screen) => {
                (Advice::Stop, Some(Gate::KnownEffect))
            }
            (StateName::Ready | StateName::Retry, _) => (Advice::Receive, None),
            (StateName::Quarantined, Some(_)) if screen.is_holding => (Advice::KeepHolding, blocker),
            (StateName::Quarantined, Some(_)) => (Advice::Hold, blocker),
            (StateName::Quarantined, None) => (missing_work(screen).unwrap_or(Advice::Redrive), None),
            (StateName::Redriven, Some(_)) if next_succeeds => (Advice::Stop, blocker),
            (StateName::Redriven, Some(_)) => (Advice::Consume, blocker),
            (StateName::Redriven, None) => (missing_work(screen).unwrap_or(Advice::Consume), None),
            (StateName::Held, None) if screen.can_rewind => match fact_at_refusal(session, screen) {
                Some(gate) => (Advice::DifferentCase, Some(gate)),
                None => (Advice::Rewind, None),
            },
            (StateName::Held, _) => (Advice::WriteNote, blocker),
        };
        Guide { advice, blocked_by }
    }

    /// Returns the command that carries out the advice.
    pub(super) fn command(self, world: &World) -> Command {
        let set = |fixture| Command::Act(Action::Turn(fixture));
        match self.advice {
            Advice::Receive => Command::Act(Action::ReceiveOnce),
            Advice::Deploy => fixed_consumer(world).map_or(Command::Show, |it| set(Fixture::Supported(it))),
            Advice::ConfirmFix => set(Fixture::Remediation(Remediation::Fixed)),
            Advice::Approve => set(Fixture::Approval(Approval::Granted)),
            Advice::Redrive => Command::Act(Action::Redrive),
            Advice::Consume => Command::Act(Action::Consume),
            Advice::Rewind => Command::Rewind,
            Advice::Hold => Command::Act(Action::Hold),
            Advice::KeepHolding | Advice::WriteNote | Advice::DifferentCase | Advice::Stop | Advice::Done => {
                Command::Show
            }
        }
    }
}

/// Whether the side effect has run, or may have.
fn could_duplicate(screen: &LabScreen) -> bool {
    screen.charged != Some(0)
}

/// Returns the supported schemas plus the body's; `None` if the body has no valid version or the set would exceed `MAX_SCHEMAS`.
fn fixed_consumer(world: &World) -> Option<SchemaSet> {
    let BodySchema::Version(version) = *world.record.body.schema() else { return None };
    let fixed: SchemaSet = world.supported.versions().chain([version]).collect();
    (fixed.versions().count() <= MAX_SCHEMAS).then_some(fixed)
}

/// Returns a gate that blocks the message and that no operator work can satisfy, if there is one.
fn blocker(world: &World, screen: &LabScreen) -> Option<Gate> {
    let is_fact = |gate| matches!(InputKind::of(gate), InputKind::Finding | InputKind::Fact);
    let failing = screen.gates.iter().find(|row| !row.passes && is_fact(row.gate)).map(|row| row.gate);
    // The Known effect gate covers only failed attempts, so check separately whether an attempt has already succeeded.
    let processed = could_duplicate(screen).then_some(Gate::KnownEffect);
    failing.or(processed).or_else(|| fixed_consumer(world).is_none().then_some(Gate::Remediation))
}

/// Returns the next work to do at this checkpoint. The fix comes first, because the approval signs off on it.
fn missing_work(screen: &LabScreen) -> Option<Advice> {
    screen.gates.iter().rev().find_map(|row| match row.fact {
        GateFact::Remediation { covered: false, .. } | GateFact::Schema { covered: false, .. } => {
            Some(Advice::Deploy)
        }
        GateFact::Remediation { fixed: false, .. } => Some(Advice::ConfirmFix),
        GateFact::Approved(false) => Some(Advice::Approve),
        _ => None,
    })
}

/// Returns the first gate that, just before the refusal, failed on an input that the operator cannot change. A side effect counts
/// only if it had happened, because an unknown one can still be ruled out.
fn fact_at_refusal(session: &Session, screen: &LabScreen) -> Option<Gate> {
    let world = &session.history().moment(before_refusal(session)?).state;
    let evidence = world.evidence_at(screen.checkpoint, &session.lab().rules);
    screen.checkpoint.gates().iter().copied().find(|&gate| match InputKind::of(gate) {
        InputKind::Finding => world.record.side_effect == SideEffect::Happened,
        InputKind::Fact => !gate.passes(&evidence),
        InputKind::State | InputKind::Work => false,
    })
}
