//! A result of the model checker: the shortest run that reaches a verdict, with a link that replays it.

use machine::{Check, Linked, Model, Played};
use serde::Serialize;

/// A run that reaches a verdict. Runs found by the model checker are the shortest possible.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Run<Verdict> {
    /// The verdict at the end of the run.
    pub verdict: Verdict,
    /// The number of actions in the run.
    pub length: u32,
    /// The link that replays the run.
    pub link: String,
}

impl<Verdict> Run<Verdict> {
    pub(crate) fn of<M: Linked>(rules: M::Rules, verdict: Verdict, actions: Vec<M::Action>) -> Self {
        Run::played(verdict, Played::of::<M>(rules, actions))
    }

    /// The shortest run that sets bit `mark` of a transition's marks in `check`, or `None` if no run does. `actions` maps action
    /// numbers to actions.
    pub(crate) fn to<M: Linked, W: Model>(
        check: &Check<W>,
        mark: usize,
        verdict: Verdict,
        rules: &M::Rules,
        actions: &[M::Action],
    ) -> Option<Self> {
        let action = |number: u16| actions.get(usize::from(number)).cloned();
        Some(Run::played(verdict, Played::shortest::<M, W>(check, mark, rules.clone(), action)?))
    }

    fn played(verdict: Verdict, Played { length, link }: Played) -> Self {
        Run { verdict, length, link }
    }
}
