//! Views of a session for the UI: the timeline, branch comparison, prediction choices and the decision note.

use crate::action::{Action, Move};
use crate::answer::Answer;
use crate::lab::Session;
use crate::prospect::Prospect;
use crate::screen::action::ActionView;
use crate::screen::note::{self, NoteView};
use crate::screen::view::{HoldView, View, hold_view};
use crate::state::StateName;
use machine::{MomentId, MomentPlace};
use serde::{Serialize, Serializer};

/// One step of a session's history, for the timeline.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MomentView {
    /// The step's number; 0 is the start.
    pub number: u32,
    /// The number of the previous step; null for the start.
    pub from: Option<u32>,
    /// The action that led to this step; null for the start.
    pub action: Option<ActionView>,
    /// The message's state at this step.
    pub state: StateName,
    /// The checkpoint and reason, if a gate refused the message.
    pub hold: Option<HoldView>,
    /// This step's position relative to the current one, serialized as its string code.
    #[serde(serialize_with = "code_of")]
    pub place: MomentPlace,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes fields so")]
fn code_of<S: Serializer>(place: &MomentPlace, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(place.code())
}

/// A side-by-side comparison of two branches of the history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CompareView {
    /// The number of the last step that both branches share.
    pub common: u32,
    /// The branch that leads to the current step.
    pub here: BranchView,
    /// The branch that leads to the other step.
    pub other: BranchView,
}

/// One of two compared branches.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BranchView {
    /// The numbers of the branch's steps after the last shared one, in order.
    pub moments: Vec<u32>,
    /// The view of the lab at the end of the branch.
    pub view: View,
}

/// One answer choice when the learner predicts a move's outcome.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProspectView {
    /// The predicted outcome.
    pub answer: Answer,
    /// Whether this is the actual outcome with the current inputs.
    pub right: bool,
    /// The input changes that would produce this outcome; null if none can.
    pub turns: Option<Vec<ActionView>>,
}

/// Builds the UI's views of a [`Session`].
pub trait SessionViews {
    /// Lists every step of the history, in creation order.
    fn timeline(&self) -> Vec<MomentView>;

    /// Compares the current step with step number `other`. Returns `None` if there is no such step.
    fn compare(&self, other: u32) -> Option<CompareView>;

    /// Lists the answer choices for a learner who predicts the outcome of a move.
    fn prospects(&self, of: Move) -> Vec<ProspectView>;

    /// Returns the note for the last hold, redrive or refusal that led to the current state, or `None` if there is none.
    ///
    /// The note shows the inputs at the time of that decision, not later changes.
    fn note(&self) -> Option<NoteView>;
}

impl SessionViews for Session {
    fn timeline(&self) -> Vec<MomentView> {
        let history = self.history();
        history
            .moments()
            .zip(history.places())
            .map(|((id, moment), place)| MomentView {
                number: id.number(),
                from: moment.from.as_ref().map(|(before, _)| before.number()),
                action: history.action(id).map(ActionView::from),
                state: moment.state.record.life.state.name(),
                hold: hold_view(moment.state.record.life.state),
                place,
            })
            .collect()
    }

    fn compare(&self, other: u32) -> Option<CompareView> {
        let history = self.history();
        let other = history.find(other)?;
        let parting = history.parting(history.here(), other);
        let branch = |end: MomentId, moments: &[MomentId]| BranchView {
            moments: moments.iter().map(|id| id.number()).collect(),
            view: self.lab().view(&history.moment(end).state),
        };
        Some(CompareView {
            common: parting.common.number(),
            here: branch(history.here(), &parting.one),
            other: branch(other, &parting.other),
        })
    }

    fn prospects(&self, of: Move) -> Vec<ProspectView> {
        let view = |Prospect { answer, turns }| ProspectView {
            answer,
            right: turns.as_ref().is_some_and(Vec::is_empty),
            turns: turns
                .map(|turns| turns.into_iter().map(|turn| ActionView::from(&Action::Turn(turn))).collect()),
        };
        self.lab().prospects(self.state(), of).into_iter().map(view).collect()
    }

    fn note(&self) -> Option<NoteView> {
        note::of(self)
    }
}
