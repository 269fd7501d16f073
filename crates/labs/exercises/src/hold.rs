//! The Hold step of an exercise. Only a final hold is graded, so it follows a submission's other steps.

use crate::goal::Goal;
use crate::level::Level;
use lifecycle::{Action, Answer, Session, SessionViews as _, SideEffect, World};

/// The outcome that an `ends` goal names for a hold, alone or with a reason: `HOLD:unknown_effect`.
pub(crate) const OUTCOME: &str = "HOLD";

/// The reason of a hold after the learner recorded that the side effect happened.
pub(crate) const EFFECT_HAPPENED: &str = "effect_happened";

/// The last step of a submission that ends with a hold.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum HoldStep {
    Plain,
    /// The learner also recorded that the side effect already happened.
    EffectHappened,
}

impl HoldStep {
    fn code(self) -> &'static str {
        match self {
            HoldStep::Plain => "hold",
            HoldStep::EffectHappened => "hold-happened",
        }
    }

    /// The hold that a run ends with, if any.
    pub(crate) fn of(end: &World) -> Option<Self> {
        if !end.is_holding {
            return None;
        }
        Some(match end.record.side_effect {
            SideEffect::Happened => HoldStep::EffectHappened,
            SideEffect::None | SideEffect::Unknown => HoldStep::Plain,
        })
    }

    /// Splits a submission's steps into the machine's actions and the hold after them.
    pub(crate) fn split(steps: &str) -> (&str, Option<Self>) {
        let (actions, last) = steps.rsplit_once('~').unwrap_or(("", steps));
        let hold = [HoldStep::Plain, HoldStep::EffectHappened].into_iter().find(|step| step.code() == last);
        (if hold.is_some() { actions } else { steps }, hold)
    }

    pub(crate) fn append_to(self, steps: &mut String) {
        if !steps.is_empty() {
            steps.push('~');
        }
        steps.push_str(self.code());
    }

    /// Holds the message; `None` unless it is in the DLQ.
    pub(crate) fn run(self, session: &mut Session) -> Option<HoldDecision> {
        if session.act(&Action::Hold).ok()?.answer != Answer::Holding {
            return None;
        }
        let reason = match self {
            HoldStep::Plain => session.note()?.evidence_needed.first().map(|reason| reason.code()),
            HoldStep::EffectHappened => Some(EFFECT_HAPPENED),
        };
        Some(HoldDecision { reason })
    }
}

/// A replayed hold.
pub(crate) struct HoldDecision {
    /// `effect_happened`, or the code of the first failing gate; `None` when every gate passes.
    reason: Option<&'static str>,
}

impl HoldDecision {
    pub(crate) fn outcome(&self) -> String {
        self.reason.map_or_else(|| OUTCOME.to_owned(), |reason| format!("{OUTCOME}:{reason}"))
    }

    /// Whether this hold is the outcome that an `ends` goal names.
    pub(crate) fn matches(&self, outcome: &str) -> bool {
        match outcome.split_once(':') {
            Some((name, reason)) => name == OUTCOME && self.reason == Some(reason),
            None => outcome == OUTCOME,
        }
    }
}

impl Level {
    /// Whether a goal asks for a hold. Only then is Hold allowed.
    pub(crate) fn asks_for_hold(&self) -> bool {
        self.goal.iter().any(|goal| matches!(goal, Goal::Ends(outcome) if outcome.starts_with(OUTCOME)))
    }

    /// Derives version 1 from version 2 of a hold exercise. It asked for a redrive that a gate refuses for the same reason.
    pub(crate) fn version_without_hold(&self) -> Option<Level> {
        let refused = |goal: &Goal| match goal {
            Goal::Ends(outcome) => Goal::Ends(outcome.replace(OUTCOME, "HELD")),
            other => other.clone(),
        };
        (self.version == 2 && self.asks_for_hold()).then(|| Level {
            version: 1,
            goal: self.goal.iter().map(refused).collect(),
            ..self.clone()
        })
    }
}
