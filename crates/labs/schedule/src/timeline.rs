//! The timeline view of a session's history, shared by the labs in this crate.

use machine::{Linked, MomentId, Session};
use serde::Serialize;

/// One state in a session's history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MomentView<Answer> {
    /// The state's number; 0 is the initial state.
    pub number: u32,
    /// The number of the previous state; null for the initial state.
    pub from: Option<u32>,
    /// The action that led to this state, in link notation; null for the initial state.
    pub action: Option<String>,
    /// The result of that action; null for the initial state.
    pub answer: Option<Answer>,
    /// The position of this state relative to the current one.
    #[cfg_attr(feature = "types", ts(as = "machine::MomentPlace"))]
    pub place: &'static str,
}

/// Formats an action in link notation.
pub(crate) fn link_text<M: Linked>(action: &M::Action) -> String {
    let mut text = String::new();
    M::push_step(action, &mut text);
    text
}

/// Every state in the session's history, in creation order.
pub(crate) fn timeline<M: Linked>(session: &Session<M>) -> Vec<MomentView<M::Answer>> {
    let history = session.history();
    let answer = |(before, action): &(MomentId, M::Action)| {
        session.lab().apply(&history.moment(*before).state, action).answer
    };
    let moments = history.moments().zip(history.places());
    moments
        .map(|((id, moment), place)| MomentView {
            number: id.number(),
            from: moment.from.as_ref().map(|(before, _)| before.number()),
            action: history.action(id).map(link_text::<M>),
            answer: moment.from.as_ref().map(answer),
            place: place.code(),
        })
        .collect()
}
