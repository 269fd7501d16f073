//! The steps that lifecycle exercises grade: those of the DLQ chapter's state machine.
//!
//! That machine has no hold, and one value for a side effect that is unknown or has happened. Completion codes contain these
//! steps, and an own exercise's ID hashes them, so the same run must always give the same steps. A final hold is a
//! [`HoldStep`](crate::hold::HoldStep) after them.

use crate::steps;
use lifecycle::{Action, Fixture, Lifecycle, Session, SideEffect};

/// Parses graded steps; `None` if they are invalid, or have a step that only the lab's history has.
pub(crate) fn read(text: &str) -> Option<Vec<Action>> {
    let is_graded = |action: &Action| {
        !matches!(action, Action::Hold | Action::Turn(Fixture::SideEffect(SideEffect::Happened)))
    };
    steps::read::<Lifecycle>(text).filter(|actions| actions.iter().all(is_graded))
}

/// Returns the graded steps that lead to the session's current state.
pub(crate) fn of(session: &Session) -> Vec<Action> {
    let history = session.history();
    let mut graded = Vec::new();
    for id in history.path() {
        let Some((before, action)) = &history.moment(id).from else { continue };
        match action {
            Action::Hold => {}
            Action::Turn(Fixture::SideEffect(SideEffect::Unknown | SideEffect::Happened)) => {
                if history.moment(*before).state.record.side_effect == SideEffect::None {
                    graded.push(Action::Turn(Fixture::SideEffect(SideEffect::Unknown)));
                }
            }
            _ => graded.push(action.clone()),
        }
    }
    graded
}
