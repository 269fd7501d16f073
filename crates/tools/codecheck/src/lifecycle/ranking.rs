//! The order in which failing runs are shown.

use super::gates::is_refusal;
use super::report::{Counterexample, Outcome};

/// The lowest rank comes first: the shortest run, and of equally short ones, one that lets a message through.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Rank {
    steps: usize,
    harm: Harm,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Harm {
    /// The course holds the message, and the code does not.
    LetsThrough,
    Other,
}

impl Rank {
    /// The rank of a run whose last call has these outcomes.
    pub(super) fn new(steps: usize, expected: &Outcome, actual: &Outcome) -> Self {
        let lets_through = is_refusal(expected) && !is_refusal(actual);
        Rank { steps, harm: if lets_through { Harm::LetsThrough } else { Harm::Other } }
    }

    pub(super) fn one_step_longer(self) -> Self {
        Rank { steps: self.steps + 1, ..self }
    }

    /// The rank of a report's run.
    pub(super) fn of(run: &Counterexample) -> Self {
        let steps = run.steps.len();
        let last = run.steps.last().and_then(|step| Some((&step.expected, step.actual.as_ref()?)));
        last.map_or(Rank { steps, harm: Harm::Other }, |(expected, actual)| {
            Rank::new(steps, expected, actual)
        })
    }
}
