//! View models of the payout timeout scenario.

use super::link_codec::TimeoutSession;
use super::model::{CallFault, PayoutTimeout, Recovery, TimeoutEvent};
use crate::timeline::{MomentView, timeline};
use crate::workflow::{Need, Place, Task, Verdict};
use machine::Linked as _;
use serde::Serialize;

/// The scenario at one step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimeoutView {
    /// The design, in link notation.
    pub design: String,
    /// Whether the payout has an idempotency key.
    pub is_keyed: bool,
    /// What happened to the call; null before it is made.
    pub fault: Option<CallFault>,
    /// How the timeout was handled; null until it is.
    pub recovery: Option<Recovery>,
    /// Whether the call has timed out and is not handled yet.
    pub is_unknown: bool,
    /// The events since the call, oldest first.
    pub events: Vec<TimeoutEvent>,
    /// The loan's progress, according to the workflow's records.
    pub place: Place,
    /// How often the bank has paid.
    pub payouts: u8,
    /// The loan's verdict so far.
    pub verdict: Verdict,
}

/// Everything that the screen shows for the current step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimeoutScreen {
    /// The verdict after the last action; null after a jump in the history.
    pub answer: Option<Verdict>,
    /// The scenario.
    pub view: TimeoutView,
    /// Every step of the history.
    pub moments: Vec<MomentView<Verdict>>,
    /// The link to this step; null if it would be too long.
    pub link: Option<String>,
}

/// The views of a session.
pub trait TimeoutViews {
    /// Builds the whole screen. `answer` is the result of the last action.
    fn screen(&self, answer: Option<Verdict>) -> TimeoutScreen;
}

impl TimeoutViews for TimeoutSession {
    fn screen(&self, answer: Option<Verdict>) -> TimeoutScreen {
        let (workflow, state) = (&self.lab().workflow, *self.state());
        let trace = self.lab().trace(state);
        let mut design = String::new();
        PayoutTimeout::push_rules(&workflow.variant, &mut design);
        let view = TimeoutView {
            design,
            is_keyed: workflow.variant.needs().contains(&Need::Keys),
            fault: state.fault,
            recovery: state.recovery,
            is_unknown: state.is_unknown(),
            place: workflow.place(&trace.loan),
            payouts: trace.times(Task::PayOut),
            verdict: workflow.verdict(&trace.loan),
            events: trace.events,
        };
        TimeoutScreen { answer, view, moments: timeline(self), link: self.link("").ok() }
    }
}
