//! The answers that the evidence calls for, and where they lead from a run.

use crate::play::basis::Basis;
use crate::play::group::GroupKey;
use crate::play::run::Run;
use crate::play::step::Effect;
use crate::play::world::World;
use crate::quiz::answer::QuizAnswer;
use crate::quiz::choice::{Choice, Subject};

impl Run {
    pub(crate) fn right_answer(&self, choice: &Choice) -> QuizAnswer {
        use QuizAnswer::{Archive, Canary, DeployFix, FixFirst, Hold, LookUp, Redrive, Resume, RollBack};
        let first_on_offer = |wanted: &[QuizAnswer]| {
            wanted.iter().copied().find(|answer| choice.answers.contains(answer)).unwrap_or(Archive)
        };
        match choice.subject {
            Subject::Start | Subject::Evidence | Subject::Part => first_on_offer(&choice.answers),
            Subject::Cause => {
                let cause =
                    self.world.scenario.releases.iter().zip(0..).find(|(release, _)| release.is_cause);
                cause.map_or(DeployFix, |(_, deploy)| RollBack { deploy })
            }
            Subject::SecondFailure => FixFirst,
            Subject::Group => match self.world.needs(&choice.groups) {
                Need::Redrive => first_on_offer(&[Canary, Redrive, Resume]),
                Need::Nothing => Archive,
                Need::Evidence => first_on_offer(&[LookUp, Hold]),
            },
        }
    }

    /// Gives the right answers until no question is left. None if one is refused.
    pub(crate) fn solved(mut self, is_shuffled: bool) -> Option<Run> {
        while let Some(choice) = self.choice(is_shuffled) {
            self.perform(self.right_answer(&choice), &choice.groups).ok()?;
        }
        Some(self)
    }

    pub(crate) fn can_pass(&self, is_shuffled: bool) -> bool {
        self.clone().solved(is_shuffled).is_some_and(|run| run.is_passed())
    }
}

/// What the evidence shows a message's work to need.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Need {
    /// It is wanted, and not done or safe to repeat.
    Redrive,
    /// It is done, or no longer wanted.
    Nothing,
    Evidence,
}

impl World {
    /// The evidence that decides a message.
    fn deciding_basis(&self, message: usize) -> Basis {
        let database = self.database_basis(message);
        if database == Basis::DatabaseShowedSuperseded { database } else { self.effect_basis(message) }
    }

    /// The same for a pile, whose messages all have one.
    pub(crate) fn basis_of(&self, groups: &[GroupKey]) -> Basis {
        self.quarantined(groups).first().map_or(Basis::LogsUnread, |message| self.deciding_basis(*message))
    }

    fn needs(&self, groups: &[GroupKey]) -> Need {
        self.quarantined(groups).first().map_or(Need::Nothing, |message| self.need(*message))
    }

    pub(crate) fn need(&self, message: usize) -> Need {
        let basis = self.deciding_basis(message);
        match (basis, basis.effect()) {
            (Basis::DatabaseShowedSuperseded, _) | (_, Effect::Happened) => Need::Nothing,
            (Basis::KeyKept, _) | (_, Effect::None) => Need::Redrive,
            (_, Effect::Unknown) => Need::Evidence,
        }
    }
}
