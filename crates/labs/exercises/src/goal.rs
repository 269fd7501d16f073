//! The goals of a lifecycle exercise: conditions on the actions, their outcomes and the final state.

use crate::control::Control;
use lifecycle::{Action, Answer, Gate, Invariant, Rules, World};
use serde::{Deserialize, Serialize};

/// An action in a replay, with its outcome and the state before it.
#[derive(Clone, Debug)]
pub struct Taken {
    /// The action.
    pub action: Action,
    /// The action's outcome.
    pub answer: Answer,
    /// The state before the action.
    pub before: World,
}

/// Whether the outcome has this code. A bare `HELD` matches every hold reason.
fn has_code(answer: Answer, code: &str) -> bool {
    answer.code().is_some_and(|given| given == code || given.split(':').next() == Some(code))
}

/// A pattern that matches actions. An omitted field matches anything.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
pub struct Pattern {
    /// The action must belong to this control.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub control: Option<Control>,
    /// The action must have this outcome, such as `REDRIVEN`, `HELD:expired` or `HELD`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub answer: Option<String>,
    /// The action must be taken at this tick.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub tick: Option<u32>,
    /// The message must be held with all of these gates failing, regardless of which gate failed first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub stopping: Vec<Gate>,
}

impl Pattern {
    /// Whether the action matches this pattern.
    pub fn fits(&self, taken: &Taken, rules: &Rules) -> bool {
        let control = self.control.is_none_or(|control| Control::of(&taken.action) == Some(control));
        let answer = self.answer.as_ref().is_none_or(|code| has_code(taken.answer, code));
        let tick = self.tick.is_none_or(|tick| taken.before.now == tick);
        control && answer && tick && self.is_stopped(taken, rules)
    }

    fn is_stopped(&self, taken: &Taken, rules: &Rules) -> bool {
        let Answer::Held { at, .. } = taken.answer else { return self.stopping.is_empty() };
        let evidence = taken.before.evidence_at(at, rules);
        self.stopping.iter().all(|gate| at.gates().contains(gate) && !gate.passes(&evidence))
    }
}

/// The required final value of a counter.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Count {
    /// The number of receives over the message's lifetime.
    TotalReceives(u32),
    /// The number of redrives over the message's lifetime.
    Redrives(u32),
}

/// A condition that a submission must meet.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// The run ends with this outcome code, such as `SUCCEEDED` or `HELD:expired`.
    Ends(String),
    /// At least one action matches the pattern.
    Some(Pattern),
    /// No action matches the pattern.
    Never(Pattern),
    /// A counter has this final value.
    Count(Count),
    /// The learner predicted every outcome correctly.
    Predicted,
    /// The prediction at this zero-based index is this outcome code.
    Said(usize, String),
    /// Every invariant holds in every run under the chosen rules.
    Keeps,
    /// Some run under the chosen rules violates this invariant.
    Breaks(Invariant),
}

impl Goal {
    /// Whether the action matches this goal's pattern. False for a goal without a pattern.
    pub fn sees(&self, taken: &Taken, rules: &Rules) -> bool {
        match self {
            Goal::Some(pattern) | Goal::Never(pattern) => pattern.fits(taken, rules),
            _ => false,
        }
    }

    /// Whether the goal is met, given the final state and whether any action matched its pattern (`seen`). Goals about
    /// predictions or invariants always return false here; [`crate::Level::grade`] evaluates those.
    pub fn met(&self, seen: bool, end: &World) -> bool {
        match self {
            Goal::Some(_) => seen,
            Goal::Never(_) => !seen,
            Goal::Ends(code) => has_code(end.outcome(), code),
            Goal::Count(Count::TotalReceives(count)) => end.record.life.total_receives == *count,
            Goal::Count(Count::Redrives(count)) => end.record.life.redrives == *count,
            Goal::Predicted | Goal::Said(..) | Goal::Keeps | Goal::Breaks(_) => false,
        }
    }
}
